package frameworks

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

func (w *world) inspect(node sim.NodeID) []lab.Fact {
	client, server := w.split(node)
	switch {
	case client != nil:
		l := client.lane
		told := lab.NumberFact(lab.Text{En: "last orders", Zh: "最近的订单"}, len(client.last))
		for _, n := range client.last {
			said := lab.Text{En: "a receipt", Zh: "回执"}
			if l.why[n].En != "" {
				said = l.why[n]
			}
			told.Parts = append(told.Parts, lab.Fact{Label: lab.Plain(orders.Name(n)), Value: said})
		}
		return []lab.Fact{{Label: lab.Text{En: "framework", Zh: "框架"}, Value: lab.Plain(client.framework.name)},
			lab.NumberFact(lab.Text{En: "calls made again", Zh: "重发的调用"}, l.again), told}
	case server != nil:
		return []lab.Fact{{Label: lab.Text{En: "framework", Zh: "框架"}, Value: lab.Plain(server.framework.name)},
			lab.NumberFact(lab.Text{En: "connections", Zh: "连接"}, len(server.conns)),
			lab.NumberFact(lab.Text{En: "orders being worked on", Zh: "正在处理的订单"}, server.working)}
	}
	return nil
}
