package frameworks

import (
	"slices"

	"grapevine/protocols/thrift/services"
	"grapevine/wasm/driver"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// serverNode works on each order for the same time, whatever framework brings it.
type serverNode struct {
	sim.Idle
	w         *world
	member    int
	lane      *lane
	framework *framework
	conns     []*serverConn
	jobs      []job // one that is over has no connection
	taken     int   // no job before this one is over
	working   int   // orders that are worked on
	executed  []int // the last orders
	listed    int   // all that have been among those
	timer     driver.Timer
	store     services.Store // of Thrift's server, for all its connections
}

type serverConn struct {
	driver.Conn
	lane *lane
	end  serverEnd
	kind uint8 // of what it sends now
	gone bool
}

// mark counts what goes out, and says what it is.
func (c *serverConn) mark(b []byte) (uint8, int) {
	c.lane.bytes += len(b)
	return c.kind, len(b)
}

// job is an order that is worked on.
type job struct {
	conn    *serverConn
	call    uint64
	order   int64 // its number on the wire; programs outside may leave it at 0
	stopped bool  // its timer is still to come
}

func (j *job) works() bool { return j.conn != nil && !j.stopped }

// timerJob is the first of the jobs' timers.
const timerJob = driver.TimersOwn

func (s *serverNode) Start(h *sim.Host) { h.Listen(s.framework.port) }

func (s *serverNode) Opened(h *sim.Host, stream *sim.Stream) {
	c := &serverConn{lane: s.lane, end: s.framework.server(s), kind: kindControl}
	if s.isOutside(stream) {
		c.end = forOutside(c.end)
	}
	c.Conn = driver.Conn{Machine: c.end, Stream: stream, Marks: driver.MarkFunc(c.mark)}
	if end, ok := c.end.(interface{ Window() int }); ok && s.isOutside(stream) {
		c.Window = end.Window
	}
	stream.User = c
	s.conns = append(s.conns, c)
	s.settle(h)
}

func (s *serverNode) Data(h *sim.Host, stream *sim.Stream) {
	stream.User.(*serverConn).Read(h)
	s.settle(h)
}

func (s *serverNode) Writable(h *sim.Host, stream *sim.Stream) {
	if stream.User.(*serverConn).Flush(h); s.isOutside(stream) {
		s.settle(h) // long answers hold the next calls back
	}
}

// isOutside says whether a stream comes from a program outside, and not from the lane's client.
func (s *serverNode) isOutside(stream *sim.Stream) bool { return int(stream.Peer()) != s.member }

func (s *serverNode) Closed(h *sim.Host, stream *sim.Stream) {
	c := stream.User.(*serverConn)
	c.gone = true
	c.end.Closed(int64(h.Now()))
	s.settle(h)
}

func (s *serverNode) Wake(h *sim.Host, t sim.Timer) {
	if t == driver.TimerMachine {
		s.timer.Fired(h)
		for _, c := range s.conns {
			c.end.Tick(int64(h.Now()))
		}
	} else {
		s.finish(h, int(t-timerJob))
	}
	s.settle(h)
}

func (s *serverNode) settle(h *sim.Host) {
	for i := 0; i < len(s.conns); i++ {
		c := s.conns[i]
		for e, ok := c.end.poll(int64(h.Now())); ok; e, ok = c.end.poll(int64(h.Now())) {
			switch e.kind {
			case callCame:
				s.begin(h, job{conn: c, call: e.call, order: e.order})
			case callStopped:
				s.stop(h, c, e.call)
			case peerEnded:
				if f := s.framework; s.isOutside(c.Stream) {
					orders.TellEnd(s.w.tell, s.w.net.Name(h.Self())+" ("+f.name+f.speaks+")", e.why)
				}
				c.Close()
			}
		}
		if c.gone {
			s.conns = slices.Delete(s.conns, i, i+1)
			i--
			continue
		}
		if c.Resume(h) {
			i-- // this one again
			continue
		}
		c.Flush(h)
		s.timer.Set(h, c.end.Deadline())
	}
}

func (s *serverNode) begin(h *sim.Host, j job) {
	i := s.taken
	for i < len(s.jobs) && s.jobs[i].conn != nil {
		i++
	}
	if i == len(s.jobs) {
		s.jobs = append(s.jobs, job{})
	}
	s.jobs[i], s.taken = j, i+1
	s.working++
	h.Note(noteStarts, orders.Note(s.orderOf(j), s.working))
	h.After(s.w.plan.work, timerJob+sim.Timer(i))
}

// orderOf is an order's place in the book, -1 for one from outside.
func (s *serverNode) orderOf(j job) int {
	if s.isOutside(j.conn.Stream) {
		return -1
	}
	return s.lane.book.Find(j.order)
}

// stop ends the work on an order for which nobody waits any more: it is not executed.
func (s *serverNode) stop(h *sim.Host, c *serverConn, call uint64) {
	for i, j := range s.jobs {
		if j.works() && j.conn == c && j.call == call {
			s.lane.stopped++
			n := s.orderOf(j)
			s.jobs[i].stopped = true
			s.working--
			h.Note(noteStops, orders.Note(n, s.working))
		}
	}
}

func (s *serverNode) finish(h *sim.Host, i int) {
	j := s.jobs[i]
	s.jobs[i], s.taken = job{}, min(s.taken, i)
	if j.stopped {
		return
	}
	s.working--
	if n := s.orderOf(j); n >= 0 {
		s.lane.book.Execute(n)
		note := noteExecutes
		if s.lane.book.All[n].Executed > 1 {
			note = noteTwice
		}
		h.Note(note, orders.Note(n, s.working))
		if !slices.Contains(s.executed, n) {
			s.executed = orders.Latest(s.executed, n, shownOrders)
			s.listed++
		}
	}
	if c := j.conn; !c.gone {
		c.end.answer(int64(h.Now()), j.call, j.order)
		c.kind = kindAnswer
		c.Flush(h)
		c.kind = kindControl
	}
}
