package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// The front of a queue with priorities is what was delivered first, however little of it is asked for.
func TestFrontWithPriorities(t *testing.T) {
	w := newWorld(t, Config{}, 1)
	w.run(1_000_000)
	c := w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "q", Declared: amqp.Table{}.Set("x-max-priority", int32(5))})
	c.publish("q", "plain")
	p := amqp.Properties{Priority: 5}
	c.write(amqp.AppendMessage(nil, 1, &amqp.BasicPublish{RoutingKey: "q"}, &amqp.Message{Properties: p.Encode(), Body: []byte("urgent")}, 0))
	c.ask(&amqp.BasicGet{Queue: "q"})
	c.ask(&amqp.BasicGet{Queue: "q"})
	if front, more := w.nodes[0].broker.Front("/", "q", 1); len(front) != 1 || string(front[0].Body) != "urgent" || more != 1 {
		t.Errorf("the front is %+v, and %d more", front, more)
	}
}
