package trees

import (
	"math/bits"
	"strconv"

	"grapevine/protocols/field"
	"grapevine/protocols/hyparview"
	"grapevine/protocols/plumtree"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The states and the kinds of packets in the order of the lab's tables.
const (
	stateWaits uint8 = iota
	stateTold
	stateAsked
	stateHas
	stateCutOff
)

const (
	kindMessage uint8 = iota
	kindIHave
	kindGraft
	kindPrune
	kindViews
	kindShuffle
)

func (g *group) world() *lab.World {
	w := &lab.World{
		Net: g.net, State: g.look, Inspect: g.inspect, Say: g.say, Trace: g.trace, TraceTo: g.traceTo, Why: g.reasons(), Adds: g.adds, Metrics: g.metrics,
		Dissect: func(_ uint8, payload []byte) field.Field {
			if isPlumtree(payload) {
				return plumtree.Dissect(payload)
			}
			return hyparview.Dissect(payload)
		},
		Curves: g.curves(), CurveMax: int64(g.config.n), Checks: []lab.Check{g.checkAllHear(), g.checkOnce()},
	}
	if g.config.n <= lab.MaxEdgeNodes {
		w.EdgesNow = g.edges
	}
	return w
}

// branches are the tree that a group has now.
func (g *group) branches() (all [][2]sim.NodeID) {
	g.edges(func(a, b sim.NodeID, strong bool) {
		if strong {
			all = append(all, [2]sim.NodeID{a, b})
		}
	})
	return all
}

// edges visits each pair of neighbours once; those that push messages whole are strong.
func (g *group) edges(visit func(a, b sim.NodeID, strong bool)) {
	for i := range g.nodes {
		a := sim.NodeID(i)
		if !g.net.Up(a) {
			continue
		}
		for _, id := range g.nodes[i].views.Neighbours() {
			b := &g.nodes[id]
			both := g.net.Up(sim.NodeID(id)) && b.views.Place(hyparview.ID(a)) == hyparview.Active
			if a < sim.NodeID(id) || !both {
				visit(a, sim.NodeID(id), g.nodes[i].tree.Eager(plumtree.ID(id)) || both && b.tree.Eager(plumtree.ID(a)))
			}
		}
	}
}

// look is where a node stands with the latest message. One that has also missed the previous
// message, or has no neighbour, is cut off until a message comes.
func (g *group) look(id sim.NodeID) uint8 {
	n, newest := &g.nodes[id], g.newest()
	if newest == 0 || !g.net.Up(id) {
		return stateWaits
	}
	if n.has(newest) {
		return stateHas
	}
	switch n.tree.State(newest) {
	case plumtree.Announced:
		return stateTold
	case plumtree.Asked:
		return stateAsked
	}
	if len(n.views.Neighbours()) == 0 || newest > 1 && n.from < newest && !n.has(newest-1) {
		return stateCutOff
	}
	return stateWaits
}

func (g *group) say(e *sim.Event) lab.Text {
	number, other := e.Value>>32, int64(uint32(e.Value))
	name := ""
	if e.Code != noteLast && other < int64(g.config.n) {
		name = g.net.Name(sim.NodeID(other))
	}
	switch e.Code {
	case noteSends:
		return lab.Say("broadcasts #%d", "广播消息 #%d", number)
	case notePrunes:
		return lab.Say("gets #%d once more, from %s, and prunes that link", "又从 %[2]s 收到 #%[1]d，于是剪掉这条链路", number, name)
	case noteGrafts:
		return lab.Say("has waited in vain for #%d, and grafts: %s, send it to me", "一直等不到 #%d，于是嫁接：%s，请发给我", number, name)
	case noteLast:
		return lab.Say("is the last to get #%d, after %d "+lab.Plural(int(other), "hop", "hops"), "最后一个收到 #%d，经过 %d 跳", number, other)
	case noteMisses:
		return lab.Say("notices that its neighbour %s is gone", "发现邻居 %s 已经失联", name)
	case noteFinds:
		return lab.Say("has a new neighbour: %s", "有了新邻居 %s", name)
	}
	return lab.Say("joins by %s", "通过 %s 加入", name)
}

// adds says, when the second message and later ones are sent, what the one before cost.
func (g *group) adds(e *sim.Event) lab.Text {
	number := e.Value >> 32
	if e.Kind != sim.KindNote || e.Code != noteSends || number < 2 {
		return lab.Text{}
	}
	b := &g.messages[number-1]
	times, nodes := lab.Plural(b.payload, "time", "times"), lab.Plural(b.reached, "node", "nodes")
	if g.underWay(*b) {
		return lab.Say("#%d is still under way: so far it was sent %d "+times+", and has reached %d "+nodes+".", "#%d 还在传播：到现在发送了 %d 次，传到 %d 个节点。", number-1, b.payload, b.reached)
	}
	return lab.Say("#%d was sent %d "+times+" to reach %d "+nodes+".", "#%d 一共发送了 %d 次，传到 %d 个节点。", number-1, b.payload, b.reached)
}

func (g *group) inspect(id sim.NodeID) []lab.Fact {
	n := &g.nodes[id]
	eager := lab.Fact{Label: lab.Text{En: "pushes whole messages to", Zh: "立即推送给"}}
	lazy := lab.Fact{Label: lab.Text{En: "only announces them to", Zh: "只通知"}}
	for _, peer := range n.views.Neighbours() {
		list := &lazy
		if n.tree.Eager(plumtree.ID(peer)) {
			list = &eager
		}
		list.Parts = append(list.Parts, lab.Fact{Label: lab.Text{En: "neighbour", Zh: "邻居"}, Value: lab.Plain(g.net.Name(sim.NodeID(peer)))})
	}
	var facts []lab.Fact
	for _, f := range []lab.Fact{eager, lazy} {
		f.Value = lab.Plain(strconv.Itoa(len(f.Parts)))
		facts = append(facts, f)
	}
	missed := (uint64(1)<<len(g.messages) - 2) &^ n.heard
	return append(facts,
		lab.NumberFact(lab.Text{En: "spare nodes (passive view)", Zh: "备用的节点（被动视图）"}, len(n.views.Known())),
		lab.Fact{Label: lab.Text{En: "messages", Zh: "消息"}, Value: lab.Say("%d of %d", "%d 条，共 %d 条", bits.OnesCount64(n.heard), len(g.messages)-1),
			Parts: append(named(lab.Text{En: "has", Zh: "已收到"}, n.heard), named(lab.Text{En: "has not", Zh: "没有收到"}, missed)...)})
}
