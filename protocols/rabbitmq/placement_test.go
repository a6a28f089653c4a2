package rabbitmq

import (
	"maps"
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
