package zeromq

import (
	"encoding/binary"
	"errors"
)

// MayTake says why Take has nothing: ErrState, ErrUnsupported, ErrClosed, or nil if
// a message may come.
func (s *Socket) MayTake() error {
	switch {
	case s.closed:
		return ErrClosed
	case ways[s.kind].take == no:
		return ErrUnsupported
	case s.kind == Req && !s.awaits, s.kind == Rep && s.awaits:
		return ErrState
	}
	return nil
}

// Take returns the next message for the program, of the pipes in turn.
func (s *Socket) Take(now int64) (parts [][]byte, ok bool) {
	s.now = now
	if s.MayTake() != nil {
		return nil, false
	}
	if s.kind == XPub {
		return s.takeAsked()
	}
	for {
		p, m := s.next()
		if p == nil {
			return nil, false
		}
		why := Reason(0)
		switch s.kind {
		case Sub:
			if !s.wants.match(m[0]) {
				why = Unwanted
			}
		case Router:
			m = append(Message{[]byte(p.name)}, m...)
		case Rep:
			m, why = s.request(p, m)
		case Req:
			m, why = s.reply(p, m)
		}
		if why == 0 {
			return m, true
		}
		s.drop(p, m, why)
	}
}

// next takes a message from the pipe whose turn it is; nil: there is none.
func (s *Socket) next() (*pipe, Message) {
	p := s.taking.next(func(p *pipe) bool {
		p.in.idle = len(p.in.waiting) == 0
		return !p.in.idle
	})
	if p == nil {
		return nil, nil
	}
	m, opened := p.in.pop()
	if opened {
		s.read(p)
	}
	if p.state == Over && len(p.in.waiting) == 0 {
		s.remove(p)
	}
	return p, m
}

// request takes the way back off a REP's request: all parts up to an empty one.
func (s *Socket) request(p *pipe, m Message) (Message, Reason) {
	for i, part := range m[:len(m)-1] {
		if len(part) == 0 {
			s.awaits, s.partner, s.full = true, p, p.out.full()
			s.path = m[: i+1 : i+1]
			return m[i+1:], 0
		}
	}
	return m, Malformed
}

// reply takes what a REQ's answer has before its first part, if it is the answer.
func (s *Socket) reply(p *pipe, m Message) (Message, Reason) {
	if s.partner != nil && p != s.partner {
		return m, Late
	}
	rest := m
	if s.options.ReqCorrelate {
		if len(m[0]) != 4 || binary.LittleEndian.Uint32(m[0]) != s.number {
			return m, Late
		}
		rest = m[1:]
	}
	if len(rest) < 2 || len(rest[0]) > 0 {
		return m, Malformed
	}
	s.awaits, s.partner = false, nil
	return rest[1:], 0
}

var errEnvelope = errors.New("zeromq: an answer came without the empty part before it")

// hasEnvelope says whether an answer begins as any REQ's must: with an empty part,
// or a number of four bytes and an empty part. libzmq ends the connection otherwise.
func hasEnvelope(m Message) bool {
	if len(m[0]) == 4 && len(m) > 1 {
		m = m[1:]
	}
	return len(m) > 1 && len(m[0]) == 0
}

// arrived puts a message behind those that wait in its pipe.
func (s *Socket) arrived(p *pipe, m Message) {
	for (s.kind == Pub || s.kind == XPub) && isSubscription(m[0]) {
		s.subscribed(p, m[0][0] == 1, string(m[0][1:]))
		if m = m[1:]; len(m) == 0 || p.state != Up {
			return
		}
	}
	switch {
	case s.closed:
	case s.kind == XPub:
		s.tellAsked(m)
	case ways[s.kind].take == no:
	case s.kind == Req && !hasEnvelope(m):
		s.fail(p, errEnvelope)
	default:
		if old := p.in.push(m); old != nil {
			s.drop(p, old, Replaced)
		}
		if p.in.idle {
			p.in.idle = false
			s.taking.wake(p)
		}
		s.tellReadable()
	}
}
