package rabbitmq

import (
	"maps"
	"testing"

	"grapevine/protocols/amqp"
)

// When a mirror takes over, its consumers go on, but for those that have asked to be cancelled then.
func TestCancelOnFailover(t *testing.T) {
	w := newWorld(t, Config{Guests: true, Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 2)
	w.run(1_000_000)
	w.client(0).ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c := w.client(1)
	c.life.conns[c.conn].canCancel = true
	for _, tag := range []string{"asks", "stays"} {
		c.ask(&amqp.BasicConsume{Queue: "q", ConsumerTag: tag, NoAck: true, Wanted: amqp.Table{{Name: "x-cancel-on-ha-failover", Value: tag == "asks"}}})
	}
	w.crash(0)
	w.run(5_000_000)
	c.publish("q", "one")
	c.publish("q", "two")
	w.run(1_000_000)
	got := map[string]int{}
	for _, said := range c.hear() {
		switch m := said.Method.(type) {
		case *amqp.BasicCancel:
			got["cancelled "+m.ConsumerTag]++
		case *amqp.BasicDeliver:
			got["delivered to "+m.ConsumerTag]++
		}
	}
	if want := map[string]int{"cancelled asks": 1, "delivered to stays": 2}; !maps.Equal(got, want) {
		t.Errorf("the client has heard %v, expected %v", got, want)
	}
}

// A channel whose consumer moves to a new master gets the right answer to what it has asked meanwhile.
func TestAnswerOutlastsFailover(t *testing.T) {
	w := newWorld(t, Config{Guests: true, Policy: Policy{Mirrors: -1}, TickMicros: 2_000_000}, 3)
	w.run(1_000_000)
	w.client(0).ask(&amqp.QueueDeclare{Queue: "q", Durable: true})
	c := w.client(2)
	c.ask(&amqp.BasicConsume{Queue: "q"})
	w.crash(0)
	c.say(1, &amqp.QueueDeclare{Queue: "q", Passive: true})
	w.run(5_000_000)
	got, _ := c.hear()[0].Method.(*amqp.QueueDeclareOk)
	if got == nil || got.Consumers != 1 {
		t.Errorf("the client heard %+v, expected a queue with its consumer", got)
	}
}
