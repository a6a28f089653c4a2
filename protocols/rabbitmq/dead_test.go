package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// A late confirm for a dead letter from before a restart does not count for a new one.
func TestConfirmOfFormerDeadLetter(t *testing.T) {
	const second = 1_000_000
	w := newWorld(t, Config{Guests: true}, 3)
	w.run(second)
	w.client(2).ask(&amqp.QueueDeclare{Queue: "dead", Durable: true})
	w.client(1).ask(&amqp.QueueDeclare{Queue: "q", Durable: true, Declared: amqp.Table{
		{Name: "x-queue-type", Value: "quorum"}, {Name: "x-quorum-initial-group-size", Value: 1}, {Name: "x-message-ttl", Value: 1},
		{Name: "x-overflow", Value: "reject-publish"}, {Name: "x-dead-letter-strategy", Value: "at-least-once"},
		{Name: "x-dead-letter-exchange", Value: ""}, {Name: "x-dead-letter-routing-key", Value: "dead"},
	}})
	expire := func(body string) {
		w.client(1).publish("q", body)
		w.run(second)
	}
	expire("a")
	w.nodes[2].disk.SyncMicros = 10 * second
	expire("b") // the second letter of this life
	w.end(1, true)
	w.start(1)
	w.run(5 * second)
	expire("c") // and of the next, which has sent b again
	w.run(5 * second)
	// Only the first copy of b is on the slow disk by now.
	if kept := w.client(1).life.Outbox("/", "q"); len(kept) != 2 {
		t.Errorf("the queue keeps %q, expected b and c", kept)
	}
}
