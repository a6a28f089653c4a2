package rabbitmq

import (
	"strings"
	"testing"
)

// A member that comes back refuses all that is on its way. Each refusal must not bring it the whole log.
func TestMemberCatchesUpWhileOthersPublish(t *testing.T) {
	w := mirroredWorld(t, 3, 0)
	c := w.client(0)
	c.ask(asStream())
	w.end(2, true)
	c.publish("s", strings.Repeat("x", 100_000))
	w.run(100_000)
	w.delay = 20_000
	sent := 0
	w.watch = func(node int, e Event) {
		if l := c.life.links[e.Conn]; node == 0 && e.Kind == Send && l != nil && l.node == 2 {
			sent += l.out.len()
		}
	}
	w.start(2)
	for range 100 {
		c.publish("s", "x")
		w.run(3000)
	}
	w.run(1_000_000)
	if has := len(w.nodes[2].broker.Queue("/", "s")); has != 101 || sent > 300_000 {
		t.Errorf("it has %d messages by %d bytes, expected 101 by less than three times the log", has, sent)
	}
}
