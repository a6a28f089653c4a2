package rabbitmq

import (
	"strconv"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

// What has left a quorum queue, or has gone with it, leaves the disks too.
func TestLargeMessagesLeaveTheLog(t *testing.T) {
	for _, leave := range []amqp.Method{&amqp.QueuePurge{Queue: "q"}, &amqp.QueueDelete{Queue: "q"}} {
		w := farApart(t, Config{Guests: true}, 1000)
		c := w.client(0)
		for range 150 {
			c.ask(declareQuorum(false))
			c.publish("q", strings.Repeat("x", 100_000))
			w.run(100_000)
			c.ask(leave)
		}
		for i, n := range w.nodes {
			if size := n.broker.journal.written; size > 10_000_000 {
				t.Errorf("%v: the journal of node %d has %d bytes", leave.ID(), i, size)
			}
		}
	}
}

// None of these logs is large enough to be cut for its own sake.
func TestEmptyQueuesLeaveTheDisk(t *testing.T) {
	w := farApart(t, Config{Guests: true}, 1000)
	for _, n := range w.nodes {
		n.broker.journal.slack = 100_000
	}
	c := w.client(0)
	for i := range 40 {
		declare := declareQuorum(false)
		declare.Queue = strconv.Itoa(i)
		c.ask(declare)
		c.publish(declare.Queue, strings.Repeat("x", 100_000))
		w.run(100_000)
		c.ask(&amqp.QueuePurge{Queue: declare.Queue})
	}
	for i, n := range w.nodes {
		if j := &n.broker.journal; j.written > 1_000_000 || j.number > 20 {
			t.Errorf("journal %d of node %d has %d bytes", j.number, i, j.written)
		}
	}
}
