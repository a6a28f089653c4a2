package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// The way of a message from its publisher to queues, and what the publisher hears.

// pendingConfirm is a published message that the publisher was not told of.
type pendingConfirm struct {
	waits   []*queue // that have not confirmed it; not to be changed, as others may have the same list
	refused bool
	told    bool
}

// publication is a message on its way to its queues.
type publication struct {
	msg       *message
	queues    []*queue
	answers   bool // a question, by a direct reply-to
	mandatory bool
}

func (ch *channel) publish(now int64, m *amqp.BasicPublish, content *amqp.Message) *amqp.Error {
	ch.conn.publishes = true
	v := ch.conn.vhost
	x := v.exchanges[m.Exchange]
	if x == nil {
		return noExchange(v, m.Exchange)
	}
	if x.internal {
		return amqp.Errorf(amqp.AccessRefused, "exchange '%s' in vhost '%s' is internal: only exchanges publish to it", x.name, v.name)
	}
	if m.Immediate {
		return amqp.Errorf(amqp.NotImplemented, "immediate=true: use a queue with a message TTL of 0")
	}
	msg, err := ch.take(content, m.Exchange, m.RoutingKey)
	if err != nil {
		return err
	}
	p := publication{msg: msg, mandatory: m.Mandatory}
	p.queues, p.answers = ch.conn.broker.route(v, x, msg)
	if ch.mode == transactional {
		return ch.gather(p)
	}
	ch.pass(now, p)
	return nil
}

// pass gives a message to its queues.
func (ch *channel) pass(now int64, p publication) {
	b, msg := ch.conn.broker, p.msg
	b.tell(Event{Kind: Published, Conn: ch.conn.id, VirtualHost: ch.conn.vhost.name, Exchange: msg.exchange, Key: msg.key(), Body: msg.Body})
	seq := uint64(0)
	if ch.mode != plain {
		ch.published++
		seq = ch.published
		ch.pending.push(pendingConfirm{waits: p.queues})
	}
	if len(p.queues) == 0 {
		if !p.answers {
			b.tell(Event{Kind: Unroutable, Again: p.mandatory, Conn: ch.conn.id, VirtualHost: ch.conn.vhost.name, Exchange: msg.exchange, Key: msg.key(), Body: msg.Body})
		}
		if p.mandatory { // a direct reply-to is no queue
			ch.conn.sayMessage(ch.number, &amqp.BasicReturn{ReplyCode: amqp.NoRoute, ReplyText: amqp.NoRoute.String(),
				Exchange: msg.exchange, RoutingKey: msg.key()}, &msg.Message)
		}
		if seq != 0 {
			ch.settledNow++
			ch.note()
		}
		return
	}
	for _, q := range p.queues {
		if ch.conn.ended {
			b.excess += msg.size()
		}
		ch.send(now, q, &command{op: publish, msg: msg, seq: seq})
	}
}

// oldestPending is the number of the first of ch.pending.
func (ch *channel) oldestPending() uint64 { return ch.published - uint64(ch.pending.len()) + 1 }

// settled hears from a queue what became of a message.
func (ch *channel) settled(q *queue, seq uint64, refused bool) {
	if first := ch.oldestPending(); seq >= first {
		ch.settledAt(int(seq-first), q, refused)
	}
}

func (ch *channel) settledAt(i int, q *queue, refused bool) {
	p := &ch.pending.all()[i]
	if !slices.Contains(p.waits, q) {
		return
	}
	p.refused = p.refused || refused
	if p.waits = without(p.waits, func(other *queue) bool { return other == q }); len(p.waits) == 0 {
		ch.settledNow++
		ch.note()
	}
}

// without leaves some queues out, and leaves other holders of the list alone.
func without(queues []*queue, which func(*queue) bool) []*queue {
	switch {
	case !slices.ContainsFunc(queues, which):
		return queues
	case len(queues) == 1:
		return nil
	}
	return slices.DeleteFunc(slices.Clone(queues), which)
}

// note has report called, when what goes on is done.
func (ch *channel) note() {
	if !ch.noted {
		ch.noted = true
		ch.conn.noted = append(ch.conn.noted, ch)
	}
	ch.conn.ready()
}

// putOff does something when what goes on is done, and before the client's next frame. A queue may
// answer in the midst of a change, and no other one must be proposed there.
func (ch *channel) putOff(do func(now int64)) {
	ch.afterwards = do
	ch.note()
}

// report tells a client what it has not asked for.
func (ch *channel) report() {
	if do := ch.afterwards; do != nil {
		ch.afterwards = nil
		do(ch.conn.broker.now)
	}
	for _, tag := range ch.cancelled {
		if c := ch.conn; c.broker.config.Guests {
			// It waits behind the messages: written all at once, they would count as unread answers.
			c.unsent.push(delivery{channel: ch, tag: tag})
			c.writeUnsent(c.unsent.len() > maxUnsent+c.broker.config.Limits.MaxConsumers)
			c.ready()
		} else {
			c.say(ch.number, &amqp.BasicCancel{ConsumerTag: tag, NoWait: true})
		}
	}
	ch.cancelled = nil
	if ch.mode == transactional {
		ch.committed()
	} else if ch.settledNow > 0 {
		ch.confirm()
	}
}

// confirm tells the publisher what is settled: the oldest ones at once, as far as
// they are alike.
func (ch *channel) confirm() {
	all := ch.pending.all()
	first := ch.oldestPending()
	n := 0
	for n < len(all) && len(all[n].waits) == 0 && !all[n].refused && !all[n].told {
		n++
	}
	if n > 0 {
		ch.conn.acker = amqp.BasicAck{DeliveryTag: first + uint64(n) - 1, Multiple: n > 1}
		ch.conn.say(ch.number, &ch.conn.acker)
		ch.settledNow -= n
	}
	for i := n; ch.settledNow > 0; i++ {
		p := &all[i]
		if len(p.waits) > 0 || p.told {
			continue
		}
		ch.settledNow--
		if p.told = true; p.refused {
			ch.conn.say(ch.number, &amqp.BasicNack{DeliveryTag: first + uint64(i)})
		} else {
			ch.conn.say(ch.number, &amqp.BasicAck{DeliveryTag: first + uint64(i)})
		}
	}
	for n < len(all) && all[n].told {
		n++
	}
	ch.pending.drop(n)
}
