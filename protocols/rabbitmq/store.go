package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// What happens to a process's entries elsewhere: on the disk and at mirrors.

// keeps says whether a message in a queue outlasts the broker.
func (b *Broker) keeps(q *queue, m *message) bool {
	return b.disk != nil && q.durable && !q.exclusive && !q.hasLog() && m.persistent
}

// stored counts a new entry, and has it confirmed when all have it who are to.
func (b *Broker) stored(p *process, e *entry, from ref, seq uint64) (now bool) {
	q := p.queue
	b.used += e.msg.size()
	waits := (q.synced | p.founders) &^ only(b.self) // one that is gone counts until all know that
	var record []byte                                // the disk and all mirrors get the same
	if e.kept = b.keeps(q, e.msg); e.kept {
		record = b.journal.store(q, e)
		waits |= only(b.self)
	}
	for node, f := range p.followers {
		if f == nil {
			continue
		}
		waits |= only(node)
		if l := b.linkTo(node); l != nil {
			if record == nil {
				b.record = b.journal.append(b.record[:0], q, e)
				record = b.record
			}
			l.sayRecord(record)
		}
	}
	switch {
	case seq == 0:
	case waits == 0:
		b.confirm(from, q, seq)
	case waits == only(b.self):
		b.journal.waiting = append(b.journal.waiting, confirmation{queue: q, id: e.id, to: from, seq: seq})
	default:
		p.unconfirmed[e.id] = unconfirmed{from, seq, waits}
		if e.kept {
			b.journal.waiting = append(b.journal.waiting, confirmation{queue: q, id: e.id})
		}
	}
	return true
}

// storedBefore confirms an entry that the former master had taken, when it is as safe as a new one.
func (b *Broker) storedBefore(p *process, e *entry, from ref, seq uint64) {
	q := p.queue
	if p.find(e.id) != e && p.taken.get(e.id) != e { // it has come and gone
		b.confirm(from, q, seq)
		return
	}
	waits := q.synced | p.founders | only(b.self)
	for node, f := range p.followers {
		if l := b.linkTo(node); l != nil && f.wasSent(e) {
			waits |= only(node)
			l.sayEntries(q, []*entry{e}) // so that it answers
		}
	}
	if p.unconfirmed[e.id] = (unconfirmed{from, seq, waits}); e.kept {
		b.journal.await(b.now, confirmation{queue: q, id: e.id})
	} else {
		b.safe(q, e.id, b.self)
	}
}

// confirm tells a publisher that a queue has its message.
func (b *Broker) confirm(to ref, q *queue, seq uint64) {
	b.notice = notice{kind: confirmed, queue: q, seq: seq}
	b.notify(to, &b.notice)
}

// marks are entries of which the disk and the mirrors are to hear, when what goes on
// is done.
type marks struct {
	given, gone []uint64
	kept        bool // the disk has some of them
}

// entriesMarked says which of a queue's messages somebody has got, and which are gone.
type entriesMarked struct {
	Queue       uint64
	Given, Gone amqp.LongString // 8 bytes each
	Kept        bool
}

func (*entriesMarked) ID() amqp.ID { return ownClass | 27 }
func (m *entriesMarked) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("given", &m.Given)
	see("gone", &m.Gone)
	see("kept", &m.Kept)
}

// mark adds an entry to marks.given or marks.gone, if the disk or a mirror has to hear of it.
func (b *Broker) mark(p *process, list *[]uint64, e *entry) {
	if !e.kept && !slices.ContainsFunc(p.followers, func(f *follower) bool { return f != nil }) {
		return
	}
	if len(p.marks.given)+len(p.marks.gone) == 0 {
		b.marked.push(p)
	}
	*list = append(*list, e.id)
	p.marks.kept = p.marks.kept || e.kept
}

func (b *Broker) noteMarks(now int64, p *process) {
	m := entriesMarked{p.queue.number, packIDs(p.marks.given), packIDs(p.marks.gone), p.marks.kept}
	p.marks = marks{given: p.marks.given[:0], gone: p.marks.gone[:0]}
	if m.Kept {
		b.journal.record(now, &m)
	}
	for node, f := range p.followers {
		if l := b.linkTo(node); f != nil && l != nil {
			l.say(&m)
		}
	}
}

// handed writes down that somebody has an entry: after a crash it comes again.
func (b *Broker) handed(p *process, e *entry) {
	if !e.again {
		b.mark(p, &p.marks.given, e)
	}
}

// returned does nothing here: only quorum queues record that an entry came back.
func (b *Broker) returned(*process, *entry, uint64) {}

// forgotten counts an entry that is no more.
func (b *Broker) forgotten(p *process, e *entry) {
	b.mark(p, &p.marks.gone, e)
	p.received.strip(e)
	for node, f := range p.followers {
		if f != nil && f.missing > 0 && e.id <= f.upTo {
			if f.missing--; f.missing == 0 {
				b.change(b.now, &mirrorSynced{p.queue.number, uint8(node)}, nil)
			}
		}
	}
	b.release(e)
}

// forget takes an entry off the disk that this node is to have no more.
func (b *Broker) forget(q *queue, e *entry) {
	if e.kept {
		b.journal.record(b.now, &entryGone{q.number, e.id})
	}
	b.release(e)
}

func (b *Broker) release(e *entry) {
	if e.kept {
		b.journal.live -= e.msg.size() + recordBytes
	}
	b.free(e.msg.size())
}

// free lets publishers go on if that was what they waited for.
func (b *Broker) free(bytes int64) {
	was := b.used > b.config.MemoryBytes
	b.used -= bytes
	if was && !b.isAlarmed() {
		b.unblock()
	}
}
