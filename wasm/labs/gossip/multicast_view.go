package gossip

import (
	"fmt"
	"math/bits"

	"grapevine/protocols/field"
	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The states of nodes in gossip/multicast, in the order of its table.
const (
	stateWaiting uint8 = iota
	stateHeard
	stateMissed
	stateSource
	stateOutside
)

func (m *multicast) world(net *sim.Network) *lab.World {
	return &lab.World{
		Net:     net,
		State:   m.state,
		Inspect: func(node sim.NodeID) []lab.Fact { return m.inspect(int(node)) },
		Dissect: func(_ uint8, payload []byte) field.Field { return gossip.DissectParcel(payload) },
		Say:     sayMulticast,
		Trace:   m.trace,
		Why:     m.reasons(),
		Metrics: func() []lab.Metric { return m.metrics(net) },
		Curves: []lab.Curve{{ID: "latest", Label: lab.Text{En: "have the latest message", Zh: "已收到最新一条的成员"}, Color: lab.Orange,
			Measure: func() int64 { return int64(m.latest) }}},
		CurveMax: int64(m.config.group),
		Checks:   []lab.Check{m.checkAllHear(), m.checkLoad()},
		Edges:    m.edges,
	}
}

// trace tells who has a message.
func (m *multicast) trace(number int) lab.Trace {
	if number < 1 || number > m.messages {
		return lab.Trace{}
	}
	deaf := 0
	for node := 1; node <= m.config.group; node++ {
		if !m.heard[node].Has(uint64(number - 1)) {
			deaf++
		}
	}
	if deaf == 0 {
		return lab.Trace{Fate: lab.Text{En: "the whole group has it", Zh: "全组都收到了"}}
	}
	return lab.Trace{Fate: lab.Say("%d of the group do not have it", "组里还有 %d 个没收到", deaf)}
}

// missed counts the messages that a node has not heard, of the first so many.
func (m *multicast) missed(node, first int) int {
	sent := uint64(1)<<max(first, 0) - 1
	return bits.OnesCount64(sent &^ uint64(m.heard[node]))
}

func (m *multicast) state(node sim.NodeID) uint8 {
	switch {
	case node == 0:
		return stateSource
	case int(node) > m.config.group:
		return stateOutside
	case m.missed(int(node), m.messages-1) > 0:
		return stateMissed
	case m.messages > 0 && m.heard[node].Has(uint64(m.messages-1)):
		return stateHeard
	}
	return stateWaiting
}

func (m *multicast) inspect(node int) []lab.Fact {
	if node > m.config.group {
		return []lab.Fact{{Label: lab.Text{En: "role", Zh: "角色"}, Value: lab.Text{En: "not in the group", Zh: "不在组内"}}}
	}
	facts := []lab.Fact{
		{Label: lab.Text{En: "heard", Zh: "已收到"},
			Value: lab.Say("%d of %s", "%d 条，共 %s 条", m.messages-m.missed(node, m.messages), lab.Counted(m.messages, "message"))},
		lab.NumberFact(lab.Text{En: "copies sent", Zh: "发出的份数"}, int(m.sent[node])),
	}
	if list := m.config.neighbours[node]; len(list) > 0 && len(list) <= 2*maxFanout {
		next := lab.Fact{Label: lab.Text{En: "passes on to", Zh: "转给"}}
		for _, to := range list {
			next.Parts = append(next.Parts, lab.Fact{Label: lab.Text{En: "node", Zh: "节点"}, Value: lab.Plain(nodeName(to))})
		}
		facts = append(facts, next)
	}
	return facts
}

func nodeName(node sim.NodeID) string {
	if node == 0 {
		return "source/0"
	}
	return fmt.Sprintf("member/%d", node-1)
}

func sayMulticast(e *sim.Event) lab.Text {
	if e.Code == noteSends {
		return lab.Say("sends #%d", "发出消息 #%d", e.Value+1)
	}
	return lab.Say("hears #%d, hop %d", "收到消息 #%d，第 %d 跳", e.Value>>32+1, e.Value&0xffff)
}

// edges are the branches of the tree or the graph; one to each member would
// only hide them.
func (m *multicast) edges() [][2]sim.NodeID {
	var all [][2]sim.NodeID
	for a, list := range m.config.neighbours {
		for _, b := range list {
			if m.config.method == "tree" || m.config.method == "flood" && sim.NodeID(a) < b {
				all = append(all, [2]sim.NodeID{sim.NodeID(a), b})
			}
		}
	}
	return all
}
