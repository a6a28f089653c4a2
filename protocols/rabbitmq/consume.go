package rabbitmq

import (
	"cmp"
	"slices"

	"grapevine/protocols/amqp"
)

// What a channel does for its consumers.

func refusal(back bool) op {
	if back {
		return requeue
	}
	return reject
}

func (ch *channel) qos(now int64, m *amqp.BasicQos) *amqp.Error {
	if m.PrefetchSize != 0 {
		return amqp.Errorf(amqp.NotImplemented, "prefetch_size!=0 (%d)", m.PrefetchSize)
	}
	if m.Global {
		ch.limit = int(m.PrefetchCount)
	} else { // which takes the channel's limit away
		ch.prefetch, ch.limit = int(m.PrefetchCount), 0
	}
	ch.wake(now)
	ch.conn.say(ch.number, &amqp.BasicQosOk{})
	return nil
}

// takesTurns says whether room, under the channel's limit or in its connection, goes to one
// queue after another. Otherwise a queue with a backlog takes it all.
func (ch *channel) takesTurns() bool { return ch.limit > 0 || ch.conn.broker.config.Guests }

// wake asks queues for what the channel did not want before.
func (ch *channel) wake(now int64) {
	if ch.takesTurns() { // queues whose turn comes before that of the late messages
		first := slices.IndexFunc(ch.queues, func(q *queue) bool { return slices.Contains(ch.late.paused, q) })
		for _, q := range slices.Clone(ch.queues[:max(first, 0)]) {
			ch.send(now, q, &command{op: resume})
		}
	}
	if !ch.catchUp() {
		return
	}
	for _, q := range slices.Clone(ch.queues) {
		ch.send(now, q, &command{op: resume})
	}
}

func tagTaken(tag string) *amqp.Error {
	return amqp.Errorf(amqp.NotAllowed, "attempt to reuse consumer tag '%s'", tag)
}

func (ch *channel) consume(now int64, m *amqp.BasicConsume) *amqp.Error {
	if m.Queue == replyTo {
		return ch.consumeReplies(m)
	}
	q, err := ch.queue(m.Queue)
	if err != nil {
		return err
	}
	if q.isQuorum() && ch.limit > 0 {
		return amqp.Errorf(amqp.NotImplemented, "queue '%s' in vhost '%s' does not support global qos: a quorum queue knows no limit for a whole channel; say basic.qos without global", q.name, q.vhost.name)
	}
	tag := m.ConsumerTag
	if tag == "" {
		tag = ch.conn.broker.madeUp("ctag")
	} else if ch.consumers[tag] != nil || ch.reply.tag == tag {
		return tagTaken(tag)
	}
	if most := ch.conn.broker.config.Limits.MaxConsumers; len(ch.consumers) >= most {
		return amqp.Errorf(amqp.PreconditionFailed, "the channel has %d consumers, and no more are allowed", most)
	}
	priority := int64(0)
	if m.Wanted.Has("x-priority") {
		ok := false
		if priority, ok = amqp.Integer(m.Wanted.Get("x-priority")); !ok {
			return amqp.Errorf(amqp.PreconditionFailed, "x-priority is no number")
		}
	}
	endsAtFailover, err := q.readFailover(m.Wanted)
	if err != nil {
		return err
	}
	c := command{op: consume, tag: tag, noAck: m.NoAck, alone: m.Exclusive, prefetch: ch.prefetch, priority: priority}
	if q.isStream() {
		if c.ids, err = ch.streamBeginning(q, m); err != nil {
			return err
		}
	} else if m.Wanted.Has(streamOffset) {
		return q.noConsumerArgument(streamOffset)
	}
	ch.ask(now, q, c, func(n *notice) *amqp.Error {
		if ch.consumers == nil {
			ch.consumers = map[string]*subscription{}
		}
		if q.isStream() && n.id > 0 { // "next" would mean a later message at a node that takes over
			c.ids = []uint64{atOffset, n.id - 1}
		}
		ch.consumers[tag] = &subscription{q, c, endsAtFailover}
		isFormer := func(d delivery) bool { return d.channel == ch && d.tag == tag }
		if ch.conn.broker.config.Guests && slices.ContainsFunc(ch.conn.unsent.all(), isFormer) {
			ch.conn.deliverAll() // what waits for a former consumer with this tag
		}
		if !m.NoWait {
			ch.conn.say(ch.number, &amqp.BasicConsumeOk{ConsumerTag: tag})
		}
		return nil
	})
	return nil
}

// readFailover says whether a consumer wants to be cancelled when a mirror takes over.
func (q *queue) readFailover(wanted amqp.Table) (bool, *amqp.Error) {
	const name = "x-cancel-on-ha-failover"
	ends, ok := wanted.Get(name).(bool)
	switch {
	case !wanted.Has(name):
	case q.hasLog():
		return false, q.noConsumerArgument(name)
	case !ok:
		return false, amqp.Errorf(amqp.PreconditionFailed, "%s is neither true nor false", name)
	}
	return ends, nil
}

// cancel ends a consumer. What was on its way to it comes first.
func (ch *channel) cancel(now int64, m *amqp.BasicCancel) {
	tag, noWait := m.ConsumerTag, m.NoWait
	s := ch.consumers[tag]
	waits := s != nil && (ch.conn.broker.config.Guests || s.queue.isQuorum())
	done := func(*notice) *amqp.Error {
		ch.takeLate(tag)
		delete(ch.consumers, tag)
		if ch.conn.broker.config.Guests { // its queue may have gone meanwhile: no basic.cancel is to follow the answer
			ch.cancelled = slices.DeleteFunc(ch.cancelled, func(other string) bool { return other == tag })
		}
		if waits && noWait && ch.conn.broker.config.Guests {
			return nil // it awaits no answer, and so may not be reading
		}
		if waits || ch.conn.broker.config.Guests {
			ch.conn.deliverAll()
		}
		if !noWait {
			ch.conn.say(ch.number, &amqp.BasicCancelOk{BasicConsumeOk: amqp.BasicConsumeOk{ConsumerTag: tag}})
		}
		return nil
	}
	switch {
	case waits:
		ch.ask(now, s.queue, command{op: end, tag: tag}, done)
		return
	case s != nil:
		delete(ch.consumers, tag)
		ch.send(now, s.queue, &command{op: cancel, tag: tag})
	case tag == ch.reply.tag:
		ch.reply = reply{}
	}
	done(nil)
}

// maxUnsent is how many messages may wait for room in their connection.
const maxUnsent = 200

// deliver takes a message for a consumer, unless there are enough.
func (ch *channel) deliver(n *notice) (taken bool) {
	s := ch.consumers[n.tag]
	if s != nil && s.isLimited() && ch.limit > 0 && ch.limited >= ch.limit || ch.conn.unsent.len() >= maxUnsent {
		return false
	}
	ch.hand(n)
	return true
}

// isLimited says whether its messages count for the channel's limit. Those of quorum
// queues and streams do not.
func (s *subscription) isLimited() bool {
	return !s.asked.noAck && !s.queue.hasLog()
}

// hand has a message written to its consumer, however much waits there.
func (ch *channel) hand(n *notice) {
	s := ch.consumers[n.tag]
	if s == nil {
		return // its queue was deleted meanwhile
	}
	ch.tag++
	if !n.noAck {
		u := unacked{tag: ch.tag, id: n.id, queue: s.queue, limited: s.isLimited()}
		if s.queue.isStream() {
			u.reader = s
		}
		ch.unacked.push(u)
		if s.isLimited() {
			ch.limited++
		}
	}
	if ch.takesTurns() { // the other queues and channels are asked first next time
		ch.queues = append(slices.DeleteFunc(ch.queues, func(q *queue) bool { return q == s.queue }), s.queue)
		ch.conn.lastTurn = ch.number
	}
	msg := n.msg
	if n.count > 0 || s.queue.isStream() {
		msg = counted(s.queue, n)
	}
	if s.queue.isStream() {
		s.asked.ids[0], s.asked.ids[1] = atOffset, n.id // there it goes on if another node takes over
	}
	ch.conn.unsent.push(delivery{channel: ch, tag: n.tag, number: ch.tag, again: n.again, msg: msg})
	ch.conn.ready()
}

// counted is a message as a quorum queue delivers it, with how often it came back, or a
// stream, with its offset.
func counted(q *queue, n *notice) *message {
	header, number := "x-delivery-count", int64(n.count)
	switch {
	case q.isStream():
		header, number = streamOffset, int64(n.id-1)
	case !q.isQuorum():
		return n.msg
	}
	m := *n.msg
	m.rewrite(func(p *amqp.Properties) { p.Headers = inOrder(p.Headers.Set(header, number)) })
	return &m
}

// deliver writes messages to consumers as long as there is room.
func (c *conn) deliver() {
	if c.writeUnsent(false); c.relieved {
		c.relieved = false
		numbers := sorted(c.channels)
		first, _ := slices.BinarySearch(numbers, c.lastTurn+1)
		for _, number := range slices.Concat(numbers[first:], numbers[:first]) {
			c.channels[number].wake(c.broker.now)
		}
	}
}

// deliverAll writes all that waits, before a consumer is told of its end: stock clients
// take a message after that for an error. It asks no queue for more, as that may still
// have the consumer.
func (c *conn) deliverAll() {
	c.writeUnsent(true)
	c.ready()
}

func (c *conn) writeUnsent(all bool) {
	n, wasFull := 0, c.unsent.len() >= maxUnsent
	for ; n < c.unsent.len() && (all || !c.crowded()); n++ {
		d := &c.unsent.all()[n]
		if d.msg == nil {
			c.say(d.channel.number, &amqp.BasicCancel{ConsumerTag: d.tag, NoWait: true})
			continue
		}
		c.deliverer = amqp.BasicDeliver{ConsumerTag: d.tag, DeliveryTag: d.number, Redelivered: d.again, Exchange: d.msg.exchange, RoutingKey: d.msg.key()}
		size, hasRoom := c.out.len(), !c.crowded()
		if c.sayMessage(d.channel.number, &c.deliverer, &d.msg.Message); hasRoom {
			c.offered += c.out.len() - size
		}
		c.written(d)
	}
	if n > 0 {
		c.unsent.drop(n)
		c.relieved = c.relieved || wasFull
	}
}

func (ch *channel) get(now int64, m *amqp.BasicGet) *amqp.Error {
	q, err := ch.queue(m.Queue)
	if err != nil {
		return err
	}
	if q.isStream() {
		return q.cannot("basic.get")
	}
	if q.isQuorum() && q.settings.singleActive {
		return amqp.Errorf(amqp.ResourceLocked, "queue '%s' in vhost '%s' is a quorum queue with a single active consumer: it takes basic.consume, and no basic.get", q.name, q.vhost.name)
	}
	ch.ask(now, q, command{op: get, noAck: m.NoAck}, func(n *notice) *amqp.Error {
		if n.msg == nil {
			ch.conn.say(ch.number, &amqp.BasicGetEmpty{})
			return nil
		}
		ch.tag++
		if !m.NoAck {
			ch.unacked.push(unacked{tag: ch.tag, id: n.id, queue: q})
		}
		ok := amqp.BasicGetOk{DeliveryTag: ch.tag, Redelivered: n.again, Exchange: n.msg.exchange, RoutingKey: n.msg.key(), Messages: uint32(n.messages)}
		ch.conn.writeUnsent(true) // delivery tags go out in their order
		ch.conn.sayMessage(ch.number, &ok, &counted(q, n).Message)
		return nil
	})
	return nil
}

// settle ends what a client has: one message, or all up to it.
func (ch *channel) settle(now int64, what op, tag uint64, multiple bool) *amqp.Error {
	all := ch.unacked.all()
	from, to := 0, len(all)
	if !multiple || tag != 0 {
		i, found := 0, len(all) > 0 && all[0].tag == tag
		if !found {
			i, found = slices.BinarySearchFunc(all, tag, func(u unacked, tag uint64) int { return cmp.Compare(u.tag, tag) })
		}
		if !found {
			return amqp.Errorf(amqp.PreconditionFailed, "unknown delivery tag %d", tag)
		}
		if to = i + 1; !multiple {
			from = i
		}
	}
	if what != acknowledge {
		if i := slices.IndexFunc(all[from:to], unacked.ofStream); i >= 0 {
			return all[from+i].queue.cannot("basic.nack and basic.reject")
		}
	}
	ch.done = append(ch.done[:0], all[from:to]...)
	ch.unacked.cut(from, to)
	if ch.mode == transactional {
		ch.tx.settled = append(ch.tx.settled, settlement{what, slices.Clone(ch.done)})
		return nil
	}
	ch.finish(now, what, ch.done)
	return nil
}

// finish tells queues what became of their messages.
func (ch *channel) finish(now int64, what op, done []unacked) {
	freed := 0 // counted at the end, or these queues would take the room out of turn
	ch.ids = ch.ids[:0]
	for i, u := range done {
		if u.limited {
			freed++
		}
		if ch.ids = append(ch.ids, u.id); i+1 == len(done) || done[i+1].queue != u.queue || done[i+1].reader != u.reader {
			c := command{op: what, ids: ch.ids}
			if u.reader != nil {
				c.tag = u.reader.asked.tag
			}
			if u.queue != nil {
				ch.send(now, u.queue, &c)
			}
			ch.ids = ch.ids[:0]
		}
	}
	full := ch.limit > 0 && ch.limited >= ch.limit
	if ch.limited -= freed; full {
		ch.wake(now)
	}
}

// recover puts all back that the channel has.
func (ch *channel) recover(now int64, m *amqp.BasicRecover) *amqp.Error {
	if !m.Requeue {
		return amqp.Errorf(amqp.NotImplemented, "basic.recover can only put messages back into their queues")
	}
	if i := slices.IndexFunc(ch.unacked.all(), unacked.ofStream); i >= 0 {
		return ch.unacked.all()[i].queue.cannot("basic.recover")
	}
	ch.conn.writeUnsent(true) // no tag that is void comes behind the answer
	ch.done = append(ch.done[:0], ch.unacked.all()...)
	ch.unacked.drop(len(ch.done))
	ch.finish(now, requeue, ch.done)
	return nil
}
