package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

func TestChannelForgetsDeletedQueues(t *testing.T) {
	v := newVirtual(Config{Guests: true})
	c := newTalker(v)
	for range 10 {
		c.Do(v.now, &amqp.QueueDeclare{Queue: "q"}, &amqp.BasicConsume{Queue: "q"}, &amqp.QueueDelete{Queue: "q"})
		c.write()
	}
	if n := len(v.broker.conns[c.conn].channels[1].queues); n != 0 {
		t.Errorf("the channel keeps %d queues", n)
	}
}

func TestReceivedKeepsNoBodies(t *testing.T) {
	for _, declare := range []*amqp.QueueDeclare{declareQuorum(false), {Queue: "q"}} {
		w := farApart(t, Config{Guests: true, Policy: Policy{Mirrors: 2}}, 1000)
		w.client(0).ask(declare)
		c := w.client(1)
		c.publish("q", strings.Repeat("x", 100_000))
		w.run(100_000)
		c.ask(&amqp.QueuePurge{Queue: "q"})
		w.run(1_000_000)
		for i, n := range w.nodes {
			if e := n.broker.vhosts["/"].queues["q"].process.received[1].all()[0]; len(e.msg.Body) > 0 {
				t.Errorf("%v: node %d keeps the body of a message that has left", declare.Declared, i)
			}
		}
	}
}

func TestQueueForgetsItsLastDelivery(t *testing.T) {
	v := newVirtual(Config{})
	c := newTalker(v)
	c.Do(v.now, &amqp.QueueDeclare{Queue: "q"}, &amqp.BasicConsume{Queue: "q", NoAck: true})
	c.publish(1)
	c.write()
	if v.broker.processes[0].notice.msg != nil {
		t.Error("the empty queue keeps a message")
	}
}

func TestBacklogComesInPieces(t *testing.T) {
	w := farApart(t, Config{Guests: true}, 1000)
	c := w.client(0)
	c.ask(asStream())
	w.end(2, true)
	for range 20 {
		c.publish("s", strings.Repeat("x", 100_000))
	}
	w.run(1_000_000)
	w.start(2)
	w.run(3_000_000)
	b := w.nodes[2].broker
	if has, buffer := b.queues[1].process.count, cap(b.linkTo(0).record); has != 20 || buffer > 1<<20 {
		t.Errorf("the member has %d of 20 messages, and keeps a buffer of %d bytes", has, buffer)
	}
}
