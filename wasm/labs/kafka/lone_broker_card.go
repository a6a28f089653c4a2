package kafka

import (
	"fmt"
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/group"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

// What the card of a lone broker shows in place of its replicas.

// stripCells is how many records of a partition a card shows; lookBack is how
// many before them it looks at for each producer, to know a record that comes twice.
const (
	stripCells = 8
	lookBack   = 40
)

// partitionRows makes a strip of each partition's records: so many, from an
// offset on.
func (w *cluster) partitionRows(b *brokerNode, form lab.RowForm, most int64, from func(p *broker.PartitionState) int64, cell func(p *broker.PartitionState, r *logRecord) lab.Cell) (rows []lab.Row) {
	for part := range min(w.plan.settings.Partitions, maxStrips) {
		row := lab.Row{Label: lab.Say("partition %d", "分区 %d", part), Form: form, Room: int(most), Sample: messages.Sample}
		p, ok := b.broker.Partition(w.plan.topics[0], part)
		if !ok { // not made yet; its row is there all the same, so that nothing jumps
			rows = append(rows, row)
			continue
		}
		p.End = b.end(&p)
		start := max(from(&p), p.Start)
		before := lookBack * int64(max(w.plan.producers, 1))
		all := b.window(&p, start-before, most+before)
		for i := range all {
			// What lies before the strip is looked at all the same: see sequenceRows.
			if c := cell(&p, &all[i]); all[i].offset >= start && all[i].offset < start+most {
				row.Cells = append(row.Cells, c)
			}
		}
		if row.More = int(start - p.Start); form == lab.Strip {
			row.More = int(max(0, p.End-start-most))
		}
		rows = append(rows, row)
	}
	return rows
}

// maxStrips is how many partitions a card shows: the rest of the rows is for
// what is known of them.
const maxStrips = lab.MaxCardRows - 3

// lastOf begins a strip of so many records so that it ends where the log does.
func lastOf(most int64) func(p *broker.PartitionState) int64 {
	return func(p *broker.PartitionState) int64 { return p.End - most }
}

// recordCell is a record by its number.
func recordCell(r *logRecord) lab.Cell {
	return messages.Cell(r.number, lab.Grey, lab.Usual)
}

// queueRows show partitions as queues: what waits, is being worked on, is
// done, and is acknowledged.
func queueRows(w *cluster, b *brokerNode) []lab.Row {
	name := w.plan.group(0)
	committed := func(p *broker.PartitionState) int64 { return b.broker.Committed(name, p.Topic, p.Part) }
	rows := w.partitionRows(b, lab.Strip, stripCells,
		func(p *broker.PartitionState) int64 { return committed(p) - 2 }, // the head of the queue, with two that have left it
		func(p *broker.PartitionState, r *logRecord) lab.Cell {
			cell := recordCell(r)
			if r.number < 0 {
				return cell
			}
			o := &w.history.All[r.number]
			done := o.ReadBy[0] > 0
			switch {
			case w.workedOn(p.Topic, p.Part, r.offset):
				cell.Color, cell.Look = lab.Orange, lab.Lit
			case done && r.offset < committed(p):
				cell.Color, cell.Look = lab.Blue, lab.Faded
			case done:
				cell.Color, cell.Look = lab.Blue, lab.Hatched
			case r.offset < committed(p):
				cell.Color, cell.Look = lab.Pink, lab.Crossed
			}
			if o.Again && cell.Color == lab.Blue {
				cell.Color = lab.Pink
			}
			return cell
		})
	return append(rows, w.skippedRow(b))
}

// skippedRow shows the records that nobody will ever work on: their offsets are
// committed, and who was to work on them is dead.
func (w *cluster) skippedRow(b *brokerNode) lab.Row {
	h := &w.history
	var skipped []int
	for number := h.Recent(); number < len(h.All); number++ {
		if w.neverDone(b, &h.All[number]) {
			skipped = append(skipped, number)
		}
	}
	return messages.CrossedRow(lab.Text{En: "committed, never done", Zh: "提交了却没处理"}, skipped)
}

// neverDone says whether a record's offset is committed, though nobody has worked on it or does now.
func (w *cluster) neverDone(b *brokerNode, o *messages.Message) bool {
	topic := w.plan.topics[o.Topic]
	return o.Fate == messages.Acked && o.ReadBy[0] == 0 && o.Offset >= 0 &&
		o.Offset < b.broker.Committed(w.plan.group(0), topic, o.Partition) && !w.workedOn(topic, o.Partition, o.Offset)
}

// workedOn says whether a consumer works on a record.
func (w *cluster) workedOn(topic string, part int32, offset int64) bool {
	for i := range w.plan.consumers {
		if r := w.consumers.Member(i); r != nil && w.net.Up(w.consumerID(i)) && r.busy && r.taken.Topic == topic && r.taken.Partition == part && r.taken.Records[0].Offset == offset {
			return true
		}
	}
	return false
}

// topicRows show one log for all subscribers, and the places that are kept
// for those that are durable.
func topicRows(w *cluster, b *brokerNode) []lab.Row {
	rows := w.partitionRows(b, lab.Tail, stripCells, lastOf(stripCells), func(_ *broker.PartitionState, r *logRecord) lab.Cell {
		cell := recordCell(r)
		if r.number >= 0 && w.history.Missing(&w.history.All[r.number]) == 0 {
			cell.Look = lab.Faded // nobody is left who has not read it
		}
		return cell
	})
	places := lab.Row{Label: lab.Text{En: "place kept for", Zh: "替谁记着位置"}, Form: lab.Table, Sample: lab.Text{En: "not kept", Zh: "不记"}}
	for i := range w.plan.consumers {
		key := lab.Cell{Text: lab.Plain(w.net.Name(w.consumerID(i)))}
		value := lab.Cell{Text: lab.Plain("–")}
		if name := w.plan.group(i); name == "" {
			key.Look, value.Text = lab.Faded, lab.Text{En: "not kept", Zh: "不记"}
		} else if at := w.committedSum(b, name); at > 0 {
			value.Text = lab.Plain(fmt.Sprint(at))
		}
		places.Cells = append(places.Cells, key, value)
	}
	return append(rows, places)
}

// committedSum is how many records of all partitions a group has behind it.
func (w *cluster) committedSum(b *brokerNode, name string) (sum int64) {
	for _, topic := range w.plan.topics {
		for part := range w.plan.settings.Partitions {
			sum += max(0, b.broker.Committed(name, topic, part))
		}
	}
	return sum
}

// groupRows show the coordinator's group: its state, who owns what, and how
// far each partition's offset is committed.
func groupRows(w *cluster, b *brokerNode) []lab.Row {
	name, topic := w.plan.group(0), w.plan.topics[0]
	state := lab.Row{Label: lab.Say("group %s", "消费者组 %s", name), Form: lab.Table, Sample: lab.Text{En: "being shared out", Zh: "重新加入"}}
	owners := lab.Row{Label: lab.Text{En: "partitions of", Zh: "谁拥有哪些分区"}, Form: lab.Table, Sample: lab.Text{En: "has joined", Zh: "等待分配"}}
	looks := b.broker.Groups()
	at := slices.IndexFunc(looks, func(g group.Look) bool { return g.ID == name })
	var g group.Look
	if at >= 0 {
		g = looks[at]
	}
	look, text := lab.Hatched, lab.Text{En: "rebalance", Zh: "重平衡"}
	switch g.State {
	case group.Empty, group.Dead:
		look, text = lab.Faded, lab.Text{En: "empty", Zh: "空"}
	case group.PreparingRebalance:
		text = lab.Text{En: "all join anew", Zh: "重新加入"}
	case group.CompletingRebalance:
		text = lab.Text{En: "being shared out", Zh: "正在分配"}
	case group.Stable:
		look, text = lab.Usual, lab.Text{En: "stable", Zh: "稳定"}
	}
	state.Cells = []lab.Cell{{Text: lab.Text{En: "state", Zh: "状态"}, Look: look}, {Text: text},
		{Text: lab.Text{En: "generation", Zh: "代次"}}, {Text: lab.Plain(fmt.Sprint(g.Generation))}}
	for i := range w.plan.consumers {
		key := lab.Cell{Text: lab.Plain(w.net.Name(w.consumerID(i))), Look: lab.Faded}
		value := lab.Cell{Text: lab.Plain("–")}
		for k := range g.Members {
			if m := &g.Members[k]; m.ClientID == clientID(i) {
				key.Look, value.Text = memberText(m, g.State, topic)
			}
		}
		owners.Cells = append(owners.Cells, key, value)
	}
	committed := lab.Row{Label: lab.Text{En: "committed, log end", Zh: "已提交、日志末端"}, Form: lab.Table, Room: 2 * int(w.plan.settings.Partitions), Sample: lab.Plain("00, 00")}
	for _, p := range b.broker.Partitions() {
		if p.Topic == topic {
			committed.Cells = append(committed.Cells, lab.Cell{Text: lab.Plain(itoa(p.Part))},
				lab.Cell{Text: lab.Plain(fmt.Sprintf("%d, %d", max(0, b.broker.Committed(name, topic, p.Part)), b.end(&p)))})
		}
	}
	if w.down(b) { // a coordinator has its groups in its memory; offsets are in a log
		state.Cells, owners.Cells = nil, nil
	}
	return []lab.Row{state, owners, committed, w.skippedRow(b)}
}

// memberText says what a member of a group has, or what it waits for.
func memberText(m *group.MemberLook, state group.State, topic string) (lab.Look, lab.Text) {
	switch {
	case m.Joining:
		return lab.Hatched, lab.Text{En: "has joined", Zh: "已加入"}
	case m.Syncing:
		return lab.Hatched, lab.Text{En: "waits", Zh: "等待分配"}
	}
	parts := m.Partitions(topic)
	switch {
	case len(parts) == 0 && state != group.Stable:
		return lab.Faded, lab.Text{En: "not yet", Zh: "还没来"}
	case len(parts) == 0:
		return lab.Faded, lab.Text{En: "idle", Zh: "空闲"}
	}
	text := ""
	for _, p := range parts {
		text += " " + itoa(p)
	}
	if state != group.Stable { // it has not heard yet that this is over
		return lab.Faded, lab.Plain(text[1:])
	}
	return lab.Usual, lab.Plain(text[1:])
}

// sequenceRows show the logs with what was written twice, is not decided, or
// was taken back; and which numbers the broker expects of producers.
func sequenceRows(w *cluster, b *brokerNode) []lab.Row {
	known := lab.Row{Label: lab.Text{En: "last sequence of", Zh: "生产者的最后序号"}, Form: lab.Table, Room: 2 * min(w.plan.producers*int(w.plan.settings.Partitions), 4), Sample: lab.Plain("00")}
	for _, p := range b.broker.Partitions() {
		log := b.broker.Log(p.Topic, p.Part)
		if internal(p.Topic) || log == nil {
			continue
		}
		for _, producer := range log.Producers() {
			key := fmt.Sprintf("ID %d", producer.ID)
			if w.plan.settings.Partitions > 1 {
				key = fmt.Sprintf("%d: %s", p.Part, key)
			}
			last := place(int64(producer.LastSequence))
			if b.end(&p) < p.End { // a crash took the log's end: the next life reads the numbers from the rest
				last = "?"
			}
			if len(known.Cells) < lab.MaxCardCells-1 {
				known.Cells = append(known.Cells, lab.Cell{Text: lab.Plain(key)}, lab.Cell{Text: lab.Plain(last)})
			} else {
				known.More += 2
			}
		}
	}
	first := map[int]int64{} // where a record was seen first; only looked up
	rows := w.partitionRows(b, lab.Tail, shown, lastOf(shown), func(p *broker.PartitionState, r *logRecord) lab.Cell {
		cell := recordCell(r)
		switch r.marker {
		case commitMarker:
			return lab.Cell{Text: lab.Plain("✓"), Color: lab.Blue}
		case abortMarker:
			return lab.Cell{Text: lab.Plain("✗"), Color: lab.Pink}
		}
		cell.Color = lab.Blue
		at, seen := first[r.number]
		switch {
		case r.number >= 0 && seen && at != r.offset:
			cell.Color, cell.Look = lab.Pink, lab.Lit
		case w.takenBack(b, p, r):
			cell.Color, cell.Look = lab.Pink, lab.Crossed
		case r.offset >= p.LastStable:
			cell.Color, cell.Look = lab.Orange, lab.Hatched
		}
		if !seen {
			first[r.number] = r.offset
		}
		return cell
	})
	again := lab.Row{Label: lab.Text{En: "came again, not written", Zh: "重复送来，没有再写"}, Form: lab.Gauge, Cells: []lab.Cell{{Text: lab.Plain(fmt.Sprint(w.history.repeated))}}}
	return append(rows, known, again)
}

// takenBack says whether a record is part of a transaction that was aborted.
func (w *cluster) takenBack(b *brokerNode, p *broker.PartitionState, r *logRecord) bool {
	log := b.broker.Log(p.Topic, p.Part)
	if log == nil || w.plan.txn == 0 {
		return false
	}
	for _, a := range log.Aborted(r.offset, r.offset+1) {
		if a.Producer == r.producer && a.First <= r.offset && r.offset <= a.Last {
			return true
		}
	}
	return false
}
