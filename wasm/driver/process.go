package driver

import (
	"grapevine/protocols/machine"
	"grapevine/wasm/sim"
)

// Process joins a machine of many connections to its node. An app that embeds
// it has the methods of a sim.App that are about streams.
type Process[ID comparable] struct {
	Machine machine.Process[ID]
	// Settle does what the machine says by its events, until it says nothing
	// more, and ends with Arm.
	Settle func(h *sim.Host)
	// Accept names a connection that came in; nil: the node does not listen.
	Accept func(h *sim.Host, s *sim.Stream) ID
	// Dialled is told that a connection which the machine asked for stands; nil:
	// it does not want to know.
	Dialled func(now int64, conn ID)
	// Window is how many bytes the machine takes of a connection now. When there is room
	// again the app calls Resume. The driver then sets no limit on the output. nil: it takes any,
	// and the driver stops reading from a peer that leaves maxUnsentBytes unread.
	Window func(conn ID) int
	// Ending is told, maybe more than once, that nothing more comes of a connection, before the
	// machine's Closed. true: one that is half closed stays until Hangup. nil: it ends at once.
	Ending func(now int64, conn ID) bool
	// MarksOf says what a connection's packets look like; nil: all are of kind 0.
	MarksOf func(s *sim.Stream) Marks

	timer Timer
	conns map[ID]*processConn[ID] // only looked up
}

type processConn[ID comparable] struct {
	Conn
	id ID
}

// Opened has the machine name a connection that came in.
func (p *Process[ID]) Opened(h *sim.Host, s *sim.Stream) {
	if s.Incoming() {
		p.join(p.Accept(h, s), s)
	} else if c, ok := s.User.(*processConn[ID]); ok && p.Dialled != nil {
		p.Dialled(int64(h.Now()), c.id)
	}
	p.Settle(h)
}

// Data gives the machine what has arrived.
func (p *Process[ID]) Data(h *sim.Host, s *sim.Stream) {
	if c, ok := s.User.(*processConn[ID]); ok {
		p.read(h, c)
	}
	p.Settle(h)
}

// Writable goes on with what the stream had no room for.
func (p *Process[ID]) Writable(h *sim.Host, s *sim.Stream) {
	if c, ok := s.User.(*processConn[ID]); ok {
		p.flush(h, c)
		if !c.full && s.Unread() > 0 {
			p.read(h, c)
		}
	}
	p.Settle(h)
}

// Closed tells the machine that a connection is over.
func (p *Process[ID]) Closed(h *sim.Host, s *sim.Stream) {
	if c, ok := s.User.(*processConn[ID]); ok {
		p.ending(h, c)
		p.ended(h, c)
	}
	p.Settle(h)
}

// Datagram does nothing.
func (*Process[ID]) Datagram(*sim.Host, sim.NodeID, uint16, uint16, []byte) {}

// Arm has the node woken when the machine wants to be told the time.
func (p *Process[ID]) Arm(h *sim.Host) { p.timer.Set(h, p.Machine.Deadline()) }

// Tick tells the machine the time, when the node was woken by TimerMachine. The app
// calls Settle after it, which sets the timer anew.
func (p *Process[ID]) Tick(h *sim.Host) {
	p.timer.Fired(h)
	p.Machine.Tick(int64(h.Now()))
}

// Dial opens a connection that the machine has named.
func (p *Process[ID]) Dial(h *sim.Host, id ID, to sim.NodeID, port uint16) {
	p.join(id, h.Dial(to, port))
}

func (p *Process[ID]) join(id ID, s *sim.Stream) {
	p.Reset(id) // a machine may give a connection's name again when it has given that one up
	c := &processConn[ID]{Conn: Conn{Machine: machine.Of(p.Machine, id), Stream: s}, id: id}
	if p.MarksOf != nil {
		c.Marks = p.MarksOf(s)
	}
	s.User = c
	if p.conns == nil {
		p.conns = map[ID]*processConn[ID]{}
	}
	p.conns[id] = c
}

// has says whether the machine still has a connection: neither has closed it.
func (p *Process[ID]) has(c *processConn[ID]) bool { return p.conns[c.id] == c }

// read gives the machine what has arrived, as far as it takes it. What arrives
// at a connection that it has given up is answered by a reset, as a system does
// when the process has closed it: or else its peer would write on until no more
// fits.
func (p *Process[ID]) read(h *sim.Host, c *processConn[ID]) {
	if !p.has(c) && c.Stream.Unread() > 0 && c.Stream.Unacknowledged() == 0 {
		c.Stream.Abort()
		return
	}
	for p.has(c) && !c.closing {
		window := maxReadBytes
		if p.Window != nil {
			if window = p.Window(c.id); window <= 0 {
				return // until there is room
			}
		}
		if p.Window == nil && c.full && len(c.Machine.Output()) >= maxUnsentBytes {
			break // until the peer has read some of that
		}
		if !c.readPart(h, min(window, maxReadBytes)) {
			break
		}
	}
	if c.Stream.EOF() && !p.ending(h, c) {
		p.ended(h, c)
		c.Stream.CloseWrite()
	}
}

// maxUnsentBytes is how much may wait for room in a stream before nothing more
// is read from it, for a machine without a Window.
const maxUnsentBytes = 1 << 20

func (p *Process[ID]) ending(h *sim.Host, c *processConn[ID]) (stays bool) {
	return p.Ending != nil && p.has(c) && p.Ending(int64(h.Now()), c.id)
}

// ended tells the machine that a connection is over, once.
func (p *Process[ID]) ended(h *sim.Host, c *processConn[ID]) {
	if p.has(c) {
		delete(p.conns, c.id)
		p.Machine.Closed(int64(h.Now()), c.id)
	}
}

// Send sends what the machine has for a connection, or leaves it until the
// stream is Writable.
func (p *Process[ID]) Send(h *sim.Host, id ID) {
	switch c := p.conns[id]; {
	case c == nil:
	case c.full:
		// Nothing can be sent, but Kafka's client and table count on being asked
		// for output whenever they have some: see machine.FromKafkaClient.
		c.Machine.Output()
	default:
		p.flush(h, c)
	}
}

func (p *Process[ID]) flush(h *sim.Host, c *processConn[ID]) {
	if c.Flush(h); c.closing && !c.full && p.has(c) {
		delete(p.conns, c.id)
	}
}

// Resume reads on at a connection of which the machine had enough for a while.
func (p *Process[ID]) Resume(h *sim.Host, id ID) {
	if c := p.conns[id]; c != nil {
		p.read(h, c)
	}
}

// Hangup closes a connection that the machine has given up. What it has still
// to say there is sent before.
func (p *Process[ID]) Hangup(h *sim.Host, id ID) {
	if c := p.conns[id]; c != nil {
		c.closing = true
		if !c.full {
			p.flush(h, c)
		}
	}
}

// Reset ends a connection at once, and the machine is not told.
func (p *Process[ID]) Reset(id ID) {
	if c := p.conns[id]; c != nil {
		delete(p.conns, id)
		c.Stream.Abort()
	}
}

// Stream is what carries a connection; nil: it is over.
func (p *Process[ID]) Stream(id ID) *sim.Stream {
	if c := p.conns[id]; c != nil {
		return c.Stream
	}
	return nil
}
