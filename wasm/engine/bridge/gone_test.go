//go:build linux

package bridge

import (
	"testing"
	"time"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// talker reads nothing until it is let, and says something every millisecond, whatever it hears.
type talker struct {
	sim.Idle
	stream      *sim.Stream
	reads       bool
	said, heard int
	closed      bool
}

func (*talker) Start(h *sim.Host)                   { h.Listen(7); h.After(sim.Millisecond, 0) }
func (k *talker) Data(_ *sim.Host, s *sim.Stream)   { k.stream = s }
func (k *talker) Closed(_ *sim.Host, _ *sim.Stream) { k.closed = true }

func (k *talker) Wake(h *sim.Host, _ sim.Timer) {
	h.After(sim.Millisecond, 0)
	if s := k.stream; s != nil && !k.closed {
		k.said += s.Write(0, make([]byte, 1000))
		for k.reads && s.Unread() > 0 {
			k.heard += len(s.Read(s.Unread()))
		}
	}
}

// What a program wrote before it went reaches the node, also if the node wrote to it in
// vain meanwhile; a node that never stops doing so is reset. Other systems than Linux
// may throw away what a socket holds when RST comes.
func TestLastWords(t *testing.T) { lastWords(t, "ZeroMQ REP", true) }

// A full broker does not read, and finds out by its heart-beats that a program has gone.
func TestGoneWhileNotRead(t *testing.T) {
	for _, speaks := range []string{"STOMP", "AMQP"} {
		t.Run(speaks, func(t *testing.T) { lastWords(t, speaks, false) })
	}
}

func lastWords(t *testing.T, speaks string, reads bool) {
	usual := longestStall
	t.Cleanup(func() { longestStall = usual })
	longestStall = 10 * time.Millisecond
	k := &talker{}
	talking := echoLab
	talking.Build = func(_ lab.Values, seed uint64) (*lab.World, error) {
		n := sim.New(seed)
		h := sim.NewHosts(1, func(int) *talker { return k })
		h.Limits.ReceiveBytes = 4 << 10
		n.AddRole("server", 1, h)
		return &lab.World{Net: n, End: sim.Second, Listeners: []lab.Listener{{Node: 0, Port: 7, Name: speaks}}}, nil
	}
	b := bridge(t, &talking)
	until := func(is func() bool) {
		t.Helper()
		for end := time.Now().Add(time.Minute); time.Now().Before(end); time.Sleep(time.Millisecond) {
			b.live.mu.Lock()
			done := is()
			b.live.mu.Unlock()
			if done {
				return
			}
		}
		t.Fatal("waited in vain")
	}

	// More than the streams hold, so that the end stays in the bridge's socket.
	const first, last = streamBytes + 8<<10, 1000
	c := dial(t, b, 0)
	c.Write(pattern(first))
	until(func() bool { return b.live.received > streamBytes+4<<10 })
	c.Write(pattern(last))
	c.Close()
	if !reads {
		until(func() bool { return k.closed })
		return
	}

	var said int
	until(func() bool { said = k.said; return true })
	until(func() bool { return k.said > said+100_000 || k.closed })
	until(func() bool { k.reads = true; return k.closed })
	if k.heard != first+last {
		t.Errorf("the node heard %d bytes, want %d", k.heard, first+last)
	}
}
