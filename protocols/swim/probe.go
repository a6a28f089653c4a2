package swim

import (
	"slices"

	"grapevine/protocols/machine"
	"grapevine/protocols/splitmix"
)

// probe is the one of this period.
type probe struct {
	on       bool
	number   int // whose turn it is
	seqNo    uint32
	askAt    int64 // when to ask helpers
	helpers  int   // asked
	nacks    int   // of them that have heard nothing either
	stream   Conn  // the ping that goes by a stream, too; none: its Stream is 0
	byStream bool  // and was answered
}

// walk is an order in which everybody's turn comes once: from a place at random on,
// in steps that have no common divisor with the number of members.
type walk struct {
	at, step, size, left int
	inserted             int // how many of those who have joined since have had a turn
	waited               int // for how many turns the next of them has not
}

// errand is a ping for somebody else.
type errand struct {
	seqNo  uint32 // ours
	asker  Addr
	theirs uint32
	nackAt int64 // machine.Never: it was sent, or is not wanted
	until  int64
}

func (m *Member) draw(n int) int {
	return int(splitmix.Next(&m.luck) % uint64(n))
}

// other says whether a number is that of a member beside ourselves.
func (m *Member) other(number int) bool { return number != m.self && m.table.at(number).State.Here() }

// alone says whether there is no other.
func (m *Member) alone() bool {
	return m.table.here == 0 || m.table.here == 1 && m.table.at(m.self).State.Here()
}

// anybody is one of the others, at random.
func (m *Member) anybody() int {
	for {
		if number := m.draw(m.table.size()); m.other(number) {
			return number
		}
	}
}

// turn chooses whom to probe.
func (m *Member) turn() int {
	if m.config.Random {
		return m.anybody()
	}
	w, size := &m.walk, m.table.size()
	for {
		if w.left == 0 {
			*w = walk{at: m.draw(size), step: 1 + m.draw(size), size: size, left: size}
			for divisor(w.step, size) != 1 {
				w.step = w.step%size + 1
			}
		}
		if number := m.step(); m.other(number) {
			return number
		}
	}
}

// step is the next on the walk. For a newcomer that is inserted, each of as many turns as
// there are members is equally likely; if the walk ends sooner, the next one has it.
func (m *Member) step() int {
	w, size := &m.walk, m.table.size()
	if newcomer := w.size + w.inserted; m.config.Insert && newcomer < size {
		if m.draw(size-w.waited) < size-newcomer {
			w.inserted, w.waited = w.inserted+1, 0
			return newcomer
		}
		w.waited++
	}
	w.at, w.left = (w.at+w.step)%w.size, w.left-1
	return w.at
}

func divisor(a, b int) int {
	for b > 0 {
		a, b = b, a%b
	}
	return a
}

// period ends a probe and begins the next.
func (m *Member) period(now int64) {
	if m.probe.on {
		m.miss(now)
	}
	m.nextAt += m.config.PeriodMicros * int64(1+m.health)
	if m.nextAt <= now { // as after a pause
		m.nextAt = now + m.config.PeriodMicros
	}
	if m.alone() {
		return
	}
	number := m.turn()
	m.seqNo++
	m.probe = probe{on: true, number: number, seqNo: m.seqNo, askAt: now + m.config.TimeoutMicros}
	e := m.table.at(number)
	packet := [][]byte{m.ping(e.Name, m.seqNo)}
	if e.State == Suspect && m.config.Lifeguard { // so that it can object at once
		packet = append(packet, m.news(&e, m.config.Name).Append(nil))
	}
	m.send(e.Addr, packet)
}

func (m *Member) ping(name string, seqNo uint32) []byte {
	return (&Message{Type: Ping, Node: name, SeqNo: seqNo, Source: m.config.Addr, SourceNode: m.config.Name}).Append(nil)
}

// ask has others try: perhaps only our own way is bad.
func (m *Member) ask() {
	p := &m.probe
	p.askAt = machine.Never
	e := m.table.at(p.number)
	helpers := make([]int, 0, m.config.Helpers)
	for range 8 * m.config.Helpers {
		n := m.draw(m.table.size())
		if len(helpers) < m.config.Helpers && n != p.number && m.other(n) && !slices.Contains(helpers, n) {
			helpers = append(helpers, n)
		}
	}
	p.helpers = len(helpers)
	m.say(Event{Kind: Asked, Node: e.Name, Addr: e.Addr, Helpers: len(helpers)})
	for _, n := range helpers {
		request := Message{Type: PingReq, Node: e.Name, Addr: e.Addr, SeqNo: p.seqNo, Source: m.config.Addr, SourceNode: m.config.Name,
			WantsNack: m.config.Lifeguard}
		m.send(m.table.at(n).Addr, [][]byte{request.Append(nil)})
	}
	if m.config.StreamPing {
		p.stream = m.dial(e.Addr, m.ping(e.Name, p.seqNo))
	}
}

// answered ends a probe well.
func (m *Member) answered() {
	m.giveUpStream()
	m.probe = probe{}
	m.feel(-1)
}

// giveUpStream ends the stream of a probe that nobody has answered there.
func (m *Member) giveUpStream() {
	if s := m.stream(m.probe.stream); s != nil && !m.probe.byStream {
		m.Closed(0, s.conn)
		m.say(Event{Kind: Abandon, Conn: s.conn})
	}
}

// miss ends a probe that no datagram has answered.
func (m *Member) miss(now int64) {
	p := m.probe
	if p.byStream {
		e := m.table.at(p.number)
		m.say(Event{Kind: OnlyByStream, Node: e.Name, Addr: e.Addr})
		m.answered()
		return
	}
	m.giveUpStream()
	m.probe = probe{}
	m.feel(max(p.helpers-p.nacks, 0)) // helpers that are silent too: the fault may be here
	if p.helpers == 0 {
		m.feel(+1)
	}
	e := m.table.at(p.number)
	m.learn(now, &Message{Type: SuspectNews, Node: e.Name, Incarnation: e.Incarnation, From: m.config.Name})
}

// feel changes Lifeguard's local health multiplier, from 0, well, to 7. A member that is ill
// probes less often, and so leaves the answers more time.
func (m *Member) feel(worse int) {
	if m.config.Lifeguard {
		m.health = min(max(m.health+worse, 0), 7)
	}
}

// isMeant says whether a ping is for this member: another one may have had its address before.
func (m *Member) isMeant(ping *Message) bool { return ping.Node == "" || ping.Node == m.config.Name }

// answer takes in a message of a datagram.
func (m *Member) answer(now int64, from Addr, n *Message) {
	back := n.Source
	if back.IP == "" {
		back = from
	}
	switch n.Type {
	case Ping:
		if m.isMeant(n) {
			m.send(back, [][]byte{(&Message{Type: Ack, SeqNo: n.SeqNo}).Append(nil)})
		}
	case PingReq:
		m.seqNo++
		e := errand{m.seqNo, back, n.SeqNo, machine.Never, now + m.config.PeriodMicros}
		if n.WantsNack { // half of what is left of the period, so that it comes in time
			e.nackAt = now + max(m.config.PeriodMicros-m.config.TimeoutMicros, 2)/2
		}
		if len(m.errands) < maxErrands {
			m.errands = append(m.errands, e)
			m.send(n.Addr, [][]byte{m.ping(n.Node, m.seqNo)})
		}
	case Ack:
		if m.probe.on && n.SeqNo == m.probe.seqNo {
			m.answered()
		}
		for i, e := range m.errands {
			if e.seqNo == n.SeqNo {
				m.errands = slices.Delete(m.errands, i, i+1)
				m.send(e.asker, [][]byte{(&Message{Type: Ack, SeqNo: e.theirs}).Append(nil)})
				break
			}
		}
	case Nack:
		if m.probe.on && n.SeqNo == m.probe.seqNo {
			m.probe.nacks++
		}
	default:
		m.learn(now, n)
	}
}

const maxErrands = 1000

// tickErrands sends the nacks that are due for errands, and forgets the errands whose time is over.
func (m *Member) tickErrands(now int64) {
	for i := range m.errands {
		if e := &m.errands[i]; e.nackAt <= now {
			e.nackAt = machine.Never
			m.send(e.asker, [][]byte{(&Message{Type: Nack, SeqNo: e.theirs}).Append(nil)})
		}
	}
	m.errands = slices.DeleteFunc(m.errands, func(e errand) bool { return e.until <= now })
}
