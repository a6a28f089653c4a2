package rabbitmq

import (
	"fmt"
	"slices"
	"testing"

	"grapevine/protocols/amqp"
)

// farApart is a cluster of three that runs, and whose nodes are a delay apart.
func farApart(t *testing.T, config Config, delay int64) *world {
	w := newWorld(t, config, 3)
	w.run(1_000_000)
	w.delay = delay
	return w
}

// await returns the methods that come next, as soon as they do; nil: none in a minute.
func (c *client) await() (names []string) {
	for range 60_000 {
		for _, m := range c.hear() {
			names = append(names, m.ID().String())
		}
		if names != nil {
			break
		}
		c.w.run(1000)
	}
	return names
}

func (c *client) expect(want ...string) {
	c.w.t.Helper()
	if got := c.await(); !slices.Equal(got, want) {
		c.w.t.Fatalf("%q came, expected %q", got, want)
	}
}

func declareQuorum(noWait bool) *amqp.QueueDeclare {
	return &amqp.QueueDeclare{Queue: "q", Durable: true, NoWait: noWait, Declared: amqp.Table{{Name: "x-queue-type", Value: "quorum"}}}
}

// Members find a leader even if a vote takes longer than they wait for it at first.
func TestQuorumOfDistantNodes(t *testing.T) {
	for _, delay := range []int64{40_000, 100_000, 1_000_000} {
		c := farApart(t, Config{}, delay).client(0)
		c.say(1, declareQuorum(false))
		c.expect("queue.declare-ok")
	}
}

// A quorum queue takes messages at every node as soon as it was declared at one.
func TestNewQuorumQueueAtOtherNodes(t *testing.T) {
	for _, delay := range []int64{500, 20_000, 200_000} {
		for i := range 18 {
			first, second, noWait := i%3, i/3%3, i >= 9
			if noWait && first != second {
				continue // then nobody knows when it is there
			}
			t.Run(fmt.Sprint(delay, first, second, noWait), func(t *testing.T) {
				w := farApart(t, Config{Guests: true, DelayMicros: delay}, delay)
				a, b := w.client(first), w.client(second)
				b.ask(&amqp.ConfirmSelect{})
				if noWait {
					b.say(1, declareQuorum(true))
				} else {
					a.say(1, declareQuorum(false))
					a.expect("queue.declare-ok")
				}
				b.publish("q", "one")
				b.expect("basic.ack")
				w.run(10_000_000)
				a.say(1, &amqp.BasicGet{Queue: "q"})
				a.expect("basic.get-ok")
			})
		}
	}
}

// Who has closed a connection can have its exclusive queue's name again, at any node.
func TestExclusiveQueueIsGoneAtCloseOk(t *testing.T) {
	for i := range 9 {
		w := farApart(t, Config{Guests: true}, 20_000)
		a, b := w.client(i%3), w.client(i/3)
		mine := &amqp.QueueDeclare{Queue: "mine", Exclusive: true}
		a.ask(mine)
		a.say(0, &amqp.ConnectionClose{})
		for left := 1000; len(a.node.heard[a.conn]) == 0; left-- {
			if w.run(1000); left == 0 {
				t.Fatal("connection.close is not answered")
			}
		}
		b.say(1, mine)
		b.expect("queue.declare-ok")
	}
}
