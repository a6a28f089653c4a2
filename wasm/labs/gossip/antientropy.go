package gossip

import (
	"slices"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// AntiEntropy is the lab gossip/anti-entropy: nodes compare everything they
// have until all agree, which also fills the store of one that joins empty.
var AntiEntropy = lab.Lab{
	ID: "gossip/anti-entropy", Version: 6, SameSince: 1, Corrections: append(slices.Clip(waitsLonger), waitsForChecksums, writesAfter(6, 0)),
	Title: lab.Text{En: "Anti-entropy", Zh: "反熵传播"},
	Claim: lab.Text{
		En: "Everything is compared until all agree: nobody is missed for good and a newcomer is filled up, at a price in traffic that digests and hash trees bring down by incremental sync.",
		Zh: "反复比对全部数据，直到人人一致：不会有谁永远落下，新来的节点也能补齐。代价是流量，而用摘要或哈希树做增量同步，能把它降下来。"},
	Params: append([]lab.Param{
		{Name: "compare", Kind: lab.Choice, Default: 1,
			Label: lab.Text{En: "Compare by", Zh: "比对方法"},
			Help: lab.Text{En: "What is sent to find the differences: everything, all keys with their versions, one checksum first, or a tree of hashes.",
				Zh: "靠发送什么来找差异：全部数据；所有键和版本；先发一个校验和；或者一棵哈希树。"},
			Choices: compareOptions},
		flowParam(),
		nodesParam(12, 200),
		lab.IntParam("keys", 200, 1, 2000, lab.Text{En: "Keys", Zh: "键的个数"},
			lab.Text{En: "How many keys everybody has from the beginning.", Zh: "一开始人人都有的键有多少个。"}),
		lab.IntParam("value", 60, 8, gossip.MaxValueBytes, lab.Text{En: "Value size in bytes", Zh: "值的大小（字节）"},
			lab.Text{En: "How long the value of a key is.", Zh: "每个键的值有多长。"}),
		lab.IntParam("updates", 3, 0, 64, lab.Text{En: "Updates", Zh: "更新次数"},
			lab.Text{En: "Fresh writes, each by some node, the first at once and then one every two periods.",
				Zh: "新的写入，每次由随机一个节点写：第一次在开头，之后每两个周期一次。"}),
		lab.SpanParam("join", 9*sim.Second, 600*sim.Second, lab.Text{En: "Newcomer at", Zh: "新节点加入时刻"},
			lab.Text{En: "When the last node joins, with an empty store; 0 for nobody.", Zh: "最后一个节点何时带着空库加入；0 表示没有。"}),
		fanoutParam(1, maxFanout), clockParam(),
		periodParam(sim.Second),
	}, linkParams(250*sim.Millisecond, 250*sim.Millisecond, 0)...),
	Moments: append([]lab.Moment{healing, // and the newcomer's first timer:
		{Kind: sim.KindWake, Words: lab.Text{En: "{node} joins with an empty store.", Zh: "{node} 带着空库加入。"}}}, replicaMoments...),
	Presets: []lab.Preset{
		{ID: "full", Label: lab.Text{En: "Send everything", Zh: "发送全部数据"}, About: "all-equal", Measures: []string{"bytes"}, Settings: lab.Settings("compare", "full")},
		{ID: "repair", Label: lab.Text{En: "Regular repair, a checksum first", Zh: "定期修复，先比校验和"}, About: "all-equal", Measures: []string{"bytes"},
			Settings: lab.Settings("compare", "checksum", "updates", "4", "join", "0s", "period", "3s"),
			Script:   []lab.Action{{At: 2 * sim.Second, Do: "cut gossiper/3"}, {At: 14 * sim.Second, Do: "heal"}}},
		{ID: "merkle", Label: lab.Text{En: "A tree of hashes, 2000 keys", Zh: "哈希树，2000 个键"}, About: "all-equal", Measures: []string{"bytes"},
			Settings: lab.Settings("compare", "merkle", "keys", "2000")},
		{ID: "theory-pull", Label: lab.Text{En: "One update, pull: against theory", Zh: "一条更新，拉：对照理论"}, About: "all-equal", Measures: []string{"t_last"}, Settings: oneUpdate("pull")},
		{ID: "theory-push", Label: lab.Text{En: "One update, push: against theory", Zh: "一条更新，推：对照理论"}, About: "all-equal", Measures: []string{"t_last"}, Settings: oneUpdate("push")},
		{ID: "partition", Label: lab.Text{En: "Cut in two, then healed", Zh: "一分为二，然后恢复"},
			Settings: lab.Settings("updates", "5", "join", "0s"),
			Script:   []lab.Action{{At: 0, Do: "cut gossiper/0-5 gossiper/6-11"}, {At: 14 * sim.Second, Do: "heal"}}},
		{ID: "one-way", Label: lab.Text{En: "Pull over a one-way cut: they never agree", Zh: "单向断开时只拉不推：永不一致"},
			Settings: lab.Settings("mode", "pull", "join", "0s"),
			Script:   []lab.Action{{At: 0, Do: "cut gossiper/0-5 to gossiper/6-11"}}, Fails: "all-equal"},
	},
	States: []lab.State{
		stateEmpty:   {ID: "empty", Label: lab.Text{En: "empty", Zh: "空库"}, Shape: "ring", Color: lab.Pink},
		stateBehind:  {ID: "susceptible", Label: lab.Text{En: "lacks something (susceptible)", Zh: "缺少数据（易感）"}, Shape: "ring", Color: lab.Grey},
		stateCurrent: {ID: "infective", Label: lab.Text{En: "has all that is newest (infective)", Zh: "数据全部最新（感染）"}, Shape: "disc", Color: lab.Orange},
	},
	Kinds:         storeKinds,
	Layout:        "ring",
	SpeedPermille: 500,
	Orders:        []lab.Button{buttonWrite},
	Build:         buildAntiEntropy,
}

func oneUpdate(mode string) []lab.Setting {
	return lab.Settings("mode", mode, "clock", "cycles", "n", "200", "keys", "10", "updates", "1", "join", "0s", "delay", "150ms")
}

func buildAntiEntropy(v lab.Values, seed uint64) (*lab.World, error) {
	n, keys := v.Int("n"), v.Int("keys")
	physics, err := link(v)
	if err != nil {
		return nil, err
	}
	c := replicasConfig{
		nodes: n, keys: keys, fanout: v.Int("fanout"), period: v.Time("period"), together: v.Choice("clock") == "cycles",
		flow: flowOf(v), method: compareOf(v),
		joiner: -1, join: v.Time("join"), valueBytes: v.Int("value"),
	}
	if c.fanout >= n {
		return nil, tooWide(c.fanout, n)
	}
	writers := n
	if c.join > 0 {
		if n < 3 {
			return nil, lab.Say("join=%v, but with n=%d there is only one other node: take 3 at least, or join=0s",
				"设了 join=%v，可是 n=%d 时除了它只有一个节点：节点数至少取 3，或者设 join=0s", c.join, n)
		}
		c.joiner, writers = n-1, n-1
		if c.together {
			c.join = (c.join + c.period - 1) / c.period * c.period
		}
	}
	for key := range keys {
		c.initial.Write(keyName(key), fillValue("first", c.valueBytes), 0)
	}
	luck, from := sim.NewLuck(seed, luckUpdates), c.join
	for i := range v.Int("updates") {
		at := sim.Time(2*i) * c.period
		c.writes = append(c.writes, plannedWrite{at: at, member: luck.Intn(writers), key: luck.Intn(keys)})
		from = max(from, at)
	}
	r := newReplicas(c)
	net := sim.New(seed)
	role := net.AddRole("gossiper", n, r)
	net.Connect(role, role, physics)
	w := r.world(net, from+1)
	w.End = from + periodsToAgree(v)*c.period
	net.Overtime = sim.Overtime{Orders: writeOrders}
	w.Quiet = func(e *sim.Event) bool { return noHealing(net, e) || e.Kind == sim.KindWake && int(e.Node) != c.joiner }
	w.CurveMax = int64(n)
	w.Curves = r.antiEntropyCurves()
	if c.together {
		w.Cycle = c.period
	}
	return w, nil
}

// antiEntropyCurves are the nodes that lack nothing, the theory where it
// speaks of this run, and how full the newcomer's store is.
func (r *replicas) antiEntropyCurves() []lab.Curve {
	c := &r.config
	curves := []lab.Curve{{ID: "current", Label: lab.Text{En: "have all that is newest", Zh: "全是最新的节点"}, Color: lab.Orange,
		Measure: func() int64 { return int64(r.current) }}}
	if c.together && c.joiner < 0 && len(c.writes) == 1 && c.fanout == 1 {
		// In the measured curve's colour, the chart would only call it "theory".
		curves = append(curves, lab.Curve{ID: "theory", Label: lab.Text{En: "theory, without loss or faults", Zh: "理论值（无丢包、无故障）"}, Color: lab.Grey,
			Theory: expectCurrent(c.nodes, c.flow&gossip.Give != 0, c.flow&gossip.Take != 0, c.period)})
	}
	if c.joiner >= 0 {
		curves = append(curves, lab.Curve{ID: "joiner", Label: lab.Text{En: "how full the newcomer's store is", Zh: "新节点的数据补齐程度"}, Color: lab.Pink,
			Measure: func() int64 { return int64(c.nodes) * int64(r.members[c.joiner].Store.Len()) / int64(c.keys) }})
	}
	return curves
}
