package dubbo

import (
	"fmt"
	"slices"
	"strconv"

	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

var signs = []lab.Sign{
	{Cell: lab.Cell{Color: lab.Blue, Look: lab.Hatched}, Label: lab.Text{En: "waits for an answer; ×2: the second attempt", Zh: "在等应答；×2：第二次尝试"}},
	{Cell: lab.Cell{Color: lab.Blue, Look: lab.Faded}, Label: lab.Text{En: "the call is open, but the program waits no longer", Zh: "调用未返回，但程序已不再等它"}},
	{Cell: lab.Cell{Color: lab.Orange, Look: lab.Lit}, Label: lab.Text{En: "a thread works on it", Zh: "线程正在处理"}},
	{Cell: orders.CellTwice, Label: lab.Text{En: "executed more than once", Zh: "执行了不止一次"}},
	{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "failed for its consumer, or no connection", Zh: "对服务消费者来说失败了，或者没有连接"}},
}

func (w *world) card(node sim.NodeID) lab.Card {
	c, k, p := w.split(node)
	switch {
	case c != nil:
		return lab.Card{Rows: w.consumerRows(c)}
	case k != nil:
		return lab.Card{Rows: w.registryRows(k)}
	case p != nil:
		return lab.Card{Rows: w.providerRows(p)}
	}
	return lab.Card{}
}

// callsRow shows a consumer's open calls. Those that the program waits for come first, since a narrow card shows few.
func (w *world) callsRow(c *consumer) lab.Row {
	row := lab.Row{Label: lab.Text{En: "open calls", Zh: "未返回的调用"}}
	add := func(awaited bool, look lab.Look) {
		for _, o := range c.open {
			if len(row.Cells) == lab.MaxCardCells {
				return
			}
			if awaited != c.awaits(o) {
				continue
			}
			text := orders.Name(o.order)
			if o.attempt > 0 {
				text += fmt.Sprintf(" ×%d", o.attempt+1)
			}
			row.Cells = append(row.Cells, lab.Cell{Text: lab.Plain(text), Color: lab.Blue, Look: look})
		}
	}
	add(true, lab.Hatched)
	add(false, lab.Faded)
	row.More = len(c.open) - len(row.Cells)
	return row
}

func (w *world) consumerRows(c *consumer) []lab.Row {
	told := lab.Row{Label: lab.Text{En: "result", Zh: "结果"}, Form: lab.Tail, Room: min(w.plan.calls, shownResults), Sample: lab.Plain("#24")}
	for _, n := range c.last {
		told.Cells = append(told.Cells, w.book.ResultCell(n))
	}
	told.More = w.made[c.member] - len(c.last) - c.pending
	list := lab.Row{Label: lab.Text{En: "providers", Zh: "服务提供者"}, Form: lab.Table}
	for _, p := range c.cluster.Providers() {
		i := w.member(p.ID)
		if i < 0 {
			continue
		}
		calls := lab.Cell{Text: lab.Text{En: "no connection", Zh: "没有连接"}, Color: lab.Pink, Look: lab.Crossed}
		if l := c.links[i]; l != nil && l.ready {
			calls = lab.Cell{Text: lab.Say("calls: %d", "%d 次调用", l.calls)}
			if l.failed {
				calls.Color, calls.Look = lab.Pink, lab.Crossed
			}
		}
		list.Cells = append(list.Cells, lab.Cell{Text: lab.Plain(p.ID)}, calls)
	}
	return []lab.Row{w.callsRow(c), told, list}
}

// registryRows show the list, each entry with what is left of its lease.
func (w *world) registryRows(k *registryNode) []lab.Row {
	entries, _ := k.Machine.Entries(serviceName)
	table := lab.Row{Label: lab.Text{En: "providers", Zh: "服务提供者"}, Form: lab.Table, Room: 2 * min(w.plan.providers, maxProviders)}
	for _, e := range entries {
		left := max(sim.Time(e.Until)-w.net.Now(), 0)
		tenths := int64(left / (100 * sim.Millisecond))
		cell := lab.Cell{Text: lab.Plain(fmt.Sprintf("%d.%d s", tenths/10, tenths%10)), Color: lab.Orange, Value: int64(left), Max: e.Lease}
		if left < w.plan.lease()-w.plan.heartbeat()-w.plan.round() {
			cell.Color = lab.Pink // a heartbeat is overdue
		}
		table.Cells = append(table.Cells, lab.Cell{Text: lab.Plain(e.ID)}, cell)
	}
	return []lab.Row{table}
}

func (w *world) providerRows(s *provider) []lab.Row {
	p := &w.plan
	threads := lab.Row{Label: lab.Text{En: "threads", Zh: "忙的线程"}, Form: lab.Gauge}
	working := min(s.busy, p.threads)
	color := lab.Orange
	if working == p.threads {
		color = lab.Pink
	}
	threads.Cells = []lab.Cell{{Text: lab.Say("%d/%d", "%d/%d", working, p.threads), Color: color, Value: int64(working), Max: int64(p.threads)}}
	works := lab.Row{Label: lab.Text{En: "works on", Zh: "正在处理"}}
	for _, j := range s.threads {
		switch {
		case j.from == nil:
		case len(works.Cells) == shownOrders:
			works.More++
		default:
			works.Cells = append(works.Cells, orders.Cell(j.order, lab.Orange, lab.Lit))
		}
	}
	done := lab.Row{Label: lab.Text{En: "executed", Zh: "已执行"}, Form: lab.Tail, Room: min(p.calls, shownOrders), Sample: lab.Plain("#24"), More: s.listed - len(s.executed)}
	for _, n := range s.executed {
		cell := orders.Cell(n, lab.Green, lab.Usual)
		if w.book.All[n].Executed > 1 {
			cell.Color, cell.Look = orders.CellTwice.Color, orders.CellTwice.Look
		}
		done.Cells = append(done.Cells, cell)
	}
	rows := []lab.Row{done, works, threads} // the last are the first to go where room is short
	if len(s.waiting) > 0 {
		rows = append(rows, lab.Row{Label: lab.Text{En: "queue", Zh: "排队"}, Cells: []lab.Cell{{Text: lab.Plain(strconv.Itoa(len(s.waiting))), Color: lab.Yellow}}})
	}
	if s.listing.Standing() != registry.Listed {
		rows = slices.Insert(rows, 0, lab.Row{Cells: []lab.Cell{{Text: lab.Text{En: "not listed", Zh: "不在列表上"}, Color: lab.Pink}}})
	}
	return rows
}
