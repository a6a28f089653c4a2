package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// Both sides of a partition give their next queue the same number. The side that
// starts anew does not take its own for the other's.
func TestQueuesDeclaredApart(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	w.isolate(2)
	w.client(0).ask(&amqp.QueueDeclare{Queue: "won", Durable: true})
	w.client(2).ask(&amqp.QueueDeclare{Queue: "lost", Durable: true})
	w.run(1_000_000)
	w.crash(2)
	w.heal()
	w.start(2)
	w.run(5_000_000)
	c := w.client(2)
	c.ask(&amqp.QueueDeclare{Queue: "lost", Durable: true})
	c.publish("lost", "for lost")
	w.run(1_000_000)
	if got, ok := w.client(0).ask(&amqp.BasicGet{Queue: "lost"}).(*amqp.BasicGetOk); !ok {
		t.Errorf("the other side gets %v of the queue that was declared anew", got)
	}
	if _, ok := w.client(0).ask(&amqp.BasicGet{Queue: "won"}).(*amqp.BasicGetEmpty); !ok {
		t.Error("the message is in another queue")
	}
}
