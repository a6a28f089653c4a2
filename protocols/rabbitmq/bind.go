package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// bind binds or unbinds, and answers. To unbind what is not bound is fine, be its
// ends missing.
func (ch *channel) bind(now int64, c *bindingMade, noWait bool, answer amqp.Method) *amqp.Error {
	v, b := ch.conn.vhost, ch.conn.broker
	c.VHost, c.From, c.To = v.name, oneLine(c.From), oneLine(c.To)
	if c.From == "" || c.ToExchange && c.To == "" {
		return amqp.Errorf(amqp.AccessRefused, "operation not permitted on the default exchange: it is bound to every queue by its name, and to nothing else")
	}
	done := func() *amqp.Error {
		if !noWait {
			ch.conn.say(ch.number, answer)
		}
		return nil
	}
	n := c.find(b)
	if c.Gone && (n == nil || n.find() < 0) {
		return ch.afterRemovals(now, done)
	}
	x := v.exchanges[c.From]
	if x == nil {
		return noExchange(v, c.From)
	}
	if n == nil && c.ToExchange {
		return noExchange(v, c.To)
	}
	if !c.ToExchange {
		if _, err := ch.queue(c.To); err != nil {
			return err
		}
	}
	if x.kind == headers && !c.Gone && c.Match.Has("x-match") {
		if text, _ := c.Match.Get("x-match").(string); !slices.Contains([]string{"all", "any", "all-with-x", "any-with-x"}, text) {
			return amqp.Errorf(amqp.PreconditionFailed, "x-match is neither all nor any")
		}
	}
	if !c.Gone && len(x.bindings) >= b.config.Limits.MaxBindings && (n == nil || n.find() < 0) {
		return amqp.Errorf(amqp.PreconditionFailed, "exchange '%s' in vhost '%s' has %d bindings, and no more are allowed", x.name, v.name, len(x.bindings))
	}
	ch.change(now, c, done)
	return nil
}

func (ch *channel) bindExchange(now int64, m *amqp.ExchangeBind, gone bool, answer amqp.Method) *amqp.Error {
	return ch.bind(now, &bindingMade{From: m.Source, To: m.Destination, ToExchange: true, Gone: gone, Key: m.RoutingKey, Match: m.Match}, m.NoWait, answer)
}

func (ch *channel) bindQueue(now int64, m *amqp.QueueBind, gone bool, answer amqp.Method) *amqp.Error {
	name, key := m.Queue, m.RoutingKey
	if name == "" {
		if ch.lastQueue == "" {
			return noneDeclared()
		}
		if name = ch.lastQueue; key == "" {
			key = name
		}
	}
	return ch.bind(now, &bindingMade{From: m.Exchange, To: name, Gone: gone, Key: key, Match: m.Match}, m.NoWait, answer)
}
