package rabbitmq

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

// fill declares a queue at the client's node, with so many messages.
func (c *client) fill(queue string, messages int, body string) {
	c.ask(&amqp.QueueDeclare{Queue: queue})
	for range messages {
		c.publish(queue, body)
	}
	c.w.run(100_000)
}

// consumerTags lets some time pass, and returns to whom messages have come.
func (c *client) consumerTags() (tags string) {
	c.w.run(100_000)
	for _, m := range c.hear() {
		if d, ok := m.Method.(*amqp.BasicDeliver); ok {
			tags += d.ConsumerTag
		}
	}
	return tags
}

func TestQueuesTakeTurnsUnderAChannelsLimit(t *testing.T) {
	for _, nodes := range [][3]int{{0, 0, 0}, {0, 1, 1}, {1, 0, 0}, {1, 1, 0}, {1, 1, 1}} {
		w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 2)
		w.run(1_000_000)
		c := w.client(0)
		c.ask(&amqp.BasicQos{PrefetchCount: 1, Global: true})
		for i, node := range nodes {
			w.client(node).fill(fmt.Sprint(i), 30, "a message")
			c.say(1, &amqp.BasicConsume{Queue: fmt.Sprint(i), ConsumerTag: fmt.Sprint(i)})
		}
		turns := ""
		for range 90 {
			turns += c.consumerTags()
			c.say(1, &amqp.BasicAck{Multiple: true})
		}
		if len(turns) != 90 || min(strings.Count(turns[:30], "0"), strings.Count(turns[:30], "1"), strings.Count(turns[:30], "2")) < 5 {
			t.Errorf("queues at nodes %v had the turns %s", nodes, turns)
		}
	}
}

// What a channel has no room for stays in the queue, for other consumers.
func TestAChannelsLimitHoldsAtAnotherNode(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 2)
	w.run(1_000_000)
	a, b := w.client(0), w.client(1)
	a.fill("q", 30, "a message")
	b.ask(&amqp.BasicQos{PrefetchCount: 1, Global: true})
	b.say(1, &amqp.BasicConsume{Queue: "q", ConsumerTag: "c"})
	got := 0
	for _, step := range []struct{ limit, want int }{{1, 1}, {4, 4}, {0, 30}} {
		b.say(1, &amqp.BasicQos{PrefetchCount: uint16(step.limit), Global: true})
		got += len(b.consumerTags())
		left := int(a.ask(&amqp.QueueDeclare{Queue: "q", Passive: true}).(*amqp.QueueDeclareOk).Messages)
		if got != step.want || left != 30-got {
			t.Errorf("limit %d: %d of 30 messages came, and %d are left", step.limit, got, left)
		}
	}
}

// The Java client closes its connection at a message for a consumer that has ended.
func TestNoMessageFollowsCancelOk(t *testing.T) {
	for _, limit := range []uint16{0, 1} {
		w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 2)
		w.run(1_000_000)
		a, b := w.client(0), w.client(1)
		a.fill("q", 300, strings.Repeat("x", 10_000))
		b.ask(&amqp.BasicQos{PrefetchCount: limit, Global: true})
		b.say(1, &amqp.BasicConsume{Queue: "q", ConsumerTag: "c"})
		b.say(1, &amqp.BasicConsume{Queue: "q", ConsumerTag: "d"})
		b.say(1, &amqp.BasicCancel{ConsumerTag: "d"})
		b.say(1, &amqp.BasicCancel{ConsumerTag: "c"})
		var ended []string
		for range 300 {
			w.run(10_000)
			for _, m := range b.hear() {
				switch m := m.Method.(type) {
				case *amqp.BasicCancelOk:
					ended = append(ended, m.ConsumerTag)
				case *amqp.BasicDeliver:
					if slices.Contains(ended, m.ConsumerTag) {
						t.Fatalf("limit %d: a message for %s after its end", limit, m.ConsumerTag)
					}
				}
			}
		}
		if len(ended) != 2 {
			t.Errorf("limit %d: only %v have ended", limit, ended)
		}
	}
}

// A consumer ends amid a backlog, by its own wish or with its queue.
func TestAConsumersEndComesAfterItsMessages(t *testing.T) {
	const messages = 2000
	for _, end := range []amqp.Method{&amqp.BasicCancel{ConsumerTag: "c"}, &amqp.QueueDelete{Queue: "q"}} {
		w := newWorld(t, Config{Guests: true}, 1)
		w.run(1_000_000)
		c := w.client(0)
		c.life.conns[c.conn].canCancel = true
		c.fill("q", messages, "a message")
		c.write(amqp.AppendMethod(amqp.AppendMethod(nil, 1, &amqp.BasicConsume{Queue: "q", ConsumerTag: "c", NoAck: true}), 1, end))
		w.run(100_000)
		got, ended := 0, false
		for _, m := range c.hear() {
			switch m := m.Method.(type) {
			case *amqp.BasicCancel, *amqp.BasicCancelOk:
				ended = true
			case *amqp.QueueDeleteOk:
				got += int(m.Messages)
			case *amqp.BasicDeliver:
				if got++; ended {
					t.Fatalf("%v: message %d comes after the consumer's end", end.ID(), m.DeliveryTag)
				}
			}
		}
		if left := int(c.ask(&amqp.QueueDeclare{Queue: "q"}).(*amqp.QueueDeclareOk).Messages); !ended || got+left != messages {
			t.Errorf("%v: %d and %d of %d messages; ended: %v", end.ID(), got, left, messages, ended)
		}
	}
}

// sayAtOnce says methods, each on its channel, before it reads any answer.
func (c *client) sayAtOnce(channels []uint16, methods ...amqp.Method) {
	var frames []byte
	for i, m := range methods {
		frames = amqp.AppendMethod(frames, channels[i], m)
	}
	c.write(frames)
}

// The messages of a channel that closes have taken all room in its connection.
func TestOtherChannelsGoOnAfterAClose(t *testing.T) {
	for _, end := range []amqp.Method{&amqp.ChannelClose{}, &amqp.BasicAck{DeliveryTag: 99_999}} {
		for _, closes := range []uint16{1, 2} {
			w := newWorld(t, Config{Guests: true}, 1)
			w.run(1_000_000)
			c := w.client(0)
			c.fill("a", 2000, "a message")
			c.fill("b", 2000, "a message")
			c.say(2, &amqp.ChannelOpen{})
			c.sayAtOnce([]uint16{1, 2, closes}, &amqp.BasicConsume{Queue: "a", ConsumerTag: "1"}, &amqp.BasicConsume{Queue: "b", ConsumerTag: "2"}, end)
			if got := strings.Count(c.consumerTags(), fmt.Sprint(3-closes)); got != 2000 {
				t.Errorf("%v on channel %d: the other one got %d of 2000 messages", end.ID(), closes, got)
			}
		}
	}
}

// Without a prefetch, consumers compete for room in their connection.
func TestABacklogDoesNotHoldUpOtherConsumers(t *testing.T) {
	for _, channels := range [][]uint16{{1, 1, 1}, {1, 2, 3}, {3, 2, 1}, {1, 1, 2}} {
		for _, noAck := range []bool{false, true} {
			w := newWorld(t, Config{Guests: true}, 1)
			w.run(1_000_000)
			c := w.client(0)
			var consumes []amqp.Method
			for _, name := range []string{"a", "b", "c"} {
				c.fill(name, 2000, "a message")
				consumes = append(consumes, &amqp.BasicConsume{Queue: name, ConsumerTag: name, NoAck: noAck})
			}
			c.sayAtOnce([]uint16{2, 3}, &amqp.ChannelOpen{}, &amqp.ChannelOpen{})
			c.sayAtOnce(channels, consumes...)
			tags := c.consumerTags()
			for _, name := range []string{"a", "b", "c"} {
				if len(tags) != 6000 || !strings.Contains(tags[1000:2000], name) {
					t.Errorf("channels %v, no-ack %v: %d of 6000 messages came; %s needs a turn in the second thousand", channels, noAck, len(tags), name)
				}
			}
		}
	}
}
