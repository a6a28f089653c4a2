package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/wasm/sim"
)

// write is where a leader has put a record. Its producer hears of that later or never, and
// the leader's note has offsets alone.
type write struct {
	number    int
	note      sim.EventID // the leader's; 0: not known
	writer    int         // that broker, if the note is known
	topic     int
	partition int32
	offset    int64
	repeated  bool // it had the record there already, and wrote nothing
	deposed   bool // another had taken its place, of which it did not know
}

// For how many records a run keeps writes: an ordinary run, and one that is played to answer "why?".
// Reading the logs doubles the time that a record takes. Of later records, a run knows only
// what their producers are told.
const (
	maxLooked      = 1000
	maxLookedAsked = 200_000
)

// written writes down which records a leader has just made a note of.
func (w *cluster) written(member, topic int, e *broker.Event) {
	l := &w.history
	p := l.partition(topic, e.Part)
	deposed := p.leader != member
	if deposed {
		p.disputed = max(p.disputed, e.To+1)
	}
	if l.looked >= maxLooked && !w.asked || l.looked >= maxLookedAsked {
		return
	}
	l.looked += int(e.To - e.From + 1)
	w.brokers.Member(member).look(&broker.PartitionState{Topic: e.Topic, Part: e.Part}, e.From, e.To+1, func(r logRecord) {
		if r.number >= 0 {
			l.writes = append(l.writes, write{r.number, sim.EventID(w.net.Journal.Total()), member, topic, e.Part, r.offset, e.Kind == broker.Repeated, deposed})
		}
	})
}

// writesOf are those of one record, in their order.
func (w *cluster) writesOf(number int) (writes []write) {
	for _, at := range w.history.writes {
		if at.number == number {
			writes = append(writes, at)
		}
	}
	if m := &w.history.All[number]; writes == nil && m.Offset >= 0 {
		return []write{{number: number, topic: int(m.Topic), partition: m.Partition, offset: m.Offset}}
	}
	return writes
}

// writesThatCount leaves out those that wrote nothing, and those that are superseded.
func (w *cluster) writesThatCount(number int) []write {
	return slices.DeleteFunc(w.writesOf(number), func(at write) bool { return at.repeated || w.superseded(at) })
}

// superseded says whether a write is a deposed leader's, and a rightful one has written the
// record too, where its producer takes it to be. The two may well have the same offset.
func (w *cluster) superseded(at write) bool {
	acked := w.history.All[at.number].Offset
	return at.deposed && slices.ContainsFunc(w.writesOf(at.number), func(other write) bool {
		return !other.deposed && !other.repeated && (acked < 0 || other.offset == acked)
	})
}

func (at *write) where() partitionID { return partitionID{uint8(at.topic), at.partition} }

// lacks says whether a partition's leader has another record where one was written, or none.
func (w *cluster) lacks(at write) bool {
	leader, state := w.leader(w.plan.topics[at.topic], at.partition)
	lacks := leader != nil && at.offset >= state.Start
	if lacks && at.offset < state.End {
		leader.look(&state, at.offset, at.offset+1, func(r logRecord) { lacks = r.number != at.number })
	}
	return lacks
}

// holds says whether a partition's leader has a record where it was written: a later election may bring back what one has lost.
func (w *cluster) holds(at write) bool {
	leader, state := w.leader(w.plan.topics[at.topic], at.partition)
	return leader != nil && at.offset >= state.Start && !w.lacks(at)
}
