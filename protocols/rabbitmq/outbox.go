package rabbitmq

import (
	"cmp"
	"slices"

	"grapevine/protocols/amqp"
)

// Messages that outlast their queue's leader. The node at which one is published keeps it, in
// memory, until the queue has confirmed it, whether the publisher wants a confirm or not. It sends
// what is left to each new leader. That one may have some of it from the leader before, and knows
// it by its origin. If no mirror can be promoted, what is left is refused.
//
// RabbitMQ's channels do so for quorum queues. For mirrored ones they send each message to all
// mirrors at once, which comes to the same.

// origin tells a message from all others in its queue. It is zero for one that came from no outbox.
type origin struct {
	node   uint8
	number uint64 // in that node's outbox; they go up, also over its lives
	oldest uint64 // that was there when it was sent: none before it will come again
}

func (o origin) posted() bool { return o.number != 0 }

// arguments are an origin's part of a record; a zero one has none.
func (o *origin) arguments(see func(string, any)) {
	if o.posted() {
		see("origin-node", &o.node)
		see("origin-number", &o.number)
		see("origin-oldest", &o.oldest)
	}
}

// outgoing is a message in an outbox.
type outgoing struct {
	number uint64
	msg    *message
	from   ref
	seq    uint64
}

// outboxRef is where the broker hears what became of outgoing messages, by their numbers.
func (b *Broker) outboxRef() ref { return ref{node: b.self, channel: 1} }

// needsOutbox says whether a queue may get another leader while this node lives on. A quorum queue
// that has one member may still be without a leader when dead letters come, or not have told the cluster yet.
func (b *Broker) needsOutbox(q *queue) bool {
	if q.hasLog() {
		return len(q.mirrors) > 0 || b.isStrict(q.settings.kind) && (len(b.nodes) > 1 || !q.process.leading)
	}
	return len(q.mirrors) > 0 && q.leader != b.self
}

// post sends a message by the outbox.
func (b *Broker) post(now int64, q *queue, c *command) {
	b.posted++
	o := outgoing{b.posted, c.msg, c.from, c.seq}
	q.outbox.push(o)
	b.used += o.msg.size()
	b.sendOutgoing(now, q, o, false)
}

func (b *Broker) sendOutgoing(now int64, q *queue, o outgoing, again bool) {
	b.send(now, q, &command{op: publish, from: b.outboxRef(), seq: o.number, msg: o.msg, again: again,
		origin: origin{uint8(b.self), o.number, q.outbox.all()[0].number}})
}

// sendOutbox sends all that a queue has not confirmed again, or drops it if the queue is no more.
func (b *Broker) sendOutbox(now int64, q *queue) {
	for _, o := range slices.Clone(q.outbox.all()) {
		if b.queues[q.number] == q {
			// Who knows what the old master had delivered. A quorum queue's next leader does.
			b.sendOutgoing(now, q, o, b.config.Guests && !q.hasLog())
		} else {
			b.free(q.outbox.next().msg.size())
		}
	}
}

// sendOutboxes does so for a node that has learned from another who leads the quorum queues.
func (b *Broker) sendOutboxes(now int64) {
	for _, number := range sorted(b.queues) {
		if q := b.queues[number]; q != nil && q.hasLog() {
			b.sendOutbox(now, q)
		}
	}
}

// answered takes a message out of the outbox, and tells its publisher what the queue has said.
func (b *Broker) answered(q *queue, number uint64, kind noticeKind) {
	if q == nil {
		return
	}
	i, found := slices.BinarySearchFunc(q.outbox.all(), number, func(o outgoing, n uint64) int { return cmp.Compare(o.number, n) })
	if !found {
		return // it was sent twice
	}
	o := q.outbox.all()[i]
	q.outbox.cut(i, i+1)
	if b.free(o.msg.size()); o.seq != 0 {
		b.notice = notice{kind: kind, queue: q, seq: o.seq}
		b.notify(o.from, &b.notice)
	}
}

// outgoingOf are a channel's numbers for its messages in the outbox, in order.
func (q *queue) outgoingOf(channel ref) (seqs []uint64) {
	for _, o := range q.outbox.all() {
		if o.from == channel {
			seqs = append(seqs, o.seq)
		}
	}
	return seqs
}

// Outbox returns the bodies of the messages that this node keeps until a queue confirms them:
// those for the named queue, and the dead letters that this one sends at least once.
func (b *Broker) Outbox(vhost, name string) (bodies [][]byte) {
	v := b.vhosts[vhost]
	if v == nil || v.queues[name] == nil {
		return nil
	}
	q := v.queues[name]
	for _, o := range q.outbox.all() {
		bodies = append(bodies, o.msg.Body)
	}
	if q.process != nil {
		for _, e := range q.process.leaving.all() {
			bodies = append(bodies, e.msg.Body)
		}
	}
	return bodies
}

// received are the entries of a queue, gone ones too, that an outbox may send again: by node, and
// then by number. Mirrors and members have them as the leader does.
type received []line[*entry]

// find returns the entries from an origin's node, and its place among them.
func (a *received) find(o origin) (from *line[*entry], at int, found bool) {
	for len(*a) <= int(o.node) {
		*a = append(*a, line[*entry]{})
	}
	from = &(*a)[o.node]
	if n := from.len(); n == 0 || from.all()[n-1].origin.number < o.number { // as nearly always
		return from, n, false
	}
	at, found = slices.BinarySearchFunc(from.all(), o.number, func(e *entry, n uint64) int { return cmp.Compare(e.origin.number, n) })
	return from, at, found
}

// of is the entry that has come from an origin; nil: none has.
func (a *received) of(o origin) *entry {
	if o.posted() {
		if from, at, found := a.find(o); found {
			return from.all()[at]
		}
	}
	return nil
}

// isOvertaken says whether a message that has waited for a change has left its outbox since. A briefing
// may set its node's version back: the message is then sent again, and that copy does not wait.
func (b *Broker) isOvertaken(m amqp.Method) bool {
	p, ok := m.(*wirePublish)
	if !ok || !p.Origin.posted() || b.led(p.Queue) == nil {
		return false
	}
	from, _, _ := b.led(p.Queue).process.received.find(p.Origin)
	return from.len() > 0 && from.all()[from.len()-1].origin.oldest > p.Origin.number
}

// add remembers an entry, and forgets those that its node has heard of.
func (a *received) add(e *entry) {
	if !e.origin.posted() {
		return
	}
	from, at, found := a.find(e.origin)
	if found {
		from.all()[at] = e
	} else {
		from.insert(at, e)
	}
	for from.len() > 0 && from.all()[0].origin.number < e.origin.oldest {
		from.drop(1)
	}
}

// keptBytes is the size up to which strip leaves a message whole: a copy would save little.
const keptBytes = 1 << 10

// strip lets go of the content of an entry that has left the queue. The entry is remembered until
// the next one comes from its node, which may be never.
func (a *received) strip(e *entry) {
	if e.msg.size() > keptBytes && a.of(e.origin) == e {
		bare := *e
		bare.msg = &message{exchange: e.msg.exchange, keys: slices.Clone(e.msg.keys)}
		from, at, _ := a.find(e.origin)
		from.all()[at] = &bare
	}
}

// remove forgets that an entry has come.
func (a *received) remove(e *entry) {
	if e.origin.posted() {
		if from, at, found := a.find(e.origin); found {
			from.cut(at, at+1)
		}
	}
}
