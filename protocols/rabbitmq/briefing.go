package rabbitmq

import "slices"

// briefing is all that is declared, as another node tells it. It counts when it is
// whole.
type briefing struct {
	from    *link
	version uint64
	running nodeSet
	changes []change
}

// learn begins a briefing. One that comes to a running node is from a new senior node. The former
// senior one, and lower-numbered nodes that the briefing lacks, then count as gone even if they
// can be reached, unless they have joined the new one since.
func (b *Broker) learn(now int64, l *link, m *teaching) {
	b.briefing = &briefing{from: l, version: m.Version, running: nodeSet(m.Running)}
	if b.standing == running {
		(b.running&(only(l.node)-1)&^b.briefing.running | only(b.senior)).each(func(before int) {
			if old := b.nodes[before].link; old != nil && old != l && !b.isAhead(before, l.node, m.Version) {
				old.end(now)
			}
		})
	}
}

// isOutdated says whether a change or a briefing comes late from a senior node that has left:
// another has told all up to that version since.
func (b *Broker) isOutdated(l *link, version uint64) bool {
	return l.deposed || b.standing == running && !b.present.has(l.node) && version <= b.briefed
}

// hasLeft says whether a node shuts down, and is gone for this one. It may not have heard that yet.
func (b *Broker) hasLeft(node int) bool {
	return b.standing == running && !b.present.has(node) && standing(b.nodes[node].says.Standing) == stopped
}

// learned applies a briefing that is whole. Exchanges and bindings are made anew; queues
// that are still there keep their messages.
func (b *Broker) learned(now int64, from *link) {
	told := b.briefing
	if told == nil || told.from != from {
		return // another teacher has begun since, and is not done
	}
	b.briefing = nil
	var before []map[string]*exchange
	for _, name := range sorted(b.vhosts) {
		before = append(before, b.vhosts[name].exchanges)
		b.vhosts[name].exchanges, b.vhosts[name].policies = newVhost(name).exchanges, nil
	}
	for _, number := range sorted(b.queues) {
		b.govern(b.queues[number])
	}
	leaders := map[*queue]int{}
	known := map[uint64]bool{}
	for _, c := range told.changes {
		if m, ok := c.(*queueMade); ok {
			// The number alone does not tell: both sides of a partition give out the same ones.
			q := b.queues[m.Number]
			known[m.Number] = q != nil && q.name == m.Queue && q.vhost.name == m.VHost && !q.hasOtherMembers(m)
		}
	}
	for _, number := range sorted(b.queues) {
		if !known[number] {
			b.setAside(b.queues[number], told)
			b.discard(now, b.queues[number])
		} else if q := b.queues[number]; b.running.has(q.leader) || !b.present.has(q.leader) || !told.running.has(q.leader) {
			leaders[q] = q.leader
		} else {
			leaders[q] = nobody // this node alone has missed it, and sent it nothing since
		}
	}
	for _, c := range told.changes {
		if m, ok := c.(*policyMade); ok {
			m.set(b) // where mirrors are is taught with their queues
			continue
		}
		c.apply(b, now)
	}
	if b.config.Guests {
		for i, vhost := range sorted(b.vhosts) {
			for _, name := range sorted(b.vhosts[vhost].exchanges) {
				b.vhosts[vhost].exchanges[name].keepSafe(before[i][name])
			}
		}
	}
	b.version, b.briefed = told.version, told.version
	b.heardByAll()
	if b.disk != nil {
		b.beginFile(now)
	}
	b.vanished, b.briefedAt = b.vanished|b.present&^told.running, now
	b.senior, b.present, b.orphaned = told.from.node, told.running, false
	added := told.running &^ b.running
	b.setRunning(now, told.running)
	if b.standing == running {
		b.announce()
		b.withdraw(^told.running)
		b.proposeAgain(now)
		b.followAll()
		b.sendOutboxes(now)
		for _, number := range sorted(b.queues) {
			if q := b.queues[number]; q != nil && !q.hasLog() { // a new leader says so again
				was, ok := leaders[q]
				if ok && was != nobody && told.running.has(was) && !told.running.has(q.leader) {
					// A promotion is undone, and may be repeated. That master would keep consumers that were cancelled now.
					b.vanished, ok = b.vanished|only(q.leader), false
				}
				b.catchUpWith(now, q, ok && (was != q.leader || (b.vanished&told.running).has(was)))
			}
		}
		b.eachQuorum(func(m *quorum) {
			if m.leads && m.ignored&added != 0 { // their channels still wait
				b.change(now, &queueLed{m.queue.number, uint8(b.self)}, nil)
			}
		})
	}
	b.vanished &^= told.running
	b.inherit(now)
}

// hasOtherMembers says whether a quorum queue and the one that is taught were made apart, each by a
// majority of its own. Their logs have the same terms for different entries.
func (q *queue) hasOtherMembers(m *queueMade) bool {
	return slices.ContainsFunc(q.quorumMembers(), func(node int) bool {
		return node != int(m.Leader) && !slices.Contains([]byte(m.Mirrors), byte(node))
	})
}

// catchUpWith does for a queue what the changes would have done that only a briefing has told of.
func (b *Broker) catchUpWith(now int64, q *queue, moved bool) {
	for node := range b.nodes {
		if q.leader != b.self || node == b.self {
			continue
		}
		if !slices.Contains(q.mirrors, node) {
			b.unfollowed(q, node)
		}
		if !b.running.has(node) {
			q.process.leaveNode(now, node)
		}
	}
	if moved {
		b.moved(now, q, false)
	}
}

// missMasters tells channels that their masters are gone, at those of these nodes that have vanished.
// That cannot be done at the briefing: as a rule a nodeGone follows it, and promotes mirrors.
func (b *Broker) missMasters(now int64, nodes nodeSet) {
	if nodes &= b.vanished; nodes == 0 {
		return
	}
	b.vanished &^= nodes
	for _, number := range sorted(b.queues) {
		if q := b.queues[number]; q != nil && !q.hasLog() && nodes.has(q.leader) {
			b.moved(now, q, false)
		}
	}
}

// discard takes away a queue that the senior node lacks, and refuses its unconfirmed messages. A queue's end
// counts as a confirm, but this one may never have been deleted: that node may not have heard of it.
func (b *Broker) discard(now int64, q *queue) {
	for _, id := range sorted(b.conns) {
		c := b.conns[id]
		for _, number := range sorted(c.channels) {
			ch := c.channels[number]
			for i := range ch.pending.all() {
				ch.settledAt(i, q, true)
			}
		}
	}
	(&queueGone{q.number}).remove(b, now)
}

// setAside keeps, in memory, the member of a quorum queue of which a new senior node has never heard.
// The declare is often proposed again, and gives the same queue, while the first leader lives on
// across a partition. A member that had forgotten its vote would elect a second one for that term.
func (b *Broker) setAside(q *queue, told *briefing) {
	if q.quorum != nil && b.standing == running && told.version < b.version {
		b.aside = append(b.aside, q)
	}
}

// takeBack gives a new queue the vote and the log that were set aside for it.
func (b *Broker) takeBack(now int64, q *queue) {
	i := slices.IndexFunc(b.aside, func(old *queue) bool { return old.number == q.number })
	if i < 0 {
		return
	}
	old := b.aside[i]
	b.aside = slices.Delete(b.aside, i, i+1)
	if old.name != q.name || old.vhost != q.vhost || !slices.Equal(old.quorumMembers(), q.quorumMembers()) {
		return
	}
	if q.kept = &old.quorum.node.Saved; b.disk != nil {
		b.notePlace(now, q)
		b.keepQuorum(now, q)
	}
}

// admit lets a node join, once it is noted on the disk. Otherwise this one might crash, begin
// without waiting for it, and undo all that it has done since.
func (b *Broker) admit(now int64, l *link, noted bool) {
	if b.standing != running || b.senior != b.self || b.leaving {
		l.say(b.hello(l)) // by which it sees whom to ask
		return
	}
	if b.present.has(l.node) && !l.joined {
		b.order(now, b.self, 0, &nodeGone{Node: uint8(l.node)}) // nobody has missed its former life
	}
	if !noted {
		b.expect(now, l)
		return
	}
	l.joined = true
	b.teach(l)
	b.order(now, b.self, 0, &nodeUp{uint8(l.node)})
}

// expect writes a node down as a member, and admits it when that is safe.
func (b *Broker) expect(now int64, l *link) {
	if l.expected {
		return
	}
	l.expected = true
	b.noteMembers(now)
	b.journal.await(now, confirmation{then: func() {
		if l.expected = false; b.linkTo(l.node) == l {
			b.admit(b.now, l, true)
		} else if b.standing == running {
			b.noteMembers(b.now)
		}
	}})
}

// expected are the nodes that wait to be admitted.
func (b *Broker) expected() (nodes nodeSet) {
	for node := range b.nodes {
		if l := b.linkTo(node); l != nil && l.expected {
			nodes |= only(node)
		}
	}
	return nodes
}

// teach tells a node all that is declared.
func (b *Broker) teach(l *link) {
	l.say(&teaching{b.version, uint64(b.running | only(l.node))})
	b.eachChange(func(c change) { l.say(c) })
	l.say(&taught{})
}
