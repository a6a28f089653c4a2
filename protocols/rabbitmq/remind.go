package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// While the senior node changes, nodes may hear of a promotion in any order, and a briefing may undo it
// for a moment. So a node drops what comes before it is the master, unless it can foresee that
// (mayInherit), and forgets what it had if it resigns. Most senders begin anew by themselves. Those that
// have not, half a tick after the promotion, are reminded.

// missed is what a node has dropped or forgotten for a mirrored queue, and has not been sent again.
type missed struct {
	followers nodeSet
	requests  []request
}

// request is a channel's consumer or question, or the first of an outbox's messages.
type request struct {
	from ref
	tag  string
	seq  uint64
}

// reminder asks a mirror to follow again.
type reminder struct{ whole }

func (*reminder) ID() amqp.ID { return ownClass | 74 }

// isRequest says whether its sender would wait for ever if it were lost.
func (c *command) isRequest() bool { return c.asks() || c.op == reconsume || c.origin.posted() }

func (m *missed) add(r request) {
	if !slices.ContainsFunc(m.requests, func(other request) bool { return other.from == r.from && other.tag == r.tag }) {
		m.requests = append(m.requests, r)
	}
}

// addAll notes what a master has that resigns.
func (m *missed) addAll(p *process) {
	for node, f := range p.followers {
		if f != nil {
			m.followers |= only(node)
		}
	}
	for _, c := range p.consumers {
		m.add(request{from: c.at, tag: c.tag})
	}
	for _, id := range sorted(p.unconfirmed) {
		m.add(request{from: p.unconfirmed[id].to, seq: p.unconfirmed[id].seq})
	}
}

// came strikes off what a command repeats or ends.
func (m *missed) came(c *command) {
	m.requests = slices.DeleteFunc(m.requests, func(r request) bool {
		return r.from == c.from && (c.op == leave || c.isRequest() && r.tag == c.tag && r.seq == c.seq)
	})
}

// remind asks for all that this node's masters still miss.
func (b *Broker) remind(now int64) {
	for _, p := range b.processes {
		q := p.queue
		if now < p.remindAt || q.hasLog() {
			continue
		}
		q.missed.followers.each(func(node int) {
			if l := b.linkTo(node); l != nil && p.followers[node] == nil && slices.Contains(q.mirrors, node) {
				l.say(&reminder{whole{q.number}})
			}
		})
		for _, r := range q.missed.requests {
			if r.from.node != b.self && b.running.has(r.from.node) {
				b.notify(r.from, &notice{kind: reminded, queue: q, tag: r.tag, id: uint64(b.self)})
			}
		}
		q.missed = missed{}
	}
}

// repeat sends a request again, if it still stands.
func (b *Broker) repeat(from ref, n *notice) {
	q, ch := n.queue, b.channelOf(from)
	switch {
	case q == nil || q.leader != int(n.id):
	case from == b.outboxRef():
		b.sendOutbox(b.now, q)
	case ch == nil:
	case ch.answered != nil && ch.askedOf == q && ch.asked.tag == n.tag:
		again := ch.asked
		ch.send(b.now, q, &again)
	case ch.consumers[n.tag] != nil && ch.consumers[n.tag].queue == q:
		again := ch.consumers[n.tag].asked
		again.op = reconsume
		ch.send(b.now, q, &again)
	}
}
