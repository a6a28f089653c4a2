package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// Copies of a queue at other nodes, as RabbitMQ had them up to 3.x: a master has
// the queue, and mirrors do what it does. What the journal writes down of a queue
// is what its mirrors are sent, and a mirror does with it what a restart does with
// the journal. So it can become the master at any time.
//
// A mirror that comes later begins empty and is sent what is new. It is
// synchronised when the master has nothing left that is older, or when somebody
// has asked for that to be sent, too. When another mirror is promoted, it keeps
// what both have from the old master.

// follower is a mirror, as its master sees it.
type follower struct {
	upTo    uint64 // of entries up to that one, some are missing there
	missing int    // so many
}

// unconfirmed is a message whose publisher waits.
type unconfirmed struct {
	to    ref
	seq   uint64
	waits nodeSet // for whom
}

// follow is what a mirror says to its master: from now on it wants to hear
// everything. It tells what it has.
type follow struct {
	Queue, Version uint64 // Version: of the changes that its sender knows
	IDs            amqp.LongString
}

func (*follow) ID() amqp.ID     { return ownClass | 70 }
func (m *follow) since() uint64 { return m.Version }
func (m *follow) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("version", &m.Version)
	see("ids", &m.IDs)
}

// keep is the answer: which entries still count. The others are thrown away.
type keep struct{ follow }

func (*keep) ID() amqp.ID { return ownClass | 71 }

// since is 0: if a keep waited for a change, the entries behind it would overtake it and be thrown away.
func (*keep) since() uint64 { return 0 }

// held says that a mirror has entries, as safely as they are to be.
type held struct{ follow }

func (*held) ID() amqp.ID { return ownClass | 72 }

// whole comes after all that was missing, and goes back when it is there.
type whole struct{ Queue uint64 }

func (*whole) ID() amqp.ID                       { return ownClass | 73 }
func (m *whole) Arguments(see func(string, any)) { see("queue", &m.Queue) }

// mirrorSynced says that a mirror has all that its queue has.
type mirrorSynced struct {
	Queue uint64
	Node  uint8
}

func (*mirrorSynced) ID() amqp.ID { return ownClass | 6 }
func (m *mirrorSynced) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("node", &m.Node)
}
func (m *mirrorSynced) durable(*Broker) bool { return true }
func (m *mirrorSynced) apply(b *Broker, now int64) {
	if q := b.queues[m.Queue]; q != nil && slices.Contains(q.mirrors, int(m.Node)) && !q.synced.has(int(m.Node)) {
		q.synced |= only(int(m.Node))
		b.tell(Event{Kind: Synchronised, Queue: q.name, Node: int(m.Node)})
	}
}

// follow asks the master for everything, if this node has a mirror.
func (b *Broker) follow(q *queue) {
	if b.standing != running || q.hasLog() || !slices.Contains(q.mirrors, b.self) {
		return
	}
	if l := b.wayTo(q.leader); l != nil {
		var ids []uint64
		for _, e := range q.process.entries() {
			ids = append(ids, e.id)
		}
		l.say(&follow{q.number, b.version, packIDs(ids)})
	}
}

func (b *Broker) followAll() {
	for _, number := range sorted(b.queues) {
		b.follow(b.queues[number])
	}
}

// hearMirrored takes what masters and mirrors say to each other. If it was said on the other side of
// a partition, its number may be that of a quorum queue here.
func (b *Broker) hearMirrored(now int64, l *link, m amqp.Method, msg *amqp.Message) {
	switch m := m.(type) {
	case *follow:
		if q := b.led(m.Queue); q != nil && !q.hasLog() && slices.Contains(q.mirrors, l.node) { // it may have left since
			b.accompany(now, l, q, unpackIDs(m.IDs))
		} else if q := b.queues[m.Queue]; q != nil && q.leader != b.self {
			q.missed.followers |= only(l.node)
		}
	case *reminder:
		if q := b.mirrored(m.Queue, l); q != nil {
			b.follow(q)
		}
	case *keep:
		if q := b.mirrored(m.Queue, l); q != nil {
			b.throwAway(now, q, unpackIDs(m.IDs))
			q.process.follows = true
		}
	case *entryStored:
		if q := b.mirrored(m.Queue, l); q != nil {
			b.dropStale(q, m.Number, msg)
			e := b.restore(now, m, msg)
			if e != nil && e.kept {
				b.journal.copy(l.record, q, e)
			} else if e == nil && m.Origin.posted() {
				e = q.process.find(m.Number) // a new master may have it to confirm
			}
			if e != nil && e.kept {
				b.journal.await(now, confirmation{queue: q, id: e.id})
			} else if e != nil {
				b.have(q, e.id)
			}
		}
	case *entriesMarked:
		if b.mirrored(m.Queue, l) != nil {
			if m.Kept && b.disk != nil {
				b.journal.record(now, m)
			}
			b.replay(now, m, nil)
		}
	case *held:
		if q := b.led(m.Queue); q != nil {
			for _, id := range unpackIDs(m.IDs) {
				b.safe(q, id, l.node)
			}
		}
	case *whole:
		if b.mirrored(m.Queue, l) != nil {
			l.say(m)
		} else if q := b.led(m.Queue); q != nil && !q.hasLog() && q.process.followers[l.node] != nil { // or it is a former master's
			b.change(now, &mirrorSynced{m.Queue, uint8(l.node)}, nil)
		}
	}
}

// led is a queue whose master is here; nil: it is not.
func (b *Broker) led(number uint64) *queue {
	if q := b.queues[number]; q != nil && q.leader == b.self {
		return q
	}
	return nil
}

// mirrored is a queue that this node has a mirror of, and whose master is at l.
func (b *Broker) mirrored(number uint64, l *link) *queue {
	if q := b.queues[number]; q != nil && !q.hasLog() && q.leader == l.node && slices.Contains(q.mirrors, b.self) {
		return q
	}
	return nil
}

// wasSent says whether a mirror has been sent an entry; f is nil before it follows.
func (f *follower) wasSent(e *entry) bool { return f != nil && (f.missing == 0 || e.id > f.upTo) }

// accompany answers a mirror's follow. The mirror keeps the entries that both have from the same
// former master. It also keeps all that this master has sent it, listed in has or not: their
// publishers may have been confirmed already.
func (b *Broker) accompany(now int64, l *link, q *queue, has []uint64) {
	p := q.process
	f := p.followers[l.node]
	var counts []uint64
	all := p.entries()
	older := len(all) // than the first that counts
	for i, e := range all {
		_, found := slices.BinarySearch(has, e.id)
		if found && p.fellows.has(l.node) && e.id <= p.inherited || f.wasSent(e) {
			counts, older = append(counts, e.id), min(older, i)
		}
	}
	l.say(&keep{follow{q.number, b.version, packIDs(counts)}})
	for _, id := range sorted(p.unconfirmed) {
		if f == nil && !p.has(id) { // it has come and gone before the mirror followed
			b.safe(q, id, l.node)
		}
	}
	if f == nil || f.missing == 0 { // otherwise it lacks the same as before
		f = &follower{p.lastID, len(all)}
		p.followers[l.node] = f
	}
	switch {
	case (q.synced | p.founders).has(l.node) || older == 0 || q.policy.SyncAutomatically:
		b.complete(q, l.node)
	case older < f.missing: // what is newer than its oldest it is to have without a gap
		l.sayEntries(q, all[older:f.missing])
		f.upTo, f.missing = all[older-1].id, older
	}
}

// complete sends a mirror what it lacks.
func (b *Broker) complete(q *queue, node int) {
	p, l := q.process, b.linkTo(node)
	f := p.followers[node]
	if f == nil || l == nil {
		return
	}
	l.sayEntries(q, slices.DeleteFunc(p.entries(), func(e *entry) bool { return e.id > f.upTo }))
	f.upTo, f.missing = 0, 0
	l.say(&whole{q.number})
}

func (l *link) sayEntries(q *queue, entries []*entry) {
	for _, e := range entries {
		r := stored(q, e)
		l.sayMessage(&r, &e.msg.Message)
	}
}

// Synchronise sends all mirrors of a queue what they lack, as rabbitmqctl
// sync_queue does. It returns false if the queue's master is not here or has stopped,
// and for a quorum queue or a stream, which have no mirrors.
func (b *Broker) Synchronise(now int64, vhost, name string) bool {
	v := b.vhosts[vhost]
	if b.standing == stopped || v == nil || v.queues[name] == nil || v.queues[name].leader != b.self || v.queues[name].hasLog() {
		return false
	}
	q := v.queues[name]
	for _, node := range q.mirrors {
		if !q.synced.has(node) {
			b.complete(q, node)
		}
	}
	b.settle(now)
	return true
}

// throwAway forgets what the master does not have.
func (b *Broker) throwAway(now int64, q *queue, counts []uint64) {
	dropped := 0
	for _, e := range q.process.entries() {
		if _, found := slices.BinarySearch(counts, e.id); !found {
			q.process.remove(e)
			q.process.received.remove(e)
			b.forget(q, e)
			dropped++
		}
	}
	if dropped > 0 {
		b.tell(Event{Kind: Emptied, Queue: q.name, Node: b.self, Count: dropped})
	}
}

// dropStale forgets an entry for whose id the master has another message. The mirror has then
// missed a short-lived master in between, which gave the id out again.
func (b *Broker) dropStale(q *queue, id uint64, m *amqp.Message) {
	p := q.process
	if id > p.lastID {
		return
	}
	if e := p.find(id); e != nil && (string(e.msg.Body) != string(m.Body) || string(e.msg.Properties) != string(m.Properties)) {
		p.remove(e)
		p.received.remove(e)
		b.forget(q, e)
	}
}

// safe hears that a node has an entry.
func (b *Broker) safe(q *queue, id uint64, node int) {
	u, ok := q.process.unconfirmed[id]
	if !ok {
		return
	}
	if u.waits &^= only(node); u.waits != 0 {
		q.process.unconfirmed[id] = u
		return
	}
	delete(q.process.unconfirmed, id)
	b.confirm(u.to, q, u.seq)
}

// have remembers to tell the master that an entry is here.
func (b *Broker) have(q *queue, id uint64) { b.held = append(b.held, confirmation{queue: q, id: id}) }

// tellHeld tells masters what is here now.
func (b *Broker) tellHeld() {
	for len(b.held) > 0 {
		q := b.held[0].queue
		var ids []uint64
		b.held = slices.DeleteFunc(b.held, func(c confirmation) bool {
			if c.queue == q {
				ids = append(ids, c.id)
			}
			return c.queue == q
		})
		if l := b.linkTo(q.leader); l != nil && q.leader != b.self {
			l.say(&held{follow{q.number, b.version, packIDs(ids)}})
		}
	}
}

// unfollowed no longer waits for a node's mirrors. What only they had not confirmed
// is safe when the disk knows that they are gone: or else the next start would
// count on them.
func (b *Broker) unfollowed(q *queue, node int) {
	p := q.process
	p.followers[node] = nil
	p.fellows &^= only(node)
	p.founders &^= only(node)
	for _, id := range sorted(p.unconfirmed) {
		u := p.unconfirmed[id]
		if !u.waits.has(node) {
			continue
		}
		u.waits &^= only(node)
		if p.unconfirmed[id] = u; b.disk == nil {
			b.safe(q, id, node)
			continue
		}
		u.waits |= only(b.self)
		p.unconfirmed[id] = u
		b.journal.waiting = append(b.journal.waiting, confirmation{queue: q, id: id})
	}
}

// lead makes a mirror the master. What its old master had delivered comes again.
func (p *process) lead(now int64) {
	if !p.leading {
		p.leading, p.used, p.founders = true, now, 0
		p.unconfirmed, p.followers = map[uint64]unconfirmed{}, make([]*follower, p.host.size())
		if p.inherited, p.fellows = p.lastID, 0; p.follows {
			for _, node := range p.queue.mirrors {
				p.fellows |= only(node)
			}
		}
	}
}

// resign makes a master a mirror: it is taught that its promotion has not happened.
func (p *process) resign(now int64) {
	if p.leading {
		p.queue.missed.addAll(p)
		p.leading, p.consumers, p.active, p.followers, p.unconfirmed = false, nil, nil, nil, nil
		p.leaveAll(now, func(ref) bool { return true })
	}
}
