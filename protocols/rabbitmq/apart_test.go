package rabbitmq

import (
	"fmt"
	"testing"

	"grapevine/protocols/amqp"
)

// isolate cuts a node off from all others, until they have missed it.
func (w *world) isolate(i int) {
	for other := range w.nodes {
		w.cut(i, other, other != i)
	}
	w.run(5_000_000)
}

// bodies are those of the messages that have come. They are acknowledged.
func (c *client) bodies() (all string) {
	for _, m := range c.hear() {
		if d, ok := m.Method.(*amqp.BasicDeliver); ok {
			all += string(m.message.Body)
			c.say(1, &amqp.BasicAck{DeliveryTag: d.DeliveryTag})
		}
	}
	return all
}

// When a partition is over, a quorum queue serves the clients of every node, whoever was cut
// off, and however often: also those who have waited meanwhile.
func TestQuorumQueueAfterPartition(t *testing.T) {
	for _, nodes := range []int{3, 5} {
		for i := range 3 * nodes {
			alone, reads := i%nodes, i/nodes
			t.Run(fmt.Sprint(nodes, alone, reads), func(t *testing.T) {
				w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, nodes)
				w.run(1_000_000)
				w.client(0).ask(declareQuorum(false))
				consumer, waits := w.client(reads), w.client(alone)
				consumer.ask(&amqp.BasicConsume{Queue: "q"})
				waits.ask(&amqp.ConfirmSelect{})
				for range 2 {
					w.isolate(alone)
					waits.publish("q", "")
					w.heal()
					w.run(5_000_000)
					if len(waits.hear()) != 1 {
						t.Fatal("who has published during the partition gets no answer")
					}
					for node := range nodes {
						c := w.client(node)
						c.ask(&amqp.ConfirmSelect{})
						c.publish("q", fmt.Sprint(node))
						c.expect("basic.ack")
					}
					w.run(100_000)
					if got := consumer.bodies(); got != "01234"[:nodes] {
						t.Fatalf("the consumer got %q", got)
					}
					w.run(100_000)
					if got, _ := w.client(alone).ask(&amqp.QueueDeclare{Queue: "q", Passive: true}).(*amqp.QueueDeclareOk); got == nil || got.Consumers != 1 {
						t.Fatalf("of the queue is said: %+v", got)
					}
				}
			})
		}
	}
}
