package rabbitmq

import (
	"cmp"
	"fmt"
	"slices"

	"grapevine/protocols/amqp"
	"grapevine/protocols/machine"
)

// Disk is a broker's durable files. Contents change at once, and reads see them
// at once; at is when the device is done with it. An error means that nothing was
// changed. What was appended since a file's last Sync that was done may be lost in
// a crash: the file then keeps some of it, from the front.
type Disk interface {
	// Size is a file's bytes; false when there is no such file.
	Size(file string) (int64, bool)
	// List names the files that begin with prefix, in order.
	List(prefix string) []string
	// Append writes b behind the file's end, and makes the file if need be.
	Append(now int64, file string, b []byte) (at int64, err error)
	// ReadAt fills b from offset on; n is less than len(b) only at the file's end.
	ReadAt(now int64, file string, b []byte, offset int64) (n int, at int64, err error)
	// Sync makes everything appended so far survive a crash, from at on.
	Sync(now int64, file string) (at int64, err error)
	// Delete takes the file away; one that is not there is no error.
	Delete(now int64, file string) error
}

// journal is the file in which a broker writes down what must outlast it: the
// durable ones of its changes, and the persistent messages of durable queues. All
// are AMQP frames.
//
// A publisher's confirm waits until its message is safe. While the device syncs,
// others gather for the next time.
//
// Each life of the broker begins a new file with all that is still needed, ending
// with begun; so does a file that is mostly history. The old one is deleted when
// the new one is safe.
type journal struct {
	disk    Disk
	file    string
	number  uint64
	written int64 // bytes
	live    int64 // about how many of them are still needed
	slack   int64 // a file is not begun anew for less history than that
	beside  int64 // the bytes that it began with, less those of the messages in memory
	pending []byte
	encoder amqp.Encoder
	stored  entryStored // is used again and again
	shares  bool        // queues share large bodies
	bodies  writtenBodies

	waiting []confirmation // of what was written since the last sync began
	syncing []confirmation
	at      int64  // when that sync is done; 0: there is none
	syncOf  uint64 // the number of its file
	syncs   uint64 // how many are done
	lazyAt  int64  // when the next one begins though nobody waits; 0: all is synced
	old     []string
	last    bool // the broker stops, and then nothing may be missing

	removedFrom uint64 // the sync that covers the latest removal: see repeated.go
	triedWith   int64  // bytes of messages when the disk failed, or last refused a new file

	members, membersSynced nodeSet // who belongs to the cluster: by the latest record, and as of the latest sync
}

// confirmation is an entry of which somebody waits to hear that it is safe.
type confirmation struct {
	queue *queue // nil: nobody waits
	id    uint64
	term  uint64 // of that entry, in a quorum queue's log
	to    ref    // who hears of it if only the disk was waited for, by this number
	seq   uint64
	then  func() // what waits for a change or a vote, and not for an entry
}

const (
	filePrefix  = "journal-"
	slackBytes  = 4 << 20
	recordBytes = 60 // of a message's record beside the message, about
	// lazyMicros is after how long acknowledgements are synced, of which nobody hears.
	lazyMicros = 200_000
)

// entryStored is a message in a queue.
type entryStored struct {
	Queue, Number uint64
	Again         bool
	Expires       uint64 // 0: never
	Exchange, Key string
	Keys          amqp.Table // further ones, without names
	Origin        origin     // zero: it has none, and the record is shorter
}

func (m *entryStored) ID() amqp.ID {
	if m.Origin.posted() {
		return ownClass | 28
	}
	return ownClass | 20
}
func (*entryStored) CarriesMessage() {}
func (m *entryStored) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("number", &m.Number)
	see("again", &m.Again)
	see("expires", &m.Expires)
	see("exchange", &m.Exchange)
	see("key", &m.Key)
	see("keys", &m.Keys)
	m.Origin.arguments(see)
}

// entryGone says that a queue has forgotten a message; a stream, all up to that one.
type entryGone struct{ Queue, Number uint64 }

func (*entryGone) ID() amqp.ID { return ownClass | 21 }
func (m *entryGone) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("number", &m.Number)
}

// begun ends what a new file begins with. Without it the file before is the one that counts.
type begun struct{}

func (*begun) ID() amqp.ID                 { return ownClass | 22 }
func (*begun) Arguments(func(string, any)) {}

func (j *journal) deadline() int64 {
	return machine.OrNever(cmp.Or(j.at, j.lazyAt))
}

// isBeingRead says whether the broker recovers: it begins a file of its own after that.
func (j *journal) isBeingRead() bool { return j.disk != nil && j.file == "" }

// record writes a change down. It is synced with the next message, or a little later.
func (j *journal) record(now int64, m amqp.Method) {
	j.pending = j.encoder.AppendMethod(j.pending, 0, m)
}

// stored is an entry's record.
func stored(q *queue, e *entry) entryStored {
	r := entryStored{Queue: q.number, Number: e.id, Again: e.again, Exchange: e.msg.exchange, Key: e.msg.key(), Keys: furtherKeys(e.msg), Origin: e.origin}
	if e.expires != machine.Never {
		r.Expires = uint64(e.expires)
	}
	return r
}

// store writes an entry down, and returns its record, which is valid until the next one.
// It is nil if the body may be shared: such a record is for this file alone.
func (j *journal) store(q *queue, e *entry) (record []byte) {
	j.live += e.msg.size() + recordBytes
	if j.share(q, e) {
		return nil
	}
	at := len(j.pending)
	j.pending = j.append(j.pending, q, e)
	return j.pending[at:]
}

// copy writes an entry down whose record came from the master.
func (j *journal) copy(record []byte, q *queue, e *entry) {
	if !j.share(q, e) {
		j.pending = append(j.pending, record...)
	}
	j.live += e.msg.size() + recordBytes
}

// append writes an entry's record behind b.
func (j *journal) append(b []byte, q *queue, e *entry) []byte {
	j.stored = stored(q, e)
	return j.encoder.AppendMessage(b, 0, &j.stored, &e.msg.Message, 0)
}

// await has somebody hear when all is safe that was written, even if it is already.
func (j *journal) await(now int64, c confirmation) {
	j.waiting, j.lazyAt = append(j.waiting, c), cmp.Or(j.lazyAt, now)
}

// discount has the sync that is under way confirm nothing of a queue whose mirror is promoted. It
// does not cover the promotion: after a crash the old master would begin, and may lack these entries.
func (j *journal) discount(q *queue) {
	for i, c := range j.syncing {
		if c.queue == q {
			j.syncing[i] = confirmation{}
		}
	}
}

// flush writes what has gathered, and begins to sync if somebody waits for it.
func (j *journal) flush(now int64) error {
	if len(j.pending) > 0 {
		if _, err := j.disk.Append(now, j.file, j.pending); err != nil {
			return fmt.Errorf("rabbitmq: writing %s: %w", j.file, err)
		}
		j.written += int64(len(j.pending))
		if j.pending = j.pending[:0]; cap(j.pending) > 4*slackBytes {
			j.pending = nil // after a new file it is as large as all messages
		}
		j.bodies.trim()
		if j.lazyAt == 0 {
			j.lazyAt = now + lazyMicros
		}
	}
	if j.at == 0 && j.lazyAt != 0 && (len(j.waiting) > 0 || now >= j.lazyAt || j.last) {
		at, err := j.disk.Sync(now, j.file)
		if err != nil {
			return fmt.Errorf("rabbitmq: syncing %s: %w", j.file, err)
		}
		j.syncing, j.waiting, j.at, j.lazyAt = j.waiting, j.syncing[:0], max(at, now+1), 0
		j.syncOf, j.membersSynced = j.number, j.members
	}
	return nil
}

// keep writes down what has changed.
func (b *Broker) keep(now int64) {
	j := &b.journal
	if b.disk != nil && b.failed == nil {
		b.failed, j.triedWith = j.flush(now), b.used
	}
	if b.failed != nil && b.config.Guests {
		b.tryDisk(now)
	}
	if j.last && (j.at == 0 || b.failed != nil) {
		j.last = false
		b.tell(Event{Kind: Stopped, Node: b.self})
		b.leaveLinks(now)
	}
	if b.disk == nil || b.failed != nil || j.at != 0 || b.unheard != nil {
		return
	}
	// live counts quorum queues' logs whole, with messages that have left: together they can fill the disk.
	if b.config.Guests && j.written > 2*b.used+j.beside+4*j.slack {
		b.eachQuorum(func(m *quorum) { m.shed(now) })
		b.beginFile(now)
	} else if j.written > 2*j.live+j.slack {
		b.beginFile(now)
	}
}

// tryDisk tries a disk that has failed again, every lazyMicros. What has gathered may never fit,
// while a new file does once messages have left. Making one is dear, so a quarter must have.
func (b *Broker) tryDisk(now int64) {
	j := &b.journal
	if j.at != 0 || now < j.lazyAt {
		return
	}
	if b.failed = j.flush(now); b.failed != nil && b.used < j.triedWith-j.triedWith/4 && b.unheard == nil {
		b.failed, j.triedWith = nil, b.used
		b.eachQuorum(func(m *quorum) { m.shed(now) })
		b.beginFile(now)
	}
	if b.failed != nil {
		j.lazyAt = now + lazyMicros
	}
}

// synced confirms what is safe now.
func (b *Broker) synced(now int64) {
	j := &b.journal
	if j.at == 0 || now < j.at {
		return
	}
	j.at = 0
	j.syncs++
	if j.syncOf == j.number { // a briefing may have begun another file meanwhile
		for _, file := range j.old {
			j.disk.Delete(now, file)
		}
		j.old = nil
	}
	for _, c := range j.syncing {
		switch {
		case c.then != nil:
			c.then()
		case c.queue == nil || b.queues[c.queue.number] != c.queue || c.queue.process == nil:
		case c.queue.quorum != nil:
			c.queue.quorum.node.Synced(now, c.id, c.term)
			c.queue.quorum.settle(now)
		case c.queue.hasLog(): // its member has left
		case b.unheard != nil:
			b.unheard.safely = append(b.unheard.safely, c)
		case c.seq != 0:
			b.confirm(c.to, c.queue, c.seq)
		case c.queue.leader == b.self:
			b.safe(c.queue, c.id, b.self)
		default:
			b.have(c.queue, c.id)
		}
	}
}

// beginFile begins a new file with all that is still needed.
func (b *Broker) beginFile(now int64) {
	j := &b.journal
	if j.file != "" {
		j.old = append(j.old, j.file)
	}
	j.number++
	j.file = fmt.Sprintf("%s%08d", filePrefix, j.number)
	j.pending = slices.Grow(j.pending[:0], int(max(min(j.live, j.written), 0))) // live is not counted while the disk is read
	j.written, j.live, j.bodies = 0, 0, writtenBodies{}
	b.eachChange(func(c change) {
		if c.durable(b) {
			j.record(now, c)
		}
	})
	for _, number := range sorted(b.queues) {
		q := b.queues[number]
		if b.keepQuorum(now, q); q.process == nil {
			continue
		}
		for _, e := range q.process.entries() {
			if e.kept {
				e.again = e.again || e.count > 0 // its mark goes with the old file
				j.store(q, e)
			}
		}
	}
	if len(b.nodes) > 1 {
		j.members = cmp.Or(b.present|b.expected(), b.before) // nobody is present before the node runs
		j.record(now, &members{uint64(j.members), b.version})
		if b.keepsNumbers() {
			j.record(now, &queuesNumbered{b.lastQueue})
		}
	}
	j.record(now, &begun{})
	j.waiting = append(j.waiting, confirmation{}) // of nobody: it is synced, and the old file then deleted
	if err := j.flush(now); err != nil {
		b.failed = err
	}
	j.beside = max(j.written-b.used, 0)
}
