package gossip

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// metrics are those that every gossip lab has, in their order.
func (t *tally) metrics(net *sim.Network) []lab.Metric {
	unit := "us"
	if t.cycles {
		unit = "cycles"
	}
	return []lab.Metric{
		{Name: "residue", Label: lab.Text{En: "never heard", Zh: "未听说的比例"}, Value: lab.Share(t.living-t.knowing, t.living), Unit: "ratio"},
		{Name: "traffic", Label: lab.Text{En: "updates sent per node", Zh: "平均每个节点发送的更新数"}, Value: lab.Per(t.updates, int64(net.Nodes()))},
		{Name: "t_avg", Label: lab.Text{En: "heard, on average, after", Zh: "平均听说时刻"}, Value: ifAny(t.heard, lab.Per(t.timeSum, t.heard)), Unit: unit},
		{Name: "t_last", Label: lab.Text{En: "the last one heard after", Zh: "最后一个听说的时刻"}, Value: ifAny(t.heard, float64(t.unit(t.last))), Unit: unit},
		{Name: "messages", Label: lab.Text{En: "messages sent", Zh: "发送的消息数"}, Value: float64(net.Journal.Count(sim.KindSend))},
		{Name: "bytes", Label: lab.Text{En: "bytes sent", Zh: "发送的字节数"}, Value: float64(net.Journal.Bytes()), Unit: "bytes"},
		{Name: "rounds", Label: lab.Text{En: "rounds until the last one heard", Zh: "到最后一个听说为止的轮数"}, Value: ifAny(t.heard, float64(t.rounds()))},
	}
}

// sentBack is a metric of those populations that remember who has told whom.
func (p *population) sentBack() lab.Metric {
	return lab.Metric{Name: "back", Label: lab.Text{En: "sent back to one who had told", Zh: "传回给告诉过自己的节点的包"}, Value: float64(p.back)}
}
