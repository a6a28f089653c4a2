package trees

import (
	"grapevine/protocols/hyparview"
	"grapevine/protocols/plumtree"
	"grapevine/wasm/sim"
)

// luckGather is the purpose of the luck by which the group comes together.
const luckGather = 1

// gatherPeriods is how long all shuffle before the run begins.
const gatherPeriods = 3

// packet is a message from before the run begins. It arrives at once, without the network.
type packet struct {
	from, to hyparview.ID
	bytes    []byte
}

func (g *group) newNode(now int64, id sim.NodeID, seed uint64) node {
	c := g.config.views
	c.Self, c.Seed = hyparview.ID(id), seed
	c.FirstMicros = g.firstShuffle(seed)
	return node{views: hyparview.New(now, c), tree: plumtree.New(g.config.tree)}
}

// firstShuffle is how long after its start a node with this seed shuffles.
func (g *group) firstShuffle(seed uint64) int64 {
	return 1 + int64(seed%uint64(g.config.views.PeriodMicros))
}

// gather has the nodes join one by one, each by a random earlier one, and then shuffle.
// Their clocks are negative meanwhile: the run begins at 0.
func (g *group) gather(seed uint64) {
	luck := sim.NewLuck(seed, luckGather)
	period := g.config.views.PeriodMicros
	now := -gatherPeriods * period
	var packets []packet
	seeds := make([]uint64, len(g.nodes))
	for i := range g.nodes {
		n := &g.nodes[i]
		seeds[i] = luck.Uint64()
		*n = g.newNode(now, sim.NodeID(i), seeds[i])
		if i > 0 {
			n.views.Join(hyparview.ID(luck.Intn(i)))
			packets = g.relay(now, i, packets)
		}
	}
	// Nobody is lost yet, so tries to reconnect do nothing, and there may be billions of them.
	// The last one before an instant is enough to keep their beat.
	lastTry := func(at int64) int64 { return at - (at+gatherPeriods*period)%max(g.config.views.ReconnectMicros, 1) }
	for now < 0 {
		now += period
		for i := range g.nodes {
			shuffles := now - period + g.firstShuffle(seeds[i])
			for _, at := range [...]int64{lastTry(shuffles), shuffles, lastTry(now)} {
				if v := g.nodes[i].views; v.Deadline() <= at {
					v.Tick(at)
					packets = g.relay(now, i, packets)
				}
			}
		}
	}
}

// relay passes on what a node has to say, and all that follows from it.
func (g *group) relay(now int64, i int, packets []packet) []packet {
	packets = g.take(now, i, packets[:0])
	for next := 0; next < len(packets); next++ {
		p := packets[next]
		g.nodes[p.to].views.Receive(now, p.from, p.bytes)
		packets = g.take(now, int(p.to), packets)
	}
	return packets
}

func (g *group) take(now int64, i int, packets []packet) []packet {
	n := &g.nodes[i]
	for e, ok := n.views.Poll(); ok; e, ok = n.views.Poll() {
		switch e.Kind {
		case hyparview.Send:
			b := n.views.Output(e.Peer)
			packets = append(packets, packet{hyparview.ID(i), e.Peer, b})
			n.views.Sent(e.Peer, len(b))
		case hyparview.Up:
			n.tree.Open(plumtree.ID(e.Peer))
		case hyparview.Down:
			n.tree.Closed(now, plumtree.ID(e.Peer))
		}
	}
	return packets
}
