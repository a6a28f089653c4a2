package kafka

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// race measures how fast the same load is written to a log and to a table.
type race struct {
	w      *cluster
	length sim.Time
	batch  int
	began  [2]sim.Time // when each of the producers had its first acknowledgement; 0: not yet
	before [2]int      // the records of that one: they were written before the clock began
	setUp  [2]sim.Time // how long each side's disks had worked by then

	early [2][]sim.Time // when each record of a producer's first window was acknowledged

	want, found []byte // buffers for a row: the check looks at thousands
}

// The two producers, by where they write.
const (
	toLog = iota
	toTable
)

// acked is how many of a producer's records count as written.
func (r *race) acked(producer int) int { return r.w.history.acks[producer] }

// hearsAck starts a producer's clock with its first acknowledgement.
func (r *race) hearsAck(producer int) {
	now := r.w.net.Now()
	if r.acked(producer) == 1 {
		r.began[producer], r.setUp[producer] = now, r.worked(producer)
	}
	if now == r.began[producer] {
		r.before[producer] = min(r.acked(producer), r.batch)
	}
	if r.acked(producer) <= r.w.plan.window {
		r.early[producer] = append(r.early[producer], now)
	}
}

// timed is how many of a producer's records were written since its clock began.
func (r *race) timed(producer int) int { return r.acked(producer) - r.before[producer] }

// rate is how fast a producer gets records written. Batches are acknowledged whole, so
// it holds from one to the next, until that one is overdue.
func (r *race) rate(producer int) rate {
	began := r.began[producer]
	if began == 0 || r.w.net.Now() <= began {
		return 0
	}
	over := func(records int, until sim.Time) rate {
		return rateOf(records, max(until-began, 1))
	}
	counted := min(over(r.timed(producer), r.w.history.lastAck[producer]), over(r.timed(producer)+r.batch-1, r.w.net.Now()))
	// Acknowledgements may come in bursts, and the first burst is counted without its time.
	// Up to a twentieth is let pass: the two measures differ that much by chance.
	if most := r.windowRate(producer); counted > most+most/20 {
		return most
	}
	return counted
}

// windowRate is a producer's rate over whole windows of records, up to its latest acknowledgement.
// Before there is one, it is the most that the link allows: a window each round trip.
func (r *race) windowRate(producer int) rate {
	p, latest := &r.w.plan, r.acked(producer)-1
	if latest < p.window {
		return rateOf(p.window, max(2*p.link.Delay, 1))
	}
	from := latest % p.window
	return rateOf(latest-from, max(r.w.history.lastAck[producer]-r.early[producer][from], 1))
}

// over says that both have written for long enough, and nobody is down.
func (r *race) over() bool {
	began := max(r.began[toLog], r.began[toTable])
	if r.batch > 1 && min(r.timed(toLog), r.timed(toTable)) == 0 { // one batch may take longer than the race
		return false
	}
	return r.began[toLog] > 0 && r.began[toTable] > 0 && r.w.net.Now() >= began+r.length && r.w.allLed()
}

func (r *race) world() *lab.World {
	w := r.w
	w.net.Finished, w.race = r.over, r
	world := w.world(r.checkTenTimes(), r.checkOnDisk())
	tableDisk := w.tableDisks.Member(0)
	world.Curves = []lab.Curve{
		{ID: "log", Label: lab.Text{En: "records in the log", Zh: "日志里的记录"}, Color: lab.Orange, Measure: func() int64 { return int64(r.acked(toLog)) }},
		{ID: "table", Label: lab.Text{En: "records in the table", Zh: "表里的记录"}, Color: lab.Pink, Measure: func() int64 { return int64(r.acked(toTable)) }},
		{ID: "log-moves", Label: lab.Text{En: "moves of the log's head", Zh: "日志一方磁头移动"}, Color: lab.Blue, Measure: func() int64 { return int64(r.logStats().Seeks) }},
		{ID: "table-moves", Label: lab.Text{En: "moves of the table's head", Zh: "表一方磁头移动"}, Color: lab.Yellow, Measure: func() int64 { return int64(tableDisk.Begun().Seeks) }},
	}
	round := 2*w.plan.link.Delay + 100
	world.CurveMax = int64(w.plan.window) * int64(r.length/round)
	world.Metrics, world.State, world.Trace = r.metrics, r.state, r.trace
	world.Why.Check, world.Why.Node, world.Why.Message = r.whyCheck, r.whyNode, r.whyRecord
	return world
}

// logStats is what the disks of all brokers have done.
func (r *race) logStats() (all sim.DiskStats) {
	for i := range r.w.plan.brokers {
		s := r.w.disks.Member(i).Begun()
		all.Seeks += s.Seeks
		all.Busy += s.Busy
		all.WriteBytes += s.WriteBytes
		all.ReadBytes += s.ReadBytes
		all.CachedReads += s.CachedReads
		all.Throttlings += s.Throttlings
	}
	return all
}

// state is what a node is doing.
func (r *race) state(node sim.NodeID) uint8 {
	w := r.w
	role, i := w.split(node)
	var busy bool
	switch role {
	case roleTable:
		busy = w.tableDisks.Member(i).BusyUntil() > w.net.Now()
	case roleBroker:
		busy = w.disks.Member(i).BusyUntil() > w.net.Now()
	case roleProducer:
		s := w.producers.Member(i)
		busy = s != nil && s.producer != nil && s.producer.Pending() > 0
	}
	if busy {
		return stateBusy
	}
	return stateIdle
}

// checkTenTimes: the log is ten times as fast as the table, at least.
func (r *race) checkTenTimes() lab.Check {
	return lab.Check{Name: "ten-times", Kind: lab.Finally,
		Claim: lab.Text{En: "The log takes ten times as many records a second as the table, or more.", Zh: "日志每秒写入的记录，至少是表的十倍。"},
		Holds: func() bool { return r.rate(toLog) > 0 && r.rate(toLog) >= 10*r.rate(toTable) },
		Detail: func() lab.Text {
			return lab.Say("records a second: the log takes %v, the table %v", "日志每秒写入 %v 条，表每秒写入 %v 条", r.rate(toLog), r.rate(toTable))
		}}
}

// checkOnDisk: what was acknowledged is there.
func (r *race) checkOnDisk() lab.Check {
	return lab.Check{Name: "on-disk", Kind: lab.Finally,
		Claim: lab.Text{En: "Every record that was acknowledged is in the log, or in the table.", Zh: "凡是确认过的记录，都还在日志里或表里。"},
		Holds: func() bool { inLog, inTable := r.lost(); return inLog+inTable == 0 },
		Detail: func() lab.Text {
			inLog, inTable := r.lost()
			return lab.Say("acknowledged records that are lost: %d of the log, %d of the table", "确认过的记录，日志丢了 %d 条，表丢了 %d 条", lab.Count(inLog), lab.Count(inTable))
		}}
}

// lost counts what was acknowledged and is not there. What a later record of
// the same row has replaced is not lost.
func (r *race) lost() (inLog, inTable int) {
	w := r.w
	for part := range w.plan.settings.Partitions {
		inLog += r.lostIn(part)
	}
	t := w.tables.Member(0)
	if t == nil || t.table == nil {
		return inLog, 0
	}
	latest := make([]int32, tableBytes/w.plan.size) // number+1 of the record that should be in a row
	var value []byte
	for i := range w.history.All {
		if r.forTable(i) && w.history.All[i].Fate == messages.Acked {
			value = w.history.Value(value[:0], i)
			row, _ := t.table.Row(value)
			latest[row] = int32(i) + 1
		}
	}
	for _, number := range latest {
		if number > 0 && r.tableHasLost(int(number)-1) {
			inTable++
		}
	}
	return inLog, inTable
}

// lostIn counts the lost records of one of the log's partitions. Of a broker that is down it
// asks the disk, as it does of the table.
func (r *race) lostIn(part int32) int {
	w, topic := r.w, r.w.plan.topics[0]
	for i := range w.plan.brokers {
		if b := w.brokers.Member(i); b != nil && b.broker != nil && w.down(b.keeper()) {
			b = b.keeper()
			if p, ok := b.broker.Partition(topic, part); ok {
				return len(w.lacking(b, &p, w.ackedOf(partitionID{0, part})))
			}
		}
	}
	s := &survey{}
	w.surveyPartition(s, 0, topic, part)
	return s.lost
}
