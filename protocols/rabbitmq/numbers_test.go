package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// restartTogether crashes some nodes, and starts them again.
func (w *world) restartTogether(nodes nodeSet) {
	nodes.each(func(node int) { w.end(node, true) })
	w.run(1_000_000)
	nodes.each(w.start)
	w.run(7_000_000)
}

// One node misses the delete. The others restart until their journals no longer tell of the queue.
func TestNewQueueIsNotTakenForDeletedOne(t *testing.T) {
	for name, leave := range map[string]func(*world, int){"cut off": (*world).isolate, "down": (*world).crash} {
		t.Run(name, func(t *testing.T) {
			eachLogAndNode(t, func(w *world, declare *amqp.QueueDeclare, away int) {
				a, b := (away+1)%3, (away+2)%3
				w.client(a).publish(declare.Queue, "old")
				w.restartTogether(only(0)) // the old log gets a later term
				leave(w, away)
				w.run(5_000_000)
				w.client(a).ask(&amqp.QueueDelete{Queue: declare.Queue})
				w.run(1_000_000)
				w.restartTogether(only(a) | only(b))
				w.restartTogether(only(a) | only(b))
				w.expectNewQueue(declare, a, away)
			})
		})
	}
}

// Node 1 drops the queue as it joins node 0, which has never heard of it. Node 2 keeps its log.
func TestNewQueueIsNotTakenForDroppedOne(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000, DelayMicros: delayMicros}, 3)
	w.run(2_000_000)
	w.isolate(0)
	c := w.client(1)
	c.ask(asStream())
	for range 5 {
		c.publish("s", "old")
	}
	w.heal()
	w.run(5_000_000)
	w.end(2, true)
	w.restartTogether(only(1))
	w.expectNewQueue(asStream(), 0, 2)
}

// expectNewQueue declares a queue again. A node that has the old log returns, and may be elected.
func (w *world) expectNewQueue(declare *amqp.QueueDeclare, at, away int) {
	c := w.client(at)
	c.ask(declare)
	c.publish(declare.Queue, "new")
	w.run(1_000_000)
	w.heal()
	w.restartTogether(only(away))
	w.restartTogether(only(at))
	w.expectToRead(declare, at, "new")
}
