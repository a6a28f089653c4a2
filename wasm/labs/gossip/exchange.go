package gossip

import (
	"fmt"
	"slices"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Exchange is the lab gossip/exchange: what push, pull and push-pull really
// send, and how versions settle what was written at once.
var Exchange = lab.Lab{
	ID: "gossip/exchange", Version: 5, SameSince: 1, Corrections: append(slices.Clip(waitsLonger), writesAfter(5, lateWrite)),
	Title: lab.Text{En: "Push, pull, push-pull", Zh: "推（Push）、拉（Pull）、推拉（Push/Pull）"},
	Claim: lab.Text{
		En: "Push sends keys, values and versions; pull sends keys and versions and gets what is newer; push-pull does both, and the newest version wins everywhere: eventual consistency.",
		Zh: "推：送出键、值和版本；拉：只送键和版本，换回更新的；推拉两样都做。最后，每个键都以最新的版本为准：这就是最终一致性。"},
	Params: append([]lab.Param{
		flowParam(),
		nodesParam(14, 200),
		lab.IntParam("keys", 3, 1, 64, lab.Text{En: "Keys", Zh: "键的个数"},
			lab.Text{En: "How many keys the database has.", Zh: "数据库里有几个键。"}),
		lab.IntParam("writes", 4, 1, 64, lab.Text{En: "First writes", Zh: "开头的写入"},
			lab.Text{En: "How many nodes write a key at the beginning, in turn k1, k2 and so on. More writes than keys make conflicts.",
				Zh: "开头有几个节点各写一个键，依次写 k1、k2……写入比键多，就会有冲突。"}),
		lab.BoolParam("tiebreak", true, lab.Text{En: "Writer breaks ties", Zh: "冲突时比写者编号"},
			lab.Text{En: "Of two values with equal counters, the one by the writer with the greater number wins. Off: each node keeps the one it saw first.",
				Zh: "两个值的计数相同时，写者编号大的胜出。关掉它，各节点就都守着先看到的那个。"}),
		{Name: "compare", Kind: lab.Choice,
			Label: lab.Text{En: "Compare by", Zh: "比对方法"},
			Help: lab.Text{En: "What push and push-pull send first: everything, or keys and versions, and then only the values that are missing. Pull always does the latter.",
				Zh: "推和推拉先发什么：全部数据；或者先发键和版本，再只补缺少的值。拉总是用后一种。"},
			Choices: compareOptions[:gossip.ByChecksum]},
		fanoutParam(1, maxFanout),
		periodParam(sim.Second),
	}, lab.LinkParams(300*sim.Millisecond, 100*sim.Millisecond, 0)...),
	Moments: replicaMoments,
	Presets: []lab.Preset{
		{ID: "push", Label: lab.Text{En: "Push", Zh: "推"}, About: "all-equal", Measures: []string{"traffic"}, Settings: lab.Settings("mode", "push")},
		{ID: "pull", Label: lab.Text{En: "Pull", Zh: "拉"}, About: "all-equal", Measures: []string{"traffic"}, Settings: lab.Settings("mode", "pull")},
		{ID: "push-pull", Label: lab.Text{En: "Push-pull", Zh: "推拉"}, About: "all-equal", Measures: []string{"traffic"}},
		{ID: "digest", Label: lab.Text{En: "Push-pull, keys and versions first", Zh: "推拉，先比键和版本"}, About: "all-equal", Measures: []string{"traffic"}, Settings: lab.Settings("compare", "digest")},
		{ID: "conflicts", Label: lab.Text{En: "Everybody writes the same key", Zh: "大家同写一个键"}, About: "all-equal", Measures: []string{"settled"},
			Settings: lab.Settings("keys", "1", "writes", "14")},
		{ID: "lossy", Label: lab.Text{En: "Half of the packets get lost", Zh: "一半的包会丢"},
			Settings: lab.Settings("loss", "50%")},
		{ID: "no-tiebreak", Label: lab.Text{En: "No rule for ties: they never agree", Zh: "冲突无规则：永不一致"},
			Settings: lab.Settings("tiebreak", "false"), Fails: "all-equal"},
	},
	States: []lab.State{
		stateEmpty:   {ID: "empty", Label: lab.Text{En: "knows nothing yet", Zh: "还什么都不知道"}, Shape: "ring", Color: lab.Grey},
		stateBehind:  {ID: "behind", Label: lab.Text{En: "knows some news", Zh: "知道一部分"}, Shape: "ring", Color: lab.Orange},
		stateCurrent: {ID: "current", Label: lab.Text{En: "has the newest of every key", Zh: "每个键都是最新"}, Shape: "disc", Color: lab.Orange},
	},
	Kinds:         storeKinds[:kindSums],
	Layout:        "ring",
	SpeedPermille: 500,
	Orders:        []lab.Button{buttonWrite},
	Script: func(v lab.Values, _ uint64) []lab.Action {
		// The last key: a write to k1 would put an end to the first conflict by itself.
		return []lab.Action{{At: lateWrite * v.Time("period"), Do: fmt.Sprintf("send gossiper/%d write k%d late", v.Int("n")/2, v.Int("keys"))}}
	},
	Build: buildExchange,
}

func buildExchange(v lab.Values, seed uint64) (*lab.World, error) {
	n, keys, writes := v.Int("n"), v.Int("keys"), v.Int("writes")
	if writes > n {
		return nil, lab.Say("writes=%d, but there are only n=%d nodes, and each writes once at the beginning",
			"writes=%d，可是只有 n=%d 个节点，而开头每个节点最多写一次", writes, n)
	}
	if v.Int("fanout") >= n {
		return nil, tooWide(v.Int("fanout"), n)
	}
	c := replicasConfig{
		nodes: n, keys: keys, fanout: v.Int("fanout"), period: v.Time("period"),
		flow: flowOf(v), method: compareOf(v), noTies: !v.Bool("tiebreak"), joiner: -1,
	}
	if c.flow == gossip.Take {
		c.method = gossip.ByDigest
	}
	for i, member := range sample(sim.NewLuck(seed, luckWriters), n, writes) {
		c.writes = append(c.writes, plannedWrite{member: member, key: i % keys})
	}
	r := newReplicas(c)
	net := sim.New(seed)
	role := net.AddRole("gossiper", n, r)
	net.Connect(role, role, lab.Physics(v))
	w := r.world(net, 1)
	w.End = periodsToAgree(v) * c.period
	net.Overtime = sim.Overtime{Orders: writeOrders, Planned: lateWrite * c.period}
	w.CurveMax = int64(n)
	w.Curves = []lab.Curve{
		{ID: "current", Label: lab.Text{En: "have the newest of every key", Zh: "每个键都最新"}, Color: lab.Blue,
			Measure: func() int64 { return int64(r.current) }},
	}
	r.highest = make([]gossip.Version, n*keys)
	w.Checks = append(w.Checks, r.checkForward())
	if writes > keys && !c.noTies {
		w.Checks = append(w.Checks, lab.Check{
			Name: "settled", Kind: lab.Sometimes,
			Claim: lab.Text{En: "Two values written at once meet, and one of them wins.", Zh: "同时写下的两个值相遇，其中一个胜出。"},
			Holds: func() bool { return r.settled > 0 },
			Detail: func() lab.Text {
				if r.settled == 0 {
					return lab.Text{En: "no two of them met", Zh: "没有两个这样的值相遇"}
				}
				return lab.Text{En: "seen", Zh: "见到了"}
			},
		})
	}
	return w, nil
}

// lateWrite is the period in which the lab's own script writes.
const lateWrite = 8
