package grpc

import (
	"fmt"

	"grapevine/protocols/grpc"
	"grapevine/protocols/http2"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// signs say what the cells on the cards mean.
var signs = []lab.Sign{
	{Cell: lab.Cell{Look: lab.Lit}, Label: lab.Text{En: "a message is read or worked on", Zh: "正在读取或处理消息"}},
	{Cell: lab.Cell{Look: lab.Hatched}, Label: lab.Text{En: "waits for the other side", Zh: "在等对方"}},
	{Cell: lab.Cell{Look: lab.Faded}, Label: lab.Text{En: "waits for a connection", Zh: "在等连接"}},
	{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "ended in an error", Zh: "出错结束"}},
}

func (w *world) card(node sim.NodeID) lab.Card {
	client, server := w.split(node)
	switch {
	case client != nil:
		return lab.Card{Rows: w.clientRows(client)}
	case server != nil:
		return lab.Card{Rows: w.serverRows(server)}
	}
	return lab.Card{}
}

// gauges are what a card's bars show: for each, the worst value among a node's calls.
type gauges struct {
	calls  int
	open   int // of their streams: a call that is still read may have none, and so no window
	send   int // what the peer lets it send
	queued int // what it would like to
	unread int
	left   sim.Time // the deadline's time that is left, of the call that has least
}

func (g *gauges) take(call *grpc.Call, p *conn, now sim.Time) {
	if call.Deadline < int64(sim.Forever) {
		g.left = min(g.left, max(sim.Time(call.Deadline)-now, 0))
	}
	if http := p.grpc.HTTP(); http.StreamState(call.Stream()) != http2.Done {
		if send := max(http.SendWindow(call.Stream()), 0); g.open == 0 || send < g.send {
			g.send = send
		}
		g.open++
	}
	g.calls++
	g.queued, g.unread = max(g.queued, call.Queued()), max(g.unread, call.Unread())
}

// rows are the bars that both ends have.
func (g *gauges) rows(p *plan) []lab.Row {
	window := int64(p.window)
	bar := func(label lab.Text, value, calls int, color string) lab.Row {
		row := lab.Row{Label: label, Form: lab.Gauge}
		if calls > 0 {
			row.Cells = []lab.Cell{{Text: lab.Plain(fmt.Sprintf("%d B", value)), Color: color, Value: min(int64(value), window), Max: window}}
		}
		return row
	}
	color := lab.Orange
	if g.queued > 0 {
		color = lab.Pink
	}
	return []lab.Row{
		bar(lab.Text{En: "may send", Zh: "还能发送"}, g.send, g.open, color),
		bar(lab.Text{En: "held back", Zh: "被挡住的"}, g.queued, g.calls, lab.Pink),
		bar(lab.Text{En: "unread", Zh: "未读"}, g.unread, g.calls, lab.Orange),
	}
}

var kindColors = [...]string{unary: lab.Orange, serverStream: lab.Blue, clientStream: lab.Green, bothStream: lab.Yellow}

func (w *world) clientRows(c *clientNode) []lab.Row {
	now := w.net.Now()
	connection := lab.Cell{Text: lab.Text{En: "none", Zh: "无"}, Look: lab.Crossed, Color: lab.Pink}
	if c.conn != nil {
		connection = lab.Cell{Text: lab.Plain(fmt.Sprintf("server/%d", c.conn.calls.server)), Color: lab.Orange}
		if !c.ready {
			connection.Look, connection.Color = lab.Faded, ""
		}
	}
	calls := lab.Row{Label: lab.Text{En: "calls", Zh: "调用"}}
	g := gauges{left: sim.Forever}
	n := w.plan.messages
	all := [...]int{unary: 0, serverStream: 1 + n, clientStream: n + 1, bothStream: 2 * n} // to and fro
	for _, t := range c.tasks {
		switch {
		case t.step == taskCalling:
			g.take(t.call, t.conn, now)
			calls.Cells = append(calls.Cells, w.callCell(&w.history[t.place], t.received+t.sent, all[t.kind], t.due[hasRead] != never, t.call))
		case t.underWay():
			g.left = min(g.left, max(w.deadline(t.place)-now, 0))
			calls.Cells = append(calls.Cells, lab.Cell{Text: lab.Plain(w.history[t.place].name()), Look: lab.Faded})
		case t.step == taskWaiting: // its program has not begun
			calls.Cells = append(calls.Cells, lab.Cell{Text: lab.Plain(methodNames[t.kind]), Look: lab.Faded})
		}
	}
	ends := lab.Row{Label: lab.Text{En: "last statuses", Zh: "最近的状态"}}
	for _, code := range c.last.codes {
		cell := lab.Cell{Text: lab.Plain(code.String()), Color: lab.Orange}
		if code != grpc.OK {
			cell.Color, cell.Look = lab.Pink, lab.Crossed
		}
		ends.Cells = append(ends.Cells, cell)
	}
	rows := []lab.Row{calls, ends, {Label: lab.Text{En: "connection", Zh: "连接"}, Cells: []lab.Cell{connection}}, w.deadlineRow(&g)}
	return append(rows, g.rows(&w.plan)...)
}

// callCell shows a call: lit while a message is worked on, hatched while it
// waits for the other end, and how many of all its messages are through, if all is not 0.
func (w *world) callCell(c *callRecord, through, all int, working bool, call *grpc.Call) lab.Cell {
	cell := lab.Cell{Text: lab.Plain(c.name()), Color: kindColors[c.kind], Look: lab.Hatched}
	if working {
		cell.Look = lab.Lit
	}
	if call.Queued() > 0 {
		cell.Color = lab.Pink
	}
	cell.Value, cell.Max = int64(min(through, all)), int64(all)
	return cell
}

// deadlineRow shows how much time the most urgent call has left.
func (w *world) deadlineRow(g *gauges) lab.Row {
	row := lab.Row{Label: lab.Text{En: "time left", Zh: "剩余时间"}, Form: lab.Gauge}
	if all := w.plan.deadline; g.left <= all {
		row.Cells = []lab.Cell{{Text: lab.Plain(lab.Brief(g.left)), Color: lab.Blue, Value: int64(g.left), Max: int64(all)}}
	}
	return row
}

func (w *world) serverRows(k *serverNode) []lab.Row {
	now := w.net.Now()
	calls := lab.Row{Label: lab.Text{En: "calls", Zh: "调用"}}
	streams := lab.Row{Label: lab.Text{En: "streams", Zh: "流"}, Form: lab.Table}
	g := gauges{left: sim.Forever}
	all := [...]int{clientStream: w.plan.messages, bothStream: w.plan.messages} // a server counts only what comes
	for i := range k.jobs {
		j := &k.jobs[i]
		if j.call == nil {
			continue
		}
		g.take(j.call, j.conn, now)
		state := j.conn.grpc.HTTP().StreamState(j.call.Stream()).String()
		if len(streams.Cells) < 2*shownStreams {
			streams.Cells = append(streams.Cells, lab.Cell{Text: lab.Plain(fmt.Sprintf("%d", j.call.Stream()))}, lab.Cell{Text: lab.Plain(state)})
		} else {
			streams.More += 2
		}
		if j.place < 0 {
			calls.Cells = append(calls.Cells, orders.Cell(j.place, lab.Grey, lab.Usual))
			continue
		}
		c := &w.history[j.place]
		calls.Cells = append(calls.Cells, w.callCell(c, j.received, all[c.kind], j.working, j.call))
	}
	rows := []lab.Row{calls, streams, w.deadlineRow(&g)}
	return append(rows, g.rows(&w.plan)...)
}

// shownStreams is how many streams a server's card lists.
const shownStreams = 4
