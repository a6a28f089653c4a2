package thrift

import (
	"errors"

	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/services"
	"grapevine/wasm/driver"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// serverNode is a server with a thread for each connection, as Apache's
// TThreadPoolServer has them. It serves the lab's interface, and Apache's test
// interface for programs outside.
type serverNode struct {
	sim.Idle
	w       *world
	member  int
	started sim.Time       // when this life began
	threads []*thread      // one that is over is used again
	store   services.Store // for programs outside
	all     services.Processor
	calls   int
	last    []int // the last orders that it was at
	listed  int   // all that have been among those
}

// thread is a connection and the call that it works on.
type thread struct {
	driver.Conn
	machine *thrift.Server
	kind    uint8 // of what it sends now
	gone    bool  // the connection has ended
	puzzled bool  // it holds bytes that make no message
	heard   bool  // it has read a call
	counted bool  // its first bytes are among the messages that could not be read
	works   bool
	order   int // -1: from outside, or none
	soldOut bool
	last    bool // somebody outside sends no more, and may still wait for answers
	result  thrift.Struct
	err     error
}

// timerWork is the first of the threads' timers.
const timerWork = driver.TimersOwn

// shownOrders is how many of the last orders a card shows.
const shownOrders = 12

func (k *serverNode) Start(h *sim.Host) {
	k.started = h.Now()
	k.all = offered(&k.store)
	h.Listen(k.w.plan.port(k.member))
}

func (k *serverNode) Opened(_ *sim.Host, s *sim.Stream) {
	p := &k.w.plan
	t := &thread{machine: thrift.NewServer(thrift.Config{Protocol: p.protocol(k.member), Transport: p.serverTransport, CloseOnFailure: p.hangUp}), order: -1}
	outside := int(s.Peer()) >= p.clients
	mark := func(b []byte) (uint8, int) { // a thread answers one call at a time
		if !outside {
			k.w.tally.sent[p.protocol(k.member)] += len(b)
		}
		return t.kind, len(b)
	}
	t.Conn = driver.Conn{Machine: t.machine, Stream: s, Marks: driver.MarkFunc(mark)}
	s.User = t
	if outside {
		k.watchOutside(t)
	}
	for i, old := range k.threads {
		if old.gone && !old.works {
			k.threads[i] = t
			return
		}
	}
	k.threads = append(k.threads, t)
}

func (k *serverNode) Data(h *sim.Host, s *sim.Stream) {
	t := s.User.(*thread)
	t.Read(h)
	k.serve(h, t)
	if s.EOF() && !t.last {
		t.Close()
	}
}

func (k *serverNode) Writable(h *sim.Host, s *sim.Stream) { k.flush(h, s.User.(*thread)) }

// flush sends what waits, and goes on with the calls that a long answer has held back.
func (k *serverNode) flush(h *sim.Host, t *thread) {
	stalled := t.machine.Stalled()
	t.Flush(h)
	if stalled && !t.machine.Stalled() {
		k.serve(h, t)
	}
}

func (k *serverNode) Closed(h *sim.Host, s *sim.Stream) {
	t := s.User.(*thread)
	t.machine.Closed(int64(h.Now()))
	k.serve(h, t)
	t.gone = true
}

// serve takes the calls of a connection, one after the other.
func (k *serverNode) serve(h *sim.Host, t *thread) {
	for e, ok := t.machine.Poll(); ok; e, ok = t.machine.Poll() {
		switch e.Kind {
		case thrift.Called:
			k.called(h, t, e)
		case thrift.Ended:
			if e.Err != nil && !errors.Is(e.Err, errBug) && !errors.Is(e.Err, thrift.ErrLost) {
				if !t.counted {
					k.misreads(t)
				}
				h.Note(noteRejected, 0)
				k.tellEnd(t, e.Err)
			}
			t.Close()
		}
	}
	if t.Resume(h) {
		k.serve(h, t)
		return
	}
	// Where the ends agree, a message may still be on its way.
	if unread := t.machine.Unread(); unread > 0 && !t.works && !t.puzzled && k.w.plan.serverTransport != k.w.plan.transport {
		t.puzzled = true
		if t.counted = !t.heard && int(t.Stream.Peer()) < k.w.plan.clients; t.counted { // a first call comes whole
			k.misreads(t)
		}
		h.Note(notePuzzled, int64(unread))
	}
	if t.last && !t.works && !t.machine.Stalled() {
		t.Close()
	}
	k.flush(h, t)
}

// misreads counts a message that a thread cannot read.
func (k *serverNode) misreads(t *thread) {
	k.w.tally.rejected++
	k.w.tally.misread = k.w.with(k.w.tally.misread, t.Stream.Peer())
}

// called begins the work on a call. Its result is computed at once, since the arguments
// belong to the machine, and is sent when the time of the work is over.
func (k *serverNode) called(h *sim.Host, t *thread, e thrift.Event) {
	w := k.w
	k.calls++
	t.heard = true
	if e.Oneway && w.plan.serverTransport == thrift.HTTP {
		t.kind = kindReply // it has its empty response at once
	}
	work := w.plan.work
	if int(t.Stream.Peer()) >= w.plan.clients { // somebody from outside
		t.result, t.err = k.all.Process(&e)
		if work == usualWork && services.Shop(&k.store).Describe(e.Method, false) == nil {
			work = 0
		}
	} else {
		shop := shopping{Store: &services.Store{}} // what the lab's clients buy is in its book
		t.result, t.err = services.OrdersProcessor{Orders: &shop}.Process(&e)
		t.order, t.soldOut = w.book.Find(shop.id), shop.soldOut
		if t.err != nil { // it cannot be read: a field that is required is not there
			k.misreads(t)
			h.Note(noteRejected, 0)
		}
	}
	if t.err != nil {
		k.answer(h, t)
		return
	}
	if t.order >= 0 && w.plan.slow > 0 && w.became[t.order].nth == 3 {
		work = w.plan.slow
	}
	if every := w.plan.bugs; every > 0 && k.calls%every == 0 {
		t.err = errBug
	}
	t.works = true
	h.Note(noteStarts, orders.Note(t.order, k.working()))
	for i, one := range k.threads {
		if one == t {
			h.After(work, timerWork+sim.Timer(i))
		}
	}
}

// errBug is what goes wrong in a server's program.
var errBug = errors.New("integer divide by zero")

func (k *serverNode) Wake(h *sim.Host, timer sim.Timer) {
	t := k.threads[timer-timerWork]
	t.works = false
	k.done(h, t)
	k.answer(h, t)
	k.serve(h, t)
}

// done counts what a thread has worked on.
func (k *serverNode) done(h *sim.Host, t *thread) {
	w, n := k.w, t.order
	switch {
	case errors.Is(t.err, errBug):
		if n >= 0 {
			w.became[n].failed = true
			k.show(n)
		}
		h.Note(noteBug, orders.Note(n, k.working()))
	case t.soldOut:
		h.Note(noteSoldOut, orders.Note(n, k.working()))
	case n >= 0:
		w.book.Execute(n)
		h.Note(noteExecutes, orders.Note(n, k.working()))
		k.show(n)
	}
}

// show puts an order on the card.
func (k *serverNode) show(n int) {
	k.last = orders.Latest(k.last, n, shownOrders)
	k.listed++
}

// answer sends what a call came to.
func (k *serverNode) answer(h *sim.Host, t *thread) {
	if t.kind = kindReply; t.err != nil {
		t.kind = kindError
		t.machine.Fail(int64(h.Now()), t.err)
	} else {
		t.machine.Reply(int64(h.Now()), t.result)
	}
	t.result, t.err, t.order = nil, nil, -1
}

func (k *serverNode) working() (n int) {
	for _, t := range k.threads {
		if t.works {
			n++
		}
	}
	return n
}
