package activemq

import (
	"strings"
	"testing"

	"grapevine/protocols/activemq"
	"grapevine/wasm/sim"
)

// At the bridge a CONNECT waits 100 ms for the connection that has its client-id, as
// docs/commands.md says. Without a bridge it is refused at once, as by the real broker.
func TestHandoverAtTheBridge(t *testing.T) {
	const connect = "CONNECT\nclient-id:me\n\n\x00"
	for _, c := range []struct {
		bridged bool
		leaves  sim.Time // when the old connection ends, after the new one's CONNECT
		want    string
	}{{true, 99 * sim.Millisecond, "CONNECTED"}, {true, 100 * sim.Millisecond, "ERROR"}, {false, 0, "ERROR"}} {
		w := build(1, plan{producers: 1, consumers: 1, messages: 1, memory: usualMemory})
		if c.bridged {
			w.world().Outside(nil)
		}
		w.net.Advance(1, 1<<20)
		b, now := w.servers.Member(0).broker, int64(w.net.Now())
		old, next := b.Accept(now, "old"), b.Accept(now, "next")
		b.Receive(now, old, []byte(connect))
		b.Receive(now, next, []byte(connect))
		b.Tick(now + int64(c.leaves))
		b.Closed(now+int64(c.leaves), old)
		if got, _, _ := strings.Cut(string(b.Output(next)), "\n"); got != c.want {
			t.Errorf("with a bridge: %v; the old connection ends after %v: the answer is %q, expected %q", c.bridged, c.leaves, got, c.want)
		}
	}
}

// Programs find duplicates by their IDs, so a broker whose disk tells of no former life has new ones too.
func TestMessageIDsAtTheBridge(t *testing.T) {
	w := build(1, plan{producers: 1, consumers: 1, messages: 1, memory: usualMemory})
	w.world().Outside(nil)
	firstID := func(at sim.Time) string {
		w.net.Advance(at, 1<<20)
		now := int64(w.net.Now())
		b, _ := activemq.New(now, w.config(), nil)
		c := b.Accept(now, "program")
		b.Receive(now, c, []byte("CONNECT\n\n\x00SUBSCRIBE\ndestination:/queue/q\n\n\x00SEND\ndestination:/queue/q\n\ntea\x00"))
		_, id, _ := strings.Cut(string(b.Output(c)), "message-id:")
		id, _, _ = strings.Cut(id, "\n")
		return id
	}
	if id := firstID(1); id == firstID(sim.Second) {
		t.Errorf("two lives give out the ID %q", id)
	}
}

// As with ActiveMQ 5.17.2, what a full broker without a disk has put aside outlasts its connection.
func TestParkedSendsAtTheBridge(t *testing.T) {
	const send = "SEND\ndestination:/queue/q\nreceipt:r\n\ntea\x00"
	for _, last := range []string{"", "DISCONNECT\n\n\x00", "BEGIN\ntransaction:t\n\n\x00" + strings.Replace(send, "\n", "\ntransaction:t\n", 1)} {
		w := build(1, plan{producers: 1, consumers: 1, messages: 1, memory: 1})
		w.world().Outside(nil)
		w.net.Advance(1, 1<<20)
		b, now := w.servers.Member(0).broker, int64(w.net.Now())
		p, c := b.Accept(now, "producer"), b.Accept(now, "consumer")
		b.Receive(now, p, []byte("CONNECT\n\n\x00"+strings.Repeat(send, 3)+last))
		b.Closed(now, p)
		b.Receive(now, c, []byte("CONNECT\n\n\x00SUBSCRIBE\ndestination:/queue/q\n\n\x00"))
		used, _ := b.Memory()
		if n := strings.Count(string(b.Output(c)), "tea"); n != 3 || used != 0 {
			t.Errorf("with %q last, %d messages come and %d bytes stay, expected 3 and 0", last, n, used)
		}
	}
}
