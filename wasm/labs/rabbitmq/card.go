package rabbitmq

import (
	"cmp"
	"slices"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// What the cells on the cards mean.
var (
	signReady   = lab.Sign{Cell: lab.Cell{Color: lab.Grey, Look: lab.Usual}, Label: lab.Text{En: "ready: it waits for a consumer; at the producer: not done yet", Zh: "就绪：等待消费者；在生产者上：还没处理完"}}
	signUnacked = lab.Sign{Cell: lab.Cell{Color: lab.Orange, Look: lab.Hatched}, Label: lab.Text{En: "unacknowledged: a consumer has it", Zh: "未确认：在消费者手里"}}
	signAgain   = lab.Sign{Cell: lab.Cell{Color: lab.Pink, Look: lab.Lit}, Label: lab.Text{En: "redelivered", Zh: "重新投递"}}
	signWorks   = lab.Sign{Cell: lab.Cell{Color: lab.Orange, Look: lab.Lit}, Label: lab.Text{En: "is being worked on", Zh: "正在处理"}}
	signDone    = lab.Sign{Cell: lab.Cell{Color: messages.Done, Look: lab.Usual}, Label: lab.Text{En: "done", Zh: "处理完了"}}
	signDead    = lab.Sign{Cell: lab.Cell{Color: lab.Pink, Look: lab.Usual}, Label: lab.Text{En: "dead-lettered", Zh: "死信"}}
	signLost    = lab.Sign{Cell: lab.Cell{Color: lab.Pink, Look: lab.Crossed}, Label: lab.Text{En: "lost, or thrown away", Zh: "丢失了，或被丢掉"}}
	signSent    = lab.Sign{Cell: lab.Cell{Color: lab.Grey, Look: lab.Hatched}, Label: lab.Text{En: "not confirmed yet", Zh: "还没有得到生产者确认"}}
	signBack    = lab.Sign{Cell: lab.Cell{Color: lab.Grey, Look: lab.Crossed}, Label: lab.Text{En: "returned, refused, or rolled back", Zh: "退回给生产者、被拒绝，或被回滚"}}
)

func (w *world) card(node sim.NodeID) lab.Card {
	p, s, c := w.split(node)
	switch {
	case p != nil:
		return lab.Card{Rows: []lab.Row{w.producerRow(p)}}
	case s != nil && s.broker != nil:
		return w.brokerCard(s.member, s.broker, true)
	case c != nil:
		return lab.Card{Rows: w.consumerRows(c, w.net.Up(node))}
	}
	return lab.Card{}
}

// producerRow shows what became of a producer's messages, which is more than the producer knows.
func (w *world) producerRow(p *producer) lab.Row {
	row := w.SentRow(p.member)
	row.Label, row.Sample = w.in(p.vhost, row.Label), w.sample()
	fateOf := w.fates()
	for i, number := range w.LastOf(p.member) {
		cell := &row.Cells[i]
		cell.Text = w.name(number)
		paint := func(s lab.Sign) { cell.Color, cell.Look = s.Cell.Color, s.Cell.Look }
		switch fateOf(number) {
		case workedOn:
			paint(signDone)
		case inQueue, onItsWay, returning:
			if cell.Color == signDone.Cell.Color {
				cell.Color = lab.Grey
			}
		case dead:
			paint(signDead)
		case returned, refused, rolledBack:
			paint(signBack)
		case unroutable, dropped, lost, vanished:
			paint(signLost)
		}
	}
	return row
}

// brokerRows show the queues of a node: what it has of each, and as what.
func (w *world) brokerRows(member int, b *rabbitmq.Broker, up bool) (rows []lab.Row) {
	states := w.queuesOf(b, "/")
	for i := range states {
		if i == maxRows {
			rows = append(rows, lab.Row{Form: lab.Gauge, Cells: []lab.Cell{{Text: lab.Say("%d queues more", "还有 %d 个队列", len(states)-i)}}})
			break
		}
		q := &states[i]
		row := lab.Row{Label: lab.Plain(q.Name), Form: lab.Strip, Room: messages.Shown, Sample: w.sample()}
		if w.plan.brokers > 1 || !up && q.Kind != "classic" {
			if row.Label = roleIn(q, member, up); up && !b.Serves() && !q.Unread {
				row.Label = lab.Text{En: "serves nobody", Zh: "不提供服务"} // and may not know yet what it has become
			}
			if len(states) > 1 || w.plan.brokers == 1 {
				row.Label = lab.Text{En: q.Name + ": " + row.Label.En, Zh: q.Name + "：" + row.Label.Zh}
			}
		}
		row.Cells, row.More = w.heldCells(b, "/", q.Name, q.Kind == "classic" && q.Leader != member)
		rows = append(rows, row)
	}
	if len(states) == 0 { // nobody has declared any yet
		for _, q := range w.plan.topology.queues {
			rows = append(rows, lab.Row{Label: lab.Plain(q.name), Form: lab.Strip, Room: messages.Shown, Sample: w.sample()})
		}
	}
	return rows
}

// maxRows is how many queues a card shows.
const maxRows = 8

// queuesOf are a broker's queues in a virtual host, those of the lab first.
func (w *world) queuesOf(b *rabbitmq.Broker, vhost string) []rabbitmq.QueueState {
	states := b.Queues(vhost)
	slices.SortStableFunc(states, func(a, b rabbitmq.QueueState) int { return cmp.Compare(w.place(a.Name), w.place(b.Name)) })
	return states
}

// place is where the lab's own queues stand: before those that came later.
func (w *world) place(queue string) int {
	i := slices.IndexFunc(w.plan.topology.queues, func(q queuePlan) bool { return q.name == queue })
	if i < 0 {
		return len(w.plan.topology.queues)
	}
	return i
}

// roleIn says what a node has of a queue.
func roleIn(q *rabbitmq.QueueState, member int, up bool) lab.Text {
	switch {
	case q.Leader != member && !slices.Contains(q.Mirrors, member):
		return lab.Text{En: "has no copy", Zh: "没有副本"}
	case q.Kind != "classic" && (!up || q.Unread):
		return onDisk
	case q.Kind != "classic" && q.Leader == member && q.Serves: // else it has yet to be elected
		return lab.Text{En: "leader", Zh: "主副本"}
	case q.Kind != "classic":
		return lab.Text{En: "follower", Zh: "次级副本"}
	case q.Leader == member:
		return lab.Text{En: "master", Zh: "主队列"}
	case slices.Contains(q.Synced, member):
		return lab.Text{En: "mirror, synchronised", Zh: "镜像队列，已同步"}
	}
	return lab.Text{En: "mirror, lacks older ones", Zh: "镜像队列，缺较早的消息"}
}

// heldCells are the messages of a queue, the next one first. A mirror marks as Again what
// its master has given to a consumer, so these are shown as unacknowledged.
func (w *world) heldCells(b *rabbitmq.Broker, vhost, queue string, mirrors bool) (cells []lab.Cell, more int) {
	front, more := b.Front(vhost, queue, messages.Shown)
	for _, m := range front {
		sign := signReady
		switch {
		case queue == deadQueue:
			sign = signDead
		case m.Given, m.Again && mirrors:
			sign = signUnacked
		case m.Again:
			sign = signAgain
		}
		cell := sign.Cell
		number, _ := w.Number(m.Body)
		cell.Text = w.name(number)
		cells = append(cells, cell)
	}
	return cells, more
}

// consumerRows are one for a consumer's queue, and one for each former queue of which it still has messages.
func (w *world) consumerRows(c *consumer, up bool) (rows []lab.Row) {
	queues := []string{c.queue()}
	for _, j := range c.jobs {
		numberOf(&queues, j.Delivery.queue)
	}
	for _, d := range c.inbox {
		numberOf(&queues, d.queue)
	}
	for _, queue := range queues {
		rows = append(rows, w.consumerRow(c, queue, up))
	}
	return rows
}

func (w *world) consumerRow(c *consumer, queue string, up bool) lab.Row {
	row := lab.Row{Form: lab.Tail}
	if queue == c.queue() {
		row = c.done.Row(&w.History)
	}
	row.Label, row.Sample = w.in(c.vhost, lab.Plain(queue)), w.sample()
	for i := range row.Cells {
		row.Cells[i].Text = w.name(c.done.Number(i))
	}
	for _, j := range c.jobs {
		if j.Delivery.queue != queue {
			continue
		}
		cell := lab.Cell{Text: w.name(j.Number), Color: signWorks.Cell.Color, Look: lab.Lit, Value: int64(w.net.Now() - j.Since), Max: int64(max(j.Until-j.Since, 1))}
		if j.Delivery.again {
			cell.Color = signAgain.Cell.Color
		}
		if !up {
			cell = messages.CutShort(cell)
			cell.Max = 0
		}
		row.Cells = append(row.Cells, cell)
	}
	waiting := 0
	for _, d := range c.inbox {
		if d.queue != queue {
			continue
		}
		if waiting++; waiting > messages.Shown {
			continue
		}
		cell := signUnacked.Cell
		if cell.Text = w.name(d.number); !up { // gone with its memory
			cell.Look = lab.Crossed
		}
		row.Cells = append(row.Cells, cell)
	}
	if more := waiting - messages.Shown; more > 0 {
		row.Cells = append(row.Cells, lab.Cell{Text: lab.Say("+%d", "+%d", more)})
	}
	row.Room = 6
	if over := len(row.Cells) - 12; over > 0 {
		row.Cells, row.More = row.Cells[over:], row.More+over
	}
	return row
}

// brokerCard shows a lone broker as a board of exchanges and queues. It has a row for each queue instead
// in a cluster, and where a run on the default exchange is about priorities or transactions.
func (w *world) brokerCard(member int, b *rabbitmq.Broker, up bool) lab.Card {
	p := &w.plan
	card := lab.Card{}
	if p.brokers > 1 || p.topology.exchange == "" && len(p.vhosts) == 1 && (p.urgent > 0 || p.together > 1 || p.transacting > 0) {
		card.Rows = w.brokerRows(member, b, up)
	} else {
		card.Board = w.board(b, up)
	}
	if p.transacting > 0 {
		card.Rows = append(card.Rows, w.gatheredRow(b))
	}
	return card
}

// gatheredRow shows what was published in transactions, and is in no queue yet.
func (w *world) gatheredRow(b *rabbitmq.Broker) lab.Row {
	row := lab.Row{Label: lab.Text{En: "not committed", Zh: "还没提交"}, Room: min(w.plan.together, messages.Shown), Sample: w.sample()}
	for _, body := range b.Gathered() {
		if len(row.Cells) == messages.Shown {
			row.More++
			continue
		}
		cell := signSent.Cell
		number, _ := w.Number(body)
		cell.Text = w.name(number)
		row.Cells = append(row.Cells, cell)
	}
	return row
}

// name is what a cell says of a message.
func (w *world) name(number int) lab.Text {
	if number >= 0 && w.isUrgent(number) {
		return lab.Plain(messages.Name(number).En + "!")
	}
	return messages.Name(number)
}

// sample is as long as most names.
func (w *world) sample() lab.Text {
	if w.plan.urgent > 0 {
		return lab.Plain(messages.Sample.En + "!")
	}
	return messages.Sample
}
