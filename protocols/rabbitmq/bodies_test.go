//go:build !js

package rabbitmq

import (
	"strconv"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

func TestQueuesShareABodyOnTheDisk(t *testing.T) {
	w := farApart(t, Config{Guests: true, Policy: Policy{Mirrors: -1, SyncAutomatically: true}}, 1000)
	c := w.client(0)
	for i := range 20 {
		c.ask(&amqp.QueueDeclare{Queue: strconv.Itoa(i), Durable: true})
		c.ask(&amqp.QueueBind{Queue: strconv.Itoa(i), Exchange: "amq.fanout"})
	}
	a, b := strings.Repeat("a", 20_000), strings.Repeat("b", 20_000)
	bodies := []string{a, "8 bytes.", b, "", b, a}
	p := amqp.Properties{DeliveryMode: amqp.Persistent}
	for _, body := range bodies {
		c.write(amqp.AppendMessage(nil, 1, &amqp.BasicPublish{Exchange: "amq.fanout"}, &amqp.Message{Properties: p.Encode(), Body: []byte(body)}, 0))
		w.run(100_000)
	}
	for life := range 3 { // queue 0, whose records have the bodies, is emptied first
		for i, want := range bodies {
			c.say(1, &amqp.BasicGet{Queue: strconv.Itoa(life), NoAck: true})
			w.run(500_000)
			if got := c.hear(); len(got) != 1 || got[0].message == nil || string(got[0].message.Body) != want {
				t.Fatalf("life %d: message %d is missing or changed", life, i)
			}
		}
		for i, n := range w.nodes { // mirrors that catch up get queue after queue, and share less
			if size := n.broker.journal.written; size < 40_000 || size > 120_000 && (life == 0 || i == 0) {
				t.Errorf("life %d: the journal of node %d has %d bytes", life, i, size)
			}
			w.crash(i)
		}
		for i := range w.nodes {
			w.start(i)
		}
		w.run(20_000_000)
		c = w.client(0)
	}
}

// What a failover writes is held back until the other nodes know of it, and later records overtake it.
func TestBodiesOutlastAFailover(t *testing.T) {
	w := farApart(t, Config{Guests: true, Policy: Policy{Mirrors: -1}}, 1000)
	c := w.client(0)
	w.client(2).ask(&amqp.QueueDeclare{Queue: "moves", Durable: true})
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	w.run(1_000_000)
	w.end(2, true)
	c.publish("moves", strings.Repeat("a", 5000))
	w.run(1500)
	if w.nodes[0].broker.unheard == nil {
		t.Fatal("no failover is under way")
	}
	c.publish("q", strings.Repeat("b", 5000))
	w.run(1_000_000)
	c.publish("q", strings.Repeat("b", 5000))
	b, err := New(w.agenda.Now, w.config, &w.nodes[0].disk)
	if err != nil {
		t.Fatal(err)
	}
	var got []byte
	for _, m := range append(b.Queue("/", "moves"), b.Queue("/", "q")...) {
		got = append(got, m.Body[0])
	}
	if string(got) != "abb" {
		t.Errorf("the disk has the bodies %q, expected abb", got)
	}
}
