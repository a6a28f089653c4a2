package swim

import (
	"slices"

	"grapevine/protocols/machine"
)

// Members exchange their whole lists over a stream (memberlist's push/pull): to join, to catch
// up on news that passed them by, and to find one another again after a partition.

// Join asks members for their lists, one after the other until one answers.
func (m *Member) Join(now int64, seeds ...Addr) {
	m.seeds = slices.Clone(seeds)
	m.knock(now)
}

func (m *Member) knock(now int64) {
	if m.joinAt = machine.Never; len(m.seeds) > 0 && !m.gone {
		m.exchange(m.seeds[0], true)
		m.seeds = append(m.seeds[1:], m.seeds[0])
		m.joinAt = now + 5*m.config.PeriodMicros
	}
}

// exchange sends our list to somebody, who sends back another.
func (m *Member) exchange(with Addr, join bool) { m.dial(with, m.list(join)) }

func (m *Member) list(join bool) []byte {
	moved := 0 // places whose name somebody else has now
	for i := range m.table.size() {
		if !m.table.named(i) {
			moved++
		}
	}
	b := (&head{nodes: uint32(m.table.size() - moved), join: join}).append(nil)
	for i := range m.table.size() {
		e := m.table.at(i)
		if !m.table.named(i) {
			continue
		}
		b = (&Message{Type: States, Node: e.Name, Addr: e.Addr, Incarnation: e.Incarnation, State: e.State, Meta: e.Meta, Versions: m.sayVersions(&e)}).appendMap(b)
	}
	return b
}

// merge answers a list with our own, and then takes it in. What it says of somebody's
// faults is only a suspicion: they may object.
func (m *Member) merge(now int64, s *stream) {
	entries := s.hearing.entries
	for i := range entries {
		if entries[i].State == Alive { // before we say our own
			m.hearVersions(entries[i].Versions)
		}
	}
	if !s.ours {
		m.reply(s, m.list(false))
	}
	s.hearing.entries = nil
	for i := range entries {
		n := &entries[i]
		state := n.State
		if n.Type = AliveNews; state == Alive || state == Suspect {
			m.learn(now, n)
		}
		if n.From = m.config.Name; state == Left {
			n.From = n.Node
			n.Type = FaultyNews
			m.learn(now, n)
		} else if state != Alive {
			n.Type = SuspectNews
			m.learn(now, n)
		}
	}
	if s.ours {
		m.seeds, m.joinAt = nil, machine.Never
		m.say(Event{Kind: Joined, Node: m.config.Name, Addr: s.conn.Addr})
	}
}

// lookAfter exchanges lists with somebody faulty, if there is one: it may be back,
// with many others, from behind a cut. The fewer are faulty the more seldom, so that
// together the members do it about as often, however many they are.
func (m *Member) lookAfter(now int64) {
	m.reconnect = now + m.config.ReconnectMicros
	var lost []int
	for i := range m.table.size() {
		if m.table.at(i).State == Faulty {
			lost = append(lost, i)
		}
	}
	if len(lost) > 0 && m.draw(max(m.table.here, 1)) < len(lost) {
		m.exchange(m.table.at(lost[m.draw(len(lost))]).Addr, false)
	}
}
