package frameworks

import (
	"math"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// metrics are the same for each framework, one after the other.
func (w *world) metrics() []lab.Metric {
	var all []lab.Metric
	add := func(name, en, zh, unit string, value func(l *lane) float64) {
		for i, f := range frameworks {
			all = append(all, lab.Metric{Name: f.id + "_" + name, Label: lab.Text{En: en, Zh: zh}, Of: lab.Plain(f.name), Value: value(&w.lanes[i]), Unit: unit})
		}
	}
	round := 2 * (w.plan.link.Delay + w.plan.link.Jitter/2)
	rounds := func(t, work sim.Time) float64 {
		if t <= work || round == 0 {
			return math.NaN() // not measured
		}
		return float64(t-work) / float64(round)
	}
	add("receipts", "orders that went well for the client", "客户端认为成功的订单", "", func(l *lane) float64 { return float64(l.book.Fates[orders.Placed]) })
	add("failed", "orders that failed for the client", "客户端认为失败的订单", "", func(l *lane) float64 { return float64(l.book.Fates[orders.Failed]) })
	add("calls", "calls sent, with retries", "发出的调用（含重试）", "", func(l *lane) float64 { return float64(l.book.Sent) })
	add("executed", "executions", "执行次数", "", func(l *lane) float64 { return float64(l.book.Executed) })
	add("unjust", "executed, and reported as failed", "执行了、却报告为失败的", "", func(l *lane) float64 { return float64(l.book.Unjust) })
	add("stopped", "stopped by the server in time", "服务器及时停止的", "", func(l *lane) float64 { return float64(l.stopped) })
	add("bytes", "bytes an order, to and fro", "每份订单往返的字节", "bytes", func(l *lane) float64 { return lab.Measured(l.each()) })
	add("rounds", "time to the first answer, less the work, in round trips", "到第一个应答的用时（不含处理，折合往返次数）", "", func(l *lane) float64 { return rounds(l.first, w.plan.work) })
	add("t_call", "an order that goes well takes, on average", "成功的订单平均用时", "us", func(l *lane) float64 { return l.book.Mean() })
	return all
}
