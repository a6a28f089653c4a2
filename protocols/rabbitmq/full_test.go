package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/protocols/amqp"
)

func TestFullDiskIsTriedAgain(t *testing.T) {
	for _, grows := range []bool{false, true} {
		w := newWorld(t, Config{Guests: true}, 1)
		n, c := w.nodes[0], w.client(0)
		c.ask(&amqp.QueueDeclare{Queue: "large", Durable: true})
		c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
		c.ask(&amqp.ConfirmSelect{})
		n.disk.MaxBytes = 10_000
		w.client(0).publish("large", strings.Repeat("x", 20_000))
		c.publish("q", "kept")
		if w.run(3_000_000); n.broker.Err() == nil || len(c.hear()) > 0 {
			t.Fatal("the disk is full, and the broker goes on")
		}
		if grows {
			n.disk.MaxBytes = 0
		} else {
			w.client(0).ask(&amqp.QueuePurge{Queue: "large"})
		}
		if w.run(2_000_000); n.broker.Err() != nil || len(c.hear()) != 1 {
			t.Fatalf("grows: %v: no confirm; Err is %v", grows, n.broker.Err())
		}
		w.crash(0)
		w.start(0)
		if _, ok := w.client(0).ask(&amqp.BasicGet{Queue: "q"}).(*amqp.BasicGetOk); !ok {
			t.Errorf("grows: %v: the confirmed message is lost", grows)
		}
	}
}

func TestDeclareWaitsForAFullDisk(t *testing.T) {
	w := newWorld(t, Config{Guests: true}, 1)
	disk, c := &w.nodes[0].disk, w.client(0)
	c.ask(&amqp.QueueDeclare{Queue: "old", Durable: true})
	disk.MaxBytes = 1
	c.publish("old", "x")
	if c.ask(&amqp.QueueDelete{Queue: "old"}) == nil {
		t.Fatal("a client that makes room has to wait")
	}
	if c.ask(&amqp.QueueDeclare{Queue: "new", Durable: true}) != nil {
		t.Fatal("a queue is declared that a crash would take away")
	}
	disk.MaxBytes = 0
	if w.run(1_000_000); len(c.hear()) != 1 {
		t.Error("no answer, though the disk has room again")
	}
}

// A client gives up waiting, and declares again. What the disk has is still answered: its consumers may make room.
func TestRepeatedDeclareWaitsForAFullDisk(t *testing.T) {
	for _, declare := range []func(name string) amqp.Method{
		func(name string) amqp.Method { return &amqp.QueueDeclare{Queue: name, Durable: true} },
		func(name string) amqp.Method {
			return &amqp.ExchangeDeclare{Exchange: name, Type: "direct", Durable: true}
		},
	} {
		w := newWorld(t, Config{Guests: true, TickMicros: 1_000_000}, 1)
		w.client(0).ask(declare("old"))
		w.nodes[0].disk.MaxBytes = 1
		w.client(0).ask(declare("new"))
		w.run(3_000_000)
		c := w.client(0)
		if c.ask(declare("old")) == nil {
			t.Errorf("%T: no answer for what the disk has", declare(""))
		}
		if got := c.ask(declare("new")); got != nil {
			t.Errorf("%T for what a crash would take away", got)
			continue
		}
		w.nodes[0].disk.MaxBytes = 0
		if w.run(1_000_000); len(c.hear()) != 1 {
			t.Errorf("%T: no answer, though the disk has room again", declare(""))
		}
	}
}

// boundWorld has the durable queue q bound to the durable exchange x, and a client at its last node.
func boundWorld(t *testing.T, config Config, nodes int) (*world, *client) {
	w := newWorld(t, config, nodes)
	w.run(1_000_000)
	c := w.client(nodes - 1)
	c.ask(&amqp.ExchangeDeclare{Exchange: "x", Type: "direct", Durable: true})
	c.ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c.ask(&amqp.QueueBind{Queue: "q", Exchange: "x"})
	return w, c
}

func TestRepeatedChangeWaitsForTheDisk(t *testing.T) {
	for _, m := range []amqp.Method{
		&amqp.QueueBind{Queue: "q", Exchange: "x", RoutingKey: "new"}, &amqp.QueueUnbind{Queue: "q", Exchange: "x"},
		&amqp.ExchangeDelete{Exchange: "x"}, &amqp.QueueDelete{Queue: "q"},
	} {
		for _, full := range []bool{false, true} {
			w, first := boundWorld(t, Config{Guests: true}, 1)
			disk, second := &w.nodes[0].disk, w.client(0)
			if disk.SyncMicros = 1_000_000; full {
				disk.MaxBytes = 1
			}
			first.say(1, m)
			second.say(1, m)
			w.run(500_000)
			_, makesRoom := m.(*amqp.QueueDelete)
			early := len(second.hear())
			if early > 0 != (makesRoom && full) {
				t.Errorf("%T, full: %v: %d answers before the disk has it", m, full, early)
			}
			disk.MaxBytes = 0
			if w.run(3_000_000); early+len(second.hear()) != 1 || len(first.hear()) != 1 {
				t.Errorf("%T, full: %v: no answer", m, full)
			}
		}
	}
}

// A consumer declares and binds before it can make room. A briefing in between makes nothing new.
func TestFullDiskHoldsUpNothingOld(t *testing.T) {
	for _, briefed := range []bool{false, true} {
		w, c := boundWorld(t, Config{Guests: true}, 3)
		c.node.disk.MaxBytes = 1
		fresh := &amqp.QueueBind{Queue: "q", Exchange: "x", RoutingKey: "new"}
		if c.ask(fresh); briefed {
			w.end(0, true)
			w.run(100_000)
		}
		for _, m := range []amqp.Method{
			&amqp.ExchangeDeclare{Exchange: "x", Type: "direct", Durable: true}, &amqp.QueueDeclare{Queue: "q", Durable: true},
			&amqp.QueueBind{Queue: "q", Exchange: "x"}, &amqp.QueueUnbind{Queue: "q", Exchange: "x", RoutingKey: "never"}, fresh,
		} {
			if got := w.client(2).ask(m); (got == nil) != (m == fresh) {
				t.Errorf("briefed: %v: %T%+v is answered by %T", briefed, m, m, got)
			}
		}
		c.node.disk.MaxBytes = 0
		w.run(1_000_000)
		w.client(1).ask(&amqp.QueueDeclare{Queue: "far", Durable: true})
		c.node.disk.MaxBytes = 1
		if c.publish("q", "m"); w.client(2).ask(&amqp.QueueDeclare{Queue: "far", Durable: true}) == nil {
			t.Errorf("briefed: %v: no answer for a queue that was declared at another node", briefed)
		}
	}
}

func TestBindAgainAtTheLimit(t *testing.T) {
	_, c := boundWorld(t, Config{Guests: true, Limits: Limits{MaxBindings: 1}}, 1)
	c.say(1, &amqp.QueueBind{Queue: "q", Exchange: "x"})
	c.expect("queue.bind-ok")
}
