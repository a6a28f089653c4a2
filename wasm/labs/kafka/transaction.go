package kafka

import (
	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// transaction is where a producer is in its transactions, if it makes any. Which
// records are in it the world knows (cluster.inTxn), since a crash forgets it.
type transaction struct {
	ready  bool // the producer may begin one
	open   bool // one has begun
	ending bool // it is being committed or aborted

	timedOut bool // the producer has stopped because it took too long
}

// inTransaction begins a transaction if there is none, and says whether a
// record may be sent.
func (s *producerNode) inTransaction(h *sim.Host) bool {
	t := &s.txn
	switch {
	case s.w.plan.txn == 0:
		return true
	case t.ending || !t.ready:
		return false
	case !t.open:
		t.open = s.producer.Begin(int64(h.Now())) == nil
	}
	return t.open
}

// full says whether the open transaction has all its records.
func (s *producerNode) full() bool {
	n := len(s.w.inTxn[s.member].records)
	return s.txn.open && !s.txn.ending && n > 0 && (n >= s.w.plan.txn || s.madeAll())
}

// endTransaction commits a transaction, or takes it back.
func (s *producerNode) endTransaction(h *sim.Host) {
	t, p := &s.txn, &s.w.plan
	in := &s.w.inTxn[s.member]
	if h.Ctx().Chance(p.aborts) {
		s.abort(h)
		return
	}
	t.ending, in.committing = true, true
	if s.producer.Commit(int64(h.Now())) != nil {
		s.abort(h)
	}
}

func (s *producerNode) abort(h *sim.Host) {
	s.txn.ending, s.w.inTxn[s.member].aborting = true, true
	_ = s.producer.Abort(int64(h.Now())) // if it is refused, the producer says why by an event
}

// txnPause is how long a program that never pauses takes from one transaction
// to the next: one that is taken back before anything was sent takes no time.
const txnPause = sim.Millisecond

// transacted takes what a producer says about its transactions.
func (s *producerNode) transacted(h *sim.Host, e client.ProducerEvent) {
	switch e.Kind {
	case client.Initialized:
		s.txn.ready = true
	case client.TxnBroken:
		s.abort(h)
	case client.TxnCommitted, client.TxnAborted:
		in := &s.w.inTxn[s.member]
		code := noteCommittedTxn
		if e.Kind == client.TxnAborted {
			code = noteAbortedTxn
			for _, number := range in.records {
				s.w.takeBack(h.Now(), number)
			}
		}
		h.Note(code, int64(len(in.records)))
		*in = txnRecords{records: in.records[:0]}
		s.txn, s.w.txnEnded = transaction{ready: true}, h.Now()
		if s.w.plan.every == 0 && s.due {
			s.due = false
			h.After(txnPause, timerMake)
		}
	}
}

// txnRecords are the records of a producer's open transaction.
type txnRecords struct {
	records    []int
	committing bool // it has asked to commit them
	aborting   bool // it has asked to abort
}

// forgetTransaction ends the transaction that a producer's last life left open:
// the coordinator takes it back when the new life begins, unless the commit was
// under way. If that never arrives, markedAborted learns it from the log.
func (w *cluster) forgetTransaction(now sim.Time, producer int) {
	in := &w.inTxn[producer]
	if !in.committing {
		for _, number := range in.records {
			w.takeBack(now, number)
		}
	}
	*in = txnRecords{records: in.records[:0]}
}

// txnTimeout is how long a coordinator lets a transaction be open: the client's default, as in Kafka.
const txnTimeout = 60 * sim.Second

// overdue says whether the producer's transaction has been open for that long. No marker need tell
// of it: its records may be in no log.
func (s *producerNode) overdue(now sim.Time) bool {
	records := s.w.inTxn[s.member].records
	return len(records) > 0 && now-s.w.history.All[records[0]].Sent >= txnTimeout
}

// whyStopped says why a producer is of no more use. After a timeout Kafka's own words,
// PRODUCER_FENCED, speak of a newer producer where there is none.
func (s *producerNode) whyStopped() lab.Text {
	if s.txn.timedOut {
		return lab.Say("its transaction was open for more than %v, and the coordinator has taken it back", "它的事务超过 %v 还没结束，被协调者中止了", txnTimeout)
	}
	return lab.Plain(s.why.Error())
}

// markedAborted writes down the records before an abort marker that their producer has not asked
// for: it may never hear that its transaction took too long.
func (w *cluster) markedAborted(now sim.Time, member int, e *broker.Event) {
	b := w.brokers.Member(member)
	log := b.broker.Log(e.Topic, e.Part)
	if log == nil || w.plan.txn == 0 {
		return
	}
	for _, a := range log.Aborted(e.From, e.From+1) {
		b.look(&broker.PartitionState{Topic: e.Topic, Part: e.Part}, a.First, a.Last, func(r logRecord) {
			if r.number >= 0 && r.producer == a.Producer && !w.inTxn[w.history.All[r.number].Producer].aborting {
				w.takeBack(now, r.number)
			}
		})
	}
}

// takeBack writes down, once, that a record's transaction was taken back.
func (w *cluster) takeBack(now sim.Time, number int) {
	if w.history.All[number].Fate != messages.Aborted {
		w.history.Abort(now, number)
	}
}
