package amqp_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
	"grapevine/protocols/prototest"
)

// publish has a publisher connect again and again, until it waits for nothing, and
// returns what it was told. pipe makes the line of each try; its broker is r.
func publish(t *testing.T, p *amqp.Publisher, r **rabbit, pipe func(try int) prototest.Pipe) (said []string) {
	t.Helper()
	for try := 0; p.Waiting() > 0; try++ {
		if try == 1000 {
			t.Fatalf("after 1000 connections %d messages are not settled", p.Waiting())
		}
		line := pipe(try)
		c := amqp.NewClient((*r).now, amqp.ClientConfig{})
		(*r).join(c, line, 60_000_000, func(now int64, e *amqp.Event) {
			switch e.Kind {
			case amqp.Opened:
				must(t, c.Do(now, &amqp.QueueDeclare{Queue: "q", Durable: true}))
			case amqp.Closed:
				must(t, c.OpenChannel(now))
			}
			p.Hear(now, c, e)
			for e, ok := p.Poll(); ok; e, ok = p.Poll() {
				said = append(said, strings.TrimSpace(tell(&e)))
			}
		})
	}
	return said
}

// inQueue empties a queue.
func (r *rabbit) inQueue(t *testing.T) (bodies []string) {
	c := amqp.NewClient(r.now, amqp.ClientConfig{})
	r.join(c, prototest.Pipe{}, 1_000_000, func(now int64, e *amqp.Event) {
		switch e.Kind {
		case amqp.Opened:
			must(t, c.Do(now, &amqp.BasicConsume{Queue: "q", NoAck: true}))
		case amqp.Delivered:
			bodies = append(bodies, string(e.Message.Body))
		}
	})
	return bodies
}

// TestPublisher: over lines that break, and with brokers that lose everything when
// they start again, each message is told of once, in order. A broker that stays has
// all of them, in order but for those that came twice.
func TestPublisher(t *testing.T) {
	const messages = 100
	var want, confirmed []string
	for i := range messages {
		want = append(want, fmt.Sprint(i+1))
		confirmed = append(confirmed, fmt.Sprintf("confirmed %d %[1]d", i+1))
	}
	for seed := range uint64(60) {
		r, luck, p := newRabbit(), prototest.NewRand(seed), amqp.Publisher{}
		for _, body := range want {
			p.Publish(0, "", "q", text(body), seed%2 == 0)
		}
		restarts := seed%3 == 0
		said := publish(t, &p, &r, func(int) prototest.Pipe {
			if restarts {
				r = &rabbit{newRabbit().Broker, r.now}
			}
			return prototest.Pipe{Seed: seed, DelayMicros: 100, JitterMicros: 1000, MaxPieceBytes: 1000, CutAfterBytes: 1000 + luck.Below(7000)}
		})
		if !slices.Equal(said, confirmed) {
			t.Fatalf("seed %d: %q", seed, said)
		}
		seen, got := map[string]bool{}, []string(nil)
		for _, body := range r.inQueue(t) {
			if !seen[body] {
				seen[body] = true
				got = append(got, body)
			}
		}
		if !restarts && !slices.Equal(got, want) {
			t.Fatalf("seed %d: the queue has %q", seed, got)
		}
	}
}

// TestPublisherPoison: a message that closes the channel does so twice, and no other
// suffers for it.
func TestPublisherPoison(t *testing.T) {
	r, p := newRabbit(), amqp.Publisher{MaxTries: 3}
	for i := range 10 {
		exchange, key := "", "q"
		switch i {
		case 3, 4, 8:
			exchange = "missing"
		case 6:
			key = "nowhere"
		case 7:
			key = strings.Repeat("long", 100)
		}
		p.Publish(0, exchange, key, text(""), true)
	}
	said := publish(t, &p, &r, func(int) prototest.Pipe { return prototest.Pipe{DelayMicros: 100} })
	slices.Sort(said)
	want := []string{"confirmed 1", "confirmed 10", "confirmed 2", "confirmed 3", "confirmed 6", "refused 4", "refused 5", "refused 8", "refused 9", `returned 7: NO_ROUTE "" "nowhere"`}
	if !slices.Equal(said, want) {
		t.Errorf("got %q", said)
	}
}

func TestPublisherGivesUp(t *testing.T) {
	r, p := newRabbit(), amqp.Publisher{MaxTries: 3}
	for range 2 {
		p.Publish(0, "", "q", text(strings.Repeat("long", 1000)), false)
	}
	tries := 0
	said := publish(t, &p, &r, func(try int) prototest.Pipe {
		tries = try + 1
		return prototest.Pipe{CutAfterBytes: 3000, MaxPieceBytes: 100}
	})
	if len(said) != 2 || !strings.HasPrefix(said[0], "given up 1 ") || !strings.HasPrefix(said[1], "given up 2 ") || tries != 3 {
		t.Errorf("after %d connections: %.100q", tries, said)
	}
}

// TestPublisherIsBlocked: it sends nothing to a broker that would not read it.
func TestPublisherIsBlocked(t *testing.T) {
	c, p := greeted(t, 0), amqp.Publisher{}
	hear := func(m amqp.Method) {
		c.Receive(0, amqp.AppendMethod(nil, 0, m))
		e, _ := c.Poll()
		p.Hear(0, c, &e)
	}
	hear(&amqp.ConnectionBlocked{})
	p.Hear(0, c, &amqp.Event{Kind: amqp.Opened})
	c.Sent(len(c.Output()))
	p.Publish(0, "", "q", text("later"), false)
	if len(c.Output()) > 0 {
		t.Errorf("it says %q", c.Output())
	}
	hear(&amqp.ConnectionUnblocked{})
	if !strings.Contains(string(c.Output()), "later") {
		t.Errorf("it says %q", c.Output())
	}
}

// TestPublisherOutOfOrder: confirms find their messages in any order, also beside one that
// could not be published.
func TestPublisherOutOfOrder(t *testing.T) {
	c, p := greeted(t, 0), amqp.Publisher{}
	p.Hear(0, c, &amqp.Event{Kind: amqp.Opened})
	for _, key := range []string{"slow", "fast", strings.Repeat("long", 100), "fast"} {
		p.Publish(0, "", key, text(""), false)
	}
	for _, tag := range []uint64{2, 3, 1} {
		c.Receive(0, amqp.AppendMethod(nil, 1, &amqp.BasicAck{DeliveryTag: tag}))
		e, _ := c.Poll()
		p.Hear(0, c, &e)
	}
	var said []string
	for e, ok := p.Poll(); ok; e, ok = p.Poll() {
		said = append(said, strings.TrimSpace(tell(&e)))
	}
	if want := []string{"refused 3", "confirmed 2", "confirmed 4", "confirmed 1"}; !slices.Equal(said, want) || p.Waiting() != 0 {
		t.Errorf("got %q, and %d wait; expected %q", said, p.Waiting(), want)
	}
}
