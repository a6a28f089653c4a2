package ownrpc

import (
	"grapevine/protocols/rpc"
	"grapevine/protocols/rpc/pipeline"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// ioClient is one of the machines that the clients share. Of each connection
// it has one to every server, and lets them do the same there: think, ask, wait
// for the answer, and so on; after some requests close, think, and dial again.
type ioClient struct {
	sim.Idle
	plan    *ioPlan
	servers []sim.NodeID
	tallies []*ioTally
	calls   []ioCaller // a connection's number here * servers + the server's
	over    int        // callers that have stopped
	sweeps  sim.Time   // when the next sweep is due
}

// ioCaller is one connection as its client sees it.
type ioCaller struct {
	state   ioCallerState
	idle    bool // never asks
	slow    bool // waits in the middle of each request
	late    bool // the answer is overdue, and was counted
	server  uint8
	turn    uint16 // which timer counts: older ones are ignored
	asked   uint32 // on this connection
	number  uint64 // of the call
	request int    // its number in the book, 0 for none
	sent    sim.Time
	luck    *sim.Luck
	stream  *sim.Stream
	pipe    *pipeline.Pipeline
	frame   []byte // the half of a request that is still to be sent
}

type ioCallerState uint8

const (
	ioAbsent   ioCallerState = iota // not connected: not yet, or not any more
	ioDialling                      // the handshake is under way
	ioThinking                      // connected, and nothing to do
	ioHalfway                       // half a request is sent
	ioAwaiting                      // for an answer: the caller is suspended
	ioLeaving                       // the client has closed its side
	ioStopped                       // for good
)

// Timers of a client: timerSweep, or a caller's number and its turn.
const timerSweep sim.Timer = 1<<31 - 1

func ioTimer(i int, turn uint16) sim.Timer { return sim.Timer(i)<<16 | sim.Timer(turn) }

// newIOClient makes a machine and its share of the connections.
func newIOClient(plan *ioPlan, servers []sim.NodeID, tallies []*ioTally, member int) *ioClient {
	c := &ioClient{plan: plan, servers: servers, tallies: tallies}
	for k := member; k < plan.connections; k += plan.machines() {
		for i := range servers {
			// The same luck at every server: each gets the same work.
			luck := sim.NewLuck(plan.seed, luckIO+uint64(k))
			idle, slow := luck.Intn(int(sim.Certain)) < int(plan.idle), luck.Intn(int(sim.Certain)) < int(plan.slow)
			c.calls = append(c.calls, ioCaller{server: uint8(i), luck: luck, idle: idle, slow: slow})
		}
	}
	return c
}

// number is a connection's number in the whole run, from 0.
func (c *ioClient) number(h *sim.Host, i int) int {
	return i/len(c.servers)*c.plan.machines() + h.Member()
}

// Start sets each connection's first timer.
func (c *ioClient) Start(h *sim.Host) {
	for i := range c.calls {
		c.after(h, i, max(c.plan.begins(c.number(h, i))-h.Now(), 0))
	}
	c.sweepSoon(h)
}

func (c *ioClient) sweepSoon(h *sim.Host) {
	c.sweeps = h.Now() + ioSweepEvery
	h.After(ioSweepEvery, timerSweep)
}

// after sets the caller's next timer; the one before is void.
func (c *ioClient) after(h *sim.Host, i int, d sim.Time) {
	c.calls[i].turn++
	h.After(d, ioTimer(i, c.calls[i].turn))
}

// think sets it to between half and one and a half times the pause of the plan.
func (c *ioClient) think(h *sim.Host, i int) {
	c.after(h, i, c.plan.think/2+sim.Time(c.calls[i].luck.Intn(int(c.plan.think)+1)))
}

// Wake takes a caller to its next step, or sweeps.
func (c *ioClient) Wake(h *sim.Host, t sim.Timer) {
	if t == timerSweep {
		c.sweep(h)
		return
	}
	i := int(t >> 16)
	a := &c.calls[i]
	if a.turn != uint16(t) {
		return
	}
	switch a.state {
	case ioAbsent:
		a.state, a.asked = ioDialling, 0
		a.stream = h.Dial(c.servers[a.server], ioPort)
		a.stream.Label = i
		a.pipe = pipeline.New(pipeline.Limits{}, &pipeline.FrameDecoder{}, &pipeline.CallDecoder{}, ioReplies{c, h, i})
	case ioThinking:
		if !a.idle {
			c.ask(h, i)
		}
	case ioHalfway:
		c.send(h, i)
	}
}

// Opened lets a caller think before it asks.
func (c *ioClient) Opened(h *sim.Host, s *sim.Stream) {
	a := &c.calls[s.Label]
	if a.stream == s {
		a.state = ioThinking
		c.think(h, s.Label)
	}
}

// ask sends a request, or its first half.
func (c *ioClient) ask(h *sim.Host, i int) {
	a := &c.calls[i]
	a.number++
	a.asked++
	request := rpc.Frame{Kind: rpc.Request, ID: rpc.ID{Name: "Desk.answer"}, Body: c.plan.question,
		Call: rpc.CallKey{Client: uint64(c.number(h, i)) + 1, Number: a.number}}
	a.frame = pipeline.AppendFrame(a.frame[:0], rpc.AppendFrame(nil, request))
	t := c.tallies[a.server]
	a.request = t.book.ask(h, a.stream, int(a.server), len(a.frame))
	if a.slow {
		t.book.step(h, a.request, ioStep{what: ioSendsHalf})
		half := len(a.frame) / 2
		a.stream.Write(kindIORequest, a.frame[:half])
		a.frame = a.frame[:copy(a.frame, a.frame[half:])]
		a.state = ioHalfway
		c.after(h, i, ioHalfWait)
		return
	}
	c.send(h, i)
}

// send sends what is left of a request, for which there is always room. From
// here on the caller waits.
func (c *ioClient) send(h *sim.Host, i int) {
	a := &c.calls[i]
	a.stream.Write(kindIORequest, a.frame)
	t := c.tallies[a.server]
	step := ioStep{what: ioSends, rest: a.state == ioHalfway, toDead: t.book != nil && !t.book.said.net.Up(c.servers[a.server])}
	if r := t.book.step(h, a.request, step); r != nil {
		r.fate = ioIsSent
	}
	if step.rest {
		t.halved++
	}
	a.state, a.sent, a.late = ioAwaiting, h.Now(), false
	t.asked++
}

// Data reads an answer, or the end.
func (c *ioClient) Data(h *sim.Host, s *sim.Stream) {
	a := &c.calls[s.Label]
	if a.stream != s {
		s.Read(s.Unread())
		return
	}
	for s.Unread() > 0 && a.pipe.Err() == nil {
		a.pipe.Receive(s.Read(s.Unread()))
		for _, ok := a.pipe.Poll(); ok; _, ok = a.pipe.Poll() {
		}
	}
	if s.EOF() || a.pipe.Err() != nil { // the server hung up, which it does when it stops
		s.Abort()
		c.lost(h, s.Label)
	}
}

// ioReplies is the end of a client's pipeline.
type ioReplies struct {
	c *ioClient
	h *sim.Host
	i int
}

// Name is "caller".
func (r ioReplies) Name() string { return "caller" }

// Read takes an answer: the suspended caller goes on.
func (r ioReplies) Read(_ pipeline.Context, m pipeline.Message) {
	c, h, i := r.c, r.h, r.i
	a := &c.calls[i]
	f := m.Value.(*rpc.Frame)
	if a.state != ioAwaiting || f.Kind != rpc.Reply || f.Call.Number != a.number {
		return
	}
	t, took := c.tallies[a.server], h.Now()-a.sent
	if took > c.plan.limit {
		t.overdue(h.Now(), a.request, ioIsLate)
		c.close(h, a, ioStep{what: ioAnswered, took: took}, ioIsLate)
	} else {
		c.close(h, a, ioStep{what: ioAnswered, took: took}, ioIsAnswered)
	}
	t.answer(h.Now(), took, c.plan, a.late)
	a.state = ioThinking
	if h.Now() >= c.plan.stop || c.plan.requests > 0 && int(a.asked) >= c.plan.requests {
		c.leave(i)
		return
	}
	c.think(h, i)
}

// close writes down how a request ended.
func (c *ioClient) close(h *sim.Host, a *ioCaller, last ioStep, fate ioFate) {
	book := c.tallies[a.server].book
	book.step(h, a.request, last)
	book.close(h, a.stream, a.request, fate)
	a.request = 0
}

// leave closes a caller's side. The server does the same, and it is over.
func (c *ioClient) leave(i int) {
	c.calls[i].state = ioLeaving
	c.calls[i].stream.CloseWrite()
}

// Closed is a connection's end: as it should be, or because the server turned
// it away, or is gone.
func (c *ioClient) Closed(h *sim.Host, s *sim.Stream) {
	if c.calls[s.Label].stream == s {
		c.lost(h, s.Label)
	}
}

func (c *ioClient) lost(h *sim.Host, i int) { c.ends(h, i, ioBroken, ioIsLost) }

// ends lets a caller whose connection is over come again later.
func (c *ioClient) ends(h *sim.Host, i int, last ioWhat, fate ioFate) {
	a := &c.calls[i]
	tally := c.tallies[a.server]
	if a.state == ioAwaiting && !a.late {
		tally.late++ // it will never be answered
		tally.overdue(h.Now(), a.request, fate)
	}
	if a.request > 0 {
		c.close(h, a, ioStep{what: last}, fate)
	}
	a.stream, a.pipe = nil, nil
	a.state = ioAbsent
	if h.Now() >= c.plan.stop {
		c.stop(i)
		return
	}
	c.think(h, i)
}

func (c *ioClient) stop(i int) {
	c.calls[i].state = ioStopped
	c.calls[i].turn++
	c.over++
}

// sweep counts the answers that are overdue, and closes the connections once the time
// for asking is over.
func (c *ioClient) sweep(h *sim.Host) {
	now := h.Now()
	for i := range c.calls {
		a := &c.calls[i]
		if c.countLate(now, a) {
			c.tallies[a.server].book.step(h, a.request, ioStep{what: ioOverdue})
		}
		switch {
		case now < c.plan.stop:
		case a.state == ioThinking:
			c.leave(i)
		case a.state == ioAbsent:
			c.stop(i)
		case now >= c.plan.stop+c.plan.limit+2*ioHalfWait && a.stream != nil:
			a.stream.Abort()
			c.ends(h, i, ioGivesUp, ioIsGivenUp)
		}
	}
	if c.over < len(c.calls) {
		c.sweepSoon(h)
	}
}

// countLate counts a caller's answer if it is overdue and not yet counted, and reports whether it did.
func (c *ioClient) countLate(now sim.Time, a *ioCaller) bool {
	if a.state != ioAwaiting || a.late || now-a.sent <= c.plan.limit {
		return false
	}
	a.late = true
	t := c.tallies[a.server]
	t.late++
	t.overdue(now, a.request, ioIsLate)
	return true
}

// unswept is how many answers of a server are overdue without being counted: a machine
// that is paused does not sweep.
func (c *ioClient) unswept(now sim.Time, server int) (n int) {
	if now-c.sweeps <= c.plan.limit {
		return 0
	}
	for i := server; i < len(c.calls); i += len(c.servers) {
		if a := &c.calls[i]; a.state == ioAwaiting && !a.late {
			n++
		}
	}
	return n
}

// Accepts takes "burst".
func (c *ioClient) Accepts(args []string) error {
	if len(args) != 1 || args[0] != "burst" {
		return lab.Say("expected \"burst\": all who think, ask", "客户端只接受命令“burst”（没在等应答的连接同时发出请求）")
	}
	return nil
}

// Order lets everybody ask who is connected and does not wait for an answer.
func (c *ioClient) Order(h *sim.Host, _ []string) {
	for i := range c.calls {
		if a := &c.calls[i]; a.state == ioThinking {
			a.turn++
			c.ask(h, i)
		}
	}
}
