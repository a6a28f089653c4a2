package swim

import (
	"slices"

	"grapevine/protocols/swim"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Notes of gossip/membership. Their value is a node, but for refutes (the incarnation)
// and joined (how many members it knows).
const (
	noteAsks uint16 = iota + 1
	noteSuspects
	noteSuspectsToo
	noteDeclares
	noteAllKnow
	noteRefutes
	noteJoined
	noteLeaves
	noteGone
	noteRefuses
	noteBusy
	noteCalm
	noteOnlyByTCP
)

const (
	swimPort             = 7946
	timerRead  sim.Timer = driver.TimersOwn // an overloaded node comes to its oldest packet
	firstSeeds           = 3                // whom newcomers ask: the first members
)

// member is one node: its machine, and what it has not read yet.
type member struct {
	driver.Process[swim.Conn]
	group *group
	swim  *swim.Member // nil: it has not joined in this life
	busy  bool
	illAt sim.Time // when it was last overloaded
	inbox []datagram
	asks  bool   // it has asked to join, and got no list yet
	next  string // the name under which it joins again once it has gone; "": it stays away
}

type datagram struct {
	from  swim.Addr
	bytes []byte
	came  sim.Time
}

// Start lets the first members begin with a list of all. Who comes back has none.
func (m *member) Start(h *sim.Host) {
	switch g := m.group; {
	case int(h.Self()) >= g.n:
	case h.Ctx().Epoch() == 0:
		m.begin(h, g.config.Roster, g.names[h.Self()])
	default:
		m.join(h, g.names[h.Self()])
	}
}

func (m *member) begin(h *sim.Host, roster *swim.Roster, name string) {
	g := m.group
	c := g.config
	c.Roster, c.Name, c.Addr, c.Seed = roster, name, g.addrs[h.Self()], h.Rand()
	c.FirstMicros = 1 + int64(h.Rand()%uint64(c.PeriodMicros))
	m.swim = swim.New(int64(h.Now()), c)
	m.Process = driver.Process[swim.Conn]{Machine: m.swim, Settle: m.settle,
		Accept: func(_ *sim.Host, s *sim.Stream) swim.Conn { return m.swim.Accept(g.addrOf(s.Peer(), 0)) },
		MarksOf: func(*sim.Stream) driver.Marks {
			return driver.MarkFunc(func(b []byte) (uint8, int) { return kindOf(b), len(b) })
		}}
	h.Listen(swimPort)
	g.names[h.Self()], g.joined[h.Self()] = name, true
	g.running++
	g.tally.served -= h.Now()
	g.compared, g.searched = false, false
	m.settle(h)
}

// join makes a member that knows only the seeds' addresses. One that comes back asks them all,
// as memberlist does: a seed that has been away too may know nobody, or not what is said of this one.
func (m *member) join(h *sim.Host, name string) {
	m.begin(h, nil, name)
	var seeds []swim.Addr
	for i := range firstSeeds {
		if sim.NodeID(i) != h.Self() {
			seeds = append(seeds, m.group.addrs[i])
		}
	}
	m.asks = true
	m.swim.Join(int64(h.Now()), seeds...)
	for i := 1; i < len(seeds) && int(h.Self()) < m.group.n; i++ {
		m.swim.Join(int64(h.Now()), slices.Concat(seeds[i:], seeds[:i])...)
	}
	m.settle(h)
}

// Accepts takes "join", with a name if it is not to be the node's own, "leave",
// "overload" and "relieve".
func (m *member) Accepts(args []string) error {
	if len(args) == 2 && args[0] == "join" && len(args[1]) <= 40 {
		return nil
	}
	if len(args) == 1 {
		switch args[0] {
		case "join", "leave", "overload", "relieve":
			return nil
		}
	}
	return lab.Say("expected \"join\", perhaps with a name of at most 40 bytes, \"leave\", \"overload\" or \"relieve\"",
		"节点只接受命令“join”（后面可以跟名字，最多 40 字节）、“leave”、“overload”和“relieve”")
}

// Order carries it out, if it makes sense now.
func (m *member) Order(h *sim.Host, args []string) {
	g := m.group
	switch in := g.joined[h.Self()]; {
	case args[0] == "join":
		name := g.net.Name(h.Self())
		if len(args) == 2 {
			name = args[1]
		}
		if !in {
			m.join(h, name)
		} else if m.swim.Of(g.names[h.Self()]).State == swim.Left {
			m.next = name
		}
	case args[0] == "leave" && in:
		m.next = ""
		h.Note(noteLeaves, int64(h.Self()))
		m.swim.Leave(int64(h.Now()))
		m.settle(h)
	case args[0] == "overload" && !m.busy:
		m.busy = true
		h.Note(noteBusy, int64(h.Self()))
	case args[0] == "relieve" && m.busy:
		m.busy, m.illAt = false, h.Now()
		h.Note(noteCalm, int64(h.Self()))
		for len(m.inbox) > 0 {
			m.read(h)
		}
	}
}

// Datagram reads a packet, at once or, when overloaded, much later: its clock goes
// on, and the answers that it waits for lie in the queue.
func (m *member) Datagram(h *sim.Host, from sim.NodeID, fromPort, port uint16, b []byte) {
	if m.swim == nil || port != swimPort {
		return
	}
	m.inbox = append(m.inbox, datagram{m.group.addrOf(from, fromPort), b, h.Now()})
	if m.busy {
		m.inbox[len(m.inbox)-1].bytes = append([]byte(nil), b...)
		h.After(m.group.lag, timerRead)
		return
	}
	m.read(h)
}

// read takes the oldest packet.
func (m *member) read(h *sim.Host) {
	d := m.inbox[0]
	m.inbox = m.inbox[1:]
	m.swim.Receive(int64(h.Now()), swim.Conn{Addr: d.from}, d.bytes)
	m.settle(h)
}

// Wake tells the machine the time, or reads an old packet.
func (m *member) Wake(h *sim.Host, t sim.Timer) {
	if m.swim == nil {
		return
	}
	if t == driver.TimerMachine {
		m.Tick(h)
		m.settle(h)
	} else if len(m.inbox) > 0 && m.inbox[0].came+m.group.lag <= h.Now() { // the timer may be left from an earlier overload
		m.read(h)
	}
}

// settle does what the machine says.
func (m *member) settle(h *sim.Host) {
	for e, ok := m.swim.Poll(); ok; e, ok = m.swim.Poll() {
		switch {
		case e.Kind == swim.Send && e.Conn.Stream == 0:
			to, port := m.group.place(h.Self(), e.Conn.Addr)
			for b := m.swim.Output(e.Conn); len(b) > 0; b = m.swim.Output(e.Conn) {
				h.SendTo(to, swimPort, port, kindOf(b), b)
				m.swim.Sent(e.Conn, len(b))
			}
		case e.Kind == swim.Send:
			m.Send(h, e.Conn)
		case e.Kind == swim.Dial:
			to, port := m.group.place(h.Self(), e.Conn.Addr)
			m.Dial(h, e.Conn, to, port)
		case e.Kind == swim.Hangup:
			m.Hangup(h, e.Conn)
		case e.Kind == swim.Abandon:
			m.Reset(e.Conn)
		default:
			m.tell(h, &e)
		}
	}
	m.Arm(h)
	if name := m.next; name != "" && !m.group.joined[h.Self()] {
		m.next = ""
		m.join(h, name)
	}
}

// tell notes what a member finds out by itself, and counts what all think.
func (m *member) tell(h *sim.Host, e *swim.Event) {
	g, self := m.group, h.Self()
	g.advise(e)
	switch e.Kind {
	case swim.Asked:
		h.Note(noteAsks, int64(g.nodeAt(e.Addr)))
	case swim.OnlyByStream:
		h.Note(noteOnlyByTCP, int64(g.nodeAt(e.Addr)))
	case swim.Changed:
		if g.nodeAt(e.Addr) != sim.Nobody {
			g.opinion(h, e, e.By == g.names[self])
		}
	case swim.Refuted:
		g.tally.refuted++
		if g.accused(self, h.Now()) {
			g.current(self).objected = true
		}
		g.change()
		h.Note(noteRefutes, int64(e.Incarnation))
	case swim.Refused:
		if g.tally.refused++; g.tally.refused == 1 {
			h.Note(noteRefuses, int64(g.nodeAt(e.Addr)))
		}
	case swim.Joined:
		m.asks = false
		h.Note(noteJoined, int64(m.swim.Members()))
	case swim.Gone:
		g.part(self, m.swim)
		h.Unlisten(swimPort)
		h.Note(noteGone, int64(self))
	}
}
