package trees

import (
	"fmt"
	"slices"

	"grapevine/protocols/hyparview"
	"grapevine/protocols/machine"
	"grapevine/protocols/plumtree"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// maxMessages is how many can be broadcast: node.heard has a bit for each.
const maxMessages = 63

// group is the nodes of gossip/trees, and what somebody knows who sees them all.
type group struct {
	net    *sim.Network
	config config
	state
}

// config does not change during a run.
type config struct {
	n        int
	views    hyparview.Config // but for what is each node's own
	tree     plumtree.Config
	count    int // messages of the lab's own
	senders  int // who take turns: the first nodes
	first    sim.Time
	interval sim.Time
	timeout  sim.Time // until a node notices that a neighbour is gone
	trip     sim.Time // there and back
}

// state is everything that changes.
type state struct {
	nodes    []node
	messages []broadcast // by number, from 1 on: 0 is none
	living   int
	latest   int      // living nodes that have the latest message
	changed  sim.Time // when a connection last came, went or was found cut
	repeats  int      // a node got a message twice, along a tree that had been ready
	twice    uint64   // such messages, a bit for each
	awaited  awaited
}

// broadcast is what became of a message.
type broadcast struct {
	at      sim.Time
	sender  sim.NodeID
	spoken  sim.Time // when a packet about it was last sent
	died    sim.Time // when it was found to spread no more
	living  int      // others, when it was sent
	payload int      // GOSSIP
	control int      // IHAVE, GRAFT, PRUNE
	reached int
	hops    int
	beyond  []sim.Span // the nodes from which its sender was cut off
	heldUp  []sim.Span // likewise, but during a silence: the run still waits for what comes to these
	pruned  bool       // somebody has got it twice
}

// Notes of gossip/trees. Their value is the message's number <<32, and a node or a
// number of hops.
const (
	noteSends uint16 = iota + 1
	notePrunes
	noteGrafts
	noteLast
	noteMisses // a neighbour
	noteFinds  // another
	noteJoins
)

func newGroup(c config, link sim.Link, seed uint64) *group {
	g := &group{net: sim.New(seed), config: c}
	g.nodes = make([]node, c.n)
	g.messages = make([]broadcast, 1, maxMessages+1)
	g.living = c.n
	g.gather(seed)
	role := g.net.AddRole("node", c.n, role{g})
	g.net.Connect(role, role, link)
	g.net.Finished = g.over
	return g
}

// role is the nodes as the network knows them.
type role struct{ *group }

// Crash takes a node out of the count.
func (r role) Crash(member int) {
	n := &r.nodes[member]
	if n.has(r.newest()) {
		r.latest--
	}
	r.living--
	r.changed = r.net.Now()
}

// Accepts takes "message".
func (r role) Accepts(args []string) error {
	if len(args) != 1 || args[0] != "message" {
		return lab.Say("expected \"message\": any node can broadcast one", "节点只接受命令“message”（广播一条消息）")
	}
	return nil
}

// Order broadcasts one more message.
func (r role) Order(ctx *sim.Ctx, _ []string) { r.broadcast(ctx) }

// Save copies the state.
func (r role) Save() any { return r.state.clone() }

// Load puts back what Save returned.
func (r role) Load(saved any) { r.state = saved.(state).clone() }

func (s state) clone() state {
	c := s
	c.nodes = make([]node, len(s.nodes))
	for i := range s.nodes {
		c.nodes[i] = s.nodes[i].clone()
	}
	c.messages = append(make([]broadcast, 0, maxMessages+1), s.messages...)
	return c
}

// newest is the number of the latest message, 0 before the first.
func (g *group) newest() plumtree.Number { return plumtree.Number(len(g.messages) - 1) }

// broadcast lets a node spread a message, as long as there are numbers for them.
func (g *group) broadcast(ctx *sim.Ctx) {
	if len(g.messages) > maxMessages {
		return
	}
	if last := g.newest(); last > 0 && g.forms(g.messages[last].sender, last) && g.spreads() {
		g.changed = ctx.Now() // two messages at once leave no tree
	}
	g.messages = append(g.messages, broadcast{at: ctx.Now(), sender: ctx.Self(), living: g.living - 1})
	number := g.newest()
	n := &g.nodes[ctx.Self()]
	g.latest = 1
	n.heard |= 1 << number
	ctx.Note(noteSends, int64(number)<<32)
	n.tree.Broadcast(number, fmt.Appendf(nil, "message %d", number))
	g.settle(ctx, n)
}

// spreads says whether the latest message has yet to reach some. Behind a cut they may lack it for good.
func (g *group) spreads() bool {
	b := g.messages[g.newest()]
	return g.latest < g.living && (b.beyond == nil || g.underWay(b))
}

// delivered counts who has got a message.
func (g *group) delivered(ctx *sim.Ctx, n *node, e *plumtree.Event) {
	b := &g.messages[e.Number]
	n.heard |= 1 << e.Number
	b.reached++
	b.hops = max(b.hops, int(e.Hops))
	if e.Number != g.newest() {
		return
	}
	if g.latest++; g.latest == g.living {
		ctx.Note(noteLast, int64(e.Number)<<32|int64(e.Hops))
	}
}

// forms says whether a message is one by which the tree forms at a node: the first to get there,
// or the first after any change.
func (g *group) forms(node sim.NodeID, number plumtree.Number) bool {
	for before := number - 1; before > 0 && g.messages[before].at > g.changed; before-- {
		if g.nodes[node].has(before) {
			return false
		}
	}
	return true
}

// repeated counts who has got one twice. While the tree forms, that is as it should be.
func (g *group) repeated(ctx *sim.Ctx, e *plumtree.Event) {
	b := &g.messages[e.Number]
	if !b.pruned {
		b.pruned = true
		ctx.Note(notePrunes, int64(e.Number)<<32|int64(e.Peer))
	}
	if !g.forms(ctx.Self(), e.Number) {
		g.repeats, g.twice = g.repeats+1, g.twice|1<<e.Number
	}
}

// lookAtNetwork notes whom the latest message may not reach, as they are cut off from its sender.
func (g *group) lookAtNetwork() {
	b := &g.messages[len(g.messages)-1]
	for _, r := range g.net.Rules() {
		for _, ends := range [][2]sim.Span{{r.From, r.To}, {r.To, r.From}} {
			switch {
			case r.Verdict.Drop == sim.Alive || !ends[0].Has(b.sender) || slices.Contains(b.beyond, ends[1]):
			case g.net.Now() <= max(b.at, b.spoken)+g.config.silence():
				b.beyond = append(slices.Clip(b.beyond), ends[1]) // snapshots share the old list
			case !slices.Contains(b.heldUp, ends[1]) && !g.diedOut():
				b.heldUp = append(slices.Clip(b.heldUp), ends[1])
			}
		}
	}
}

// diedOut says whether the latest message, now silent, spreads no more, so that a new cut keeps it from nobody.
// Silence alone does not tell: a slowed link or a pause may hold a packet about it.
func (g *group) diedOut() bool {
	b := &g.messages[g.newest()]
	if b.died > b.spoken {
		return true
	}
	lacks := func(id sim.NodeID) bool { return g.net.Up(id) && !g.nodes[id].has(g.newest()) }
	held := false
	g.net.Flights(func(f sim.Flight) bool {
		held = f.Sent >= b.at && serves(f, lacks)
		return !held
	})
	for id := sim.NodeID(0); int(id) < len(g.nodes) && !held; id++ {
		held = g.nodes[id].tree.Deadline() != machine.Never && lacks(id)
	}
	if !held {
		b.died = g.net.Now()
	}
	return !held
}

// reachable says whether a connection between two nodes can be, or stay, open.
func (g *group) reachable(a, b sim.NodeID) bool {
	if int(b) >= len(g.nodes) || !g.net.Up(b) {
		return false
	}
	for _, r := range g.net.Rules() {
		if r.Verdict.Drop != sim.Alive && (r.From.Has(a) && r.To.Has(b) || r.From.Has(b) && r.To.Has(a)) {
			return false
		}
	}
	return true
}

// missed are the messages, as bits, that a node should have got and has not. Those of
// before its life do not count, nor do those that a cut excuses.
func (g *group) missed(id sim.NodeID) (bits uint64) {
	n := &g.nodes[id]
	for number := max(n.from, 1); number <= g.newest(); number++ {
		if !n.has(number) && !g.messages[number].excuses(id) {
			bits |= 1 << number
		}
	}
	return bits
}

// excuses says whether a node was cut off from the message's sender.
func (b *broadcast) excuses(id sim.NodeID) bool { return among(b.beyond, id) || among(b.heldUp, id) }

func among(spans []sim.Span, id sim.NodeID) bool {
	return slices.ContainsFunc(spans, func(s sim.Span) bool { return s.Has(id) })
}
