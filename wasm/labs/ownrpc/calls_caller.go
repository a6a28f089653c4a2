package ownrpc

import (
	"grapevine/protocols/machine"
	"grapevine/protocols/rpc"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// caller is a client: a program of a few tasks, its stub, and its network
// service. Each task calls one function after the other and is suspended
// while its call is away, as it would be if the function were local.
type caller struct {
	w       *calls
	member  int
	id      uint64
	machine *rpc.Client
	pipe    *pipe    // nil while there is no connection
	redial  sim.Time // when it dials again, after the last connection has ended
	tasks   []task
	tasked  map[rpc.CallKey]int // the task of each call that is away; only looked up
	lookup  rpc.Lookup          // the last one
	runs    bool                // the program has begun
	timer   driver.Timer
	packet  sim.EventID // the latest that was delivered
}

// callerRole is the role of the callers.
type callerRole struct{ *sim.Hosts[*caller] }

// Deliver lets the caller know which packet it is: all replies to a call have the same bytes.
func (r callerRole) Deliver(ctx *sim.Ctx, p sim.Packet) {
	r.Member(ctx.Member()).packet = p.ID
	r.Hosts.Deliver(ctx, p)
}

// task is a thread of the program.
type task struct {
	step  callPhase
	place int // of its present call in the history
	done  returnValue
}

// returnValue is what the stub found out about a reply, and tells the program
// when it has read it.
type returnValue struct {
	text string
	err  *rpc.Error
}

// callPhase says where a task's call is.
type callPhase uint8

const (
	resting       callPhase = iota // between two calls
	marshalling                    // the stub writes the arguments
	suspended                      // the call is away
	unmarshalling                  // the stub reads the result
	finished                       // it has made all its calls
)

// Timers of a caller. The tasks' own come after these.
const (
	timerRedial = driver.TimersOwn + iota
	timerTask
)

// redialAfter is how long a caller waits before it dials again.
const redialAfter = 500 * sim.Millisecond

func (c *caller) Start(h *sim.Host) {
	p := &c.w.plan
	// Each life has an ID of its own. Its low 16 bits are the member, by which cards name it.
	c.id = uint64(h.Ctx().Epoch())<<16 | uint64(c.member)
	c.tasked = map[rpc.CallKey]int{}
	config := p.client
	config.ID, config.Seed, config.Table, config.Steps = c.id, h.Rand(), p.callerTable, true
	c.machine = rpc.NewClient(config)
	c.tasks = make([]task, p.tasks)
	done := &c.w.progress[c.member]
	c.w.finished -= done.finished
	done.finished = 0
	c.connect(h)
	if p.transport == rpc.OverDatagram {
		c.run(h)
	}
}

// run lets the program begin: its tasks one after the other within a pause.
func (c *caller) run(h *sim.Host) {
	c.runs = true
	for i := range c.tasks {
		h.After(sim.Time(i)*c.w.plan.think/sim.Time(len(c.tasks)), timerTask+sim.Timer(i))
	}
}

// connect makes the transport, and dials where there is something to dial.
func (c *caller) connect(h *sim.Host) {
	p := &c.w.plan
	to := c.w.server(c.member % p.callees)
	var stream *sim.Stream
	if p.transport != rpc.OverDatagram {
		stream = h.Dial(to, rpcPort)
		done := &c.w.progress[c.member]
		done.dials = append(done.dials, dial{at: h.Now(), opened: sim.Forever, port: stream.LocalPort()})
	}
	c.pipe = newPipe(rpc.NewClientTransport(p.transport, rpc.TransportLimits{}), stream, to, rpcPort)
	if p.transport == rpc.OverHTTP1 && p.tasks > 1 {
		c.pipe.Marks = driver.MarkFunc(markByBody)
	}
	c.machine.Resend(int64(h.Now()))
	c.drain(h)
}

// Opened lets the program begin when it is connected for the first time.
func (c *caller) Opened(h *sim.Host, s *sim.Stream) {
	dials := c.w.progress[c.member].dials
	dials[len(dials)-1].opened = h.Now()
	if !c.runs {
		c.run(h)
	}
	c.drain(h)
}

func (c *caller) Data(h *sim.Host, s *sim.Stream) {
	if c.pipe == nil || c.pipe.Stream != s {
		return
	}
	c.pipe.Read(h)
	c.receive(h)
	if s.EOF() || c.pipe.Err() != nil {
		c.pipe.Close()
	}
}

func (c *caller) Writable(h *sim.Host, s *sim.Stream) {
	if c.pipe != nil && c.pipe.Stream == s {
		c.pipe.Flush(h)
	}
}

// Closed dials anew, a little later. What waits is asked again then.
func (c *caller) Closed(h *sim.Host, s *sim.Stream) {
	if c.pipe == nil || c.pipe.Stream != s {
		return
	}
	c.pipe, c.redial = nil, h.Now()+redialAfter
	h.Note(noteClosed, 0)
	h.After(redialAfter, timerRedial)
}

// hangUpIfOverdue closes a connection of HTTP/1.1 on which a call has timed out, and dials anew.
// There a request cannot be taken back, and no other is sent before its reply, which may never come.
func (c *caller) hangUpIfOverdue(h *sim.Host) {
	if c.w.plan.transport != rpc.OverHTTP1 || c.pipe == nil {
		return
	}
	for i := range c.machine.Outstanding() {
		if o := c.machine.Waiting(i); !o.Busy && h.Now() >= patience(o) {
			h.Note(noteHangsUp, c.w.place(rpc.CallKey{Client: c.id, Number: o.Number}))
			c.pipe.Stream.Abort()
			c.connect(h)
			return
		}
	}
}

// patience is until when a client waits before it asks again, or gives up.
func patience(o rpc.Waiting) sim.Time { return sim.Time(min(o.Again, machine.OrNever(o.Deadline))) }

func (c *caller) Datagram(h *sim.Host, from sim.NodeID, fromPort, port uint16, payload []byte) {
	c.pipe.Receive(int64(h.Now()), payload)
	c.receive(h)
}

func (c *caller) receive(h *sim.Host) {
	now := int64(h.Now())
	for _, frame, ok := c.pipe.Poll(); ok; _, frame, ok = c.pipe.Poll() {
		c.machine.Receive(now, frame)
		c.events(h)
	}
	c.drain(h)
}

func (c *caller) Wake(h *sim.Host, t sim.Timer) {
	switch t {
	case driver.TimerMachine:
		c.timer.Clear(h)
		c.hangUpIfOverdue(h)
		c.machine.Tick(int64(h.Now()))
		if c.pipe != nil {
			c.pipe.Tick(int64(h.Now()))
		}
		c.drain(h)
	case timerRedial:
		c.redial = h.Now() // later than planned, if the node was paused
		c.connect(h)
	default:
		c.advance(h, int(t-timerTask))
	}
}

// advance takes a task to its next step, when the last one has had its time.
func (c *caller) advance(h *sim.Host, i int) {
	p, t := &c.w.plan, &c.tasks[i]
	again := timerTask + sim.Timer(i)
	switch t.step {
	case resting:
		if done := &c.w.progress[c.member]; done.made[i] == p.each {
			t.step = finished
			done.finished++
			c.w.finished++
			return
		}
		t.place = c.w.begin(h.Now(), c.member, i)
		t.step = marshalling
		c.w.step(h, noteCalls, int64(t.place))
		h.After(p.stub, again)
	case marshalling:
		t.step = suspended
		o := &c.w.history[t.place]
		number, err := o.call.begin(c.machine, int64(h.Now()))
		if err != nil {
			c.lookup = rpc.Lookup{}
			c.finish(h, i, returnValue{err: asError(err)})
			return
		}
		key := rpc.CallKey{Client: c.id, Number: number}
		c.w.places[key], c.tasked[key] = t.place, i
		c.w.asked(h.Now(), t.place)
		c.w.step(h, noteSuspended, int64(t.place))
		c.drain(h)
	case unmarshalling:
		c.finish(h, i, t.done)
	}
}

// finish gives the program what its call returned.
func (c *caller) finish(h *sim.Host, i int, done returnValue) {
	p, t := &c.w.plan, &c.tasks[i]
	c.w.end(h.Now(), t.place, done)
	t.step = resting
	if done.err != nil {
		c.w.step(h, noteFails, int64(t.place))
	} else {
		c.w.step(h, noteReturns, int64(t.place))
	}
	h.After(p.think, timerTask+sim.Timer(i))
}

// drain does what the machine wants done: events, frames, timers.
func (c *caller) drain(h *sim.Host) {
	c.events(h)
	if c.pipe == nil {
		for i := range c.machine.Outstanding() {
			if due := patience(c.machine.Waiting(i)); due < c.redial { // connect sets the timer for the others
				c.timer.Set(h, int64(due))
			}
		}
		return
	}
	redialled := h.Now() == c.redial // only then have frames waited for a connection
	for frame, ok := c.machine.Output(); ok; frame, ok = c.machine.Output() {
		if !redialled || !c.gaveUp(frame) {
			c.pipe.send(h, 0, frame)
		}
	}
	c.pipe.Flush(h)
	c.timer.Set(h, min(machine.OrNever(c.machine.Deadline()), c.pipe.Machine.Deadline()))
}

// gaveUp reports whether a frame that has waited for a connection asks for a call that has failed meanwhile.
func (c *caller) gaveUp(frame []byte) bool {
	f, _ := rpc.ReadFrame(frame)
	_, waits := c.tasked[f.Call]
	return f.Kind == rpc.Request && !waits
}

func (c *caller) events(h *sim.Host) {
	for e, ok := c.machine.Poll(); ok; e, ok = c.machine.Poll() {
		switch e.Step {
		case rpc.LookedUp:
			c.lookup = e.Lookup
		case rpc.Resent:
			c.w.tally.resent++
			c.w.asked(h.Now(), c.w.places[e.Call])
			h.Note(noteResends, c.w.place(e.Call))
		case rpc.Late:
			h.Note(noteLate, c.w.place(e.Call))
		case rpc.Returned:
			c.returned(h, e)
		}
	}
}

// returned lets the stub read what came back, which takes its time.
func (c *caller) returned(h *sim.Host, e rpc.Event) {
	i, ok := c.tasked[e.Call]
	if !ok {
		return
	}
	delete(c.tasked, e.Call)
	t := &c.tasks[i]
	t.done = returnValue{err: e.Err}
	if e.Err == nil {
		c.w.replyArrived(h.Now(), t.place, c.packet)
		text, err := c.w.history[t.place].call.result(e)
		t.done.text = text
		if err != nil {
			t.done.err = asError(err)
		}
	}
	t.step = unmarshalling
	h.After(c.w.plan.stub, timerTask+sim.Timer(i))
}

// asError is what the client's side found wrong, as the machines say it.
func asError(err error) *rpc.Error {
	if e, ok := err.(*rpc.Error); ok {
		return e
	}
	return &rpc.Error{Code: rpc.Unknown, Text: err.Error()}
}
