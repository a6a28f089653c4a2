package driver_test

import (
	"testing"

	"grapevine/wasm/sim"
)

// windowed is a server with another Window.
type windowed struct {
	server
	window func(conn int) int
}

func (s *windowed) Start(h *sim.Host) {
	s.server.Start(h)
	s.Window = s.window
}

// writer is a client that does not read, as one that is blocked in a write.
type writer struct{ client }

func (*writer) Data(*sim.Host, *sim.Stream) {}

// A Window alone decides whether a peer is heard that does not read. Without one, the driver does.
func TestPeerThatDoesNotRead(t *testing.T) {
	for _, window := range []func(int) int{nil, func(int) int { return windowBytes }} {
		net := sim.New(1)
		peer := &writer{client{text: make([]byte, 3<<20)}}
		a := net.AddRole("server", 1, sim.NewHosts(1, func(int) *windowed { return &windowed{window: window} }))
		b := net.AddRole("client", 1, sim.NewHosts(1, func(int) *writer { return peer }))
		net.Connect(a, b, sim.Link{Delay: sim.Millisecond})
		net.Connect(b, a, sim.Link{Delay: sim.Millisecond})
		net.Advance(10*sim.Second, 10_000_000)
		if left := len(peer.line.text); (left == 0) != (window != nil) {
			t.Errorf("%d bytes were not taken; the machine has a Window: %v", left, window != nil)
		}
	}
}
