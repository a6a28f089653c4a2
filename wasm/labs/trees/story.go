package trees

import (
	"slices"
	"strings"

	"grapevine/protocols/plumtree"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// trace tells how a message spread. What came to a node once more only counts.
func (g *group) trace(number int) lab.Trace {
	if number < 1 || number >= len(g.messages) {
		return lab.Trace{}
	}
	deaf := 0
	for i := range g.nodes {
		if g.net.Up(sim.NodeID(i)) && !g.nodes[i].has(plumtree.Number(number)) {
			deaf++
		}
	}
	b := &g.messages[number]
	fate := lab.Say("all living nodes have it; it was sent whole %d times, %d more than needed", "所有存活的节点都收到了；完整发送 %d 次，多了 %d 次", b.payload, max(0, b.payload-b.reached))
	if deaf > 0 {
		fate = lab.Say("living nodes that do not have it: %d", "还没有收到的存活节点有 %d 个", deaf)
	}
	s := g.newStory(number)
	return lab.Trace{Fate: fate, Tell: s.tell}
}

// traceTo tells by whom one node got it, back to the sender, and what else came there.
func (g *group) traceTo(number int, to sim.NodeID) lab.Trace {
	t := g.trace(number)
	if t.Tell == nil {
		return t
	}
	n := &g.nodes[to]
	switch {
	case !g.net.Up(to):
		t.Fate = lab.Text{En: "this node is down", Zh: "这个节点已停机"}
	case n.has(plumtree.Number(number)):
		t.Fate, t.Place = lab.Text{En: "it has come here", Zh: "已传到这里"}, "here"
	case n.from > plumtree.Number(number):
		t.Fate = lab.Text{En: "sent before this node joined", Zh: "在这个节点加入之前就发出了"}
	default:
		switch n.tree.State(plumtree.Number(number)) {
		case plumtree.Announced:
			t.Fate = lab.Text{En: "announced here, and awaited", Zh: "这里已得知有它，正在等"}
		case plumtree.Asked:
			t.Fate = lab.Text{En: "asked for by a graft", Zh: "已经去要（嫁接）"}
		default:
			t.Fate = lab.Text{En: "unknown here", Zh: "这里还不知道有它"}
		}
	}
	s := g.newStory(number)
	s.to = to + 1
	t.Tell, t.Way = s.tell, func() []sim.NodeID { return s.path }
	return t
}

// story follows a message through the journal.
type story struct {
	g      *group
	number plumtree.Number
	has    []bool       // by node
	asked  []sim.NodeID // by node: whom it asked, +1
	to     sim.NodeID   // whose story it is, +1; 0: all nodes'
	// The way to that node: those who passed this message on, and the one before it.
	way, before []bool
	path        []sim.NodeID // way, the sender first
}

func (g *group) newStory(number int) *story {
	return &story{g: g, number: plumtree.Number(number), has: make([]bool, len(g.nodes)), asked: make([]sim.NodeID, len(g.nodes))}
}

func (s *story) tell(e *sim.Event) lab.Text {
	if s.to > 0 && s.way == nil {
		s.findWays()
	}
	here := s.to == 0 || e.Node == s.to-1
	switch {
	case e.Kind == sim.KindNote && plumtree.Number(e.Value>>32) == s.number:
		switch e.Code {
		case noteSends:
			s.has[e.Node] = true
			return s.g.say(e)
		case noteGrafts:
			s.asked[e.Node] = sim.NodeID(uint32(e.Value)) + 1
			if here {
				return s.g.say(e)
			}
		}
	case e.Kind == sim.KindCrash && s.to > 0 && here:
		return lab.Text{En: "crashes", Zh: "崩溃"}
	case e.Kind == sim.KindCrash && s.to > 0 && s.before[e.Node] && !s.has[s.to-1]:
		return lab.Say("crashes; #%d had come this way to %s", "崩溃；#%d 曾经由它传到 %s", int(s.number)-1, s.g.net.Name(s.to-1))
	case e.Kind == sim.KindDeliver && uint8(e.Code) == kindMessage:
		if m := s.g.read(e); m.Number == s.number {
			return s.tellArrival(e, int(m.Hops)+1)
		}
	case e.Kind == sim.KindDeliver && uint8(e.Code) == kindGraft && s.to > 0 && e.Peer == s.to-1:
		if s.g.read(e).Number == s.number {
			return lab.Say("is asked for #%d by %s: sends it, and all later ones, too", "应 %[2]s 的嫁接发出 #%[1]d，以后的消息也都发给它", s.number, s.g.net.Name(e.Peer))
		}
	case e.Kind == sim.KindDeliver && uint8(e.Code) == kindIHave && s.to > 0 && here && !s.has[e.Node]:
		if s.g.read(e).Number == s.number {
			return lab.Say("hears from %[2]s that there is #%[1]d", "从 %[2]s 得知有 #%[1]d", s.number, s.g.net.Name(e.Peer))
		}
	}
	return lab.Text{}
}

// tellArrival says by what a message came, or that it came for nothing.
func (s *story) tellArrival(e *sim.Event, hops int) lab.Text {
	from := s.g.net.Name(e.Peer)
	if s.has[e.Node] {
		if s.to == 0 || e.Node != s.to-1 {
			return lab.Text{}
		}
		return lab.Say("gets #%d once more, from %s: superfluous, so that link is pruned", "又从 %[2]s 收到 #%[1]d：多余，于是剪掉这条链路", s.number, from)
	}
	s.has[e.Node] = true
	if s.to > 0 && !s.way[e.Node] {
		return lab.Text{}
	}
	switch {
	case s.asked[e.Node] == e.Peer+1:
		return lab.Say("gets #%d from %s because of its graft, hop %d", "经嫁接从 %[2]s 收到 #%[1]d，第 %[3]d 跳", s.number, from, hops)
	case s.number == 1:
		return lab.Say("gets #%d from %s in the flood, hop %d", "洪泛时从 %[2]s 收到 #%[1]d，第 %[3]d 跳", s.number, from, hops)
	}
	return lab.Say("gets #%d from %s along the tree, hop %d", "沿着树从 %[2]s 收到 #%[1]d，第 %[3]d 跳", s.number, from, hops)
}

// read returns the message that came with an event, or one without a number.
func (g *group) read(e *sim.Event) plumtree.Message {
	b, _ := g.net.Journal.Payload(e.Cause)
	m, _ := plumtree.Read(b)
	return m
}

// findWays looks through the journal for the nodes by which this message came to the story's node,
// and for those by which the previous message did.
func (s *story) findWays() {
	var from [2][]sim.NodeID // by node: who brought this message, and that before, +1
	var told [2][]bool       // it has passed it on: to the sender, too, a copy may come back
	for i := range from {
		from[i], told[i] = make([]sim.NodeID, len(s.g.nodes)), make([]bool, len(s.g.nodes))
	}
	s.g.net.Journal.WalkOn(0, func(e *sim.Event) {
		if e.Kind != sim.KindDeliver || uint8(e.Code) != kindMessage {
			return
		}
		number := s.g.read(e).Number
		if i := s.number - number; number > 0 && i <= 1 {
			if told[i][e.Peer] = true; from[i][e.Node] == 0 && !told[i][e.Node] {
				from[i][e.Node] = e.Peer + 1
			}
		}
	})
	ways := [2][]bool{}
	for i := range ways {
		ways[i] = make([]bool, len(s.g.nodes))
		for at := s.to; at > 0 && !ways[i][at-1]; at = from[i][at-1] {
			ways[i][at-1] = true
		}
	}
	s.way, s.before = ways[0], ways[1]
	for at := s.to; at > 0 && len(s.path) < len(s.g.nodes); at = from[0][at-1] {
		s.path = append(s.path, at-1)
	}
	slices.Reverse(s.path)
}

// named is a fact that lists the messages whose bits are set. Unlike names it leaves none out,
// because each name is a link to that message's story.
func named(label lab.Text, bits uint64) []lab.Fact {
	var all []string
	for number := 1; number <= maxMessages; number++ {
		if bit := bits & (1 << number); bit != 0 {
			all = append(all, names(bit))
		}
	}
	if all == nil {
		return nil
	}
	return []lab.Fact{{Label: label, Value: lab.Plain(strings.Join(all, " "))}}
}

func names(bits uint64) string {
	var numbers []int
	for number := 1; number <= maxMessages; number++ {
		if bits>>number&1 == 1 {
			numbers = append(numbers, number)
		}
	}
	return lab.Numbers(numbers)
}
