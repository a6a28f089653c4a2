package city

import (
	"slices"
	"strings"

	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

var (
	cellAvoided = lab.Cell{Color: lab.Yellow, Look: lab.Hatched}
	cellFaulty  = lab.Cell{Color: lab.Pink, Look: lab.Crossed}
	cellWritten = lab.Cell{Color: lab.Blue, Look: lab.Hatched}
)

var signs = []lab.Sign{
	{Cell: cellAvoided, Label: lab.Text{En: "a shop that does not answer the gossip: perhaps it is down", Zh: "没有应答 Gossip 探测的商店：可能出了故障"}},
	{Cell: cellFaulty, Label: lab.Text{En: "a shop that was declared faulty; an order that failed", Zh: "已确认故障的商店；失败的订单"}},
	{Cell: cellWritten, Label: lab.Text{En: "sent to the queue, which has not confirmed it yet", Zh: "已发给队列，还没有收到确认"}},
	{Cell: orders.CellTwice, Label: lab.Text{En: "packed more than once", Zh: "打包了不止一次"}},
}

func (w *world) card(id sim.NodeID) lab.Card {
	n := w.node(id)
	if n == nil {
		return lab.Card{}
	}
	switch t := n.trade.(type) {
	case *customer:
		return lab.Card{Rows: w.customerRows(n, t)}
	case *shop:
		return lab.Card{Rows: []lab.Row{t.row()}}
	case *queue:
		row := lab.Row{Label: lab.Text{En: "in the queue", Zh: "队列里"}, Form: lab.Strip, Room: 4, Sample: lab.Plain("#24")}
		row.Cells = numbered(t.holds(), &row.More)
		return lab.Card{Rows: []lab.Row{row}}
	case *warehouse:
		return lab.Card{Rows: w.warehouseRows(t)}
	}
	return lab.Card{}
}

func (w *world) customerRows(n *node, c *customer) []lab.Row {
	shops := lab.Row{Label: lab.Text{En: "knows", Zh: "知道"}, Room: w.plan.shops, Sample: lab.Plain("shop/0")}
	if n.agent != nil {
		n.agent.Changes(func(e swim.Entry) {
			if string(e.Meta) != serviceShop {
				return
			}
			cell := lab.Cell{Text: lab.Plain(e.Name), Color: lab.Green}
			switch e.State {
			case swim.Suspect:
				cell.Color, cell.Look = cellAvoided.Color, cellAvoided.Look
			case swim.Faulty:
				cell.Color, cell.Look = cellFaulty.Color, cellFaulty.Look
			case swim.Left:
				cell.Color, cell.Look = lab.Grey, lab.Faded
			}
			shops.Cells = append(shops.Cells, cell)
		})
		slices.SortFunc(shops.Cells, func(a, b lab.Cell) int { return strings.Compare(a.Text.En, b.Text.En) }) // their numbers have one digit
	}
	call := lab.Row{Label: lab.Text{En: "order", Zh: "订单"}}
	if c.order >= 0 {
		text := orders.Name(c.order)
		if len(c.asked) > 0 {
			text += " → " + w.net.Name(c.asked[len(c.asked)-1])
		}
		call.Cells = []lab.Cell{{Text: lab.Plain(text), Color: lab.Orange, Look: lab.Hatched}}
	}
	told := lab.Row{Label: lab.Text{En: "receipts", Zh: "回执"}, Form: lab.Tail, Room: min(w.plan.orders, shownOrders), Sample: lab.Plain("#24")}
	told.More = max(0, len(c.ended)-shownOrders)
	for _, place := range c.ended[told.More:] {
		cell := orders.Cell(place, lab.Green, lab.Usual)
		if w.book.All[place].Fate == orders.Failed {
			cell.Color, cell.Look = cellFaulty.Color, cellFaulty.Look
		}
		told.Cells = append(told.Cells, cell)
	}
	return []lab.Row{shops, call, told}
}

func (s *shop) row() lab.Row {
	row := lab.Row{Label: lab.Text{En: "in hand", Zh: "处理中"}, Form: lab.Strip, Room: 2, Sample: lab.Plain("#24")}
	for _, j := range s.jobs {
		cell := orders.Cell(j.place, lab.Orange, lab.Lit)
		if j.written {
			cell.Color, cell.Look = cellWritten.Color, cellWritten.Look
		}
		row.Cells = append(row.Cells, cell)
	}
	return row
}

// maxNumbered is how many of the orders that wait a card shows: the first ones.
const maxNumbered = 12

func numbered(places []int, more *int) (cells []lab.Cell) {
	*more = max(0, len(places)-maxNumbered)
	for _, place := range places[:len(places)-*more] {
		cells = append(cells, orders.Cell(place, lab.Blue, lab.Usual))
	}
	return cells
}

func (w *world) warehouseRows(p *warehouse) []lab.Row {
	packs := lab.Row{Label: lab.Text{En: "packs", Zh: "正在打包"}}
	if j := p.parcel; j != nil {
		cell := orders.Cell(j.place, lab.Orange, lab.Lit)
		cell.Value, cell.Max = int64(min(w.net.Now(), j.until)-j.since), int64(j.until-j.since)
		packs.Cells = []lab.Cell{cell}
	}
	done := lab.Row{Label: lab.Text{En: "packed", Zh: "已打包"}, Form: lab.Tail, Room: min(w.plan.customers*w.plan.orders, 2*shownOrders), Sample: lab.Plain("#24")}
	done.More = max(0, len(p.packed)-2*shownOrders)
	for _, place := range p.packed[done.More:] {
		done.Cells = append(done.Cells, w.book.ExecutedCell(place))
	}
	return []lab.Row{packs, done}
}
