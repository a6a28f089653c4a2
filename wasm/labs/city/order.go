package city

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// begin writes a new order into the book.
func (w *world) begin(now sim.Time, customer int) int {
	w.struck = append(w.struck, nil)
	return w.book.Begin(now, customer)
}

// known is the place in the book of an order that one of our customers has placed; -1:
// it is from outside.
func (w *world) known(from sim.NodeID, number int64) int {
	if !w.has(from) {
		return -1
	}
	return w.book.Find(number)
}

// crash is when a node was struck that had an order in hand.
type crash struct {
	node sim.NodeID
	at   sim.Time
}

// strike remembers which orders a node has in hand that crashes.
func (w *world) strike(node sim.NodeID) {
	hit := func(order int) {
		if order >= 0 {
			w.struck[order] = append(w.struck[order], crash{node, w.net.Now()})
		}
	}
	switch t := w.trade(node).(type) {
	case *customer:
		hit(t.order)
	case *shop:
		for _, j := range t.jobs {
			hit(j.place)
		}
	case *queue:
		for _, place := range t.holds() {
			hit(place)
		}
	case *warehouse:
		if t.parcel != nil {
			hit(t.parcel.place)
		}
	}
}

// lost says whether a customer has a receipt for an order that nobody has packed. It is
// asked when the run is over.
func lost(o *orders.Order) bool { return o.Fate == orders.Placed && o.Executed == 0 }

// trace tells of the order with this number.
func (w *world) trace(number int) lab.Trace {
	n := number - 1
	if n < 0 || n >= len(w.book.All) {
		return lab.Trace{}
	}
	return lab.Trace{Fate: w.became(n), Has: func(e *sim.Event) bool {
		for _, c := range w.struck[n] {
			if e.Kind == sim.KindCrash && e.Node == c.node && e.At == c.at {
				return true
			}
		}
		return false
	}}
}

func (w *world) became(n int) lab.Text {
	o := &w.book.All[n]
	crashed := o.Fate == orders.Gone || o.Fate == orders.Open && w.book.Down(o.Client)
	switch {
	case o.Executed > 1:
		return lab.Say("packed %d times", "打包了 %d 次", o.Executed)
	case o.Executed == 1 && o.Fate == orders.Placed:
		return lab.Text{En: "packed once, and its customer has the receipt", Zh: "打包了一次，顾客拿到了回执"}
	case o.Executed == 1 && o.Fate == orders.Failed:
		return lab.Text{En: "packed, though its customer was told that it failed", Zh: "已打包，顾客却以为失败了"}
	case o.Executed == 1 && crashed:
		return lab.Text{En: "packed, and its customer has crashed without a receipt", Zh: "已打包，顾客没拿到回执就崩溃了"}
	case o.Executed == 1:
		return lab.Text{En: "packed, and its customer does not know yet", Zh: "已打包，顾客还不知道"}
	case lost(o) && !w.somewhere(n):
		return lab.Text{En: "lost: its customer has a receipt, and nobody has the order", Zh: "丢失：顾客有回执，订单却哪儿都没有"}
	case o.Fate == orders.Placed:
		return lab.Text{En: "its customer has the receipt, and it waits to be packed", Zh: "顾客有回执，订单等着打包"}
	case o.Fate == orders.Failed:
		return lab.Text{En: "failed, and its customer knows", Zh: "失败了，顾客也知道"}
	case crashed:
		return lab.Text{En: "its customer has crashed", Zh: "顾客崩溃了"}
	}
	return lab.Text{En: "on its way", Zh: "还在途中"}
}

// somewhere says whether a shop or the queue has an order, or may still get it from a shop that has crashed.
func (w *world) somewhere(n int) (is bool) {
	for i := range w.plan.shops {
		if s, ok := w.trade(w.shop(i)).(*shop); ok && w.net.Up(w.shop(i)) && slices.ContainsFunc(s.jobs, func(j *job) bool { return j.place == n }) {
			return true
		}
	}
	w.net.Flights(func(f sim.Flight) bool {
		is = f.Kind == kindMessage && f.To == w.queue() && lab.CrashedSince(w.net, f.From, f.Sent)
		return !is
	})
	broker, ok := w.trade(w.queue()).(*queue)
	return is || ok && slices.Contains(broker.holds(), n) // a queue that is down has it on its disk
}
