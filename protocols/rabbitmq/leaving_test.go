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

// What a closing connection gives back does not go to its other channels, each of which
// would count as a delivery.
func TestClosingCountsOneDelivery(t *testing.T) {
	for at := range 2 { // the leader's node, and another
		w := newWorld(t, Config{Guests: true}, 2)
		w.run(1_000_000)
		owner, worker := w.client(0), w.client(at)
		owner.ask(&amqp.QueueDeclare{Queue: "q", Durable: true, Declared: amqp.Table{{Name: "x-queue-type", Value: "quorum"}, {Name: "x-delivery-limit", Value: 1}}})
		for channel := uint16(2); channel <= 5; channel++ {
			worker.say(channel, &amqp.ChannelOpen{})
			worker.say(channel, &amqp.BasicConsume{Queue: "q"})
			w.run(100_000)
		}
		owner.publish("q", "m")
		w.run(100_000)
		worker.say(0, &amqp.ConnectionClose{})
		w.run(100_000)
		if got, ok := owner.ask(&amqp.BasicGet{Queue: "q"}).(*amqp.BasicGetOk); !ok || !got.Redelivered {
			t.Errorf("node %d: the message has not come back", at)
		}
	}
}

// A restart finds a durable auto-delete exchange as it was, though the disk has not heard of
// its bindings to transient queues.
func TestAutoDeleteExchangeAfterARestart(t *testing.T) {
	bind := func(queue string) *amqp.QueueBind { return &amqp.QueueBind{Queue: queue, Exchange: "x"} }
	for _, c := range []struct {
		then  []amqp.Method
		stays bool
	}{
		{[]amqp.Method{&amqp.QueueDelete{Queue: "transient"}}, false},
		{[]amqp.Method{&amqp.QueueUnbind{Queue: "transient", Exchange: "x"}}, false},
		{[]amqp.Method{bind("durable"), &amqp.QueueUnbind{Queue: "transient", Exchange: "x"}, &amqp.QueueDelete{Queue: "durable"}}, false},
		{[]amqp.Method{bind("durable"), &amqp.QueueUnbind{Queue: "durable", Exchange: "x"}, bind("durable")}, true},
	} {
		w := newWorld(t, Config{}, 1)
		client := w.client(0)
		for _, m := range append([]amqp.Method{&amqp.ExchangeDeclare{Exchange: "x", Type: "fanout", Durable: true, AutoDelete: true},
			&amqp.QueueDeclare{Queue: "transient"}, &amqp.QueueDeclare{Queue: "durable", Durable: true}, bind("transient")}, c.then...) {
			client.ask(m)
		}
		w.run(1_000_000)
		w.crash(0)
		w.start(0)
		if got := w.nodes[0].broker.Exchanges("/"); (len(got) > 0) != c.stays {
			t.Errorf("after %d methods that end with %v there are the exchanges %v", len(c.then), c.then[len(c.then)-1].ID(), got)
		}
	}
}

// A senior node that has handed over gives out no number any more: its heir gives out the same ones.
// Clients of all nodes declare at each step of its shutdown, the same queue or one each.
func TestDeclareWhileTheSeniorNodeLeaves(t *testing.T) {
	for _, names := range []string{"qqq", "abc"} {
		for _, declare := range []amqp.QueueDeclare{{Durable: true}, *declareQuorum(false)} {
			for step := range int64(8) {
				w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000, Policy: Policy{Mirrors: -1}}, 3)
				w.run(1_000_000)
				clients := []*client{w.client(0), w.client(1), w.client(2)}
				w.nodes[0].broker.Shutdown(w.agenda.Now)
				w.drain(w.nodes[0])
				w.run(step * delayMicros / 2)
				for node, c := range clients {
					declare.Queue = names[node:][:1]
					c.say(1, &declare)
				}
				w.run(1_000_000)
				clients[1].expect("queue.declare-ok")
				clients[2].expect("queue.declare-ok")
				for node := 1; node < 3; node++ {
					queue, c, other := names[node:][:1], clients[node], clients[3-node]
					c.publish(queue, "m")
					w.run(1_000_000)
					other.say(1, &amqp.BasicGet{Queue: queue, NoAck: true})
					w.run(1_000_000)
					other.expect("basic.get-ok")
				}
			}
		}
	}
}

// A declare is lost with the senior node, and its own node shuts down during the failover. That node
// proposes it again behind its leaving: nobody would ever delete the queue.
func TestNoExclusiveQueueForANodeThatHasLeft(t *testing.T) {
	for step := range int64(8) {
		w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
		w.run(1_000_000)
		declare := &amqp.QueueDeclare{Queue: "x", Exclusive: true}
		w.client(2).say(1, declare)
		w.end(0, true)
		w.run(step * delayMicros / 2)
		w.nodes[2].broker.Shutdown(w.agenda.Now)
		w.drain(w.nodes[2])
		w.run(10_000_000)
		c := w.client(1)
		c.say(1, declare)
		w.run(1_000_000)
		c.expect("queue.declare-ok")
	}
}

// The senior node crashes before the next one has heard that its own leaving is agreed. That one takes
// over with what it knew then, which must not undo what the last node has confirmed since.
func TestNodeThatHasLeftUndoesNothing(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
	w.further[[2]int{1, 2}] = 100 * delayMicros
	w.run(2_000_000)
	c := w.client(2)
	c.ask(&amqp.ConfirmSelect{})
	w.nodes[1].broker.Shutdown(w.agenda.Now)
	w.drain(w.nodes[1])
	w.run(2 * delayMicros)
	w.end(0, true)
	c.say(1, &amqp.QueueDeclare{Queue: "q", Durable: true})
	c.publish("q", "a")
	w.run(1_000_000)
	c.expect("queue.declare-ok", "basic.ack")
	if _, ok := c.ask(&amqp.BasicGet{Queue: "q"}).(*amqp.BasicGetOk); !ok {
		t.Error("the confirmed message is lost")
	}
}

// Two nodes shut down together, and the second makes an exclusive queue when the first has already let it go.
func TestExclusiveQueueGoesWithTheSecondToLeave(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	declare := &amqp.QueueDeclare{Queue: "x", Exclusive: true}
	w.client(1).say(1, declare)
	for _, n := range w.nodes[:2] {
		n.broker.Shutdown(w.agenda.Now)
		w.drain(n)
	}
	w.run(2 * delayMicros)
	w.end(1, true)
	w.run(10_000_000)
	c := w.client(2)
	c.say(1, declare)
	c.expect("queue.declare-ok")
}
