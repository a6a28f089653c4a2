package activemq

import (
	"strings"
	"testing"

	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// leaver writes its frames, and closes its side at once or resets the connection later.
type leaver struct {
	sim.Idle
	broker        sim.NodeID
	frames, heard string
	resets, over  bool
	stream        *sim.Stream
}

func (l *leaver) Start(h *sim.Host)                 { l.stream = h.Dial(l.broker, stompclient.Port) }
func (l *leaver) Opened(h *sim.Host, s *sim.Stream) { l.Writable(h, s) }
func (l *leaver) Wake(*sim.Host, sim.Timer)         { l.stream.Abort(); l.over = true }
func (l *leaver) Closed(*sim.Host, *sim.Stream)     { l.over = true }

func (l *leaver) Writable(h *sim.Host, s *sim.Stream) {
	switch l.frames = l.frames[s.Write(0, []byte(l.frames)):]; {
	case l.frames != "":
	case l.resets:
		h.After(sim.Second, 0)
	default:
		s.CloseWrite()
	}
}

func (l *leaver) Data(_ *sim.Host, s *sim.Stream) {
	for s.Unread() > 0 {
		l.heard += string(s.Read(s.Unread()))
	}
}

// What a program wrote before it left is carried out, and it holds nothing afterwards.
func TestProgramLeavesAtTheBridge(t *testing.T) {
	const connect, begin = "CONNECT\n\n\x00", "BEGIN\ntransaction:t\n\n\x00"
	send := func(n int, header string) string { // one of them fills the broker
		return strings.Repeat("SEND\ndestination:/queue/q\n"+header+"\n"+strings.Repeat(".", 100_000)+"\x00", n)
	}
	inTx := begin + send(6, "transaction:t\n")
	for _, c := range []struct {
		name, frames     string
		queued, receipts int
	}{
		{"receipts", connect + send(1, "persistent:true\nreceipt:r\n") + "DISCONNECT\nreceipt:r\n\n\x00", 1, 2},
		{"a producer", connect + send(6, ""), 6, 0},
		{"heart-beats", "CONNECT\nheart-beat:0,1000\n\n\x00" + send(6, ""), 6, 0},
		{"a worker", connect + "SUBSCRIBE\nack:client\ndestination:/queue/q\n\n\x00" + send(6, ""), 6, 0},
		{"it would consume without ACKs", connect + inTx + "SUBSCRIBE\ndestination:/queue/q\n\n\x00COMMIT\ntransaction:t\n\n\x00", 6, 0},
		{"its temporary queue is full", connect + strings.Replace(send(6, ""), "/queue", "/temp-queue", 1), 5, 0},
		{"no COMMIT", connect + inTx, 0, 0},
	} {
		for _, resets := range []bool{false, true} {
			w := build(1, plan{producers: 1, consumers: 1, memory: 100_000, store: true})
			w.world().Outside(nil)
			l := &leaver{broker: w.world().Listeners[0].Node, frames: c.frames, resets: resets}
			roles := w.net.Roles()
			role := w.net.AddRole("program", 1, sim.NewHosts(1, func(int) *leaver { return l }))
			for r := range roles {
				w.net.Connect(role, sim.RoleID(r), sim.Link{})
				w.net.Connect(sim.RoleID(r), role, sim.Link{})
			}
			w.net.Finished = nil
			w.net.Advance(3*sim.Second, 1<<20)
			b := w.servers.Member(0).broker
			queued, receipts := b.Queue("/queue/q"), strings.Count(l.heard, "RECEIPT")
			holds := len(b.Gathered()) > 0 || len(queued) > 0 && queued[0].Given
			if len(queued) != c.queued || receipts != c.receipts || holds || !l.over {
				t.Errorf("%s, reset %v: %d messages and %d receipts, expected %d and %d; it holds some: %v; it is over: %v",
					c.name, resets, len(queued), receipts, c.queued, c.receipts, holds, l.over)
			}
		}
	}
}
