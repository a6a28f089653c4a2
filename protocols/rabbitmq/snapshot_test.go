package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// A quorum queue's leader shortens its log while it is cut off, just after a message has come back.
// The others never hear of that, and go on. When it leads again, it has what they had.
func TestSnapshotHasOnlyWhatIsDecided(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	c := w.client(0)
	c.ask(declareQuorum(false))
	c.publish("q", "done")
	w.run(1_000_000)
	c.ask(&amqp.BasicGet{Queue: "q"})

	w.cut(0, 1, true)
	w.cut(0, 2, true)
	c.publish("q", "never decided")
	c.say(1, &amqp.BasicReject{DeliveryTag: 1, Requeue: true})
	for member := c.life.queues[1].quorum.node; member.Snapshot == nil; {
		c.publish("q", "never decided")
	}
	w.run(5_000_000)

	c = w.client(1)
	c.say(1, &amqp.BasicConsume{Queue: "q", ConsumerTag: "brief"})
	w.run(1_000_000)
	if got := c.bodies(); got != "done" {
		t.Fatalf("the next leader delivers %q", got)
	}
	c.ask(&amqp.BasicCancel{ConsumerTag: "brief"})
	w.heal()
	w.run(5_000_000)

	// The third member misses a message, so that only the first can succeed the next leader.
	next := c.life.queues[1].leader
	third := 3 - next
	w.isolate(third)
	c = w.client(0)
	c.ask(&amqp.ConfirmSelect{})
	c.publish("q", "confirmed")
	c.expect("basic.ack")
	w.crash(next)
	w.heal()
	w.run(10_000_000)
	c.say(1, &amqp.BasicConsume{Queue: "q"})
	w.run(1_000_000)
	if got := c.bodies(); got != "confirmed" {
		t.Errorf("the first leader delivers %q, expected \"confirmed\"", got)
	}
}
