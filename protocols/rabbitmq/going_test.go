package rabbitmq

import (
	"fmt"
	"testing"

	"grapevine/protocols/amqp"
)

// methodsOf names what a client has heard.
func methodsOf(heard []said) string {
	var names []string
	for _, m := range heard {
		names = append(names, fmt.Sprint(m.ID()))
	}
	return fmt.Sprint(names)
}

// An auto-delete queue goes with its last consumer, and such an exchange with it. Who asks next
// finds them gone, though the nodes have not agreed on that yet.
func TestAfterLastConsumer(t *testing.T) {
	declare := &amqp.QueueDeclare{Queue: "q", AutoDelete: true}
	consume := &amqp.BasicConsume{Queue: "q", ConsumerTag: "t"}
	exchange := &amqp.ExchangeDeclare{Exchange: "x", Type: "fanout", AutoDelete: true}
	bind := &amqp.QueueBind{Queue: "q", Exchange: "x"}
	for end, ends := range map[string][]amqp.Method{
		"cancel": {&amqp.BasicCancel{ConsumerTag: "t"}},
		"close":  {&amqp.ChannelClose{}, &amqp.ChannelOpen{}},
	} {
		for _, c := range []struct {
			name  string
			asks  []amqp.Method
			hears string
			stays bool
		}{
			{"subscribes again", []amqp.Method{declare, consume}, "[queue.declare-ok basic.consume-ok]", true},
			{"binds again", []amqp.Method{exchange, declare, bind}, "[exchange.declare-ok queue.declare-ok queue.bind-ok]", true},
			{"deletes", []amqp.Method{&amqp.QueueDelete{Queue: "q"}}, "[queue.delete-ok]", false},
			{"looks", []amqp.Method{&amqp.QueueDeclare{Queue: "q", Passive: true}}, "[channel.close]", false},
			{"consumes", []amqp.Method{consume}, "[channel.close]", false},
		} {
			for pair := range 9 {
				master, node := pair/3, pair%3
				t.Run(fmt.Sprintf("%s, %s, master %d, client at %d", end, c.name, master, node), func(t *testing.T) {
					w := newWorld(t, Config{Guests: true, Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 3)
					w.run(1_000_000)
					w.client(master).ask(declare)
					client := w.client(node)
					client.ask(exchange)
					client.ask(bind)
					client.ask(consume)
					if _, ok := client.ask(exchange).(*amqp.ExchangeDeclareOk); !ok {
						t.Fatal("the exchange cannot be declared while its queue stays")
					}
					for _, m := range append(ends, c.asks...) {
						client.say(1, m) // each is read when the one before has its answer
					}
					w.run(1_000_000)
					if heard := methodsOf(client.hear()[len(ends):]); heard != c.hears {
						t.Errorf("the client hears %s, expected %s", heard, c.hears)
					}
					if there := w.nodes[0].broker.vhosts["/"].queues["q"] != nil; there != c.stays {
						t.Errorf("the queue is there: %v, expected %v", there, c.stays)
					}
				})
			}
		}
	}
}

// A queue goes with its node, while a client waits to hear that it is deleted, or its consumer cancelled.
func TestQueueGoesBeforeAnswer(t *testing.T) {
	for hears, m := range map[string]amqp.Method{
		"[queue.delete-ok basic.cancel]": &amqp.QueueDelete{Queue: "q"},
		"[basic.cancel-ok]":              &amqp.BasicCancel{ConsumerTag: "t"},
	} {
		for node := 1; node < 3; node++ {
			w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
			w.run(1_000_000)
			w.client(0).ask(&amqp.QueueDeclare{Queue: "q"})
			c := w.client(node)
			c.life.conns[c.conn].canCancel = true
			c.ask(&amqp.BasicConsume{Queue: "q", ConsumerTag: "t"})
			w.crash(0)
			c.say(1, m)
			w.run(5_000_000)
			if heard := methodsOf(c.hear()); heard != hears {
				t.Errorf("at node %d the client hears %s, expected %s", node, heard, hears)
			}
		}
	}
}

// The second delete waits for the disk by a change of its own, which must not begin within the first.
func TestTwoDeleteAtOnce(t *testing.T) {
	w := mirroredWorld(t, 2, 0)
	first, second := w.client(1), w.client(0)
	first.ask(durableQ)
	first.say(1, &amqp.QueueDelete{Queue: "q"})
	second.say(1, &amqp.QueueDelete{Queue: "q"})
	first.expect("queue.delete-ok")
	second.expect("queue.delete-ok")
}

// A delete that has waited for the first leader is answered within the change that names it.
func TestDeleteBeforeTheFirstLeader(t *testing.T) {
	w := mirroredWorld(t, 3, 0)
	w.client(0).say(1, asStream())
	c := w.client(0)
	c.say(1, &amqp.QueueDelete{Queue: "s"})
	c.expect("queue.delete-ok")
}
