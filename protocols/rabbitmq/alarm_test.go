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

// A consumer may be the only one that can end the alarm. What it has published earlier does not count.
func TestAlarmSparesFormerPublishers(t *testing.T) {
	for node := range 2 {
		w := farApart(t, Config{Guests: true, MemoryBytes: 5000}, 1000)
		one, other := w.client(0), w.client(node)
		one.ask(&amqp.QueueDeclare{Queue: "q"})
		other.publish("nowhere", "hello")
		for round := range 2 {
			for range 8 {
				one.publish("q", strings.Repeat("x", 1000))
				w.run(100_000)
			}
			if !one.life.conns[one.conn].blocked {
				t.Fatalf("node %d, round %d: the publisher is not blocked", node, round)
			}
			for i := range 8 {
				w.run(100_000)
				if _, ok := other.ask(&amqp.BasicGet{Queue: "q", NoAck: true}).(*amqp.BasicGetOk); !ok {
					t.Fatalf("node %d, round %d: message %d does not come", node, round, i)
				}
			}
			one, other = other, one
		}
	}
}

// Otherwise programs that connect for each message would fill the memory without end.
func TestAlarmHoldsTheFirstMessage(t *testing.T) {
	w := newWorld(t, Config{Guests: true, MemoryBytes: 5000}, 1)
	c := w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "q"})
	c.publish("q", strings.Repeat("x", 6000))
	for _, body := range []string{"", "a", "b"} {
		w.client(0).publish("q", body)
	}
	// c has raised the alarm, but has published nothing during it.
	for _, want := range []uint32{1, 3} {
		if m, _ := c.ask(&amqp.QueuePurge{Queue: "q"}).(*amqp.QueuePurgeOk); m == nil || m.Messages != want {
			t.Fatalf("the purge says %+v, expected %d messages", m, want)
		}
	}
}

// Programs publish during an alarm and exit. Their messages stay, but do not fill the memory without end.
func TestAlarmKeepsLastMessages(t *testing.T) {
	for node := range 2 {
		w := farApart(t, Config{Guests: true, MemoryBytes: 16_000}, 1000)
		c := w.client(0)
		c.ask(&amqp.QueueDeclare{Queue: "q"})
		for round := range 2 {
			c.publish("q", strings.Repeat("x", 17_000))
			w.run(100_000)
			for range 5 {
				brief := w.client(node)
				brief.publish("q", strings.Repeat("a", 1000))
				brief.publish("q", strings.Repeat("b", 1000))
				brief.life.Closed(w.agenda.Now, brief.conn)
			}
			w.run(100_000)
			if m, _ := c.ask(&amqp.QueuePurge{Queue: "q"}).(*amqp.QueuePurgeOk); m == nil || m.Messages != 1+4 {
				t.Errorf("node %d, round %d: the purge says %+v, expected 5 messages", node, round, m)
			}
		}
	}
}
