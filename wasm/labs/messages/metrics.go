package messages

import "grapevine/wasm/lab"

// What is measured in all these labs. A lab puts its own figures between them.

// Sending counts what producers sent, and were told is written.
func (h *History) Sending() []lab.Metric {
	return []lab.Metric{
		{Name: "sent", Label: h.text("{message}s sent", "发送的{message}"), Value: float64(len(h.All))},
		{Name: "acked", Label: lab.Text{En: "confirmed to producers", Zh: "已向生产者确认"}, Value: float64(h.Acked - h.Assumed)},
	}
}

// Reading counts what became of it.
func (h *History) Reading() []lab.Metric {
	return []lab.Metric{
		{Name: "failed", Label: lab.Text{En: "given up by their producer", Zh: "被生产者放弃"}, Value: float64(h.Failed)},
		{Name: "read", Label: h.text("times a {message} was worked on", "处理{message}的次数"), Value: float64(h.Reads)},
		{Name: "again", Label: lab.Text{En: "worked on again", Zh: "再次处理"}, Value: float64(h.Again)},
	}
}

// Waits are how long acknowledgements took; without any, they are not measured.
func (h *History) Waits() []lab.Metric {
	took, worst := h.withdrawnTook, h.withdrawnWorst
	taken := h.Withdrawn - h.Assumed // the latter have waited for nothing, and add no time
	for i := range h.All {
		if m := &h.All[i]; m.Fate == Acked {
			taken++
			took += m.Settled - m.Sent
			worst = max(worst, m.Settled-m.Sent)
		}
	}
	mean, longest := lab.MeanAndWorst(taken, took, worst)
	return []lab.Metric{
		{Name: "t_ack", Label: lab.Text{En: "an acknowledgement takes, on average", Zh: "确认平均用时"}, Value: mean, Unit: "us"},
		{Name: "t_worst", Label: lab.Text{En: "the slowest acknowledgement took", Zh: "最慢的一次确认用时"}, Value: longest, Unit: "us"},
	}
}

// Curves are how many messages were sent and acknowledged, and how often any was worked on.
func (h *History) Curves() []lab.Curve {
	return []lab.Curve{
		{ID: "sent", Label: h.text("{message}s sent", "发送的{message}"), Color: lab.Grey, Measure: func() int64 { return int64(len(h.All)) }},
		{ID: "acked", Label: lab.Text{En: "confirmed to producers", Zh: "已向生产者确认"}, Color: lab.Orange, Measure: func() int64 { return int64(h.Acked - h.Assumed + h.Withdrawn) }},
		{ID: "read", Label: lab.Text{En: "worked on", Zh: "处理次数"}, Color: lab.Blue, Measure: func() int64 { return int64(h.Reads) }},
	}
}
