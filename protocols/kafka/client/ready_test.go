package client

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// What was fetched cannot be taken while a new leader is asked whether it has it too.
// Ready says when it can: no other fetch may come to say so.
func TestReadyAfterValidation(t *testing.T) {
	f := newFake(t, Config{MetadataMaxAgeMicros: 1_000_000})
	f.fill(0, 0, 10)
	f.answers[23] = func(*asked) kmsg.Response {
		resp := kmsg.NewPtrOffsetForLeaderEpochResponse()
		resp.Topics = []kmsg.OffsetForLeaderEpochResponseTopic{{Topic: "t",
			Partitions: []kmsg.OffsetForLeaderEpochResponseTopicPartition{{LeaderEpoch: 1, EndOffset: 10}}}}
		return resp
	}
	r := newTaker(t, f, solo(ConsumerConfig{Reset: ResetEarliest}))
	r.hold = true
	r.until("fetched", func() bool { return r.k.Positions()[0].Bytes > 0 })
	f.leader, f.delay = func(string, int32) (int32, int32) { return 2, 2 }, 10_000
	r.until("validating", func() bool { return r.k.sources[0].state == validating })
	if _, ok := r.k.Take(f.now, 100); ok {
		t.Fatal("records are given while they are in doubt")
	}
	ready := false
	f.drain = func() {
		for e, ok := r.k.Poll(); ok; e, ok = r.k.Poll() {
			ready = ready || e.Kind == Ready
		}
	}
	r.until("ready", func() bool { return ready })
	if got, _ := r.k.Take(f.now, 100); len(got.Records) != 10 {
		t.Errorf("%d records, expected 10", len(got.Records))
	}
}

// The rest of a batch that was taken in part is ready again after a pause.
func TestReadyAfterResume(t *testing.T) {
	f := newFake(t, Config{})
	f.fill(0, 0, 10)
	r := newTaker(t, f, solo(ConsumerConfig{Reset: ResetEarliest}))
	r.hold = true
	r.until("fetched", func() bool { return r.k.Positions()[0].Bytes > 0 })
	r.k.Take(f.now, 3)
	r.k.Pause(f.now, TopicPartition{"t", 0})
	r.k.Take(f.now, 3)
	r.k.Resume(f.now, TopicPartition{"t", 0})
	if e, _ := r.k.Poll(); e.Kind != Ready {
		t.Error("seven records wait, and Ready does not come")
	}
}
