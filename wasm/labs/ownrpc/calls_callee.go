package ownrpc

import (
	"slices"

	"grapevine/protocols/machine"
	"grapevine/protocols/rpc"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// callee is a server: its network service, its stub, and the functions. Every
// call is run in a thread of its own.
type callee struct {
	w       *calls
	member  int
	machine *rpc.Server
	stub    rpc.Stub
	pipes   map[uint64]*pipe // by connection; only looked up
	// The streams' keys of pipes, in the order in which they came.
	connected []uint64
	running   []running // by thread; those that ended are used again
	lookup    rpc.Lookup
	timer     driver.Timer
	table     *rpc.Table
	outside   outside
}

// running is one thread of the server, at work on one call.
type running struct {
	step  runStep
	event rpc.Event // with a body of its own
	// The reply's frames, made in the moment in which the function has run, so
	// that the duplicate table knows of every execution; they go out when the
	// stub has had its time.
	frames []addressed
}

type addressed struct {
	to    rpc.Peer
	frame []byte
}

type runStep uint8

const (
	idle      runStep = iota
	unpacking         // the stub reads the arguments
	executing         // the function runs
	packing           // the stub writes the result; it has been executed
)

// timerThread is the first of the threads' timers.
const timerThread = driver.TimersOwn

func (c *callee) Start(h *sim.Host) {
	p, disk := &c.w.plan, &c.w.disks[c.member]
	disk.boots++
	config := p.server
	c.table = p.calleeTable
	if disk.upgraded {
		c.table = p.upgraded
	}
	config.Boot, config.Table, config.Steps = disk.boots, c.table, true
	c.machine = rpc.NewServer(config)
	if disk.kept != nil {
		// What was kept was written by Save and fits the same limits.
		_ = c.machine.Load(int64(h.Now()), disk.kept)
	}
	c.stub = p.program(c)
	c.pipes = map[uint64]*pipe{}
	h.Listen(rpcPort)
}

func (c *callee) Opened(h *sim.Host, s *sim.Stream) {
	c.connected = append(c.connected, uint64(s.ID()))
	c.pipes[uint64(s.ID())] = newPipe(rpc.NewServerTransport(c.w.plan.transport, rpc.TransportLimits{}), s, s.Peer(), s.PeerPort())
	c.openOutside(s)
}

func (c *callee) Data(h *sim.Host, s *sim.Stream) {
	p := c.pipes[uint64(s.ID())]
	if p == nil || c.attendOutside(h, s) {
		return
	}
	p.Read(h)
	c.receive(h, uint64(s.ID()), p)
	if s.EOF() || p.Err() != nil {
		p.Close()
	}
}

func (c *callee) Writable(h *sim.Host, s *sim.Stream) {
	if p := c.pipes[uint64(s.ID())]; p != nil {
		p.Flush(h)
		c.attendOutside(h, s)
	}
}

func (c *callee) Closed(h *sim.Host, s *sim.Stream) {
	id := uint64(s.ID())
	delete(c.pipes, id)
	c.connected = slices.DeleteFunc(c.connected, func(other uint64) bool { return other == id })
}

func (c *callee) Datagram(h *sim.Host, from sim.NodeID, fromPort, port uint16, payload []byte) {
	// Over datagrams a connection is where they come from.
	id := uint64(from)<<16 | uint64(fromPort)
	p := c.pipes[id]
	if p == nil {
		p = newPipe(rpc.NewServerTransport(rpc.OverDatagram, rpc.TransportLimits{}), nil, from, fromPort)
		c.pipes[id] = p
	}
	p.Receive(int64(h.Now()), payload)
	c.receive(h, id, p)
}

func (c *callee) receive(h *sim.Host, connection uint64, p *pipe) {
	for slot, frame, ok := p.Poll(); ok; slot, frame, ok = p.Poll() {
		c.machine.Receive(int64(h.Now()), rpc.Peer{Connection: connection, Slot: slot}, frame)
		c.events(h)
	}
	c.drain(h)
	p.Flush(h)
}

func (c *callee) Wake(h *sim.Host, t sim.Timer) {
	if t != driver.TimerMachine {
		c.advance(h, int(t-timerThread))
	} else {
		c.timer.Clear(h)
		c.machine.Tick(int64(h.Now()))
		c.drain(h)
	}
	c.settleOutside(h)
}

// drain does what the machine wants done: events, frames, timers.
func (c *callee) drain(h *sim.Host) {
	c.events(h)
	for peer, frame, ok := c.machine.Output(); ok; peer, frame, ok = c.machine.Output() {
		c.send(h, peer, frame)
	}
	// With an expiry of 0 it may be over already.
	c.timer.Set(h, max(machine.OrNever(c.machine.Deadline()), int64(h.Now())))
}

// send answers a peer, if it is still connected.
func (c *callee) send(h *sim.Host, to rpc.Peer, frame []byte) {
	if p := c.pipes[to.Connection]; p != nil {
		p.send(h, to.Slot, frame)
		c.outside.answered(p)
	}
}

func (c *callee) events(h *sim.Host) {
	for e, ok := c.machine.Poll(); ok; e, ok = c.machine.Poll() {
		switch e.Step {
		case rpc.LookedUp:
			c.lookup = e.Lookup
		case rpc.Execute:
			c.begin(h, e)
		case rpc.Repeated:
			c.w.tally.repeated++
			h.Note(noteRepeats, c.w.replied(h, e.Call))
		case rpc.StillRunning:
			c.w.tally.ignored++
			h.Note(noteIgnores, c.w.place(e.Call))
		case rpc.Refused:
			note := noteRefuses
			if e.Err.Code == rpc.Restarted && c.w.plan.server.Semantics == rpc.AtMostOnce && e.Attempt == 0 {
				note = noteTells
			}
			if place := c.w.place(e.Call); place >= 0 && e.Err.Code == rpc.Busy && c.w.plan.shows.replies {
				c.w.history[place].noRoom = true
			}
			c.w.refusals.next(int(e.Err.Code))
			h.Note(note, c.w.place(e.Call))
		}
	}
}

// begin gives a call to a thread that is free.
func (c *callee) begin(h *sim.Host, e rpc.Event) {
	if place := c.w.place(e.Call); place >= 0 && int(e.Attempt) < len(c.w.history[place].asked) {
		c.w.arrived(h.Now(), c.w.history[place].asked[e.Attempt], int(place), false)
	}
	e.Body = slices.Clone(e.Body)
	i := 0
	for i < len(c.running) && c.running[i].step != idle {
		i++
	}
	if i == len(c.running) {
		c.running = append(c.running, running{})
	}
	c.running[i] = running{step: unpacking, event: e}
	h.After(c.w.plan.stub, timerThread+sim.Timer(i))
}

// advance takes a thread to its next step, when the last one has had its time.
func (c *callee) advance(h *sim.Host, i int) {
	r := &c.running[i]
	switch r.step {
	case unpacking:
		r.step = executing
		c.w.step(h, noteRuns, c.w.place(r.event.Call))
		time := c.w.plan.execute
		if slow, ok := c.w.plan.slow[r.event.Function]; ok {
			time = slow
		}
		h.After(time, timerThread+sim.Timer(i))
	case executing:
		c.drain(h) // nothing but this call's frames will be there
		c.machine.Execute(int64(h.Now()), r.event, c.stub)
		c.events(h)
		for to, frame, ok := c.machine.Output(); ok; to, frame, ok = c.machine.Output() {
			r.frames = append(r.frames, addressed{to, slices.Clone(frame)})
		}
		if c.w.plan.durable {
			c.w.disks[c.member].kept = c.machine.Save(nil)
		}
		r.step = packing
		h.Note(noteRan, c.w.ran(r.event))
		h.After(c.w.plan.stub, timerThread+sim.Timer(i))
	case packing:
		for _, a := range r.frames {
			c.send(h, a.to, a.frame)
		}
		r.step, r.frames = idle, nil
		c.w.step(h, noteReplies, c.w.replied(h, r.event.Call))
		c.drain(h)
	}
}

// fullest is the connection on which most bytes wait for lost ones before
// them, nil if there are none.
func (c *callee) fullest() (most *pipe) {
	for _, id := range c.connected {
		p := c.pipes[id]
		if p.Stream != nil && p.Stream.Stuck() > 0 && (most == nil || p.Stream.Stuck() > most.Stream.Stuck()) {
			most = p
		}
	}
	return most
}

// calleeRole is the role of the callees. It knows the plan before there are any.
type calleeRole struct {
	*sim.Hosts[*callee]
	plan *plan
}

// Accepts and Order take "upgrade": the server begins to use its next Call ID
// table, in labs that have one.
func (r calleeRole) Accepts(args []string) error {
	switch {
	case r.plan.upgraded == nil:
		return lab.Say("the servers of this lab take no orders", "这个实验的服务器不接受命令")
	case len(args) != 1 || args[0] != "upgrade":
		return lab.Say("a server takes the order \"upgrade\"", "服务器只接受命令“upgrade”")
	}
	return nil
}

func (r calleeRole) Order(ctx *sim.Ctx, _ []string) {
	r.Act(ctx, func(h *sim.Host, c *callee) { c.upgrade(h) })
}

func (c *callee) upgrade(h *sim.Host) {
	c.w.disks[c.member].upgraded = true
	c.table = c.w.plan.upgraded
	c.machine.SetTable(c.table)
	h.Note(noteUpgrades, int64(c.table.Len()))
}
