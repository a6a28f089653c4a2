package gossip

import (
	"math"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// metrics measures from the last write or deletion on: how long until the nodes had it.
func (b *backupRole) metrics(net *sim.Network) []lab.Metric {
	var sum, last sim.Time
	reached := 0
	for i := range b.nodesNow {
		if now := &b.nodesNow[i]; now.right {
			late := max(now.since-b.ordered, 0)
			sum += late
			last = max(last, late)
			reached++
		}
	}
	mean, longest := lab.MeanAndWorst(reached, sum, last)
	return []lab.Metric{
		{Name: "residue", Label: lab.Text{En: "nodes that are not up to date", Zh: "数据不是最新的节点比例"}, Value: lab.Share(b.living-b.right, b.living), Unit: "ratio"},
		{Name: "traffic", Label: lab.Text{En: "values and certificates sent per node", Zh: "平均每个节点发送的数据和证书数"}, Value: lab.Per(int(b.entries), b.nodes)},
		{Name: "t_avg", Label: meanCatchUp, Value: mean, Unit: "us"},
		{Name: "t_last", Label: longestCatchUp, Value: longest, Unit: "us"},
		{Name: "messages", Label: lab.Text{En: "messages", Zh: "消息数"}, Value: float64(net.Journal.Count(sim.KindSend))},
		{Name: "bytes", Label: lab.Text{En: "bytes", Zh: "字节数"}, Value: float64(net.Journal.Bytes()), Unit: "bytes"},
		{Name: "rounds", Label: roundsToCatchUp, Value: math.Ceil(longest / float64(b.period))},
		{Name: "rumors", Label: lab.Text{En: "values and certificates sent as rumours, per node", Zh: "平均每个节点作为谣言发送的数据和证书数"}, Value: lab.Per(int(b.rumors), b.nodes)},
		{Name: "swept", Label: lab.Text{En: "times anti-entropy found one whom the rumour had missed", Zh: "反熵传播补上漏掉节点的次数"}, Value: float64(b.swept)},
		{Name: "returned", Label: lab.Text{En: "times a node took the deleted value", Zh: "节点收下已删除数据的次数"}, Value: float64(b.returned)},
	}
}
