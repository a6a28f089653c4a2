package rabbitmq

import "slices"

// A node runs once the senior one has taken it in, and its links to the others may stand only
// later. RabbitMQ's nodes have theirs before they take clients. So with Guests, what is meant for
// such a node waits as if it were on its way: until the link stands, or the node counts as down.

// unsentCommand is one that waits for the link to its queue's master.
type unsentCommand struct {
	queue *queue
	command
}

// awaitLink keeps a command for the master of a queue, whose node runs and was not reached yet.
func (b *Broker) awaitLink(q *queue, c *command) {
	u := unsentCommand{q, *c}
	u.ids = slices.Clone(c.ids)
	b.nodes[q.leader].unsent = append(b.nodes[q.leader].unsent, u)
}

// sendUnsent passes on what has waited for a link.
func (l *link) sendUnsent() {
	p := &l.broker.nodes[l.node]
	for i := range p.unsent {
		l.passOn(p.unsent[i].queue, &p.unsent[i].command)
	}
	p.unsent = nil
}
