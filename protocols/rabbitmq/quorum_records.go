package rabbitmq

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"strings"

	"grapevine/protocols/amqp"
	"grapevine/protocols/rabbitmq/raft"
)

// What members of quorum queues say to one another, and what their disks keep.

// quorumHere says that a member has begun, and wants to hear all from the beginning.
type quorumHere struct{ Queue uint64 }

func (*quorumHere) ID() amqp.ID                       { return ownClass | 90 }
func (m *quorumHere) Arguments(see func(string, any)) { see("queue", &m.Queue) }

// quorumGone says that a member has ended, though its node can still be reached.
type quorumGone struct{ Queue uint64 }

func (*quorumGone) ID() amqp.ID                       { return ownClass | 93 }
func (m *quorumGone) Arguments(see func(string, any)) { see("queue", &m.Queue) }

// quorumSaid is a raft.Message.
type quorumSaid struct {
	Queue                          uint64
	Kind                           uint8
	OK, Preliminary                bool
	Term, Index, EntryTerm, Commit uint64
	Entries, Snapshot              amqp.LongString
}

func (*quorumSaid) ID() amqp.ID { return ownClass | 91 }
func (m *quorumSaid) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("kind", &m.Kind)
	see("ok", &m.OK)
	see("preliminary", &m.Preliminary)
	see("term", &m.Term)
	see("index", &m.Index)
	see("entry-term", &m.EntryTerm)
	see("commit", &m.Commit)
	see("entries", &m.Entries)
	see("snapshot", &m.Snapshot)
}

// withMembers is a quorum queue's number with its members above: both sides of a partition can make
// queues of one number and name, but not of the same members. The cluster's first nodes are written as 0.
func (q *queue) withMembers() uint64 {
	var differs nodeSet
	for i, node := range q.quorumMembers() {
		differs ^= only(i) ^ only(node)
	}
	return q.number | uint64(differs)<<32
}

// named adds a hash of the queue's name to that. Both sides of a partition give out the
// same numbers, and members of two queues must not take one another for their own.
func (q *queue) named() uint64 {
	hash := uint32(2166136261) // FNV-1a
	for _, c := range []byte(q.name) {
		hash = (hash ^ uint32(c)) * 16777619
	}
	return q.withMembers() ^ uint64(hash)<<32
}

// send says something to another member: a vote, when the disk has it.
func (m *quorum) send(to int, s *raft.Message) {
	if b := m.broker; b.disk != nil && s.AwaitsDisk() {
		b.journal.waiting = append(b.journal.waiting, confirmation{then: func() { m.say(to, s) }})
	} else {
		m.say(to, s)
	}
}

func (m *quorum) say(to int, s *raft.Message) {
	l := m.broker.linkTo(to)
	if l == nil || m.queue.quorum != m {
		return
	}
	if m.broker.config.Guests {
		m.sayPieces(l, s)
	}
	l.say(m.wire(l, s))
}

// pieceBytes is the size from which entries are sent in several records.
const pieceBytes = 256 << 10

// sayPieces sends a backlog but for its last piece, which it leaves in s. As one record it would be
// copied whole into each buffer on its way, and these would stay so large.
func (m *quorum) sayPieces(l *link, s *raft.Message) {
	all := packedBytes(s.Entries)
	l.out.items = slices.Grow(l.out.items, all+all/1000) // with the records' heads
	for n, size := 1, 0; n < len(s.Entries); n++ {
		if size += entryHeadBytes + len(s.Entries[n-1].Data); size >= pieceBytes {
			piece := *s
			piece.Entries = s.Entries[:n]
			l.say(m.wire(l, &piece))
			s.Index, s.EntryTerm, s.Entries = s.Index+uint64(n), s.Entries[n-1].Term, s.Entries[n:]
			n, size = 0, 0
		}
	}
}

func (m *quorum) wire(l *link, s *raft.Message) *quorumSaid {
	number := m.queue.number
	if b := m.broker; standing(b.nodes[l.node].says.Standing) == running && !b.running.has(l.node) {
		number = m.queue.named()
	}
	return &quorumSaid{number, uint8(s.Kind), s.OK, s.Preliminary, s.Term, s.Index, s.EntryTerm, s.Commit, packEntries(s.Entries), amqp.LongString(s.Snapshot)}
}

// hearQuorum takes what members of a quorum queue say.
func (b *Broker) hearQuorum(now int64, l *link, m amqp.Method) {
	switch m := m.(type) {
	case *quorumHere:
		if q := b.queues[m.Queue]; q != nil && q.quorum != nil {
			q.quorum.node.Reached(now, l.node)
			q.quorum.claim(now)
			q.quorum.settle(now)
		}
	case *quorumGone:
		if q := b.queues[m.Queue]; q != nil && q.quorum != nil {
			q.quorum.node.Lost(now, l.node)
			q.quorum.settle(now)
		}
	case *quorumSaid:
		if q := b.queues[uint64(uint32(m.Queue))]; q != nil && q.quorum != nil && (m.Queue == q.number || m.Queue == q.named()) {
			said := raft.Message{Kind: raft.MessageKind(m.Kind), Term: m.Term, Index: m.Index, EntryTerm: m.EntryTerm, Commit: m.Commit,
				Entries: unpackEntries(m.Entries), Snapshot: []byte(m.Snapshot), OK: m.OK, Preliminary: m.Preliminary}
			q.quorum.node.Receive(now, l.node, &said)
			q.quorum.settle(now)
		}
	}
}

// entryHeadBytes are those of a packed entry's term and size.
const entryHeadBytes = 12

func packedBytes(entries []raft.Entry) (size int) {
	for _, e := range entries {
		size += entryHeadBytes + len(e.Data)
	}
	return size
}

// packEntries writes entries of a log one behind another.
func packEntries(entries []raft.Entry) amqp.LongString {
	var b strings.Builder
	b.Grow(packedBytes(entries))
	for _, e := range entries {
		var head [entryHeadBytes]byte
		binary.BigEndian.PutUint64(head[:], e.Term)
		binary.BigEndian.PutUint32(head[8:], uint32(len(e.Data)))
		b.Write(head[:])
		b.Write(e.Data)
	}
	return amqp.LongString(b.String())
}

func unpackEntries(s amqp.LongString) (entries []raft.Entry) {
	for b := []byte(s); len(b) >= entryHeadBytes; {
		n := entryHeadBytes + int(binary.BigEndian.Uint32(b[8:]))
		if n > len(b) {
			break
		}
		e := raft.Entry{Term: binary.BigEndian.Uint64(b)}
		if n > entryHeadBytes {
			e.Data = b[entryHeadBytes:n:n]
		}
		entries = append(entries, e)
		b = b[n:]
	}
	return entries
}

// entryMoved says where an entry is, and how it stands there. It changes nothing when
// it comes a second time.
type entryMoved struct {
	Queue, Was, Number uint64
	First              bool // it is among those that came back, which go first
	Taken              bool // somebody has it
	Count              uint32
	Reason             string // it is a dead letter that has not arrived
}

func (*entryMoved) ID() amqp.ID { return ownClass | 26 }
func (m *entryMoved) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("was", &m.Was)
	see("number", &m.Number)
	see("first", &m.First)
	see("taken", &m.Taken)
	see("count", &m.Count)
	see("reason", &m.Reason)
}

// placed is an entry's record as it is now.
func (m *quorum) placed(e *entry) entryMoved {
	return entryMoved{Queue: m.queue.number, Was: e.id, Number: e.id, First: e.priority > 0, Count: e.count, Reason: string(e.reason)}
}

func (p *process) move(m *entryMoved) {
	e := p.takeOut(m.Was)
	if e == nil {
		return
	}
	if e.id, e.priority = m.Number, 0; m.First {
		e.priority = 1
	}
	e.count, e.again, e.reason = m.Count, m.Count > 0, Reason(m.Reason)
	p.lastID = max(p.lastID, e.id)
	switch {
	case e.reason != "":
		p.leaving.add(e)
	case m.Taken:
		p.turns++
		e.turn = p.turns
		p.taken.add(e)
	default:
		p.add(e)
	}
}

// replay does what a record says.
func (m *quorum) replay(now int64, data []byte) {
	b := m.broker
	b.logReader.Receive(data)
	for {
		f, ok, err := b.logReader.Next()
		if !ok || err != nil {
			return
		}
		if record, msg, _ := b.logRecords.Next(f); record != nil {
			b.replay(now, record, msg)
		}
	}
}

// replayEntry does what an entry of the log says.
func (m *quorum) replayEntry(now int64, index uint64, data []byte) {
	p := m.queue.process
	had := p.lastID
	if m.replay(now, data); m.queue.isStream() && p.lastID > had && p.count > 0 {
		m.anchor(p.find(p.lastID), index, data)
	}
}

// restore replaces all by a snapshot.
func (m *quorum) restore(now int64, snapshot []byte) {
	q := m.queue
	for _, e := range q.process.entries() {
		m.broker.release(e)
	}
	q.process = newProcess(now, q, m)
	m.replay(now, snapshot)
}

// save writes the log down from an index on, with the term and the vote.
func (m *quorum) save(now int64, from uint64) {
	b, s := m.broker, &m.node.Saved
	last, term := s.Last()
	if b.disk == nil {
		m.node.Stored(now, last)
		m.settle(now)
		return
	}
	entries := s.Log[min(from-s.Index-1, uint64(len(s.Log))):]
	packed := packEntries(entries)
	b.journal.record(now, &quorumLogged{m.queue.number, s.Term, uint16(s.Vote + 1), from, packed})
	b.journal.live += int64(len(packed))
	m.bytes += int64(len(packed))
	b.journal.waiting = append(b.journal.waiting, confirmation{queue: m.queue, id: last, term: term})
}

// compact replaces a long or large log by what it has come to.
func (m *quorum) compact(now int64) {
	if m.queue.isStream() {
		m.cutFront()
		return
	}
	p, s := m.queue.process, &m.node.Saved
	decided, held := int(m.node.Decided()-s.Index), p.count+p.taken.len()
	if len(m.queue.mirrors) > 0 {
		held += len(s.Log) - decided // what is still on its way between the members stays in the log
	}
	before := int64(len(s.Snapshot))
	isLarge := m.broker.config.Guests && before+m.applied > slackBytes+2*max(before, p.bytes)
	if len(s.Log) >= 4096+4*held || isLarge {
		m.cut(now)
	}
}

// shed cuts a log of any size, unless most of it is messages that still wait.
func (m *quorum) shed(now int64) {
	if waiting := m.queue.process.bytes; m.queue.isQuorum() && int64(len(m.node.Snapshot))+m.applied > waiting+waiting/4 {
		m.cut(now)
	}
}

// cut replaces the decided entries of the log by a snapshot.
func (m *quorum) cut(now int64) {
	if m.node.Decided() == m.node.Index {
		return
	}
	snapshot := m.snapshot(now)
	m.node.Compact(snapshot)
	m.broker.journal.live += int64(len(snapshot)) - m.bytes
	m.bytes, m.applied = int64(len(snapshot)), 0
}

// snapshot writes down what is decided. A leader's process is ahead of that, by changes that another
// member may never hear of before it takes over. So the log is replayed into a process that is thrown away.
func (m *quorum) snapshot(now int64) (snapshot []byte) {
	q, b := m.queue, m.broker
	p := q.process
	if m.leads && len(q.mirrors) > 0 { // a lone member has no rival
		ahead, used := p, b.used
		m.replayDecided(now)
		p, q.process, b.used = q.process, ahead, used
	}
	snapshot = p.receivedUpTo(math.MaxUint64)
	for _, e := range p.entries() {
		r := stored(q, e)
		snapshot = amqp.AppendMessage(snapshot, 0, &r, &e.msg.Message, 0)
		if e.count > 0 || e.priority > 0 || e.reason != "" {
			placed := m.placed(e)
			placed.Taken = p.taken.get(e.id) == e
			snapshot = amqp.AppendMethod(snapshot, 0, &placed)
		}
	}
	return snapshot
}

// receivedUpTo is the records from which a member learns what outboxes may send again. In them these
// entries come and go; those that are still there have to come once more.
func (p *process) receivedUpTo(id uint64) (records []byte) {
	for _, from := range p.received {
		for _, e := range from.all() {
			if r := stored(p.queue, e); e.id <= id {
				records = amqp.AppendMethod(amqp.AppendMessage(records, 0, &r, &amqp.Message{}, 0), 0, &entryGone{r.Queue, e.id})
			}
		}
	}
	return records
}

// quorumLogged is what the disk keeps of a member.
type quorumLogged struct {
	Queue, Term uint64
	Vote        uint16 // 1 + the node it voted for; 0: for none
	From        uint64
	Entries     amqp.LongString
}

func (*quorumLogged) ID() amqp.ID { return ownClass | 24 }
func (m *quorumLogged) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("term", &m.Term)
	see("vote", &m.Vote)
	see("from", &m.From)
	see("entries", &m.Entries)
}

type quorumSnapshot struct {
	Queue, Index, Term uint64
	Content            amqp.LongString
}

func (*quorumSnapshot) ID() amqp.ID { return ownClass | 25 }
func (m *quorumSnapshot) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("index", &m.Index)
	see("term", &m.Term)
	see("content", &m.Content)
}

// recall reads what the disk has kept of a member.
func (b *Broker) recall(record amqp.Method) {
	switch m := record.(type) {
	case *quorumSnapshot:
		if q := b.queues[m.Queue]; q != nil {
			// Term, vote and log follow in a record of their own, which a crash may have cut off.
			q.kept = cmp.Or(q.kept, &raft.Saved{Vote: -1})
			q.kept.TakeSnapshot([]byte(m.Content), m.Index, m.Term)
		}
	case *quorumLogged:
		q := b.queues[m.Queue]
		if q == nil {
			return
		}
		q.kept = cmp.Or(q.kept, &raft.Saved{Vote: -1})
		s := q.kept
		if m.From <= s.Index || m.From > s.Index+uint64(len(s.Log))+1 {
			return // a snapshot has come meanwhile, and was written down whole
		}
		s.Term, s.Vote = m.Term, int(m.Vote)-1
		s.Log = append(s.Log[:m.From-s.Index-1], unpackEntries(m.Entries)...)
	}
}

// keepQuorum writes down all that a member has, into a new journal.
func (b *Broker) keepQuorum(now int64, q *queue) {
	s := q.kept
	if q.quorum != nil {
		s = &q.quorum.node.Saved
	}
	if s == nil {
		return
	}
	if s.Index > 0 {
		b.journal.record(now, &quorumSnapshot{q.number, s.Index, s.SnapshotTerm, amqp.LongString(s.Snapshot)})
	}
	packed := packEntries(s.Log)
	b.journal.record(now, &quorumLogged{q.number, s.Term, uint16(s.Vote + 1), s.Index + 1, packed})
	b.journal.live += int64(len(packed) + len(s.Snapshot))
	if q.quorum != nil {
		q.quorum.bytes = int64(len(packed) + len(s.Snapshot))
	}
}
