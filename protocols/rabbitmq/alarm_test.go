package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

func TestAlarmHoldsPublishersOfOtherNodes(t *testing.T) {
	for _, crashes := range []bool{false, true} {
		w := farApart(t, Config{Guests: true, MemoryBytes: 5000, TickMicros: 2_000_000}, 1000)
		near, far := w.client(0), w.client(1)
		near.ask(&amqp.QueueDeclare{Queue: "q"})
		far.ask(&amqp.QueueDeclare{Queue: "last"})
		for range 8 {
			far.publish("q", strings.Repeat("x", 1000))
			w.run(100_000)
		}
		far.publish("last", "x")
		w.run(100_000)
		count := func(node int, name string) int { return w.nodes[node].broker.vhosts["/"].queues[name].process.count }
		if n := count(0, "q"); n != 5 {
			t.Errorf("%d messages were taken, and 5 fill the memory", n)
		}
		if crashes {
			w.crash(0)
		} else {
			near.ask(&amqp.QueuePurge{Queue: "q"})
		}
		if w.run(10_000_000); count(1, "last") != 1 {
			t.Errorf("crashes: %v: the publisher does not go on", crashes)
		}
	}
}
