package rabbitmq

import (
	"bytes"
	"slices"
	"testing"

	"grapevine/protocols/amqp"
)

// mirroredCluster has three nodes, of which 0 is the senior one. When that is lost, mirrors
// follow their masters again.
func mirroredCluster(t *testing.T) *world {
	w := newWorld(t, Config{Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 3)
	w.draw = func(n int) int { return n - 1 } // a crash loses nothing, and the others hear of it
	w.run(1_000_000)
	return w
}

// A message crosses a mirror's follow, and is confirmed. The master dies in the midst of its answer.
func TestMirrorThatFollowsAgainKeepsWhatIsConfirmed(t *testing.T) {
	w := mirroredCluster(t)
	c := w.client(1)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c.ask(&amqp.ConfirmSelect{})
	w.run(100_000)
	w.crash(0)
	w.run(delayMicros * 3 / 2) // the briefing is on its way
	c.publish("q", "precious")
	w.cuts[[2]int{1, 2}] = true
	w.run(100_000)
	if all := c.hear(); len(all) != 1 || all[0].ID() != (&amqp.BasicAck{}).ID() {
		t.Fatalf("the publisher heard %v, expected a confirm", all)
	}

	mirror := w.nodes[2].broker
	l := mirror.linkTo(1)
	arrives, _, _ := bytes.Cut(slices.Concat(w.nodes[2].pipes[l.id].back.waiting...), []byte("precious"))
	mirror.Receive(w.agenda.Now, l.id, arrives)
	w.drain(w.nodes[2])
	w.crash(1)
	w.run(5_000_000)
	if got := w.client(2).ask(&amqp.BasicGet{Queue: "q"}); got.ID() != (&amqp.BasicGetOk{}).ID() {
		t.Errorf("the new master says %v, expected the message", got.ID())
	}
}

// What a mirror lacked crosses its follow, before anybody knows that it is synchronised.
func TestMirrorThatFollowsAgainStaysWhole(t *testing.T) {
	w := mirroredCluster(t)
	w.crash(2)
	w.run(100_000)
	c := w.client(1)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c.publish("q", "old")
	w.start(2)
	w.run(1_000_000)
	w.crash(0)
	w.run(delayMicros * 3 / 2)
	w.nodes[1].broker.Synchronise(w.agenda.Now, "/", "q")
	w.drain(w.nodes[1])
	w.run(100_000)
	mirror := w.nodes[2].broker
	if synced, has := mirror.Queues("/")[0].Synced, len(mirror.Queue("/", "q")); !slices.Contains(synced, 2) || has != 1 {
		t.Errorf("synchronised are %v, and mirror 2 has %d messages; expected that it is, and has the one", synced, has)
	}
}

// A mirror that lacks an old message keeps the newer one when another node joins. It is
// synchronised when the old one is gone.
func TestLateMirrorKeepsWhatIsNew(t *testing.T) {
	w := mirroredCluster(t)
	c := w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	for node, body := range []string{"old", "new"} {
		c.publish("q", body)
		w.run(100_000)
		w.crash(node + 1)
		w.run(100_000)
		w.start(node + 1)
		w.run(1_000_000)
	}
	mirror := w.nodes[1].broker
	if synced, has := mirror.Queues("/")[0].Synced, len(mirror.Queue("/", "q")); slices.Contains(synced, 1) || has != 1 {
		t.Errorf("synchronised are %v, and mirror 1 has %d messages; expected that it is not, and has the new one", synced, has)
	}
	c.ask(&amqp.BasicGet{Queue: "q", NoAck: true})
	w.run(100_000)
	if synced := mirror.Queues("/")[0].Synced; !slices.Contains(synced, 1) || slices.Contains(synced, 2) {
		t.Errorf("synchronised are %v, expected mirror 1 and not 2", synced)
	}
}

// The dying master's last message reaches only the mirror that is not promoted. The new master
// gives its id to another message before that mirror's follow has come.
func TestIDIsGivenTwice(t *testing.T) {
	w := mirroredCluster(t)
	c, d := w.client(0), w.client(1)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	w.run(100_000)
	w.cuts[[2]int{0, 1}] = true
	c.publish("q", "stale")
	w.run(100_000)
	w.crash(0)
	for w.nodes[1].broker.Queues("/")[0].Leader != 1 {
		w.run(delayMicros / 2)
	}
	d.publish("q", "precious")
	w.run(1_000_000)
	if has := w.nodes[2].broker.Queue("/", "q"); len(has) != 1 || string(has[0].Body) != "precious" {
		t.Errorf("the mirror has %+v, expected what the new master has", has)
	}
}

// A mirror that lacks an old message keeps the newer one when another mirror is promoted.
func TestLateMirrorOutlastsItsMaster(t *testing.T) {
	w := mirroredCluster(t)
	c := w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c.publish("q", "old")
	w.crash(2)
	w.run(100_000)
	w.start(2)
	w.run(1_000_000)
	c.publish("q", "new")
	w.run(100_000)
	w.crash(0)
	w.run(100_000)
	if has := w.nodes[2].broker.Queue("/", "q"); len(has) != 1 || string(has[0].Body) != "new" {
		t.Errorf("the mirror has %+v, expected the new message", has)
	}
}

// One client declares a queue. A second one publishes before the mirrors have heard of the queue.
func TestFirstMirrorsMissNothing(t *testing.T) {
	w := mirroredCluster(t)
	c, d := w.client(0), w.client(0)
	d.ask(&amqp.ConfirmSelect{})
	c.say(1, &amqp.QueueDeclare{Queue: "q", Durable: true})
	d.publish("q", "precious")
	for len(d.hear()) == 0 {
		w.run(delayMicros / 2)
	}
	w.crash(0)
	w.run(5_000_000)
	if got := w.client(2).ask(&amqp.BasicGet{Queue: "q"}); got.ID() != (&amqp.BasicGetOk{}).ID() {
		t.Errorf("the new master says %v, expected the message that was confirmed", got.ID())
	}
}

// A new master's message is consumed before the other mirror follows, which so never gets it.
func TestWhatNoMirrorGetsIsConfirmed(t *testing.T) {
	w := mirroredCluster(t)
	w.client(0).ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c, d := w.client(1), w.client(1)
	c.ask(&amqp.BasicConsume{Queue: "q", NoAck: true})
	d.ask(&amqp.ConfirmSelect{})
	w.run(100_000)
	w.crash(0)
	for w.nodes[1].broker.Queues("/")[0].Leader != 1 {
		w.run(delayMicros / 2)
	}
	d.publish("q", "brief")
	w.run(5_000_000)
	if all := d.hear(); len(all) != 1 || all[0].ID() != (&amqp.BasicAck{}).ID() {
		t.Errorf("the publisher heard %v, expected a confirm", all)
	}
}

// Two failovers in a row can leave a mirror with another message under one of its master's ids.
func TestMirrorTakesItsMastersMessage(t *testing.T) {
	w := farApart(t, Config{Policy: Policy{Mirrors: -1}}, 1000)
	c := w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c.publish("q", "right")
	w.run(100_000)
	mirror := w.nodes[2].broker
	mirror.vhosts["/"].queues["q"].process.head().msg.Body = []byte("stale")
	w.end(0, true)
	w.run(100_000)
	if all := mirror.Queue("/", "q"); len(all) != 1 || string(all[0].Body) != "right" {
		t.Errorf("the mirror has %+v", all)
	}
}
