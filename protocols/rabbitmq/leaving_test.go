package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// A client may be gone before the other nodes have agreed to what it declared. Its node
// goes on, and its exclusive queue goes with it.
func TestClientLeavesWhileItDeclares(t *testing.T) {
	for _, m := range []amqp.Method{
		&amqp.QueueDeclare{Queue: "q"}, &amqp.QueueDeclare{Queue: "own", Exclusive: true}, &amqp.ExchangeDeclare{Exchange: "x", Type: "direct"},
	} {
		for at := range 2 { // the senior node, and another
			w := newWorld(t, Config{Guests: true}, 2)
			w.run(1_000_000)
			c := w.client(at)
			c.say(1, m)
			c.life.Closed(w.agenda.Now, c.conn)
			w.drain(c.node)
			w.run(1_000_000)
			if got, ok := w.client(at).ask(&amqp.QueueDeclare{Queue: "own", Exclusive: true}).(*amqp.ChannelClose); ok {
				t.Errorf("%+v at node %d: the next client hears %s", m, at, got.ReplyText)
			}
		}
	}
}
