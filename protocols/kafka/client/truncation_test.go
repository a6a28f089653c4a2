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
	f := newFake(t, Config{})
	f.fill(0, 0, 100)
	u := &unclean{taker: newTaker(t, f, solo(ConsumerConfig{Reset: ResetEarliest}))}
	f.answers[23] = func(a *asked) kmsg.Response {
		resp := kmsg.NewPtrOffsetForLeaderEpochResponse()
		resp.Topics = []kmsg.OffsetForLeaderEpochResponseTopic{{Topic: "t",
			Partitions: []kmsg.OffsetForLeaderEpochResponseTopicPartition{{LeaderEpoch: 1, EndOffset: u.kept}}}}
		return resp
	}
	u.until("all", func() bool { return len(u.values) == 100 })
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
	if len(u.values) != 200 {
		u.t.Errorf("read %d of the new leader's 100 records; events: %s", len(u.values)-100, u.said())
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
