package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// Both sides of a partition give their next queue the same number. The side that
// starts anew does not take its own for the other's.
func TestQueuesDeclaredApart(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	w.isolate(2)
	w.client(0).ask(&amqp.QueueDeclare{Queue: "won", Durable: true})
	w.client(2).ask(&amqp.QueueDeclare{Queue: "lost", Durable: true})
	w.run(1_000_000)
	w.crash(2)
	w.heal()
	w.start(2)
	w.run(5_000_000)
	c := w.client(2)
	c.ask(&amqp.QueueDeclare{Queue: "lost", Durable: true})
	c.publish("lost", "for lost")
	w.run(1_000_000)
	if got, ok := w.client(0).ask(&amqp.BasicGet{Queue: "lost"}).(*amqp.BasicGetOk); !ok {
		t.Errorf("the other side gets %v of the queue that was declared anew", got)
	}
	if _, ok := w.client(0).ask(&amqp.BasicGet{Queue: "won"}).(*amqp.BasicGetEmpty); !ok {
		t.Error("the message is in another queue")
	}
}

// A node joins, and its teacher dies while the briefing is on its way. The next senior node
// teaches, too, and the pieces of both briefings come in turn.
func TestTwoBriefingsAtOnce(t *testing.T) {
	w := newWorld(t, Config{}, 3)
	w.draw = func(n int) int { return n - 1 } // a crash loses nothing, and the others hear of it
	w.run(1_000_000)
	c := w.client(2)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c.publish("q", "kept")
	w.run(1_000_000)
	w.crash(2)
	w.run(1_000_000)
	w.start(2)
	pupil := w.nodes[2].broker
	for pupil.standing != joining {
		w.run(delayMicros / 2)
	}
	w.cuts[[2]int{0, 2}], w.cuts[[2]int{1, 2}] = true, true
	w.run(10_000)
	w.nodes[1].broker.linkTo(2).used = true // as by a member of a quorum queue: so the briefing does not wait
	w.crash(0)
	w.run(10_000)

	// begin lets through what a teacher has said until its briefing has begun.
	begin := func(teacher int) {
		l := pupil.linkTo(teacher)
		p := w.nodes[2].pipes[l.id].back
		for pupil.briefing == nil || pupil.briefing.from != l {
			pupil.Receive(w.agenda.Now, l.id, p.waiting[0][:1])
			if p.waiting[0] = p.waiting[0][1:]; len(p.waiting[0]) == 0 {
				p.waiting = p.waiting[1:]
			}
		}
	}
	begin(0)
	begin(1)
	w.cut(0, 2, false)
	w.run(10_000)
	w.heal()
	w.run(5_000_000)
	for _, node := range []int{1, 2} {
		got := w.client(node).ask(&amqp.QueueDeclare{Queue: "q", Passive: true})
		if ok, _ := got.(*amqp.QueueDeclareOk); ok == nil || ok.Messages != 1 {
			t.Errorf("node %d says %+v, expected a queue with 1 message", node, got)
		}
	}
}
