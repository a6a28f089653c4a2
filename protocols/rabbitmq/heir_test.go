package rabbitmq

import (
	"slices"
	"testing"

	"grapevine/protocols/amqp"
)

// Nodes go within a round trip of the senior one, while clients declare. In a story, "d1" is a declare
// at node 1, "s1" its shutdown and "c1" its crash; a dot is half a link's delay.
func TestNodesGoTogether(t *testing.T) {
	for _, c := range []struct {
		name  string
		nodes int
		far   [][2]int // the slow links
		story string
	}{
		{"a shutdown comes after the handover", 3, nil, "s0s2"},
		{"the heir shuts down too", 3, [][2]int{{1, 2}}, "s0d1s1d2"},
		{"the heir has crashed", 3, nil, "c1s0d2"},
		{"a node takes over as it leaves", 3, nil, "d2...s1c0"},
		{"the heir overtakes a briefing", 4, [][2]int{{1, 3}}, "c0...d1s1d2d3"},
		{"the heir has missed a queue", 4, [][2]int{{0, 2}, {1, 3}}, "s1...d0c0d2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t, Config{Guests: true, TickMicros: 1_000_000, Policy: Policy{Mirrors: -1}}, c.nodes)
			for _, pair := range c.far {
				w.further[pair] = 10 * delayMicros
			}
			w.run(2_000_000)
			var clients []*client
			for i := range c.nodes {
				clients = append(clients, w.client(i))
				clients[i].ask(&amqp.ConfirmSelect{})
			}
			var asked, gone nodeSet
			for story := c.story; story != ""; story = story[1:] {
				switch story[0] {
				case '.':
					w.run(delayMicros / 2)
				case 'd':
					i := int(story[1] - '0')
					asked |= only(i)
					clients[i].say(1, &amqp.QueueDeclare{Queue: story[:2], Durable: true})
					clients[i].publish(story[:2], "m")
				case 's', 'c':
					n := w.nodes[story[1]-'0']
					if gone |= only(n.number); story[0] == 'c' {
						w.end(n.number, true)
					} else {
						n.broker.Shutdown(w.agenda.Now)
						w.drain(n)
					}
				}
			}
			w.runShutdowns()
			stay := (only(c.nodes) - 1) &^ gone
			for i, n := range w.nodes {
				switch b := n.broker; {
				case gone.has(i):
					if b != nil {
						t.Errorf("node %d has not stopped", i)
					}
				case b.running != stay || b.present != stay:
					t.Errorf("node %d runs with %b and counts on %b, want %b", i, b.running, b.present, stay)
				case len(b.queues) != len(b.vhosts["/"].queues) || !slices.Equal(sorted(b.queues), sorted(w.nodes[stay.first()].broker.queues)):
					t.Errorf("node %d has the numbers %v for %v", i, sorted(b.queues), sorted(b.vhosts["/"].queues))
				case asked.has(i):
					clients[i].expect("queue.declare-ok", "basic.ack")
				}
			}
		})
	}
}

// runShutdowns runs for 100 ms, and ends each node as soon as it has stopped.
func (w *world) runShutdowns() {
	w.watch = func(node int, e Event) {
		if e.Kind == Stopped {
			w.agenda.After(0, func() { w.end(node, true) })
		}
	}
	w.run(100_000)
}

func TestAutoDeleteQueueGoesAfterTheHandover(t *testing.T) {
	w := newWorld(t, Config{Guests: true}, 3)
	w.run(1_000_000)
	c := w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true, AutoDelete: true})
	c.ask(&amqp.BasicConsume{Queue: "q"})
	c.life.Shutdown(w.agenda.Now)
	w.drain(c.node)
	if w.runShutdowns(); len(w.nodes[2].broker.Queues("/")) > 0 {
		t.Error("the queue has outlived its consumer")
	}
}

// The senior node crashes, and those that could agree to a shutdown pause.
func TestShutdownEndsInAMinority(t *testing.T) {
	for nodes := 2; nodes <= 3; nodes++ {
		w := newWorld(t, Config{Guests: true, Partitions: PauseMinority}, nodes)
		w.run(1_000_000)
		n := w.nodes[nodes-1]
		n.broker.Shutdown(w.agenda.Now)
		if w.drain(n); nodes == 3 {
			w.run(2 * delayMicros) // node 1 hears of it
		}
		w.end(0, true)
		if w.runShutdowns(); n.broker != nil {
			t.Errorf("the last of %d has not stopped", nodes)
		}
	}
}

// A declare comes to the heir before the handover does, and nobody ends the node that has stopped.
func TestHeirTakesOverFromANodeThatLingers(t *testing.T) {
	w := newWorld(t, Config{Guests: true}, 3)
	w.further[[2]int{0, 1}] = 10 * delayMicros
	w.run(1_000_000)
	c := w.client(2)
	w.nodes[0].broker.Shutdown(w.agenda.Now)
	w.drain(w.nodes[0])
	c.say(1, &amqp.QueueDeclare{Queue: "q"})
	w.run(100_000)
	c.expect("queue.declare-ok")
}

// The heir has missed a promotion, so its briefing undoes it and its next change repeats it.
// A mirror that hears both sooner than the master follows before the master starts over.
func TestMirrorFollowsAMasterThatIsPromotedTwice(t *testing.T) {
	for _, guests := range []bool{false, true} {
		w := newWorld(t, Config{Guests: guests, TickMicros: 2_000_000, Policy: Policy{Mirrors: 2}}, 4)
		w.handOverSafely(true)
		w.further[[2]int{1, 2}] = 10_000
		w.run(1_000_000)
		w.client(0).ask(&amqp.QueueDeclare{Queue: "s", Durable: true})
		w.end(1, true) // so that the heir has no mirror
		w.start(1)
		w.run(3_000_000)
		w.cut(0, 1, true)
		w.nodes[0].broker.Shutdown(w.agenda.Now)
		w.drain(w.nodes[0])
		w.run(5_000_000)
		c := w.client(2)
		c.ask(&amqp.ConfirmSelect{})
		c.publish("s", "a message")
		w.run(1_000_000)
		if answers, copies := len(c.hear()), w.nodes[3].broker.vhosts["/"].queues["s"].process.count; answers != 1 || copies != 1 {
			t.Errorf("guests %v: %d answers, and %d messages at the mirror; expected one of each", guests, answers, copies)
		}
	}
}
