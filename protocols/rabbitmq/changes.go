package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// What is declared changes by the records below. They are AMQP methods of a class
// that only brokers know: so they are written to the disk and sent to other nodes.

// ownClass is the class of what brokers say to themselves and to one another.
const ownClass amqp.ID = 300 << 16

// change is a record that changes exchanges, queues or bindings. It may come a
// second time, and then changes nothing.
type change interface {
	amqp.Method
	apply(b *Broker, now int64)
	// durable says whether it is to outlast the broker.
	durable(b *Broker) bool
}

type exchangeMade struct {
	VHost string
	amqp.ExchangeDeclare
}

func (*exchangeMade) ID() amqp.ID { return ownClass | 1 }
func (m *exchangeMade) Arguments(see func(string, any)) {
	see("vhost", &m.VHost)
	m.ExchangeDeclare.Arguments(see)
}
func (m *exchangeMade) durable(*Broker) bool { return m.Durable }
func (m *exchangeMade) apply(b *Broker, now int64) {
	if v := b.vhosts[m.VHost]; v != nil && v.exchanges[m.Exchange] == nil {
		v.exchanges[m.Exchange] = &exchange{name: m.Exchange, kind: exchangeKinds[m.Type], durable: m.Durable, autoDelete: m.AutoDelete, internal: m.Internal, declared: m.Declared,
			safeFrom: b.syncFor(m)}
	}
}

type exchangeGone struct{ VHost, Exchange string }

func (*exchangeGone) ID() amqp.ID { return ownClass | 2 }
func (m *exchangeGone) Arguments(see func(string, any)) {
	see("vhost", &m.VHost)
	see("exchange", &m.Exchange)
}
func (m *exchangeGone) find(b *Broker) *exchange {
	if v := b.vhosts[m.VHost]; v != nil {
		return v.exchanges[m.Exchange]
	}
	return nil
}
func (m *exchangeGone) durable(b *Broker) bool {
	x := m.find(b)
	return x != nil && x.durable
}
func (m *exchangeGone) apply(b *Broker, now int64) {
	if x := m.find(b); x != nil {
		b.noteRemoval(m)
		b.removeExchange(b.vhosts[m.VHost], x)
	}
}

// queueMade makes a queue, or says where it is now.
type queueMade struct {
	VHost  string
	Number uint64 // no other queue on this side of a partition has or had it; 0: the next one
	amqp.QueueDeclare
	Owner     uint64 // connection of an exclusive one
	OwnerNode uint8
	Leader    uint8           // the node of its master
	Mirrors   amqp.LongString // an octet for each, the oldest first
	Synced    uint64          // nodeSet
}

func (*queueMade) ID() amqp.ID { return ownClass | 3 }
func (m *queueMade) Arguments(see func(string, any)) {
	see("vhost", &m.VHost)
	see("number", &m.Number)
	m.QueueDeclare.Arguments(see)
	see("owner", &m.Owner)
	see("owner-node", &m.OwnerNode)
	see("leader", &m.Leader)
	see("mirrors", &m.Mirrors)
	see("synced", &m.Synced)
}
func (m *queueMade) durable(*Broker) bool { return m.Durable && !m.Exclusive }
func (m *queueMade) apply(b *Broker, now int64) {
	v := b.vhosts[m.VHost]
	isNone := func(node byte) bool { return int(node) >= len(b.nodes) }
	if v == nil || isNone(m.Leader) || isNone(m.OwnerNode) || slices.ContainsFunc([]byte(m.Mirrors), isNone) {
		return // the cluster is another one than it was
	}
	q := v.queues[m.Queue]
	isNew := q == nil
	if isNew {
		if old := b.queues[m.Number]; b.safeHandover && old != nil { // the senior node has never heard of it
			b.discard(now, old)
		}
		q = &queue{number: m.Number, vhost: v, name: m.Queue, durable: m.Durable, autoDelete: m.AutoDelete, exclusive: m.Exclusive,
			owner: ref{node: int(m.OwnerNode), conn: Conn(m.Owner)}, declared: m.Declared, safeFrom: b.syncFor(m)}
		b.govern(q)
		if b.standing == running && (b.running != only(b.self) || b.waitsForDisk() && m.durable(b)) {
			q.unsureUntil = now + 2*b.config.TickMicros // who has not heard of it by then was given up, and knows that
		}
		q.alone[0] = q
		v.queues[q.name] = q
		b.queues[q.number] = q
		b.lastQueue = max(b.lastQueue, q.number)
	} else if q.number != m.Number {
		return // somebody else was first
	} else if b.isLedApart(q) {
		return // who briefs this node may not have heard of that leader, which says so only once
	}
	q.leader, q.synced, q.mirrors = int(m.Leader), nodeSet(m.Synced), nil
	for _, node := range []byte(m.Mirrors) {
		q.mirrors = append(q.mirrors, int(node))
	}
	if isNew && q.hasLog() && m.Mirrors == "" && (q.isQuorum() || m.Synced == 0) { // see convertStreams
		q.mirrors = b.otherMembers(q.leader, &q.settings, anyNode)
	}
	if isNew && q.hasLog() && m.Synced == 0 {
		q.unled = b.config.Guests && b.standing == running && len(q.mirrors) > 0
	}
	if isNew {
		b.takeBack(now, q)
		b.compareSoon(now, q)
	}
	b.settleIn(now, q)
	if !isNew {
		b.firstLed(q) // a briefing tells who leads
	}
	if isNew && b.standing == running && q.synced == 0 {
		q.synced = only(q.leader)
		if b.addMirrors(now, q); q.leader == b.self && !q.hasLog() {
			for _, node := range q.mirrors {
				q.process.founders |= only(node)
			}
		}
	}
}

// roundTrip changes nothing. When all have made it, they know all that its proposer knew.
type roundTrip struct {
	safeFrom uint64 // the sync that its proposer waits for; it is not sent
}

func (*roundTrip) ID() amqp.ID                 { return ownClass | 11 }
func (*roundTrip) Arguments(func(string, any)) {}
func (*roundTrip) durable(*Broker) bool        { return false }
func (*roundTrip) apply(*Broker, int64)        {}

type queueGone struct{ Number uint64 }

func (*queueGone) ID() amqp.ID                       { return ownClass | 4 }
func (m *queueGone) Arguments(see func(string, any)) { see("number", &m.Number) }
func (m *queueGone) durable(b *Broker) bool {
	q := b.queues[m.Number]
	return q != nil && q.durable && !q.exclusive
}

func (m *queueGone) apply(b *Broker, now int64) {
	if q := b.queues[m.Number]; q != nil && q.hasLog() {
		b.deleted = true
	}
	m.remove(b, now)
}

// remove takes the queue away, with its messages and bindings. Its consumers are told.
func (m *queueGone) remove(b *Broker, now int64) {
	q := b.queues[m.Number]
	if q == nil {
		return
	}
	if b.failed == nil { // otherwise nobody waits for it
		b.noteRemoval(m)
	}
	delete(b.queues, q.number)
	delete(q.vhost.queues, q.name)
	b.removeBindings(q.vhost, func(other *binding) bool { return other.queue == q })
	b.processes = slices.DeleteFunc(b.processes, func(p *process) bool { return p.queue == q })
	if q.leader == b.self {
		q.process.close()
	} else if q.process != nil {
		for _, e := range q.process.entries() {
			b.forget(q, e)
		}
	}
	if q.quorum != nil {
		b.joined = without(b.joined, func(other *queue) bool { return other == q })
		q.quorum.dropUndecided()
		if b.isStrict(q.settings.kind) {
			b.journal.live -= q.quorum.bytes
		}
	}
	b.compareSoon(now, q)
	b.firstLed(q)
	b.moved(now, q, true)
}

// bindingMade binds, or with Gone unbinds.
type bindingMade struct {
	VHost, From, To string
	ToExchange      bool
	Gone            bool
	Key             string
	Match           amqp.Table
}

func (*bindingMade) ID() amqp.ID { return ownClass | 5 }
func (m *bindingMade) Arguments(see func(string, any)) {
	see("vhost", &m.VHost)
	see("from", &m.From)
	see("to", &m.To)
	see("to-exchange", &m.ToExchange)
	see("gone", &m.Gone)
	see("key", &m.Key)
	see("match", &m.Match)
}

// find returns the binding with both its ends; nil: one of them is no more.
func (m *bindingMade) find(b *Broker) *binding {
	v := b.vhosts[m.VHost]
	if v == nil {
		return nil
	}
	n := &binding{from: v.exchanges[m.From], key: m.Key, match: m.Match}
	if m.ToExchange {
		n.to = v.exchanges[m.To]
	} else {
		n.queue = v.queues[m.To]
	}
	if n.from == nil || n.to == nil && n.queue == nil {
		return nil
	}
	return n
}
func (m *bindingMade) durable(b *Broker) bool {
	n := m.find(b)
	return n != nil && n.from.durable && (n.to != nil && n.to.durable || n.queue != nil && n.queue.durable && !n.queue.exclusive)
}
func (m *bindingMade) apply(b *Broker, now int64) {
	n := m.find(b)
	switch {
	case n == nil:
	case !m.Gone:
		n.safeFrom = b.syncFor(m)
		n.bind()
	case n.unbind():
		b.noteRemoval(m)
		b.tidy(b.vhosts[m.VHost], n.from)
	}
}

// eachChange visits the changes that make all that is declared now: policies, exchanges,
// queues, and then bindings.
func (b *Broker) eachChange(visit func(change)) {
	for _, name := range sorted(b.vhosts) {
		v := b.vhosts[name]
		for _, p := range v.policies {
			visit(p.made(v))
		}
		for _, name := range sorted(v.exchanges) {
			if x := v.exchanges[name]; name != "" && !reserved(name) {
				visit(&exchangeMade{v.name, amqp.ExchangeDeclare{Exchange: name, Type: kindNames[x.kind], Durable: x.durable, AutoDelete: x.autoDelete, Internal: x.internal, Declared: x.declared}})
			}
		}
		for _, name := range sorted(v.queues) {
			visit(v.queues[name].made())
		}
		for _, name := range sorted(v.exchanges) {
			for _, other := range v.exchanges[name].bindings {
				m := &bindingMade{VHost: v.name, From: name, Key: other.key, Match: other.match}
				if other.to != nil {
					m.To, m.ToExchange = other.to.name, true
				} else {
					m.To = other.queue.name
				}
				visit(m)
			}
		}
	}
}
