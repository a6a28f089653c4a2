package city

import (
	"encoding/binary"
	"slices"

	"grapevine/protocols/swim"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// gossipPort is where agents listen, as memberlist's do.
const gossipPort = 7946

// node is one machine of the city: its agent, and its trade.
type node struct {
	driver.Process[swim.Conn]
	w     *world
	agent *swim.Member // nil: it has not begun
	away  bool         // it has left the group
	opens bool         // it is to open again as soon as it has left
	trade sim.App
}

func (n *node) Start(h *sim.Host) {
	n.join(h)
	n.trade.Start(h)
}

// join makes an agent that knows only where two others are, and what it offers itself.
func (n *node) join(h *sim.Host) {
	w, period := n.w, int64(n.w.plan.period)
	c := swim.DefaultConfig(w.net.Name(h.Self()), addrOf(h.Self()))
	c.PeriodMicros, c.TimeoutMicros, c.FirstMicros = period, period/2, 1+int64(h.Rand()%uint64(period))
	c.ReconnectMicros = 4 * period // as Serf does: or else groups that lost one another stay apart
	c.Seed, c.Meta = h.Rand(), swim.Bytes(w.service(h.Self()))
	n.agent, n.away = swim.New(int64(h.Now()), c), false
	n.Process = driver.Process[swim.Conn]{Machine: n.agent, Settle: n.settle,
		Accept: func(_ *sim.Host, s *sim.Stream) swim.Conn { return n.agent.Accept(addrOf(s.Peer())) },
		MarksOf: func(*sim.Stream) driver.Marks {
			return driver.MarkFunc(func(b []byte) (uint8, int) { return kindGossip, len(b) })
		}}
	h.Listen(gossipPort)
	n.askForList(h)
}

// askForList has the agent ask the queue and the first shop for their lists of members.
func (n *node) askForList(h *sim.Host) {
	seeds := []swim.Addr{addrOf(n.w.queue()), addrOf(n.w.shop(0))}
	n.agent.Join(int64(h.Now()), slices.DeleteFunc(seeds, func(a swim.Addr) bool { return a == addrOf(h.Self()) })...)
	n.settle(h)
}

// addrOf is a node's address: 10.0.0.1 is the first.
func addrOf(n sim.NodeID) swim.Addr {
	return swim.Addr{IP: swim.Bytes(binary.BigEndian.AppendUint32(nil, 10<<24+uint32(n)+1)), Port: gossipPort}
}

func nodeAt(a swim.Addr) sim.NodeID {
	if len(a.IP) != 4 {
		return sim.Nobody
	}
	return sim.NodeID(binary.BigEndian.Uint32([]byte(a.IP))) - 10<<24 - 1
}

// settle does what the agent says.
func (n *node) settle(h *sim.Host) {
	for e, ok := n.agent.Poll(); ok; e, ok = n.agent.Poll() {
		switch {
		case e.Kind == swim.Send && e.Conn.Stream == 0:
			for b := n.agent.Output(e.Conn); len(b) > 0; b = n.agent.Output(e.Conn) {
				h.SendTo(nodeAt(e.Conn.Addr), gossipPort, gossipPort, kindGossip, b)
				n.agent.Sent(e.Conn, len(b))
			}
		case e.Kind == swim.Send:
			n.Send(h, e.Conn)
		case e.Kind == swim.Dial:
			n.Dial(h, e.Conn, nodeAt(e.Conn.Addr), gossipPort)
		case e.Kind == swim.Hangup:
			n.Hangup(h, e.Conn)
		case e.Kind == swim.Changed:
			n.heard(h, &e)
		case e.Kind == swim.Gone:
			n.away = true
			h.Unlisten(gossipPort)
			if h.Note(noteGone, 0); n.opens {
				n.open(h)
			}
		}
	}
	n.Arm(h)
}

// heard tells of the nodes that this one's trade needs.
func (n *node) heard(h *sim.Host, e *swim.Event) {
	who := nodeAt(e.Addr)
	if !n.w.has(who) || n.w.service(who) != needs[n.w.roleOf(h.Self())] {
		return
	}
	c, _ := n.trade.(*customer)
	if c != nil {
		n.w.hears(h.Self(), who, e.Is)
	}
	switch {
	case e.Is == swim.Alive && e.Was != swim.Alive:
		h.Note(noteFinds, int64(who))
	case e.Is == swim.Left:
		h.Note(noteParts, int64(who))
	case e.Was == swim.Alive:
		if h.Note(noteAvoids, int64(who)); c != nil {
			c.hangUp(h, who)
		}
	}
}

// find returns who offers a service, as far as the agent has heard. One that has left hears
// of no recovery, so it tries all whom it has known.
func (n *node) find(service string) (nodes []sim.NodeID) {
	n.agent.Changes(func(e swim.Entry) {
		if (e.State == swim.Alive || n.away) && string(e.Meta) == service {
			nodes = append(nodes, nodeAt(e.Addr))
		}
	})
	slices.Sort(nodes)
	return nodes
}

// streams is what an App hears of its streams.
type streams interface {
	Opened(h *sim.Host, s *sim.Stream)
	Data(h *sim.Host, s *sim.Stream)
	Writable(h *sim.Host, s *sim.Stream)
	Closed(h *sim.Host, s *sim.Stream)
}

// of says whose a stream is: the agent's or the trade's.
func (n *node) of(s *sim.Stream) streams {
	if s.LocalPort() == gossipPort || s.PeerPort() == gossipPort {
		return &n.Process
	}
	return n.trade
}

func (n *node) Opened(h *sim.Host, s *sim.Stream)   { n.of(s).Opened(h, s) }
func (n *node) Data(h *sim.Host, s *sim.Stream)     { n.of(s).Data(h, s) }
func (n *node) Writable(h *sim.Host, s *sim.Stream) { n.of(s).Writable(h, s) }
func (n *node) Closed(h *sim.Host, s *sim.Stream)   { n.of(s).Closed(h, s) }

// Datagram is always for the agent.
func (n *node) Datagram(h *sim.Host, from sim.NodeID, _, port uint16, b []byte) {
	if port == gossipPort && !n.away {
		n.agent.Receive(int64(h.Now()), swim.Conn{Addr: addrOf(from)}, b)
		n.settle(h)
	}
}

func (n *node) Wake(h *sim.Host, t sim.Timer) {
	if t == driver.TimerMachine {
		n.Tick(h)
		n.settle(h)
	}
	n.trade.Wake(h, t)
}

// What a visitor may order: of customers one more order, of shops to close and to open.
const (
	orderMore  = "order"
	orderLeave = "leave"
	orderJoin  = "join"
)

// Accepts is not asked: role.Accepts checks the orders, as they differ by role.
func (*node) Accepts([]string) error { return nil }

// Order carries out an order, if it makes sense now.
func (n *node) Order(h *sim.Host, args []string) {
	switch args[0] {
	case orderMore:
		n.trade.(*customer).more(h)
	case orderLeave:
		if n.opens = false; !n.away {
			h.Note(noteCloses, 0)
			n.agent.Leave(int64(h.Now()))
			n.settle(h)
		}
	case orderJoin:
		if n.opens = n.agent.Of(n.w.net.Name(h.Self())).State == swim.Left; n.away {
			n.open(h)
		}
	}
}

func (n *node) open(h *sim.Host) {
	n.opens = false
	h.Note(noteOpens, 0)
	n.join(h)
}
