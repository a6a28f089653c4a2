package rabbitmq

import (
	"regexp"
	"testing"

	"grapevine/protocols/amqp"
)

// A queue without mirrors whose node is down is out for whoever asks, and no message is routed to it.
// The words are RabbitMQ's.
func TestQueueOfNodeThatIsDown(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 2)
	w.run(1_000_000)
	w.client(0).ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	w.crash(0)
	w.run(5_000_000)
	want := "NOT_FOUND - home node '" + w.nodes[1].broker.config.Nodes[0] + "' of durable queue 'q' in vhost '/' is down or inaccessible"
	for _, m := range []amqp.Method{&amqp.QueueDeclare{Queue: "q", Passive: true}, &amqp.QueueDeclare{Queue: "q", Durable: true}, &amqp.QueueDeclare{Queue: "q"},
		&amqp.BasicGet{Queue: "q"}, &amqp.QueuePurge{Queue: "q"}, &amqp.QueueDelete{Queue: "q"}, &amqp.BasicConsume{Queue: "q"},
		&amqp.QueueBind{Queue: "q", Exchange: "amq.direct"}} {
		answer, _ := w.client(1).ask(m).(*amqp.ChannelClose)
		if answer == nil || string(answer.ReplyText) != want {
			t.Errorf("%v: %+v, expected %q", m.ID(), answer, want)
		}
	}
	c := w.client(1)
	c.write(amqp.AppendMessage(nil, 1, &amqp.BasicPublish{RoutingKey: "q", Mandatory: true}, &amqp.Message{}, 0))
	if all := c.hear(); len(all) != 1 || all[0].ID() != (&amqp.BasicReturn{}).ID() {
		t.Errorf("the publisher heard %v, expected its message back", all)
	}
}

// A mirrored queue that waits for its master refuses messages, as RabbitMQ's does. A confirm would lose them.
func TestQueueThatWaitsForItsMasterRefuses(t *testing.T) {
	w := newWorld(t, Config{Guests: true, Policy: Policy{Mirrors: -1, PromoteOnlySynced: true}, TickMicros: 2_000_000}, 2)
	w.run(1_000_000)
	w.crash(1)
	w.run(5_000_000)
	c := w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c.publish("q", "the mirror lacks it")
	w.start(1)
	w.run(5_000_000)
	w.crash(0)
	w.run(5_000_000)
	c = w.client(1)
	c.ask(&amqp.ConfirmSelect{})
	c.publish("q", "nobody can take it")
	c.expect("basic.nack")
}

// Of what a mirror has when it is promoted, nobody knows what was delivered.
func TestPromotedMirrorsRedeliver(t *testing.T) {
	for _, guests := range []bool{false, true} {
		w := newWorld(t, Config{Guests: guests, Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 2)
		w.run(1_000_000)
		c := w.client(0)
		c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
		c.publish("q", "never delivered")
		w.run(1_000_000)
		w.crash(0)
		w.run(5_000_000)
		if got, _ := w.client(1).ask(&amqp.BasicGet{Queue: "q"}).(*amqp.BasicGetOk); got == nil || got.Redelivered != guests {
			t.Errorf("guests %v: %+v came", guests, got)
		}
	}
}

// When all nodes start anew, a mirror that lacks messages does not take the place of a
// master that is starting, too.
func TestAllStartAnew(t *testing.T) {
	w := newWorld(t, Config{Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	c := w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c.publish("q", "old")
	w.run(1_000_000)
	for _, nodes := range [][]int{{0}, {0, 1, 2}} { // the first comes back as an empty mirror
		for _, node := range nodes {
			w.crash(node)
		}
		w.run(5_000_000)
		for _, node := range nodes {
			w.start(node)
		}
		w.run(5_000_000)
		if got, _ := w.client(0).ask(&amqp.QueueDeclare{Queue: "q", Passive: true}).(*amqp.QueueDeclareOk); got == nil || got.Messages != 1 {
			t.Fatalf("after a crash of %v the queue is %+v, expected one message", nodes, got)
		}
	}
}

// TestClusterForwards: any node takes a client, and a mirror takes over.
func TestClusterForwards(t *testing.T) {
	w := newWorld(t, Config{Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	a, b := w.client(0), w.client(2)
	if m := a.ask(&amqp.QueueDeclare{Queue: "q", Durable: true}); m == nil || m.ID() != (&amqp.QueueDeclareOk{}).ID() {
		t.Fatalf("declaring: %v", m)
	}
	b.ask(&amqp.ConfirmSelect{})
	b.publish("q", "one")
	w.run(100_000)
	if all := b.hear(); len(all) != 1 || all[0].ID() != (&amqp.BasicAck{}).ID() {
		t.Errorf("the publisher heard %v", all)
	}
	w.crash(0)
	w.run(3_000_000)
	if ok, _ := b.ask(&amqp.BasicGet{Queue: "q"}).(*amqp.BasicGetOk); ok == nil {
		t.Error("the message is gone with the master")
	}
}

// A consumer gets all that its queue has, in order, when that is at another node and
// sends more than the client reads.
func TestConsumeFromAnotherNode(t *testing.T) {
	const messages = 1000
	for _, test := range []struct {
		name   string
		noAck  bool
		limit  uint16 // of the whole channel
		cancel bool
	}{{name: "no-ack", noAck: true}, {name: "ack"}, {name: "limit", limit: 3}, {name: "cancelled", noAck: true, cancel: true}} {
		t.Run(test.name, func(t *testing.T) {
			w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 2)
			w.run(1_000_000)
			a, b := w.client(0), w.client(1)
			a.ask(&amqp.QueueDeclare{Queue: "q"})
			if test.limit > 0 {
				b.ask(&amqp.BasicQos{PrefetchCount: test.limit, Global: true})
			}
			for range messages {
				a.publish("q", "a message")
			}
			b.say(1, &amqp.BasicConsume{Queue: "q", ConsumerTag: "c", NoAck: test.noAck})
			w.run(100_000)
			if test.cancel {
				b.say(1, &amqp.BasicCancel{ConsumerTag: "c"})
			}
			got, cancelled := uint64(0), false
			for range 2 * messages {
				for _, m := range b.hear() {
					switch m := m.Method.(type) {
					case *amqp.BasicDeliver:
						if got++; m.DeliveryTag != got || cancelled {
							t.Fatalf("delivery %d came as number %d, after the consumer's end: %v", m.DeliveryTag, got, cancelled)
						}
					case *amqp.BasicCancelOk:
						cancelled = true
					}
				}
				if !test.noAck && got > 0 {
					b.say(1, &amqp.BasicAck{Multiple: true})
				}
				w.run(10_000)
			}
			left := a.ask(&amqp.QueueDeclare{Queue: "q", Passive: true}).(*amqp.QueueDeclareOk).Messages
			if got+uint64(left) != messages || !test.cancel && left > 0 || cancelled != test.cancel {
				t.Errorf("%d messages came, and %d are left of %d; cancelled: %v", got, left, messages, cancelled)
			}
		})
	}
}

// What other nodes have to agree to is answered as soon as they have, and not with the
// next heartbeat.
func TestChangesAreAnswered(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	for node := range 3 {
		c := w.client(node)
		for _, m := range []amqp.Method{&amqp.QueueDeclare{Queue: "q"}, &amqp.ExchangeDeclare{Exchange: "x", Type: "fanout"}, &amqp.QueueBind{Queue: "q", Exchange: "x"},
			&amqp.ExchangeDelete{Exchange: "x"}, &amqp.QueueDelete{Queue: "q"}} {
			c.say(1, m)
			w.run(100_000)
			if len(c.node.heard[c.conn]) == 0 {
				t.Errorf("node %d has said nothing to %v", node, m.ID())
			}
			c.hear()
		}
	}
}

// Who leaves a queue's name to the broker gets one that nobody has or had: at whichever
// node, and also after a restart. It has the form of RabbitMQ's.
func TestMadeUpNamesDiffer(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	form, seen := regexp.MustCompile(`^amq\.gen-[\w-]{22}$`), map[string]bool{}
	declare := func(node int) {
		t.Helper()
		answer := w.client(node).ask(&amqp.QueueDeclare{Exclusive: true})
		made, _ := answer.(*amqp.QueueDeclareOk)
		if made == nil || seen[made.Queue] || !form.MatchString(made.Queue) {
			t.Errorf("node %d answers %+v, after the names %v", node, answer, seen)
			return
		}
		seen[made.Queue] = true
	}
	for node := range 3 {
		declare(node)
	}
	w.crash(2)
	w.run(5_000_000)
	w.start(2)
	w.run(5_000_000)
	declare(2)
}
