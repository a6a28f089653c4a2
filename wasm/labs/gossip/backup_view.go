package gossip

import (
	"grapevine/protocols/field"
	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What gossip/backup shows of its nodes.

// Notes.
const (
	noteWrites uint16 = iota + 1
	noteDeletes
	noteRemoves
	noteHearsOf // value: 1 for a death certificate
	noteSwept   // anti-entropy has brought it; value: likewise
	noteReturns
	noteCancels
	noteSleeps
	noteAwakens
	noteIsBack
	noteQuiet      // value: nodes that have not heard
	noteSettledAll // value: nodes
)

func (b *backupRole) say(e *sim.Event) lab.Text {
	switch e.Code {
	case noteWrites:
		return lab.Text{En: "writes k1, and begins a rumour", Zh: "写入 k1，开始传播谣言"}
	case noteDeletes:
		return lab.Text{En: "deletes k1: its death certificate is the next rumour", Zh: "删除 k1：它的死亡证书成了下一条谣言"}
	case noteRemoves:
		return lab.Text{En: "removes its own copy of k1, and no more", Zh: "只删掉自己那一份 k1"}
	case noteHearsOf:
		if e.Value == 1 {
			return lab.Text{En: "hears that k1 was deleted", Zh: "听说 k1 已删除"}
		}
		return lab.Text{En: "hears the rumour", Zh: "听到了谣言"}
	case noteSwept:
		if e.Value == 1 {
			return lab.Text{En: "learns of the deletion by anti-entropy: no rumour had come", Zh: "由反熵传播得知 k1 已删除：谣言没有传到它"}
		}
		return lab.Text{En: "gets k1 by anti-entropy: no rumour had come", Zh: "由反熵传播补上 k1：谣言没有传到它"}
	case noteReturns:
		return lab.Text{En: "takes the deleted value: it knows of no deletion", Zh: "收下已删除的数据：它不知道删除过"}
	case noteCancels:
		return lab.Text{En: "loses what was written after the deletion", Zh: "丢失了删除之后写入的数据"}
	case noteSleeps:
		return lab.Text{En: "keeps the death certificate, dormant, while most forget it", Zh: "让死亡证书休眠，继续保管；其他节点大多把它忘掉"}
	case noteAwakens:
		return lab.Text{En: "meets an old copy, which awakens its death certificate", Zh: "遇到旧数据，唤醒了保管的死亡证书"}
	case noteIsBack:
		return lab.Text{En: "is back, with what it had on its disk", Zh: "回来了，磁盘上还是原来的数据"}
	case noteQuiet:
		if e.Value == 0 {
			return lab.Text{En: "is the last to drop the rumour: all running nodes are up to date", Zh: "最后一个停止传播：运行中的节点都已是最新"}
		}
		return lab.Say("is the last to drop the rumour: nodes still missed: %d", "最后一个停止传播：还漏掉 %d 个节点", e.Value)
	case noteSettledAll:
		return lab.Say("is the last of %d nodes to be up to date", "更新完毕：%d 个节点全部一致了", e.Value)
	}
	return lab.Text{}
}

func (b *backupRole) world(net *sim.Network) *lab.World {
	count := func(states ...uint8) func() int64 {
		return func() (sum int64) {
			for _, s := range states {
				sum += int64(b.states[s])
			}
			return sum
		}
	}
	w := &lab.World{
		Net:     net,
		State:   func(node sim.NodeID) uint8 { return b.nodesNow[node].state },
		Inspect: func(node sim.NodeID) []lab.Fact { return b.inspect(net, int(node)) },
		Dissect: func(_ uint8, payload []byte) field.Field { return gossip.DissectExchange(payload) },
		Say:     b.say,
		Why:     b.reasons(),
		Kinds:   []uint8{kindRumor, kindVerdict, kindCompare, kindAsk, kindAnswer},
		Metrics: func() []lab.Metric { return b.metrics(net) },
		Curves: []lab.Curve{
			{ID: "have", Label: lab.Text{En: "have it", Zh: "有这条数据的节点"}, Color: lab.Green, Measure: count(stateSpreads, stateHas)},
			{ID: "spread", Label: lab.Text{En: "spread a rumour", Zh: "正在传播谣言的节点"}, Color: lab.Orange, Measure: func() int64 { return int64(b.hot) }},
			{ID: "certificates", Label: lab.Text{En: "have a death certificate", Zh: "持有死亡证书的节点"}, Color: lab.Blue, Measure: count(stateCertificate, stateDormant)},
			{ID: "back", Label: lab.Text{En: "have the deleted value again", Zh: "又有了已删除数据的节点"}, Color: lab.Pink, Measure: count(stateBack)},
		},
		CurveMax: int64(b.nodes),
		Checks:   b.checks(net),
	}
	// After a write the books are corrected node by node, and may for a moment have all as up to date.
	w.Quiet = func(e *sim.Event) bool { return e.Code == noteSettledAll && len(b.apart()) > 0 }
	if b.backup == 0 {
		w.Kinds = w.Kinds[:2]
	}
	return w
}

func (b *backupRole) inspect(net *sim.Network, m int) []lab.Fact {
	r := &b.members[m]
	told := func(v gossip.Version, activated uint64) []lab.Fact {
		facts := []lab.Fact{
			{Label: lab.Text{En: "of", Zh: "时间"}, Value: lab.Say("%v", "%v", sim.Time(v.Counter))},
			{Label: lab.Text{En: "by", Zh: "来自"}, Value: lab.Plain(net.Name(sim.NodeID(v.Writer & 0xffff)))}}
		if activated > 0 {
			facts = append(facts, lab.Fact{Label: lab.Text{En: "activated at", Zh: "激活时间"}, Value: lab.Say("%v", "%v", sim.Time(activated))})
		}
		return facts
	}
	value, parts := lab.Text{En: "nothing", Zh: "没有"}, []lab.Fact(nil)
	if e, found := r.Store.Get(theKey); found {
		if value = lab.Say("%q", "%q", e.Value); e.Dead() {
			value = lab.Text{En: "a death certificate", Zh: "死亡证书"}
		}
		parts = told(e.Version, e.Activated)
	} else if e, found := r.Store.Dormant(theKey); found {
		value, parts = lab.Text{En: "a dormant death certificate", Zh: "休眠的死亡证书"}, told(e.Version, e.Activated)
	}
	spreads := lab.Text{En: "no", Zh: "否"}
	if r.Hot() > 0 {
		spreads = lab.Text{En: "yes", Zh: "是"}
	}
	return []lab.Fact{{Label: lab.Text{En: "k1 here", Zh: "这里的 k1"}, Value: value, Parts: parts},
		{Label: lab.Text{En: "spreads a rumour", Zh: "正在传播谣言"}, Value: spreads}}
}
