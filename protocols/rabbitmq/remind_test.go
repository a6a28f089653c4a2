package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

var durableQ = &amqp.QueueDeclare{Queue: "q", Durable: true}

func mirroredWorld(t *testing.T, nodes, mirrors int) *world {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000, Policy: Policy{Mirrors: mirrors}}, nodes)
	w.run(1_000_000)
	return w
}

func (w *world) beginShutdown(node int) {
	w.nodes[node].broker.Shutdown(w.agenda.Now)
	w.drain(w.nodes[node])
}

func (w *world) rejoin(node int) {
	w.end(node, true)
	w.run(100_000)
	w.start(node)
	w.run(3_000_000)
}

// servesAcross has a node's clients consume, publish, declare and cancel while the master goes.
func (w *world) servesAcross(node int, fault func()) {
	w.t.Helper()
	reads, cancels, declares, writes := w.client(node), w.client(node), w.client(node), w.client(node)
	reads.ask(&amqp.BasicConsume{Queue: "q", Wanted: amqp.Table{{Name: "x-priority", Value: 1}}})
	cancels.ask(&amqp.BasicConsume{Queue: "q", ConsumerTag: "c"})
	declares.ask(durableQ)
	writes.ask(&amqp.ConfirmSelect{})
	fault()
	cancels.say(1, &amqp.BasicCancel{ConsumerTag: "c"})
	declares.say(1, durableQ)
	writes.publish("q", "meanwhile")
	w.run(6_000_000)
	declares.expect("queue.declare-ok")
	writes.expect("basic.ack")
	if len(cancels.hear()) == 0 {
		w.t.Error("the cancel has no answer")
	}
	reads.hear()
	writes.publish("q", "afterwards")
	reads.expect("basic.deliver")
}

// The heir knows that the first mirror has crashed, and so promotes the second sooner than that does itself.
func TestHeirTurnsToTheMasterFirst(t *testing.T) {
	w := mirroredWorld(t, 4, -1)
	w.further[[2]int{1, 2}] = 10_000
	w.rejoin(0)
	w.client(1).ask(durableQ)
	w.servesAcross(0, func() {
		w.end(2, true)
		w.beginShutdown(1)
	})
}

// The heir has missed a promotion. The master hears last that it is undone and repeated.
func TestMasterRemindsWhomItHasForgotten(t *testing.T) {
	w := mirroredWorld(t, 5, 2)
	w.further[[2]int{1, 3}] = 10_000
	w.client(2).ask(durableQ)
	w.run(3_000_000)
	w.servesAcross(4, func() {
		w.cut(0, 1, true)
		w.beginShutdown(2)
		w.run(1000)
		w.beginShutdown(0)
	})
}

// Node 2 turns to the heir, is taught that it was too early, drops a delivery, and turns to the heir again.
func TestConsumerBeginsTwiceAtOneMaster(t *testing.T) {
	w := mirroredWorld(t, 3, -1)
	w.client(0).ask(durableQ)
	c := w.client(2)
	c.ask(&amqp.BasicConsume{Queue: "q"})
	c.publish("q", "not acknowledged")
	c.expect("basic.deliver")
	w.cut(0, 1, true)
	w.beginShutdown(0)
	w.run(6_000_000)
	c.say(1, &amqp.BasicAck{Multiple: true})
	w.run(100_000)
	if q := w.nodes[1].broker.Queues("/")[0]; q.Consumers != 1 || q.Ready+q.Unacked != 0 {
		t.Errorf("the queue is %+v, expected one consumer and no message", q)
	}
}
