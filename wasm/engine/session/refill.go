package session

import (
	"grapevine/wasm/api"
	"grapevine/wasm/sim"
)

// readsJournal reports whether the visitor has stayed, and looks at something that is
// made of the past. A run that plays is not held up for the few events of an inspection.
func (s *Session) readsJournal() bool {
	reads := s.watch > 0 || s.story != nil || !s.playing && (s.packet != 0 || s.node >= 0)
	return reads && !s.seeking && s.config.Clock() >= s.stays
}

// refill gives the journal one more stretch of the past that it lacks, and reports whether
// there was one. A seek does not wait for that: it would take many times as long.
func (s *Session) refill() bool {
	if !s.play.CanRefill() {
		return false
	}
	s.play.Refill()
	if !s.play.CanRefill() { // each report reads the journal anew, so only the last stretch gets one
		s.touch()
		s.report()
	}
	return true
}

// reread drops what was gathered from the journal, if that now begins earlier or follows
// another node.
func (s *Session) reread() {
	j := &s.play.World.Net.Journal
	after, _ := j.Begins()
	if after < s.begins && s.readsJournal() && s.play.CanRefill() {
		return // there is more to come
	}
	if after < s.begins || after > s.begins && j.Level() != sim.All {
		s.history, s.lineage, s.dissected = nil, nil, dissection{}
		// A story may know of a time that the journal has no room for.
		if t := s.story; t != nil && (len(t.told) == 0 || sim.EventID(t.told[0].ID) > after) {
			s.story = tell(t.number)
		}
	}
	s.begins = after
}

// earlier says why the journal has nothing older.
func (s *Session) earlier() uint8 {
	switch j := &s.play.World.Net.Journal; {
	case s.play.CanRefill():
		return api.EarlierComing
	case j.Level() != sim.All && !j.Full():
		return api.EarlierUnkept
	}
	return api.EarlierForgotten
}
