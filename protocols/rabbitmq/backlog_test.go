package rabbitmq

import (
	"bytes"
	"testing"

	"grapevine/protocols/amqp"
)

// behindBacklog is a guest with a consumer, for which more messages wait than it has read.
func behindBacklog() (*virtual, *talker) {
	v := newVirtual(Config{Guests: true, Limits: Limits{MaxOutputBytes: 5000}})
	slow, p := newTalker(v), newTalker(v)
	slow.Do(v.now, &amqp.QueueDeclare{Queue: "q"}, &amqp.BasicConsume{Queue: "q", ConsumerTag: "slow"})
	slow.write()
	p.publish(1000)
	p.write()
	return v, slow
}

func TestGuestIsHeardBehindItsBacklog(t *testing.T) {
	v, slow := behindBacklog()
	before := v.broker.Queues("/")[0].Ready
	slow.publish(1000)
	slow.write()
	if n := v.broker.Queues("/")[0].Ready - before; n != 1000 {
		t.Errorf("%d of its 1000 messages were taken", n)
	}
	for range 3000 {
		slow.Do(v.now, &amqp.BasicQos{})
	}
	slow.write()
	if n := len(v.broker.Output(slow.conn)); n > 12_000 {
		t.Errorf("%d bytes wait for a client that does not read its answers", n)
	}
	if n := slow.count(amqp.Delivered); n != 2000 {
		t.Errorf("%d of 2000 messages came", n)
	}
}

// An answer that gives a delivery tag, or voids some, comes behind the messages with earlier tags.
func TestAnswersDoNotOvertakeTags(t *testing.T) {
	deliver := []byte{0, 60, 0, 60}
	for answer, question := range map[byte]amqp.Method{71: &amqp.BasicGet{Queue: "q"}, 111: &amqp.BasicRecover{Requeue: true}} {
		v, slow := behindBacklog()
		given := 1000 - v.broker.Queues("/")[0].Ready
		slow.Do(v.now, question)
		slow.write()
		before, _, answered := bytes.Cut(v.broker.Output(slow.conn), []byte{0, 60, 0, answer})
		if n := bytes.Count(before, deliver); !answered || n != given {
			t.Errorf("%v is answered: %v, behind %d of %d messages", question.ID(), answered, n, given)
		}
	}
}

func TestSilentGuestLosesItsBacklog(t *testing.T) {
	v, slow := behindBacklog()
	v.broker.conns[slow.conn].patience(v.now, 1_000_000)
	v.broker.Tick(v.now + 2_000_000)
	if n := v.broker.Queues("/")[0].Ready; n != 1000 {
		t.Errorf("%d of 1000 messages are ready for others", n)
	}
}

func TestGuestIsHeardAfterItsConsumerEnds(t *testing.T) {
	for _, deleted := range []bool{true, false} {
		v, slow := behindBacklog()
		given := 1000 - v.broker.Queues("/")[0].Ready
		other := newTalker(v)
		if deleted {
			other.Do(v.now, &amqp.QueueDelete{Queue: "q"}, &amqp.QueueDeclare{Queue: "q"})
		} else {
			other.Do(v.now, &amqp.QueuePurge{Queue: "q"})
			slow.Do(v.now, &amqp.BasicCancel{ConsumerTag: "slow", NoWait: true})
		}
		other.write()
		slow.publish(5)
		slow.write()
		if n := v.broker.Queues("/")[0].Ready; n != 5 {
			t.Errorf("deleted: %v: %d of its 5 messages were taken", deleted, n)
		}
		slow.read()
		e, ok := slow.Poll()
		for ; ok && e.Kind != amqp.Cancelled; e, ok = slow.Poll() {
			if e.Kind == amqp.Delivered {
				given--
			}
		}
		if given != 0 || ok != deleted {
			t.Errorf("deleted: %v: basic.cancel came: %v, and %d messages had not", deleted, ok, given)
		}
	}
}

func TestCancelComesBeforeItsTagIsUsedAgain(t *testing.T) {
	v, slow := behindBacklog()
	slow.Do(v.now, &amqp.QueueDelete{Queue: "q"}, &amqp.QueueDeclare{Queue: "q"}, &amqp.BasicConsume{Queue: "q", ConsumerTag: "slow"})
	slow.write()
	cancel, consumeOk := []byte{0, 60, 0, 30}, []byte{0, 60, 0, 21}
	if _, after, _ := bytes.Cut(v.broker.Output(slow.conn), cancel); !bytes.Contains(after, consumeOk) {
		t.Error("the new consumer is answered before the old one is cancelled")
	}
}
