package swim

import (
	"fmt"

	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The scripts of three presets.
var (
	halves  = []lab.Action{{At: 2 * sim.Second, Do: "cut member/0-14 member/15-29"}, {At: 25 * sim.Second, Do: "heal"}}
	noUDP   = []lab.Action{{At: 2 * sim.Second, Do: "cut udp member/7"}, {At: 8 * sim.Second, Do: "send newcomer/0 join"}}
	oldName = []lab.Action{{At: 500 * sim.Millisecond, Do: "crash member/7"}, {At: 16 * sim.Second, Do: "send newcomer/0 join member/7"}}
)

// Membership is the lab gossip/membership: members that find out who is alive.
var Membership = lab.Lab{
	ID: "gossip/membership", Version: 12, SameSince: 1, Older: []lab.OldDefault{{Version: 6, Setting: lab.Setting{Name: "insert", Value: "false"}}},
	Corrections: []lab.Correction{
		{Version: 2, Touches: outlasts}, {Version: 3, Touches: misjudged}, {Version: 3, Touches: missesNews}, {Version: 4, Touches: rejoins},
		// A member that came back asked only one seed.
		{Version: 4, Touches: lab.Mentions("restart member")},
		{Version: 5, Touches: lingers},
		// A cut excused the false alarms of members that it did not part, and not its own if they came late.
		{Version: 5, Touches: func(v lab.Values, script []lab.Action) bool {
			return lab.Mentions("cut ")(v, script) && !lab.IsRun(v, script, nil, halves) && !lab.IsRun(v, script, lab.Settings("tcp", "true"), noUDP)
		}},
		{Version: 6, Touches: comeAndGo},
		{Version: 8, Touches: overloadsAgain},
		{Version: 9, Touches: renames},
		// A run ended while a join was on its way over a slowed link.
		{Version: 10, Touches: func(v lab.Values, script []lab.Action) bool {
			return lab.Mentions("slow")(v, script) && (lab.Mentions(" join")(v, script) || lab.Mentions("restart")(v, script))
		}},
		{Version: 11, Touches: movesAfterCrash},
		// The time was up before all had heard of a late fault.
		{Version: 12, Touches: func(v lab.Values, script []lab.Action) bool {
			return lab.ActsAfter(script, plannedPeriods*v.Time("period"))
		}},
	},
	Title: lab.Text{En: "Who is alive?", Zh: "成员管理：谁还在？"},
	Claim: lab.Text{
		En: "Each member probes one other a period and passes on what it hears: together they soon know who has crashed, at a cost that does not grow with the group. This is SWIM.",
		Zh: "每个成员每个周期只探测一个成员，并顺便转告听到的消息：大家很快就知道谁崩溃了，而且每个成员的开销不随规模增长。这就是 SWIM。"},
	Params: append([]lab.Param{
		lab.IntParam("n", 30, 5, 10_000, lab.Text{En: "Members", Zh: "成员数"},
			lab.Text{En: "How many members there are at the beginning. One more node can join.", Zh: "一开始有多少个成员。另有一个节点可以加入。"}),
		lab.PeriodParam("period", sim.Second, 60*sim.Second, lab.Text{En: "Period", Zh: "周期"},
			lab.Text{En: "How long a member waits from one probe to the next.", Zh: "成员两次探测之间隔多久。"}),
		lab.PeriodParam("timeout", 500*sim.Millisecond, 60*sim.Second, lab.Text{En: "Ack within", Zh: "应答超时"},
			lab.Text{En: "How long a member waits for the ack before it asks others to try.", Zh: "多久等不到应答（ack），就请别的成员代为探测。"}),
		lab.IntParam("helpers", 3, 0, 10, lab.Text{En: "Helpers", Zh: "协助者数"},
			lab.Text{En: "How many others are then asked.", Zh: "这时请几个成员代为探测（ping-req）。"}),
		{Name: "order", Kind: lab.Choice, Label: lab.Text{En: "Probes", Zh: "探测顺序"},
			Help:    lab.Text{En: "Everybody in turn, or whoever luck picks.", Zh: "轮流探测每个成员，或者每次随机挑一个。"},
			Choices: []lab.Option{{Value: "turns", Label: lab.Text{En: "in turn", Zh: "轮流"}}, {Value: "random", Label: lab.Text{En: "at random", Zh: "随机"}}}},
		lab.BoolParam("insert", true, lab.Text{En: "Insert newcomers", Zh: "插入新成员"},
			lab.Text{En: "A newcomer gets a random place in the turns under way, as in SWIM. Otherwise it is probed only when all others have had their turn.",
				Zh: "像 SWIM 那样，把新成员插到本轮探测的随机位置；否则要等其他成员都轮过一遍，才探测它。"}),
		lab.IntParam("suspicion", 4, 0, 20, lab.Text{En: "Time to object (factor)", Zh: "反驳时限倍数"},
			lab.Text{En: "A suspect has so many periods to object, times the logarithm of the group's size; with 0 it is declared faulty at once.",
				Zh: "疑似故障的成员有这么多个周期可以反驳，再乘以成员数的对数；0 表示立即确认故障。"}),
		lab.BoolParam("lifeguard", false, lab.Text{En: "Lifeguard", Zh: "Lifeguard"},
			lab.Text{En: "A member that gets few answers doubts itself first.", Zh: "收不到应答时，成员先怀疑是自己出了问题。"}),
		lab.SpanParam("lag", 7*sim.Second, 60*sim.Second, lab.Text{En: "Overload", Zh: "过载时的延迟"},
			lab.Text{En: "How late an overloaded member reads the datagrams that have arrived. What comes by TCP it reads at once.",
				Zh: "过载的成员要过多久才读到已经到达的数据报；经 TCP 来的仍然立即读到。"}),
		lab.SpanParam("reconnect", 0, 600*sim.Second, lab.Text{En: "Reconnect every", Zh: "重连间隔"},
			lab.Text{En: "How often members try to reach one that they hold for faulty; 0 is never.", Zh: "隔多久尝试联系一个已确认故障的成员；0 表示从不。"}),
		lab.BoolParam("tcp", false, lab.Text{En: "Ping by TCP, too", Zh: "也用 TCP 探测"},
			lab.Text{En: "Who answers no datagram is asked by a stream as well, and counts as alive if it answers there.",
				Zh: "数据报没有应答时，也用 TCP 连接再问一次；在那里应答的仍算存活。"}),
		lab.SpanParam("exchange", 0, 600*sim.Second, lab.Text{En: "Exchange lists every", Zh: "交换列表的间隔"},
			lab.Text{En: "How often a member and another, picked at random, give each other their whole lists by TCP; 0 is never. Among more than 32 it is less often.",
				Zh: "每个成员隔多久随机找一个成员，用 TCP 互相交换完整的成员列表；0 表示从不。超过 32 个成员时会少一些。"}),
		lab.SpanParam("reclaim", 0, 600*sim.Second, lab.Text{En: "Names are free after", Zh: "名称多久后可重用"},
			lab.Text{En: "How long a member has to be faulty before a node at another address may take its name; 0 is for ever.",
				Zh: "成员确认故障多久之后，别的地址上的节点可以使用它的名称；0 表示永远不行。"}),
	}, lab.LinkParams(60*sim.Millisecond, 40*sim.Millisecond, 0)...),
	Moments: []lab.Moment{{Note: noteBusy}, {Note: noteJoined}, {Note: noteAsks}, {Note: noteSuspects}, {Note: noteDeclares}, {Note: noteAllKnow}, {Note: noteOnlyByTCP},
		{Kind: sim.KindPause, Words: lab.Text{En: "{node} holds still and answers nobody.", Zh: "{node} 停顿，谁也不应答。"}},
		{Note: noteRefutes}, {Note: noteRefuses}, {Note: noteGone}},
	Presets: []lab.Preset{
		{ID: "overload", Label: lab.Text{En: "An overloaded member accuses healthy ones", Zh: "一个过载的成员冤枉健康的成员"},
			Script: []lab.Action{{At: 2 * sim.Second, Do: "send member/4 overload"}, {At: 20 * sim.Second, Do: "send member/4 relieve"}},
			Fails:  "no-false-alarm", Remedy: "lifeguard=true"},
		{ID: "refute", Label: lab.Text{En: "Held still for 4 s, and back in time", Zh: "停顿 4 秒，及时反驳"}, About: "no-false-alarm", Measures: []string{"refuted"},
			Script: []lab.Action{{At: 2 * sim.Second, Do: "pause member/11"}, {At: 6 * sim.Second, Do: "resume member/11"}}},
		{ID: "no-suspicion", Label: lab.Text{En: "Packets get lost, and nobody may object", Zh: "有丢包，又不许反驳"},
			Settings: lab.Settings("loss", "10%", "suspicion", "0"), Script: []lab.Action{}, Fails: "no-false-alarm", Remedy: "suspicion=4"},
		{ID: "halves", Label: lab.Text{En: "Two halves forget each other", Zh: "两半互相遗忘"},
			Script: halves,
			Fails:  "one-list", Remedy: "reconnect=5s"},
		{ID: "udp", Label: lab.Text{En: "UDP is blocked, and it still counts as alive", Zh: "UDP 被屏蔽，却仍算存活"},
			Settings: lab.Settings("tcp", "true"), Script: noUDP,
			Fails: "one-list", Remedy: "exchange=5s"},
		{ID: "name", Label: lab.Text{En: "An old name from a new address", Zh: "旧名称，新地址"},
			Script: oldName,
			Fails:  "one-list", Remedy: "reclaim=2s"},
		{ID: "thousand", Label: lab.Text{En: "A thousand members, found as soon", Zh: "一千个成员，发现得一样快"}, Measures: []string{"suspected"},
			Settings: lab.Settings("n", "1000"), Script: []lab.Action{{At: 500 * sim.Millisecond, Do: "crash member/500"}}},
	},
	States: []lab.State{
		stateFine:    {ID: "fine", Label: lab.Text{En: "has heard of no new fault", Zh: "没有听说新的故障"}, Shape: "disc", Color: lab.Blue},
		stateDoubts:  {ID: "doubts", Label: lab.Text{En: "has heard: one is suspected", Zh: "听说有成员疑似故障"}, Shape: "disc", Color: lab.Orange},
		stateKnows:   {ID: "knows", Label: lab.Text{En: "has heard: it is faulty", Zh: "得知它已确认故障"}, Shape: "disc", Color: lab.Green},
		stateSuspect: {ID: "suspect", Label: lab.Text{En: "is suspected itself", Zh: "自己被怀疑"}, Shape: "ring", Color: lab.Orange},
		stateFaulty:  {ID: "faulty", Label: lab.Text{En: "was declared faulty itself", Zh: "自己被确认故障"}, Shape: "bar", Color: lab.Pink},
		stateBusy:    {ID: "overloaded", Label: lab.Text{En: "overloaded: reads late", Zh: "过载：很晚才读到消息"}, Shape: "disc", Color: lab.Yellow},
		stateTCP:     {ID: "tcp", Label: lab.Text{En: "its UDP is blocked", Zh: "UDP 被屏蔽"}, Shape: "bar", Color: lab.Yellow},
		stateOutside: {ID: "outside", Label: lab.Text{En: "no member", Zh: "不是成员"}, Shape: "ring", Color: lab.Grey},
	},
	Kinds: []lab.Kind{
		kindPing:    {ID: "ping", Name: lab.Text{En: "ping", Zh: "直接探测"}, Label: lab.Text{En: "ping: are you there?", Zh: "直接探测（ping）：你在吗？"}, Mark: "P", Color: lab.Blue},
		kindPingReq: {ID: "ping-req", Name: lab.Text{En: "ping-req", Zh: "间接探测"}, Label: lab.Text{En: "ping-req: please try for me", Zh: "间接探测（ping-req）：请替我试试"}, Mark: "R", Color: lab.Orange},
		kindAck:     {ID: "ack", Name: lab.Text{En: "ack", Zh: "应答"}, Label: lab.Text{En: "ack: yes", Zh: "应答（ack）：在"}, Mark: "A", Color: lab.Green},
		kindNack:    {ID: "nack", Name: lab.Text{En: "nack", Zh: "否定应答"}, Label: lab.Text{En: "nack: I hear nothing either", Zh: "否定应答（nack）：我也没等到"}, Mark: "N", Color: lab.Pink},
		kindList:    {ID: "list", Name: lab.Text{En: "list", Zh: "成员列表"}, Label: lab.Text{En: "a whole list of members", Zh: "完整的成员列表"}, Mark: "L", Color: lab.Yellow},
		kindStream:  lab.TransportKind,
	},
	Layout:        "ring",
	SpeedPermille: 1000,
	Orders: []lab.Button{
		{Role: "newcomer", Form: "send {a} join", Label: lab.Text{En: "Join", Zh: "加入"}},
		{Form: "send {a} leave", Label: lab.Text{En: "Leave in order", Zh: "正常离开"}},
		{Form: "send {a} overload", Label: lab.Text{En: "Overload", Zh: "使过载"}},
		{Form: "cut udp {a}", Label: lab.Text{En: "Block UDP", Zh: "屏蔽 UDP"}},
		{Form: "send {a} relieve", Label: lab.Text{En: "Relieve", Zh: "解除过载"}},
	},
	Script: scriptMembership,
	Build:  buildMembership,
}

// scriptMembership is the story: one joins, one crashes, one holds still and objects,
// one leaves.
func scriptMembership(v lab.Values, _ uint64) []lab.Action {
	n, period := v.Int("n"), v.Time("period")
	at := func(tenths sim.Time, form string, member int) lab.Action {
		return lab.Action{At: period * tenths / 10, Do: fmt.Sprintf(form, member)}
	}
	return []lab.Action{at(5, "send newcomer/%d join", 0), at(25, "crash member/%d", n/4),
		at(160, "pause member/%d", n/2), at(200, "resume member/%d", n/2), at(260, "send member/%d leave", n*3/4)}
}

// plannedPeriods is until when the time limit allows for actions. Later ones move it.
const plannedPeriods = 45

func buildMembership(v lab.Values, seed uint64) (*lab.World, error) {
	n := v.Int("n")
	if v.Time("timeout") >= v.Time("period") {
		return nil, lab.Say("timeout=%v leaves no time to ask others: it has to be shorter than the period, %v",
			"应答超时 timeout=%v 太长，来不及请别的成员代为探测；它应当短于周期 %v", v.Time("timeout"), v.Time("period"))
	}
	g := newGroup(v, seed, nil)
	w := g.world()
	object := sim.Time(swim.SuspicionMicros(g.config.SuspicionMult, n, g.config.PeriodMicros))
	w.End = 60*v.Time("period") + 4*object + 6*v.Time("reconnect") + 6*g.exchange() + 2*g.lag
	w.Net.Overtime = sim.Overtime{Grace: w.End - plannedPeriods*v.Time("period")}
	return w, nil
}

// WithGuest is the lab's world with another program in the newcomer's place: one from
// outside, say. It ends only with its caller.
func WithGuest(v lab.Values, seed uint64, guest sim.Role) *lab.World {
	g := newGroup(v, seed, guest)
	g.net.Finished = nil
	w := g.world()
	w.End = sim.Forever
	return w
}

// configOf is what all members have in common, but for the roster.
func configOf(v lab.Values) swim.Config {
	return swim.Config{PeriodMicros: int64(v.Time("period")), TimeoutMicros: int64(v.Time("timeout")),
		Helpers: v.Int("helpers"), Random: v.Choice("order") == "random", Insert: v.Bool("insert"), SuspicionMult: v.Int("suspicion"), RepeatMult: 4,
		Lifeguard: v.Bool("lifeguard"), ReconnectMicros: int64(v.Time("reconnect")), ReclaimMicros: int64(v.Time("reclaim")),
		StreamPing: v.Bool("tcp"), ExchangeMicros: int64(v.Time("exchange"))}
}
