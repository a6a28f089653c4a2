package zeromq

import (
	"unicode/utf8"

	"grapevine/protocols/zeromq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

var signs = []lab.Sign{
	{Cell: lab.Cell{Color: lab.Yellow}, Label: lab.Text{En: "messages wait in the socket, for this peer or from it", Zh: "套接字里的消息：等着发给它，或者等着读"}},
	{Cell: lab.Cell{Color: lab.Orange, Look: lab.Lit}, Label: lab.Text{En: "being worked on", Zh: "正在处理"}},
	{Cell: lab.Cell{Color: messages.Done}, Label: lab.Text{En: "worked on", Zh: "已处理"}},
	{Cell: lab.Cell{Color: lab.Grey}, Label: lab.Text{En: "sent, and not worked on by all who should", Zh: "已发送，该处理的还没有都处理"}},
	{Cell: lab.Cell{Color: lab.Grey, Look: lab.Crossed}, Label: lab.Text{En: "could not be sent", Zh: "没能发送"}},
}

func (w *world) card(id sim.NodeID) lab.Card {
	n := w.node(id)
	if n == nil {
		return lab.Card{}
	}
	var rows []lab.Row
	for _, e := range n.ends {
		rows = append(rows, w.queues(e, n.closed))
	}
	switch n.place {
	case sender:
		rows = append(rows, w.SentRow(n.member))
		if w.plan.pattern == reqRep {
			rows = append(rows, n.answerRow())
		}
	case receiver:
		works := lab.Row{Label: lab.Text{En: "works on", Zh: "正在处理"}}
		if n.works {
			works.Cells = []lab.Cell{w.WorkCell(n.job, w.Group(w.groupOf(n.member)), w.net.Now()-n.since, messages.WorkOf(w.plan.work, w.plan.slow, n.member))}
		}
		rows = append(rows, works, n.received.Row(&w.History))
	}
	return lab.Card{Rows: rows}
}

// answerRow is the latest question that was answered, and the one whose answer that was.
func (n *node) answerRow() lab.Row {
	row := lab.Row{Label: lab.Text{En: "the answer to, and whose it was", Zh: "问题，以及拿到的是谁的应答"}, Form: lab.Table, Sample: messages.Sample, Room: 2}
	if n.answers[0] >= 0 {
		answer := messages.Cell(n.answers[1], messages.Done, lab.Usual)
		if n.answers[0] != n.answers[1] {
			answer.Color, answer.Look = lab.Pink, lab.Lit
		}
		row.Cells = []lab.Cell{messages.Cell(n.answers[0], "", lab.Usual), answer}
	}
	return row
}

// queues show a socket's queue for each peer: what waits to be sent to it, or to be
// read from it, and how full it is.
func (w *world) queues(e *end, closed bool) lab.Row {
	row := lab.Row{Label: lab.Plain(e.socket.Type().String()), Form: lab.Table}
	for _, p := range e.socket.Look() {
		numbers := w.numbers(append(p.Out[:len(p.Out):len(p.Out)], p.In...))
		cell := lab.Cell{Text: lab.Plain("-"), Look: lab.Faded}
		switch {
		case len(numbers) > 0:
			cell = lab.Cell{Text: lab.Plain(lab.Numbers(numbers)), Color: lab.Yellow, Value: int64(len(numbers)), Max: int64(w.plan.hwm)}
		case p.State == zeromq.Over:
			cell.Text = lab.Text{En: "closed", Zh: "已关闭"}
		case p.State != zeromq.Up:
			cell.Text = lab.Text{En: "not there", Zh: "不在"}
		}
		if p.Dropped > 0 {
			lost := lab.Say("%d dropped", "丢了 %d 条", p.Dropped)
			if utf8.RuneCountInString(cell.Text.En+", "+lost.En) > lab.MaxCardChars { // the count would be cut off
				cell.Text = lab.Say("%d wait", "%d 条在等待", len(numbers))
			}
			cell.Text = lab.Text{En: cell.Text.En + ", " + lost.En, Zh: cell.Text.Zh + "，" + lost.Zh}
			cell.Color, cell.Look = lab.Pink, lab.Lit
		}
		row.Cells = append(row.Cells, lab.Cell{Text: lab.Plain(w.peer(e, p))}, cell)
	}
	if len(row.Cells) == 0 {
		none := lab.Text{En: "no peer yet", Zh: "还没有对端"}
		switch {
		case closed:
			none = lab.Text{En: "closed", Zh: "已关闭"}
		case e.met:
			none = lab.Text{En: "every peer has left", Zh: "对端都已离开"}
		}
		row.Cells = []lab.Cell{{Text: none, Look: lab.Faded}, {Text: lab.Plain("-")}}
	}
	return row
}

// numbers are those of the lab's own messages among some.
func (w *world) numbers(all []zeromq.Message) (numbers []int) {
	for _, parts := range all {
		if number, ok := w.Number(parts[len(parts)-1]); ok {
			numbers = append(numbers, number)
		}
	}
	return numbers
}
