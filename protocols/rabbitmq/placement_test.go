package rabbitmq

import (
	"maps"
	"slices"
	"testing"

	"grapevine/protocols/amqp"
)

// A queue that names its client's node is there, though the cluster spreads all others.
func TestAQueueChoosesItsNode(t *testing.T) {
	w := newWorld(t, Config{Policy: Policy{MinMasters: true}, TickMicros: 2_000_000}, 2)
	w.run(1_000_000)
	c := w.client(1)
	local := amqp.Table{{Name: masterLocator, Value: "client-local"}}
	c.ask(&amqp.QueueDeclare{Queue: "first", Declared: local})
	c.ask(&amqp.QueueDeclare{Queue: "second", Declared: local})
	c.ask(&amqp.QueueDeclare{Queue: "any"})
	w.run(1_000_000)
	got := map[string]int{}
	for _, q := range w.nodes[1].broker.Queues("/") {
		got[q.Name] = q.Leader
	}
	if want := map[string]int{"first": 1, "second": 1, "any": 0}; !maps.Equal(got, want) {
		t.Errorf("the masters are at the nodes %v, expected %v", got, want)
	}
}

// With any two of five nodes down, the other three are the members of a new quorum queue, and stay so.
func TestQuorumQueueOfRunningNodes(t *testing.T) {
	for down := range nodeSet(1 << 5) {
		if down.size() != 2 {
			continue
		}
		w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 5)
		w.run(1_000_000)
		down.each(w.crash)
		w.run(10_000_000)
		up := slices.DeleteFunc([]int{0, 1, 2, 3, 4}, down.has)
		w.client(up[2]).say(1, declareQuorum(false))
		w.run(2_000_000)
		down.each(w.start)
		w.run(10_000_000)
		for i, n := range w.nodes {
			if q := n.broker.vhosts["/"].queues["q"]; q == nil || q.unled || !slices.Equal(q.quorumMembers(), up) {
				t.Errorf("node %d has no queue with a leader and the members %v", i, up)
			}
		}
	}
}
