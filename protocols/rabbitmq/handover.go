package rabbitmq

import "slices"

// A quorum queue's leader gives a message to a client only when a majority has it on disk that it does
// so, as RabbitMQ's does. Whoever leads next then knows which messages come again, and marks them.
//
// A stream's reading is not in the log. But where "next" or "last" is may depend on messages that are
// not decided, and another leader would give their offsets to others. So that answer waits for them.

// handover is a message for a channel, or an answer that must not overtake one.
type handover struct {
	to     ref
	notice notice
	after  uint64 // the entry of the log that has to be decided first
}

// holdsBack keeps a notice if it has to wait.
func (m *quorum) holdsBack(to ref, n *notice) bool {
	last := m.node.Index + uint64(len(m.node.Log))
	switch {
	case n.kind == deliver && m.queue.isQuorum():
		m.handovers.push(handover{to, *n, last + 1}) // its record comes next
	case n.kind != answer && n.kind != deliver:
		return false
	case n.kind == answer && (n.msg != nil || n.id > 0 && len(m.arrives) > 0):
		m.handovers.push(handover{to, *n, last})
	case slices.ContainsFunc(m.handovers.all(), func(h handover) bool { return h.to == to }):
		m.handovers.push(handover{to, *n, 0})
	default:
		return false
	}
	return true
}

// handOver tells channels what is decided now. The queue cannot take a message back any more,
// so a channel at its own node takes it as those at other nodes do.
func (m *quorum) handOver() {
	b := m.broker
	for m.handovers.len() > 0 && m.handovers.all()[0].after <= m.node.Decided() {
		h := m.handovers.next()
		if h.to.node != b.self || h.notice.kind != deliver {
			b.notify(h.to, &h.notice)
		} else if ch := b.channelOf(h.to); ch != nil {
			ch.deliverFrom(h.notice)
		}
	}
}

// callOff forgets what waits for channels that have left, or begin anew: the queue has taken it back.
func (m *quorum) callOff(which func(ref) bool) {
	left := slices.DeleteFunc(m.handovers.all(), func(h handover) bool { return which(h.to) && !h.notice.noAck })
	m.handovers.cut(len(left), m.handovers.len())
}
