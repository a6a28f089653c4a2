package client

import (
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// refuseCommits has the coordinator answer each commit with an error.
func (f *fake) refuseCommits(err *kerr.Error) {
	f.answers[8] = func(*asked) kmsg.Response {
		resp := kmsg.NewPtrOffsetCommitResponse()
		resp.Topics = []kmsg.OffsetCommitResponseTopic{{Topic: "t", Partitions: []kmsg.OffsetCommitResponseTopicPartition{{ErrorCode: err.Code}}}}
		return resp
	}
}

// A member learns from its last commit that the group has gone on without it.
func TestCloseOfOneThrownOut(t *testing.T) {
	for _, err := range []*kerr.Error{kerr.UnknownMemberID, kerr.IllegalGeneration, kerr.FencedInstanceID} {
		t.Run(err.Message, func(t *testing.T) {
			f := newFake(t, Config{})
			f.coordinatorOf()
			f.fill(0, 0, 10)
			r := newTaker(t, f, shared(ConsumerConfig{Reset: ResetEarliest, AutoCommitMicros: 60_000_000}))
			r.until("all", func() bool { return len(r.values) == 10 })
			f.refuseCommits(err)
			f.do(r.k.Close)
			r.until("left", func() bool { return slices.Contains(r.events, "left") })
		})
	}
}

// Who closes before the coordinator is found does not join afterwards.
func TestCloseBeforeJoining(t *testing.T) {
	f := newFake(t, Config{})
	f.coordinatorOf()
	r := newTaker(t, f, shared(ConsumerConfig{InstanceID: "i"}))
	f.do(r.k.Close)
	r.run(1_000_000)
	if n := f.requests[11]; n != 0 || f.k() {
		t.Errorf("%d JoinGroup after Left; connections left over: %v", n, f.k())
	}
}

// What was taken after the last commit would be worked on by the next member too.
func TestNothingIsTakenAfterClose(t *testing.T) {
	f := newFake(t, Config{})
	f.coordinatorOf()
	f.fill(0, 0, 10)
	r := newTaker(t, f, shared(ConsumerConfig{Reset: ResetEarliest, AutoCommitMicros: 60_000_000}))
	r.hold = true
	r.until("fetched", func() bool { return slices.ContainsFunc(r.k.Positions(), func(p Position) bool { return p.Bytes > 0 }) })
	r.k.Close(f.now)
	if got, ok := r.k.Take(f.now, 100); ok {
		t.Errorf("%d records are given after Close", len(got.Records))
	}
}
