package trees

import (
	"fmt"

	"grapevine/protocols/hyparview"
	"grapevine/protocols/plumtree"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// split is the script of a preset.
var split = []lab.Action{{At: 2 * sim.Second, Do: "cut node/0-19 node/20-39"}, {At: 22 * sim.Second, Do: "heal"}}

// Trees is the lab gossip/trees: broadcasts along a tree that mends itself.
var Trees = lab.Lab{
	ID: "gossip/trees", Version: 9, SameSince: 1,
	Corrections: []lab.Correction{
		{Version: 2, Touches: endedEarly},
		// A cut of any one link excused all misses and all copies.
		{Version: 3, Touches: cuts},
		// So did a single node that was cut off from the sender. And a tree counted as ready where no message had come.
		{Version: 4, Touches: cuts},
		// Every PRUNE counted for the latest message.
		{Version: 4, Touches: overlaps},
		// Several nodes that were cut off from the sender excused its own side, too.
		{Version: 5, Touches: cutsSeveral},
		{Version: 6, Touches: mayComeLate},
		// A cut excused the misses of a message that had stopped spreading.
		{Version: 7, Touches: cutsLate},
		// A run ended while a second copy was on its way.
		{Version: 7, Touches: overlaps},
		// A cut did not excuse the miss of a message that a slowed link or a pause had held up.
		{Version: 8, Touches: cutsLate},
		// A run ended while a message was on its way back from beyond a healed cut.
		{Version: 8, Touches: func(v lab.Values, script []lab.Action) bool { return cuts(v, script) && mayComeLate(v, script) }},
		// The time limit left out ordered work.
		{Version: 9, Touches: lab.Orders("message")},
		// And late faults.
		{Version: 9, Touches: func(v lab.Values, script []lab.Action) bool { return lab.ActsAfter(script, plannedUntil(v)) }},
	},
	Title: lab.Text{En: "A tree that mends itself", Zh: "广播树：会自己修复的树"},
	Claim: lab.Text{
		En: "The first message floods, and what is superfluous is pruned: the next ones take the tree that is left, and a word from beside it mends a broken branch. This is Plumtree.",
		Zh: "第一条消息洪泛，多余的链路随即剪掉，后面的消息只走剩下的树；树枝断了，旁边传来的通知会帮它接上。这就是 Plumtree。"},
	Params: append([]lab.Param{
		lab.IntParam("n", 40, 5, 10_000, lab.Text{En: "Nodes", Zh: "节点数"},
			lab.Text{En: "How many nodes there are.", Zh: "网络中一共有多少个节点。"}),
		lab.IntParam("active", 5, 2, 12, lab.Text{En: "Neighbours", Zh: "邻居数"},
			lab.Text{En: "How many neighbours a node has at most: its active view.", Zh: "每个节点最多有几个邻居（主动视图的大小）。"}),
		lab.IntParam("passive", 30, 1, 100, lab.Text{En: "Known beside them", Zh: "备用节点数"},
			lab.Text{En: "How many others it knows, to replace a neighbour: its passive view.", Zh: "另外记住多少个节点，用来替换失联的邻居（被动视图的大小）。"}),
		lab.IntParam("messages", 5, 1, 50, lab.Text{En: "Messages", Zh: "消息数"},
			lab.Text{En: "How many messages are broadcast.", Zh: "一共广播多少条消息。"}),
		lab.PeriodParam("interval", 5*sim.Second, 60*sim.Second, lab.Text{En: "Message every", Zh: "广播间隔"},
			lab.Text{En: "How long it takes from one message to the next.", Zh: "隔多久广播下一条消息。"}),
		lab.IntParam("senders", 1, 1, 50, lab.Text{En: "Senders", Zh: "发送者数"},
			lab.Text{En: "How many nodes take turns to broadcast.", Zh: "由几个节点轮流广播。"}),
		{Name: "crash", Kind: lab.Ratio, Default: 100_000, Max: 900_000, Label: lab.Text{En: "Crashes", Zh: "崩溃比例"},
			Help: lab.Text{En: "The share of the nodes that crash at once, just before the third message; senders are spared.",
				Zh: "第三条消息发出前，有多大比例的节点同时崩溃；发送者除外。"}},
		lab.SpanParam("graft", 1500*sim.Millisecond, 60*sim.Second, lab.Text{En: "Graft after", Zh: "多久后嫁接"},
			lab.Text{En: "How long a node that has heard of a message waits for it before it asks.", Zh: "节点得知有新消息后，等多久收不到才去要。"}),
		lab.IntParam("shorten", 0, 0, 20, lab.Text{En: "Shorten by", Zh: "缩短几跳就换"},
			lab.Text{En: "A link that would have been so many hops shorter takes the place of the one that a message came by; 0: never.",
				Zh: "如果另一条链路能少走这么多跳，就用它换掉现在的树枝；0 表示从不更换。"}),
		lab.PeriodParam("shuffle", 20*sim.Second, 600*sim.Second, lab.Text{En: "Shuffle every", Zh: "交换视图的周期"},
			lab.Text{En: "How often a node exchanges some of those it knows with another.", Zh: "节点隔多久与别的节点交换一部分备用节点。"}),
		lab.PeriodParam("timeout", 3*sim.Second, 60*sim.Second, lab.Text{En: "Neighbour gone after", Zh: "多久发现失联"},
			lab.Text{En: "It takes a node up to this long to notice that a neighbour has crashed or is cut off.", Zh: "邻居崩溃或被隔离后，最多过多久才会发现。"}),
		lab.SpanParam("reconnect", 0, 600*sim.Second, lab.Text{En: "Reconnect every", Zh: "重连间隔"},
			lab.Text{En: "How often a node tries to win back the neighbour that it lost last; 0 is never.", Zh: "隔多久尝试找回最近失联的邻居；0 表示从不。"}),
	}, lab.LinkParams(200*sim.Millisecond, 100*sim.Millisecond, 0)...),
	Moments: []lab.Moment{{Note: noteSends, Every: true}, {Note: notePrunes}, {Note: noteLast, Every: true}, {Note: noteGrafts}, {Note: noteMisses}, {Note: noteFinds}},
	Presets: []lab.Preset{
		{ID: "half", Label: lab.Text{En: "Half of the nodes die at once", Zh: "一半节点同时崩溃"},
			Settings: lab.Settings("n", "200", "interval", "8s", "crash", "0%"), Script: halfDie},
		{ID: "unnoticed", Label: lab.Text{En: "Half die, and nobody notices", Zh: "一半崩溃，却没有节点发现"}, Fails: "all-hear", Remedy: "timeout=3s",
			Settings: lab.Settings("n", "200", "interval", "8s", "timeout", "60s", "crash", "0%"), Script: halfDie},
		{ID: "split", Label: lab.Text{En: "A split network does not merge by itself", Zh: "分裂的网络不会自己合并"}, Fails: "all-hear", Remedy: "reconnect=2s",
			Settings: lab.Settings("crash", "0%", "messages", "6"),
			Script:   split},
		{ID: "hasty", Label: lab.Text{En: "Grafting at once repairs too much", Zh: "马上嫁接，修过了头"}, Fails: "once", Remedy: "graft=1500ms",
			Settings: lab.Settings("graft", "0s", "crash", "0%")},
		{ID: "senders", Label: lab.Text{En: "Many senders on one tree", Zh: "许多发送者共用一棵树"}, Fails: "once", Remedy: "graft=4s",
			Settings: lab.Settings("n", "100", "senders", "10", "messages", "10", "crash", "0%")},
		{ID: "ten-thousand", Label: lab.Text{En: "10,000 nodes", Zh: "一万个节点"}, Measures: []string{"payload_first", "payload"}, Settings: lab.Settings("n", "10000")},
	},
	States: []lab.State{
		stateWaits:  {ID: "waits", Label: lab.Text{En: "has not heard of the latest message", Zh: "还不知道最近一条消息"}, Shape: "ring", Color: lab.Grey},
		stateTold:   {ID: "told", Label: lab.Text{En: "has heard of it, and waits", Zh: "得知有这条消息，正在等"}, Shape: "ring", Color: lab.Yellow},
		stateAsked:  {ID: "asked", Label: lab.Text{En: "has asked for it", Zh: "已经去要（嫁接）"}, Shape: "bar", Color: lab.Green},
		stateHas:    {ID: "has", Label: lab.Text{En: "has it", Zh: "已收到"}, Shape: "disc", Color: lab.Orange},
		stateCutOff: {ID: "cut-off", Label: lab.Text{En: "lacks the one before, or has no neighbour", Zh: "还缺上一条消息，或者没有邻居"}, Shape: "bar", Color: lab.Pink},
	},
	Kinds: []lab.Kind{
		kindMessage: {ID: "gossip", Name: lab.Text{En: "GOSSIP", Zh: "GOSSIP"}, Label: lab.Text{En: "GOSSIP: the whole message", Zh: "GOSSIP：完整的消息"}, Mark: "M", Color: lab.Orange},
		kindIHave:   {ID: "ihave", Name: lab.Text{En: "IHAVE", Zh: "IHAVE"}, Label: lab.Text{En: "IHAVE: there is a message", Zh: "IHAVE：通知有新消息"}, Mark: "I", Color: lab.Yellow},
		kindGraft:   {ID: "graft", Name: lab.Text{En: "GRAFT", Zh: "嫁接"}, Label: lab.Text{En: "GRAFT: send it, and from now on all", Zh: "嫁接（GRAFT）：请发给我，以后也发"}, Mark: "G", Color: lab.Green},
		kindPrune:   {ID: "prune", Name: lab.Text{En: "PRUNE", Zh: "剪枝"}, Label: lab.Text{En: "PRUNE: I had it, only announce them", Zh: "剪枝（PRUNE）：我已经有了，以后只通知"}, Mark: "P", Color: lab.Pink},
		kindViews:   {ID: "views", Name: lab.Text{En: "neighbours", Zh: "邻居"}, Label: lab.Text{En: "who becomes whose neighbour", Zh: "建立或解除邻居关系"}, Mark: "N", Color: lab.Blue},
		kindShuffle: {ID: "shuffle", Name: lab.Text{En: "shuffle", Zh: "交换视图"}, Label: lab.Text{En: "shuffle: some whom I know", Zh: "交换视图：我知道的一些节点"}, Mark: "S", Color: lab.Grey},
	},
	EdgeWords:     lab.EdgeWords{Strong: lab.Text{En: "messages go along here", Zh: "消息沿这里传送"}, Thin: lab.Text{En: "only a word that there is one", Zh: "只通知有新消息"}},
	Layout:        "radial",
	SpeedPermille: 1000,
	Orders:        []lab.Button{{Form: "send {a} message", Label: lab.Text{En: "Broadcast a message", Zh: "广播一条消息"}}},
	Script:        scriptTrees,
	Build:         buildTrees,
}

// halfDie leaves those who live some seconds before the third message.
var halfDie = []lab.Action{{At: 10500 * sim.Millisecond, Do: "crash node/100-199"}}

// firstMessage is when the first message is sent.
const firstMessage = 500 * sim.Millisecond

// scriptTrees is that some nodes crash, the last ones by number.
func scriptTrees(v lab.Values, _ uint64) []lab.Action {
	n := v.Int("n")
	crashing := min(n*int(v.Ratio("crash"))/int(sim.Certain), n-v.Int("senders"))
	if crashing <= 0 {
		return nil
	}
	at := firstMessage + 2*v.Time("interval")
	return []lab.Action{{At: at - min(at, 200*sim.Millisecond), Do: fmt.Sprintf("crash node/%d-%d", n-crashing, n-1)}}
}

func buildTrees(v lab.Values, seed uint64) (*lab.World, error) {
	n, senders := v.Int("n"), v.Int("senders")
	if senders > n {
		return nil, lab.Say("senders=%d, but there are only %d nodes", "发送者数 senders=%d，可是只有 %d 个节点", senders, n)
	}
	c := configOf(v)
	w := newGroup(c, lab.Physics(v), seed).world()
	if n <= lab.MaxEdgeNodes {
		// The nodes stand as suits the tree that the first message is going to leave.
		twin := newGroup(c, lab.Physics(v), seed)
		twin.net.Advance(c.first+min(c.interval, 10*c.trip)-1, 1<<20)
		tree := twin.branches()
		w.Edges = func() [][2]sim.NodeID { return tree }
	}
	w.End = plannedUntil(v) + 4*c.rest()
	w.Net.Overtime = sim.Overtime{Orders: []string{"message"}, Grace: 4 * c.rest()}
	return w, nil
}

// plannedUntil is until when the time limit allows for faults. Later ones move it.
func plannedUntil(v lab.Values) sim.Time {
	return firstMessage + sim.Time(v.Int("messages")+3)*v.Time("interval")
}

func configOf(v lab.Values) config {
	link := lab.Physics(v)
	trip := 2 * (link.Delay + link.Jitter)
	c := config{n: v.Int("n"), count: v.Int("messages"), senders: v.Int("senders"), first: firstMessage, interval: v.Time("interval"), timeout: v.Time("timeout"), trip: trip}
	c.views = hyparview.DefaultConfig(0)
	c.views.Active, c.views.Passive = v.Int("active"), v.Int("passive")
	c.views.PeriodMicros, c.views.ReconnectMicros = int64(v.Time("shuffle")), int64(v.Time("reconnect"))
	c.tree = plumtree.Config{WaitMicros: int64(v.Time("graft")), AgainMicros: int64(trip) + 1, Threshold: v.Int("shorten"), Keep: maxMessages}
	return c
}
