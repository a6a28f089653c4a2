package gossip

import (
	"cmp"
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

const (
	maxMulticastNodes = 1000
	maxMulticastSends = 60 // of the lab's own; a visitor can order a few more
	maxPushes         = 16 // rounds in which gossip repeats a message
)

// Multicast is the lab gossip/multicast: one source, many members, four ways
// to carry a message to all of them.
var Multicast = lab.Lab{
	ID: "gossip/multicast", Version: 4, SameSince: 1,
	Corrections: []lab.Correction{
		// A message that a visitor ordered took the place of the source's last one.
		{Version: 2, Touches: lab.Mentions(" message")},
		// A run ended while messages still went from hop to hop, and called them missed.
		{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool {
			c, l := multicastOf(v)
			return c.heldUp(l) > spareTime
		}},
		// The time limit left out ordered work.
		{Version: 4, Touches: lab.Orders("message")},
	},
	Title: lab.Text{En: "One to many", Zh: "应用层多播：一对多"},
	Claim: lab.Text{
		En: "One to one, one to all, one to some: a structure among the nodes themselves carries each message, and decides who bears the load and what a crash does.",
		Zh: "点对点、多播、广播：消息靠节点之间搭起的结构来传送，结构决定谁来分担，也决定一个节点崩溃会怎样。"},
	Params: append([]lab.Param{
		{Name: "method", Kind: lab.Choice, Default: 1,
			Label: lab.Text{En: "Carried by", Zh: "传送方式"},
			Help: lab.Text{En: "The source sends to each member itself; a tree; flooding a random graph; or gossip to random members.",
				Zh: "由源头逐个发送；沿一棵树；在随机图上洪泛；或者用 Gossip 随机转告。"},
			Choices: []lab.Option{
				{Value: "unicast", Label: lab.Text{En: "the source alone", Zh: "源头逐个发"}},
				{Value: "tree", Label: lab.Text{En: "a tree", Zh: "树"}},
				{Value: "flood", Label: lab.Text{En: "flooding a graph", Zh: "图上洪泛"}},
				{Value: "gossip", Label: lab.Text{En: "gossip", Zh: "Gossip"}},
			}},
		nodesParam(31, maxMulticastNodes),
		lab.IntParam("group", 0, 0, maxMulticastNodes-1, lab.Text{En: "Group", Zh: "接收组"},
			lab.Text{En: "How many members each message is for; 0 for all of them.", Zh: "每条消息发给几个成员；0 表示全体。"}),
		lab.IntParam("fanout", 2, 1, maxFanout, lab.Text{En: "Fan-out", Zh: "扇出"},
			lab.Text{En: "Children of a node in the tree; half its neighbours in the graph; in gossip, members told in a round.",
				Zh: "树里每个节点的孩子数；图里邻居数的一半；Gossip 每轮告诉几个成员。"}),
		lab.IntParam("pushes", 4, 1, maxPushes, lab.Text{En: "Gossip rounds", Zh: "Gossip 轮数"},
			lab.Text{En: "In how many periods a node repeats a message when it gossips.", Zh: "用 Gossip 时，节点收到一条消息后转告几轮。"}),
		lab.IntParam("count", 6, 1, maxMulticastSends, lab.Text{En: "Messages", Zh: "消息条数"},
			lab.Text{En: "How many messages the source sends, one after the other.", Zh: "源头先后发出多少条消息。"}),
		lab.PeriodParam("interval", 2*sim.Second, 60*sim.Second, lab.Text{En: "Interval", Zh: "发送间隔"},
			lab.Text{En: "How long the source waits from one message to the next.", Zh: "源头发一条消息后隔多久发下一条。"}),
		lab.IntParam("uplink", 250, 0, 1_000_000, lab.Text{En: "Uplink in bytes a second", Zh: "上行带宽（字节每秒）"},
			lab.Text{En: "How fast a node can send: its packets wait their turn; 0 for no limit. A copy is about 13 bytes.",
				Zh: "节点每秒能发出多少字节，发不完的包要排队；0 表示不限。一份消息约 13 字节。"}),
		periodParam(300 * sim.Millisecond),
	}, lab.LinkParams(200*sim.Millisecond, 100*sim.Millisecond, 0)...),
	Moments: []lab.Moment{{Note: noteSends}, {Note: noteHears}},
	Presets: []lab.Preset{
		{ID: "one-to-one", Label: lab.Text{En: "One to one", Zh: "一对一"}, About: "all-hear", Measures: []string{"source"},
			Settings: lab.Settings("method", "unicast", "group", "1")},
		{ID: "one-to-some", Label: lab.Text{En: "One to eight", Zh: "一对八"}, About: "all-hear", Measures: []string{"source"},
			Settings: lab.Settings("method", "unicast", "group", "8")},
		{ID: "unicast", Label: lab.Text{En: "The source sends to each", Zh: "源头逐个发送"}, About: "all-hear", Measures: []string{"source"}, Settings: lab.Settings("method", "unicast")},
		{ID: "tree-crash", Label: lab.Text{En: "A tree loses a branch", Zh: "树断了一枝"}, Script: crashFirst, Fails: "all-hear", Remedy: "method=gossip"},
		{ID: "flood-crash", Label: lab.Text{En: "Flooding, the same crash", Zh: "洪泛，同一次崩溃"}, About: "all-hear", Measures: []string{"useless"},
			Settings: lab.Settings("method", "flood"), Script: crashFirst},
		{ID: "gossip-crash", Label: lab.Text{En: "Gossip, the same crash", Zh: "Gossip，同一次崩溃"}, About: "all-hear", Measures: []string{"useless"},
			Settings: lab.Settings("method", "gossip"), Script: crashFirst},
	},
	States: []lab.State{
		stateWaiting: {ID: "waiting", Label: lab.Text{En: "waits for the latest message", Zh: "还没收到最新一条"}, Shape: "ring", Color: lab.Grey},
		stateHeard:   {ID: "heard", Label: lab.Text{En: "has the latest message", Zh: "已收到最新一条"}, Shape: "disc", Color: lab.Orange},
		stateMissed:  {ID: "missed", Label: lab.Text{En: "lacks an earlier message", Zh: "还缺之前的消息"}, Shape: "ring", Color: lab.Pink},
		stateSource:  {ID: "source", Label: lab.Text{En: "the source", Zh: "源头"}, Shape: "disc", Color: lab.Blue},
		stateOutside: {ID: "outside", Label: lab.Text{En: "not in the group", Zh: "不在组内"}, Shape: "bar", Color: lab.Grey},
	},
	Kinds:         []lab.Kind{{ID: "message", Name: lab.Text{En: "message", Zh: "消息"}, Label: lab.Text{En: "a copy of the message", Zh: "一份消息"}, Mark: "M", Color: lab.Yellow}},
	Layout:        "ring",
	SpeedPermille: 500,
	Orders:        []lab.Button{{Role: "source", Form: "send {a} message", Label: lab.Text{En: "Send one more message", Zh: "再发一条消息"}}},
	Build:         buildMulticast,
}

// crashFirst stops the source's first child in the tree between two messages.
var crashFirst = []lab.Action{{At: 3 * sim.Second, Do: "crash member/0"}}

// multicastOf reads the parameters. The neighbours, which depend on the seed, are left out.
func multicastOf(v lab.Values) (multicastConfig, sim.Link) {
	l := lab.Physics(v)
	l.RateBytes = int64(v.Int("uplink"))
	return multicastConfig{
		method: v.Choice("method"), group: cmp.Or(v.Int("group"), v.Int("n")-1), fanout: v.Int("fanout"), pushes: v.Int("pushes"),
		count: v.Int("count"), interval: v.Time("interval"), period: v.Time("period"),
	}, l
}

func buildMulticast(v lab.Values, seed uint64) (*lab.World, error) {
	c, l := multicastOf(v)
	n := v.Int("n")
	if c.group > n-1 {
		return nil, lab.Say("group=%d, but with n=%d there are only %d members beside the source",
			"接收组 group=%d，可是 n=%d 时除源头外只有 %d 个成员", c.group, n, n-1)
	}
	c.neighbours = overlay(&c, seed)
	m := newMulticast(c, n)
	net := sim.New(seed)
	source, member := net.AddRole("source", 1, sourceRole{m}), net.AddRole("member", n-1, memberRole{m})
	for _, from := range []sim.RoleID{source, member} {
		net.Connect(from, source, l)
		net.Connect(from, member, l)
	}
	w := m.world(net)
	w.End = sim.Time(c.count)*c.interval + c.tail(l)
	net.Overtime = sim.Overtime{Orders: []string{"message"}, Each: timeToSend(c.mostCopies(), l)}
	// A script can slow copies beyond that. If they are missed, the run says that its time was up.
	needed := func(f sim.Flight) bool { return f.To > 0 && m.missed(int(f.To), m.messages) > 0 }
	net.Finished = func() bool {
		return net.TimeIsUp(w.End) && net.Next() > net.Limit(w.End) && (m.checkAllHear().Holds() || !comes(net, needed))
	}
	if c.method == "tree" {
		w.Layout = "tree"
	}
	return w, nil
}

// spareTime is for copies that are held up, and for a source that stops for a while.
const spareTime = 30 * sim.Second

// tail is a bound for how long the messages are under way after the last was sent: all hops,
// rounds and queues. (A run ends by itself when nothing is under way any more.)
func (c *multicastConfig) tail(l sim.Link) sim.Time {
	tail := max(spareTime, c.heldUp(l)) + sim.Time(c.hops())*(l.Delay+l.Jitter) + timeToSend(c.count*c.mostCopies(), l)
	if c.method == "gossip" {
		tail += sim.Time(c.hops()+c.pushes) * c.period
	}
	return tail
}

// hops is a bound for how often a message is passed on until all have it.
func (c *multicastConfig) hops() int {
	if c.fanout == 1 {
		return c.group // a chain, or a ring
	}
	return 20
}

// heldUp is how long a message may wait along those hops: for each member's uplink, and where
// the network reorders.
func (c *multicastConfig) heldUp(l sim.Link) sim.Time {
	if c.method == "unicast" {
		return 0 // no member passes it on
	}
	each := timeToSend(2*c.fanout, l) // the graph has that many neighbours
	if l.Reorder > 0 {
		each += l.Delay + l.Jitter
	}
	return sim.Time(c.hops()) * each
}

// timeToSend is how long so many copies take on a node's uplink, at most.
func timeToSend(copies int, l sim.Link) sim.Time {
	const copyBytes = 20
	if l.RateBytes == 0 {
		return 0
	}
	return sim.Time(copies*copyBytes) * sim.Second / sim.Time(l.RateBytes)
}

// mostCopies is how many copies of one message a node sends at most.
func (c *multicastConfig) mostCopies() int {
	if c.method == "gossip" {
		return c.fanout * c.pushes
	}
	most := 0
	for _, list := range c.neighbours {
		most = max(most, len(list))
	}
	return most
}

// overlay is the structure that the source (0) and the group (1 to group)
// form: for each node, those to whom it passes messages on. Gossip has none.
func overlay(c *multicastConfig, seed uint64) [][]sim.NodeID {
	size := c.group + 1
	lists := make([][]sim.NodeID, size)
	switch c.method {
	case "unicast":
		for i := 1; i < size; i++ {
			lists[0] = append(lists[0], sim.NodeID(i))
		}
	case "tree":
		for i := 1; i < size; i++ {
			parent := (i - 1) / c.fanout
			lists[parent] = append(lists[parent], sim.NodeID(i))
		}
	case "flood":
		// As many rings through all nodes in random order as the fan-out says:
		// the graph holds together, and every node has equally many neighbours
		// but for edges that fall together.
		luck := sim.NewLuck(seed, luckGraph)
		for range c.fanout {
			ring := sample(luck, size, size)
			for i, a := range ring {
				b := ring[(i+1)%size]
				lists[a], lists[b] = addNeighbour(lists[a], a, b), addNeighbour(lists[b], b, a)
			}
		}
	}
	return lists
}

// addNeighbour adds b to the neighbours of a, once and if they are not the same.
func addNeighbour(list []sim.NodeID, a, b int) []sim.NodeID {
	if a == b || slices.Contains(list, sim.NodeID(b)) {
		return list
	}
	return append(list, sim.NodeID(b))
}
