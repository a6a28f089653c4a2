package swim

import (
	"slices"

	"grapevine/protocols/machine"
)

// suspicion is the time that a suspect has to object.
type suspicion struct {
	number int
	due    int64
	by     []string // who has it, each for itself; only Lifeguard wants to know
}

// learn takes in news: of a member, or, if it is our own finding, from ourselves.
func (m *Member) learn(now int64, n *Message) {
	news := [...]State{SuspectNews: Suspect, AliveNews: Alive, FaultyNews: Faulty}[n.Type]
	if news == Faulty && n.From == n.Node {
		news = Left
	}
	if news == Suspect && m.config.SuspicionMult == 0 {
		news = Faulty
	}
	if news == Alive && len(n.Addr.IP) != 4 && len(n.Addr.IP) != 16 {
		return // nobody could be reached there
	}
	if news == Alive {
		n.Versions = m.hearVersions(n.Versions)
	}
	number, known := m.table.find(n.Node)
	if !known {
		if news == Alive && m.table.size() < maxMembers {
			m.welcome(now, n)
		}
		return
	}
	e := m.table.at(number)
	if number == m.self {
		m.object(now, &e, news, n)
		return
	}
	if news == Alive && n.Addr != e.Addr {
		m.replace(now, &e, number, n)
		return
	}
	if news == Suspect && e.State == Suspect && n.Incarnation >= e.Incarnation {
		m.share(now, number, n.From)
	}
	if !overrides[news][e.State].allows(n.Incarnation, e.Incarnation) {
		return
	}
	place := number
	if m.table.set(number, n.Incarnation, news, now); news == Alive {
		number = m.table.describe(number, n.Meta, n.Versions, now)
	}
	if e.State == Suspect {
		m.suspicions = slices.DeleteFunc(m.suspicions, func(s suspicion) bool { return s.number == place })
	}
	if news == Suspect {
		s := suspicion{number: number, due: now + m.patience(0)}
		if m.config.Lifeguard {
			s.by = []string{n.From}
		}
		m.suspicions = append(m.suspicions, s)
		m.soonest = min(m.soonest, s.due)
	}
	m.changed(number, e.State, n.From)
}

// changed tells the others and the caller.
func (m *Member) changed(number int, old State, from string) {
	m.spread(number, from)
	e := m.table.at(number)
	m.say(Event{Kind: Changed, Node: e.Name, Addr: e.Addr, Was: old, Is: e.State, Incarnation: e.Incarnation, By: from})
}

// welcome takes in somebody new.
func (m *Member) welcome(now int64, n *Message) {
	m.changed(m.table.add(Entry{n.Node, n.Addr, n.Incarnation, Alive, now, n.Meta, n.Versions}), Unknown, "")
}

// replace is for a known name at a new address. Only one who has left can give it
// away, or, where that is allowed, one who has been faulty for long enough: or else
// whoever takes a name would take a member's place.
func (m *Member) replace(now int64, old *Entry, number int, n *Message) {
	long := m.config.ReclaimMicros > 0 && now-old.Since >= m.config.ReclaimMicros
	if old.State == Left || old.State == Faulty && long {
		m.table.set(number, old.Incarnation, Left, now)
		m.say(Event{Kind: Changed, Node: n.Node, Addr: old.Addr, Was: old.State, Is: Left})
		m.welcome(now, n)
		return
	}
	m.say(Event{Kind: Refused, Node: n.Node, Addr: n.Addr, Was: old.State, Is: old.State})
}

// object answers news about ourselves: what is not true is refuted by a higher
// incarnation number. So is a word of our own from before a restart.
func (m *Member) object(now int64, self *Entry, news State, n *Message) {
	switch {
	case self.State == Left || n.Incarnation < self.Incarnation:
		return
	case news == Alive && n.Addr != self.Addr:
		m.say(Event{Kind: Refused, Node: n.Node, Addr: n.Addr, Was: Alive, Is: Alive})
		return
	case news == Alive && n.Incarnation == self.Incarnation && n.Meta == self.Meta:
		return
	}
	m.table.set(m.self, n.Incarnation+1, Alive, now)
	m.spread(m.self, "")
	m.feel(+1)
	m.say(Event{Kind: Refuted, Node: self.Name, Addr: self.Addr, Was: news, Incarnation: n.Incarnation + 1, By: n.From})
}

// patience is how long a suspicion lasts that so many others share.
func (m *Member) patience(shared int) int64 {
	c := &m.config
	if c.Lifeguard {
		return SharedSuspicionMicros(c.SuspicionMult, m.table.here, c.PeriodMicros, shared)
	}
	return SuspicionMicros(c.SuspicionMult, m.table.here, c.PeriodMicros)
}

// share shortens a suspicion that somebody else has too, and passes that on.
func (m *Member) share(now int64, number int, by string) {
	i := slices.IndexFunc(m.suspicions, func(s suspicion) bool { return s.number == number })
	if !m.config.Lifeguard || i < 0 {
		return
	}
	s := &m.suspicions[i]
	if len(s.by) > confirmations(m.config.SuspicionMult, m.table.here) || slices.Contains(s.by, by) {
		return
	}
	s.by = append(s.by, by)
	s.due = max(m.table.at(number).Since+m.patience(len(s.by)-1), now)
	m.soonest = min(m.soonest, s.due)
	m.spread(number, by)
}

// condemn declares faulty who has not objected in time.
func (m *Member) condemn(now int64) {
	var late []suspicion
	m.soonest = machine.Never
	for _, s := range m.suspicions {
		if s.due <= now {
			late = append(late, s)
		} else {
			m.soonest = min(m.soonest, s.due)
		}
	}
	for _, s := range late {
		e := m.table.at(s.number)
		m.learn(now, &Message{Type: FaultyNews, Node: e.Name, Incarnation: e.Incarnation, From: m.config.Name})
	}
}
