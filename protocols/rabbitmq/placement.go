package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// Where queues are, and where they go when nodes come and go. All nodes work this
// out from the same changes, and so agree.

// Policy says what queues have besides what they were declared with.
type Policy struct {
	// MinMasters has a new queue's master at the node that has the fewest
	// (queue_master_locator: min-masters), and not at the client's node, unless the
	// queue's arguments ask for that.
	MinMasters bool
	// Mirrors is how many copies a queue has besides its master; -1: one at each node.
	Mirrors int
	// Nodes are where mirrors may be (ha-mode: nodes), by their names; nil: anywhere.
	Nodes []string
	// SyncAutomatically is ha-sync-mode: automatic. Otherwise a mirror that comes later
	// lacks what is older, until that was consumed or somebody calls Synchronise.
	SyncAutomatically bool
	// PromoteOnlySynced is ha-promote-on-failure: when-synced. Otherwise a mirror that
	// lacks messages becomes the master if there is no better one.
	PromoteOnlySynced bool
	// PromoteAlways is ha-promote-on-shutdown: always. Otherwise a queue waits for a
	// master that was stopped in order, rather than lose messages.
	PromoteAlways bool
}

// nodeGone says that a node does not run any more.
type nodeGone struct {
	Node    uint8
	Orderly bool
	awaited bool // it is starting with its disk, or its queues were left waiting for it. Only the node that begins says so, to itself
}

func (*nodeGone) ID() amqp.ID { return ownClass | 7 }
func (m *nodeGone) Arguments(see func(string, any)) {
	see("node", &m.Node)
	see("orderly", &m.Orderly)
}
func (m *nodeGone) durable(*Broker) bool { return false } // placed queues are written down one by one

func (m *nodeGone) apply(b *Broker, now int64) {
	node := int(m.Node)
	if node >= len(b.nodes) {
		return
	}
	if node == b.self {
		if b.handedOver = m.Orderly; !m.Orderly {
			b.restart() // the others have gone on without this one
		}
		return // it keeps what it has: who knows whether the others have heard
	}
	b.present &^= only(node) // first, or the end of its link would have this change ordered again, within itself
	b.vanished &^= only(node)
	if m.Orderly && b.standing == running && b.isMinority(b.running&^only(node)) {
		b.pause(now)
		return
	}
	l, as := b.nodes[node].link, standing(b.nodes[node].says.Standing)
	missed := l != nil && !m.Orderly && b.running.has(node) && !b.hasRejoined(node)
	startsAnew := missed && l.greeted && (as == waking || as == joining)
	if missed && !startsAnew {
		l.end(now) // others cannot reach it: then it is gone for all
	}
	wasSenior := b.senior == node
	if b.without(now, node); wasSenior && b.senior == b.self {
		b.heirOf = node + 1
	}
	if startsAnew {
		l.say(b.hello(l)) // should the link lead to the life that is gone after all, that ends it
	}
	for _, number := range sorted(b.queues) {
		q := b.queues[number]
		switch {
		case q.exclusive && q.owner.node == node || q.leader == node && !q.durable && len(q.mirrors) == 0:
			(&queueGone{number}).apply(b, now)
			continue
		case q.isStream() && b.isOut(q):
			b.moved(now, q, false)
		case q.hasLog(): // its members find another leader
		case q.leader == node:
			b.succeed(now, q, m)
		case slices.Contains(q.mirrors, node):
			q.mirrors = slices.DeleteFunc(q.mirrors, func(other int) bool { return other == node })
			q.synced &^= only(node)
			if q.leader == b.self {
				b.unfollowed(q, node)
			}
		}
		b.addMirrors(now, q)
		if q.process != nil && q.process.leading { // a briefing may have named a quorum queue's former leader
			q.process.leaveNode(now, node)
			q.quorum.tellAgain(node)
		}
		b.notePlace(now, q)
	}
	if !m.Orderly {
		b.unacknowledged(now, node)
	}
}

// hasRejoined says whether a node has had later changes from the senior one than this node, which
// is catching up: the life that is gone by the present change is a former one.
func (b *Broker) hasRejoined(node int) bool {
	return b.senior != b.self && b.senior != node && b.isAhead(node, b.senior, b.version)
}

// isAhead says whether a node runs with a senior one, and has had changes beyond a version.
func (b *Broker) isAhead(node, senior int, version uint64) bool {
	says := &b.nodes[node].says
	return standing(says.Standing) == running && int(says.Senior) == senior && says.Version > version
}

// nodeUp says that a node has come.
type nodeUp struct{ Node uint8 }

func (*nodeUp) ID() amqp.ID                       { return ownClass | 8 }
func (m *nodeUp) Arguments(see func(string, any)) { see("node", &m.Node) }
func (m *nodeUp) durable(*Broker) bool            { return false }
func (m *nodeUp) apply(b *Broker, now int64) {
	node := int(m.Node)
	if node >= len(b.nodes) {
		return
	}
	as := standing(b.nodes[node].says.Standing)
	ranBefore := as == stopped || as == paused || as == running && b.nodes[node].says.Version < b.version
	if l := b.linkTo(node); l != nil && ranBefore && !b.running.has(node) {
		l.end(now) // it leads to the node's former life: later its end would be taken for that of this one
	}
	b.withdraw(only(node))
	b.missMasters(now, only(node))
	b.present |= only(node)
	if b.setRunning(now, b.running|only(node)); node == b.self {
		b.begin(now)
	}
	b.tell(Event{Kind: NodeUp, Node: node})
	for _, number := range sorted(b.queues) {
		q := b.queues[number]
		if q.leader == node {
			b.follow(q) // its mirrors have waited for it
		}
		b.addMirrors(now, q)
		b.notePlace(now, q)
	}
}

// places are the nodes that may get a master or a mirror. All nodes have to choose alike, so a loss
// that only this one has noticed does not count. Those that the senior node has noticed do:
// its briefing has told the others of them.
func (b *Broker) places() nodeSet {
	if b.senior == b.self {
		return b.present & b.running
	}
	return b.present
}

// succeed finds a new master for a queue.
func (b *Broker) succeed(now int64, q *queue, gone *nodeGone) {
	old := q.leader
	next := slices.IndexFunc(q.mirrors, func(node int) bool { return q.synced.has(node) && b.places().has(node) })
	unsynced := next < 0
	if unsynced && !gone.awaited && (gone.Orderly && q.policy.PromoteAlways || !gone.Orderly && !q.policy.PromoteOnlySynced) {
		next = slices.IndexFunc(q.mirrors, func(node int) bool { return b.places().has(node) })
	}
	if next >= 0 {
		q.leader = q.mirrors[next]
		q.mirrors = slices.Delete(q.mirrors, next, next+1)
		if unsynced {
			q.synced = 0
		}
		q.synced = q.synced&^only(old) | only(q.leader)
		b.tell(Event{Kind: Promoted, Queue: q.name, Node: q.leader, Again: unsynced})
		if q.process != nil && q.leader != b.self && !q.process.follows {
			b.throwAway(now, q, nil) // it is from a former life, and no master has looked at it
		}
		b.settleIn(now, q)
		if b.config.Guests && q.leader == b.self {
			for _, e := range q.process.entries() {
				e.again = true // who knows what the old master had delivered
			}
		}
	}
	b.moved(now, q, false)
}

// addMirrors gives a queue as many mirrors as its policy wants. They begin empty.
func (b *Broker) addMirrors(now int64, q *queue) {
	if q.exclusive || !b.places().has(q.leader) || q.hasLog() {
		return
	}
	want := b.mirrorsWanted(q)
	for i := range b.nodes {
		node := (q.leader + 1 + i) % len(b.nodes)
		if len(q.mirrors) >= want {
			return
		}
		if node != q.leader && b.places().has(node) && !slices.Contains(q.mirrors, node) && b.mayMirror(q, node) {
			q.mirrors = append(q.mirrors, node)
			q.synced &^= only(node)
			b.settleIn(now, q)
		}
	}
}

// settleIn gives this node what it is to have of a queue: its master, a mirror, or
// nothing.
func (b *Broker) settleIn(now int64, q *queue) {
	if q.hasLog() {
		if q.process == nil {
			q.process = newProcess(now, q, b)
		}
		b.joinQuorum(now, q)
		return
	}
	leads := q.leader == b.self
	has := leads || slices.Contains(q.mirrors, b.self) || b.standing == waking // then nobody knows yet
	if q.process == nil && has {
		q.process = newProcess(now, q, b)
		q.process.headOnly = b.config.Guests
	} else if q.process != nil && !has {
		for _, e := range q.process.entries() {
			b.forget(q, e)
		}
		q.process = nil
	}
	b.processes = slices.DeleteFunc(b.processes, func(p *process) bool { return p.queue == q })
	if leads {
		b.processes = append(b.processes, q.process)
		if !q.process.leading {
			b.journal.discount(q)
			q.process.remindAt = now + b.config.TickMicros/2
		}
		q.process.lead(now)
		b.soon(q.process.deadline())
	} else if has {
		q.process.resign(now)
		b.follow(q)
	}
}

// notePlace writes down where a queue is now.
func (b *Broker) notePlace(now int64, q *queue) {
	if b.disk != nil && q != nil && b.queues[q.number] == q && q.durable && !q.exclusive {
		b.journal.record(now, q.made())
	}
}

// made is the change that makes the queue as it is now.
func (q *queue) made() *queueMade {
	m := &queueMade{VHost: q.vhost.name, Number: q.number, Owner: uint64(q.owner.conn), OwnerNode: uint8(q.owner.node), Leader: uint8(q.leader), Synced: uint64(q.synced),
		QueueDeclare: amqp.QueueDeclare{Queue: q.name, Durable: q.durable, AutoDelete: q.autoDelete, Exclusive: q.exclusive, Declared: q.declared}}
	for _, node := range q.mirrors {
		m.Mirrors += amqp.LongString([]byte{byte(node)})
	}
	return m
}

// place chooses the node of a new queue's master.
func (b *Broker) place(by locator, exclusive bool) int {
	if b.config.Policy.MinMasters && by == byPolicy {
		by = fewest
	}
	if by == byPolicy || by == clientLocal || exclusive {
		return b.self
	}
	count := make([]int, len(b.nodes))
	for _, number := range sorted(b.queues) {
		count[b.queues[number].leader]++
	}
	best, turn := -1, int(b.lastQueue)%b.running.size()
	b.running.each(func(node int) {
		if best < 0 || by == fewest && count[node] < count[best] || by == anywhere && turn == 0 {
			best = node
		}
		turn--
	})
	return best
}

// leaveNode ends all that the channels of a node had at a queue, and gives it to other consumers.
func (p *process) leaveNode(now int64, node int) {
	p.leaveAll(now, func(r ref) bool { return r.node == node })
	p.dispatch(now)
	p.host.soon(p.deadline())
}
