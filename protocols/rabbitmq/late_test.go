package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// A delivery is still on its way when its queue is deleted, and finds its channel full.
func TestDeliveryOfDeletedQueueToFullChannel(t *testing.T) {
	w := newWorld(t, Config{Guests: true}, 3)
	w.further[[2]int{1, 2}] = 100_000
	w.run(10_000_000)
	publisher, consumer := w.client(1), w.client(2)
	consumer.ask(&amqp.BasicQos{PrefetchCount: 1, Global: true})
	names := []string{"fills", "waits", "goes"}
	for _, name := range names {
		publisher.ask(&amqp.QueueDeclare{Queue: name})
		consumer.ask(&amqp.BasicConsume{Queue: name})
	}
	for _, name := range names {
		publisher.publish(name, name)
	}
	publisher.ask(&amqp.QueueDelete{Queue: "goes"})
	for i, name := range names[:2] {
		w.run(1_000_000)
		if heard := consumer.hear(); len(heard) != 1 || string(heard[0].message.Body) != name {
			t.Fatalf("the consumer hears %v, expected the message %q", heard, name)
		}
		consumer.say(1, &amqp.BasicAck{DeliveryTag: uint64(i + 1)})
	}
}
