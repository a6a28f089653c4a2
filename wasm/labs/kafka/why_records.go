package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/protocols/kafka/client/partition"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Why a record is lost, is there twice, or has not come further on its way into the logs.

// whyRecord is why a record has its fate.
func (w *cluster) whyRecord(past *lab.Past, number int) lab.Causes {
	if number < 0 || number >= len(w.history.All) {
		return nil
	}
	m, writes := &w.history.All[number], w.writesOf(number)
	if m.Fate == messages.Aborted {
		return w.whyAborted(past, number)
	}
	if m.Fate == messages.Failed && m.Done == 0 {
		return w.whyGivenUp(past, number)
	}
	if writes == nil {
		return w.whyUnwritten(past, number)
	}
	writes = w.writesThatCount(number)
	first, at := writes[0], writes[len(writes)-1]
	if lost := lab.If(!w.holds(at), w.whyLost(past, at)); lost != nil && m.Fate != messages.Waiting {
		acked := w.whyAcked(past, number)
		if acked != nil && w.plan.produce.Acks != client.AcksAll {
			acked = lab.Or(w.ackedAnyway(past, at), acked)
		}
		return lab.All(lost, lab.At(m.Settled, "its producer does not send #%d again: it counts as written", "生产者认为 #%d 已经写好，不会重发", number).OnlyBecause(acked))
	} else if lost != nil {
		return lab.At(0, "its producer has to send #%d again, to the new leader", "生产者要把 #%d 重发给新的主副本", number).Because(lost)
	}
	switch kept := slices.DeleteFunc(writes, func(at write) bool { return w.whyLost(past, at) != nil }); {
	case len(kept) > 1:
		at = kept[1]
		return lab.At(w.instant(past, at), "#%d is written a second time, at offset %d", "#%d 又写了一次，在偏移量 %d", number, at.offset).
			Because(w.sentAgain(past, at), lab.At(0, "the broker cannot tell that it has it already", "代理看不出自己已经有它了").Because(past.Setting("idempotent"), past.Setting("acks")))
	case m.Again:
		read := w.ofRecord(number, noteRead) // the last to read it may be of another group
		return w.whyAgain(past, past.Last(nil, func(e *sim.Event) bool { return read(e) && w.readBefore(past, e) != nil }))
	case slices.Max(m.ReadBy[:]) > 1 && w.whyLost(past, first) != nil:
		return lab.At(w.instant(past, at), "#%d is read and then lost before its producer has the acknowledgement, so it is sent again", "#%d 被读过之后丢了，那时生产者还没收到确认，于是重发了它", number).Because(w.whyLost(past, first))
	case m.Fate == messages.Waiting && m.Done == 0:
		return w.whyUnacked(past, at)
	}
	for group := range w.history.Groups {
		if m.ReadBy[group] == 0 && w.skipped(m).En != "" { // its fate names this group, though others may be behind
			if never := w.whyNever(past, at, group); never != nil {
				return never
			}
		}
	}
	for group := range w.history.Groups {
		if m.ReadBy[group] == 0 {
			return w.whyUnread(past, at, group)
		}
	}
	return past.Event(past.Last(nil, w.ofRecord(number, noteRead)))
}

// ofRecord is the test for anybody's notes about a record.
func (w *cluster) ofRecord(number int, codes ...uint16) func(*sim.Event) bool {
	is := w.noted(sim.Nobody, codes...)
	return func(e *sim.Event) bool { return is(e) && int(e.Value>>32) == number }
}

// instant is when a record was written; 0 if that is not known.
func (w *cluster) instant(past *lab.Past, at write) sim.Time {
	if note := past.Find(at.note); note != nil {
		return note.At
	}
	return 0
}

// whyRecordNote is why a client says something of a record.
func (w *cluster) whyRecordNote(past *lab.Past, e *sim.Event) lab.Causes {
	number, partition, offset := unpack(e.Value)
	switch e.Code {
	case noteSent:
		if past.Step(e).Kind == sim.KindOrder {
			return nil
		}
		return lab.At(e.At, "its program writes one record after the other", "它的程序一条接一条地写记录").Because(past.Setting("every"))
	case noteAcked:
		return w.whyAcked(past, number)
	case noteFailed:
		return w.whyGivenUp(past, number)
	}
	if again := w.whyAgain(past, e); again != nil {
		return again
	}
	if begins := past.Last(e, w.ofRecord(number, noteTaken)); e.Code == noteRead && begins != nil && begins.Node == e.Node {
		return past.Event(begins)
	}
	for _, at := range slices.Backward(w.writesThatCount(number)) {
		if note := past.Find(at.note); note != nil && at.partition == partition && at.offset == offset && note.ID < e.ID {
			return lab.At(e.At, "#%d is the next record of a partition that it reads", "在它读的分区里，下一条就是 #%d", number).Because(w.wrote(past, at))
		}
	}
	return nil
}

// wrote says that a leader has written a record, and who had sent it.
func (w *cluster) wrote(past *lab.Past, at write) lab.Causes {
	note := past.Find(at.note)
	if note == nil {
		return nil
	}
	return lab.At(note.At, "%s writes #%d into partition %s", "%s 把 #%d 写进分区 %s", w.net.Name(note.Node), at.number, w.where(at.topic, at.partition)).
		Because(past.Told(past.Last(note, w.ofRecord(at.number, noteSent))))
}

// whyAcked is why a producer takes a record for written; nil if it does not.
func (w *cluster) whyAcked(past *lab.Past, number int) lab.Causes {
	m := &w.history.All[number]
	if m.Fate != messages.Acked && m.Fate != messages.Aborted {
		return nil
	}
	if w.plan.produce.Acks == client.AcksNone {
		return lab.At(m.Settled, "its producer waits for no acknowledgement", "生产者不等确认").Because(past.Setting("acks"))
	}
	writes := w.writesOf(number)
	if writes == nil {
		return nil
	}
	acked, at := past.Last(nil, w.ofRecord(number, noteAcked)), writes[0]
	for _, later := range writes[1:] {
		if acked == nil || later.note < acked.ID { // a request that a cut has held back may write it again afterwards
			at = later
		}
	}
	if w.plan.settings.ReplicationFactor <= 1 {
		return w.wrote(past, at)
	}
	if w.plan.produce.Acks != client.AcksAll {
		return lab.At(w.instant(past, at), "the leader acknowledges #%d without waiting for copies", "主副本不等别人复制就确认了 #%d", number).Because(past.Setting("acks"))
	}
	if sets := w.syncBefore(acked, at.where()); len(sets) > 0 && len(sets[len(sets)-1].replicas) == 1 {
		return lab.At(m.Settled, "the leader is the only replica in sync, and so waits for nobody", "同步副本只剩主副本自己，它不用等别人").Because(past.Setting("min-insync"))
	}
	return lab.At(m.Settled, "the leader has acknowledged #%d, when all in-sync replicas had it", "所有同步副本都有了 #%d 之后，主副本确认了它", number)
}

// ackedAnyway says that the leader who wrote a record moved the high watermark past it; nil if not.
func (w *cluster) ackedAnyway(past *lab.Past, at write) lab.Causes {
	note, is := past.Find(at.note), w.ofPartition(at.where(), sim.Nobody, noteWatermark, noteLeads)
	next := past.First(note, func(e *sim.Event) bool { return is(e) && (e.Code == noteLeads || e.Value&unknownOffset > at.offset) })
	if note == nil || next == nil || next.Code == noteLeads || next.Node != note.Node || at.deposed {
		return nil
	}
	return lab.At(next.At, "every replica in sync has #%d, so waiting for all of them would not have saved it", "所有同步副本都有了 #%d，就算等它们全部确认也保不住它", at.number)
}

// whyLost is why a partition goes on without a record that was written to it; nil if it does not.
func (w *cluster) whyLost(past *lab.Past, at write) lab.Causes {
	note := past.Find(at.note)
	if note == nil {
		return nil
	}
	leads := w.ofPartition(at.where(), sim.Nobody, noteLeads)
	if at.deposed && !w.holds(at) {
		return lab.All(
			lab.At(note.At, "%s writes #%d, and does not know yet that it no longer leads", "%s 写下了 #%d，它还不知道自己已经不是主副本", w.net.Name(note.Node), at.number),
			past.Event(past.Last(note, leads)))
	}
	without := past.First(note, func(e *sim.Event) bool { // one that was not in sync may have a long log of its own
		return leads(e) && (e.Value&unknownOffset <= at.offset || w.leftSync(past, e, at.where(), e.Node) != nil && w.lacks(at))
	})
	if without == nil {
		return nil
	}
	name := w.net.Name(without.Node)
	effect := lab.At(without.At, "%s leads partition %s now, and does not have #%d", "%s 成了分区 %s 的主副本，但它没有 #%d", name, w.where(at.topic, at.partition), at.number)
	appended := w.ofPartition(at.where(), without.Node, noteAppended)
	if had := past.Last(without, func(e *sim.Event) bool { return e.ID >= note.ID && appended(e) && e.Value&unknownOffset >= at.offset }); had != nil {
		return effect.Because(lab.At(had.At, "%s has #%d in its memory, but not safe on its disk", "#%[2]d 只在 %[1]s 的内存里，还没有落盘", name, at.number).
			Because(lab.If(!w.plan.settings.FlushEach, past.Setting("sync")), past.SlowDisk(without.Node, had.At, had.At)),
			past.Stopped(without.Node, had.At, without.At))
	}
	return effect.Because(
		lab.At(note.At, "%s writes #%d, and %s does not copy it in time", "%s 写下了 #%d，%s 却没来得及复制", w.net.Name(note.Node), at.number, name).
			Because(past.Between(note.Node, without.Node, note.At, without.At)),
		past.WhyEvent(without))
}

// sentAgain is why a record came to a leader once more.
func (w *cluster) sentAgain(past *lab.Past, again write) lab.Causes {
	first, second := past.Find(w.writesOf(again.number)[0].note), past.Find(again.note)
	if first == nil || second == nil {
		return nil
	}
	producer, m := w.producerOf(again.number), &w.history.All[again.number]
	// The request that is acknowledged was the last to be sent: what comes after it is older.
	if m.Fate == messages.Acked && (m.Settled <= second.At || m.Offset >= 0 && m.Offset < again.offset) {
		return lab.At(second.At, "an earlier request with #%d comes late: %s has sent another, which has overtaken it", "带着 #%d 的旧请求迟到了：%s 重发的请求赶在了它前面", again.number, w.net.Name(producer)).
			Because(lab.Or(past.Between(second.Node, producer, m.Sent, second.At), w.slowDisks(past, m.Sent, second.At)))
	}
	return lab.At(second.At, "%s has sent #%d again", "%s 重发了 #%d", w.net.Name(producer), again.number).Because(
		lab.At(first.At, "%s writes it, but no acknowledgement reaches the producer in time", "%s 写下了它，确认却没有按时到达生产者", w.net.Name(first.Node)).
			Because(lab.Or(past.Between(first.Node, producer, m.Sent, second.At), w.slowDisks(past, first.At, second.At))))
}

// whyUnwritten is why no leader has a record.
func (w *cluster) whyUnwritten(past *lab.Past, number int) lab.Causes {
	m := &w.history.All[number]
	if m.Fate == messages.Acked { // it was sent once, then
		hindered := w.hindered(past, number, min(past.Now(), m.Settled+w.plan.link.Delay+w.plan.link.Jitter))
		return lab.All(lab.At(m.Sent, "#%d has reached no broker", "#%d 没有到达任何代理", number).Because(hindered), w.whyAcked(past, number))
	}
	if hindered := w.hindered(past, number, past.Now()); hindered != nil {
		return hindered
	}
	return lab.At(m.Sent, "#%d is still with its producer, or on its way to the leader", "#%d 还在生产者那里，或正在发往主副本的路上", number)
}

// whyGivenUp is why a producer no longer tries to have a record written.
func (w *cluster) whyGivenUp(past *lab.Past, number int) lab.Causes {
	m := &w.history.All[number]
	failed := past.Last(nil, w.ofRecord(number, noteFailed))
	if failed == nil {
		return lab.At(0, "its producer has forgotten #%d", "生产者忘掉了 #%d", number).OnlyBecause(past.Stopped(w.producerOf(number), m.Sent, m.Settled))
	}
	if slices.Contains(w.unsent, number) {
		order := w.order(past, failed.Node, m.Sent, failed.At, orderAbort)
		return lab.At(failed.At, "its producer takes the transaction back while #%d still waits to be sent", "生产者中止事务时，#%d 还在等着发出", number).
			Because(lab.Or(past.Told(order), lab.If(w.plan.aborts > 0, past.Setting("aborts"))))
	}
	causes := w.hindered(past, number, failed.At)
	if writes := w.writesOf(number); causes == nil && writes != nil && w.plan.produce.Acks == client.AcksAll {
		if at := writes[len(writes)-1]; w.holds(at) {
			leader, state := w.leader(w.plan.topics[at.topic], at.partition)
			causes = w.uncommitted(past, at, leader, &state)
		}
	}
	return lab.At(failed.At, "#%d has not been acknowledged in time", "#%d 一直没有得到确认", number).OnlyBecause(causes)
}

// hindered is what has kept a producer from having a record written until an instant.
func (w *cluster) hindered(past *lab.Past, number int, until sim.Time) lab.Causes {
	m, partitions := &w.history.All[number], w.plan.settings.Partitions
	if stopped := past.Stopped(w.producerOf(number), m.Sent, until); stopped != nil {
		return stopped
	}
	switch writes := w.writesOf(number); {
	case w.writesTable(int(m.Producer)):
		return past.Between(w.producerOf(number), w.first, m.Sent, until)
	case writes != nil:
		return w.hinderedAt(past, number, writes[0].partition, until)
	case partitions == 1 || m.Key >= 0 && w.plan.produce.Partitioner != client.RoundRobin:
		return w.hinderedAt(past, number, partition.ForKey(messages.Key(int(m.Key)), partitions), until)
	}
	for part := range partitions { // only its producer knows which it chose
		if causes := w.hinderedAt(past, number, part, until); causes != nil {
			return lab.At(0, "#%d may be one of those for partition %s, which do not get written", "#%d 可能是发往分区 %s 的，那里现在写不进去", number, w.where(int(m.Topic), part)).Because(causes)
		}
	}
	return nil
}

// hinderedAt is the same for a record that is meant for this partition.
func (w *cluster) hinderedAt(past *lab.Past, number int, part int32, until sim.Time) lab.Causes {
	m, producer := &w.history.All[number], w.producerOf(number)
	at := partitionID{m.Topic, part}
	last := func(codes ...uint16) *sim.Event {
		return past.Last(nil, lab.During(0, until, w.ofPartition(at, sim.Nobody, codes...)))
	}
	leader, _ := w.leader(w.plan.topics[m.Topic], part)
	switch refused, leads := last(noteRefused, noteAppended), last(noteLeads); {
	case leader == nil && until == past.Now():
		return w.leaderless(past, at)
	case refused != nil && refused.Code == noteRefused:
		return past.Event(refused)
	case leads == nil:
		return nil
	default:
		unreached := func(leader sim.NodeID) lab.Causes {
			faults := past.Between(producer, leader, m.Sent, until)
			return lab.At(max(m.Sent, faults.Latest()), "%s does not get through to %s, which it knows as the leader of partition %s", "%[1]s 联系不上它所知的分区 %[3]s 的主副本 %[2]s", w.net.Name(producer), w.net.Name(leader), w.where(int(m.Topic), part)).
				OnlyBecause(faults)
		}
		// A producer goes on with the former leader until it has asked anew.
		if former := past.Last(leads, w.ofPartition(at, sim.Nobody, noteLeads)); former != nil && leads.At > m.Sent-w.plan.patience {
			return lab.Or(unreached(leads.Node), unreached(former.Node))
		}
		return unreached(leads.Node)
	}
}

// whyWaiting is why a producer waits for a record's acknowledgement. That consumers have read it is no cause.
func (w *cluster) whyWaiting(past *lab.Past, number int) lab.Causes {
	writes := w.writesThatCount(number)
	if n := len(writes); n > 0 && w.whyLost(past, writes[n-1]) == nil {
		return w.whyUnacked(past, writes[n-1])
	}
	return past.WhyMessage(number)
}

// whyUnacked is why a producer has heard nothing of a record that was written.
func (w *cluster) whyUnacked(past *lab.Past, at write) lab.Causes {
	leader, state := w.leader(w.plan.topics[at.topic], at.partition)
	if leader == nil {
		return w.leaderless(past, at.where())
	}
	if causes := w.uncommitted(past, at, leader, &state); causes != nil && w.plan.produce.Acks == client.AcksAll {
		return lab.All(causes, past.Setting("acks"))
	}
	node, since := w.brokerID(leader.member), w.instant(past, at)
	return lab.At(since, "%s has written #%d, and its acknowledgement has not arrived yet", "%s 已经写下 #%d，确认还没有送到", w.net.Name(node), at.number).
		Because(past.Between(node, w.producerOf(at.number), since, past.Now()), past.SlowDisk(node, since, past.Now()))
}

// uncommitted is why the high watermark has not passed a record; nil if it has.
func (w *cluster) uncommitted(past *lab.Past, at write, leader *brokerNode, state *broker.PartitionState) (causes lab.Causes) {
	if state.HighWatermark > at.offset {
		return nil
	}
	node, since, now := w.brokerID(leader.member), w.instant(past, at), past.Now()
	for _, f := range state.Followers {
		if follower := w.brokerID(int(f.ID)); f.End <= at.offset && slices.Contains(state.InSync, f.ID) {
			causes = lab.All(causes, lab.At(0, "%s still counts as in sync, and has not said that it has #%d", "%s 仍算同步副本，却还没报告它有 #%d", w.net.Name(follower), at.number).
				Because(past.Between(follower, node, since, now), past.SlowDisk(follower, since, now)))
		}
	}
	switch {
	case causes != nil:
	case state.Durable <= at.offset:
		causes = lab.At(since, "its disk has not written it yet", "它的磁盘还没写完").Because(past.SlowDisk(node, since, now))
	case len(state.InSync) < w.minInsync():
		causes = lab.All(w.outOfSync(past, nil, at.where()), past.Setting("min-insync"))
	}
	return lab.At(since, "%s has #%d in its log, but it is not committed", "#%[2]d 已在 %[1]s 的日志里，但还没有提交", w.net.Name(node), at.number).Because(causes)
}

// whyAborted is why a record was taken back, and why it was read all the same.
func (w *cluster) whyAborted(past *lab.Past, number int) lab.Causes {
	causes := w.whyTakenBack(past, number)
	if read := past.First(nil, w.ofRecord(number, noteRead)); read != nil {
		return lab.All(lab.At(read.At, "%s reads #%d without asking how its transaction ends", "%s 不管事务结果如何就读了 #%d", w.net.Name(read.Node), number).Because(past.Setting("isolation")), causes)
	}
	return causes
}

// whyTakenBack is who has ended a record's transaction so.
func (w *cluster) whyTakenBack(past *lab.Past, number int) lab.Causes {
	m, producer := &w.history.All[number], w.producerOf(number)
	causes := past.Crashes(producer, m.Sent, m.Settled)
	switch order := w.order(past, producer, m.Sent, m.Settled, orderAbort); {
	case causes != nil:
	case past.Last(nil, lab.During(m.Settled, m.Settled, lab.Noted(producer, noteAbortedTxn))) == nil:
		causes = w.whyOverdue(past, producer, m.Sent, m.Settled)
	case order != nil:
		causes = past.Told(order)
	case w.plan.aborts > 0:
		causes = past.Setting("aborts")
	}
	return lab.At(m.Settled, "the transaction of #%d is taken back", "#%d 所在的事务被中止", number).Because(causes)
}

// whyOverdue is why a transaction that was open from one instant until another took too long.
func (w *cluster) whyOverdue(past *lab.Past, producer sim.NodeID, from, until sim.Time) lab.Causes {
	return lab.At(until, "the coordinator lets no transaction be open for more than %v", "协调者不允许事务超过 %v 还不结束", txnTimeout).
		Because(lab.Or(lab.If(sim.Time(w.plan.txn)*w.plan.every >= txnTimeout, past.Setting("txn"), past.Setting("every")), w.apart(past, producer, from, until)))
}

// overtaken is why a record was read after a later one of its producer's: of the same key, or else
// of the same partition.
func (w *cluster) overtaken(past *lab.Past, number int, ofKey bool) lab.Causes {
	for group := range w.history.Groups {
		if causes := w.overtakenIn(past, group, number, ofKey); causes != nil {
			return causes
		}
	}
	return nil
}

// overtakenIn is that for one group; nil if it has read them in their order.
func (w *cluster) overtakenIn(past *lab.Past, group, number int, ofKey bool) lab.Causes {
	reads := w.noted(sim.Nobody, noteRead)
	is := func(e *sim.Event) bool { return reads(e) && w.groupOf(e.Node) == group }
	m, read := &w.history.All[number], past.First(nil, func(e *sim.Event) bool { return is(e) && int(e.Value>>32) == number })
	if read == nil {
		return nil
	}
	_, partition, _ := unpack(read.Value)
	later := past.First(nil, func(e *sim.Event) bool {
		other, in, _ := unpack(e.Value)
		return is(e) && e.ID < read.ID && other > number && w.history.All[other].Producer == m.Producer && (ofKey && w.history.All[other].Key == m.Key || !ofKey && in == partition)
	})
	if later == nil {
		return nil
	}
	other, in, _ := unpack(later.Value)
	en, zh := "%s is done with #%d before anybody is done with #%d", "%s 处理完 #%d 时，#%d 还没处理完"
	if len(w.history.Groups) > 1 {
		en, zh = "%s is done with #%d before anybody in its group is done with #%d", "%s 处理完 #%d 时，它的消费者组还没处理完 #%d"
	}
	effect := lab.At(later.At, en, zh, w.net.Name(later.Node), other, number)
	if in != partition {
		return effect.Because(lab.At(0, "the two are in different partitions, %d and %d, and only a partition has an order", "两条记录在不同的分区（%d 和 %d），而顺序只在分区之内才有", in, partition).Because(past.Setting("partitioner")))
	}
	writes := w.writesOf(number)
	if writes == nil {
		return effect
	}
	if _, _, ahead := unpack(later.Value); read.Value&unknownOffset < ahead { // the log has them in their order
		since := m.Sent
		if assigned := w.assigned(past, read); assigned != nil {
			since = assigned.At
		}
		return effect.Because(
			lab.At(read.At, "%s is done with #%d only after the partition has gone to another", "分区归了别人之后，%s 才处理完 #%d", w.net.Name(read.Node), number).Because(w.apart(past, read.Node, since, later.At)),
			w.passedOver(past, read, later))
	}
	at := writes[len(writes)-1]
	return effect.Because(lab.At(w.instant(past, at), "#%d comes into the log late, behind it", "#%d 很晚才写进日志，排在了后面", number).
		Because(w.hindered(past, number, w.instant(past, at)), past.Setting("in-flight"), past.Setting("idempotent"), past.Setting("acks")))
}

// passedOver is why a partition's next owner has read a later record without the one that the former owner still had.
func (w *cluster) passedOver(past *lab.Past, read, later *sim.Event) lab.Causes {
	number, partition, offset := unpack(read.Value)
	if deleted := w.deletion(past, partitionID{w.history.All[number].Topic, partition}, offset); deleted != nil && deleted.ID < later.ID {
		return w.deletes(past, deleted, number)
	}
	if w.compacts() {
		return compacted(past, number)
	}
	return lab.At(0, "the offset behind #%d was committed before that", "#%d 之后的偏移量早已提交", number).Because(past.Setting("commit"))
}

// deletion is the first note by which a partition's log begins behind an offset; nil if there is none.
func (w *cluster) deletion(past *lab.Past, in partitionID, offset int64) *sim.Event {
	started := w.ofPartition(in, sim.Nobody, noteStarted)
	return past.First(nil, func(e *sim.Event) bool { return started(e) && e.Value&unknownOffset > offset })
}

func (w *cluster) deletes(past *lab.Past, deletion *sim.Event, number int) lab.Causes {
	return lab.At(deletion.At, "%s deletes #%d", "%s 删除了 #%d", w.net.Name(deletion.Node), number).Because(past.WhyEvent(deletion))
}

func compacted(past *lab.Past, number int) lab.Causes {
	return lab.At(0, "compaction has taken #%d away: a later record has its key", "#%d 在压实时被删掉了：后来的记录有同样的键", number).Because(past.Setting("cleanup"))
}
