package trees

import (
	"grapevine/protocols/hyparview"
	"grapevine/protocols/machine"
	"grapevine/protocols/plumtree"
	"grapevine/wasm/sim"
)

// node is one node: its machines, and what they have to be told.
type node struct {
	views     *hyparview.Member
	tree      *plumtree.Node
	wakeAt    sim.Time        // when its machines are woken; 0: they are not
	unreached []hyparview.ID  // asked to be neighbours in vain
	heard     uint64          // messages, a bit for each
	from      plumtree.Number // the first message since its restart; 0 in its first life
}

func (n *node) clone() node {
	c := *n
	c.views, c.tree = n.views.Clone(), n.tree.Clone()
	c.unreached = append([]hyparview.ID(nil), n.unreached...)
	return c
}

func (n *node) has(number plumtree.Number) bool { return n.heard>>number&1 == 1 }

// Timers.
const (
	timerMachines  sim.Timer = iota
	timerLinks               // look after the connections
	timerUnreached           // a round trip after somebody could not be reached
	timerMessage
)

// Start begins a life. The first finds the node in the group; the next have to join.
func (r role) Start(ctx *sim.Ctx) {
	n := &r.nodes[ctx.Self()]
	if ctx.Epoch() > 0 {
		*n = r.newNode(int64(ctx.Now()), ctx.Self(), ctx.Rand())
		n.from = r.newest() + 1
		r.living++
		r.changed = ctx.Now()
		r.join(ctx, n)
	}
	ctx.After(1+sim.Time(ctx.Rand()%uint64(r.config.timeout)), timerLinks)
	if int(ctx.Self()) < r.config.senders {
		for i := int(ctx.Self()); i < r.config.count; i += r.config.senders {
			if at := r.config.first + sim.Time(i)*r.config.interval; at >= ctx.Now() {
				ctx.After(at-ctx.Now(), timerMessage)
			}
		}
	}
	r.settle(ctx, n)
}

// join enters by the first node that can be reached: everybody knows that much.
func (g *group) join(ctx *sim.Ctx, n *node) {
	for i := range g.nodes {
		if contact := sim.NodeID(i); contact != ctx.Self() && g.reachable(ctx.Self(), contact) {
			ctx.Note(noteJoins, int64(contact))
			n.views.Join(hyparview.ID(contact))
			return
		}
	}
}

// Deliver hands a packet to the protocol that it is of.
func (r role) Deliver(ctx *sim.Ctx, p sim.Packet) {
	n := &r.nodes[ctx.Self()]
	now := int64(ctx.Now())
	if isPlumtree(p.Payload) {
		n.views.Stray(hyparview.ID(p.From))
		n.tree.Receive(now, plumtree.ID(p.From), p.Payload)
	} else {
		n.views.Receive(now, hyparview.ID(p.From), p.Payload)
	}
	r.settle(ctx, n)
}

func isPlumtree(b []byte) bool { return len(b) > 0 && plumtree.Type(b[0]) >= plumtree.Gossip }

// Wake does what is due.
func (r role) Wake(ctx *sim.Ctx, t sim.Timer) {
	n := &r.nodes[ctx.Self()]
	now := int64(ctx.Now())
	switch t {
	case timerMachines:
		if n.wakeAt <= ctx.Now() {
			n.wakeAt = 0
		}
		if n.views.Deadline() <= now {
			n.views.Tick(now)
		}
		if n.tree.Deadline() <= now {
			n.tree.Tick(now)
		}
	case timerLinks:
		r.lookAfterLinks(ctx, n)
		ctx.After(r.config.timeout, timerLinks)
	case timerUnreached:
		if len(n.unreached) > 0 {
			id := n.unreached[0]
			n.unreached = n.unreached[1:]
			n.views.Closed(now, id)
		}
	case timerMessage:
		r.broadcast(ctx)
		return
	}
	r.settle(ctx, n)
}

// lookAfterLinks closes the connections whose other end is gone. Who knows nobody any
// more joins anew.
func (g *group) lookAfterLinks(ctx *sim.Ctx, n *node) {
	var gone [16]hyparview.ID
	list := gone[:0]
	for _, id := range n.views.Neighbours() {
		if !g.reachable(ctx.Self(), sim.NodeID(id)) {
			list = append(list, id)
		}
	}
	for _, id := range list {
		ctx.Note(noteMisses, int64(id))
		n.views.Closed(int64(ctx.Now()), id)
	}
	if len(n.views.Neighbours())+len(n.views.Known()) == 0 {
		g.join(ctx, n)
	}
}

// settle does what the machines say.
func (g *group) settle(ctx *sim.Ctx, n *node) {
	for e, ok := n.views.Poll(); ok; e, ok = n.views.Poll() {
		switch e.Kind {
		case hyparview.Send:
			b := n.views.Output(e.Peer)
			g.sendView(ctx, n, e.Peer, b)
			n.views.Sent(e.Peer, len(b))
		case hyparview.Up:
			n.tree.Open(plumtree.ID(e.Peer))
			ctx.Note(noteFinds, int64(e.Peer))
			g.changed = ctx.Now()
		case hyparview.Down:
			n.tree.Closed(int64(ctx.Now()), plumtree.ID(e.Peer))
			g.changed = ctx.Now()
		}
	}
	var got plumtree.Number // the message that has just come
	for e, ok := n.tree.Poll(); ok; e, ok = n.tree.Poll() {
		switch e.Kind {
		case plumtree.Send:
			b := n.tree.Output(e.Peer)
			g.sendTree(ctx, e.Peer, b, got)
			n.tree.Sent(e.Peer, len(b))
		case plumtree.Delivered:
			got = e.Number
			g.delivered(ctx, n, &e)
		case plumtree.Repeated:
			got = e.Number
			g.repeated(ctx, &e)
		case plumtree.Grafting:
			ctx.Note(noteGrafts, int64(e.Number)<<32|int64(e.Peer))
		}
	}
	if len(g.net.Rules()) > 0 {
		g.lookAtNetwork()
	}
	deadline := min(n.views.Deadline(), n.tree.Deadline())
	if at := max(sim.Time(deadline), ctx.Now()); deadline != machine.Never && (n.wakeAt == 0 || at < n.wakeAt) {
		n.wakeAt = at
		ctx.After(at-ctx.Now(), timerMachines)
	}
}

// sendView sends a message of HyParView. Two of them open a connection, which can fail.
func (g *group) sendView(ctx *sim.Ctx, n *node, to hyparview.ID, b []byte) {
	kind := kindViews
	switch hyparview.Type(b[0]) {
	case hyparview.Shuffle, hyparview.ShuffleReply:
		kind = kindShuffle
	case hyparview.Join, hyparview.Neighbor:
		if !g.reachable(ctx.Self(), sim.NodeID(to)) {
			n.unreached = append(n.unreached, to)
			ctx.After(g.config.trip, timerUnreached)
		}
	}
	ctx.Send(sim.NodeID(to), kind, b)
}

// sendTree sends a message of Plumtree, and counts it.
func (g *group) sendTree(ctx *sim.Ctx, to plumtree.ID, b []byte, got plumtree.Number) {
	kind := [...]uint8{kindMessage, kindIHave, kindGraft, kindPrune}[plumtree.Type(b[0])-plumtree.Gossip]
	number := got // a PRUNE has none, and answers the message that has just come
	if m, err := plumtree.Read(b); err == nil && m.Number > 0 {
		number = m.Number
	}
	g.messages[number].spoken = ctx.Now()
	if peer := sim.NodeID(to); g.net.Up(peer) && !g.reachable(ctx.Self(), peer) {
		g.changed = ctx.Now()
	}
	if kind == kindMessage {
		g.messages[number].payload++
	} else {
		g.messages[number].control++
	}
	ctx.Send(sim.NodeID(to), kind, b)
}
