package kafka

import (
	"cmp"
	"errors"
	"fmt"
	"math"

	"grapevine/protocols/kafka/client"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// producerNode is a node with a producer: a program that writes records.
type producerNode struct {
	clientProcess
	w        *cluster
	member   int
	client   *client.Client
	producer *client.Producer
	value    []byte // of the record that is being made
	due      bool   // it is time for the next record
	extra    int    // records that the visitor asked for
	more     int    // those of them that come on top of the plan
	txn      transaction
	why      error // why the producer is of no more use
}

const timerMake = driver.TimersOwn

func (s *producerNode) Start(h *sim.Host) {
	name := fmt.Sprintf("producer-%d", s.member)
	s.w.history.Forget(h.Now(), s.member)
	s.w.forgetTransaction(h.Now(), s.member)
	to := s.w.clientConfig(name, h, s.w.plan.produceSlack)
	if s.w.writesTable(s.member) {
		to.Bootstrap = []client.Address{{Host: tableHost, Port: insidePort}}
	}
	s.client = client.New(to)
	s.clientProcess = s.w.clientProcess(h, s.client, s.settle)
	config := s.w.plan.produce
	config.BufferBytes = math.MaxInt32 // work waits for room by itself, where the client would refuse a record
	if s.w.plan.txn > 0 {
		config.TransactionalID = name
	}
	p, err := s.client.NewProducer(int64(h.Now()), config)
	if err != nil {
		panic("kafka: " + err.Error()) // the plan contradicts itself
	}
	s.producer, s.due = p, h.Now() >= s.w.plan.starts
	if !s.due {
		h.After(s.w.plan.starts-h.Now(), timerMake)
	}
	s.work(h)
	s.settle(h)
}

// work makes the records that are due.
func (s *producerNode) work(h *sim.Host) {
	p := &s.w.plan
	if !s.w.open() {
		if s.due {
			s.due = false
			h.After(openPause, timerMake)
		}
		return
	}
	for s.why == nil && s.producer.Pending() < s.most() {
		if s.full() {
			if !s.due {
				return
			}
			s.endTransaction(h)
		}
		planned := !s.madeAll() && s.due
		if !planned && s.extra == 0 || !s.inTransaction(h) {
			return
		}
		s.make(h)
		switch {
		case !planned:
			s.extra--
			if s.more > 0 {
				s.more--
				s.w.history.Unplanned(s.member)
			}
		case p.every > 0:
			s.due = false
			h.After(p.every, timerMake)
		}
	}
}

// madeAll says whether the producer has made the records of the plan.
func (s *producerNode) madeAll() bool {
	if w := s.w; w.outside != nil && w.race != nil { // at the bridge no end of the run stops a race
		return w.race.over()
	}
	return s.w.history.Made[s.member] >= s.w.plan.records
}

// done says whether nothing more is to be expected of the producer.
func (s *producerNode) done() bool {
	return s.why != nil || s.madeAll() && s.w.history.Waiting[s.member] == 0 && s.extra == 0 && !s.txn.open
}

// maxPending is how many records a producer may have under way, and
// maxPendingBytes how many bytes of them: Kafka's buffer.memory.
const (
	maxPending      = 5000
	maxPendingBytes = 32 << 20
)

func (s *producerNode) most() int {
	return cmp.Or(s.w.plan.window, min(maxPending, max(1, maxPendingBytes/s.w.plan.size)))
}

// make sends one record.
func (s *producerNode) make(h *sim.Host) {
	p, l := &s.w.plan, &s.w.history
	which := -1
	if p.keys > 0 {
		if which = l.SentBy(s.member) % p.keys; !p.inTurn {
			which = h.Ctx().Intn(p.keys)
		}
	}
	topic := l.SentBy(s.member) % len(p.topics)
	if p.table {
		topic = s.member
	}
	number := l.Begin(h.Now(), s.member, which, topic)
	h.Note(noteSent, pack(number, 0, 0))
	s.value = l.Value(s.value[:0], number)
	err := s.producer.Send(int64(h.Now()), client.Message{Topic: p.topics[topic], Partition: client.AnyPartition,
		Key: messages.Key(which), Value: s.value, ID: uint64(number)})
	if s.txn.open {
		in := &s.w.inTxn[s.member]
		in.records = append(in.records, number)
	}
	if err != nil {
		l.Settle(h.Now(), number, messages.Failed, -1, -1)
		s.noteEnd(h, noteFailed, pack(number, 0, 0))
	}
}

// settle hands on what the machine says, until it says nothing more.
func (s *producerNode) settle(h *sim.Host) {
	var late []int
	for {
		s.w.drain(h, &s.Process, s.client)
		e, ok := s.producer.Poll()
		if !ok {
			break
		}
		s.heard(h, e)
		if e.Kind == client.Acked && s.w.ackedLate(&s.w.history.All[e.ID]) {
			late = append(late, int(e.ID))
		}
		s.work(h)
	}
	s.w.countLate(late)
	s.Arm(h)
}

func (s *producerNode) heard(h *sim.Host, e client.ProducerEvent) {
	l := &s.w.history
	switch e.Kind {
	case client.Acked:
		l.Settle(h.Now(), int(e.ID), messages.Acked, e.Partition, e.Offset)
		if l.acks[s.member]++; s.w.race != nil {
			s.w.race.hearsAck(s.member)
		}
		l.lastAck[s.member] = h.Now()
		if s.w.unconfirmed() {
			l.Assumed++ // as by Assume, which would not keep the partition
		}
		s.noteEnd(h, noteAcked, pack(int(e.ID), e.Partition, e.Offset))
	case client.Failed:
		if s.w.asked && errors.Is(e.Err, client.ErrAborted) {
			s.w.unsent = append(s.w.unsent, int(e.ID))
		}
		l.Settle(h.Now(), int(e.ID), messages.Failed, -1, -1)
		s.noteEnd(h, noteFailed, pack(int(e.ID), 0, 0))
	case client.Fatal:
		s.why, s.txn.timedOut = e.Err, s.overdue(h.Now())
	default:
		s.transacted(h, e)
	}
}

// noteEnd writes down how a record has ended, and whether the producer's waiting ends with it.
func (s *producerNode) noteEnd(h *sim.Host, code uint16, value int64) {
	if s.w.history.Waiting[s.member] == 0 {
		s.w.doings.Next(s.w.net, lab.Resting)
	}
	h.Note(code, value)
}

// unconfirmed says that producers ask for no acknowledgement: a record counts as written when it is sent.
func (w *cluster) unconfirmed() bool { return w.plan.produce.Acks == client.AcksNone }

// What a visitor may order.
const (
	orderMore   = "message" // send one more than planned
	orderRecord = "record"  // send one now, which counts as a planned one while any are left
	orderAbort  = "abort"   // take back the open transaction
)

// maxExtra is how many records may be ordered and not be sent yet.
const maxExtra = 100

func (*producerNode) Accepts(args []string) error {
	if len(args) == 1 && (args[0] == orderMore || args[0] == orderRecord || args[0] == orderAbort) {
		return nil
	}
	return lab.Say("producers take the orders %q, %q and %q", "生产者只接受命令“%s”、“%s”和“%s”", orderMore, orderRecord, orderAbort)
}

func (s *producerNode) Order(h *sim.Host, args []string) {
	switch args[0] {
	case orderMore:
		s.more = min(s.more+1, maxExtra)
		fallthrough
	case orderRecord:
		s.extra = min(s.extra+1, maxExtra)
		s.work(h)
	case orderAbort:
		if s.txn.open && !s.txn.ending {
			s.abort(h)
		}
	}
	s.settle(h)
}

func (s *producerNode) Wake(h *sim.Host, t sim.Timer) {
	if t == driver.TimerMachine {
		s.Tick(h)
	} else {
		s.due = true
		s.work(h)
	}
	s.settle(h)
}
