package rabbitmq

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

// failover has a queue q that node 0 leads, and a publisher at another node.
func failover(t *testing.T, config Config, quorum bool, node int) (*world, *client) {
	config.TickMicros, config.Policy.Mirrors = 2_000_000, -1
	w := newWorld(t, config, 3)
	w.run(1_000_000)
	if quorum {
		w.client(0).ask(declareQuorum(false))
	} else {
		w.client(0).ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	}
	w.run(1_000_000)
	return w, w.client(node)
}

// answers has a sign for each message that the client hears of: + for a confirm, - for a refusal.
func (c *client) answers() (s string) {
	for _, m := range c.hear() {
		switch m := m.Method.(type) {
		case *amqp.BasicAck:
			s += strings.Repeat("+", int(m.DeliveryTag)-len(s))
		case *amqp.BasicNack:
			s += "-"
		}
	}
	return s
}

// What is published between a leader's crash and the next one is kept, in order, as by RabbitMQ 3.10.
// The crash comes at each step of the first message's way, which is in the queue once.
func TestPublishedDuringFailover(t *testing.T) {
	for _, quorum := range []bool{false, true} {
		for _, mode := range []string{"plain", "confirms", "leaves"} {
			for i := range 2 * 12 {
				node, after := 1+i%2, int64(i/2)*delayMicros/2
				w, c := failover(t, Config{}, quorum, node)
				if mode == "confirms" {
					c.ask(&amqp.ConfirmSelect{})
				}
				c.publish("q", "a")
				w.run(after)
				w.crash(0)
				c.publish("q", "b")
				w.run(1_000_000)
				if c.publish("q", "c"); mode == "leaves" {
					c.say(0, &amqp.ConnectionClose{})
				}
				w.run(5_000_000)
				heard, got, used := c.answers(), w.consume(node), w.nodes[node].broker.used
				if got != "abc" || mode == "confirms" && heard != "+++" || used != 0 {
					t.Errorf("quorum %v, %s, at node %d, crash after %d: the publisher hears %q, the queue has %q, %d bytes stay in use", quorum, mode, node, after, heard, got, used)
				}
			}
		}
	}
}

// A publisher is held up because too much waits for a silent node. It goes on when that is given up,
// though what it has sent meanwhile would fill the link once more: small messages grow as they are passed on.
func TestFloodDuringFailover(t *testing.T) {
	for _, quorum := range []bool{false, true} {
		w, c := failover(t, Config{}, quorum, 2)
		c.ask(&amqp.ConfirmSelect{})
		w.crash(0)
		w.jammed = only(0)
		sent := 0
		for ; c.life.Window(c.conn) > 100; sent++ {
			c.publish("q", "a")
		}
		w.run(5_000_000)
		if heard := c.answers(); heard != strings.Repeat("+", sent) {
			t.Errorf("quorum %v: %d of %d messages are confirmed", quorum, strings.Count(heard, "+"), sent)
		}
	}
}

func TestCommitDuringFailover(t *testing.T) {
	w, c := failover(t, Config{}, false, 2)
	c.ask(&amqp.TxSelect{})
	w.crash(0)
	c.publish("q", "a")
	c.say(1, &amqp.TxCommit{})
	w.run(5_000_000)
	c.expect("tx.commit-ok")
	if got := w.consume(2); got != "a" {
		t.Errorf("the queue has %q, expected \"a\"", got)
	}
}

// A master is shut down, and the next one's delivery of a message overtakes its own. The older one
// is dropped: it would come second, and not be marked as redelivered.
func TestFormerMasterDeliversNothing(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 2_000_000, Guests: true, Policy: Policy{Mirrors: -1}}, 3)
	w.run(1_000_000)
	w.client(1).ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c := w.client(2)
	c.ask(&amqp.BasicConsume{Queue: "q"})
	w.run(1_000_000)
	w.further[[2]int{1, 2}] = 50_000
	c.publish("q", "a")
	w.run(60_000)
	w.nodes[1].broker.Shutdown(w.agenda.Now)
	w.drain(w.nodes[1])
	w.run(1_000_000)
	var marks []bool
	for _, m := range c.hear() {
		marks = append(marks, m.Method.(*amqp.BasicDeliver).Redelivered)
	}
	if len(marks) != 1 || !marks[0] {
		t.Errorf("the deliveries are marked %v, expected one that is", marks)
	}
}

// A message is consumed, and only its confirm goes with the leader. It does not come again.
func TestConsumedBeforeFailover(t *testing.T) {
	for _, kind := range []string{"mirrored", "quorum", "snapshot"} {
		w, c := failover(t, Config{}, kind != "mirrored", 2)
		c.ask(&amqp.ConfirmSelect{})
		w.cuts[[2]int{0, 2}] = true
		c.publish("q", "a")
		w.run(100_000)
		if m, _ := w.client(0).ask(&amqp.BasicGet{Queue: "q", NoAck: true}).(*amqp.BasicGetOk); m == nil {
			t.Fatalf("%s: the message has not come", kind)
		}
		w.run(500_000)
		if m := w.nodes[1].broker.queues[1].quorum; kind == "snapshot" {
			m.node.Compact(m.snapshot(w.agenda.Now))
			m.follow(w.agenda.Now)
		}
		w.crash(0)
		w.run(5_000_000)
		if heard, got := c.answers(), w.consume(2); heard != "+" || got != "" {
			t.Errorf("%s: the publisher hears %q, and the queue has %q; expected a confirm, and nothing", kind, heard, got)
		}
	}
}

// The new master has a message from the old one, and the other mirror has not. It is confirmed when that has it, too.
func TestInheritedMessageWaitsForMirrors(t *testing.T) {
	w, c := failover(t, Config{}, false, 1)
	c.ask(&amqp.ConfirmSelect{})
	w.cuts[[2]int{0, 2}] = true
	c.publish("q", "a")
	w.run(100_000)
	w.crash(0)
	heard := ""
	for until := w.agenda.Now + 5_000_000; heard == "" && w.agenda.Now < until; heard = c.answers() {
		w.run(delayMicros / 2)
	}
	if has := len(w.nodes[2].broker.Queue("/", "q")); heard != "+" || has != 1 {
		t.Errorf("the publisher hears %q when the mirror has %d messages; expected a confirm, and one", heard, has)
	}
}

// Mirrors lack an old message. If one is promoted, it gets what was published meanwhile, marked as
// redelivered. If none may be, that is refused, and gone. RabbitMQ 3.10 does both.
func TestFailoverToMirrorsThatLack(t *testing.T) {
	for _, want := range []struct {
		onlySynced   bool
		heard, queue string
	}{{false, "+", "new"}, {true, "-", "old"}} {
		w, _ := failover(t, Config{Guests: true, Policy: Policy{PromoteOnlySynced: want.onlySynced}}, false, 1)
		w.client(0).publish("q", "old")
		for node := 1; node < 3; node++ {
			w.end(node, true)
			w.run(1_000_000)
			w.start(node)
			w.run(1_000_000)
		}
		c := w.client(2)
		c.ask(&amqp.ConfirmSelect{})
		w.crash(0)
		c.publish("q", "new")
		w.run(5_000_000)
		heard := c.answers()
		w.start(0)
		w.run(5_000_000)
		leader := w.nodes[2].broker.queues[1].leader
		has := w.nodes[leader].broker.Queue("/", "q")
		if heard != want.heard || len(has) != 1 || string(has[0].Body) != want.queue || !want.onlySynced && !has[0].Again {
			t.Errorf("the publisher hears %q, and the queue has %+v; expected %+v", heard, has, want)
		}
	}
}

// Messages expire while all nodes are down. Their dead letters reach a quorum queue,
// which has no leader yet when they are sent.
func TestDeadLettersAfterRestart(t *testing.T) {
	for _, c := range []struct{ nodes, from, to int }{{1, 0, 0}, {3, 0, 0}, {3, 0, 1}, {3, 1, 0}, {3, 2, 1}, {5, 4, 0}} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			w := newWorld(t, Config{Guests: true}, c.nodes)
			w.run(1_000_000)
			w.client(c.to).ask(declareQuorum(false))
			from := w.client(c.from)
			from.ask(&amqp.QueueDeclare{Queue: "brief", Durable: true, Declared: amqp.Table{{Name: "x-message-ttl", Value: int64(3000)},
				{Name: "x-dead-letter-exchange", Value: ""}, {Name: "x-dead-letter-routing-key", Value: "q"}}})
			from.publish("brief", "a")
			from.publish("brief", "b")
			w.run(1_000_000)
			for i := range w.nodes {
				w.crash(i)
			}
			w.run(5_000_000)
			for i := range w.nodes {
				w.start(i)
			}
			w.run(10_000_000)
			if got := w.consume(0); got != "ab" {
				t.Errorf("the dead letters are %q, expected \"ab\"", got)
			}
		})
	}
}

// What is published without confirms during an election reaches the next leader.
func TestUnconfirmedDuringElection(t *testing.T) {
	for node := 1; node < 3; node++ {
		w := newWorld(t, Config{Guests: true}, 3)
		w.draw = func(n int) int { return n - 1 } // the others hear of a crash
		w.run(1_000_000)
		w.client(0).ask(declareQuorum(false))
		w.run(1_000_000)
		c := w.client(node)
		w.crash(0)
		w.run(2 * delayMicros)
		c.publish("q", "a")
		c.publish("q", "b")
		w.run(10_000_000)
		c.publish("q", "c")
		if got := w.consume(node); got != "abc" {
			t.Errorf("from node %d come %q, expected \"abc\"", node, got)
		}
		if used := w.nodes[node].broker.used; used != 0 {
			t.Errorf("nothing is left, and takes up %d bytes", used)
		}
	}
}

// A node turns to a leader that has been deposed, and then hears of the next one.
func TestUnconfirmedToFormerLeader(t *testing.T) {
	w := newWorld(t, Config{Guests: true}, 3)
	w.run(1_000_000)
	w.client(0).ask(declareQuorum(false))
	w.run(1_000_000)
	b := w.nodes[2].broker
	b.queues[1].leader, b.queues[1].mirrors = 1, []int{0, 2}
	w.client(2).publish("q", "a")
	w.run(1_000_000)
	b.change(w.agenda.Now, &queueLed{1, 0}, nil)
	w.drain(w.nodes[2])
	if got := w.consume(0); got != "a" {
		t.Errorf("the queue has %q, expected \"a\"", got)
	}
}

// consume returns the bodies of all that the queue q has.
func (w *world) consume(node int) string {
	c := w.client(node)
	c.say(1, &amqp.BasicConsume{Queue: "q"})
	w.run(1_000_000)
	defer w.run(1_000_000)
	return c.bodies()
}

// A quorum queue is deleted while a message is on its way between its members, at each step of that way.
func TestDeletedQuorumQueueTakesNoRoom(t *testing.T) {
	for i := range 3 * 6 * 2 {
		node, after, crashes := i%3, int64(i/3%6)*delayMicros, i >= 3*6
		if crashes && node == 0 {
			continue
		}
		w, c := failover(t, Config{Guests: true}, true, node)
		if crashes {
			w.crash(0)
		}
		c.publish("q", "a")
		w.run(after)
		c.say(1, &amqp.QueueDelete{Queue: "q"})
		w.run(6_000_000)
		for at, n := range w.nodes {
			if (at > 0 || !crashes) && n.broker.used != 0 {
				t.Errorf("from node %d, after %d, crash %v: %d bytes stay in use at node %d", node, after, crashes, n.broker.used, at)
			}
		}
	}
}

// A lone member leads before its node's channels have heard so. What they publish meanwhile must not overtake the outbox.
func TestLoneMemberKeepsOrderAfterRestart(t *testing.T) {
	for _, kind := range []string{"stream", "quorum"} {
		w := mirroredWorld(t, 2, 0)
		declare := asStream(amqp.Entry{Name: "x-initial-cluster-size", Value: 1})
		if kind == "quorum" {
			declare.Declared = amqp.Table{{Name: "x-queue-type", Value: kind}, {Name: "x-quorum-initial-group-size", Value: 1}}
		}
		w.client(1).ask(declare)
		w.end(1, true)
		w.run(100_000)
		for w.start(1); !w.nodes[1].broker.Serves(); {
			w.run(100)
		}
		c := w.client(1)
		for i := range 200 {
			c.publish("s", string([]byte{byte(i)}))
			w.run(300)
		}
		w.run(100_000)
		var got []byte
		for _, m := range c.life.Queue("/", "s") {
			got = append(got, m.Body...)
		}
		if len(got) != 200 || !slices.IsSorted(got) {
			t.Errorf("the %s has %v, expected 0 to 199", kind, got)
		}
	}
}
