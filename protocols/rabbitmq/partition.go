package rabbitmq

import "grapevine/protocols/amqp"

// Partitions: nodes that run and cannot reach one another for a while. Each side
// takes the other for dead and goes on, with masters of its own. When they meet
// again they do not agree any more.

// Partitions is what a cluster does about them: cluster_partition_handling.
type Partitions uint8

const (
	// Ignore leaves both sides as they are, until somebody restarts the nodes of one.
	Ignore Partitions = iota
	// PauseMinority has nodes stop that reach no more than half of all.
	PauseMinority
	// Autoheal has one side begin anew, as nodes of the other: the one with fewer
	// clients, then the one with fewer nodes.
	Autoheal
)

// isMinority says whether so many nodes are too few to go on with.
func (b *Broker) isMinority(s nodeSet) bool {
	return b.config.Partitions == PauseMinority && s.size() <= len(b.nodes)/2
}

// pause stops serving clients until there is a majority again.
func (b *Broker) pause(now int64) {
	b.stop(now, paused)
	b.tell(Event{Kind: Paused, Node: b.self})
	b.announce()
	if b.safeHandover && b.leaving { // nobody may be left to agree
		b.end(now)
	}
}

// isOtherSide says whether a node that runs has gone on without this one.
func (b *Broker) isOtherSide(node int) bool {
	says := &b.nodes[node].says
	return standing(says.Standing) == running && !b.running.has(node) && !nodeSet(says.Running).has(b.self)
}

// checkPartition does what Partitions asks for, if a node is of another side.
func (b *Broker) checkPartition(now int64, node int) {
	says := &b.nodes[node].says
	if !b.isOtherSide(node) {
		return
	}
	b.tell(Event{Kind: Partitioned, Node: node})
	if b.config.Partitions == Ignore {
		b.meetApart(b.linkTo(node))
	}
	if b.config.Partitions != Autoheal {
		return
	}
	if b.senior == b.self && int(says.Senior) == node {
		b.weighIn(b.linkTo(node))
	}
	if b.senior != b.self && nodeSet(says.Running).has(b.senior) {
		b.restart() // whom it takes for its senior is with the others: it is alone, and nobody speaks for it
	}
}

// weighIn tells the other side's senior node the figures of this one.
func (b *Broker) weighIn(l *link) {
	l.weighed = true
	l.say(b.side())
}

// side is what decides who begins anew.
type side struct{ Clients, Nodes, First uint32 }

func (*side) ID() amqp.ID { return ownClass | 80 }
func (m *side) Arguments(see func(string, any)) {
	see("clients", &m.Clients)
	see("nodes", &m.Nodes)
	see("first", &m.First)
}

func (b *Broker) side() *side {
	s := &side{Clients: uint32(len(b.conns)), Nodes: uint32(b.running.size()), First: uint32(b.self)}
	(b.running &^ only(b.self)).each(func(node int) { s.Clients += b.nodes[node].says.Clients })
	return s
}

// clients is how many a node has now, for its senior.
type clients struct{ Count uint32 }

func (*clients) ID() amqp.ID                       { return ownClass | 82 }
func (m *clients) Arguments(see func(string, any)) { see("count", &m.Count) }

// tellClients keeps the senior node's figures true while nodes are missing, which may be another side.
func (b *Broker) tellClients() {
	if b.config.Partitions != Autoheal || b.standing != running || b.running.size() == len(b.nodes) {
		return
	}
	if l, count := b.linkTo(b.senior), uint32(len(b.conns)); l != nil && l.clients != count {
		l.clients = count
		l.say(&clients{count})
	}
}

// beats says whether one side goes on when the other begins anew.
func (s *side) beats(other *side) bool {
	if s.Clients != other.Clients {
		return s.Clients > other.Clients
	}
	if s.Nodes != other.Nodes {
		return s.Nodes > other.Nodes
	}
	return s.First < other.First
}

// giveUp has a side begin anew.
type giveUp struct{}

func (*giveUp) ID() amqp.ID                 { return ownClass | 81 }
func (*giveUp) Arguments(func(string, any)) {}

// compare takes the other side's figures. The side that wins says so: both have
// figures of different instants, and only one may decide.
func (b *Broker) compare(now int64, l *link, theirs *side) {
	if b.standing != running || b.running.has(l.node) {
		return
	}
	if b.self > l.node { // the lower one decides
		if !l.weighed { // this one was not the senior yet when they met
			b.weighIn(l)
		}
		return
	}
	if mine := b.side(); mine.beats(theirs) {
		l.say(&giveUp{})
	} else {
		b.surrender()
	}
}

// surrender ends all nodes of this side, to begin anew with the other.
func (b *Broker) surrender() {
	(b.running &^ only(b.self)).each(func(node int) {
		if l := b.linkTo(node); l != nil {
			l.say(&giveUp{})
		}
	})
	b.restart()
}
