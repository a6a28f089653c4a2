package ownrpc

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// ioBook is what the stories of requests are told from. It is nil, and every method of
// it does nothing, where there are too many to be told of.
type ioBook struct {
	requests numbered[ioRequest]
	said     noteNumbers
	doings   lab.Doings
	open     map[ioEnd]int // the request on each connection; only looked up
}

// ioEnd is the client's end of a connection.
type ioEnd struct {
	node sim.NodeID
	port uint16
}

// ioRequest is one request.
type ioRequest struct {
	server int // among those of the run
	bytes  int
	client ioEnd
	asked  sim.Time
	steps  []ioStep
	fate   ioFate
	ended  sim.EventID
	// When it had come whole, was read, and when the database answered.
	came, read, found sim.Time
}

// ioStep is something that happened to a request.
type ioStep struct {
	event        sim.EventID
	what         ioWhat
	thread       int16
	count, most  int32 // as ioWhat says
	took         sim.Time
	rest, toDead bool // of ioSends: half was sent before; its server has crashed
}

type ioWhat uint8

const (
	ioSendsHalf    ioWhat = iota
	ioSends               // the whole, or the rest
	ioComesHalf           // count of most bytes
	ioComesTooSoon        // its connection is not accepted yet
	ioComesQueued         // its connection has no thread; count are before it
	ioComes               // count threads or connections are before it
	ioTaken               // by a thread, after it waited
	ioRead
	ioStalls
	ioFound   // the database has answered; count as in ioComes
	ioReplied // the reply is made
	ioOverdue
	ioAnswered
	ioTurnedAway
	ioBroken  // the connection is lost
	ioGivesUp // the client, when the run is over
)

type ioFate uint8

const (
	ioIsSent ioFate = iota
	ioIsHalf
	ioIsThere
	ioIsRead
	ioIsReplied
	ioIsAnswered
	ioIsLate
	ioIsLost
	ioIsGivenUp
)

// ask opens a request on a connection, and returns its number.
func (b *ioBook) ask(h *sim.Host, s *sim.Stream, server, bytes int) int {
	if b == nil {
		return 0
	}
	client := ioEnd{h.Self(), s.LocalPort()}
	number := b.requests.add(ioRequest{server: server, bytes: bytes, client: client, asked: h.Now(), fate: ioIsHalf})
	b.open[client] = number
	return number
}

// of returns a request, nil if there is none to tell of.
func (b *ioBook) of(number int) *ioRequest {
	if b == nil {
		return nil
	}
	return b.requests.of(number)
}

// on is the request that is open on a connection, as its server sees it; 0 for none.
func (b *ioBook) on(s *sim.Stream) int {
	if b == nil {
		return 0
	}
	return b.open[ioEnd{s.Peer(), s.PeerPort()}]
}

// close is the end of a request.
func (b *ioBook) close(h *sim.Host, s *sim.Stream, number int, fate ioFate) {
	if b == nil || number == 0 {
		return
	}
	delete(b.open, ioEnd{h.Self(), s.LocalPort()})
	if r := b.requests.of(number); r != nil {
		r.fate, r.ended = fate, h.Ctx().Cause()
	}
}

// step writes down what happens to a request now. It returns the request, nil if there
// is none to tell of.
func (b *ioBook) step(h *sim.Host, number int, s ioStep) *ioRequest {
	r := b.of(number)
	if r != nil {
		if s.event == 0 {
			s.event = h.Ctx().Cause()
		}
		r.steps = append(r.steps, s)
	}
	return r
}

// reaches writes down how far a request has come, unless its client is through with it.
func (r *ioRequest) reaches(fate ioFate) {
	if r != nil && r.ended == 0 {
		r.fate = fate
	}
}

// arrived tells where a request stands whose bytes have come: who has to serve it, and
// who is before it.
func (s *ioServer) arrived(h *sim.Host, c *ioConn) {
	number := s.tally.book.on(c.stream)
	r := s.tally.book.of(number)
	if r == nil || c.gone {
		return
	}
	c.request = number
	step := ioStep{what: ioComes, thread: int16(c.worker)}
	have, _ := c.pipe.Held()
	have += c.stream.Unread()
	switch {
	case have < r.bytes:
		step.what, step.count, step.most = ioComesHalf, int32(have), int32(r.bytes)
	case c.number == 0 && s.model != ioLoop:
		step.what = ioComesTooSoon
	case c.worker == nobody:
		step.what = ioComesQueued
		for i := range s.queue.len() {
			if s.queue.at(i) == c {
				step.count = int32(i)
			}
		}
	default:
		step.count = s.before(c)
	}
	if s.tally.book.step(h, number, step); step.what != ioComesHalf {
		r.came, r.fate = h.Now(), ioIsThere
	}
}

// before is how many have their turn before a connection that has something to do.
func (s *ioServer) before(c *ioConn) int32 {
	w := &s.workers[c.worker]
	if s.model != ioLoop {
		if s.cpu.threads[c.worker].state == threadReady {
			return int32(s.cpu.ready.len()) // itself, for the one that runs
		}
		return 0
	}
	if !c.listed {
		return 0
	}
	n := w.ready.len() - 1
	if w.conn != nil {
		n++
	}
	return int32(n)
}

// taken tells that a thread turns to a connection whose request has waited for it.
func (s *ioServer) taken(h *sim.Host, t int, c *ioConn) {
	r := s.tally.book.of(c.request)
	if r == nil || r.fate != ioIsThere && r.fate != ioIsRead {
		return
	}
	if waited := h.Now() - max(r.came, r.found); waited >= sim.Millisecond {
		s.tally.book.step(h, c.request, ioStep{what: ioTaken, thread: int16(t), took: waited})
	}
}
