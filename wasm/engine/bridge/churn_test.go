package bridge

import (
	"io"
	"net"
	"strings"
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

// A program beyond the limit sees only a reset, so whoever runs the bridge is told.
func TestOneConnectionTooMany(t *testing.T) {
	b := start(t)
	var out strings.Builder
	b.Tell(&out)
	b.live.alive.Add(maxConnections)
	defer b.live.alive.Add(-maxConnections)
	for range 2 {
		if c, err := net.Dial("tcp", b.Nodes()[0].Addr); err == nil {
			io.ReadAll(c)
			c.Close()
		}
	}
	b.live.mu.Lock()
	defer b.live.mu.Unlock()
	if strings.Count(out.String(), "4096 connections") != 1 {
		t.Errorf("told %q, expected the limit once", out.String())
	}
}
