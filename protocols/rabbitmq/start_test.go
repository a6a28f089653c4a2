package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// The node that has stopped last starts by itself. One that has stopped before waits for it.
func TestLastToStopStartsAlone(t *testing.T) {
	for node, starts := range []bool{false, false, true} {
		w := mirroredCluster(t)
		for i := range w.nodes {
			w.crash(i)
			w.run(1_000_000)
		}
		w.start(node)
		w.run(3_000_000)
		if w.nodes[node].broker.Serves() != starts {
			t.Errorf("node %d serves: %v, expected %v", node, !starts, starts)
		}
	}
}

// It does so, too, if it finds one that has stopped before, and waits for all.
func TestLastToStopStartsAfterAnother(t *testing.T) {
	w := mirroredCluster(t)
	for i := range w.nodes {
		w.crash(i)
		w.run(1_000_000)
	}
	w.start(0)
	w.start(2)
	w.run(4_000_000)
	if with := w.nodes[2].broker.Runs(); len(with) != 2 {
		t.Errorf("node 2 runs with %v, expected 0 and 2", with)
	}
}

// lastOfTwo is a cluster in which node 0 runs alone. Crashes lose all that is not synced.
func lastOfTwo(t *testing.T, guests bool) *world {
	w := newWorld(t, Config{Guests: guests, TickMicros: 2_000_000}, 2)
	w.run(1_000_000)
	w.crash(1)
	w.run(3_000_000)
	return w
}

// A node that crashes just after another has joined it was not the last to stop.
func TestJoinOutlastsACrash(t *testing.T) {
	for _, guests := range []bool{false, true} {
		w := lastOfTwo(t, guests)
		w.start(1)
		w.run(10_000)
		w.crash(0)
		w.run(3_000_000)
		w.crash(1)
		w.start(0)
		w.run(10_000_000)
		if w.nodes[0].broker.Serves() {
			t.Errorf("guests %v: node 0 has begun without node 1, which has outlived it", guests)
		}
	}
}

func TestDeclareOutlastsTheLastNode(t *testing.T) {
	w := lastOfTwo(t, true)
	if w.client(0).ask(declaration("c")) == nil {
		t.Fatal("the declare is not answered")
	}
	w.crash(0)
	w.start(0)
	if queues := w.nodes[0].broker.Queues("/"); len(queues) != 1 {
		t.Errorf("the queues are %+v, expected the one that was declared", queues)
	}
}

// Two nodes that start at about the same time both stay in the cluster.
func TestTwoStartAtOnce(t *testing.T) {
	for apart := int64(0); apart < 8*delayMicros; apart += delayMicros / 2 {
		w := mirroredCluster(t)
		w.crash(1)
		w.crash(2)
		w.run(100_000)
		w.start(1)
		w.run(apart)
		w.start(2)
		w.run(5_000_000)
		if with := w.nodes[0].broker.Runs(); len(with) != 3 {
			t.Errorf("started %d µs apart, node 0 runs with %v", apart, with)
		}
	}
}

// A queue that was to be at a node which is dead, and not missed yet, is made at another.
func TestDeclareMeetsDeadNode(t *testing.T) {
	for _, name := range []string{"q", ""} {
		w := newWorld(t, Config{Guests: true, Policy: Policy{MinMasters: true}, TickMicros: 2_000_000}, 3)
		w.run(1_000_000)
		c := w.client(0)
		c.ask(&amqp.QueueDeclare{Queue: "first"}) // so node 1 has the fewest
		w.crash(1)
		c.say(1, &amqp.QueueDeclare{Queue: name})
		w.run(5_000_000)
		wantMessages(t, c, 0)
	}
}

// A quorum queue is not made on the small side of a partition, where it would never have a leader.
func TestQuorumQueueNeedsMostNodes(t *testing.T) {
	w := mirroredCluster(t)
	c := w.client(2)
	w.cut(2, 0, true)
	w.cut(2, 1, true)
	c.say(1, declaration("q"))
	w.run(5_000_000)
	if queues := w.nodes[2].broker.Queues("/"); c.alive() || len(queues) > 0 {
		t.Errorf("the client is still there: %v, and the queues are %+v", c.alive(), queues)
	}
}

// The loser of a partition does not begin alone again, though the winner is slow to reach it.
func TestLoserWaitsForTheWinner(t *testing.T) {
	w := newWorld(t, Config{Partitions: Autoheal, TickMicros: 2_000_000}, 2)
	w.run(1_000_000)
	w.delay = 300_000
	w.client(1) // so its side wins
	w.cut(0, 1, true)
	w.run(4_000_000)
	restarts := 0
	w.watch = func(_ int, e Event) {
		if e.Kind == Restart {
			restarts++
		}
	}
	w.heal()
	w.run(15_000_000)
	if with := w.nodes[1].broker.Runs(); restarts != 1 || len(with) != 2 {
		t.Errorf("after %d restarts node 1 runs with %v, expected one, and both", restarts, with)
	}
}

// The side with more clients wins, at whichever of its nodes they are, and whenever they have come.
func TestAutohealCountsTheClientsOfAllNodes(t *testing.T) {
	for _, c := range []struct {
		name          string
		alone         int
		before, after []int // the nodes of the clients that come before the cut, and during it
		loser         int
	}{
		{"they came before", 2, []int{1, 1, 2}, nil, 2},
		{"they came meanwhile", 2, []int{2}, []int{1, 1}, 2},
		{"the senior node is alone", 0, []int{0}, []int{2, 2}, 0},
		{"the single node has more", 2, []int{1, 2, 2}, nil, 0},
	} {
		w := newWorld(t, Config{Partitions: Autoheal, TickMicros: 2_000_000}, 3)
		w.run(1_000_000)
		for _, node := range c.before {
			w.client(node)
		}
		w.isolate(c.alone)
		for _, node := range c.after {
			w.client(node)
		}
		loser := -1
		w.watch = func(node int, e Event) {
			if e.Kind == Restart && loser < 0 {
				loser = node
			}
		}
		w.heal()
		w.run(5_000_000)
		if loser != c.loser {
			t.Errorf("%s: node %d is the first to begin anew, expected %d", c.name, loser, c.loser)
		}
	}
}
