package activemq

import (
	"fmt"
	"slices"

	"grapevine/protocols/activemq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// What the cells on the cards mean.
var (
	signGiven  = lab.Sign{Cell: lab.Cell{Color: lab.Orange, Look: lab.Hatched}, Label: lab.Text{En: "given to a consumer, not acknowledged", Zh: "已交给消费者，还没确认"}}
	signWaits  = lab.Sign{Cell: lab.Cell{Color: lab.Grey, Look: lab.Usual}, Label: lab.Text{En: "waits", Zh: "在等待"}}
	signWorks  = lab.Sign{Cell: lab.Cell{Color: lab.Orange, Look: lab.Lit}, Label: lab.Text{En: "is being worked on", Zh: "正在处理"}}
	signAgain  = lab.Sign{Cell: lab.Cell{Color: lab.Pink, Look: lab.Lit}, Label: lab.Text{En: "delivered again", Zh: "重新投递的"}}
	signDone   = lab.Sign{Cell: lab.Cell{Color: messages.Done, Look: lab.Usual}, Label: lab.Text{En: "done", Zh: "处理完了"}}
	signDead   = lab.Sign{Cell: lab.Cell{Color: lab.Pink, Look: lab.Usual}, Label: lab.Text{En: "in the dead letter queue", Zh: "在死信队列里"}}
	signLost   = lab.Sign{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "lost, or thrown away", Zh: "丢失了，或被丢掉"}}
	signCopies = lab.Sign{Cell: lab.Cell{Text: lab.Plain("×2"), Color: lab.Orange, Look: lab.Hatched}, Label: lab.Text{En: "copies, for two subscribers", Zh: "两份，给两个订阅者"}}
	signReject = lab.Sign{Cell: lab.Cell{Color: lab.Grey, Look: lab.Crossed}, Label: lab.Text{En: "refused, or given up without a receipt", Zh: "被拒绝，或没等到回执就放弃了"}}
)

func (w *world) card(node sim.NodeID) lab.Card {
	p, s, c := w.split(node)
	switch {
	case p != nil:
		return lab.Card{Rows: w.producerRows(p)}
	case s != nil && s.broker != nil:
		return lab.Card{Rows: w.brokerRows(s.broker, s.readers)}
	case c != nil:
		return lab.Card{Rows: w.consumerRows(c, w.net.Up(node))}
	}
	return lab.Card{}
}

// producerRows show what became of a producer's messages, which is more than the producer knows.
// A message is shown as lost only when the run is over.
func (w *world) producerRows(p *producer) []lab.Row {
	if w.plan.both() {
		return []lab.Row{w.sentTo(p, queueName, false), w.sentTo(p, topicName, true)}
	}
	sent := w.SentRow(p.member)
	over := w.over()
	var held []int
	if over {
		held = w.holds(w.holder())
	}
	for i, number := range w.LastOf(p.member) {
		cell := &sent.Cells[i]
		_, waits := slices.BinarySearch(held, number)
		switch b := &w.became[number]; {
		case b.refused:
			cell.Color, cell.Look = signReject.Cell.Color, signReject.Cell.Look
		case w.isBuried(number):
			cell.Color = signDead.Cell.Color
		case b.discarded || over && !waits && w.isLost(number):
			cell.Color, cell.Look = signLost.Cell.Color, signLost.Cell.Look
		}
	}
	if w.plan.mistakes == 0 {
		return []lab.Row{sent}
	}
	errors := lab.Row{Label: lab.Text{En: "errors about no message", Zh: "不知针对哪条的错误"}}
	if p.errors > 0 {
		errors.Cells = []lab.Cell{{Text: lab.Plain(fmt.Sprint(p.errors)), Color: lab.Yellow}}
	}
	return []lab.Row{sent, errors}
}

// sentTo shows a producer's messages as those see them who read a destination.
func (w *world) sentTo(p *producer, destination string, topic bool) lab.Row {
	row := w.SentRow(p.member)
	row.Label = lab.Plain(destination)
	over := w.over()
	var kept []int
	if over {
		kept = w.keptAt(topic)
	}
	for i, number := range w.LastOf(p.member) {
		m, cell := &w.All[number], &row.Cells[i]
		if m.Fate != messages.Acked {
			continue
		}
		missed := false
		for g, name := range w.Groups {
			missed = missed || (name != sharers) == topic && m.ReadBy[g] == 0
		}
		switch _, waits := slices.BinarySearch(kept, number); {
		case !missed:
			cell.Color = signDone.Cell.Color
		case over && !waits:
			cell.Color, cell.Look = signLost.Cell.Color, signLost.Cell.Look
		default:
			cell.Color = signWaits.Cell.Color
		}
	}
	return row
}

// brokerRows show each destination: its name, what waits there, and who gets it.
func (w *world) brokerRows(b *activemq.Broker, readers []reader) (rows []lab.Row) {
	add := func(label lab.Text, held []activemq.Held) *lab.Row {
		rows = append(rows, w.strip(label, held))
		return &rows[len(rows)-1]
	}
	if w.plan.both() {
		add(lab.Text{En: queueName + ": to one", Zh: queueName + "：只给一个"}, b.Queue(queueName)).Room = 4
		return append(rows, w.topicRow(b, readers)) // and there is room to spare
	}
	if w.plan.consumers > 0 {
		add(lab.Plain(queueName), b.Queue(queueName))
	} else {
		keeps := lab.Text{En: "a copy for each", Zh: "人手一份"}
		if !w.plan.durable {
			keeps = lab.Text{En: "for who is there", Zh: "只给在场的"}
		}
		rows = append(rows, lab.Row{Label: lab.Plain(topicName), Form: lab.Gauge, Cells: []lab.Cell{{Text: keeps}}})
	}
	if w.plan.durable {
		for i := range w.plan.subscribers {
			add(keptLabel(i), b.Subscriber(subscriberName(i), durableName))
		}
	}
	if w.plan.answers != never && w.plan.consumers > 0 {
		rows[0].Room = 4 // its answers need room as well
		rows = append(rows, w.answerRows(b)...)
	}
	if w.plan.refuse > 0 {
		dead := add(lab.Plain("ActiveMQ.DLQ"), b.Queue(deadLetters))
		for i := range dead.Cells {
			dead.Cells[i].Color = signDead.Cell.Color
		}
	}
	used, limit := b.Memory()
	color := lab.Orange
	if used >= limit {
		color = lab.Pink
	}
	return append(rows, lab.Row{Label: w.plan.space(), Form: lab.Gauge,
		Cells: []lab.Cell{{Text: lab.Plain(fmt.Sprintf("%d KB", used>>10)), Color: color, Value: min(used, limit), Max: limit}}})
}

func keptLabel(subscriber int) lab.Text {
	return lab.Say("kept for subscriber/%d", "留给 subscriber/%d 的", subscriber)
}

// strip shows what the broker has at one place, message by message.
func (w *world) strip(label lab.Text, held []activemq.Held) lab.Row {
	row := lab.Row{Label: label, Room: 12, Sample: messages.Sample}
	for _, m := range held {
		if len(row.Cells) == lab.MaxCardCells {
			row.More++
			continue
		}
		number, _ := w.Number(m.Body)
		row.Cells = append(row.Cells, heldCell(messages.Name(number), m.Given))
	}
	return row
}

// heldCell is a message that the broker has, and has perhaps given to somebody.
func heldCell(text lab.Text, given bool) lab.Cell {
	cell := signWaits.Cell
	if given {
		cell = signGiven.Cell
	}
	cell.Text = text
	return cell
}

func (w *world) consumerRows(c *consumer, up bool) []lab.Row {
	inbox := lab.Row{Label: lab.Text{En: "prefetched", Zh: "预取的"}, Room: 4, Sample: messages.Sample}
	for _, d := range c.inbox {
		switch {
		case !up: // gone with its memory
		case len(inbox.Cells) == lab.MaxCardCells:
			inbox.More++
		default:
			inbox.Cells = append(inbox.Cells, heldCell(messages.Name(d.number), false))
		}
	}
	works := lab.Row{Label: lab.Text{En: "works on", Zh: "正在处理"}, Room: min(w.plan.workers, 8), Sample: messages.Sample}
	for _, j := range c.jobs {
		if len(works.Cells) == lab.MaxCardCells {
			works.More++
			continue
		}
		cell := w.WorkCell(j.Delivery.frame.Body, c.group(), w.net.Now()-j.Since, j.Until-j.Since)
		if j.Delivery.frame.Get("redelivered") == "true" {
			cell.Color = lab.Pink
		}
		if !up {
			cell = messages.CutShort(cell)
		}
		works.Cells = append(works.Cells, cell)
	}
	read := c.done.Row(&w.History)
	if !w.plan.both() {
		return []lab.Row{inbox, works, read}
	}
	// Where it gets them, and all in one row: they come one at a time.
	from := queueName
	if c.topic {
		from = topicName
	}
	read.Label = lab.Say("from %s", "来自 %s", from)
	read.Cells = slices.Concat(read.Cells, works.Cells, inbox.Cells)
	read.Room = 6 // two lines: the broker's card is to have room, on a phone as well
	if over := len(read.Cells) - read.Room; over > 0 {
		read.Cells, read.More = read.Cells[over:], read.More+over
	}
	return []lab.Row{read}
}
