package dubbo

import (
	"slices"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// provider is a service provider: a pool of threads, and a connection from each
// consumer.
type provider struct {
	sim.Idle
	w        *world
	member   int
	listing  *registry.Member
	conns    []*session
	threads  []job // one that is over has no session
	waiting  []job
	busy     int   // threads that work, and what waits for one
	calls    int   // taken, all in all
	executed []int // the last orders
	listed   int   // all that have been among those
	timer    driver.Timer
}

// session is the connection of a consumer.
type session struct {
	driver.Conn
	speaker speaker
	kind    uint8
	gone    bool
}

// job is a call and the thread that works on it.
type job struct {
	from   *session
	id     uint64
	order  int // -1: from outside
	answer dubbo.Result
	oneway bool
}

const (
	timerThread = driver.TimersOwn // the first of the threads' timers
	shownOrders = 12
	orderLeave  = "leave"
	orderJoin   = "join"
)

func (s *provider) Start(h *sim.Host) {
	w := s.w
	w.lives[s.member]++
	w.left[s.member] = -1
	s.listing = registry.NewMember(registry.MemberConfig{Service: serviceName,
		Instance:    registry.Instance{ID: providerName(s.member), Life: uint64(w.lives[s.member]), Address: providerName(s.member), Weight: 1},
		LeaseMicros: int64(w.plan.lease()), BeatMicros: int64(w.plan.heartbeat()), RetryMicros: int64(500*sim.Millisecond + w.plan.round())})
	s.listing.Open(int64(h.Now()))
	h.Listen(w.plan.port())
	s.settle(h)
}

func (s *provider) Opened(h *sim.Host, stream *sim.Stream) {
	c := &session{speaker: s.w.plan.server(), kind: kindHeartbeat}
	if int(stream.Peer()) >= s.w.plan.consumers {
		c.speaker = s.w.plan.toOutside()
	}
	c.Conn = driver.Conn{Machine: c.speaker, Stream: stream, Marks: driver.MarkFunc(c.mark)}
	if outside, ok := c.speaker.(interface{ Window() int }); ok {
		c.Window = outside.Window
	}
	stream.User = c
	s.conns = append(s.conns, c)
	s.settle(h)
}

func (c *session) mark(b []byte) (uint8, int) { return c.kind, len(b) }

func (s *provider) Datagram(h *sim.Host, _ sim.NodeID, _, _ uint16, payload []byte) {
	_ = s.listing.Receive(int64(h.Now()), payload) // what cannot be read is dropped
	s.settle(h)
}

func (s *provider) Data(h *sim.Host, stream *sim.Stream) {
	c := stream.User.(*session)
	c.Read(h)
	s.attend(h, c)
}

func (s *provider) Writable(h *sim.Host, stream *sim.Stream) {
	c := stream.User.(*session)
	c.Flush(h)
	s.attend(h, c) // Triple sends the rest of a long answer from within Poll
}

func (s *provider) Closed(h *sim.Host, stream *sim.Stream) {
	c := stream.User.(*session)
	c.gone = true
	c.Machine.Closed(int64(h.Now()))
	s.settle(h)
}

func (s *provider) Wake(h *sim.Host, t sim.Timer) {
	if t != driver.TimerMachine {
		s.finish(h, int(t-timerThread))
		return
	}
	s.timer.Fired(h)
	s.listing.Tick(int64(h.Now()))
	for _, c := range s.conns {
		c.Machine.Tick(int64(h.Now()))
	}
	s.settle(h)
}

// settle does what the machines want done.
func (s *provider) settle(h *sim.Host) {
	for _, c := range s.conns {
		s.attend(h, c)
	}
	s.conns = slices.DeleteFunc(s.conns, func(c *session) bool { return c.gone })
	for _, ok := s.listing.Poll(); ok; _, ok = s.listing.Poll() {
	}
	for b := s.listing.Output(); b != nil; b = s.listing.Output() {
		s.w.ask(h, b)
	}
	s.timer.Set(h, s.listing.Deadline())
}

// attend does what one connection's machine wants done.
func (s *provider) attend(h *sim.Host, c *session) {
	for e, ok := c.speaker.Poll(); ok; e, ok = c.speaker.Poll() {
		switch e.Kind {
		case dubbo.Called:
			s.called(h, c, e)
		case dubbo.Ended:
			s.w.tellEnd(h, e.Err)
			c.Close()
		}
	}
	if c.Resume(h) {
		s.attend(h, c)
	} else if !c.gone {
		c.Flush(h)
		s.timer.Set(h, c.Machine.Deadline())
	}
}

// called gives a call to a thread, lets it wait for one, or refuses it.
func (s *provider) called(h *sim.Host, c *session, e dubbo.Event) {
	p := &s.w.plan
	j := job{from: c, id: e.ID, order: -1, oneway: e.Oneway}
	status, text := dubbo.OK, ""
	if j.answer, status, text = Serve(e.Invocation); status != dubbo.OK {
		c.refuse(h, e, status, text)
		return
	}
	if int(c.Stream.Peer()) < p.consumers {
		j.order = s.w.book.Find(int64(j.answer.Value.Get("id").Bits))
	}
	switch {
	case s.busy < p.threads:
		s.begin(h, j)
	case s.busy < p.threads+p.queue:
		s.waiting = append(s.waiting, j)
	default:
		s.w.tally.refused = append(s.w.tally.refused, j.order)
		h.Note(noteRefuses, int64(j.order))
		c.refuse(h, e, dubbo.ThreadPoolExhausted, dubbo.PoolExhausted(s.w.net.Name(h.Self()), int(p.port()), p.threads, s.calls, s.calls-s.busy))
		return
	}
	s.busy++
	s.calls++
}

func (c *session) refuse(h *sim.Host, e dubbo.Event, status dubbo.Status, text string) {
	if !e.Oneway {
		c.kind = kindRefusal
		c.speaker.Refuse(int64(h.Now()), e.ID, status, text)
		c.Flush(h)
		c.kind = kindHeartbeat
	}
}

// begin has a thread work on a call.
func (s *provider) begin(h *sim.Host, j job) {
	i := 0
	for i < len(s.threads) && s.threads[i].from != nil {
		i++
	}
	if i == len(s.threads) {
		s.threads = append(s.threads, job{})
	}
	s.threads[i] = j
	work := s.w.plan.work
	if s.member < s.w.plan.slow {
		work = s.w.plan.slowly
	}
	h.Note(noteStarts, int64(j.order))
	h.After(work, timerThread+sim.Timer(i))
}

// finish ends a thread's work: the order is executed, whether or not anybody
// still waits for the answer.
func (s *provider) finish(h *sim.Host, thread int) {
	j := s.threads[thread]
	s.threads[thread] = job{}
	s.busy--
	if w := s.w; j.order >= 0 {
		w.book.Execute(j.order)
		if s.member == 0 {
			w.tally.atFirst++
		}
		note := noteExecutes
		if w.book.All[j.order].Executed > 1 {
			note = noteTwice
		}
		h.Note(note, int64(j.order))
		s.executed = orders.Latest(s.executed, j.order, shownOrders)
		s.listed++
	}
	if !j.oneway {
		j.from.kind = kindResponse
		j.from.speaker.Reply(int64(h.Now()), j.id, j.answer)
		j.from.Flush(h)
		j.from.kind = kindHeartbeat
	}
	if len(s.waiting) > 0 {
		next := s.waiting[0]
		s.waiting = s.waiting[1:]
		s.begin(h, next)
	}
	s.attend(h, j.from) // over telnet, the next call has waited for this answer
}

// Accepts takes "leave" and "join".
func (s *provider) Accepts(args []string) error {
	if len(args) != 1 || args[0] != orderLeave && args[0] != orderJoin {
		return lab.Say("a provider takes the orders %q and %q", "服务提供者只接受命令“%s”（注销）和“%s”（注册）", orderLeave, orderJoin)
	}
	return nil
}

// Order deregisters the provider, or registers it again. Calls that come
// meanwhile are answered.
func (s *provider) Order(h *sim.Host, args []string) {
	if args[0] == orderLeave {
		s.listing.Close(int64(h.Now()))
		if s.w.left[s.member] < 0 {
			s.w.left[s.member] = h.Now()
		}
	} else {
		s.listing.Open(int64(h.Now()))
		s.w.left[s.member] = -1
	}
	s.settle(h)
}
