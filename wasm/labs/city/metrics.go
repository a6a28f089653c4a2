package city

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
)

func (w *world) metrics() []lab.Metric {
	b, d := &w.book, &w.detection
	again := 0
	for i := range b.All {
		again += max(b.All[i].Sent-1, 0)
	}
	return append([]lab.Metric{
		{Name: "receipts", Label: lab.Text{En: "orders that went well for the customer", Zh: "顾客拿到回执的订单"}, Value: float64(b.Fates[orders.Placed])},
		{Name: "failed", Label: lab.Text{En: "orders that failed for the customer", Zh: "对顾客来说失败的订单"}, Value: float64(b.Fates[orders.Failed])},
		{Name: "again", Label: lab.Text{En: "calls made again", Zh: "重试的调用"}, Value: float64(again)},
		{Name: "packed", Label: lab.Text{En: "parcels", Zh: "打包次数"}, Value: float64(b.Executed)},
		{Name: "twice", Label: lab.Text{En: "orders packed more than once", Zh: "重复打包的订单"}, Value: float64(b.Twice)},
		{Name: "t_order", Label: lab.Text{En: "from an order to its receipt, on average", Zh: "从下单到回执的平均用时"}, Value: b.Mean(), Unit: "us"},
		{Name: "t_first", Label: lab.Text{En: "from a shop's crash until a customer hears of it", Zh: "从商店崩溃到第一个顾客得知"}, Value: lab.Measured(d.first), Unit: "us"},
		{Name: "t_all", Label: lab.Text{En: "until all customers do", Zh: "到所有顾客都得知"}, Value: lab.Measured(d.last), Unit: "us"},
	}, lab.Traffic(w.net)...)
}
