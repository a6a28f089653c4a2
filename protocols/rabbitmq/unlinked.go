package rabbitmq

// A node runs once the senior one has taken it in, and its links to the others may stand only
// later. RabbitMQ's nodes have theirs before they take clients. So whatever is meant for such a
// node waits as if it were on its way: until the link stands, or the node counts as down.

// wayTo takes what is said to a node: its link, or one without a connection if it runs and was
// not reached yet. nil: it is down.
func (b *Broker) wayTo(node int) *link {
	if l := b.linkTo(node); l != nil && l.isProven() || node == b.self || !b.running.has(node) {
		return l
	}
	p := &b.nodes[node]
	if p.unsent == nil {
		p.unsent = &link{broker: b, node: node}
	}
	return p.unsent
}

// isProven says whether a link is known to lead to a node that runs, and not to its former life.
// One that is shutting down says that it has stopped, and still needs to hear what the others decide.
func (l *link) isProven() bool {
	p := &l.broker.nodes[l.node]
	as := standing(p.says.Standing)
	return l.used || as == running || as == stopped && p.says.Version >= p.joined
}

// sendUnsent passes on what has waited for a link.
func (l *link) sendUnsent() {
	p := &l.broker.nodes[l.node]
	if p.unsent != nil && l.isProven() {
		p.unsent.sayGathered()
		l.sayRecord(p.unsent.out.all())
		p.unsent = nil
	}
}
