package gossip

import (
	"math"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// metrics measures from the last write or joining on, or from a node's restart if that
// came later: how long until the nodes had all that is newest.
func (r *replicas) metrics(net *sim.Network) []lab.Metric {
	var sum, last sim.Time
	reached := 0
	for i, b := range r.behind {
		if b == 0 {
			late := max(r.since[i]-max(r.began, r.back[i]), 0)
			sum += late
			last = max(last, late)
			reached++
		}
	}
	unit, scale := "us", 1.0
	if r.config.together {
		unit, scale = "cycles", float64(r.config.period)
	}
	mean, longest := lab.MeanAndWorst(reached, sum, last)
	n := float64(r.config.nodes)
	return []lab.Metric{
		{Name: "residue", Label: lab.Text{En: "nodes that lack something", Zh: "尚缺数据的节点比例"}, Value: lab.Share(r.living-r.current, r.living), Unit: "ratio"},
		{Name: "traffic", Label: lab.Text{En: "entries sent per node", Zh: "每节点发送的条目数"}, Value: float64(r.entriesSent) / n},
		{Name: "t_avg", Label: meanCatchUp, Value: mean / scale, Unit: unit},
		{Name: "t_last", Label: longestCatchUp, Value: longest / scale, Unit: unit},
		{Name: "messages", Label: lab.Text{En: "messages", Zh: "消息数"}, Value: float64(net.Journal.Count(sim.KindSend))},
		{Name: "bytes", Label: lab.Text{En: "bytes", Zh: "字节数"}, Value: float64(net.Journal.Bytes()), Unit: "bytes"},
		{Name: "rounds", Label: roundsToCatchUp, Value: math.Ceil(longest / float64(r.config.period))},
		{Name: "settled", Label: lab.Text{En: "conflicts settled", Zh: "裁决的冲突"}, Value: float64(r.settled)},
	}
}
