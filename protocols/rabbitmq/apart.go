package rabbitmq

import (
	"math"
	"slices"

	"grapevine/protocols/amqp"
)

// Nodes that are apart: a partition is over, they reach one another again, and each side
// goes on by itself (Ignore). What is declared stays divided, and so do mirrored queues. A
// quorum queue has one leader all the same, and that one serves the channels of both sides.
// No change tells the other side who it is, so the leader does.

// quorumLeads says to a node that is apart that the sender leads a quorum queue.
type quorumLeads struct {
	Queue, Term uint64
	Name        string // each side numbers the queues that were declared since
}

func (*quorumLeads) ID() amqp.ID { return ownClass | 92 }
func (m *quorumLeads) Arguments(see func(string, any)) {
	see("queue", &m.Queue)
	see("term", &m.Term)
	see("name", &m.Name)
}

// quorumList says to a node that is apart which queues with a log the sender has: see disbanded.go.
type quorumList struct{ Queues amqp.LongString } // 8 bytes each, in order: see named

func (*quorumList) ID() amqp.ID                       { return ownClass | 94 }
func (m *quorumList) Arguments(see func(string, any)) { see("queues", &m.Queues) }

// meetApart notes that a link leads to the other side. A leader here may have been deposed
// there, so it announces itself only when one more entry of its log is decided.
func (b *Broker) meetApart(l *link) {
	if l.apart {
		return
	}
	if l.apart = true; b.config.Guests {
		b.wake = min(b.wake, b.now) // for compareApart
	}
	b.eachQuorum(func(m *quorum) {
		if m.leads {
			m.prove()
		}
	})
}

// remindApart says hello again to a node of the other side that has not heard of their parting, if it
// may lead a quorum queue: a leader tells only those whom it knows to be apart.
func (b *Broker) remindApart(l *link) {
	if !l.apart || !l.with.has(l.node) || b.standing != running {
		return
	}
	for _, number := range sorted(b.queues) {
		if q := b.queues[number]; q.mayBeLedBy(l.node) && q.across != l {
			l.say(b.hello(l))
			return
		}
	}
}

// mayBeLedBy says whether a node may lead a quorum queue. Only members know who does.
func (q *queue) mayBeLedBy(node int) bool {
	return slices.Contains(q.quorumMembers(), node) && (q.quorum == nil || q.quorum.node.Leader() == node)
}

// findApart is for a node that has joined one side: the other said hello before, and does not again.
func (b *Broker) findApart() {
	for node := range b.nodes {
		if l := b.linkTo(node); l != nil && b.config.Partitions == Ignore && b.isOtherSide(node) {
			b.meetApart(l)
		}
	}
}

// formsApart says whether a new quorum queue is made at all sides, because each node is a side of its
// own and none could make it. They have to choose the same members, and to give it the same number:
// that cannot be counted on where Guests declare what they like.
func (b *Broker) formsApart(s *settings) bool {
	for node := range b.nodes {
		if l := b.linkTo(node); node != b.self && (l == nil || !l.apart || nodeSet(b.nodes[node].says.Running) != only(node)) {
			return false
		}
	}
	return !b.config.Guests && b.running == only(b.self) && s.kind == "quorum" && s.groupSize >= int64(len(b.nodes))
}

// makeApart has the other sides make such a queue too.
func (b *Broker) makeApart(m *queueMade, s *settings) {
	if b.formsApart(s) {
		(b.reached() &^ b.running).each(func(node int) { b.linkTo(node).say(m) })
	}
}

// tellApart tells those of the other side who have not heard it that this member leads.
func (m *quorum) tellApart() {
	b, q := m.broker, m.queue
	for node := range b.nodes {
		if l := b.linkTo(node); l != nil && l.apart && !m.told.has(node) {
			m.told |= only(node)
			l.say(&quorumLeads{q.withMembers(), m.node.Term, q.name})
		}
	}
}

// tellAgain has the channels of a node that is apart begin anew, when this side has ended their consumers
// with those of the node's former life. m is nil for a classic queue.
func (m *quorum) tellAgain(node int) {
	if m != nil && m.told.has(node) {
		m.told &^= only(node)
		m.prove()
	}
}

// isKnownOnlyApart says whether a node of the other side has heard that this member leads, before its own side has.
func (m *quorum) isKnownOnlyApart(node int) bool {
	return m.told.has(node) && m.known == math.MaxUint64
}

// hearLeads has this node's channels turn to a leader of the other side.
func (b *Broker) hearLeads(now int64, l *link, m *quorumLeads) {
	b.meetApart(l)
	q := b.queues[uint64(uint32(m.Queue))]
	if q != nil && q.name == m.Name && q.withMembers() == m.Queue && (q.quorum == nil || q.quorum.node.Term <= m.Term) {
		b.ledBy(now, q, l.node, l)
	}
}

// loseApart takes back what the channels of a node of the other side have.
func (b *Broker) loseApart(now int64, node int) {
	b.eachQuorum(func(m *quorum) {
		if m.told &^= only(node); m.leads {
			m.queue.process.leaveNode(now, node)
		}
	})
}

// reachesLeader says whether a queue's leader listens to this node's channels.
func (b *Broker) reachesLeader(q *queue) bool {
	return b.running.has(q.leader) || b.isLedApart(q)
}

// isLedApart says whether a queue's leader has told of itself from the other side, by a link that still stands.
func (b *Broker) isLedApart(q *queue) bool {
	return q.across != nil && q.across == b.linkTo(q.leader)
}

// version is how many changes the other end must have made before it takes a command: 0 if it is
// apart, as each side counts its own versions.
func (l *link) version() uint64 {
	if l.apart {
		return 0
	}
	return l.broker.version
}
