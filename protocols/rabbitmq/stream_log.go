package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
	"grapevine/protocols/rabbitmq/raft"
)

// What a stream's members do otherwise than a quorum queue's (quorum.go). Messages leave a stream only
// at its front, so they stay in the log for as long as it has them, and are never copied to a snapshot.

// SetStreamDelay is Config.DelayMicros for streams alone, for a caller whose quorum queues have to
// keep their timing. Call it right after New.
func (b *Broker) SetStreamDelay(micros int64) { b.streamDelay = micros }

// claim has the node that was chosen for a new stream ask for votes before the others do. A lone
// member never waits.
func (m *quorum) claim(now int64) {
	if q := m.queue; q.isStream() && q.leader == m.broker.self && (m.node.Term == 0 || len(q.mirrors) == 0) {
		m.node.Hurry(now)
	}
}

// coming are a stream's messages that have their offsets, and wait for a majority.
func (p *process) coming() map[uint64]arrival {
	if q := p.queue; q.isStream() && q.quorum != nil {
		return q.quorum.arrives
	}
	return nil
}

// loseReaders ends those behind a link that has broken: by the next one they would miss what was on its
// way. They begin anew when they hear who leads.
func (m *quorum) loseReaders(now int64, l *link) {
	if m.leads && m.queue.isStream() && l.used {
		m.ignored |= only(l.node)
		m.queue.process.leaveAll(now, func(r ref) bool { return r.node == l.node })
	}
}

// anchor ties a stream's message to its record in the log. A large body is then in memory only there.
func (m *quorum) anchor(e *entry, index uint64, record []byte) {
	if e.turn = index; len(e.msg.Body) > keptBytes {
		own, end := *e.msg, len(record)-1 // before the frame's last octet
		own.Body, own.Properties, own.keys = record[end-len(own.Body):end:end], slices.Clone(own.Properties), slices.Clone(own.keys)
		e.msg = &own
	}
}

// cutFront takes away the log before a stream's oldest message.
func (m *quorum) cutFront() {
	p, n := m.queue.process, m.node
	gone, stays := p.lastID-uint64(len(m.arrives)), n.Decided()+1
	if e := p.head(); e != nil {
		gone, stays = e.id-1, e.turn
	}
	if gone == 0 || stays <= n.Index+1 {
		return
	}
	var freed int64
	for _, e := range n.Log[:stays-n.Index-1] {
		freed += int64(entryHeadBytes + len(e.Data))
	}
	m.bytes -= freed
	m.broker.journal.live -= freed
	n.CompactTo(stays-1, amqp.AppendMethod(p.receivedUpTo(gone), 0, &entryGone{m.queue.number, gone}))
}

// convertStreams gives a log to streams from a journal of the versions that kept them as classic queues.
// The members are the copies that were whole, however few. Each has all that was confirmed, but they may differ
// beyond that. So each node gives its entries a term of its own, and the first leader's replace the others.
func (b *Broker) convertStreams() {
	for _, number := range sorted(b.queues) {
		q := b.queues[number]
		p := q.process
		if !q.isStream() || p.lastID == 0 {
			continue
		}
		q.mirrors = slices.DeleteFunc(q.mirrors, func(node int) bool { return !q.synced.has(node) })
		q.kept = &raft.Saved{Term: uint64(2 * len(b.nodes)), Vote: -1}
		term := uint64(1 + b.self)
		if q.synced.has(b.self) { // otherwise it must not be elected, even if the others have noted it as whole
			term += uint64(len(b.nodes))
		}
		add := func(record []byte) { q.kept.Log = append(q.kept.Log, raft.Entry{Term: term, Data: record}) }
		if p.count == 0 {
			add(amqp.AppendMethod(nil, 0, &entryGone{number, p.lastID}))
		}
		for _, e := range p.entries() {
			add(b.journal.append(nil, q, e))
		}
	}
}
