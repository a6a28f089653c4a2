package plumtree

import (
	"slices"

	"grapevine/protocols/machine"
)

// ID names a neighbour.
type ID uint32

// Config says how a node behaves.
type Config struct {
	// WaitMicros is how long a message that was announced may take to come by itself:
	// timeout 1 in the paper. It should be longer than the tree takes.
	WaitMicros int64
	// AgainMicros is how long the one that was asked for it may take, until the next
	// is asked: timeout 2, a round trip.
	AgainMicros int64
	// Threshold is by how many hops a lazy link has to be shorter than the eager one to
	// take its place; 0: it never does.
	Threshold int
	// Keep is how many messages a node remembers, to know them again and to pass them
	// on when it is asked.
	Keep int
}

// DefaultConfig suits links of some 100 ms.
func DefaultConfig() Config {
	return Config{WaitMicros: 1_500_000, AgainMicros: 500_000, Keep: 100}
}

// Kind is the kind of an event.
type Kind uint8

// The kinds of events.
const (
	Send      Kind = iota // there is output for Peer
	Delivered             // Number has come, from Peer, after so many Hops
	Repeated              // Peer brought Number, which was there, and is told so
	Grafting              // Peer is asked for Number
)

// Event is what a node tells.
type Event struct {
	Kind   Kind
	Hops   uint16
	Peer   ID
	Number Number
}

type link struct {
	peer  ID
	eager bool
}

type message struct {
	number Number
	state  State
	hops   uint16
	askAt  int64 // when to ask for it
	body   []byte
}

// offer is an IHAVE for a message that has not come.
type offer struct {
	number Number
	peer   ID
	hops   uint16
}

// Node is one node.
type Node struct {
	machine.Letters[ID]
	config   Config
	links    []link
	messages []message // the newest last
	offers   []offer
	events   []Event
	polled   int
}

var _ machine.Process[ID] = (*Node)(nil)

// New makes a node without neighbours.
func New(c Config) *Node { return &Node{config: c} }

// Clone is an independent copy. Bodies are shared: they do not change.
func (n *Node) Clone() *Node {
	c := *n
	c.links, c.messages, c.offers = slices.Clone(n.links), slices.Clone(n.messages), slices.Clone(n.offers)
	c.Letters, c.events, c.polled = machine.Letters[ID]{}, nil, 0 // the caller has drained them: see machine's rule 2
	return &c
}

func (n *Node) say(e Event) { n.events = append(n.events, e) }

func (n *Node) send(to ID, b []byte) {
	n.Post(to, b)
	n.say(Event{Kind: Send, Peer: to})
}

// Poll is the next event.
func (n *Node) Poll() (Event, bool) {
	if n.polled == len(n.events) {
		n.events, n.polled = n.events[:0], 0
		return Event{}, false
	}
	n.polled++
	return n.events[n.polled-1], true
}

func (n *Node) link(id ID) int {
	return slices.IndexFunc(n.links, func(l link) bool { return l.peer == id })
}

// turn makes a link what the table says. Who is no neighbour has none.
func (n *Node) turn(id ID, what turn) {
	if i := n.link(id); i >= 0 {
		n.links[i].eager = eagerAfter[what]
	}
}

// Open says that there is a new neighbour.
func (n *Node) Open(id ID) {
	if n.link(id) < 0 {
		n.links = append(n.links, link{peer: id})
	}
	n.turn(id, opened)
}

// Closed says that a neighbour is none any more.
func (n *Node) Closed(_ int64, id ID) {
	n.links = slices.DeleteFunc(n.links, func(l link) bool { return l.peer == id })
	n.offers = slices.DeleteFunc(n.offers, func(o offer) bool { return o.peer == id })
}

// Eager says whether messages are pushed whole to a neighbour.
func (n *Node) Eager(id ID) bool {
	i := n.link(id)
	return i >= 0 && n.links[i].eager
}

// State is where the node stands with a message.
func (n *Node) State(number Number) State {
	if m := n.find(number); m != nil {
		return m.state
	}
	return Unheard
}

// Body is a message that is held, nil for others.
func (n *Node) Body(number Number) []byte {
	if m := n.find(number); m != nil {
		return m.body
	}
	return nil
}

func (n *Node) find(number Number) *message {
	for i := len(n.messages) - 1; i >= 0; i-- {
		if n.messages[i].number == number {
			return &n.messages[i]
		}
	}
	return nil
}

// about is what is known of a message, from now on.
func (n *Node) about(number Number) *message {
	if m := n.find(number); m != nil {
		return m
	}
	if len(n.messages) > 0 && len(n.messages) >= n.config.Keep {
		n.forget(n.messages[0].number)
		n.messages = slices.Delete(n.messages, 0, 1)
	}
	n.messages = append(n.messages, message{number: number, askAt: machine.Never})
	return &n.messages[len(n.messages)-1]
}

// forget forgets who has announced a message.
func (n *Node) forget(number Number) {
	n.offers = slices.DeleteFunc(n.offers, func(o offer) bool { return o.number == number })
}

// Broadcast begins to spread a message.
func (n *Node) Broadcast(number Number, body []byte) {
	n.hold(number, 0, slices.Clone(body))
	n.push(number, 0, body, n.links)
}

func (n *Node) hold(number Number, hops uint16, body []byte) {
	m := n.about(number)
	m.state, m.hops, m.askAt, m.body = after[got][m.state], hops, machine.Never, body
}

// push passes a message on: whole to some, as an IHAVE to the others.
func (n *Node) push(number Number, hops uint16, body []byte, to []link) {
	whole := (&Message{Type: Gossip, Number: number, Hops: hops, Body: body}).Append(make([]byte, 0, headBytes+len(body)))
	ihave := (&Message{Type: IHave, Number: number, Hops: hops}).Append(make([]byte, 0, headBytes))
	for _, l := range to {
		if l.eager {
			n.send(l.peer, whole)
		} else {
			n.send(l.peer, ihave)
		}
	}
}

// Receive takes in a message. Bytes that cannot be read are dropped.
func (n *Node) Receive(now int64, from ID, b []byte) {
	m, err := Read(b)
	if err != nil {
		return
	}
	switch m.Type {
	case Gossip:
		if n.State(m.Number) == Held {
			n.say(Event{Repeated, m.Hops, from, m.Number})
			n.prune(from)
			return
		}
		n.take(from, &m)
	case IHave:
		n.hear(now, from, &m)
	case Graft:
		n.turn(from, grafted)
		if held := n.find(m.Number); m.Wanted && held != nil && held.state == Held {
			n.send(from, (&Message{Type: Gossip, Number: m.Number, Hops: held.hops, Body: held.body}).Append(nil))
		}
	case Prune:
		n.turn(from, pruned)
	}
}

func (n *Node) prune(id ID) {
	if n.link(id) >= 0 {
		n.turn(id, pruned)
		n.send(id, (&Message{Type: Prune}).Append(nil))
	}
}

func (n *Node) graft(id ID, m *Message) {
	n.turn(id, grafted)
	m.Type = Graft
	n.send(id, m.Append(nil))
}

// take gets a message that is new, and passes it on to all but who brought it.
func (n *Node) take(from ID, m *Message) {
	body := slices.Clone(m.Body)
	hops := m.Hops + 1
	n.hold(m.Number, hops, body)
	n.say(Event{Delivered, hops, from, m.Number})
	n.turn(from, brought)
	others := make([]link, 0, 16)
	for _, l := range n.links {
		if l.peer != from {
			others = append(others, l)
		}
	}
	n.push(m.Number, hops, body, others)
	n.shorten(from, m)
	n.forget(m.Number)
}

// shorten lets a lazy link take the place of the one that a message came along, if
// that would have been so much the shorter way.
func (n *Node) shorten(from ID, m *Message) {
	if n.config.Threshold == 0 {
		return
	}
	for _, o := range n.offers {
		if o.number == m.Number && int(m.Hops)-int(o.hops) >= n.config.Threshold {
			n.graft(o.peer, &Message{Number: m.Number, Hops: o.hops})
			n.prune(from)
			return
		}
	}
}

// hear notes which neighbour has a message, and waits for it.
func (n *Node) hear(now int64, from ID, ihave *Message) {
	if n.link(from) < 0 {
		return
	}
	m := n.about(ihave.Number)
	if m.state == Held || slices.ContainsFunc(n.offers, func(o offer) bool { return o.number == ihave.Number && o.peer == from }) {
		return
	}
	if m.askAt == machine.Never {
		m.askAt = now + [...]int64{Unheard: n.config.WaitMicros, Announced: n.config.WaitMicros, Asked: n.config.AgainMicros}[m.state]
	}
	m.state = after[told][m.state]
	n.offers = append(n.offers, offer{ihave.Number, from, ihave.Hops})
}

// Deadline is when Tick has something to do.
func (n *Node) Deadline() int64 {
	at := machine.Never
	if len(n.offers) == 0 {
		return at
	}
	for i := range n.messages {
		at = min(at, n.messages[i].askAt)
	}
	return at
}

// Tick asks for what has not come: whoever announced it first.
func (n *Node) Tick(now int64) {
	for i := range n.messages {
		m := &n.messages[i]
		if m.askAt > now {
			continue
		}
		m.askAt = machine.Never
		first := slices.IndexFunc(n.offers, func(o offer) bool { return o.number == m.number })
		if first < 0 {
			continue
		}
		o := n.offers[first]
		n.offers = slices.Delete(n.offers, first, first+1)
		m.state, m.askAt = after[waited][m.state], now+n.config.AgainMicros
		n.say(Event{Grafting, o.hops, o.peer, m.number})
		n.graft(o.peer, &Message{Number: m.number, Hops: o.hops, Wanted: true})
	}
}
