package serve

import (
	"net"
	"testing"
	"time"

	"grapevine/protocols/machine"
)

// Machine is what is served: a machine of many connections, and what it differs in
// from others.
type Machine[ID comparable] struct {
	machine.Process[ID]
	Accept func(now int64, from string) ID
	Window func(ID) int // how many bytes Receive takes now; nil: any
	// Poll returns what the machine wants of a connection, until it wants nothing.
	Poll func() (Wish, ID, bool)
}

// Wish is what a machine wants of a connection.
type Wish uint8

const (
	Nothing Wish = iota
	Send
	Room   // it may be read from again
	Hangup // when all is sent
)

// Server serves a Machine. One goroutine owns the machine; those that read and write
// the sockets hand it functions to call.
type Server[ID comparable] struct {
	listener net.Listener
	begun    time.Time
	start    func(now int64) Machine[ID]
	do       chan func()
	over     chan struct{}

	machine Machine[ID] // here and below: of the machine's goroutine
	conns   map[ID]*socket
}

// socket is one client's connection.
type socket struct {
	net.Conn
	unread  []byte        // that the machine had no room for
	more    chan struct{} // to read again
	writing bool
	hungUp  bool
}

// Start serves what start makes, until the test ends.
func Start[ID comparable](t testing.TB, start func(now int64) Machine[ID]) *Server[ID] {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := &Server[ID]{listener: l, begun: time.Now(), start: start, do: make(chan func()), over: make(chan struct{}), conns: map[ID]*socket{}}
	s.machine = start(s.now())
	go s.accept()
	go s.run()
	t.Cleanup(func() { l.Close(); close(s.over) })
	return s
}

// Addr is where the machine answers.
func (s *Server[ID]) Addr() string { return s.listener.Addr().String() }

func (s *Server[ID]) now() int64 { return time.Since(s.begun).Microseconds() + 1 }

// Restart ends the machine as a crash does, and starts another. between is done
// when none runs.
func (s *Server[ID]) Restart(between func(now int64)) {
	s.hand(func() {
		for _, c := range s.conns {
			c.Close()
		}
		s.conns = map[ID]*socket{}
		between(s.now())
		s.machine = s.start(s.now())
	})
}

// hand has the machine's goroutine do something, and waits for it.
func (s *Server[ID]) hand(do func()) {
	done := make(chan struct{})
	select {
	case s.do <- func() { do(); close(done) }:
		<-done
	case <-s.over:
	}
}

func (s *Server[ID]) run() {
	for {
		wait := time.Duration(min(max(s.machine.Deadline()-s.now(), 0), 3600_000_000)) * time.Microsecond
		select {
		case f := <-s.do:
			f()
		case <-time.After(wait):
			s.machine.Tick(s.now())
		case <-s.over:
			for _, c := range s.conns {
				c.Close()
			}
			return
		}
		for wish, id, ok := s.machine.Poll(); ok; wish, id, ok = s.machine.Poll() {
			c := s.conns[id]
			if c == nil {
				continue
			}
			switch wish {
			case Send:
				s.write(id, c)
			case Room:
				s.feed(id, c)
			case Hangup:
				c.hungUp = true
				s.write(id, c)
			}
		}
	}
}

func (s *Server[ID]) accept() {
	for {
		conn, err := s.listener.Accept()
		if err != nil {
			return
		}
		c := &socket{Conn: conn, more: make(chan struct{}, 1)}
		var id ID
		s.hand(func() {
			id = s.machine.Accept(s.now(), conn.RemoteAddr().String())
			s.conns[id] = c
		})
		go s.read(id, c)
	}
}

func (s *Server[ID]) read(id ID, c *socket) {
	buffer := make([]byte, 64<<10)
	for {
		n, err := c.Read(buffer)
		if err != nil {
			s.hand(func() {
				if s.conns[id] == c {
					s.machine.Closed(s.now(), id)
					delete(s.conns, id)
				}
			})
			return
		}
		s.hand(func() {
			if s.conns[id] == c {
				c.unread = buffer[:n]
				s.feed(id, c)
			}
		})
		select {
		case <-c.more:
		case <-s.over:
			return
		}
	}
}

// feed gives the machine what it has room for; the rest holds up the client.
func (s *Server[ID]) feed(id ID, c *socket) {
	if len(c.unread) == 0 {
		return
	}
	n := len(c.unread)
	if s.machine.Window != nil {
		n = min(n, s.machine.Window(id))
	}
	s.machine.Receive(s.now(), id, c.unread[:n])
	if c.unread = c.unread[n:]; len(c.unread) == 0 {
		c.more <- struct{}{}
	}
}

func (s *Server[ID]) write(id ID, c *socket) {
	if c.writing {
		return
	}
	b := append([]byte(nil), s.machine.Output(id)...)
	if len(b) == 0 {
		if c.hungUp {
			c.Close()
		}
		return
	}
	c.writing = true
	go func() {
		n, _ := c.Write(b)
		s.hand(func() {
			c.writing = false
			if s.conns[id] == c && n == len(b) {
				s.machine.Sent(id, n)
				s.write(id, c)
			}
		})
	}()
}
