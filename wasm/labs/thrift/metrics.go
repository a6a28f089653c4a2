package thrift

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

func (w *world) metrics() []lab.Metric {
	t, b := &w.tally, &w.book
	metrics := []lab.Metric{
		{Name: "calls", Label: lab.Text{En: "calls", Zh: "调用次数"}, Value: float64(len(b.All))},
		{Name: "placed", Label: lab.Text{En: "that went well for their client", Zh: "客户端认为成功的"}, Value: float64(b.Fates[orders.Placed])},
		{Name: "sold_out", Label: lab.Text{En: "answered by a declared exception", Zh: "返回声明过的异常的"}, Value: float64(b.Fates[orders.Refused])},
		{Name: "failed", Label: lab.Text{En: "that failed", Zh: "失败的"}, Value: float64(b.Fates[orders.Failed])},
		{Name: "done", Label: lab.Text{En: "done by servers", Zh: "服务器完成的"}, Value: float64(b.Executed)},
		{Name: "timeouts", Label: lab.Text{En: "timeouts", Zh: "超时"}, Value: float64(t.timeouts)},
		{Name: "wrong", Label: lab.Text{En: "answers to another question", Zh: "答非所问的应答"}, Value: float64(len(t.wrong))},
		{Name: "unread", Label: lab.Text{En: "messages that could not be read", Zh: "无法解析的消息"}, Value: float64(t.rejected)},
		{Name: "t_call", Label: lab.Text{En: "a call that goes well takes, on average", Zh: "成功的调用平均用时"}, Value: b.Mean(), Unit: "us"},
	}
	for _, p := range w.plan.protocols {
		words, size := protocolNames[p], t.sizes[p]
		metrics = append(metrics,
			lab.Metric{Name: p.String() + "_call", Label: lab.Text{En: "a call, " + words.En, Zh: "一次调用，" + words.Zh}, Value: orders.Measured(size.call), Unit: "bytes"},
			lab.Metric{Name: p.String() + "_answer", Label: lab.Text{En: "its answer, " + words.En, Zh: "它的应答，" + words.Zh}, Value: orders.Measured(size.answer), Unit: "bytes"})
	}
	return append(metrics, lab.Traffic(w.net)...)
}

func (w *world) checks() []lab.Check {
	t := &w.tally
	return []lab.Check{
		lab.None("own-answer", lab.Finally, lab.Text{En: "No call gets the answer to another call.", Zh: "任何调用都不会得到别的调用的应答。"},
			"answers to another question: %d", "答非所问的应答：%d 个", func() int { return len(t.wrong) }).
			Naming(func() string { return lab.Numbers(t.wrong) }),
		orders.CheckAnswered(w.net.Now, orders.Only, &w.book),
		lab.None("understood", lab.Finally, lab.Text{En: "A server can read every message that it gets.", Zh: "服务器收到的每条消息都能解析。"},
			"messages that a server could not read: %d", "服务器无法解析的消息：%d 条", func() int { return t.rejected }).
			Naming(func() string { return lab.Some(t.misread) }),
		lab.None("known", lab.Finally, lab.Text{En: "No client takes a failed or lost call for a success.", Zh: "客户端不会把失败或丢失的调用当作成功。"},
			"failures of which the client does not know: %d", "客户端不知道的失败：%d 次", func() int { return len(w.silent()) }).
			Naming(func() string { return lab.Numbers(w.silent()) }),
		lab.None("connected", lab.Finally, lab.Text{En: "No server closes the connection of a client that needs it.", Zh: "客户端还要用的连接，服务器不会关闭。"},
			"connections closed by a server: %d", "被服务器关闭的连接：%d 条", func() int { return t.lost }).
			Naming(func() string { return lab.Some(t.left) }),
	}
}

// with adds a node to some names, once.
func (w *world) with(names []string, node sim.NodeID) []string {
	if name := w.net.Name(node); !slices.Contains(names, name) {
		return append(names, name)
	}
	return names
}
