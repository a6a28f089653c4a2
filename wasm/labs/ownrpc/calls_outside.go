//go:build !js

package ownrpc

import (
	"math"

	"grapevine/protocols/rpc"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// outside is what a server keeps for programs that come by the bridge. Unlike the lab's
// clients, they may call far ahead, read late, or close their side and wait for the answers.
type outside struct {
	due []*outsideConn // to be served before the node rests
}

// outsideConn is the connection of such a program, and its stream's User.
type outsideConn struct {
	*pipe
	unanswered int  // frames that the server has taken
	due        bool // it is in outside.due
}

// maxUnsentBytes is how much output holds further calls back. The transport has room
// beyond it for the answers of all calls that run.
const maxUnsentBytes = 64 << 10

func (p *outsideConn) stalled() bool { return len(p.Output()) > maxUnsentBytes }

// window is how many bytes are read from the program now.
func (p *outsideConn) window() int {
	if p.stalled() {
		return 0
	}
	if t, ok := p.Transport.(interface{ Window() int }); ok {
		return t.Window()
	}
	return math.MaxInt32
}

// openOutside begins a connection, if it is from outside.
func (c *callee) openOutside(s *sim.Stream) {
	if int(s.Peer()) >= c.w.plan.callers {
		p := &outsideConn{pipe: c.pipes[uint64(s.ID())]}
		p.Window, s.User = p.window, p
	}
}

// answered counts an answer, which may have made room for a call or been the last.
func (o *outside) answered(to *pipe) {
	if to.Stream == nil {
		return
	}
	if p, ok := to.Stream.User.(*outsideConn); ok {
		p.unanswered--
		o.add(p)
	}
}

func (o *outside) add(p *outsideConn) {
	if !p.due {
		p.due, o.due = true, append(o.due, p)
	}
}

// attendOutside serves a stream that has news; false: it is not from outside.
func (c *callee) attendOutside(h *sim.Host, s *sim.Stream) bool {
	p, ok := s.User.(*outsideConn)
	if ok {
		c.outside.add(p)
		c.settleOutside(h)
	}
	return ok
}

// settleOutside serves the connections that are due.
func (c *callee) settleOutside(h *sim.Host) {
	for o := &c.outside; len(o.due) > 0; {
		p := o.due[0]
		o.due = o.due[1:]
		c.serve(h, p)
		p.due = false
	}
}

// serve takes a program's calls as far as there is room, and closes after the last answer.
func (c *callee) serve(h *sim.Host, p *outsideConn) {
	for p.Flush(h); !p.stalled(); p.Flush(h) {
		slot, frame, ok := p.Poll()
		if ok {
			p.unanswered++
			c.machine.Receive(int64(h.Now()), rpc.Peer{Connection: uint64(p.Stream.ID()), Slot: slot}, frame)
			c.drain(h)
		} else if p.Flush(h); !p.Resume(h) {
			break
		}
	}
	if c.w.plan.transport == rpc.OverStream { // HTTP tells the program itself
		orders.TellEnd(c.w.tell, c.w.net.Name(h.Self()), p.Err())
	}
	if p.Err() != nil || p.Stream.EOF() && p.unanswered == 0 && !p.stalled() {
		p.Close()
	}
}
