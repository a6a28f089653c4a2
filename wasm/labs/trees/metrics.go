package trees

import (
	"grapevine/wasm/lab"
)

// metrics set the first message, which floods, beside the latest.
func (g *group) metrics() []lab.Metric {
	var all []lab.Metric
	first, latest := &g.messages[min(1, len(g.messages)-1)], &g.messages[len(g.messages)-1]
	add := func(name, en, zh, unit string, value func(b *broadcast) float64) {
		label := lab.Text{En: en, Zh: zh}
		all = append(all,
			lab.Metric{Name: name + "_first", Label: label, Of: lab.Text{En: "first message", Zh: "第一条消息"}, Value: value(first), Unit: unit},
			lab.Metric{Name: name, Label: label, Of: lab.Text{En: "latest message", Zh: "最近一条消息"}, Value: value(latest), Unit: unit})
	}
	add("payload", "times it was sent whole", "完整发送的次数", "", func(b *broadcast) float64 { return float64(b.payload) })
	add("redundancy", "copies too many, for each node reached", "冗余度：平均每个节点多收几份", "", func(b *broadcast) float64 {
		return max(0, lab.Share(b.payload-b.reached, b.reached))
	})
	add("reached", "nodes reached", "收到的节点比例", "ratio", func(b *broadcast) float64 {
		return min(1, lab.Share(b.reached, b.living)) // a node that has begun anew since may get it, too
	})
	add("hops", "hops to the last one", "传到最后一个节点的跳数", "", func(b *broadcast) float64 { return float64(b.hops) })
	add("control", "IHAVE, GRAFT and PRUNE", "IHAVE、GRAFT、PRUNE 的条数", "", func(b *broadcast) float64 { return float64(b.control) })
	return all
}

func (g *group) curves() []lab.Curve {
	return []lab.Curve{
		{ID: "have", Label: lab.Text{En: "have the latest message", Zh: "已有最近一条消息的节点"}, Color: lab.Orange,
			Measure: func() int64 { return int64(g.latest) }},
		{ID: "payload", Label: lab.Text{En: "times it was sent whole", Zh: "它被完整发送的次数"}, Color: lab.Blue,
			Measure: func() int64 { return int64(g.messages[len(g.messages)-1].payload) }},
	}
}
