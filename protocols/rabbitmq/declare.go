package rabbitmq

import (
	"fmt"
	"slices"
	"strings"

	"grapevine/protocols/amqp"
)

// Exchanges and queues are made and taken away.

// queue finds a queue that the connection may use; "" is the one that was declared
// last on the channel.
func (ch *channel) queue(name string) (*queue, *amqp.Error) {
	v := ch.conn.vhost
	if name == "" {
		if name = ch.lastQueue; name == "" {
			return nil, noneDeclared()
		}
	}
	q := v.queues[name]
	if q == nil {
		return nil, noQueue(v, name)
	}
	return q, ch.mayUse(q)
}

func noneDeclared() *amqp.Error {
	return amqp.Errorf(amqp.NotFound, "no queue was declared on this channel, and none is named")
}

// isOut says whether a queue is at a node that is down, and at no other.
func (b *Broker) isOut(q *queue) bool {
	return b.config.Guests && !q.isQuorum() && !b.present.has(q.leader) && b.membersThere(q) == 0
}

func (b *Broker) out(q *queue) *amqp.Error {
	return amqp.Errorf(amqp.NotFound, "home node '%s' of durable queue '%s' in vhost '%s' is down or inaccessible", b.config.Nodes[q.leader], q.name, q.vhost.name)
}

// mayUse says what is wrong if a queue is out, or another connection's alone.
func (ch *channel) mayUse(q *queue) *amqp.Error {
	if b := ch.conn.broker; b.isOut(q) {
		return b.out(q)
	}
	if q.exclusive && q.owner != ch.conn.ref() {
		return amqp.Errorf(amqp.ResourceLocked, "cannot obtain exclusive access to locked queue '%s' in vhost '%s': it is another connection's alone", q.name, q.vhost.name)
	}
	return nil
}

// inequivalent refuses a second declaration. Where both have a value, its form is
// RabbitMQ's: programs look for the two in it. Where one has none, RabbitMQ also tells
// the type of the other's.
func inequivalent(what, kind, name string, v *vhost, received, current any) *amqp.Error {
	quote := func(value any) string {
		if value == nil {
			return "none"
		}
		return fmt.Sprintf("'%v'", value)
	}
	return amqp.Errorf(amqp.PreconditionFailed, "inequivalent arg '%s' for %s '%s' in vhost '%s': received %s but current is %s",
		what, kind, name, v.name, quote(received), quote(current))
}

// reserved says whether only the broker may give a name.
func reserved(name string) bool { return strings.HasPrefix(name, "amq.") }

// oneLine drops line ends from a name that is declared, bound or deleted, as RabbitMQ does.
func oneLine(name string) string {
	if !strings.ContainsAny(name, "\r\n") {
		return name
	}
	return strings.NewReplacer("\r", "", "\n", "").Replace(name)
}

func (ch *channel) declareExchange(now int64, m *amqp.ExchangeDeclare) *amqp.Error {
	v := ch.conn.vhost
	m.Exchange = oneLine(m.Exchange)
	x := v.exchanges[m.Exchange]
	_, known := exchangeKinds[m.Type]
	const alternate = "alternate-exchange"
	switch {
	case !m.Passive && !known:
		return amqp.Errorf(amqp.CommandInvalid, "unknown exchange type '%s'", m.Type)
	case m.Exchange == "":
		return amqp.Errorf(amqp.AccessRefused, "the default exchange is always there, and cannot be declared")
	case m.Passive:
		if x == nil {
			return noExchange(v, m.Exchange)
		}
	case x == nil && reserved(m.Exchange):
		return amqp.Errorf(amqp.AccessRefused, "exchange name '%s' contains reserved prefix 'amq.*'", m.Exchange)
	case x == nil:
		if _, isText := m.Declared.Get(alternate).(string); m.Declared.Has(alternate) && !isText {
			return amqp.Errorf(amqp.PreconditionFailed, "alternate-exchange is no name of an exchange")
		}
		if len(v.exchanges) >= ch.conn.broker.config.Limits.MaxQueues {
			return amqp.Errorf(amqp.PreconditionFailed, "there are %d exchanges, and no more are allowed", len(v.exchanges))
		}
		made := *m
		ch.change(now, &exchangeMade{v.name, made}, func() *amqp.Error { return ch.declareExchange(now, &made) })
		return nil
	default:
		for _, a := range [...]struct {
			name              string
			received, current any
		}{{"type", m.Type, kindNames[x.kind]}, {"durable", m.Durable, x.durable}, {"auto_delete", m.AutoDelete, x.autoDelete}, {"internal", m.Internal, x.internal},
			{alternate, m.Declared.Get(alternate), x.declared.Get(alternate)}} {
			if !alike(a.received, a.current) {
				return inequivalent(a.name, "exchange", x.name, v, a.received, a.current)
			}
		}
	}
	asked := *m
	if b := ch.conn.broker; b.journal.syncs < x.safeFrom { // another client was first, and waits for the disk
		ch.change(now, &roundTrip{x.safeFrom}, func() *amqp.Error { return ch.declareExchange(b.now, &asked) })
		return nil
	}
	done := func(*notice) *amqp.Error {
		if !asked.NoWait {
			ch.conn.say(ch.number, &amqp.ExchangeDeclareOk{})
		}
		return nil
	}
	if q := x.goesWith(); q != nil && ch.conn.broker.config.Guests {
		ch.ask(now, q, command{op: end, declares: &asked}, done) // of no consumer: it is answered if the queue stays
		return nil
	}
	return done(nil)
}

// goesWith is an auto-delete queue that has to go before the exchange does; nil: it does not go so.
func (x *exchange) goesWith() *queue {
	if x.autoDelete && len(x.bindings) > 0 {
		if q := x.bindings[0].queue; q != nil && q.autoDelete {
			return q
		}
	}
	return nil
}

func (ch *channel) deleteExchange(now int64, m *amqp.ExchangeDelete) *amqp.Error {
	v := ch.conn.vhost
	name := oneLine(m.Exchange)
	x := v.exchanges[name]
	switch {
	case name == "" || reserved(name):
		return amqp.Errorf(amqp.AccessRefused, "deletion of system exchange '%s' in vhost '%s' not allowed", name, v.name)
	case x != nil && m.IfUnused && len(x.bindings) > 0:
		return amqp.Errorf(amqp.PreconditionFailed, "exchange '%s' in vhost '%s' in use: it has bindings", x.name, v.name)
	}
	done := func() *amqp.Error {
		if !m.NoWait {
			ch.conn.say(ch.number, &amqp.ExchangeDeleteOk{})
		}
		return nil
	}
	if x == nil && ch.conn.broker.isRemoving() {
		return ch.afterRemovals(now, done)
	}
	ch.change(now, &exchangeGone{v.name, name}, done)
	return nil
}

func (b *Broker) removeExchange(v *vhost, x *exchange) {
	delete(v.exchanges, x.name)
	b.removeBindings(v, func(other *binding) bool { return other.to == x })
}

// removeBindings takes bindings away.
func (b *Broker) removeBindings(v *vhost, which func(*binding) bool) {
	for _, name := range sorted(v.exchanges) {
		x := v.exchanges[name]
		if x == nil {
			continue
		}
		n := len(x.bindings)
		if x.bindings = slices.DeleteFunc(x.bindings, which); len(x.bindings) < n {
			x.chosen = nil
			b.tidy(v, x)
		}
	}
}

// tidy takes an exchange away that wants to go with its last binding. The journal has only
// the durable bindings, and so has to be told: who reads it cannot see which one was the last.
func (b *Broker) tidy(v *vhost, x *exchange) {
	if !x.autoDelete || len(x.bindings) > 0 || b.journal.isBeingRead() {
		return
	}
	if x.durable && b.disk != nil {
		b.journal.record(b.now, &exchangeGone{v.name, x.name})
	}
	b.removeExchange(v, x)
}

// change makes a change, and goes on when all nodes know it.
func (ch *channel) change(now int64, c change, then func() *amqp.Error) {
	ch.conn.waiting++
	ch.conn.broker.changeSafely(now, c, func() {
		if ch.conn.vhost == nil { // it has left meanwhile
			ch.conn.abandon(c)
			return
		}
		ch.conn.waiting--
		if !ch.closing {
			ch.check(now, then())
			if ch.conn.broker.changesMayWait() {
				ch.conn.ready() // it was another node, or the disk, that has let it go on
			}
		}
	})
}

// abandon deletes an exclusive queue that was made only after its connection had left.
func (c *conn) abandon(made change) {
	b := c.broker
	if m, ok := made.(*queueMade); ok {
		if q := b.vhosts[m.VHost].queues[m.Queue]; q != nil && q.exclusive && q.owner == c.ref() {
			b.deleteQueue(b.now, q)
		}
	}
}

func (ch *channel) declareQueue(now int64, m *amqp.QueueDeclare) *amqp.Error {
	m.Queue = oneLine(m.Queue)
	if isReplyTo(m.Queue) {
		return ch.declareReplyTo(m)
	}
	asked := *m
	return ch.declareAs(now, m.Queue, &asked)
}

// declareAs answers for the queue of a name, which may be made up, or makes one. So it does if the
// queue was made, and is gone again with its node.
func (ch *channel) declareAs(now int64, name string, m *amqp.QueueDeclare) *amqp.Error {
	v := ch.conn.vhost
	q := v.queues[name]
	if e := ch.expiring; q == nil && e.name != "" && now >= e.from {
		return ch.answerDeclare(m, &amqp.QueueDeclareOk{Queue: e.name})
	}
	if q == nil && !m.Passive {
		return ch.makeQueue(now, m)
	}
	if q == nil {
		return noQueue(v, m.Queue)
	}
	if err := ch.mayUse(q); err != nil {
		return err
	}
	if !m.Passive {
		if err := q.otherThan(m); err != nil {
			return err
		}
	}
	if now < q.unsureUntil || ch.conn.broker.journal.syncs < q.safeFrom { // another client was first, and may still wait for its answer
		ch.declareAfter(now, &roundTrip{q.safeFrom}, name, m)
		return nil
	}
	if m.NoWait {
		return ch.answerDeclare(m, &amqp.QueueDeclareOk{Queue: q.name})
	}
	ch.ask(now, q, command{op: look, declares: m}, func(n *notice) *amqp.Error {
		consumers := n.consumers
		if ch.conn.broker.config.Guests && q.isQuorum() && q.settings.singleActive {
			consumers = min(consumers, 1)
		}
		return ch.answerDeclare(m, &amqp.QueueDeclareOk{Queue: q.name, Messages: uint32(n.messages), Consumers: uint32(consumers)})
	})
	return nil
}

func (ch *channel) answerDeclare(m *amqp.QueueDeclare, ok *amqp.QueueDeclareOk) *amqp.Error {
	ch.lastQueue, ch.expiring = ok.Queue, expiring{}
	if !m.NoWait {
		ch.conn.say(ch.number, ok)
	}
	return nil
}

func (ch *channel) makeQueue(now int64, m *amqp.QueueDeclare) *amqp.Error {
	v, b := ch.conn.vhost, ch.conn.broker
	s, bad := readSettings(m.Declared)
	switch {
	case bad != nil:
		return bad.of(m.Queue, v.name)
	case reserved(m.Queue):
		return amqp.Errorf(amqp.AccessRefused, "queue name '%s' contains reserved prefix 'amq.*'", m.Queue)
	case s.kind != "classic" && notOfReplicated(m) != "":
		return amqp.Errorf(amqp.PreconditionFailed, "invalid property '%s' for queue '%s' in vhost '%s': a %s queue cannot have it", notOfReplicated(m), m.Queue, v.name, s.kind)
	case s.kind != "classic" && m.Queue == "":
		return amqp.Errorf(amqp.PreconditionFailed, "a %s queue has a name of its own", s.kind)
	case len(v.queues) >= b.config.Limits.MaxQueues:
		return amqp.Errorf(amqp.PreconditionFailed, "there are %d queues, and no more are allowed", len(v.queues))
	}
	made := &queueMade{VHost: v.name, Leader: uint8(b.place(s.place, m.Exclusive)), QueueDeclare: *m}
	if !b.canForm(made) {
		return amqp.Errorf(amqp.InternalError, "Cannot declare a queue '%s' in vhost '%s': most nodes of a %s queue have to run, and this one reaches too few", m.Queue, v.name, s.kind)
	}
	if made.Queue == "" {
		made.Queue = b.madeUp("gen")
	}
	if m.Exclusive {
		made.Owner, made.OwnerNode = uint64(ch.conn.id), uint8(b.self)
	}
	b.makeApart(made, &s)
	ch.noteExpiring(now, made.Queue, m.Declared)
	ch.declareAfter(now, made, made.Queue, m)
	return nil
}

// declareAfter answers for a queue when all nodes have made a change, and so know of it.
func (ch *channel) declareAfter(now int64, c change, name string, m *amqp.QueueDeclare) {
	ch.change(now, c, func() *amqp.Error {
		if q := ch.conn.vhost.queues[name]; q != nil {
			q.unsureUntil = 0
			if _, isNew := c.(*queueMade); isNew && ch.conn.broker.failedToForm(q) {
				ch.declareAfter(ch.conn.broker.now, &queueGone{q.number}, name, m)
				return nil
			}
		}
		if m.NoWait { // no answer sets the connection going again
			ch.conn.ready()
		}
		return ch.declareAs(ch.conn.broker.now, name, m)
	})
}

// notOfReplicated names a property that quorum queues and streams cannot have; "" if there
// is none.
func notOfReplicated(m *amqp.QueueDeclare) string {
	switch {
	case m.AutoDelete:
		return "auto-delete"
	case m.Exclusive:
		return "exclusive-owner"
	case !m.Durable:
		return "non-durable"
	}
	return ""
}

// otherThan says in what a second declaration does not agree with the first.
func (q *queue) otherThan(m *amqp.QueueDeclare) *amqp.Error {
	switch {
	case q.exclusive != m.Exclusive:
		return amqp.Errorf(amqp.ResourceLocked, "cannot obtain exclusive access to locked queue '%s' in vhost '%s': it was declared otherwise, exclusive or not", q.name, q.vhost.name)
	case q.durable != m.Durable && !q.exclusive: // which never outlasts its connection
		return inequivalent("durable", "queue", q.name, q.vhost, m.Durable, q.durable)
	case q.autoDelete != m.AutoDelete:
		return inequivalent("auto_delete", "queue", q.name, q.vhost, m.AutoDelete, q.autoDelete)
	}
	if what := q.differs(m.Declared); what != "" {
		return inequivalent(what, "queue", q.name, q.vhost, m.Declared.Get(what), q.declared.Get(what))
	}
	return nil
}

func (ch *channel) purge(now int64, m *amqp.QueuePurge) *amqp.Error {
	q, err := ch.queue(m.Queue)
	if err != nil {
		return err
	}
	if q.isStream() {
		return q.cannot("queue.purge")
	}
	ch.ask(now, q, command{op: purge}, func(n *notice) *amqp.Error {
		if !m.NoWait {
			ch.conn.say(ch.number, &amqp.QueuePurgeOk{Messages: uint32(n.messages)})
		}
		return nil
	})
	return nil
}

func (ch *channel) deleteQueue(now int64, m *amqp.QueueDelete) *amqp.Error {
	done := func(messages int) *amqp.Error {
		if !m.NoWait {
			ch.conn.say(ch.number, &amqp.QueueDeleteOk{QueuePurgeOk: amqp.QueuePurgeOk{Messages: uint32(messages)}})
		}
		return nil
	}
	if m.Queue == "" && ch.lastQueue == "" {
		return noneDeclared()
	}
	q, err := ch.queue(oneLine(m.Queue))
	switch {
	case err == nil:
	case q == nil && err.Code == amqp.NotFound:
		if ch.conn.broker.failed != nil { // on a full disk the client may have more to delete
			return done(0)
		}
		return ch.afterRemovals(now, func() *amqp.Error { return done(0) })
	default:
		return err
	}
	if q.isQuorum() && (m.IfUnused || m.IfEmpty) {
		return amqp.Errorf(amqp.NotImplemented, "queue '%s' in vhost '%s' is a quorum queue, which knows neither if-unused nor if-empty", q.name, q.vhost.name)
	}
	hasWaited := false
	ch.ask(now, q, command{op: look, declares: m}, func(n *notice) *amqp.Error {
		switch {
		case q.isStream(): // which heeds neither, and counts nothing
			n.messages = 0
		case m.IfUnused && n.consumers > 0:
			return amqp.Errorf(amqp.PreconditionFailed, "queue '%s' in vhost '%s' in use: it has consumers", q.name, q.vhost.name)
		case m.IfEmpty && n.messages > 0:
			return amqp.Errorf(amqp.PreconditionFailed, "queue '%s' in vhost '%s' not empty", q.name, q.vhost.name)
		}
		messages := n.messages
		remove := func(now int64) { ch.change(now, &queueGone{q.number}, func() *amqp.Error { return done(messages) }) }
		if hasWaited {
			ch.putOff(remove)
		} else {
			remove(now)
		}
		return nil
	})
	hasWaited = true
	return nil
}

// deleteQueue takes a queue away that nobody needs any more.
func (b *Broker) deleteQueue(now int64, q *queue) { b.change(now, &queueGone{q.number}, nil) }

// unneeded deletes a queue that has expired, or an auto-delete one that has lost its last consumer.
func (b *Broker) unneeded(p *process) {
	if q := p.queue; q.settings.expires < 0 || !b.isBeingDeclared(q) {
		b.deleteQueue(b.now, q)
	}
}

// isGoing says whether this node has proposed to take a queue away, and waits for that.
func (b *Broker) isGoing(q *queue) bool {
	return slices.ContainsFunc(sorted(b.proposals), func(token uint64) bool {
		gone, isGone := b.proposals[token].change.(*queueGone)
		return isGone && gone.Number == q.number
	})
}

func noExchange(v *vhost, name string) *amqp.Error {
	return amqp.Errorf(amqp.NotFound, "no exchange '%s' in vhost '%s'", name, v.name)
}

func noQueue(v *vhost, name string) *amqp.Error {
	return amqp.Errorf(amqp.NotFound, "no queue '%s' in vhost '%s'", name, v.name)
}
