package rabbitmq

import (
	"fmt"
	"testing"

	"grapevine/protocols/amqp"
)

// eachLogAndNode runs a test for a quorum queue and a stream, and for each of three nodes.
func eachLogAndNode(t *testing.T, test func(w *world, declare *amqp.QueueDeclare, node int)) {
	for _, declare := range []*amqp.QueueDeclare{declareQuorum(false), asStream()} {
		for node := range 3 {
			t.Run(fmt.Sprint(declare.Queue, node), func(t *testing.T) {
				w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000, DelayMicros: 10_000}, 3)
				w.run(1_000_000)
				w.client(0).ask(declare)
				test(w, declare, node)
			})
		}
	}
}

// divide makes a node a side of its own.
func (w *world) divide(node int) {
	w.isolate(node)
	w.heal()
	w.run(5_000_000)
}

func TestDisbandedQueueRefuses(t *testing.T) {
	for name, deleteAt := range map[string]func(w *world, m *amqp.QueueDelete, alone, a, b int){
		"the large side": func(w *world, m *amqp.QueueDelete, alone, a, b int) {
			w.divide(alone)
			w.client(a).ask(m)
		},
		"two small sides": func(w *world, m *amqp.QueueDelete, alone, a, b int) {
			w.divide(alone)
			w.divide(a)
			w.client(a).ask(m)
			w.client(b).ask(m)
		},
		"before the cut is noticed": func(w *world, m *amqp.QueueDelete, alone, a, b int) {
			w.divide(alone)
			w.cut(alone, a, true)
			w.cut(alone, b, true)
			w.client(a).say(1, m)
			w.run(8_000_000)
		},
		"before restarts": func(w *world, m *amqp.QueueDelete, alone, a, b int) {
			w.isolate(alone)
			w.client(a).ask(m)
			for _, node := range []int{a, b} {
				w.end(node, true)
				w.start(node)
				w.run(5_000_000)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			eachLogAndNode(t, func(w *world, declare *amqp.QueueDeclare, alone int) {
				c, remove := w.client(alone), &amqp.QueueDelete{Queue: declare.Queue}
				c.ask(&amqp.ConfirmSelect{})
				deleteAt(w, remove, alone, (alone+1)%3, (alone+2)%3)
				c.publish(declare.Queue, "")
				w.heal()
				c.expect("basic.nack")
				c.say(1, declare)
				c.expect("queue.declare-ok")
				c.ask(&amqp.BasicQos{PrefetchCount: 1})
				c.say(1, &amqp.BasicConsume{Queue: declare.Queue})
				c.expect("channel.close")
				c = w.client(alone)
				c.say(1, remove)
				c.expect("queue.delete-ok")
			})
		})
	}
}

// The node that deletes may be the leader, and its consumer has a message.
func TestQueueOutlastsSmallSidesDelete(t *testing.T) {
	eachLogAndNode(t, func(w *world, declare *amqp.QueueDeclare, node int) {
		w.divide(0)
		w.divide(1)
		few, c := w.readerOf(declare, node), w.client((node+1)%3)
		c.publish(declare.Queue, "a")
		few.expect("basic.deliver")
		few.ask(&amqp.QueueDelete{Queue: declare.Queue})
		c.publish(declare.Queue, "b")
		w.expectToRead(declare, (node+1)%3, "ab")
	})
}

func TestDisbandedQueueKeepsItsMessages(t *testing.T) {
	eachLogAndNode(t, func(w *world, declare *amqp.QueueDeclare, alone int) {
		a, b := (alone+1)%3, (alone+2)%3
		w.readerOf(declare, alone).publish(declare.Queue, "a")
		w.divide(alone)
		w.client(a).ask(&amqp.QueueDelete{Queue: declare.Queue})
		w.end(a, true)
		w.end(b, true)
		w.start(a)
		w.run(5_000_000)
		w.client(alone).publish(declare.Queue, "b")
		w.expectToRead(declare, a, "ab")
	})
}

// readerOf is a client that consumes a quorum queue, or a stream from its beginning.
func (w *world) readerOf(declare *amqp.QueueDeclare, node int) *client {
	c, m := w.client(node), &amqp.BasicConsume{Queue: declare.Queue, NoWait: true}
	if declare.Declared.Get("x-queue-type") == "stream" {
		m.Wanted = amqp.Table{{Name: streamOffset, Value: "first"}}
	}
	c.ask(&amqp.BasicQos{PrefetchCount: 10})
	c.say(1, m)
	w.run(2_000_000)
	return c
}

func (w *world) expectToRead(declare *amqp.QueueDeclare, node int, want string) {
	if got := w.readerOf(declare, node).bodies(); got != want {
		w.t.Errorf("%q came, expected %q", got, want)
	}
}

func TestDisbandedQueueEndsItsAlarm(t *testing.T) {
	eachLogAndNode(t, func(w *world, declare *amqp.QueueDeclare, alone int) {
		w.client(alone).publish(declare.Queue, "a")
		w.run(1_000_000)
		w.divide(alone)
		b := w.nodes[alone].broker
		b.config.MemoryBytes = 1
		w.client((alone + 1) % 3).ask(&amqp.QueueDelete{Queue: declare.Queue})
		if w.run(1_000_000); b.isAlarmed() {
			w.t.Errorf("%d bytes still block publishers", b.used)
		}
	})
}

// Nobody deletes the queue here: a member drops it as it joins node 0, which has never heard of it.
func TestDisbandedQueueIsLedByWhoHasItsLog(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000, DelayMicros: delayMicros}, 3)
	w.run(2_000_000)
	w.isolate(0)
	c := w.client(1)
	c.ask(asStream())
	c.publish("s", "a")
	w.heal()
	for _, nodes := range []nodeSet{only(2), only(0) | only(2)} {
		w.run(5_000_000)
		nodes.each(func(node int) { w.end(node, true) })
		w.run(1_000_000)
		nodes.each(w.start)
	}
	w.run(5_000_000)
	w.expectToRead(asStream(), 1, "a")
}
