//go:build !js

package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// A side of a partition deletes a quorum queue or a stream only for itself (apart.go), and a node
// drops one when it joins a side that lacks it. Members send no heart-beats, so the others would wait
// for ever. Therefore nodes that are apart tell one another which of these queues they have: on each
// new link, and after each change.
//
// A queue that half of its members lack is disbanded: it can decide nothing, so guests are refused.
// It is not deleted, as it may have the last copy of confirmed messages, and members may come back.

// compareSoon has compareApart run after a queue has come or gone.
func (b *Broker) compareSoon(now int64, q *queue) {
	if b.config.Guests && q.hasLog() && slices.ContainsFunc(b.nodes, func(p peer) bool { return p.link != nil && p.link.apart }) {
		b.wake = min(b.wake, now)
	}
}

// compareApart tells the other sides which queues with a log this node has, and notes which they lack.
func (b *Broker) compareApart(now int64) {
	if !b.config.Guests || b.standing != running {
		return
	}
	var list *quorumList
	for node := range b.nodes {
		l := b.linkTo(node)
		if l == nil || !l.apart {
			continue
		}
		if list == nil {
			list = b.listQuorums()
		}
		if l.listed == nil || *l.listed != *list {
			l.listed = list
			l.say(list)
		}
		if l.has != nil && !b.running.has(node) {
			b.noteLacking(now, node, func(q *queue) bool {
				_, has := slices.BinarySearch(l.has, q.named())
				return !has
			})
		}
	}
}

func (b *Broker) listQuorums() *quorumList {
	var names []uint64
	for _, number := range sorted(b.queues) {
		if q := b.queues[number]; q.hasLog() {
			names = append(names, q.named())
		}
	}
	slices.Sort(names)
	return &quorumList{packIDs(names)}
}

func (b *Broker) hearList(now int64, l *link, m *quorumList) {
	l.has = unpackIDs(m.Queues)
	b.meetApart(l)
	b.compareApart(now)
}

// lacksNothing is for a node that joins this side, which teaches it all queues.
func (b *Broker) lacksNothing(now int64, node int) {
	b.noteLacking(now, node, func(*queue) bool { return false })
}

// noteLacking does what follows when a node has dropped a queue, or has it again.
func (b *Broker) noteLacking(now int64, node int, lacks func(*queue) bool) {
	for _, number := range sorted(b.queues) {
		q := b.queues[number]
		if q == nil || !q.hasLog() || lacks(q) == q.lacking.has(node) {
			continue
		}
		was := q.isDisbanded()
		q.lacking ^= only(node)
		if m := q.quorum; m != nil {
			m.noteLacking(now, node)
		}
		if is := q.isDisbanded(); is && !was {
			b.disband(now, q)
		} else if was && !is && !b.leaving {
			if b.joinQuorum(now, q); q.quorum != nil {
				q.quorum.node.Hurry(now) // or those that come back empty may elect one of themselves
				b.soon(now)
			}
		}
	}
}

// disband ends this node's member and keeps only its log. Messages that nobody can consume or
// trim must not count towards the memory alarm.
func (b *Broker) disband(now int64, q *queue) {
	if m := q.quorum; m != nil {
		m.leave(now)
		m.restore(now, nil)
		b.joined = without(b.joined, func(other *queue) bool { return other == q })
	}
	b.turnChannels(now, q)
}

// noteLacking has another member lead in the place of one that has dropped the queue, and takes back
// what that node's channels had. If it has the queue again, it hears who leads.
func (m *quorum) noteLacking(now int64, node int) {
	if m.queue.lacking.has(node) {
		if m.node.Lost(now, node); m.leads {
			m.queue.process.leaveNode(now, node)
		}
	} else if m.tellAgain(node); m.broker.linkTo(node) != nil {
		m.node.Reached(now, node)
	}
	m.settle(now)
}

// isDisbanded says whether half of a queue's members or more are known to lack it.
func (q *queue) isDisbanded() bool {
	return q.lacking != 0 && 2*len(slices.DeleteFunc(q.quorumMembers(), q.lacking.has)) <= 1+len(q.mirrors)
}

// refuseDisbanded answers a message or a question in the place of a disbanded queue.
// A declare and a delete succeed.
func (b *Broker) refuseDisbanded(q *queue, c *command) {
	switch {
	case c.op == look:
		b.notify(c.from, &notice{kind: answer})
	case c.asks():
		b.notify(c.from, &notice{kind: answer, err: amqp.Errorf(amqp.NotFound,
			"queue '%s' in vhost '%s' has too few members: another side of a partition has deleted it, or never had it. Delete it here too", q.name, q.vhost.name)})
	case c.seq != 0:
		b.notify(c.from, &notice{kind: refused, queue: q, seq: c.seq})
	}
}
