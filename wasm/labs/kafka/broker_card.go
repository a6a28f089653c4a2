package kafka

import (
	"fmt"
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

// What the card of one of several brokers shows.

// replicaRows show which part a broker has in each partition, which replicas it
// takes to be in sync, and the end of its log.
func replicaRows(w *cluster, b *brokerNode) (rows []lab.Row) {
	topic := w.plan.topics[0]
	sample := "★ ISR"
	for range w.replicas() {
		sample += " 0"
	}
	own, others := b.placed(maxShownParts)
	for _, part := range w.shownParts(own, len(others) > 0) {
		line, log := lab.Row{Label: partName(part), Form: lab.Gauge}, lab.Row{Form: lab.Tail}
		switch p, ok := b.broker.Partition(topic, part); {
		case ok:
			line, log = w.partRow(b, &p), w.replicaRow(b, &p, replicaCells, true)
			log.Label = lab.Text{}
		case part < 0:
			line.Label = lab.Plain("–")
		case b.unfenced:
			line.Cells = []lab.Cell{{Text: lab.Text{En: "not here", Zh: "不在这里"}}}
		default:
			line.Cells = []lab.Cell{{Text: lab.Text{En: "not known", Zh: "还不知道"}, Look: lab.Faded}}
		}
		line.Sample, log.Room, log.Sample = lab.Plain(sample), replicaCells+1, lab.Plain("00")
		rows = append(rows, line, log)
	}
	return append(append(rows, w.otherRows(b, others)...), w.controllerRow(w.lives[b.member]), w.deviceLine(b))
}

// placed splits a broker's partitions for a card with so many places: those that have
// one each, and the others, which share the last.
func (b *brokerNode) placed(places int) (own, others []broker.PartitionState) {
	for _, p := range b.broker.Partitions() {
		if !internal(p.Topic) {
			own = append(own, p)
		}
	}
	if len(own) <= places {
		return own, nil
	}
	return own[:places-1], own[places-1:]
}

// otherRows name the partitions for whose logs a card has no room.
func (w *cluster) otherRows(b *brokerNode, others []broker.PartitionState) []lab.Row {
	if len(others) == 0 {
		return nil
	}
	count := lab.Row{Label: lab.Text{En: "others", Zh: "其他分区"}, Form: lab.Gauge, Cells: []lab.Cell{{Text: lab.Plain(fmt.Sprint(len(others)))}}}
	names := lab.Row{Form: lab.Tail, Sample: lab.Plain("★ P00")}
	for i := range others {
		names.Cells = append(names.Cells, lab.Cell{Text: w.partText(b, &others[i]), Color: lab.Grey})
	}
	return []lab.Row{count, names}
}

// shownParts are the partitions that have a place each on a broker's card: all of them
// if they are few, else its own. -1 keeps the place of one that is still to come.
func (w *cluster) shownParts(own []broker.PartitionState, full bool) (parts []int32) {
	all := int(w.plan.settings.Partitions)
	if all <= maxShownParts {
		for part := range all {
			parts = append(parts, int32(part))
		}
		return parts
	}
	for _, p := range own {
		parts = append(parts, p.Part)
	}
	for !full && len(parts) < min(maxShownParts, all*w.replicas()/w.plan.brokers) {
		parts = append(parts, -1)
	}
	return parts
}

// partRow says in a line which part a broker has in a partition, and which
// replicas it takes to be in sync.
func (w *cluster) partRow(b *brokerNode, p *broker.PartitionState) lab.Row {
	row := lab.Row{Label: w.partText(b, p), Form: lab.Gauge}
	cell := lab.Cell{Text: lab.Plain("ISR " + list(p.InSync))}
	switch lost := p.End - b.end(p); {
	case lost > 0:
		cell = lab.Cell{Text: lab.Say("%d lost from memory", "内存里丢了 %d 条", lost), Color: lab.Pink, Look: lab.Lit}
	case w.down(b):
		cell.Text = lab.Text{En: "on its disk", Zh: "磁盘上的"}
	case p.Leads && len(p.InSync) < w.minInsync() && w.plan.produce.Acks == client.AcksAll:
		// It refuses records until more are.
		cell = lab.Cell{Text: lab.Say("refuses: ISR %d of %d", "拒收：同步 %d / 要求 %d", len(p.InSync), w.minInsync()), Color: lab.Pink, Look: lab.Lit}
	}
	row.Cells = []lab.Cell{cell}
	return row
}

// partName is short: on a phone three brokers stand side by side.
func partName(part int32) lab.Text { return lab.Plain("P" + itoa(part)) }

// partText is the part that a broker has in a partition.
func (w *cluster) partText(b *brokerNode, p *broker.PartitionState) lab.Text {
	switch name := partName(p.Part); {
	case w.down(b):
		return name
	case p.Leads:
		return lab.Plain("★ " + name.En)
	case !slices.Contains(p.InSync, int32(b.member)):
		return lab.Say("%s lags", "%s 落后", name.En)
	default:
		return name
	}
}

// logRows show the end of each partition's log, faded what all have read, and
// the files it lies in.
func logRows(w *cluster, b *brokerNode) []lab.Row {
	var rows []lab.Row
	own, others := b.placed(lab.MaxCardRows / 2)
	for _, p := range own {
		rows = append(rows, w.replicaRow(b, &p, stripCells, false), w.segmentRow(b, &p))
	}
	// A place for each that is to come.
	for most := (int(w.plan.settings.Partitions) + w.plan.brokers - 1) / w.plan.brokers; len(others) == 0 && len(rows) < min(2*most, lab.MaxCardRows-1); {
		rows = append(rows, lab.Row{Label: lab.Text{En: "no partition here", Zh: "这里没有分区"}, Form: lab.Tail}, lab.Row{Form: lab.Tail})
	}
	for i := range rows {
		if rows[i].Room = stripCells; i%2 == 1 {
			rows[i].Room = 3
		}
		rows[i].Sample = lab.Plain("00")
	}
	return append(rows, w.otherRows(b, others)...)
}

// maxShownParts is how many places for partitions the card of a replica's broker has.
const maxShownParts = 5

// list is brokers by their numbers.
func list(brokers []int32) string {
	sorted, text := slices.Sorted(slices.Values(brokers)), ""
	for i, b := range sorted {
		if i > 0 {
			text += " "
		}
		text += itoa(b)
	}
	return text
}

// controllerRow says who the active controller is, as far as the broker knows.
func (w *cluster) controllerRow(b *brokerNode) lab.Row {
	row := lab.Row{Label: lab.Text{En: "controller", Zh: "控制器"}, Form: lab.Gauge, Sample: lab.Text{En: "no. 0", Zh: "0 号"}}
	if w.down(b) {
		return row
	}
	cell := lab.Cell{Text: lab.Text{En: "?", Zh: "未知"}, Look: lab.Faded, Color: lab.Pink}
	switch controller, _ := b.broker.Controller(); {
	case controller == int32(b.member):
		cell = lab.Cell{Text: lab.Text{En: "me", Zh: "就是它"}, Color: lab.Orange, Look: lab.Lit}
	case controller >= 0:
		cell = lab.Cell{Text: lab.Say("no. %d", "%d 号", controller)}
	}
	row.Cells = []lab.Cell{cell}
	return row
}

// deviceLine is deviceRow in a line.
func (w *cluster) deviceLine(b *brokerNode) lab.Row {
	row := w.deviceRow(w.disks.Member(b.member))
	row.Label, row.Form, row.More = lab.Text{En: "disk", Zh: "磁盘"}, lab.Gauge, 0
	row.Cells[0].Value, row.Cells[0].Max, row.Room = 0, 0, 0
	return row
}

// lastRecords are the last of a replica's log. Where it is compacted they lie
// far apart.
func (w *cluster) lastRecords(b *brokerNode, p *broker.PartitionState) (last []logRecord, before int) {
	if w.compacts() {
		from := b.end(p) - maxApart
		return b.window(p, from, maxApart), max(0, int(from-p.Start))
	}
	last = b.tail(p)
	return last, int(b.end(p)-p.Start) - len(last)
}

// maxApart is how far from its end a compacted log is looked at.
const maxApart = 100

// replicaCells is how many records of a replica a card shows.
const replicaCells = 5

// replicaRow is the end of a replica's log, record by record, in the colours of
// their keys: hatched what lies beyond the high watermark, faded what all have
// read, crossed what the partition's leader does not have. marked says to show
// the high watermark.
func (w *cluster) replicaRow(b *brokerNode, p *broker.PartitionState, most int, marked bool) lab.Row {
	row := lab.Row{Label: lab.Say("partition %d", "分区 %d", p.Part), Form: lab.Tail}
	switch {
	case w.down(b):
		row.Label = lab.Say("partition %d, on its disk", "分区 %d，磁盘上的", p.Part)
	case p.Leads:
		row.Label = lab.Say("partition %d ★", "分区 %d ★", p.Part)
	}
	tail, before := w.lastRecords(b, p)
	hidden := max(0, len(tail)-most)
	row.More, tail = before+hidden, tail[hidden:]
	gone := w.cutOff(b, p, tail)
	due := marked && !w.down(b)
	mark := func() {
		if due {
			row.Cells = append(row.Cells, lab.Cell{Text: lab.Plain("HW")})
			due = false
		}
	}
	for i, r := range tail {
		cell := lab.Cell{Text: lab.Plain(fmt.Sprint(r.offset)), Color: lab.Grey}
		if r.number >= 0 {
			o := &w.history.All[r.number]
			cell.Value, cell.Max = int64(r.number), -1 // a click tells its story
			if cell.Color = messages.KeyColor(o.Key); !marked && w.history.Missing(o) == 0 {
				cell.Look = lab.Faded
			}
		}
		if r.offset >= p.HighWatermark && !w.down(b) {
			mark()
			cell.Look = lab.Hatched
		}
		if gone[i] {
			cell.Look = lab.Crossed
		}
		row.Cells = append(row.Cells, cell)
	}
	if len(row.Cells) > 0 {
		mark()
	}
	return row
}
