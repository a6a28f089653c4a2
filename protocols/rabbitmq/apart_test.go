package rabbitmq

import (
	"bytes"
	"fmt"
	"testing"

	"grapevine/protocols/amqp"
)

// isolate cuts a node off from all others, until they have missed it.
func (w *world) isolate(i int) {
	for other := range w.nodes {
		w.cut(i, other, other != i)
	}
	w.run(5_000_000)
}

// bodies are those of the messages that have come. They are acknowledged.
func (c *client) bodies() (all string) {
	for _, m := range c.hear() {
		if d, ok := m.Method.(*amqp.BasicDeliver); ok {
			all += string(m.message.Body)
			c.say(1, &amqp.BasicAck{DeliveryTag: d.DeliveryTag})
		}
	}
	return all
}

// The smaller side of a partition confirms nothing of a stream: its messages wait.
func TestStreamNeedsMajority(t *testing.T) {
	for alone := range 3 {
		w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
		w.run(1_000_000)
		w.client(0).ask(asStream())
		w.run(1_000_000)
		few, most := w.client(alone), w.client((alone+1)%3)
		few.ask(&amqp.ConfirmSelect{})
		most.ask(&amqp.ConfirmSelect{})
		w.cut(alone, (alone+1)%3, true)
		w.cut(alone, (alone+2)%3, true)
		few.publish("s", "before the others are missed")
		w.isolate(alone)
		few.publish("s", "after")
		few.expect()
		most.publish("s", "safe")
		most.expect("basic.ack")
		w.heal()
		w.run(5_000_000)
		if answers, got := few.hear(), w.client(alone).readFrom("first").offsets(); len(answers) == 0 || len(got) != 3 {
			t.Errorf("after the partition: %d answers and the offsets %v, expected all three messages", len(answers), got)
		}
	}
}

// When a partition is over, a quorum queue serves the clients of every node, whoever was cut
// off, and however often: also those who have waited meanwhile.
func TestQuorumQueueAfterPartition(t *testing.T) {
	for _, nodes := range []int{3, 5} {
		for i := range 3 * nodes {
			alone, reads := i%nodes, i/nodes
			t.Run(fmt.Sprint(nodes, alone, reads), func(t *testing.T) {
				w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, nodes)
				w.run(1_000_000)
				w.client(0).ask(declareQuorum(false))
				consumer, waits := w.client(reads), w.client(alone)
				consumer.ask(&amqp.BasicConsume{Queue: "q"})
				waits.ask(&amqp.ConfirmSelect{})
				for range 2 {
					w.isolate(alone)
					waits.publish("q", "")
					w.heal()
					w.run(5_000_000)
					if len(waits.hear()) != 1 {
						t.Fatal("who has published during the partition gets no answer")
					}
					for node := range nodes {
						c := w.client(node)
						c.ask(&amqp.ConfirmSelect{})
						c.publish("q", fmt.Sprint(node))
						c.expect("basic.ack")
					}
					w.run(100_000)
					if got := consumer.bodies(); got != "01234"[:nodes] {
						t.Fatalf("the consumer got %q", got)
					}
					w.run(100_000)
					if got, _ := w.client(alone).ask(&amqp.QueueDeclare{Queue: "q", Passive: true}).(*amqp.QueueDeclareOk); got == nil || got.Consumers != 1 {
						t.Fatalf("of the queue is said: %+v", got)
					}
				}
			})
		}
	}
}

// When two nodes of three are lost at once, the mirror at the third takes over, whichever that is.
func TestLastMirrorTakesOver(t *testing.T) {
	for i := range 9 {
		master, last := i%3, i/3
		w := newWorld(t, Config{Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 3)
		w.run(1_000_000)
		c := w.client(master)
		c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
		w.run(1_000_000)
		c.publish("q", "one")
		w.run(1_000_000)
		w.draw = func(n int) int { return n - 1 } // the others hear of a crash
		for node := range w.nodes {
			if node != last {
				w.crash(node)
			}
		}
		w.run(5_000_000)
		if _, ok := w.client(last).ask(&amqp.BasicGet{Queue: "q"}).(*amqp.BasicGetOk); !ok {
			t.Errorf("node %d does not give out what the master at node %d had", last, master)
		}
	}
}

// A node that is cut off, and does not know yet, refuses a new quorum queue in the end, and keeps none.
func TestQuorumQueueAsPartitionBegins(t *testing.T) {
	for round := range 6 {
		alone, older := round%3, round/3
		w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 3)
		w.run(1_000_000)
		for range older {
			w.client(0).ask(&amqp.QueueDeclare{Queue: "older", Durable: true})
		}
		clients := []*client{w.client(alone), w.client(alone)}
		for other := range 3 {
			w.cut(alone, other, other != alone)
		}
		for _, c := range clients {
			c.say(1, declareQuorum(false))
		}
		w.run(5_000_000)
		for i, c := range clients {
			if w.flush(c.node, c.conn); !bytes.Contains(c.node.heard[c.conn], []byte("reaches too few")) {
				t.Errorf("client %d of node %d is not refused", i, alone)
			}
		}
		if len(w.nodes[alone].broker.queues) > older {
			t.Errorf("node %d keeps the queue", alone)
		}
	}
}

// Of five nodes, both sides of a partition can make a quorum queue of one name, each with its own
// members. Afterwards each queue serves its side, with all that it has confirmed.
func TestQuorumQueuesOfOneName(t *testing.T) {
	for i := range 50 {
		first, second, other := i%5, (i+1+i/25)%5, i/5%5
		few := only(first) | only(second)
		if few.has(other) {
			continue
		}
		t.Run(fmt.Sprint(first, second, other), func(t *testing.T) {
			w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 5)
			w.run(1_000_000)
			few.each(func(a int) {
				for b := range w.nodes {
					w.cut(a, b, !few.has(b))
				}
			})
			w.run(10_000_000)
			clients := []*client{w.client(first), w.client(other)}
			publish := func() {
				for side, c := range clients {
					c.publish("q", fmt.Sprint(side))
					c.expect("basic.ack")
				}
			}
			for _, c := range clients {
				c.ask(declareQuorum(false))
				c.ask(&amqp.ConfirmSelect{})
			}
			publish()
			w.heal()
			w.run(10_000_000)
			publish()
			for side, want := range []string{"00", "11"} {
				clients[side].say(1, &amqp.BasicConsume{Queue: "q"})
				w.run(1_000_000)
				if got := clients[side].bodies(); got != want {
					t.Errorf("side %d gets %q, expected %q", side, got, want)
				}
			}
		})
	}
}

// The other side may turn to a new leader before that one's own side has heard of it.
func TestLeaderServesTheOtherSideAtOnce(t *testing.T) {
	for _, declare := range []*amqp.QueueDeclare{asStream(), declareQuorum(false)} {
		w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 5)
		w.run(1_000_000)
		w.client(1).ask(declare)
		w.isolate(4)
		w.heal()
		w.run(5_000_000)
		c := w.client(4)
		c.ask(&amqp.ConfirmSelect{})
		w.further[[2]int{0, 2}], w.further[[2]int{0, 3}] = 10_000, 10_000
		w.end(1, true)
		c.publish(declare.Queue, "a message")
		w.run(1_000_000)
		c.expect("basic.ack")
	}
}

// Node 2 restarts and joins the other side. The leader's side hears only later that its former life is gone.
func TestReaderApartOutlastsItsNodesFormerLife(t *testing.T) {
	w := mirroredWorld(t, 4, 0)
	w.client(3).ask(asStream(amqp.Entry{Name: "x-initial-cluster-size", Value: 1}))
	w.isolate(0)
	w.heal()
	w.run(3_000_000)
	w.cut(1, 2, true)
	w.end(2, true)
	w.start(2)
	w.run(800_000)
	reader := w.client(2).readFrom("first")
	w.run(3_000_000)
	w.client(3).publish("s", "a message")
	w.run(100_000)
	if got := reader.bodies(); got != "a message" {
		t.Errorf("%q came, expected the message", got)
	}
}
