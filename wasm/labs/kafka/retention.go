package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Whether segments were deleted for their age or for their log's size. A broker does not say which.

// trim is a deletion from a log whose size is limited: its note has only the new start.
type trim struct {
	note sim.EventID
	from int64 // the start before it
	full bool  // what is left still reaches the limit, so size alone would have deleted as much
}

// limitsSize says whether logs lose segments for their size, too.
func (w *cluster) limitsSize() bool { return w.plan.settings.RetentionBytes > 0 && !w.compacts() }

// trimmed writes down the deletion that a broker has just made a note of.
func (w *cluster) trimmed(member int, e *broker.Event) {
	log := w.brokers.Member(member).broker.Log(e.Topic, e.Part)
	if !w.asked || !w.limitsSize() || log == nil {
		return
	}
	left := int64(0)
	for _, s := range log.Segments() {
		if s.Next > e.To {
			left += s.Bytes
		}
	}
	w.trims = append(w.trims, trim{sim.EventID(w.net.Journal.Total()), e.From, left >= w.plan.settings.RetentionBytes})
}

// deletedFor says which limits a deletion has followed: one of them, or both.
func (w *cluster) deletedFor(deletion *sim.Event) (age, size bool) {
	i := slices.IndexFunc(w.trims, func(t trim) bool { return t.note == deletion.ID })
	if i < 0 {
		return true, false
	}
	t := w.trims[i]
	topic, partition, start := unpack(deletion.Value)
	young := slices.ContainsFunc(w.history.writes, func(at write) bool {
		return at.topic == topic && at.partition == partition && t.from <= at.offset && at.offset < start &&
			int64(deletion.At-w.history.All[at.number].Sent) <= w.plan.settings.RetentionMicros
	})
	return !t.full || !young, t.full || young
}

// whyDeleted is why a log begins at a later offset.
func (w *cluster) whyDeleted(past *lab.Past, e *sim.Event) lab.Causes {
	age, size := w.deletedFor(e)
	return lab.All(
		lab.If(age, lab.At(e.At, "its oldest segment is older than records are kept", "最旧的日志段已超过保留时间").Because(past.Setting("retention"))),
		lab.If(size, lab.At(e.At, "the log reaches its size limit even without its oldest segment", "即使去掉最旧的日志段，日志仍达到保留大小").Because(past.Setting("retention-bytes"))))
}
