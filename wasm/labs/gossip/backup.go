package gossip

import (
	"fmt"
	"strconv"
	"strings"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Backup is the lab gossip/backup: rumours with anti-entropy behind them, and
// deletion by death certificates, as in sections 1.5 and 2 of Demers et al. 1987.
// Its nodes have a database of one key.
var Backup = lab.Lab{
	ID: "gossip/backup", Version: 5, SameSince: 1,
	Corrections: []lab.Correction{{Version: 2, Touches: ordersAtOnce}, {Version: 3, Touches: lateRumors}, {Version: 4, Touches: lateValues}, writesAfter(5, backupStory)},
	Title:       lab.Text{En: "Rumours with a backup", Zh: "谣言传播与反熵传播兜底"},
	Claim: lab.Text{
		En: "Rumours are quick and miss some; anti-entropy behind them finds those too. What is deleted needs a death certificate, or an old copy brings it back.",
		Zh: "谣言传得快，但会漏掉一些节点；再用反熵传播兜底，就一个也不漏。删除数据要靠死亡证书，否则旧数据会卷土重来。"},
	Params: append([]lab.Param{
		nodesParam(24, 1000),
		lab.IntParam("k", 1, 1, 20, lab.Text{En: "k", Zh: "k"},
			lab.Text{En: "After how many useless contacts in a row a node drops a rumour.", Zh: "连续几次遇到早已知道的节点之后，就不再传播这条谣言。"}),
		lab.SpanParam("backup", 6*sim.Second, 600*sim.Second, lab.Text{En: "Anti-entropy every", Zh: "反熵传播间隔"},
			lab.Text{En: "How long a node waits from one comparison with another to the next; 0 is never.", Zh: "每个节点隔多久找一个伙伴比对数据；0 表示从不比对。"}),
		lab.BoolParam("again", false, lab.Text{En: "A rumour again", Zh: "重新当作谣言"},
			lab.Text{En: "What a comparison has brought is spread as a rumour once more. Off: only the two nodes are put right.",
				Zh: "比对补上的数据，重新当作谣言传播；关掉它，就只补齐比对的这两个节点。"}),
		lab.BoolParam("certificates", true, lab.Text{En: "Death certificates", Zh: "死亡证书"},
			lab.Text{En: "To delete is to put a death certificate in the place of the value. Off: the node only removes its own copy.",
				Zh: "删除时，用一张死亡证书代替原来的值。关掉它，节点就只删掉自己那一份。"}),
		lab.SpanParam("tau1", 20*sim.Second, 3600*sim.Second, lab.Text{En: "Kept by all for (τ1)", Zh: "全体保留时间（τ1）"},
			lab.Text{En: "How long every node keeps a death certificate; 0 is for ever.", Zh: "每个节点把死亡证书保留多久；0 表示永远保留。"}),
		lab.SpanParam("tau2", 300*sim.Second, 3600*sim.Second, lab.Text{En: "Dormant for (τ2)", Zh: "休眠时间（τ2）"},
			lab.Text{En: "How much longer some nodes keep it, dormant.", Zh: "此后，少数节点让它休眠，再保留多久。"}),
		lab.IntParam("keepers", 2, 0, 16, lab.Text{En: "Retention sites", Zh: "保管节点数"},
			lab.Text{En: "How many these nodes are: the one that deleted, and others at equal distances.", Zh: "这样的节点有几个：执行删除的节点，以及与它等距排开的另外几个。"}),
		lab.BoolParam("activation", true, lab.Text{En: "Activation time", Zh: "激活时间"},
			lab.Text{En: "An awakened certificate keeps the time of the deletion, and gets a second one. Off: it counts as a new deletion.",
				Zh: "证书被唤醒时，删除时间不变，另记一个激活时间。关掉它，唤醒就等于重新删除一次。"}),
		periodParam(sim.Second),
	}, lab.LinkParams(200*sim.Millisecond, 100*sim.Millisecond, 0)...),
	Moments: []lab.Moment{{Note: noteWrites}, {Note: noteQuiet}, {Note: noteSwept}, {Note: noteDeletes}, {Note: noteRemoves}, {Note: noteSleeps},
		{Note: noteIsBack}, {Note: noteReturns, Slower: 2}, {Note: noteAwakens, Slower: 2}, {Note: noteCancels}, {Note: noteSettledAll, Every: true}},
	Presets: []lab.Preset{
		{ID: "no-backup", Label: lab.Text{En: "Rumours alone: some never hear", Zh: "只有谣言：有的节点永远听不到"},
			Settings: lab.Settings("backup", "0s"), Script: writeOnly, Fails: "all-equal", Remedy: "backup=6s"},
		{ID: "no-certificates", Label: lab.Text{En: "No death certificate: the others bring it back", Zh: "没有死亡证书：别的节点又把它送回来"},
			Settings: lab.Settings("certificates", "false"),
			Script:   append(writeOnly[:1:1], lab.Action{At: 20 * sim.Second, Do: "send gossiper/4 delete"}),
			Fails:    "stays-deleted", Remedy: "certificates=true"},
		{ID: "too-early", Label: lab.Text{En: "Certificates forgotten too early", Zh: "死亡证书忘得太早"},
			Settings: lab.Settings("keepers", "0"), Fails: "stays-deleted", Remedy: "keepers=2"},
		{ID: "cancels", Label: lab.Text{En: "Awakened, it cancels what is newer", Zh: "被唤醒后，误删了更新的数据"},
			Settings: lab.Settings("activation", "false", "keepers", "4"), Fails: "newer-lives", Remedy: "activation=true",
			Script: []lab.Action{{At: sim.Second / 2, Do: "send gossiper/0 write"}, {At: 18 * sim.Second, Do: "crash gossiper/0"},
				{At: 20 * sim.Second, Do: "send gossiper/4 delete"}, {At: 42 * sim.Second, Do: "cut gossiper/0-11 gossiper/12-23"},
				{At: 43 * sim.Second, Do: "send gossiper/20 write"}, {At: 45 * sim.Second, Do: "restart gossiper/0"}, {At: 60 * sim.Second, Do: "heal"}}},
		{ID: "half", Label: lab.Text{En: "Half were cut off: anti-entropy alone", Zh: "一半节点断开过：只靠反熵传播补"}, About: "all-equal", Measures: []string{"t_last"}, Seed: 2, Script: halfCut},
		{ID: "half-again", Label: lab.Text{En: "Half were cut off: a rumour again", Zh: "一半节点断开过：重新当作谣言"}, About: "all-equal", Measures: []string{"t_last"}, Settings: lab.Settings("again", "true"), Seed: 2, Script: halfCut},
	},
	States: []lab.State{
		stateLacks:       {ID: "lacks", Label: lab.Text{En: "lacks it", Zh: "没有这条数据"}, Shape: "ring", Color: lab.Grey},
		stateSpreads:     {ID: "spreads", Label: lab.Text{En: "has it and spreads it", Zh: "有，正在传播"}, Shape: "disc", Color: lab.Orange},
		stateHas:         {ID: "has", Label: lab.Text{En: "has it", Zh: "有，不再传播"}, Shape: "disc", Color: lab.Green},
		stateCertificate: {ID: "certificate", Label: lab.Text{En: "deleted: has a death certificate", Zh: "已删除：持有死亡证书"}, Shape: "bar", Color: lab.Blue},
		stateDormant:     {ID: "dormant", Label: lab.Text{En: "keeps a dormant certificate", Zh: "保管着休眠的死亡证书"}, Shape: "ring", Color: lab.Blue},
		stateBack:        {ID: "back", Label: lab.Text{En: "has the deleted value again", Zh: "又有了已删除的数据"}, Shape: "disc", Color: lab.Pink},
	},
	Kinds: []lab.Kind{
		kindCompare: {ID: "digest", Name: lab.Text{En: "digest", Zh: "摘要"}, Label: lab.Text{En: "anti-entropy: what I have, and its version", Zh: "反熵传播：我有什么、是什么版本"}, Mark: "D", Color: lab.Blue},
		kindAsk:     {ID: "want", Name: lab.Text{En: "want", Zh: "索取"}, Label: lab.Text{En: "anti-entropy: send me that", Zh: "反熵传播：请把它发给我"}, Mark: "W", Color: lab.Blue},
		kindAnswer:  {ID: "reply", Name: lab.Text{En: "reply", Zh: "应答"}, Label: lab.Text{En: "anti-entropy: what you lack", Zh: "反熵传播：你缺的数据"}, Mark: "A", Color: lab.Yellow},
		kindRumor:   {ID: "rumor", Name: lab.Text{En: "rumour", Zh: "谣言"}, Label: lab.Text{En: "rumour: have you heard?", Zh: "谣言：你听说了吗？"}, Mark: "R", Color: lab.Orange},
		kindVerdict: {ID: "feedback", Name: lab.Text{En: "feedback", Zh: "反馈"}, Label: lab.Text{En: "feedback: was it new to me?", Zh: "反馈：对我是不是新消息"}, Mark: "F", Color: lab.Green},
	},
	Layout:        "ring",
	SpeedPermille: 2000,
	Orders: []lab.Button{
		{Form: "send {a} write", Label: lab.Text{En: "write a new value", Zh: "写一个新值"}},
		{Form: "send {a} delete", Label: lab.Text{En: "delete it", Zh: "删除它"}},
	},
	Script: scriptBackup,
	Build:  buildBackup,
}

var (
	writeOnly = []lab.Action{{At: sim.Second / 2, Do: "send gossiper/0 write"}}
	halfCut   = []lab.Action{{At: 0, Do: "cut gossiper/0-11 gossiper/12-23"}, writeOnly[0], {At: 12 * sim.Second, Do: "heal"}}
)

// scriptBackup is the story: a value is written, and deleted while the node that
// wrote it is away. It comes back when all others have forgotten.
func scriptBackup(v lab.Values, _ uint64) []lab.Action {
	period := v.Time("period")
	return []lab.Action{{At: period / 2, Do: "send gossiper/0 write"}, {At: 18 * period, Do: "crash gossiper/0"},
		{At: 20 * period, Do: fmt.Sprintf("send gossiper/%d delete", min(4, v.Int("n")-1))}, {At: backupStory * period, Do: "restart gossiper/0"}}
}

// ordersAtOnce reports whether several nodes may get orders at one instant. Version 1 took the
// one that was given last for the newest.
func ordersAtOnce(_ lab.Values, script []lab.Action) bool {
	taken := map[sim.Time]bool{} // only looked up
	for _, a := range script {
		if words := strings.Fields(a.Do); len(words) > 1 && words[0] == "send" {
			if _, err := strconv.Atoi(strings.TrimPrefix(words[1], "gossiper/")); err != nil || taken[a.At] {
				return true
			}
			taken[a.At] = true
		}
	}
	return false
}

// lateRumors reports whether rumours may be late, with no comparisons behind them. Version 2 did not wait for them.
func lateRumors(v lab.Values, script []lab.Action) bool {
	return v.Time("backup") == 0 && mayBeLate(v, script)
}

// lateValues reports whether values may be late where nodes compare. Version 3 did not wait for them.
func lateValues(v lab.Values, script []lab.Action) bool {
	return v.Time("backup") > 0 && mayBeLate(v, script)
}

// mayBeLate reports whether a packet may arrive three periods after it was sent.
func mayBeLate(v lab.Values, script []lab.Action) bool {
	l := lab.Physics(v)
	return 2*(l.Delay+l.Jitter) >= 3*v.Time("period") || lab.Mentions("resume")(v, script) || lab.Mentions("slow")(v, script)
}

func buildBackup(v lab.Values, seed uint64) (*lab.World, error) {
	n, keepers := v.Int("n"), v.Int("keepers")
	if keepers > n {
		return nil, lab.Say("keepers=%d, but there are only n=%d nodes", "保管节点数 keepers=%d，可是一共只有 n=%d 个节点", keepers, n)
	}
	b := &backupRole{backupConfig: backupConfig{nodes: n, period: v.Time("period"), backup: v.Time("backup"), certificates: v.Bool("certificates")}}
	b.members = make([]gossip.Replica, n)
	for i := range b.members {
		b.members[i] = gossip.Replica{Interest: v.Int("k"), Again: v.Bool("again"), Store: gossip.Store{Retention: gossip.Retention{
			Active: uint64(v.Time("tau1")), Dormant: uint64(v.Time("tau2")), Keepers: keepers, Node: i, Nodes: n, Renew: !v.Bool("activation")}}}
	}
	b.nodesNow = make([]nodeNow, n)
	b.living, b.right = n, n
	b.states[stateLacks] = n
	for i := range b.nodesNow {
		b.nodesNow[i].right = true
	}
	net := sim.New(seed)
	role := net.AddRole("gossiper", n, b)
	net.Connect(role, role, lab.Physics(v))
	net.Finished = func() bool { return b.over(net) }
	w := b.world(net)
	w.End = 60*b.period + 25*max(b.backup, b.period)
	net.Overtime = sim.Overtime{Orders: writeOrders, Planned: backupStory * b.period}
	return w, nil
}

// backupStory is how many periods the lab's own script takes.
const backupStory = 45
