package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// rejoined is a cluster whose node 1 has just joined again, and has yet to reach node 2. That
// has the master of the queue q.
func rejoined(t *testing.T, declared ...amqp.Entry) *world {
	w := newWorld(t, Config{Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	w.client(2).ask(&amqp.QueueDeclare{Queue: "q", Durable: true, Declared: declared})
	w.crash(1)
	w.run(3_000_000)
	w.start(1)
	w.cut(1, 2, true)
	w.run(20_000)
	if b := w.nodes[1].broker; b.standing != running || b.linkTo(2) != nil {
		t.Fatal("expected node 1 to run, without a link to node 2")
	}
	return w
}

// A client that is quick to come back to a node finds the queues of all others.
func TestCommandsWaitForTheLink(t *testing.T) {
	w := rejoined(t)
	c := w.client(1)
	c.publish("q", "one")
	c.publish("q", "two")
	c.say(1, &amqp.QueueDeclare{Queue: "q", Passive: true})
	w.heal()
	w.run(1_000_000)
	wantMessages(t, c, 2)
}

// So it does with a quorum queue, whose leader stays the same: no election has anything sent again.
func TestCommandsWaitForTheLinkToALeader(t *testing.T) {
	alone := amqp.Entry{Name: "x-quorum-initial-group-size", Value: int64(1)} // so node 2 leads
	w := rejoined(t, amqp.Entry{Name: "x-queue-type", Value: "quorum"}, alone)
	c := w.client(1)
	c.say(1, &amqp.QueueDeclare{Queue: "q", Passive: true})
	w.client(1).publish("q", "one")
	w.heal()
	w.run(1_000_000)
	wantMessages(t, c, 0)
	if got := w.consume(0); got != "one" {
		t.Errorf("the queue has %q, expected \"one\"", got)
	}
}

// If the master is lost before it was reached, the next one answers.
func TestCommandsWaitNoLongerThanTheirNode(t *testing.T) {
	w := rejoined(t)
	c := w.client(1)
	c.say(1, &amqp.QueueDeclare{Queue: "q", Passive: true})
	w.crash(2)
	w.run(5_000_000)
	wantMessages(t, c, 0)
	if w.nodes[1].broker.nodes[2].unsent != nil {
		t.Error("commands still wait")
	}
}

func wantMessages(t *testing.T, c *client, want uint32) {
	t.Helper()
	all := c.hear()
	if len(all) != 1 {
		t.Fatalf("the client heard %v, expected one answer", all)
	}
	if ok, _ := all[0].Method.(*amqp.QueueDeclareOk); ok == nil || ok.Messages != want {
		t.Errorf("the client heard %+v, expected a queue with %d messages", all[0].Method, want)
	}
}

// An answer by direct reply-to reaches who has asked at the other end of the missing link.
func TestReplyWaitsForTheLink(t *testing.T) {
	w := rejoined(t)
	asker := w.client(1)
	asker.ask(&amqp.BasicConsume{Queue: replyTo, NoAck: true})
	w.client(2).publish(asker.life.conns[asker.conn].channel(1).reply.address, "answer")
	w.heal()
	w.run(1_000_000)
	if all := asker.hear(); len(all) != 1 || string(all[0].message.Body) != "answer" {
		t.Errorf("the asker heard %v, expected the answer", all)
	}
}

// Node 1 gives node 2 up between its own hello and the other's, which so believes that they run together.
func TestNodeThatIsGivenUpAsItsLinkComesRejoins(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 500_000, Partitions: PauseMinority}, 3)
	w.further[[2]int{0, 2}], w.further[[2]int{1, 2}] = 100_000, 100_000
	w.run(2_000_000)
	w.end(1, true)
	w.run(650_000)
	w.start(1)
	w.run(5_000_000)
	for i, n := range w.nodes {
		if got := n.broker.running.size(); got != 3 {
			t.Errorf("node %d counts %d running nodes, expected 3", i, got)
		}
	}
}

// Node 2 dials node 1 again only after a pause, which is longer than the tick.
func TestShortTickOutlastsARestart(t *testing.T) {
	w := newWorld(t, Config{TickMicros: 200_000}, 3)
	w.run(1_000_000)
	w.rejoin(1)
	for i, n := range w.nodes {
		if n.broker.running.size() != 3 {
			t.Errorf("node %d runs with the nodes %03b, expected all", i, n.broker.running)
		}
	}
}
