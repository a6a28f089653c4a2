package zeromq

import (
	"slices"

	"grapevine/protocols/machine"
	"grapevine/protocols/splitmix"
	"grapevine/protocols/zmtp"
)

// Socket is a machine.Process with pipes for its connections.
type Socket struct {
	kind    Type
	options Options
	luck    uint64
	now     int64
	last    PipeID
	pipes   []*pipe // in the order in which they were made
	byID    map[PipeID]*pipe
	sending ring // those that messages can go to, by turns
	taking  ring // those that messages come from, by turns
	events  []Event

	blocked  bool // Send was refused with ErrAgain
	readable bool // Readable waits to be polled
	closed   bool
	gone     bool
	closeBy  int64 // when the lingering ends; 0: never

	wants      topics    // of a SUB or XSUB
	asked      []Message // of an XPUB: what its peers subscribed to, for the program
	askedBytes int
	names      map[string]*pipe
	number     uint32  // of a ROUTER's next nameless peer, or of a REQ's latest request
	partner    *pipe   // whom a REQ asked, or whom a REP answers
	awaits     bool    // a REQ waits for an answer, or a REP owes one
	full       bool    // the client's pipe was full when a REP took the request
	path       Message // back to the client, with the empty part
}

// New makes a socket. seed is its luck: when it dials again, and how a ROUTER calls
// its peers.
func New(t Type, o Options, seed uint64) *Socket {
	for _, mark := range [...]*int{&o.SendHWM, &o.RecvHWM} {
		switch {
		case *mark == 0:
			*mark = 1000
		case *mark < 0:
			*mark = 0
		}
	}
	if o.ReconnectMicros == 0 {
		o.ReconnectMicros = 100_000
	}
	if t.subscribes() {
		o.LingerMicros = 0 // nobody waits for subscriptions to arrive
	}
	s := &Socket{kind: t, options: o, luck: seed, byID: map[PipeID]*pipe{}, names: map[string]*pipe{}}
	s.number = uint32(s.random())
	return s
}

// Type is the socket's.
func (s *Socket) Type() Type { return s.kind }

func (s *Socket) random() uint64 { return splitmix.Next(&s.luck) }

func (s *Socket) tell(e Event) { s.events = append(s.events, e) }

func (s *Socket) tellReadable() {
	if !s.readable {
		s.readable = true
		s.tell(Event{Kind: Readable})
	}
}

// drop tells of a message that was thrown away.
func (s *Socket) drop(p *pipe, m Message, why Reason) {
	e := Event{Kind: Dropped, Message: m, Reason: why}
	if p != nil {
		p.dropped++
		e.Pipe, e.Endpoint = p.id, p.endpoint
	}
	s.tell(e)
}

// Poll returns the next event, until there is none.
func (s *Socket) Poll() (Event, bool) {
	if len(s.events) == 0 {
		return Event{}, false
	}
	e := s.events[0]
	if s.events = s.events[1:]; len(s.events) == 0 {
		s.events = nil
	}
	switch e.Kind {
	case Readable:
		s.readable = false
	case Output:
		if p := s.byID[e.Pipe]; p != nil {
			p.output = false
		}
	}
	return e, true
}

// Receive takes bytes of a pipe's transport. They are the caller's again afterwards.
func (s *Socket) Receive(now int64, id PipeID, b []byte) {
	s.now = now
	if p := s.byID[id]; p != nil && p.conn != nil && !p.leaving {
		p.conn.Receive(now, b)
		s.read(p)
	}
}

// Output is what is to be sent on a pipe; Sent says how much of it the transport took.
func (s *Socket) Output(id PipeID) []byte {
	if p := s.byID[id]; p != nil && p.conn != nil {
		return p.conn.Output()
	}
	return nil
}

func (s *Socket) Sent(id PipeID, n int) {
	p := s.byID[id]
	if p == nil || p.conn == nil {
		return
	}
	p.conn.Sent(n)
	s.write(p)
}

// Window is how many bytes Receive takes of a pipe now; 0: its queue is at the
// mark. Room tells when it has opened again.
func (s *Socket) Window(id PipeID) int {
	p := s.byID[id]
	if p == nil || p.conn == nil || p.leaving {
		return batchBytes
	}
	missing := p.conn.Missing()
	if missing == 0 {
		return 0
	}
	return max(missing, batchBytes)
}

// Deadline is when Tick is to be called; machine.Never: there is nothing to wait for.
func (s *Socket) Deadline() int64 {
	at := machine.OrNever(s.closeBy)
	for _, p := range s.pipes {
		if at = min(at, p.due()); p.conn != nil && !p.leaving {
			at = min(at, p.conn.Deadline())
		}
	}
	return at
}

// Tick does what is due: it dials again, sends heartbeats, gives peers up, and ends
// the lingering.
func (s *Socket) Tick(now int64) {
	s.now = now
	if s.closeBy != 0 && now >= s.closeBy {
		s.giveUp()
	}
	for _, p := range slices.Clone(s.pipes) {
		if now >= p.due() {
			if p.at = 0; p.state == Waiting {
				s.dial(p)
			} else {
				p.conn = nil // its greeting took too long
				s.fail(p, zmtp.ErrSilent)
			}
		}
		if p.conn != nil && !p.leaving && now >= p.conn.Deadline() {
			p.conn.Tick(now)
			s.read(p)
			s.write(p)
		}
	}
}

// Close ends the socket. It lingers for what is still to be sent, and then is Gone.
func (s *Socket) Close(now int64) {
	if s.now = now; s.closed {
		return
	}
	s.closed, s.asked = true, nil
	linger := s.options.LingerMicros
	if linger >= 0 {
		s.closeBy = now + max(linger, 1) // so that what is encoded can be sent
	}
	for _, p := range slices.Clone(s.pipes) {
		p.in.clear()
		if linger == 0 {
			s.lose(p, Lingered)
		}
		if len(p.out.waiting) == 0 {
			s.leave(p)
		} else {
			s.read(p) // nobody takes what comes, but the connection goes on
		}
	}
	s.end()
}

// giveUp waits for nothing any more.
func (s *Socket) giveUp() {
	for _, p := range slices.Clone(s.pipes) {
		s.lose(p, Lingered)
		s.leave(p)
		s.remove(p)
	}
	s.end()
}

// end tells that the socket is gone, once it is.
func (s *Socket) end() {
	if s.closed && !s.gone && len(s.pipes) == 0 {
		s.gone, s.closeBy = true, 0
		s.tell(Event{Kind: Gone})
	}
}
