package kafka

import (
	"fmt"

	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

// What the cards of producers and consumers show.

func (w *cluster) producerRows(s *producerNode) []lab.Row {
	recent := w.history.SentRow(s.member)
	if w.plan.numbers {
		return append([]lab.Row{recent}, w.numberRows(s)...)
	}
	n := s.producer.Pending()
	underWay := lab.Row{Label: lab.Text{En: "not acknowledged", Zh: "未确认"}, Form: lab.Gauge,
		Cells: []lab.Cell{{Text: lab.Plain(fmt.Sprint(n)), Color: lab.Orange, Value: int64(min(n, shown)), Max: shown}}}
	if w.unconfirmed() {
		underWay.Label = unsentLabel
	}
	rows := []lab.Row{recent, underWay}
	if w.plan.losses {
		rows = append(rows, w.lostRow(s))
	}
	return rows
}

// unsentLabel is for a producer's pending records, where it waits for no acknowledgement.
var unsentLabel = lab.Text{En: "not sent yet", Zh: "还没发出"}

// lostRow shows what a producer was told is written, and is lost.
func (w *cluster) lostRow(s *producerNode) lab.Row {
	var its []int
	for _, number := range w.shownLost() {
		if int(w.history.All[number].Producer) == s.member {
			its = append(its, number)
		}
	}
	if w.unconfirmed() {
		return messages.CrossedRow(lab.Text{En: "counted as sent, lost", Zh: "算作已发出，却丢了"}, its)
	}
	return messages.CrossedRow(lab.Text{En: "acknowledged, lost", Zh: "确认之后又丢了"}, its)
}

// numberRows show how a producer numbers its records, and what it sends again.
func (w *cluster) numberRows(s *producerNode) []lab.Row {
	identity := lab.Row{Label: lab.Text{En: "producer", Zh: "生产者"}, Form: lab.Table, Room: 4}
	id, epoch := s.producer.Identity()
	switch {
	case !w.plan.produce.Idempotent:
		identity.Cells = []lab.Cell{{Text: lab.Plain("ID"), Look: lab.Faded}, {Text: lab.Text{En: "none", Zh: "没有"}}}
	case id < 0:
		identity.Cells = []lab.Cell{{Text: lab.Plain("ID"), Look: lab.Hatched}, {Text: lab.Text{En: "asks for one", Zh: "申请中"}}}
	default:
		identity.Cells = []lab.Cell{{Text: lab.Plain("ID")}, {Text: lab.Plain(fmt.Sprint(id))},
			{Text: lab.Text{En: "epoch", Zh: "纪元"}}, {Text: lab.Plain(fmt.Sprint(epoch))}}
	}
	batches := lab.Row{Label: lab.Text{En: "batches under way", Zh: "在途的批次"}, Room: 5, Sample: lab.Plain("00 ×2")}
	if w.plan.produce.Idempotent {
		batches.Label = lab.Text{En: "under way, by sequence", Zh: "在途批次的序号"}
	}
	for _, b := range s.producer.Batches() {
		if b.Attempts == 0 {
			continue
		}
		if len(batches.Cells) == messages.Shown {
			batches.More++
			continue
		}
		batches.Cells = append(batches.Cells, batchCell(&b))
	}
	rows := []lab.Row{identity, batches}
	if w.plan.txn > 0 {
		rows = append(rows, lab.Row{Label: lab.Text{En: "transaction", Zh: "事务"}, Cells: w.txnCells(s), Room: 1, Sample: lab.Text{En: "takes back 0", Zh: "进行中：0 条"}})
	}
	return rows
}

// batchCell is a batch: the numbers of its records, and how often it was sent.
func batchCell(b *client.BatchLook) lab.Cell {
	first, sign := int(b.Sequence), ""
	if b.Sequence < 0 {
		first, sign = int(b.IDs[0]), "#"
	}
	text := fmt.Sprintf("%s%d", sign, first)
	switch n, last := len(b.IDs), int(b.IDs[len(b.IDs)-1]); {
	case b.Sequence < 0 && last != first+n-1: // some between are of other producers or partitions
		text += fmt.Sprintf("…%d", last)
	case n > 1:
		text += fmt.Sprintf("–%d", first+n-1)
	}
	cell := lab.Cell{Color: lab.Orange, Look: lab.Hatched}
	if b.Attempts > 1 {
		text += fmt.Sprintf(" ×%d", b.Attempts)
		cell.Color = lab.Pink
	}
	if !b.OnWire {
		cell.Look = lab.Faded
	}
	cell.Text = lab.Plain(text)
	return cell
}

func (w *cluster) txnCells(s *producerNode) []lab.Cell {
	in := &w.inTxn[s.member]
	switch t := &s.txn; {
	case s.why != nil:
		return []lab.Cell{{Text: lab.Text{En: "has stopped", Zh: "已停止"}, Color: lab.Pink, Look: lab.Crossed}}
	case t.ending && in.committing:
		return []lab.Cell{{Text: lab.Say("commits %d", "提交 %d 条", len(in.records)), Color: lab.Blue, Look: lab.Lit}}
	case t.ending:
		return []lab.Cell{{Text: lab.Say("takes back %d", "中止 %d 条", len(in.records)), Color: lab.Pink, Look: lab.Crossed}}
	case t.open:
		return []lab.Cell{{Text: lab.Say("open: %d", "进行中：%d 条", len(in.records)), Color: lab.Orange, Look: lab.Hatched}}
	}
	return nil
}

func (w *cluster) consumerRows(r *consumerNode) []lab.Row {
	places := lab.Row{Label: lab.Text{En: "next, committed", Zh: "下一个、已提交"}, Form: lab.Table, Room: 2 * w.share(r.member), Sample: lab.Plain("00, 00")}
	lag := lab.Row{Label: lab.Text{En: "lag", Zh: "滞后"}, Form: lab.Gauge}
	alone := w.plan.group(r.member) == ""
	if alone {
		places.Label, places.Room = lab.Text{En: "next offset", Zh: "下一个偏移量"}, 2*int(w.plan.settings.Partitions)
	}
	rows := []lab.Row{w.membershipRow(r)}
	behind, known := int64(0), true
	if r.consumer != nil {
		for _, p := range r.consumer.Positions() {
			places.Cells = append(places.Cells, w.placeCells(r, &p, alone)...)
			known = known && p.HighWatermark >= 0
			if p.HighWatermark > p.Offset && p.Offset >= 0 {
				behind += p.HighWatermark - p.Offset
			}
		}
	}
	if len(places.Cells) > 0 {
		lag.Cells = []lab.Cell{{Text: lab.Plain(fmt.Sprint(behind)), Color: lab.Pink, Value: min(behind, shown), Max: shown}}
		if behind == 0 && !known { // only the answer to a fetch tells it
			lag.Cells[0].Text = lab.Plain("–")
		}
	}
	if w.plan.copies == copiesByNumber { // the copies say it all
		return append(rows, lag, w.copiesRow(r))
	}
	rows = append(rows, places, lag)
	if w.plan.work(r.member) > 0 {
		rows = append(rows, lab.Row{Label: lab.Text{En: "works on", Zh: "正在处理"}, Cells: w.workCells(r), Room: 1, Sample: messages.Sample})
	}
	if w.plan.copies != copiesHidden {
		rows = append(rows, w.copiesRow(r))
	}
	return rows
}

// share is how many partitions a consumer gets, as a rule: more than its part,
// when others die.
func (w *cluster) share(consumer int) int {
	all, members := int(w.plan.settings.Partitions)*len(w.plan.topics), 0
	for i := range w.plan.consumers {
		if w.groupName(i) == w.groupName(consumer) {
			members++
		}
	}
	return min(all, all/members+1)
}

// placeCells are where a consumer is in one of its partitions.
func (w *cluster) placeCells(r *consumerNode, p *client.Position, alone bool) []lab.Cell {
	name := itoa(p.Partition)
	if len(w.plan.topics) > 1 {
		name = p.Topic + "-" + name
	}
	at := place(p.Offset)
	if !alone {
		at += ", " + place(p.Committed)
	}
	key := lab.Cell{Text: lab.Plain(name)}
	if r.busy && r.taken.Partition == p.Partition && r.taken.Topic == p.Topic {
		key.Look = lab.Lit
	}
	return []lab.Cell{key, {Text: lab.Plain(at)}}
}

// workCells is the record that a consumer works on, filled as far as it has come.
func (w *cluster) workCells(r *consumerNode) []lab.Cell {
	if !r.busy {
		return nil
	}
	return []lab.Cell{w.history.WorkCell(r.value, r.group, w.net.Now()-r.began, w.plan.work(r.member))}
}

// membershipRow says what a consumer is in its group.
func (w *cluster) membershipRow(r *consumerNode) lab.Row {
	group := w.plan.group(r.member)
	row := lab.Row{Label: lab.Say("group %s", "消费者组 %s", group), Room: 1, Sample: lab.Text{En: "waits for its share", Zh: "★ 第 00 代"}}
	if w.plan.fresh != nil {
		row.Label = lab.Text{En: "subscriber", Zh: "订阅者"}
		if group == "" {
			row.Cells = []lab.Cell{{Text: lab.Text{En: "not durable", Zh: "不持久"}, Color: lab.Grey, Look: lab.Hatched}}
		} else {
			row.Cells = []lab.Cell{{Text: lab.Text{En: "durable", Zh: "持久"}, Color: lab.Blue}}
		}
		return row
	}
	if group == "" {
		row.Label = lab.Text{En: "reads alone", Zh: "单独读取"}
		what := lab.Text{En: "everything", Zh: "什么都读"}
		if w.plan.consume.ReadCommitted {
			what = lab.Text{En: "what is committed", Zh: "只读已提交"}
		}
		row.Cells = []lab.Cell{{Text: what}}
		return row
	}
	if r.consumer == nil {
		row.Cells = []lab.Cell{{Text: lab.Text{En: "not in it", Zh: "不在组里"}, Color: lab.Grey, Look: lab.Faded}}
		return row
	}
	say := func(t lab.Text, color string, look lab.Look) {
		row.Cells = append(row.Cells, lab.Cell{Text: t, Color: color, Look: look})
	}
	switch m := r.consumer.Membership(); m {
	case "joining":
		say(lab.Text{En: "joins", Zh: "加入中"}, lab.Pink, lab.Hatched)
	case "assigning", "syncing":
		say(lab.Text{En: "waits for its share", Zh: "等待分配"}, lab.Pink, lab.Hatched)
	case "preparing":
		say(lab.Text{En: "finishes, to join anew", Zh: "收尾，准备重新加入"}, lab.Pink, lab.Hatched)
	case "stable":
		generation := r.consumer.Group().Generation
		switch {
		case len(r.consumer.Positions()) == 0:
			say(lab.Say("idle, generation %d", "空闲，第 %d 代", generation), lab.Grey, lab.Faded)
		case r.leader:
			say(lab.Say("★ generation %d", "★ 第 %d 代", generation), lab.Blue, lab.Usual)
		default:
			say(lab.Say("generation %d", "第 %d 代", generation), lab.Blue, lab.Usual)
		}
	case "leaving":
		say(lab.Text{En: "leaves", Zh: "离开中"}, lab.Grey, lab.Hatched)
	default:
		say(lab.Text{En: "is out", Zh: "已被移出"}, lab.Grey, lab.Crossed)
	}
	return row
}

// copiesRow shows what a consumer has read.
func (w *cluster) copiesRow(r *consumerNode) lab.Row {
	if w.plan.copies == copiesAsRead {
		return r.received.Row(&w.history.History)
	}
	row := lab.Row{Label: lab.Text{En: "its copies", Zh: "它的那一份"}, Form: lab.Tail, Room: messages.Shown, Sample: messages.Sample}
	for _, number := range w.history.Last(func(o *messages.Message) bool { return o.Fate == messages.Acked }) {
		o := &w.history.All[number]
		cell := messages.Cell(number, lab.Blue, lab.Usual)
		switch {
		case o.ReadBy[r.group] > 0:
		case r.worksAt(o) && w.net.Up(w.consumerID(r.member)):
			cell = w.workCells(r)[0]
		case !r.worksAt(o) && w.missed(r, o): // what a crash cuts short may yet be read
			cell.Color, cell.Look = lab.Pink, lab.Crossed
		default:
			cell.Color, cell.Look = lab.Grey, lab.Faded
		}
		row.Cells = append(row.Cells, cell)
	}
	if w.history.Acked > messages.Shown && len(row.Cells) == messages.Shown { // the count takes the place of one, as in SentRow
		row.Cells, row.Room = row.Cells[1:], row.Room-1
	}
	row.More = w.history.Acked - len(row.Cells)
	return row
}

// worksAt says whether a consumer works on a record.
func (r *consumerNode) worksAt(o *messages.Message) bool {
	return r.busy && r.taken.Partition == o.Partition && r.taken.Records[0].Offset == o.Offset
}

// missed says whether a consumer has gone past a record without reading it.
func (w *cluster) missed(r *consumerNode, o *messages.Message) bool {
	if r.consumer == nil {
		return false
	}
	for _, p := range r.consumer.Positions() {
		if p.Partition == o.Partition && w.topic(p.Topic) == int(o.Topic) {
			return p.Offset > o.Offset
		}
	}
	return false
}
