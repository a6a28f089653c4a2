package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The notes of nodes. The value of most is what pack makes.
const (
	noteSent      uint16 = iota // record
	noteAcked                   // record, partition, offset
	noteFailed                  // record
	noteTaken                   // a consumer begins to work on: record, partition, offset
	noteRead                    // it has worked on: record, partition, offset
	noteJoined                  // a consumer is in a generation of its group
	noteAssigned                // topic in place of the record, partition
	noteRevoked                 // likewise
	noteLost                    // likewise: it was taken for dead
	noteIdle                    // a consumer is in its group, and owns nothing
	noteLeft                    // it has left
	noteCommitted               // topic in place of the record, partition, offset

	noteCommittedTxn // a producer's transaction: how many records
	noteAbortedTxn   // likewise

	noteBroken     // a broker cannot use its disk
	noteController // a broker learns who the active controller is; -1: nobody
	noteLeads      // topic, partition, log end offset
	noteFollows    // likewise, without the offset
	noteAppended   // topic, partition, last offset
	noteWatermark  // topic, partition, high watermark: of the leader
	noteInSync     // topic, partition, how many
	noteTruncated  // topic, partition, new log end offset
	noteStarted    // topic, partition, new log start offset
	noteRefused    // topic, partition, how many are in sync
	noteRepeated   // topic, partition, last offset of what came once more
	noteCommits    // topic, partition, offset of a marker
	noteAborts     // likewise
	noteFenced
	noteUnfenced
	noteRebalanced // a coordinator begins a generation: group in place of the record, generation in place of the offset
)

// told writes down what a broker tells.
func (w *cluster) told(h *sim.Host, member int, e *broker.Event) {
	topic := w.topic(e.Topic)
	if e.Topic != "" && topic < 0 {
		return // Kafka's own topics
	}
	// A lone broker agrees with itself: that goes without saying.
	alone := w.plan.brokers == 1
	say := func(code uint16, offset int64) { h.Note(code, pack(topic, e.Part, offset)) }
	switch e.Kind {
	case broker.Controller:
		if !alone {
			h.Note(noteController, int64(e.Node))
		}
	case broker.Unfenced:
		w.unfenced[member], w.brokers.Member(member).unfenced = true, true
		h.Note(noteUnfenced, int64(e.Epoch))
	case broker.Fenced:
		w.brokers.Member(member).unfenced = false
		if !alone {
			h.Note(noteFenced, 0)
		}
	case broker.Leads:
		w.history.Changed = h.Now()
		w.history.leads(topic, e.Part, e.Epoch, member)
		w.history.partition(topic, e.Part).ledSince = h.Now()
		w.recountLost(topic, e.Part)
		say(noteLeads, e.From)
	case broker.Follows:
		say(noteFollows, 0)
		p := w.history.partition(topic, e.Part)
		p.followed = append(p.followed, followed{sim.EventID(w.net.Journal.Total()), int(e.Node)})
	case broker.Appended:
		say(noteAppended, e.To)
		if e.Leading {
			w.written(member, topic, e)
		}
		if p := &w.plan.produce; e.Leading && !p.Idempotent && p.Acks != client.AcksNone {
			w.history.Changed = h.Now() // it may be a copy, of which no producer will hear
		}
	case broker.Watermark:
		if e.Leading {
			w.history.watermark(topic, e.Part, e.To)
			if !alone {
				say(noteWatermark, e.To)
			}
		}
	case broker.InSync:
		if !alone {
			say(noteInSync, int64(len(e.Replicas)))
			p := w.history.partition(topic, e.Part)
			p.inSync = append(p.inSync, inSync{sim.EventID(w.net.Journal.Total()), slices.Clone(e.Replicas)})
		}
	case broker.Truncated:
		w.history.truncated += e.To - e.From
		say(noteTruncated, e.From)
	case broker.Started:
		p := w.history.partition(topic, e.Part)
		p.start = max(p.start, e.To)
		say(noteStarted, e.To)
		w.trimmed(member, e)
	case broker.Refused:
		say(noteRefused, int64(len(e.Replicas)))
	case broker.Repeated:
		w.history.repeated += e.To - e.From + 1
		say(noteRepeated, e.To)
		w.written(member, topic, e)
	case broker.Commits:
		say(noteCommits, e.From)
	case broker.Aborts:
		say(noteAborts, e.From)
		w.markedAborted(h.Now(), member, e)
	case broker.Rebalanced:
		if group := slices.Index(w.history.Groups, e.Group); group >= 0 && w.history.generation(group, e.Epoch) {
			w.history.members = e.Count
			h.Note(noteRebalanced, pack(group, 0, int64(e.Epoch)))
			w.rememberMembers(member, group)
		}
	case broker.Failed:
		say(noteBroken, 0)
	}
}

// where names a partition, with its topic if there are several.
func (w *cluster) where(topic int, partition int32) string {
	if topic < len(w.plan.topics) && len(w.plan.topics) > 1 {
		return w.plan.topics[topic] + "-" + itoa(partition)
	}
	return itoa(partition)
}

// say puts a note into a few words.
func (w *cluster) say(e *sim.Event) lab.Text {
	number, partition, offset := unpack(e.Value)
	where := func() string { return w.where(number, partition) }
	switch e.Code {
	case noteSent:
		return lab.Say("has record #%d to send", "要发送记录 #%d", number)
	case noteAcked:
		if offset == unknownOffset {
			return lab.Say("counts record #%d as sent", "认为记录 #%d 已发出", number)
		}
		return lab.Say("has the acknowledgement of record #%d: partition %d, offset %d", "记录 #%d 已确认：分区 %d，偏移量 %d", number, partition, offset)
	case noteFailed:
		return lab.Say("gives up record #%d", "放弃记录 #%d", number)
	case noteTaken:
		return lab.Say("begins to work on record #%d of partition %d, offset %d", "开始处理记录 #%d（分区 %d，偏移量 %d）", number, partition, offset)
	case noteRead:
		if _, i := w.split(e.Node); w.plan.work(i) == 0 {
			return lab.Say("reads record #%d of partition %d, offset %d", "读到记录 #%d（分区 %d，偏移量 %d）", number, partition, offset)
		}
		return lab.Say("has worked on record #%d of partition %d, offset %d", "处理完记录 #%d（分区 %d，偏移量 %d）", number, partition, offset)
	case noteJoined:
		return lab.Say("is in generation %d of its group", "进入消费者组的第 %d 代", e.Value)
	case noteAssigned:
		return lab.Say("owns partition %s now", "现在拥有分区 %s", where())
	case noteRevoked:
		return lab.Say("gives up partition %s", "交出分区 %s", where())
	case noteLost:
		return lab.Say("has lost partition %s", "失去了分区 %s", where())
	case noteIdle:
		return lab.Say("owns no partition", "没有分到分区")
	case noteLeft:
		return lab.Say("has left", "已离开")
	case noteCommitted:
		return lab.Say("has committed offset %d of partition %s", "已提交分区 %[2]s 的偏移量 %[1]d", offset, where())
	case noteCommittedTxn:
		return lab.Say("has committed a transaction, records: %d", "提交了一个事务，共 %d 条记录", e.Value)
	case noteAbortedTxn:
		return lab.Say("has taken back a transaction, records: %d", "中止了一个事务，共 %d 条记录", e.Value)
	case noteBroken:
		return lab.Say("cannot use its disk", "无法使用自己的磁盘")
	case noteController:
		if e.Value < 0 {
			return lab.Say("knows of no active controller", "不知道谁是活动控制器")
		}
		return lab.Say("learns that broker/%d is the active controller", "得知 broker/%d 是活动控制器", e.Value)
	case noteLeads:
		return lab.Say("leads partition %s, whose log ends at %d", "成为分区 %s 的主副本，日志末端在 %d", where(), offset)
	case noteFollows:
		if leader, known := w.history.followedAt(e); known && leader < 0 {
			return lab.Say("has nobody to follow in partition %s", "在分区 %s 里没有主副本可跟随", where())
		}
		return lab.Say("follows in partition %s", "成为分区 %s 的次级副本", where())
	case noteAppended:
		return lab.Say("appends to partition %s, up to offset %d", "向分区 %s 追加，直到偏移量 %d", where(), offset)
	case noteWatermark:
		return lab.Say("moves the high watermark of partition %s to %d", "把分区 %s 的高水位移到 %d", where(), offset)
	case noteInSync:
		return lab.Say("has partition %s with %d in-sync replicas", "记下分区 %s 有 %d 个同步副本", where(), offset)
	case noteTruncated:
		return lab.Say("cuts its log of partition %s off at %d", "把分区 %s 的日志截断到 %d", where(), offset)
	case noteStarted:
		return lab.Say("begins its log of partition %s at %d now", "把分区 %s 的日志起点移到 %d", where(), offset)
	case noteRefused:
		return lab.Say("refuses records for partition %s: %d in sync, %d required", "拒收分区 %s 的记录：同步副本只有 %d 个，要求 %d 个", where(), offset, w.minInsync())
	case noteRepeated:
		return lab.Say("has this in partition %s already, up to offset %d: %s", "发现分区 %s 里已经有了（到偏移量 %d）：%s", where(), offset, w.onRepetition())
	case noteCommits:
		return lab.Say("marks the transaction in partition %s as committed, at offset %d", "在分区 %s 的偏移量 %d 处写下标记：事务已提交", where(), offset)
	case noteAborts:
		return lab.Say("marks the transaction in partition %s as aborted, at offset %d", "在分区 %s 的偏移量 %d 处写下标记：事务已中止", where(), offset)
	case noteFenced:
		return lab.Say("is fenced: it may not lead", "被隔离：不能成为主副本")
	case noteUnfenced:
		return lab.Say("is registered, and may lead", "已注册，可以成为主副本")
	case noteRebalanced:
		return lab.Say("begins generation %d of the group %s", "让消费者组 %[2]s 进入第 %[1]d 代", offset, w.history.Groups[min(number, len(w.history.Groups)-1)])
	}
	return lab.Text{}
}

// onRepetition is what a leader does with records that it has already. If it has followers,
// the producer may have sent them again because these have not copied them.
func (w *cluster) onRepetition() lab.Text {
	if w.replicas() > 1 {
		return lab.Text{En: "writes nothing, and acknowledges as soon as every replica in sync has it", Zh: "不再写，等所有同步副本都有了就确认"}
	}
	return lab.Text{En: "writes nothing, and acknowledges again", Zh: "不再写，只重新确认"}
}

// pack is the value of a note about a record (or a topic) and where it is. It keeps 8 bits of
// the partition and 24 of the offset.
func pack(number int, partition int32, offset int64) int64 {
	return int64(number)<<32 | int64(uint8(partition))<<24 | offset&unknownOffset
}

// unknownOffset is how a note keeps -1.
const unknownOffset = 1<<24 - 1

func unpack(value int64) (number int, partition int32, offset int64) {
	return int(value >> 32), int32(uint8(value >> 24)), value & unknownOffset
}
