package kafka

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// pageBytes is how large the pages of sim's cache are.
const pageBytes = 4096

// movesOfASegment is about how often the head moves when a segment is full.
const movesOfASegment = 6

// whyCheck is why the log is not ten times as fast as the table, or why records are gone.
func (r *race) whyCheck(past *lab.Past, name string) lab.Causes {
	w, now := r.w, past.Now()
	if name == "on-disk" {
		stopped := past.Stopped(w.first, 0, now)
		for i := range w.plan.brokers {
			stopped = lab.All(stopped, past.Stopped(w.brokerID(i), 0, now))
		}
		return lab.All(lab.At(0, "records are acknowledged that are only in the page cache", "记录还只在页缓存里就得到了确认").Because(past.Setting("sync"), past.Setting("cache")), stopped)
	}
	inLog, inTable := int64(r.acked(toLog)), int64(r.acked(toTable))
	faults := lab.All(w.apart(past, w.producerID(toLog), 0, now), w.slowDisks(past, 0, now))
	if inLog == 0 || inTable == 0 {
		return lab.At(0, "not both have begun to write yet", "双方还没有都开始写").Because(faults)
	}
	log, table := r.logStats(), w.tableDisks.Member(0).Stats()
	var causes lab.Causes
	brokers := w.plan.brokers
	busy := min(int(r.busy(toLog))*brokers/min(brokers, int(w.plan.settings.Partitions)), 100) // of the disks that have a partition
	cached := w.plan.disk.CacheBytes > 0 && !w.plan.settings.FlushEach
	if cached && log.Throttlings == 0 && log.ReadBytes == 0 {
		busy = 0 // nobody waits for what they do
	}
	if busy >= 95 && log.ReadBytes == 0 { // the disk writes all the time: no fault has kept records from it
		faults = w.slowDisks(past, 0, now)
	}
	mostlySeeks := 2*sim.Time(log.Seeks)*w.plan.disk.Seek > log.Busy
	if 10*int64(log.Seeks) > inLog && busy >= 25 || mostlySeeks && busy >= 50 {
		causes = lab.At(0, "the log's disk has to seek, too: %d times for %d records", "日志的磁盘也得寻道：%[2]d 条记录寻道 %[1]d 次", log.Seeks, inLog)
		if w.plan.settings.Partitions > 1 {
			causes = causes.Because(lab.At(0, "each partition's log has an end of its own", "每个分区的日志各有一个末尾").Because(past.Setting("partitions")))
		}
		if 4*movesOfASegment*r.fullSegments() >= int(log.Seeks) {
			causes = causes.Because(lab.At(0, "a segment is full after few records, and each new one takes several moves", "没写几条，日志段就满了；每换一段，磁头都要移动几次").Because(past.Setting("segment"), past.Setting("size")))
		}
		if w.plan.disk.CacheBytes > 0 {
			atOnce := lab.Or(lab.If(w.plan.settings.FlushEach, past.Setting("sync"), past.Setting("cache")),
				lab.If(w.plan.disk.DirtyBytes < pageBytes, lab.At(0, "not even one page may wait in the cache", "页缓存里连一页也不能暂存").Because(past.Setting("cache"))))
			causes = causes.Because(lab.At(0, "the cache writes the log's last page again and again, and the head goes back for that", "页缓存一再重写日志的最后一页，磁头每次都得退回去").OnlyBecause(atOnce))
		}
		if log.ReadBytes > 0 && w.plan.consumers > 0 { // a broker that restarts reads, too
			causes = causes.Because(lab.At(0, "consumers read from the disk between the writes", "两次写之间，消费者要从磁盘上读").Because(past.Setting("consumers"), past.Setting("cache")))
		}
	}
	if causes == nil && busy >= 50 {
		causes = lab.At(0, "the log waits for its disk, which is busy for %d%% of the time", "日志在等磁盘：磁盘有 %d%% 的时间在忙", busy).
			Because(lab.If(w.plan.settings.FlushEach, past.Setting("sync"), past.Setting("batch")))
	}
	each := table.Busy / sim.Time(inTable)
	far := causes == nil && each >= sim.Millisecond && w.plan.link.Delay+w.plan.link.Jitter > raceDelay // the network slows the log, the disk the table
	if each < sim.Millisecond {
		var eased lab.Causes
		if w.plan.disk.Seek < sim.Millisecond {
			eased = past.Setting("disk")
		}
		if w.plan.disk.CacheBytes > 0 && each < w.plan.disk.Seek { // it spares the table moves
			eased = lab.All(eased, past.Setting("cache"))
		}
		causes = lab.All(causes, lab.At(0, "writing all over costs the table little: its disk works %v for a record", "随机写没让表吃什么亏：每条记录磁盘只忙 %v", each).Because(eased))
	} else if moves := rateOf(1, w.plan.disk.Seek); cached && r.rate(toTable) > moves && r.rate(toLog) >= 10*moves {
		causes = lab.All(causes, lab.At(0, "the table takes more rows than its head can go to: they wait in the page cache", "表收下的行比磁头写得过来的还多：它们先留在页缓存里").Because(past.Setting("cache")))
	}
	if causes = lab.All(lab.At(0, "the log's writing is held up", "日志的写入被耽误了").OnlyBecause(faults), causes); causes == nil || far {
		return lab.All(causes, lab.At(0, "the log waits for the network and its brokers more than for its disk, which has worked %v of %v", "日志等网络和代理比等磁盘多：%[2]v 里磁盘只忙了 %[1]v", log.Busy/sim.Time(brokers), now).
			Because(past.Setting("delay"), lab.If(w.plan.link.Jitter > 0, past.Setting("jitter")), past.Setting("batch")))
	}
	return causes
}

// whyRecord is why a record waits for the table, or is lost there. Others are as in any cluster.
func (r *race) whyRecord(past *lab.Past, number int) lab.Causes {
	w := r.w
	if !r.forTable(number) {
		return w.whyRecord(past, number)
	}
	switch m := &w.history.All[number]; {
	case m.Fate == messages.Waiting:
		return lab.At(m.Sent, "#%d is on its way to the table, or waits for the disk there", "#%d 正在发往表的路上，或在那里等磁盘", number).
			Because(w.hindered(past, number, past.Now()), past.SlowDisk(w.first, m.Sent, past.Now()))
	case r.tableHasLost(number):
		crashes := past.Crashes(w.first, m.Sent, past.Now())
		return lab.All(lab.At(m.Settled, "#%d is acknowledged while it is only in the page cache", "#%d 还只在页缓存里就得到了确认", number).
			Because(past.Setting("sync"), past.Setting("cache")), crashes[:min(len(crashes), 1)])
	case m.Fate == messages.Acked:
		return nil // nobody reads the table: the acknowledgement is the last that happens to it
	}
	return w.whyRecord(past, number)
}

// fullSegments is how many of its segments the log has filled.
func (r *race) fullSegments() (n int) {
	topic := r.w.plan.topics[0]
	for part := range r.w.plan.settings.Partitions {
		if b, _ := r.w.leader(topic, part); b != nil && b.broker.Log(topic, part) != nil {
			n += len(b.broker.Log(topic, part).Segments()) - 1
		}
	}
	return n
}

// whyNode is why a server is at its disk, or is not. That ends by the clock, without an event.
func (r *race) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	switch role, _ := r.w.split(node); {
	case role == roleProducer:
		return lab.At(0, "it keeps as many records under way as it may", "它总让尽可能多的记录在途").Because(past.Setting("batch"))
	case role == roleConsumer:
		return lab.At(0, "reading takes it no time", "它读记录不花时间")
	case r.state(node) == stateIdle:
		return lab.At(0, "its disk has done all that it was given", "交给磁盘的事都做完了")
	}
	return lab.At(0, "its disk has yet to finish what it was given", "交给磁盘的事还没做完").Because(past.SlowDisk(node, past.Now(), past.Now()))
}
