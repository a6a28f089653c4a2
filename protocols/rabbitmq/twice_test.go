package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// What waits for the next senior node must not be forgotten if that leaves too.
func TestConfirmsOutlastTwoHandovers(t *testing.T) {
	for master := 2; master <= 3; master++ {
		for gap := int64(0); gap < 3000; gap += 1000 {
			w := mirroredWorld(t, 4, -1)
			c := w.client(master)
			c.ask(durableQ)
			c.ask(&amqp.ConfirmSelect{})
			w.run(100_000)
			w.further[[2]int{0, 3}], w.further[[2]int{2, 3}] = 5000, 3000
			w.beginShutdown(0)
			w.run(gap)
			w.beginShutdown(1)
			for range 30 {
				c.publish("q", "a message")
				w.run(300)
			}
			w.run(1_000_000)
			if n := c.life.conns[c.conn].channels[1].pending.len(); n > 0 {
				t.Errorf("master %d, %d µs between: %d messages have no answer", master, gap, n)
			}
		}
	}
}

// A node that shuts down takes itself for the heir. Another hangs up on it before they have said more than hello.
func TestMistakenHeirEndsItsShutdown(t *testing.T) {
	w := mirroredWorld(t, 4, 0)
	w.beginShutdown(1)
	w.further[[2]int{1, 3}], w.further[[2]int{0, 3}] = 10_000, 10_000
	w.run(100)
	w.cut(0, 1, true)
	w.run(600)
	for _, p := range w.nodes[0].pipes {
		p.waiting = nil // the crash comes before they are sent
	}
	w.end(0, true)
	w.heal()
	w.run(8_000_000)
	if w.nodes[1].broker.Serves() {
		t.Error("it still runs")
	}
}
