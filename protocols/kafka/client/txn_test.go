package client

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The first AddPartitionsToTxn gets no answer, and the second an error. The coordinator may have
// begun the transaction, so it has to hear of the abort.
func TestAbortAfterAnUnansweredAdd(t *testing.T) {
	const add, end = 24, 26
	s := newSender(t, ProducerConfig{Acks: AcksAll, TransactionalID: "x"})
	s.transactionsOf()
	agree := s.answers[add]
	s.answers[add] = func(a *asked) kmsg.Response {
		if s.requests[add] == 1 {
			s.end(a.node)
			return nil
		}
		resp := agree(a).(*kmsg.AddPartitionsToTxnResponse)
		resp.Topics[0].Partitions[0].ErrorCode = kerr.CoordinatorLoadInProgress.Code
		return resp
	}
	able := func() bool { return s.p.Transaction() == "able" }
	call := func(f func(int64) error) {
		s.do(func(now int64) {
			if err := f(now); err != nil {
				t.Fatal(err)
			}
		})
	}
	s.take()
	s.until("initialized", able)
	call(s.p.Begin)
	s.send(0, 1)
	s.until("asked again", func() bool { return s.requests[add] == 2 })
	call(s.p.Abort)
	s.until("aborted", able)
	if s.requests[end] != 1 {
		t.Errorf("EndTxn came %d times, expected once", s.requests[end])
	}
}

// A batch is refused since the one before it has failed, and that one is on its way again when
// the transaction is aborted. Nothing of it goes into the next transaction.
func TestAbortLeavesNoBatchBehind(t *testing.T) {
	const produce = 0
	s := newSender(t, ProducerConfig{Acks: AcksAll, TransactionalID: "x"})
	s.transactionsOf()
	able := func() bool { return s.p.Transaction() == "able" }
	s.take()
	s.until("initialized", able)
	s.do(func(now int64) { _ = s.p.Begin(now) })
	s.send(0, 1)
	s.settle()

	s.delay = 500_000
	s.answers[produce] = failing(kerr.NotEnoughReplicas, 0, 1)
	s.send(0, 1)
	s.run(s.now + 400_000)
	s.answers[produce] = failing(kerr.OutOfOrderSequenceNumber, 0, 1)
	s.send(0, 1)
	s.until("sent again", func() bool { return s.values(0) == "0 1" })
	s.do(func(now int64) { _ = s.p.Abort(now) })
	s.until("aborted", able)

	s.do(func(now int64) { _ = s.p.Begin(now) })
	s.send(0, 1)
	s.settle()
	if got := s.values(0); got != "0 1 3" {
		t.Errorf("the log has %q, expected 0 1 3: record 2 was aborted", got)
	}
}

// A program aborts because it has lost its partitions, and the group refuses its offsets for
// the same reason. That ends the transaction, not the producer.
func TestAbortWhileOffsetsAreRefused(t *testing.T) {
	const commitOffsets = 28
	s := newSender(t, ProducerConfig{Acks: AcksAll, TransactionalID: "x"})
	s.transactionsOf()
	s.answers[commitOffsets] = func(*asked) kmsg.Response {
		refused := []kmsg.TxnOffsetCommitResponseTopicPartition{{ErrorCode: kerr.IllegalGeneration.Code}}
		return &kmsg.TxnOffsetCommitResponse{Topics: []kmsg.TxnOffsetCommitResponseTopic{{Topic: "t", Partitions: refused}}}
	}
	s.take()
	s.until("initialized", func() bool { return s.p.Transaction() == "able" })
	s.delay = 500_000
	s.do(func(now int64) {
		_ = s.p.Begin(now)
		_ = s.p.SendOffsets(now, GroupMetadata{Group: "g"}, []Offset{{Topic: "t"}})
	})
	s.until("offsets sent", func() bool { return s.requests[commitOffsets] == 1 })
	s.do(func(now int64) { _ = s.p.Abort(now) })
	s.until("ended", func() bool { return s.p.Transaction() != "aborting" })
	if got := s.p.Transaction(); got != "able" {
		t.Errorf("the producer is %s, expected able", got)
	}
}

// A coordinator that does not know one partition yet attempts none of the others. All are asked
// for again, whichever stands first in its answer.
func TestAddThatWasNotAttempted(t *testing.T) {
	const add = 24
	s := newSender(t, ProducerConfig{Acks: AcksAll, TransactionalID: "x"})
	s.transactionsOf()
	agree := s.answers[add]
	s.answers[add] = func(a *asked) kmsg.Response {
		resp := agree(a).(*kmsg.AddPartitionsToTxnResponse)
		if p := resp.Topics[0].Partitions; len(p) == 2 {
			p[0].ErrorCode, p[1].ErrorCode = kerr.OperationNotAttempted.Code, kerr.UnknownTopicOrPartition.Code
			s.answers[add] = agree
		}
		return resp
	}
	s.take()
	s.until("initialized", func() bool { return s.p.Transaction() == "able" })
	s.delay = 10_000
	s.do(func(now int64) { _ = s.p.Begin(now) })
	for partition := range int32(3) {
		s.send(partition, 1)
	}
	s.settle()
	if len(s.acked) != 3 {
		t.Errorf("%d of 3 records are acknowledged, and the transaction is %s", len(s.acked), s.p.Transaction())
	}
}
