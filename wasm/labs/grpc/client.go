package grpc

import (
	"encoding/binary"
	"slices"

	"grapevine/protocols/grpc"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// clientNode is a client: a program of a few tasks, and a connection to one of
// the servers. When that takes no new calls any more, it dials the next one.
type clientNode struct {
	sim.Idle
	w       *world
	member  int
	conn    *conn   // for new calls; nil while there is none
	ready   bool    // the server's settings have come
	started bool    // the program begins when it is connected for the first time
	conns   []*conn // all of them, also those that end
	tasks   []*task
	next    int // the server to dial next
	redials bool
	timer   driver.Timer
	last    lastCall
}

// lastCall is what a client remembers of the last call that ended.
type lastCall struct {
	codes  []grpc.Code // of the last few calls, the newest last
	status grpc.Status
	header grpc.Metadata
}

const (
	// maxTasks is how many tasks a client may have, with those that a visitor
	// ordered beside the program's own.
	maxTasks = 64
	// shownCodes is how many of the last calls' ends a card shows.
	shownCodes = 5
	// redialAfter is how long a client waits before it dials again.
	redialAfter = 500 * sim.Millisecond
)

// Timers of a client. The tasks' own come after these.
const (
	timerRedial = driver.TimersOwn + iota
	timerTask
)

func (c *clientNode) Start(h *sim.Host) {
	p := &c.w.plan
	c.w.abandon(c.member)
	for i := range p.tasks {
		c.tasks = append(c.tasks, &task{number: i})
	}
	c.w.running[c.member] = p.tasks
	c.next = c.member % p.servers
	c.dial(h)
	for i := range c.tasks {
		c.set(h, c.tasks[i], nextCall, sim.Time(i)*p.think/sim.Time(p.tasks))
	}
}

// dial connects to the next server.
func (c *clientNode) dial(h *sim.Host) {
	to := c.next
	c.next = (c.next + 1) % c.w.plan.servers
	p := newConn(grpc.NewClient(c.w.plan.clientConfig), h.Dial(c.w.server(to), grpcPort), &connCalls{server: to}, c)
	c.w.connections[connKey(h.Self(), p.Stream.LocalPort())] = p.calls
	c.conn, c.ready = p, false
	c.conns = append(c.conns, p)
	p.Machine.Tick(int64(h.Now()))
	p.Flush(h)
}

func (c *clientNode) Opened(h *sim.Host, s *sim.Stream) {
	c.w.tally.connected++
	p := s.User.(*conn)
	p.opened = true
	h.Note(noteConnected, int64(p.calls.server))
}

func (c *clientNode) Data(h *sim.Host, s *sim.Stream) {
	p := s.User.(*conn)
	p.Read(h)
	p.Flush(h)
	for _, t := range c.tasks {
		if t.step == taskCalling && t.due[hasRead] != never {
			c.w.tally.waits(t.place, t.call.Unread())
		}
	}
	c.arm(h)
}

func (c *clientNode) Writable(h *sim.Host, s *sim.Stream) { s.User.(*conn).Flush(h) }

func (c *clientNode) Closed(h *sim.Host, s *sim.Stream) { c.drop(h, s.User.(*conn)) }

// drop forgets a connection. Its calls end, and a new one is made a little later.
func (c *clientNode) drop(h *sim.Host, p *conn) {
	i := slices.Index(c.conns, p)
	if i < 0 {
		return
	}
	c.conns = slices.Delete(c.conns, i, i+1)
	if !p.opened {
		c.w.failedDials[dialEnd{h.Self(), p.calls.server, h.Now()}] = true
	}
	h.Note(noteClosed, int64(p.calls.server))
	p.Machine.Closed(int64(h.Now()))
	p.Drain(h)
	if c.conn != p {
		return
	}
	c.conn, c.ready = nil, false
	if !c.redials {
		c.redials = true
		h.After(redialAfter, timerRedial)
	}
}

func (c *clientNode) Wake(h *sim.Host, t sim.Timer) {
	switch t {
	case driver.TimerMachine:
		c.timer.Clear(h)
		for _, p := range slices.Clone(c.conns) {
			ends := p.grpc.Closed()
			p.Machine.Tick(int64(h.Now()))
			p.Flush(h)
			if p.grpc.Closed() && !ends {
				p.Stream.Abort() // nobody answers there
				c.drop(h, p)
			}
		}
	case timerRedial:
		if c.redials = false; c.conn == nil {
			c.dial(h)
		}
	default:
		task, what := int((t-timerTask)/taskTimers), (t-timerTask)%taskTimers
		if one := c.tasks[task]; isDue(one.due[what], h) {
			one.due[what] = never
			c.advance(h, one, what)
		}
	}
	c.arm(h)
}

// arm sets the timer for what the connections wait for.
func (c *clientNode) arm(h *sim.Host) {
	for _, p := range c.conns {
		c.timer.Set(h, p.Machine.Deadline())
	}
}

// event takes what happened on a connection.
func (c *clientNode) event(h *sim.Host, p *conn, e grpc.Event) {
	switch e.Kind {
	case grpc.Ready:
		if p == c.conn {
			c.ready, c.started = true, true
			c.begin(h)
		}
	case grpc.GoingAway:
		c.w.tally.goodbyes++
		h.Note(noteLeft, int64(p.calls.server))
		if p == c.conn {
			c.dial(h)
		}
	case grpc.Header:
		c.last.header = e.Metadata
	case grpc.Received:
		c.received(h, e.Call.User.(*task), e.Message)
	case grpc.Writable:
		c.flows(h, e.Call.User.(*task))
	case grpc.Finished:
		if t := e.Call.User.(*task); e.Status.Code == grpc.Unavailable && !p.grpc.Closed() { // the stream was refused
			c.again(h, t)
		} else {
			c.ended(h, t, e.Status)
		}
	}
}

// begin lets those tasks call that waited for a connection.
func (c *clientNode) begin(h *sim.Host) {
	for _, t := range c.tasks {
		if t.step == taskWaiting {
			c.call(h, t)
		}
	}
}

// metadata is what a call tells about itself.
func (c *clientNode) metadata(h *sim.Host) grpc.Metadata {
	if !c.w.plan.metadata {
		return nil
	}
	var trace [8]byte
	binary.BigEndian.PutUint32(trace[:], uint32(c.member))
	binary.BigEndian.PutUint32(trace[4:], uint32(c.w.begun[c.member]))
	return grpc.Metadata{{Key: "client", Value: c.w.net.Name(h.Self())}, {Key: "trace-bin", Value: string(trace[:])}}
}

// Accepts and Order take what a visitor may order of a client.
func (c *clientNode) Accepts(args []string) error {
	if len(args) == 1 && (args[0] == "cancel" || slices.Contains(callOrders, args[0])) {
		return nil
	}
	return lab.Say("a client takes the orders unary, server, client, bidi, mistake and cancel", "客户端接受的命令有 unary、server、client、bidi、mistake、cancel")
}

func (c *clientNode) Order(h *sim.Host, args []string) {
	if args[0] == "cancel" {
		c.cancel(h)
		return
	}
	i := slices.IndexFunc(c.tasks, func(t *task) bool { return t.extra && t.step == taskDone })
	if i < 0 {
		if len(c.tasks) == maxTasks {
			return
		}
		i = len(c.tasks)
		c.tasks = append(c.tasks, new(task))
	}
	t := c.tasks[i]
	*t = task{number: i, extra: true, ordered: h.Ctx().Cause(), step: taskWaiting, place: -1, kind: kindNamed(args[0])}
	if args[0] == "mistake" {
		t.kind, t.wrong = unary, someMistake(h)
	}
	c.w.running[c.member]++
	c.call(h, t)
	c.arm(h)
}

// cancel ends the oldest call, also one that waits for a connection.
func (c *clientNode) cancel(h *sim.Host) {
	if !c.started {
		c.recordFirstOrdered(h)
	}
	var oldest *task
	for _, t := range c.tasks {
		if t.underWay() && (oldest == nil || t.place < oldest.place) {
			oldest = t
		}
	}
	if oldest == nil {
		return
	}
	h.Note(noteCancels, c.note(oldest))
	if oldest.step == taskWaiting {
		c.ended(h, oldest, grpc.Status{Code: grpc.Canceled})
	} else {
		oldest.call.Cancel()
		oldest.conn.Flush(h)
	}
	c.arm(h)
}

// recordFirstOrdered puts the oldest of a visitor's calls into the history, so that it can be cancelled
// before the first connection. The program itself has made no call by then.
func (c *clientNode) recordFirstOrdered(h *sim.Host) {
	var first *task
	for _, t := range c.tasks {
		if t.extra && t.step == taskWaiting && (first == nil || t.ordered < first.ordered) {
			first = t
		}
	}
	if first != nil {
		c.record(h, first)
	}
}
