package thrift

import (
	"bytes"
	"errors"
	"math"

	"grapevine/protocols/machine"
	"grapevine/protocols/thrift/wire"
)

// Server is the called end of one connection, a machine.Conn.
type Server struct {
	conn
	busy  bool  // the call below is being executed
	call  Event // that was told last
	final bool  // the connection ends with this call
	needs bool  // Poll has found no whole message in what has come
}

// NewServer returns a server on a new connection.
func NewServer(c Config) *Server { return &Server{conn: newConn(c, false)} }

// maxUnsentBytes is how much may wait for a client that does not read before it is
// served no more: a thread would hang in its write.
const maxUnsentBytes = 1 << 20

// Stalled says that further calls wait until more of Output is sent. Poll tells them then.
func (s *Server) Stalled() bool { return len(s.out.rest()) > maxUnsentBytes }

// Window is how many bytes Receive takes now; more end the connection. A caller that keeps
// to it slows down a client that calls faster than it is answered. Poll makes room.
func (s *Server) Window() int {
	room := unreadMessages*s.config.MaxMessageBytes - s.Unread()
	if s.ended || room == 0 && s.needs { // waiting would make no room
		return math.MaxInt32
	}
	return room
}

// Receive takes bytes. They are the caller's again afterwards.
func (s *Server) Receive(now int64, b []byte) {
	s.needs = false
	s.conn.Receive(now, b)
}

// Poll returns the next event, until there is none. The next call is told when
// the one before is answered, as a server does that has a thread for each
// connection.
//
// A message of any type is a call, as in the processors of Java, Go and Python.
func (s *Server) Poll() (Event, bool) {
	if s.busy || s.ended || s.Stalled() {
		return s.over()
	}
	f, m, ok := s.next()
	if s.needs = !ok; s.needs {
		return s.over()
	}
	s.busy, s.final = true, f.last
	s.call = Event{Kind: Called, Method: m.Name, Seq: m.Seq, Oneway: m.Type == wire.Oneway, Bytes: f.bytes, Info: f.info, value: &s.value}
	if s.call.Oneway && s.config.Transport == HTTP && !f.deaf {
		s.send(m, nil) // a request needs a response, and this one need not wait: THttpServer of lib/py
	}
	return s.call, true
}

// Reply answers the call that was told last. If nobody waits for the answer, or
// result is nil, it only says that the call is done.
func (s *Server) Reply(_ int64, result Struct) { s.answer(wire.Reply, result, !s.call.Oneway) }

func (s *Server) answer(t wire.MessageType, content Struct, isHeard bool) {
	if !s.busy || s.ended {
		return
	}
	s.busy = false
	if isHeard && content != nil {
		_, method := Split(s.call.Method)
		s.send(wire.Message{Name: method, Type: t, Seq: s.call.Seq}, content)
	} else if isHeard && s.config.Transport == HTTP {
		s.send(wire.Message{}, nil) // a request needs a response
	}
	if s.final {
		s.end(nil)
	}
}

// Fail ends the call that was told last with an error that its interface does not
// declare. The client is told what an *ApplicationError says, that its arguments
// cannot be read (ProtocolError), and of all else no more than InternalError; with
// CloseOnFailure it hears of an InternalError by the connection's end. So does
// ProcessFunction of lib/java.
//
// An unknown method is answered even if nobody waits (TBaseProcessor of lib/java,
// and the processors of Go and Python): the client's next call reads that.
func (s *Server) Fail(_ int64, err error) {
	var known *ApplicationError
	var fault *wire.Fault
	_, method := Split(s.call.Method)
	switch {
	case errors.As(err, &known) && !(s.config.CloseOnFailure && known.Code == InternalError):
	case errors.As(err, &fault) || errors.Is(err, wire.ErrShort):
		known = &ApplicationError{ProtocolError, err.Error()}
	case s.config.CloseOnFailure:
		s.end(err)
		return
	default:
		known = &ApplicationError{InternalError, "Internal error processing " + method}
	}
	s.answer(wire.Exception, known, !s.call.Oneway || known.Code == UnknownMethod && s.config.Transport != HTTP)
}

// Closed says that the transport is no more. Ended has an error if the client did
// not wait for its answer, or did not say all of a message.
func (s *Server) Closed(int64) {
	begun := s.in.rest()
	if s.config.Transport == HTTP {
		begun = bytes.TrimLeft(begun, "\r\n") // empty lines begin no request
	}
	switch {
	case s.busy && !s.call.Oneway:
		s.end(ErrLost)
	case !s.busy && len(begun) > 0:
		s.end(wire.ErrShort)
	default:
		s.end(nil)
	}
	// The readers and the writer point into the buffers, and would keep them.
	s.out, s.carrier, s.value.body = pipe{}, nil, nil
	s.speak(s.cover.protocol)
}

// Deadline is machine.Never: a server waits for its client.
func (s *Server) Deadline() int64 { return machine.Never }

// Tick has nothing to do.
func (s *Server) Tick(int64) {}
