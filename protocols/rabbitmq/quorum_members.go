package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// Which queues have a log, and which nodes are their members.

// isQuorum says whether it is a quorum queue.
func (q *queue) isQuorum() bool { return q.settings.kind == "quorum" }

// hasLog says whether it is a quorum queue or a stream. What is said of a quorum queue's members,
// leader and log holds for both.
func (q *queue) hasLog() bool { return q.isQuorum() || q.isStream() }

// isStrict says whether a kind of queue follows the rules that Config.Guests has for members and logs.
// Streams always do: no recorded run depends on their lack.
func (b *Broker) isStrict(kind string) bool { return b.config.Guests || kind == "stream" }

// quorumMembers are the nodes that have a queue's log; nil: it has none.
func (q *queue) quorumMembers() []int {
	if !q.hasLog() {
		return nil
	}
	members := append([]int{q.leader}, q.mirrors...)
	slices.Sort(members)
	return members
}

// membersThere counts a queue's members that run, on this side of a partition or on one that is reached.
func (b *Broker) membersThere(q *queue) (count int) {
	for _, node := range q.quorumMembers() {
		if l := b.linkTo(node); b.present.has(node) || l != nil && l.apart {
			count++
		}
	}
	return count
}

// isStranded says whether a stream has lost its leader, and the members that are left cannot elect another.
func (b *Broker) isStranded(q *queue) bool {
	return q.isStream() && (q.leader == b.self && !q.process.leading || !b.reachesLeader(q)) && !b.isOut(q) &&
		2*b.membersThere(q) <= 1+len(q.mirrors)
}

// lacksMajority says whether at most half of a queue's members run with this node.
func (b *Broker) lacksMajority(q *queue) bool {
	lost := slices.DeleteFunc(q.quorumMembers(), b.running.has)
	return 2*len(lost) >= len(q.quorumMembers())
}

const (
	// streamWaitMicros is how long RabbitMQ lets a client wait for a stream that has no majority.
	streamWaitMicros  = 30_000_000
	streamCheckMicros = 1_000_000
)

// watchStream says whether a guest's channel waits for a stream's answer, and if so has it checked soon.
func (ch *channel) watchStream(now int64) bool {
	b := ch.conn.broker
	waits := b.config.Guests && ch.answered != nil && ch.askedOf.isStream()
	if waits {
		b.wake = min(b.wake, now+streamCheckMicros)
	}
	return waits
}

// checkStream ends the wait for a stream without a majority. ch is nil if its connection has just been closed.
func (ch *channel) checkStream(now int64) {
	if ch == nil || !ch.watchStream(now) {
		return
	}
	switch b, q, again := ch.conn.broker, ch.askedOf, ch.asked; {
	case again.op != consume && !q.unled && b.isStranded(q) && b.linkTo(q.leader) == nil: // no answer is on its way
		ch.send(now, q, &again)
	case now >= ch.askedAt+streamWaitMicros && b.lacksMajority(q):
		ch.check(now, amqp.Errorf(amqp.InternalError, "stream '%s' in vhost '%s' has not answered for 30 s: its members are down or cut off", q.name, q.vhost.name))
	}
}

// defaultGroupSize is how many members a quorum queue has, if there are so many nodes.
const defaultGroupSize = 3

// otherMembers are those of a new quorum queue besides the first: the next ones of among.
func (b *Broker) otherMembers(first int, s *settings, among nodeSet) (others []int) {
	for i := 1; i < len(b.nodes) && int64(1+len(others)) < s.groupSize; i++ {
		if node := (first + i) % len(b.nodes); among.has(node) {
			others = append(others, node)
		}
	}
	return others
}

// candidates are the nodes that may be members of a new quorum queue.
func (b *Broker) candidates(s *settings) nodeSet {
	if b.isStrict(s.kind) && int64(b.running.size()) >= s.groupSize {
		return b.running
	}
	return anyNode
}

const anyNode = ^nodeSet(0)

// nameMembers writes a new quorum queue's members into its change, if they depend on who runs:
// nodes may differ on that.
func (b *Broker) nameMembers(m *queueMade) {
	if s, _ := readSettings(m.Declared); s.kind != "classic" && b.candidates(&s) != anyNode {
		for _, node := range b.otherMembers(int(m.Leader), &s, b.running) {
			m.Mirrors += amqp.LongString([]byte{byte(node)})
		}
	}
}

// canForm says whether a queue can be made. A quorum queue needs most of its members: on the small
// side of a partition the others would never hear of it, and it would never have a leader.
func (b *Broker) canForm(m *queueMade) bool {
	s, _ := readSettings(m.Declared)
	if s.kind == "classic" {
		return true
	}
	others, here := b.otherMembers(int(m.Leader), &s, b.candidates(&s)), 1
	for _, node := range others {
		if b.running.has(node) {
			here++
		}
	}
	return 2*here > 1+len(others) || b.formsApart(&s)
}

// failedToForm says whether most members of a quorum queue were lost while it was being made. They
// may not have heard of it, and then it would never have a leader.
func (b *Broker) failedToForm(q *queue) bool { return q.unled && b.lacksMajority(q) }
