package rabbitmq

import (
	"grapevine/protocols/amqp"
	"grapevine/protocols/machine"
)

// link is a connection between two nodes. RabbitMQ's nodes speak Erlang's own
// protocol; ours say AMQP frames with methods that only brokers know.
type link struct {
	id        Conn
	broker    *Broker
	node      int    // at the other end; -1: it has not said so yet
	number    uint64 // that its dialler gave it; 0 at the other end
	in        amqp.Reader
	assembler amqp.Assembler
	again     [len(recordTypes)]amqp.Method // those that are said often are read into the same ones
	record    []byte                        // the latest method, as it came, with its message
	out       line[byte]
	encoder   amqp.Encoder
	gathered  gathered
	changes   []apply     // ordered by its node, and not made yet: see obeyChanges
	publish   wirePublish // these are used again and again
	deliver   wireDeliver
	told      bool // that there is Output
	behind    bool // so much waits to be sent that publishers are not read from
	pulse     machine.Pulse
	greeted   bool    // it has said hello
	used      bool    // it has said more than that
	expected  bool    // its node has asked to join, and waits for this one's disk
	joined    bool    // its node was taken in by it
	deposed   bool    // its node took over after it had left: none of its orders count
	left      bool    // this node has stopped: it ends when all is sent
	apart     bool    // it leads to the other side of a partition: see apart.go
	weighed   bool    // it has carried this side's figures for Autoheal
	alarmed   bool    // its node is short of memory
	warned    bool    // its node was told that this one is
	with      nodeSet // with whom this node runs, as the other has heard
	clients   uint32  // how many of this node's the other has heard of

	//lint:ignore U1000 the page is built without disbanded.go
	listed *quorumList // the latest that was said
	//lint:ignore U1000 the page is built without disbanded.go
	has []uint64 // the latest that was heard; nil: none
}

// redialMicros is how long a node waits before it tries another one again.
const redialMicros = 500_000

// AcceptNode takes a connection that another node has opened, and names it.
func (b *Broker) AcceptNode(now int64) Conn {
	l := b.newLink(now, -1)
	l.say(b.hello(l))
	b.settle(now)
	return l.id
}

func (b *Broker) newLink(now int64, node int) *link {
	b.lastConn++
	l := &link{id: b.lastConn, broker: b, node: node, pulse: machine.Pulse{SendMicros: b.config.TickMicros / 4, LostMicros: b.config.TickMicros}}
	l.in.MaxFrame = 1 << 40
	l.out.keeps = 4 * creditBytes
	l.assembler.Other = l.method
	l.pulse.Begin(now)
	b.links[l.id] = l
	b.wake = min(b.wake, l.pulse.Deadline())
	return l
}

// method makes one to be read.
func (l *link) method(id amqp.ID) amqp.Method {
	if purpose, ok := PurposeOf(id); !ok || purpose == Keeping {
		return records(id)
	}
	m := &l.again[id.Method()]
	if *m == nil {
		*m = records(id)
	}
	return *m
}

func (l *link) say(m amqp.Method) {
	l.sayGathered()
	l.out.items = l.encoder.AppendMethod(l.out.items, 0, m)
	l.said()
}

func (l *link) sayMessage(m amqp.Method, msg *amqp.Message) {
	l.sayGathered()
	l.out.items = l.encoder.AppendMessage(l.out.items, 0, m, msg, 0)
	l.said()
}

// sayRecord says what is written already.
func (l *link) sayRecord(b []byte) {
	l.sayGathered()
	l.out.items = append(l.out.items, b...)
	l.said()
}

// creditBytes is how much may wait for another node before this one reads nothing
// more from publishers.
const creditBytes = 1 << 20

// sent says how much the transport took.
func (l *link) sent(n int) {
	l.out.drop(n)
	l.told = l.out.len() > 0
	if l.behind && l.out.len() < creditBytes/2 {
		if l.catchUp(); l.broker.behind == 0 {
			l.broker.settle(l.broker.now)
		}
	}
}

// catchUp lets publishers go on that this link has held up. It does not settle: a link
// may end in the middle of a change, whose records must not be written yet.
func (l *link) catchUp() {
	b := l.broker
	l.behind = false
	if b.behind--; b.behind > 0 {
		return
	}
	for _, id := range sorted(b.conns) {
		if c := b.conns[id]; c.publishes {
			c.ready()
		}
	}
}

func (l *link) said() {
	if l.id == 0 {
		return // it has no connection: see wayTo
	}
	l.pulse.Sent(l.broker.now)
	if !l.behind && l.out.len() >= creditBytes && l.broker.links[l.id] == l { // one that has ended would never catch up
		l.behind = true
		l.broker.behind++
	}
	if !l.told {
		l.told = true
		l.broker.tell(Event{Kind: Send, Conn: l.id})
	}
}

func (l *link) receive(now int64, b []byte) {
	l.pulse.Heard(now)
	l.in.Receive(b)
	for l.broker.links[l.id] == l {
		f, ok, err := l.in.Next()
		if !ok && err == nil {
			return
		}
		if err == nil && f.Type == amqp.HeartbeatFrame {
			continue
		}
		var m amqp.Method
		var msg *amqp.Message
		if err == nil {
			l.record = append(l.record, l.in.Whole()...)
			m, msg, err = l.assembler.Next(f)
		}
		if err != nil {
			l.end(now)
			return
		}
		if m != nil {
			l.broker.hear(now, l, m, msg)
			l.record = l.record[:0]
		}
	}
}

// closed ends a link whose connection has ended. One that has brought nothing but hellos may be
// an old try that its dialler has given up. So it counts as never greeted while its node has
// time to be reached: if that has really left, its next hello or its silence will tell.
func (l *link) closed(now int64) {
	l.greeted = l.greeted && (l.used || l.broker.isHandingOver() || now >= l.broker.awaitedUntil(l.node))
	l.end(now)
}

// awaitedUntil is how long a node that has joined is given to say so itself. After a restart a short tick
// is too little: a try at the former life lasts as long, unless TCP repeats it after a second, and a pause follows.
func (b *Broker) awaitedUntil(node int) int64 {
	p, patience := &b.nodes[node], b.config.TickMicros
	if p.ranBefore && node != b.senior && b.self != b.senior { // these have the link by which one has joined
		patience = max(patience, min(patience, 1_000_000)+redialMicros)
	}
	return p.since + patience
}

// end gives a link up: its node counts as down.
func (l *link) end(now int64) {
	b := l.broker
	if b.links[l.id] != l {
		return
	}
	delete(b.links, l.id)
	b.tell(Event{Kind: Hangup, Conn: l.id})
	l.hearAlarm(false)
	if l.out = (line[byte]{}); l.behind {
		l.catchUp()
	}
	if l.node >= 0 && b.nodes[l.node].link == l {
		b.nodes[l.node].link = nil
		b.redialAt = min(b.redialAt, now+redialMicros)
		b.eachQuorum(func(m *quorum) {
			m.node.Lost(now, l.node)
			m.loseReaders(now, l)
			m.settle(now)
		})
		if l.apart {
			b.loseApart(now, l.node)
		}
		// A try from before the node had joined says nothing of it: checkLinks gives it time.
		if l.greeted || b.standing != running || !b.running.has(l.node) {
			b.lost(now, l.node)
		}
	}
}

// dial opens connections to those nodes that it is up to this one to reach: the
// ones before it.
func (b *Broker) dial(now int64) {
	b.redialAt = machine.Never
	for node := range b.self {
		if b.nodes[node].link != nil {
			continue
		}
		l := b.newLink(now, node)
		b.nodes[node].link, l.number = l, uint64(l.id)
		b.tell(Event{Kind: Dial, Conn: l.id, Node: node})
		l.say(b.hello(l))
	}
}

// checkLinks beats, and gives nodes up that are silent.
func (b *Broker) checkLinks(now int64) {
	for _, id := range sorted(b.links) {
		l := b.links[id]
		if l == nil {
			continue
		}
		if l.pulse.Lost(now) || l.left && l.out.len() == 0 {
			l.end(now)
			continue
		}
		b.remindApart(l)
		if l.pulse.Beat(now) {
			l.out.items = amqp.AppendHeartbeat(l.out.items)
			l.said()
		}
		b.wake = min(b.wake, l.pulse.Deadline())
	}
	if now >= b.briefedAt+b.config.TickMicros {
		b.missMasters(now, b.vanished)
	}
	// Of some it was only heard that they run: they have not said so, or it is their next life that answers.
	(b.running &^ only(b.self)).each(func(node int) {
		l, as := b.linkTo(node), standing(b.nodes[node].says.Standing)
		switch until := b.awaitedUntil(node); {
		case l != nil && as != waking && as != joining:
		case now < until:
			b.wake = min(b.wake, until)
		case l != nil:
			l.end(now)
		default:
			b.lost(now, node)
		}
	})
}
