package swim

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The states and the kinds of packets in the order of the lab's tables.
const (
	stateFine uint8 = iota
	stateDoubts
	stateKnows
	stateSuspect
	stateFaulty
	stateBusy
	stateTCP
	stateOutside
)

const (
	kindPing uint8 = iota
	kindPingReq
	kindAck
	kindNack
	kindList
	kindStream
)

// kindOf is what a packet is for; the news in it goes along.
func kindOf(b []byte) uint8 {
	first, _ := swim.First(b)
	switch first {
	case swim.Ping:
		return kindPing
	case swim.PingReq:
		return kindPingReq
	case swim.Ack:
		return kindAck
	case swim.Nack:
		return kindNack
	}
	return kindList
}

func (g *group) world() *lab.World {
	kinds := []uint8{kindPing, kindAck, kindList, kindStream}
	if g.config.Helpers > 0 {
		kinds = append(kinds, kindPingReq)
		if g.config.Lifeguard {
			kinds = append(kinds, kindNack)
		}
	}
	w := &lab.World{
		Net: g.net, State: g.state, Inspect: g.inspect, Say: g.say, Trace: g.trace, Why: g.reasons(), Metrics: g.metrics, Kinds: kinds,
		Talk: func(t lab.Talk) lab.Dissect {
			if t.Port != swimPort {
				return nil
			}
			return swim.Dissect
		},
		Curves: []lab.Curve{
			{ID: "suspect", Label: lab.Text{En: "suspect the latest one", Zh: "怀疑最近那个成员的"}, Color: lab.Orange,
				Measure: func() int64 { return int64(g.seen[g.subject].suspect) }},
			{ID: "faulty", Label: lab.Text{En: "know that it is faulty", Zh: "得知它故障的"}, Color: lab.Green,
				Measure: func() int64 { return int64(g.seen[g.subject].faulty) }},
		},
		CurveMax: int64(g.n),
		Checks:   g.checks(),
	}
	g.open(w)
	return w
}

// state is what others think of a node, or else what it has heard of the latest one
// that came under suspicion: so one sees the news spread.
func (g *group) state(node sim.NodeID) uint8 {
	m := g.member(node)
	switch s := &g.seen[node]; {
	case g.joined[node] && m.busy:
		return stateBusy
	case s.faulty > 0:
		return stateFaulty
	case s.suspect > 0:
		return stateSuspect
	case !g.joined[node]:
		if g.net.Up(node) {
			return stateOutside
		}
		return stateFine // and crashed, which nobody has heard of
	case g.onlyTCP(node):
		return stateTCP
	}
	switch e := m.swim.Of(g.names[g.subject]); {
	case e.Addr != g.addrs[g.subject]:
	case e.State == swim.Suspect:
		return stateDoubts
	case e.State == swim.Faulty:
		return stateKnows
	}
	return stateFine
}

// onlyTCP says whether the datagrams of a node are dropped on the way to most others.
func (g *group) onlyTCP(node sim.NodeID) bool {
	count, _ := g.deafTo(node)
	return 2*count > g.n
}

// deafTo counts the nodes to which a node's datagrams are dropped, each once however many
// rules say so, and names one of them.
func (g *group) deafTo(node sim.NodeID) (count int, one sim.NodeID) {
	spans := make([]sim.Span, 0, 8) // on the stack: every node is asked for every picture
	for _, r := range g.net.Rules() {
		if r.Verdict.DropDatagrams && r.From.Has(node) && r.To.Count > 0 {
			spans = append(spans, r.To)
		}
	}
	slices.SortFunc(spans, func(a, b sim.Span) int { return cmp.Compare(a.First, b.First) })
	var counted sim.NodeID // up to this node
	for _, s := range spans {
		if end := s.First + sim.NodeID(s.Count); end > counted {
			count += int(end - max(s.First, counted))
			counted, one = end, s.First
		}
	}
	return count, one
}

func (g *group) say(e *sim.Event) lab.Text {
	name, number := "", 0 // of the suspicion that the note is about
	if e.Value >= 0 && e.Value < int64(len(g.names)) {
		name, number = g.net.Name(sim.NodeID(e.Value)), g.suspicionAt(sim.NodeID(e.Value), e.At)
	}
	switch e.Code {
	case noteAsks:
		if g.config.Helpers == 0 {
			return lab.Say("hears nothing from %s, and has no helpers to ask", "等不到 %s 的应答，也没有协助者可请", name)
		}
		return lab.Say("hears nothing from %s and asks others to try", "等不到 %s 的应答，请别的成员代为探测", name)
	case noteSuspects:
		return lab.Say("suspects %s (#%d): it has heard no answer in time", "怀疑 %s（#%d）：没有及时听到应答", name, number)
	case noteSuspectsToo:
		return lab.Say("suspects %s (#%d) too", "也怀疑 %s（#%d）", name, number)
	case noteDeclares:
		if g.config.SuspicionMult == 0 {
			return lab.Say("declares %s (#%d) faulty at once: it has heard no answer in time", "立即确认 %s（#%d）故障：没有及时听到应答", name, number)
		}
		return lab.Say("declares %s (#%d) faulty: it has heard no objection in time", "确认 %s（#%d）故障：没有及时听到它反驳", name, number)
	case noteAllKnow:
		return lab.Say("is the last to hear that %s (#%d) is faulty", "最后一个得知 %s（#%d）故障", name, number)
	case noteRefutes:
		if !g.accused(e.Node, e.At) {
			return lab.Say("hears outdated word of itself, and objects: I am alive, incarnation %d", "听到关于自己的过时消息，于是反驳：我还在，实例号 %d", e.Value)
		}
		if g.config.SuspicionMult == 0 {
			return lab.Say("hears that it is declared faulty (#%d), and objects: I am alive, incarnation %d", "听说自己被确认故障（#%d），于是反驳：我还在，实例号 %d", g.suspicionAt(e.Node, e.At), e.Value)
		}
		return lab.Say("hears that it is suspected (#%d), and objects: I am alive, incarnation %d", "听说自己被怀疑（#%d），于是反驳：我还在，实例号 %d", g.suspicionAt(e.Node, e.At), e.Value)
	case noteJoined:
		return lab.Say("has got a list, and knows of %d "+lab.Plural(int(e.Value), "member", "members")+" now", "收到成员列表，现在知道 %d 个成员", e.Value)
	case noteLeaves:
		return lab.Text{En: "says goodbye", Zh: "开始告别"}
	case noteGone:
		if g.accused(e.Node, e.At) {
			return lab.Say("has left while it is suspected (#%d)", "已离开，此时它正被怀疑（#%d）", number)
		}
		return lab.Text{En: "has left, and nobody suspects it", Zh: "已正常离开，没有成员怀疑它"}
	case noteRefuses:
		return lab.Say("refuses %s: the name belongs to another address", "拒绝 %s：这个名称属于另一个地址", name)
	case noteOnlyByTCP:
		return lab.Say("gets through to %s by TCP, not by UDP: it still counts as alive", "用 UDP 联系不上 %s，用 TCP 却可以：它仍算存活", name)
	case noteBusy:
		return lab.Say("is overloaded: it reads what arrives %v late", "过载：数据包到达 %v 之后才读到", g.lag)
	}
	return lab.Text{En: "is no longer overloaded", Zh: "不再过载"}
}

// maxNamesShown is how many names a fact lists.
const maxNamesShown = 8

func (g *group) inspect(node sim.NodeID) []lab.Fact {
	m := g.member(node)
	if !g.joined[node] {
		return []lab.Fact{{Label: lab.Text{En: "member", Zh: "成员"}, Value: lab.Text{En: "no", Zh: "不是"}}}
	}
	var facts []lab.Fact
	add := func(en, zh string, value string) {
		if value == "" {
			value = "–"
		}
		facts = append(facts, lab.Fact{Label: lab.Text{En: en, Zh: zh}, Value: lab.Plain(value)})
	}
	named := map[swim.State][]string{}
	m.swim.Changes(func(e swim.Entry) { named[e.State] = append(named[e.State], e.Name) })
	list := func(s swim.State) string {
		text := strings.Join(named[s][:min(len(named[s]), maxNamesShown)], ", ")
		if more := len(named[s]) - maxNamesShown; more > 0 {
			text += " + " + strconv.Itoa(more)
		}
		return text
	}
	name := g.names[node]
	add("name", "名称", name)
	add("incarnation", "实例号", strconv.Itoa(int(m.swim.Of(name).Incarnation)))
	add("members it knows of", "知道的成员数", strconv.Itoa(m.swim.Members()))
	add("probes now", "正在探测", m.swim.Probing())
	add("suspects", "怀疑", list(swim.Suspect))
	add("considers faulty", "确认故障", list(swim.Faulty))
	if g.config.Lifeguard {
		add("doubts itself (0 to 7)", "对自己的怀疑（0 到 7）", strconv.Itoa(m.swim.Health()))
	}
	return facts
}
