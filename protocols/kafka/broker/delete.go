package broker

import (
	"slices"

	"grapevine/protocols/kafka/meta"
	"grapevine/protocols/kafka/timers"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// DeleteRecords (key 21)
//
// Behaviour: it moves the log start offset (KIP-107), where the topic's
// cleanup.policy has "delete". The answer waits until the in-sync followers have
// moved theirs, so that the next leader does not serve the records again. A request
// without a timeout is answered at once.
//
// Versions: 0 to 2.
//
// Left out: waiting for followers that are alive but out of sync, and for the disk: a crash
// just after the answer may undo the deletion. With only one listener, it may undo
// earlier ones too: see log.Log.KeepStarts.

// deleteWait is a DeleteRecords that is not answered yet.
type deleteWait struct {
	call       *call
	answer     *kmsg.DeleteRecordsResponse
	partitions []*partition // that it has waited for
	left       int          // how many of them it still waits for
	timer      timers.Timer[alarm]
}

// deletion is a deleteWait at one partition.
type deletion struct {
	wait *deleteWait
	slot *kmsg.DeleteRecordsResponseTopicPartition
}

func (b *Broker) handleDeleteRecords(now int64, k *call, r *kmsg.DeleteRecordsRequest) {
	w := &deleteWait{call: k, answer: r.ResponseKind().(*kmsg.DeleteRecordsResponse)}
	w.timer.Of = w
	for i := range r.Topics {
		t := &r.Topics[i]
		slots := make([]kmsg.DeleteRecordsResponseTopicPartition, len(t.Partitions))
		w.answer.Topics = append(w.answer.Topics, kmsg.DeleteRecordsResponseTopic{Topic: t.Topic, Partitions: slots})
		for j := range t.Partitions {
			a, slot := &t.Partitions[j], &slots[j]
			slot.Partition = a.Partition
			slot.LowWatermark, slot.ErrorCode = b.deleteRecords(now, t.Topic, a.Partition, a.Offset)
			if slot.ErrorCode == 0 && r.TimeoutMillis > 0 {
				p := b.lookup(t.Topic, meta.ID{}, a.Partition)
				p.deletions = append(p.deletions, deletion{w, slot})
				w.partitions = append(w.partitions, p)
				b.touch(p)
			}
		}
	}
	if w.left = len(w.partitions); w.left == 0 {
		b.respond(k, w.answer)
	} else {
		b.timers.Set(&w.timer, now+int64(r.TimeoutMillis)*1000)
	}
}

func (b *Broker) deleteRecords(now int64, topic string, number int32, to int64) (low int64, code int16) {
	p := b.lookup(topic, meta.ID{}, number)
	if p == nil {
		return -1, b.unknown(false, topic, meta.ID{}, number).Code
	}
	if err := p.checkLeader(-1); err != nil {
		return -1, err.Code
	}
	if p.internal != 0 {
		return -1, kerr.InvalidTopicException.Code
	}
	if !slices.Contains(b.cleanupPolicy(topic), "delete") {
		return -1, kerr.PolicyViolation.Code
	}
	if to == -1 {
		to = p.highWatermark
	}
	if to < 0 || to > p.highWatermark {
		return -1, kerr.OffsetOutOfRange.Code
	}
	if to > p.log.Start() {
		if err := p.deleteBefore(b, now, to); err != nil {
			return -1, asCode(err)
		}
	}
	return p.log.Start(), 0
}

// deleteBefore moves the log start offset.
func (p *partition) deleteBefore(b *Broker, now, to int64) error {
	from := p.log.Start()
	if err := p.log.DeleteBefore(now, to); err != nil {
		return err
	}
	p.started(b, from)
	return nil
}

// started tells that the log start offset has moved.
func (p *partition) started(b *Broker, from int64) {
	start := p.log.Start()
	b.tell(Event{Kind: Started, Topic: p.topic, Part: p.id.Partition, From: from, To: start})
	if p.highWatermark < start {
		p.moveWatermark(b, start)
	}
}

// deletedByAll reports whether every in-sync follower has made a deletion.
func (p *partition) deletedByAll(d deletion) bool {
	for i := range p.followers {
		if f := &p.followers[i]; p.counts(f.id) && f.start < d.slot.LowWatermark {
			return false
		}
	}
	return true
}

// settleDeletions ends the chosen deletions with err, or with success if it is nil.
func (p *partition) settleDeletions(b *Broker, err *kerr.Error, chosen func(deletion) bool) {
	kept := p.deletions[:0]
	for _, d := range p.deletions {
		if !chosen(d) {
			kept = append(kept, d)
			continue
		}
		if err != nil {
			d.slot.LowWatermark, d.slot.ErrorCode = -1, err.Code
		}
		if d.wait.left--; d.wait.left == 0 {
			b.timers.Stop(&d.wait.timer)
			b.respond(d.wait.call, d.wait.answer)
		}
	}
	clear(p.deletions[len(kept):])
	p.deletions = kept
}

// ring is called when a DeleteRecords has waited for too long.
func (w *deleteWait) ring(b *Broker, _ int64) {
	for _, p := range w.partitions {
		p.settleDeletions(b, kerr.RequestTimedOut, func(d deletion) bool { return d.wait == w })
	}
}
