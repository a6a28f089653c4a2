package city

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
)

func (w *world) checks() []lab.Check {
	return []lab.Check{
		w.checkPacked(),
		lab.None("once", lab.Finally, lab.Text{En: "No order is packed twice.", Zh: "没有订单重复打包。"},
			"orders packed more than once: %d", "重复打包的订单：%d 份", func() int { return w.book.Twice }).
			Naming(func() string { return w.book.Which(func(n int) bool { return w.book.All[n].Executed > 1 }) }),
		orders.CheckAnswered(w.net.Now, orders.Only, &w.book),
	}
}

// checkPacked holds also where nobody gets a receipt, and then says so.
func (w *world) checkPacked() lab.Check {
	check := lab.None("packed", lab.Finally, lab.Text{En: "Every order whose customer has a receipt is packed.", Zh: "顾客拿到回执的订单，都会打包。"},
		"orders with a receipt that nobody packed: %d", "有回执却没有打包的订单：%d 份", w.lostOrders).
		Naming(func() string { return w.book.Which(func(n int) bool { return lost(&w.book.All[n]) }) })
	unpacked := check.Detail
	check.Detail = func() lab.Text {
		if failed := w.book.Fates[orders.Failed]; failed > 0 && w.book.Fates[orders.Placed] == 0 {
			return lab.Say("no order got a receipt; orders that failed: %d", "没有一份订单拿到回执；失败的订单：%d 份", lab.Count(failed))
		}
		return unpacked()
	}
	return check
}

// lostOrders is how many customers have a receipt for nothing.
func (w *world) lostOrders() (n int) {
	for i := range w.book.All {
		if lost(&w.book.All[i]) {
			n++
		}
	}
	return n
}
