package zeromq

import (
	"slices"

	"grapevine/protocols/zeromq"
	"grapevine/protocols/zmtp"
	"grapevine/wasm/driver"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// place is where a program stands in the pattern.
type place uint8

const (
	sender place = iota
	proxy
	receiver
)

// node is a program and its sockets.
type node struct {
	sim.Idle
	w      *world
	host   *sim.Host
	place  place
	member int
	ends   []*end // one; a proxy has two

	heard map[uint32]sim.Time // by stream: when bytes last came; nil if the plan has no lull

	// A sender's.
	number  int    // the message at hand
	blocked bool   // it waits for room in the socket
	asked   bool   // a REQ's: it waits for the answer
	last    int    // the latest question that its socket has let out
	turn    int    // of the questions
	closed  bool   // it has nothing more to send
	answers [2]int // the latest question that was answered, and the one whose answer that was; -1: none
	// A receiver's.
	works    bool
	since    sim.Time
	question [][]byte // all parts of a message: what a REP answers
	job      []byte   // its last part
	received messages.Received
}

// end is a socket, and what joins it to the network.
type end struct {
	driver.Process[zeromq.PipeID]
	socket *zeromq.Socket
	port   uint16    // where it listens; 0: nowhere
	to     []address // where it connects, by endpoint
	met    bool      // somebody has been at the other end
}

type address struct {
	node sim.NodeID
	port uint16
}

// Timers of a program.
const (
	timerSend = driver.TimersOwn + iota
	timerWork
	timerQuiet    // does nothing: the run may be over
	timerPatience // plus a question's turn: its program waits for the answer no longer
)

// open makes a socket that binds to a port, or connects.
func (n *node) open(h *sim.Host, t zeromq.Type, o zeromq.Options, port uint16, to ...address) *end {
	e := &end{socket: zeromq.New(t, o, h.Rand()), port: port, to: to}
	e.Process = driver.Process[zeromq.PipeID]{
		Machine: e.socket, Settle: n.settle, Window: e.socket.Window, MarksOf: func(*sim.Stream) driver.Marks { return driver.MarkFunc(markFrame) },
		Accept:  func(h *sim.Host, _ *sim.Stream) zeromq.PipeID { return e.socket.Accept(int64(h.Now())) },
		Dialled: e.socket.Connected,
	}
	if port != 0 {
		h.Listen(port)
	}
	for i := range to {
		e.socket.Connect(int64(h.Now()), i)
	}
	if n.w.plan.lull > 0 {
		n.heard = map[uint32]sim.Time{}
	}
	n.ends = append(n.ends, e)
	return e
}

// of is the socket that a stream belongs to. A proxy's streams all came in.
func (n *node) of(s *sim.Stream) *end {
	for _, e := range n.ends {
		if s.Incoming() && e.port == s.LocalPort() {
			return e
		}
	}
	return n.ends[0]
}

func (n *node) Opened(h *sim.Host, s *sim.Stream) {
	e := n.of(s)
	e.met = true
	e.Opened(h, s)
}

func (n *node) Data(h *sim.Host, s *sim.Stream) {
	if n.heard != nil {
		n.heard[s.ID()] = h.Now()
	}
	n.of(s).Data(h, s)
	if n.place == receiver && s.Unread() > 0 && n.w.filled[n.member] == 0 {
		n.w.filled[n.member] = h.Now()
	}
}

func (n *node) Writable(h *sim.Host, s *sim.Stream) { n.of(s).Writable(h, s) }
func (n *node) Closed(h *sim.Host, s *sim.Stream)   { n.of(s).Closed(h, s) }

// settle does what the sockets say, until they say nothing more.
func (n *node) settle(h *sim.Host) {
	for more := true; more; {
		more = false
		for _, e := range n.ends {
			for event, ok := e.socket.Poll(); ok; event, ok = e.socket.Poll() {
				more = true
				n.happened(h, e, event)
			}
		}
		more = n.act(h) || more
	}
	for _, e := range n.ends {
		e.Arm(h)
	}
}

func (n *node) happened(h *sim.Host, e *end, event zeromq.Event) {
	switch event.Kind {
	case zeromq.Output:
		e.Send(h, event.Pipe)
	case zeromq.Dial:
		to := e.to[event.Endpoint]
		e.Dial(h, event.Pipe, to.node, to.port)
	case zeromq.Hangup:
		n.advise(h, e, event)
		e.Hangup(h, event.Pipe)
	case zeromq.Left, zeromq.Ignored:
		n.advise(h, e, event)
	case zeromq.Room:
		e.Resume(h, event.Pipe)
	case zeromq.Dropped:
		if numbers := n.w.numbers([]zeromq.Message{event.Message}); len(numbers) > 0 {
			n.w.tally.dropped++
			n.w.drop(numbers[0])
			n.rememberIgnored(numbers[0])
			h.Note(noteDrops, packDrop(event.Reason, e.Stream(event.Pipe), numbers[0]))
		}
	case zeromq.Writable:
		n.blocked = false
	case zeromq.Gone:
		if n.place == sender {
			n.w.exited[n.member] = true
			n.w.Changed = h.Now()
			h.Note(noteExits, 0)
			h.After(messages.Quiet, timerQuiet)
		}
	}
}

func (n *node) Wake(h *sim.Host, t sim.Timer) {
	switch t {
	case driver.TimerMachine:
		for _, e := range n.ends {
			if n.heard != nil {
				n.excuse(h, e)
			}
			e.Tick(h)
		}
	case timerSend:
		n.next(h)
	case timerWork:
		n.done(h)
		h.After(messages.Quiet, timerQuiet)
	case timerQuiet:
	default:
		n.giveUp(h, int(t-timerPatience))
	}
	n.settle(h)
}

// markFrame says what a frame is, and how long.
func markFrame(b []byte) (kind uint8, bytes int) {
	what, bytes := zmtp.Mark(b)
	if what != "" {
		return kindControl, bytes
	}
	return kindMessage, bytes
}

// rememberIgnored writes down a message that a ROUTER cannot deliver, if its DEALER is connected all the same. Dropped does not say so.
func (n *node) rememberIgnored(number int) {
	w := n.w
	if w.plan.pattern != routerDealer || n.place != sender || !w.net.Up(w.dealerOf(number)) {
		return
	}
	name := workerName(number % w.plan.receivers)
	if slices.ContainsFunc(n.ends[0].socket.Look(), func(p zeromq.Pipe) bool {
		return p.State == zeromq.Up && p.Name == "" && string(p.Peer.Identity) == name
	}) {
		w.ignored = append(w.ignored, number)
	}
}
