package kafka

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (r *race) metrics() []lab.Metric {
	w := r.w
	l, t := r.logStats(), w.tableDisks.Member(0).Begun()
	fullest := int64(0)
	for i := range w.plan.brokers {
		fullest = max(fullest, w.disks.Member(i).Bytes())
	}
	empty := int64(tableBytes / w.plan.size * w.plan.size) // the table was made before the race
	return []lab.Metric{
		{Name: "log_rate", Label: lab.Text{En: "log: records a second", Zh: "日志：每秒记录数"}, Value: lab.Per(r.rate(toLog), oneASecond)},
		{Name: "table_rate", Label: lab.Text{En: "table: records a second", Zh: "表：每秒记录数"}, Value: lab.Per(r.rate(toTable), oneASecond)},
		{Name: "ratio", Label: lab.Text{En: "the log is so many times as fast", Zh: "日志的速度是表的几倍"}, Value: float64(r.rate(toLog)) / lab.Measured(r.rate(toTable))},
		{Name: "log_moves", Label: lab.Text{En: "log: moves of the head", Zh: "日志：磁头移动次数"}, Value: float64(l.Seeks)},
		{Name: "table_moves", Label: lab.Text{En: "table: moves of the head", Zh: "表：磁头移动次数"}, Value: float64(t.Seeks)},
		{Name: "log_busy", Label: lab.Text{En: "log: disk busy", Zh: "日志：磁盘忙碌"}, Value: r.busy(toLog), Unit: "%"},
		{Name: "table_busy", Label: lab.Text{En: "table: disk busy", Zh: "表：磁盘忙碌"}, Value: r.busy(toTable), Unit: "%"},
		{Name: "log_bytes", Label: lab.Text{En: "log: written to the disk", Zh: "日志：写到盘上"}, Value: float64(l.WriteBytes), Unit: "bytes"},
		{Name: "table_bytes", Label: lab.Text{En: "table: written to the disk", Zh: "表：写到盘上"}, Value: float64(max(t.WriteBytes-empty, 0)), Unit: "bytes"},
		{Name: "fullest", Label: lab.Text{En: "log: on the fullest disk", Zh: "日志：最满的磁盘上"}, Value: float64(fullest), Unit: "bytes"},
		{Name: "log_read", Label: lab.Text{En: "log: read from the disk", Zh: "日志：从盘上读"}, Value: float64(l.ReadBytes), Unit: "bytes"},
		{Name: "cached", Label: lab.Text{En: "log: pages read from memory", Zh: "日志：从内存读的页"}, Value: float64(l.CachedReads)},
		{Name: "read", Label: lab.Text{En: "records read by consumers", Zh: "消费者读到的记录"}, Value: float64(w.history.Reads)},
	}
}

// busy is for how many percent of the time a side's disks have worked, since its rate is counted.
func (r *race) busy(producer int) float64 {
	began := r.began[producer]
	if began == 0 {
		return 0
	}
	return 100 * min(float64(max(r.worked(producer)-r.setUp[producer], 0))/float64(max(r.w.net.Now()-began, 1)), 1)
}

// worked is how long a side's disks have worked so far, on average: without what they have yet to do.
func (r *race) worked(producer int) (all sim.Time) {
	disks, count := r.w.disks, r.w.plan.brokers
	if r.w.writesTable(producer) {
		disks, count = r.w.tableDisks, 1
	}
	for i := range count {
		all += disks.Member(i).Begun().Busy
	}
	return all / sim.Time(count)
}
