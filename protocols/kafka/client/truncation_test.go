package client

import (
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// unclean is a consumer that has read 100 records of epoch 1, whose next leaders have fewer.
type unclean struct {
	*taker
	kept int64 // where epoch 1 ends at the leader
}

func newUnclean(t *testing.T) *unclean {
	u := newUnread(t)
	u.until("all", func() bool { return len(u.values) == 100 })
	return u
}

// newUnread is the consumer before its first request.
func newUnread(t *testing.T) *unclean {
	f := newFake(t, Config{})
	f.fill(0, 0, 100)
	u := &unclean{taker: newTaker(t, f, solo(ConsumerConfig{Reset: ResetEarliest}))}
	f.answers[23] = func(a *asked) kmsg.Response {
		resp := kmsg.NewPtrOffsetForLeaderEpochResponse()
		resp.Topics = []kmsg.OffsetForLeaderEpochResponseTopic{{Topic: "t",
			Partitions: []kmsg.OffsetForLeaderEpochResponseTopicPartition{{LeaderEpoch: 1, EndOffset: u.kept}}}}
		return resp
	}
	return u
}

func (u *unclean) elect(node, epoch int32, kept int64) {
	u.leader = func(string, int32) (int32, int32) { return node, epoch }
	l := u.log("t", 0)
	l.batches, l.end, u.kept = l.batches[:kept/10], kept, kept
}

// readsOn has the leader's log grow past the old position, and expects all that is new.
func (u *unclean) readsOn() {
	u.t.Helper()
	u.fill(0, 1000, 1100)
	u.until("the last", func() bool { return slices.Contains(u.values, "1099") })
	if first := slices.Index(u.values, "1000"); first < 0 || len(u.values)-first != 100 {
		u.t.Errorf("read %d records, but not the new leader's 100 once each; events: %s", len(u.values), u.said())
	}
}

func TestTruncatedTwice(t *testing.T) {
	u := newUnclean(t)
	u.elect(1, 2, 70)
	u.run(u.now + 2_000_000)
	u.elect(2, 3, 50)
	u.readsOn()
}

func TestProducerHearsOfTheLeaderFirst(t *testing.T) {
	u := newUnclean(t)
	u.elect(2, 2, 50)
	u.c.heard(u.c.topic("t"), 0, 2, 2) // as the answer to a Produce of the same Client does
	u.readsOn()
}

func TestTruncatedThrice(t *testing.T) {
	u := newUnclean(t)
	for i := range int32(2) {
		u.elect(1+i, 2+i, int64(80-10*i))
		u.run(u.now + 2_000_000)
	}
	u.elect(0, 4, 50)
	u.readsOn()
}

// replaceWhileAnswering elects a leader with 50 records while the next answer of an API is on its way.
func (u *unclean) replaceWhileAnswering(key int16) {
	answer, answered := u.answers[key], false
	u.delay = 10_000
	u.answers[key] = func(a *asked) kmsg.Response {
		answered = true
		return answer(a)
	}
	u.until("the request", func() bool { return answered })
	u.elect(2, 3, 50)
	u.c.heard(u.c.topic("t"), 0, 2, 3)
}

func TestReplacedLeaderAnswersValidation(t *testing.T) {
	u := newUnclean(t)
	u.elect(1, 2, 100)
	u.replaceWhileAnswering(23)
	u.readsOn()
}

func TestReplacedLeaderAnswersFirstFetch(t *testing.T) {
	u := newUnread(t)
	u.replaceWhileAnswering(1)
	u.readsOn()
}

// Whoever goes on from a committed offset can validate it only by its epoch.
func TestTruncationLeavesAnEpochToCommit(t *testing.T) {
	u := newUnclean(t)
	u.elect(1, 2, 70)
	u.run(u.now + 2_000_000)
	if s := u.k.source("t", 0); s.done != 70 || s.doneEpoch != 1 {
		t.Errorf("would commit offset %d with epoch %d, want 70 with 1", s.done, s.doneEpoch)
	}
}
