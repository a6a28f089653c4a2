package rabbitmq

import (
	"fmt"
	"testing"

	"grapevine/protocols/amqp"
)

// The senior node is cut off from the next one, or from all, while a queue is declared. Whoever
// gets declare-ok, be it the first client or a second one, finds the queue at the majority.
func TestDeclaredQueueStays(t *testing.T) {
	for _, c := range []struct {
		cut     []int // from node 0
		clients []int // their nodes, in the order in which they declare
	}{
		{[]int{1}, []int{0}},
		{[]int{1}, []int{0, 0}},
		{[]int{1}, []int{0, 2}},
		{[]int{1, 2}, []int{0, 0}},
	} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			w := newWorld(t, Config{Partitions: PauseMinority, TickMicros: 2_000_000}, 3)
			w.further[[2]int{0, 2}] = 10 * delayMicros // so that the next senior node is heard first
			w.run(1_000_000)
			for _, other := range c.cut {
				w.cut(0, other, true)
			}
			var clients []*client
			for _, node := range c.clients {
				clients = append(clients, w.client(node))
				clients[len(clients)-1].say(1, &amqp.QueueDeclare{Queue: "q", Durable: true})
				w.run(10_000)
			}
			told := false
			for range 50 { // a node that pauses is soon started anew
				w.run(100_000)
				for _, c := range clients {
					told = told || len(c.hear()) > 0
				}
			}
			w.heal()
			w.run(10_000_000)
			if q := w.nodes[2].broker.vhosts["/"].queues["q"]; told && q == nil {
				t.Error("a client has heard declare-ok, and there is no queue")
			}
		})
	}
}

// Clients that want no answer to their declares go on all the same, the second one too.
func TestDeclareWithoutAnswerGoesOn(t *testing.T) {
	w := mirroredCluster(t)
	clients := []*client{w.client(0), w.client(0)}
	for _, c := range clients {
		c.ask(&amqp.ConfirmSelect{})
	}
	for _, c := range clients {
		c.say(1, &amqp.QueueDeclare{Queue: "q", Durable: true, NoWait: true})
		c.publish("q", "a")
	}
	w.run(1_000_000)
	for i, c := range clients {
		if all := c.hear(); len(all) != 1 || all[0].ID() != (&amqp.BasicAck{}).ID() {
			t.Errorf("client %d has heard %v, expected a confirm", i, all)
		}
	}
}
