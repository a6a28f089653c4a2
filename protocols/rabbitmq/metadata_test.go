package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// A late answer to a proposal from before a restart does not count for a new one.
func TestAnswerToFormerProposal(t *testing.T) {
	w := newWorld(t, Config{Guests: true}, 3)
	w.run(1_000_000)
	w.client(0).ask(&amqp.QueueDeclare{Queue: "q"})
	w.cut(0, 2, true) // the senior node's answers wait for node 2
	w.client(1).say(1, &amqp.QueueDeclare{Queue: "old"})
	w.run(100_000)
	w.end(1, true)
	w.start(1)
	w.run(2_000_000)
	c := w.client(1)
	w.heal()
	w.run(2 * w.delay) // the old answer is on its way
	c.say(1, &amqp.QueueBind{Queue: "q", Exchange: "amq.fanout"})
	c.write(amqp.AppendMessage(nil, 1, &amqp.BasicPublish{Exchange: "amq.fanout"}, &amqp.Message{}, 0))
	w.run(100_000)
	if _, ok := w.client(0).ask(&amqp.BasicGet{Queue: "q"}).(*amqp.BasicGetOk); !ok {
		t.Error("a message published after the bind has not reached the queue")
	}
}
