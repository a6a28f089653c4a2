package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

// A member that comes back refuses all that is on its way. Each refusal must not bring it the whole log.
func TestMemberCatchesUpWhileOthersPublish(t *testing.T) {
	w := mirroredWorld(t, 3, 0)
	c := w.client(0)
	c.ask(asStream())
	w.end(2, true)
	c.publish("s", strings.Repeat("x", 100_000))
	w.run(100_000)
	w.delay = 20_000
	sent := 0
	w.watch = func(node int, e Event) {
		if l := c.life.links[e.Conn]; node == 0 && e.Kind == Send && l != nil && l.node == 2 {
			sent += l.out.len()
		}
	}
	w.start(2)
	for range 100 {
		c.publish("s", "x")
		w.run(3000)
	}
	w.run(1_000_000)
	if has := len(w.nodes[2].broker.Queue("/", "s")); has != 101 || sent > 300_000 {
		t.Errorf("it has %d messages by %d bytes, expected 101 by less than three times the log", has, sent)
	}
}

func TestStreamWithoutMembersIsNotFound(t *testing.T) {
	w := mirroredWorld(t, 2, 0)
	w.client(1).ask(asStream(amqp.Entry{Name: "x-initial-cluster-size", Value: 1}))
	before, after, writer := w.client(0), w.client(0), w.client(0)
	w.end(1, true)
	for _, c := range []*client{before, after} { // node 0 has noticed
		c.say(1, &amqp.QueueDeclare{Queue: "s", Passive: true})
		c.expect("channel.close")
	}
	writer.ask(&amqp.ConfirmSelect{})
	writer.publish("s", "waits")
	writer.expect()
	w.rejoin(1)
	writer.expect("basic.ack")
}

func TestStreamWithoutMajorityLetsClientsGo(t *testing.T) {
	w := mirroredWorld(t, 3, 0)
	w.client(0).ask(asStream())
	c := w.client(2)
	c.ask(&amqp.BasicQos{PrefetchCount: 1})
	c.ask(&amqp.BasicConsume{Queue: "s", ConsumerTag: "c"})
	w.end(0, true)
	w.end(1, true)
	w.run(3_000_000)
	c.say(1, &amqp.BasicCancel{ConsumerTag: "c"})
	c.say(1, asStream())
	c.say(1, &amqp.QueueDelete{Queue: "s"})
	c.expect("basic.cancel-ok", "queue.declare-ok")
	c.expect("queue.delete-ok")
}

func TestStreamWithoutMajorityEndsEveryWait(t *testing.T) {
	w := mirroredWorld(t, 3, 0)
	w.client(0).ask(asStream())
	early := w.client(2)
	w.end(0, true)
	w.end(1, true)
	early.say(1, asStream()) // before the loss is noticed
	first := w.client(2).readFrom("first")
	w.run(29_000_000)
	early.expect("queue.declare-ok")
	second := w.client(2).readFrom("first")
	w.run(2_000_000)
	if first.alive() || !second.alive() || !early.alive() {
		t.Errorf("open after 31 s: %v, after 2 s: %v, with its answer: %v", first.alive(), second.alive(), early.alive())
	}
	w.rejoin(1)
	second.expect("basic.consume-ok")
}

func TestStreamReaderOutlastsALeaderThatHasLeft(t *testing.T) {
	w := mirroredWorld(t, 3, 0)
	w.client(2).ask(asStream())
	reader := w.client(0).readFrom("first")
	w.end(2, true)
	w.run(5000)
	reader.life.change(w.agenda.Now, &queueLed{1, 2}, nil) // its word comes late
	w.client(0).publish("s", "a message")
	w.run(1_000_000)
	reader.expect("basic.consume-ok", "basic.deliver")
}
