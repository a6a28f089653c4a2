package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// channel is one of a connection's.
type channel struct {
	conn    *conn
	number  uint16
	life    uint32
	closing bool // channel.close was sent: nothing counts but its answer
	in      amqp.Assembler

	lastQueue  string                    // declared here: "" means it
	queues     []*queue                  // that know of the channel
	answered   func(*notice) *amqp.Error // waits for the answer to asked
	asked      command
	askedOf    *queue
	askedAt    int64
	afterwards func(now int64) // see putOff
	expiring   expiring        // see expiry.go
	method     amqp.ID         // that was said last

	tag       uint64        // of the latest delivery
	unacked   line[unacked] // by tag
	prefetch  int           // of consumers that come; 0: any
	limit     int           // for the whole channel; 0: any
	limited   int           // how many of unacked count there
	consumers map[string]*subscription
	cancelled []string // of consumers that are no more; the client is to hear of it
	late      late

	reply reply

	mode       mode
	tx         transaction
	published  uint64 // while it is confirming
	pending    line[pendingConfirm]
	settledNow int       // of pending, and not told yet
	noted      bool      // among conn.noted
	done       []unacked // this and ids are used again and again
	ids        []uint64
}

// mode is what becomes of what a channel publishes.
type mode uint8

const (
	plain         mode = iota
	confirming         // the publisher is told
	transactional      // it happens at tx.commit
)

// subscription is a consumer as its channel knows it.
type subscription struct {
	queue *queue
	asked command // by which it was made

	endsAtFailover bool // it is cancelled when a mirror takes over, and so hears of that
}

// unacked is a message that a client has and has not acknowledged.
type unacked struct {
	tag     uint64
	id      uint64 // in its queue
	queue   *queue // nil: its master is another one now, and does not wait for it
	limited bool
	reader  *subscription // of a stream, whose consumers may all have the same message
}

func (u unacked) ofStream() bool { return u.queue != nil && u.queue.isStream() }

// detach makes it harmless to settle what a queue's former master has delivered: the next one
// may have the same ids for other messages.
func detach(all []unacked, q *queue) {
	for i := range all {
		if all[i].queue == q {
			all[i].queue = nil
		}
	}
}

func (ch *channel) ref() ref { return ref{ch.conn.broker.self, ch.conn.id, ch.number, ch.life} }

// send gives a command to a queue.
func (ch *channel) send(now int64, q *queue, c *command) {
	if !slices.Contains(ch.queues, q) {
		ch.queues = append(ch.queues, q)
	}
	if ch.limit > 0 && !q.hasLog() && (c.op == consume || c.op == reconsume || c.op == resume) {
		c.ids = []uint64{uint64(ch.limit)}
	}
	if q.isStream() && (c.op == consume || c.op == reconsume) {
		c.ids = []uint64{c.ids[0], c.ids[1], uint64(q.moves)}
	}
	if c.from = ch.ref(); q.unled {
		ch.holdUntilLed(q, *c)
		return
	}
	ch.conn.broker.send(now, q, c)
}

// send gives a command to a queue, at whatever node it is.
func (b *Broker) send(now int64, q *queue, c *command) {
	switch {
	case q.isDisbanded() && (c.op == publish || c.asks()):
		b.refuseDisbanded(q, c)
	case c.op == publish && !c.origin.posted() && b.needsOutbox(q):
		b.post(now, q, c)
	case q.leader == b.self && q.process.leading && !q.comesAgain(c, b.version):
		b.carryOut(now, q, c)
	case (c.op == look || c.op == end) && b.isStranded(q):
		b.notify(c.from, &notice{kind: answer, messages: q.process.count})
	case q.leader == b.self: // nobody leads the quorum queue now: who does next is told to all
	case b.reachesLeader(q):
		b.wayTo(q.leader).passOn(q, c)
	case q.hasLog() && (c.op == publish || !b.isOut(q)): // its leader is gone: who leads next is told to all
	case c.op == publish && (!c.origin.posted() || !b.present.has(q.leader)):
		if c.seq != 0 {
			b.notify(c.from, &notice{kind: refused, queue: q, seq: c.seq})
		}
	case b.present.has(q.leader): // only this node misses it yet: channels ask again when all do
	case c.asks():
		b.notify(c.from, &notice{kind: answer, err: amqp.Errorf(amqp.NotFound, "the node with queue '%s' in vhost '%s' is down", q.name, q.vhost.name)})
	}
}

// carryOut has a queue that is led here do a command. One that is about to go, as after its last
// consumer, answers no guest: the channel hears next that it is gone, and declares a new one if that was asked.
func (b *Broker) carryOut(now int64, q *queue, c *command) {
	q.missed.came(c)
	if c.asks() && b.config.Guests && b.isGoing(q) {
		return
	}
	q.process.do(now, c)
}

// ask sends a command, and goes on with its answer.
func (ch *channel) ask(now int64, q *queue, c command, then func(*notice) *amqp.Error) {
	ch.answered, ch.asked, ch.askedOf, ch.askedAt = then, c, q, now
	ch.conn.waiting++
	ch.send(now, q, &c)
	ch.watchStream(now)
}

// receive carries out what a client says.
func (ch *channel) receive(now int64, m amqp.Method, msg *amqp.Message) {
	ch.method = m.ID()
	switch m.(type) {
	case *amqp.ChannelCloseOk:
		if ch.closing {
			ch.conn.forget(ch)
		}
		return
	case *amqp.ChannelClose:
		if !ch.closing { // or else both have closed it, and the other answer is still to come
			ch.leave(now)
			ch.conn.forget(ch)
		}
		ch.conn.say(ch.number, &amqp.ChannelCloseOk{})
		return
	}
	if !ch.closing {
		ch.check(now, ch.handle(now, m, msg))
	}
}

// check closes what an error is about: the channel, or its connection.
func (ch *channel) check(now int64, err *amqp.Error) {
	switch {
	case err == nil || ch.closing:
	case err.Code.OfConnection():
		ch.conn.fail(now, err.Of(ch.method))
	default:
		ch.report()
		ch.leave(now)
		ch.closing = true
		ch.conn.say(ch.number, &amqp.ChannelClose{Closing: closingFor(err.Of(ch.method))})
	}
}

// closingFor names the method that was the reason, unless the broker is: RabbitMQ
// does not know it then.
func closingFor(err *amqp.Error) amqp.Closing {
	if err.Code == amqp.InternalError {
		return amqp.Closing{ReplyCode: err.Code, ReplyText: err.Text}
	}
	return amqp.Closing{ReplyCode: err.Code, ReplyText: err.Text, ByClass: err.By.Class(), ByNumber: err.By.Method()}
}

func (ch *channel) handle(now int64, m amqp.Method, msg *amqp.Message) *amqp.Error {
	switch m := m.(type) {
	case *amqp.ChannelFlow:
		if !m.Active {
			return amqp.Errorf(amqp.NotImplemented, "active=false: channel.flow cannot stop messages; cancel the consumer, or use basic.qos")
		}
		ch.conn.say(ch.number, &amqp.ChannelFlowOk{ChannelFlow: *m})
	case *amqp.AccessRequest:
		ch.conn.say(ch.number, &amqp.AccessRequestOk{Ticket: 1})

	case *amqp.ExchangeDeclare:
		return ch.declareExchange(now, m)
	case *amqp.ExchangeDelete:
		return ch.deleteExchange(now, m)
	case *amqp.ExchangeBind:
		return ch.bindExchange(now, m, false, &amqp.ExchangeBindOk{})
	case *amqp.ExchangeUnbind:
		return ch.bindExchange(now, &m.ExchangeBind, true, &amqp.ExchangeUnbindOk{})

	case *amqp.QueueDeclare:
		return ch.declareQueue(now, m)
	case *amqp.QueueBind:
		return ch.bindQueue(now, m, false, &amqp.QueueBindOk{})
	case *amqp.QueueUnbind:
		return ch.bindQueue(now, &amqp.QueueBind{Queue: m.Queue, Exchange: m.Exchange, RoutingKey: m.RoutingKey, Match: m.Match}, true, &amqp.QueueUnbindOk{})
	case *amqp.QueuePurge:
		return ch.purge(now, m)
	case *amqp.QueueDelete:
		return ch.deleteQueue(now, m)

	case *amqp.BasicPublish:
		return ch.publish(now, m, msg)
	case *amqp.BasicQos:
		return ch.qos(now, m)
	case *amqp.BasicConsume:
		return ch.consume(now, m)
	case *amqp.BasicCancel:
		ch.cancel(now, m)
	case *amqp.BasicGet:
		return ch.get(now, m)
	case *amqp.BasicAck:
		return ch.settle(now, acknowledge, m.DeliveryTag, m.Multiple)
	case *amqp.BasicNack:
		return ch.settle(now, refusal(m.Requeue), m.DeliveryTag, m.Multiple)
	case *amqp.BasicReject:
		return ch.settle(now, refusal(m.Requeue), m.DeliveryTag, false)
	case *amqp.BasicRecover:
		if err := ch.recover(now, m); err != nil {
			return err
		}
		ch.conn.say(ch.number, &amqp.BasicRecoverOk{})
	case *amqp.BasicRecoverAsync:
		return ch.recover(now, &m.BasicRecover)

	case *amqp.ConfirmSelect:
		if ch.mode == transactional {
			return amqp.Errorf(amqp.PreconditionFailed, "cannot switch from tx to confirm mode")
		}
		if ch.mode = confirming; !m.NoWait {
			ch.conn.say(ch.number, &amqp.ConfirmSelectOk{})
		}
	case *amqp.TxSelect:
		if ch.mode == confirming {
			return amqp.Errorf(amqp.PreconditionFailed, "cannot switch from confirm to tx mode")
		}
		ch.mode = transactional
		ch.conn.say(ch.number, &amqp.TxSelectOk{})
	case *amqp.TxCommit:
		return ch.commit(now)
	case *amqp.TxRollback:
		return ch.rollback()

	default:
		return amqp.Errorf(amqp.CommandInvalid, "%v does not belong here", m.ID())
	}
	return nil
}

// leave ends all that the channel has at queues.
func (ch *channel) leave(now int64) {
	if ch.answered != nil {
		ch.answered = nil
		ch.conn.waiting--
	}
	if ch.tx.committing {
		ch.conn.waiting--
	}
	for _, q := range ch.queues {
		ch.conn.broker.send(now, q, &command{op: leave, from: ch.ref()})
	}
	ch.conn.unsend(ch)
	ch.afterwards, ch.expiring = nil, expiring{}
	ch.queues, ch.consumers, ch.cancelled, ch.late, ch.reply, ch.tx = nil, nil, nil, late{}, reply{}, transaction{}
	ch.unacked, ch.pending, ch.settledNow = line[unacked]{}, line[pendingConfirm]{}, 0
}

// notify takes what a queue's process tells a channel.
func (b *Broker) notify(to ref, n *notice) (taken bool) {
	if to == b.ref() {
		b.arrived(n.seq, n.kind == refused)
		return true
	}
	if to == b.outboxRef() {
		b.answered(n.queue, n.seq, n.kind)
		return true
	}
	if to.node != b.self {
		if l := b.wayTo(to.node); l != nil {
			l.tellChannel(to, n)
		}
		return true
	}
	ch := b.channelOf(to)
	if ch == nil {
		return true
	}
	c := ch.conn
	switch n.kind {
	case deliver:
		return ch.deliver(n)
	case replied:
		ch.hearReply(n)
	case answer:
		if n.msg != nil && n.queue != nil && (ch.answered == nil || ch.asked.op != get || ch.askedOf != n.queue) {
			ch.send(b.now, n.queue, &command{op: requeue, ids: []uint64{n.id}}) // a move had it asked twice
		} else if then := ch.answered; then != nil {
			ch.answered = nil
			c.waiting--
			if n.err != nil && ch.asked.op != end && (b.config.Guests || ch.asked.op == consume) {
				ch.check(b.now, n.err)
			} else {
				ch.check(b.now, then(n))
			}
		}
	case confirmed, refused:
		ch.settled(n.queue, n.seq, n.kind == refused)
	}
	c.ready()
	return true
}

// channelOf is a channel of this node; nil: it is closed.
func (b *Broker) channelOf(r ref) *channel {
	c := b.conns[r.conn]
	if c == nil {
		return nil
	}
	if ch := c.channel(r.channel); ch != nil && !ch.closing && ch.life == r.life {
		return ch
	}
	return nil
}

// moved tells all channels that a queue has another master, none for now, or with
// gone that it is no more.
func (b *Broker) moved(now int64, q *queue, gone bool) {
	q.moves++
	b.sendOutbox(now, q)
	for _, id := range sorted(b.conns) {
		c := b.conns[id]
		if c == nil {
			continue
		}
		for _, number := range sorted(c.channels) {
			if ch := c.channels[number]; ch != nil && slices.Contains(ch.queues, q) {
				ch.moved(now, q, gone)
				if gone && b.config.Guests { // or a channel that lives long keeps every deleted queue, with its log
					ch.queues = without(ch.queues, func(other *queue) bool { return other == q })
				}
				c.ready()
			}
		}
	}
}

func (ch *channel) moved(now int64, q *queue, gone bool) {
	detach(ch.unacked.all(), q)
	for _, s := range ch.tx.settled {
		detach(s.done, q)
	}
	ch.late.lose(q)
	// What a queue that is no more had not confirmed counts as confirmed; what its old
	// master had not, as refused, unless the outbox has it for the new one.
	outgoing := q.outgoingOf(ch.ref())
	for i := range ch.pending.all() {
		if _, waits := slices.BinarySearch(outgoing, ch.oldestPending()+uint64(i)); !waits {
			ch.settledAt(i, q, !gone)
		}
	}
	b := ch.conn.broker
	serves := !gone && !q.isDisbanded()
	if !gone && !serves { // a leader that has not heard so would keep the consumers
		ch.send(now, q, &command{op: leave})
	}
	lives := serves && b.reachesLeader(q)
	for _, tag := range sorted(ch.consumers) {
		s := ch.consumers[tag]
		switch {
		case s.queue != q:
		case serves && q.isStream() && !lives && !b.present.has(q.leader) && !b.isOut(q): // it left as it was elected: another follows
		case lives && !s.endsAtFailover:
			again := s.asked
			if b.isStrict(q.settings.kind) || ch.answered != nil && ch.asked.op == end {
				again.op = reconsume // an answer would be taken for that to the client's next question
			}
			ch.send(now, q, &again)
		default:
			delete(ch.consumers, tag)
			if ch.conn.canCancel {
				ch.cancelled = append(ch.cancelled, tag) // after the answer to who has deleted the queue
				ch.note()
			}
		}
	}
	if ch.answered != nil && ch.askedOf == q {
		again := ch.asked
		switch {
		case !gone:
			ch.send(now, q, &again)
		case again.declares != nil:
			ch.answered = nil
			ch.conn.waiting--
			ch.putOff(func(now int64) { ch.check(now, ch.handle(now, again.declares, nil)) })
		default:
			b.notify(ch.ref(), &notice{kind: answer, err: noQueue(q.vhost, q.name)})
		}
	}
}
