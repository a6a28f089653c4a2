package kafka

import (
	"fmt"
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// trace tells of a record: which logs it came into, where it was copied to, and
// which of them lost it.
func (w *cluster) trace(number int) lab.Trace {
	t := lab.Trace{Fate: w.history.Became(number)}
	if number < 0 || number >= len(w.history.All) {
		return t
	}
	if m := &w.history.All[number]; m.Fate != messages.Aborted && !m.Again && slices.Max(m.ReadBy[:]) > 1 {
		t.Fate = lab.Text{En: "written more than once, and worked on more than once", Zh: "写了不止一次，也被处理了不止一次"}
	}
	_, lost := slices.BinarySearch(w.lost, number)
	if lost {
		t.Fate = lab.Text{En: "lost: it was acknowledged, and its partition's leader does not have it", Zh: "丢了：曾经确认过，但现在的主副本没有它"}
	}
	if removed := w.removed(&w.history.All[number]); removed.En != "" && !lost {
		t.Fate = removed
	}
	if skipped := w.skipped(&w.history.All[number]); skipped.En != "" && !lost {
		t.Fate = skipped
	}
	if m := &w.history.All[number]; m.Fate == messages.Acked && m.Offset < 0 && m.Done == 0 {
		t.Fate = lab.Text{En: "counts as sent, without an acknowledgement, and is not worked on yet", Zh: "算作已发出（没有确认），还没有处理"}
		if w.over() && w.survey().held != nil && !w.survey().held[number] {
			t.Fate = lab.Text{En: "lost: it counts as sent, and no leader has it", Zh: "丢了：算作已发出，主副本那里却没有它"}
		}
	}
	var copies []*logsWith
	for _, at := range w.writesOf(number) {
		t.Place += fmt.Sprintf("%d/%d/%d ", at.topic, at.partition, at.offset)
		copies = append(copies, &logsWith{w: w, write: at, alone: w.superseded(at) || at.deposed && !w.holds(at), ends: map[sim.NodeID]int64{}})
	}
	if copies == nil {
		return t
	}
	if lost {
		t.Place += "lost" // what kept the others from copying it belongs to the story now
		copies[0].behind = w.behind(copies[0].write)
	}
	telling := copies[0]
	t.Has = func(e *sim.Event) (has bool) {
		for _, logs := range copies { // each has to see all events
			if logs.about(e) {
				has, telling = true, logs
			}
		}
		return has
	}
	t.Words = func(e *sim.Event) lab.Text { return telling.words(e) }
	return t
}

// removed says how its log got rid of a record that nobody has worked on; nothing if it has not.
func (w *cluster) removed(m *messages.Message) lab.Text {
	if m.Fate != messages.Acked || m.Offset < 0 || m.Done > 0 {
		return lab.Text{}
	}
	leader, state := w.leader(w.plan.topics[m.Topic], m.Partition)
	switch {
	case m.Offset < state.Start && w.limitsSize():
		return lab.Text{En: "deleted from its log to make room, and not worked on", Zh: "已为腾出空间从日志里删除，没有被处理"}
	case m.Offset < state.Start:
		return lab.Text{En: "deleted from its log as too old, and not worked on", Zh: "已因过期从日志里删除，没有被处理"}
	case leader != nil && w.compacts():
		held := false
		if leader.look(&state, m.Offset, m.Offset+1, func(logRecord) { held = true }); !held {
			return lab.Text{En: "compacted away for a later record of its key, and not worked on", Zh: "压实时让位给了同键的新记录，没有被处理"}
		}
	}
	return lab.Text{}
}

// skipped says who has gone past a record for good without working on it; nothing if nobody has.
func (w *cluster) skipped(m *messages.Message) lab.Text {
	if m.Fate != messages.Acked || m.Offset < 0 {
		return lab.Text{}
	}
	if b := w.brokers.Member(0); w.plan.commit != commitAfter && b != nil && b.broker != nil && w.neverDone(b.keeper(), m) {
		return lab.Text{En: "committed, and never worked on", Zh: "提交了，却始终没有处理"}
	}
	var names []string
	for i := range w.plan.consumers {
		if r := w.consumers.Member(i); r != nil && w.plan.fresh != nil && w.plan.fresh(i) && m.ReadBy[r.group] == 0 && !r.worksAt(m) && w.missed(r, m) {
			names = append(names, w.net.Name(w.consumerID(i)))
		}
	}
	if names == nil {
		return lab.Text{}
	}
	return lab.Say("missed for good by %s", "%s 错过了它，再也收不到", lab.Some(names))
}

// behind is the latest of the script's actions that stood between a record's writer and another
// replica when it was acknowledged. Where the writer or the replicas are not known, any broker may be one.
func (w *cluster) behind(at write) (found lab.Action) {
	leader, state := w.leader(w.plan.topics[at.topic], at.partition)
	acked := w.history.All[at.number].Settled
	for writer := range w.plan.brokers {
		for other := range w.plan.brokers {
			if other == writer || at.note != 0 && writer != at.writer || leader != nil && !slices.Contains(state.Replicas, int32(other)) {
				continue
			}
			from, to := w.brokerID(writer), w.brokerID(other)
			for _, a := range slices.Concat(w.net.FaultsBetween(from, to, acked, acked), w.net.FaultsBetween(to, from, acked, acked)) {
				if a.At >= found.At && slices.Contains([]string{"slow", "cut", "lose"}, a.Verb()) {
					found = lab.Action{At: a.At, Do: a.Text}
				}
			}
		}
	}
	return found
}

// logsWith follows the copies of one partition's log, to tell what happens to the
// record at one offset of them.
type logsWith struct {
	write
	w      *cluster
	behind lab.Action           // why the others did not have a lost record in time; none: ""
	ends   map[sim.NodeID]int64 // of each broker's copy; only looked up
	alone  bool                 // no other copy gets it: its writer led no longer
	kept   bool                 // some copy has had it
	seen   bool                 // consumers may read it
	gone   bool                 // it was deleted by retention, or the leader's copy goes on without it
}

func (l *logsWith) about(e *sim.Event) bool {
	end := l.ends[e.Node]
	has := end > l.offset
	switch {
	case e.Kind == sim.KindRule:
		return l.behind.Do != "" && e.At == l.behind.At && int(e.Size) == len(l.behind.Do)
	case l.repeated || e.ID < l.note:
		return e.ID == l.note
	case e.Kind != sim.KindNote:
		return has
	}
	topic, partition, offset := unpack(e.Value)
	if topic != l.topic || partition != l.partition {
		return false
	}
	switch e.Code {
	case noteAppended:
		if has || l.gone || offset < l.offset {
			return false
		}
		if e.ID != l.note && slices.ContainsFunc(l.w.history.writes, func(at write) bool { return at.deposed && at.note == e.ID }) {
			return false // a deposed leader has not copied what it appends
		}
		l.ends[e.Node], l.kept, l.gone = offset+1, true, l.alone
		return true
	case noteTruncated:
		l.ends[e.Node] = min(end, offset)
		return has && offset <= l.offset
	case noteWatermark:
		passes := !l.seen && !l.gone && offset > l.offset
		l.seen = l.seen || passes
		return passes
	case noteStarted:
		goes := !l.gone && offset > l.offset
		l.gone = l.gone || goes
		return goes
	case noteLeads:
		tells := l.kept && !l.gone
		l.gone = l.gone || l.kept && (offset <= l.offset || !has)
		return tells
	}
	return false
}

// words say whether a log has the record: where it ends is the offset behind its last one.
func (l *logsWith) words(e *sim.Event) lab.Text {
	if e.Kind == sim.KindRule {
		return lab.Say("%s: the brokers' copies fall behind", "%s：代理之间的复制跟不上了", l.behind.Do)
	}
	where := l.w.where(l.topic, l.partition)
	_, _, end := unpack(e.Value)
	switch {
	case e.Kind != sim.KindNote:
	case e.Code == noteAppended:
		return lab.Say("has #%d in its log of partition %s now", "把 #%d 写进了分区 %s 的日志", l.number, where)
	case e.Code == noteRepeated:
		return lab.Say("gets #%d once more, and knows it: %s", "又收到 #%d，认出已经有了：%s", l.number, l.w.onRepetition())
	case e.Code == noteWatermark:
		return lab.Say("moves the high watermark of partition %[2]s past #%[1]d: consumers may read it", "把分区 %[2]s 的高水位移过 #%[1]d：消费者可以读它了", l.number, where)
	case e.Code == noteTruncated && len(l.w.writesOf(l.number)) > 1: // it was sent again, and the leader may have it so
		return lab.Say("cuts its own copy of #%d off its log of partition %s: only the leader's log counts", "从分区 %[2]s 的日志里截掉自己的那份 #%[1]d：以主副本的日志为准", l.number, where)
	case e.Code == noteTruncated:
		return lab.Say("cuts #%d off its log of partition %s: the leader does not have it", "从分区 %[2]s 的日志里截掉 #%[1]d：主副本没有它", l.number, where)
	case e.Code == noteLeads && end > l.offset && l.ends[e.Node] <= l.offset:
		return lab.Say("leads partition %[2]s now, and does not have #%[1]d: its log has another record there", "成为分区 %[2]s 的主副本，但它没有 #%[1]d：它的日志在这个位置是另一条记录", l.number, where)
	case e.Code == noteLeads && end > l.offset:
		return lab.Say("leads partition %[2]s now, and has #%[1]d", "成为分区 %[2]s 的主副本，它有 #%[1]d", l.number, where)
	case e.Code == noteLeads:
		return lab.Say("leads partition %[2]s now, and does not have #%[1]d: its log ends before it", "成为分区 %[2]s 的主副本，但它没有 #%[1]d：它的日志在这之前就结束了", l.number, where)
	}
	return lab.Text{}
}
