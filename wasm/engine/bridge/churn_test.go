package bridge

import (
	"io"
	"testing"

	"grapevine/wasm/sim"
)

// Connections that have just ended keep no new ones out, also if they are more than a node
// has ports. The test goes without sockets, which a busy machine would open too slowly.
func TestManyShortConnections(t *testing.T) {
	l := start(t).live
	<-l.serving
	for n := range 40_000 {
		c := &conn{live: l, gone: true}
		l.act(0, func(h *sim.Host) {
			c.stream = h.Dial(l.targets[0].Node, l.targets[0].Port)
			c.stream.User = c
			c.stream.CloseWrite()
		})
		if c.stream.LocalPort() == 0 {
			t.Fatalf("no port for connection %d", n)
		}
	}
}

// A stream in TIME-WAIT does not hold on to its connection's buffers.
func TestEndedConnectionIsLetGo(t *testing.T) {
	b := start(t)
	c := dial(t, b, 0)
	c.CloseWrite()
	io.ReadAll(c)
	b.live.act(0, func(h *sim.Host) {
		h.Streams(func(s *sim.Stream) bool {
			if s.State() == "TIME-WAIT" && s.User != nil {
				t.Error("the stream still has its connection")
			}
			return true
		})
	})
}
