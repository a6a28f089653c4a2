package rabbitmq

import (
	"math/bits"

	"grapevine/protocols/amqp"
)

// Who belongs to the cluster.
//
// Nodes that run know the same exchanges, queues and bindings. A node that starts
// asks them for these. If none of them runs, the one begins that knows most, and it
// waits for all with whom it ran when it stopped: one of them may know more. For the
// others it waits a few seconds, in which those that run reach it.
//
// Whoever cannot be reached counts as down. If it was only the network, both sides
// have gone on by themselves: partition.go has what is done then.

// cluster is what a broker knows of the other nodes, and of what it has agreed on with
// them.
type cluster struct {
	self         int // this node
	standing     standing
	leaving      bool // Shutdown has begun
	handedOver   bool // its leaving is among the changes that it has made
	life         uint64
	nodes        []peer
	links        map[Conn]*link
	redialAt     int64
	listensUntil int64   // so long a node that starts gives all others to reach it, before it begins without them
	senior       int     // the node that puts changes in order; while joining: the one that was asked
	heirOf       int     // 1 + the senior node before this one, if that has left in order: until it is gone it may tell more
	orphaned     bool    // it has lost the senior node, and the next one has not taught it yet
	running      nodeSet // the nodes that belong together now
	present      nodeSet // the same, by the changes that were made so far
	before       nodeSet // those that were present when the node stopped
	version      uint64  // of what is declared: how many changes there were
	tokens       uint64
	proposals    map[uint64]proposal
	orders       map[uint64]*ordered // by version
	unheard      *ordered            // the latest nodeGone, until the other nodes have made it too
	briefing     *briefing
	briefed      uint64   // the version of the latest whole one
	skipped      bool     // it may have missed changes, which the next briefing makes up for
	briefedAt    int64    // when the latest one came
	vanished     nodeSet  // the nodes that are gone by a briefing, and by no change since
	aside        []*queue // see setAside
	joined       []*queue // those of which it is a member, by number
	early        []early
	diskFirst    bool           // see WaitForDisk
	safeHandover bool           // see HandOverSafely
	streamDelay  int64          // see SetStreamDelay
	held         []confirmation // entries whose masters are to be told that they are here
}

// nodeSet has a bit for each node.
type nodeSet uint64

func only(node int) nodeSet         { return 1 << node }
func (s nodeSet) has(node int) bool { return s>>node&1 != 0 }
func (s nodeSet) size() int         { return bits.OnesCount64(uint64(s)) }
func (s nodeSet) first() int        { return bits.TrailingZeros64(uint64(s)) }
func (s nodeSet) each(visit func(int)) {
	for ; s != 0; s &= s - 1 {
		visit(s.first())
	}
}

// standing is whether a node takes part.
type standing uint8

const (
	waking  standing = iota // it looks for one that runs
	joining                 // it has asked one for what is declared
	running
	paused // it is in a minority, and waits for the others
	stopped
)

// peer is another node, as this one sees it.
type peer struct {
	link   *link  // nil: there is none
	number uint64 // of the latest connection that it dialled
	since  int64  // when it joined those that run
	joined uint64 // the version of what is declared at that time
	says   hello  // the last one it said
	unsent *link  // what waits for the link: see unlinked.go

	ranBefore bool // it has left, or this node has restarted
}

// hello is said when a connection stands, and again when it has changed.
type hello struct {
	Node, Standing uint8
	Link           uint64 // by its dialler: which of its connections this is; they go up
	Life           uint64 // when it began
	Version        uint64 // how many changes it knows
	Running        uint64 // with whom it runs, or did when it stopped
	Senior         uint8
	Clients        uint32
}

func (*hello) ID() amqp.ID { return ownClass | 50 }
func (m *hello) Arguments(see func(string, any)) {
	see("node", &m.Node)
	see("standing", &m.Standing)
	see("link", &m.Link)
	see("life", &m.Life)
	see("version", &m.Version)
	see("running", &m.Running)
	see("senior", &m.Senior)
	see("clients", &m.Clients)
}

func (b *Broker) hello(l *link) *hello {
	with := b.running
	if b.standing == waking || b.standing == joining {
		with = b.before
	}
	as := b.standing
	if b.leaving && !(b.safeHandover && as == paused) {
		as = stopped // nobody is to join it any more
	}
	l.with, l.clients = with, uint32(len(b.conns))
	return &hello{uint8(b.self), uint8(as), l.number, b.life, b.version, uint64(with), uint8(b.senior), l.clients}
}

func (b *Broker) announce() {
	for node := range b.nodes {
		if l := b.nodes[node].link; l != nil {
			l.say(b.hello(l))
		}
	}
	for _, id := range sorted(b.links) {
		if l := b.links[id]; l.node < 0 || b.nodes[l.node].link != l { // who has not said its name yet has had a hello, too
			l.say(b.hello(l))
		}
	}
}

// linkTo is the connection to a node; nil: it cannot be reached.
func (b *Broker) linkTo(node int) *link {
	if l := b.nodes[node].link; l != nil && l.greeted {
		return l
	}
	return nil
}

// reached are the nodes that can be reached, and this one.
func (b *Broker) reached() nodeSet {
	s := only(b.self)
	for node := range b.nodes {
		if b.linkTo(node) != nil {
			s |= only(node)
		}
	}
	return s
}

// heard takes a hello.
func (b *Broker) heard(now int64, l *link, m *hello) {
	node := int(m.Node)
	if node >= len(b.nodes) || node == b.self || l.node >= 0 && l.node != node {
		l.end(now)
		return
	}
	p := &b.nodes[node]
	if l.node = node; p.link != l {
		if m.Link < p.number {
			l.end(now) // its dialler has given it up: it was long on its way
			return
		}
		if old := p.link; old != nil {
			old.end(now) // it has begun anew, and this end had not noticed
		}
		p.link, p.number = l, m.Link
	}
	p.says = *m
	if b.hasLeftOut(node) {
		l.greeted = true // so that its end counts
		l.end(now)
		return
	}
	l.sendUnsent()
	if !l.greeted {
		l.greeted = true
		if b.keepsNumbers() {
			l.say(&queuesNumbered{b.lastQueue})
		}
		b.eachQuorum(func(m *quorum) {
			m.node.Reached(now, node)
			m.settle(now)
		})
	}
	switch b.standing {
	case joining:
		if node == b.senior { // it is not the one to ask any more
			b.wakeAgain(now)
		}
	case waking:
		b.wakeUp(now)
	case paused:
		if b.reached().size() > len(b.nodes)/2 {
			b.restart()
		}
	case running:
		if b.gaveUpUnheard(l) || b.isMistakenForSenior(l) {
			l.say(b.hello(l))
		}
		b.checkKnown()
		b.checkPartition(now, node)
	}
}

// gaveUpUnheard says whether this node alone has given another up while their first hellos were on
// their way. That one takes the link for good, and would never ask the senior node to choose between them.
func (b *Broker) gaveUpUnheard(l *link) bool {
	says := &b.nodes[l.node].says
	return l.node < b.self && !b.orphaned && (l.with & b.present &^ b.running).has(l.node) &&
		standing(says.Standing) == running && nodeSet(says.Running).has(b.self)
}

// isMistakenForSenior says whether a node waits to be taught by this one, and has not heard that it
// was given up here. With Autoheal, checkPartition ends that wait.
func (b *Broker) isMistakenForSenior(l *link) bool {
	says := &b.nodes[l.node].says
	return b.config.Partitions != Autoheal && b.senior != b.self && (l.with &^ b.running).has(l.node) &&
		standing(says.Standing) == running && int(says.Senior) == b.self
}

// hasLeftOut says whether a node that counts as running with this one has gone on without it. A
// hello from before both had joined says nothing of that; nor one of a node that lacks its own
// senior, and is still being taught.
func (b *Broker) hasLeftOut(node int) bool {
	p := &b.nodes[node]
	with := nodeSet(p.says.Running)
	return b.standing == running && !b.leaving && b.running.has(node) && standing(p.says.Standing) == running &&
		!with.has(b.self) && with.has(int(p.says.Senior)) && p.says.Version >= max(p.joined, b.nodes[b.self].joined)
}

// checkKnown begins anew if the senior node was lost before the next one had heard that this one had joined.
// A node that shuts down ends then, and with HandOverSafely also if the senior one pauses.
func (b *Broker) checkKnown() {
	says := &b.nodes[b.senior].says
	if b.orphaned && standing(says.Standing) == running && int(says.Senior) == b.senior && !nodeSet(says.Running).has(b.self) {
		b.restart()
	} else if b.safeHandover && b.leaving && standing(says.Standing) == paused {
		b.end(b.now)
	}
}

// listenMicros is how long a node that starts takes silence for slowness, at most.
const listenMicros = 5_000_000

// wakeUp finds out whether a node can begin to run, and with whom.
func (b *Broker) wakeUp(now int64) {
	here := only(b.self)
	waits := b.before
	for node := range b.nodes {
		l := b.linkTo(node)
		if l == nil {
			continue
		}
		switch says := &b.nodes[node].says; standing(says.Standing) {
		case running:
			// Only the senior node can be joined, once there is a link to it.
			senior := int(says.Senior)
			if senior == b.self {
				waits |= only(node) // it has not noticed yet that this one had stopped
				continue
			}
			if l := b.linkTo(senior); l != nil {
				b.standing, b.senior = joining, senior
				l.say(&join{})
			}
			return
		case waking:
			here |= only(node)
			if with := nodeSet(says.Running); !with.has(b.self) || says.Version >= b.version {
				waits |= with // otherwise this one has outlived it, and knows who has left since
			}
		}
	}
	switch {
	case waits&^here != 0 || b.isMinority(here) || !b.knowsMost(here):
	case b.reached().size() < len(b.nodes) && now < b.listensUntil:
		b.wake = min(b.wake, b.listensUntil)
	default:
		b.senior, b.present = b.self, only(b.self)
		b.setRunning(now, only(b.self))
		b.begin(now)
		for node := range b.nodes {
			if node != b.self {
				b.make(now, &nodeGone{Node: uint8(node), awaited: here.has(node) || !b.before.has(node)}, b.version+1) // until it joins
			}
		}
	}
}

// wakeAgain gives up joining.
func (b *Broker) wakeAgain(now int64) {
	b.standing = waking
	if b.wakeUp(now); b.standing == waking {
		b.announce() // who has heard that it joins does not count on it
	}
}

// knowsMost says whether this node is the one that is to begin, of those that are
// here. One that was cut off may have taken the others for dead and gone on for a
// moment: they do not say that they ran with it.
func (b *Broker) knowsMost(here nodeSet) bool {
	ranWith := func(node int) (nodeSet, uint64) {
		if node == b.self {
			return b.before, b.version
		}
		return nodeSet(b.nodes[node].says.Running), b.nodes[node].says.Version
	}
	best, most, agreed := -1, uint64(0), false
	here.each(func(node int) {
		with, version := ranWith(node)
		agrees := true
		with.each(func(other int) {
			theirs, _ := ranWith(other)
			agrees = agrees && theirs.has(node)
		})
		if best < 0 || agrees && !agreed || agrees == agreed && version > most {
			best, most, agreed = node, version, agrees
		}
	})
	return best == b.self
}

// begin starts to serve clients.
func (b *Broker) begin(now int64) {
	b.standing, b.nodes[b.self].joined = running, b.version
	b.tell(Event{Kind: Running, Node: b.self})
	b.announce()
	b.findApart()
	b.followAll()
	for _, number := range sorted(b.queues) {
		if q := b.queues[number]; q.hasLog() {
			b.joinQuorum(now, q)
		}
	}
	for _, p := range b.processes {
		b.soon(p.deadline())
	}
	b.sendOutboxes(now)
}

// members is what the disk keeps of the cluster.
type members struct{ Running, Version uint64 }

func (*members) ID() amqp.ID { return ownClass | 23 }
func (m *members) Arguments(see func(string, any)) {
	see("running", &m.Running)
	see("version", &m.Version)
}

// noteMembers writes down who belongs to the cluster by the changes that were made.
//
// Nodes that shut down together each see the others leave. Where minorities pause, a node that starts
// does not listen for all others first, so none of these may remember that it was the last.
func (b *Broker) noteMembers(now int64) {
	if b.leaving && b.config.Partitions == PauseMinority {
		return
	}
	if b.disk == nil || len(b.nodes) == 1 {
		return
	}
	b.journal.members = b.present | b.expected()
	m := &members{uint64(b.journal.members), b.version}
	if o := b.unheard; o != nil && o.takes&^b.present != 0 {
		// The disk must not know that a node is gone before it knows who has taken over its queues.
		o.kept = amqp.AppendMethod(o.kept, 0, m)
		return
	}
	b.journal.record(now, m)
}

// syncsAtOnce says whether a change is a join that the disk has to know at once: after a crash this
// node would begin without the one that has joined, and lose what that has done since. Without Guests
// or WaitForDisk only a node hurries that would begin alone. Several would all have to crash within lazyMicros.
func (b *Broker) syncsAtOnce(c change) bool {
	_, joins := c.(*nodeUp)
	return joins && b.disk != nil && (b.changesMayWait() || b.journal.membersSynced == only(b.self) && !b.isMinority(only(b.self)))
}

func (b *Broker) setRunning(now int64, s nodeSet) {
	(s &^ b.running).each(func(node int) {
		b.nodes[node].since, b.nodes[node].joined = now, b.version
		b.lacksNothing(now, node)
	})
	(b.running &^ s).each(func(node int) { b.nodes[node].unsent, b.nodes[node].ranBefore = nil, true })
	b.running = s
	b.wake = min(b.wake, now+b.config.TickMicros)
}

// lost is called when a node cannot be reached any more.
func (b *Broker) lost(now int64, node int) {
	b.nodes[node].says = hello{}
	switch {
	case b.standing == joining:
		b.wakeAgain(now)
		return
	case b.standing != running:
		return
	}
	if !b.running.has(node) {
		b.unacknowledged(now, node) // it has left in order, and may not have heard all
		if b.heirOf == node+1 {
			b.takeOver(now)
		}
		return
	}
	b.tell(Event{Kind: NodeDown, Node: node})
	if b.isMinority(b.running & b.reached() &^ only(node)) {
		b.pause(now)
		return
	}
	wasSenior := b.senior == node
	b.without(now, node)
	b.unacknowledged(now, node)
	if b.senior != b.self {
		if wasSenior {
			b.orphaned, b.skipped = true, true
			b.checkKnown()
		}
		if node > b.self && !wasSenior && b.present.has(node) {
			// The senior node may still reach it. Who cannot reach one another cannot both stay.
			// Once it is gone for all, to ask for that again could hit its next life.
			b.change(now, &nodeGone{Node: uint8(node)}, nil)
		}
		return
	}
	if wasSenior {
		b.takeOver(now)
		b.dismiss(now, b.present&^b.running&^only(node)) // it may not have lived to say that they are gone
	}
	b.dismiss(now, only(node))
}

// dismiss has nodes count as gone for all.
func (b *Broker) dismiss(now int64, nodes nodeSet) {
	nodes.each(func(node int) { b.change(now, &nodeGone{Node: uint8(node)}, nil) })
}

// takeOver is what a node does that is the senior one now: some may have heard of the
// last changes of the one before, and others not.
func (b *Broker) takeOver(now int64) {
	b.heirOf, b.orphaned = 0, false
	b.heardByAll()
	for _, number := range sorted(b.queues) { // while two nodes gave orders, a queue may have come behind its owner's leaving
		if q := b.queues[number]; b.safeHandover && q != nil && q.exclusive && !b.present.has(q.owner.node) {
			(&queueGone{number}).apply(b, now)
		}
	}
	(b.running &^ only(b.self)).each(func(other int) {
		b.teach(b.wayTo(other))
	})
	b.inherit(now)
	b.proposeAgain(now)
}

// without takes a node off those that run.
func (b *Broker) without(now int64, node int) {
	b.setRunning(now, b.running&^only(node))
	if b.senior == node {
		b.senior = b.running.first()
		b.announce() // for those who want to join
	}
}
