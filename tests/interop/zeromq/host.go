package zeromq

import (
	"net"
	"sync"
	"time"

	"grapevine/protocols/zeromq"
)

// host has one of our sockets on TCP. Whoever holds the lock has the machine.
type host struct {
	sync.Mutex
	changed  *sync.Cond // something may be there to take, or room to send
	socket   *zeromq.Socket
	begun    time.Time
	conns    map[zeromq.PipeID]*conn
	ends     []string // by endpoint, from 1 on
	listener net.Listener
	timer    *time.Timer
	gone     bool
	all      []*conn // for what was said
}

// conn is the transport of a pipe.
type conn struct {
	net.Conn
	writing bool
	closing bool
	talk    [2][]byte // what we said and what we heard, from the beginning on
}

// maxTalkBytes is how much of a talk is kept.
const maxTalkBytes = 32 << 10

func (c *conn) note(which int, b []byte) {
	c.talk[which] = append(c.talk[which], b[:min(len(b), maxTalkBytes-len(c.talk[which]))]...)
}

func newHost(t zeromq.Type, o zeromq.Options, seed uint64) *host {
	h := &host{socket: zeromq.New(t, o, seed), begun: time.Now(), conns: map[zeromq.PipeID]*conn{}}
	h.changed = sync.NewCond(h)
	h.timer = time.AfterFunc(time.Hour, func() { h.do(func(now int64) { h.socket.Tick(now) }) })
	return h
}

func (h *host) now() int64 { return time.Since(h.begun).Microseconds() + 1 }

// do does something with the machine, and then what the machine says.
func (h *host) do(what func(now int64)) {
	h.Lock()
	defer h.Unlock()
	what(h.now())
	h.settle()
}

func (h *host) settle() {
	for e, ok := h.socket.Poll(); ok; e, ok = h.socket.Poll() {
		c := h.conns[e.Pipe]
		switch e.Kind {
		case zeromq.Dial:
			go h.dial(e.Pipe, h.ends[e.Endpoint-1])
		case zeromq.Output:
			h.write(e.Pipe, c)
		case zeromq.Hangup:
			if c != nil {
				c.closing = true
				h.write(e.Pipe, c)
			}
		case zeromq.Gone:
			h.gone = true
		}
	}
	if wait := h.socket.Deadline() - h.now(); wait < 3600_000_000 {
		h.timer.Reset(time.Duration(max(wait, 0)) * time.Microsecond)
	}
	h.changed.Broadcast()
}

func (h *host) dial(id zeromq.PipeID, to string) {
	c, err := net.Dial("tcp", to)
	h.do(func(now int64) {
		if err != nil {
			h.socket.Closed(now, id)
			return
		}
		h.add(id, c)
		h.socket.Connected(now, id)
	})
}

// listen binds the socket.
func (h *host) listen(to string) error {
	l, err := net.Listen("tcp", to)
	if err != nil {
		return err
	}
	h.listener = l
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			h.do(func(now int64) { h.add(h.socket.Accept(now), c) })
		}
	}()
	return nil
}

func (h *host) add(id zeromq.PipeID, transport net.Conn) {
	c := &conn{Conn: transport}
	h.conns[id] = c
	h.all = append(h.all, c)
	go h.read(id, c)
}

// read gives the machine what comes, as far as its window is open.
func (h *host) read(id zeromq.PipeID, c *conn) {
	buffer := make([]byte, 64<<10)
	for {
		h.Lock()
		for h.conns[id] == c && h.socket.Window(id) == 0 {
			h.changed.Wait()
		}
		most := min(h.socket.Window(id), len(buffer))
		h.Unlock()
		n, err := c.Read(buffer[:most])
		h.do(func(now int64) {
			if h.conns[id] != c {
				return
			}
			if n > 0 {
				c.note(1, buffer[:n])
				h.socket.Receive(now, id, buffer[:n])
			}
			if err != nil {
				delete(h.conns, id)
				h.socket.Closed(now, id)
			}
		})
		if err != nil {
			c.Close()
			return
		}
	}
}

// write sends what the machine has for a pipe, one piece at a time, and then closes
// what is hung up.
func (h *host) write(id zeromq.PipeID, c *conn) {
	if c == nil || c.writing || h.conns[id] != c {
		return
	}
	b := append([]byte(nil), h.socket.Output(id)...)
	if len(b) == 0 {
		if c.closing {
			delete(h.conns, id)
			c.Close()
		}
		return
	}
	c.writing = true
	c.note(0, b)
	go func() {
		n, _ := c.Write(b)
		h.do(func(int64) {
			if c.writing = false; h.conns[id] == c && n == len(b) {
				h.socket.Sent(id, n)
				h.write(id, c)
			}
		})
	}()
}

// wait waits until the condition holds, and reports whether it did in time. The caller holds the lock.
func (h *host) wait(until func() bool) bool {
	late := time.Now().Add(patience)
	alarm := time.AfterFunc(patience, h.changed.Broadcast)
	defer alarm.Stop()
	for !until() {
		if time.Now().After(late) {
			return false
		}
		h.changed.Wait()
	}
	return true
}

// send sends a message; with wait it blocks until there is room.
func (h *host) send(wait bool, parts [][]byte) (err error) {
	h.Lock()
	defer h.Unlock()
	h.wait(func() bool {
		err = h.socket.Send(h.now(), parts...)
		h.settle()
		return err != zeromq.ErrAgain || !wait
	})
	return err
}

// take receives a message; with wait it blocks until one has come.
func (h *host) take(wait bool) (parts [][]byte, err error) {
	h.Lock()
	defer h.Unlock()
	h.wait(func() bool {
		took := false
		if err = h.socket.MayTake(); err == nil {
			if parts, took = h.socket.Take(h.now()); !took {
				err = zeromq.ErrAgain
			}
		}
		h.settle()
		return err != zeromq.ErrAgain || !wait
	})
	return parts, err
}

// close closes the socket, which goes on lingering.
func (h *host) close() {
	if h.listener != nil {
		h.listener.Close()
	}
	h.do(func(now int64) { h.socket.Close(now) })
}

// end leaves nothing behind.
func (h *host) end() {
	h.close()
	h.Lock()
	defer h.Unlock()
	h.timer.Stop()
	for id, c := range h.conns {
		delete(h.conns, id)
		c.Close()
	}
	h.changed.Broadcast()
}
