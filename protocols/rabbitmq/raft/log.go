package raft

// Entry is an entry of the log.
type Entry struct {
	Term uint64
	Data []byte // nil: it only shows that a majority follows, as when a leader begins
}

// Saved is what a member's disk has to keep.
type Saved struct {
	Term uint64
	Vote int // for whom in that term; -1: nobody
	// Snapshot is what the log came to up to Index, whose entry had the term
	// SnapshotTerm; Log is what follows.
	Snapshot            []byte
	Index, SnapshotTerm uint64
	Log                 []Entry
}

// TakeSnapshot puts a snapshot in the place of the log up to index, whose entry has that term. If the log
// has this entry, those that follow it stay: a majority may count on them (Raft, figure 13).
func (s *Saved) TakeSnapshot(snapshot []byte, index, term uint64) {
	var rest []Entry
	if has, ok := s.termAt(index); ok && has == term {
		rest = append(rest, s.Log[index-s.Index:]...)
	}
	s.Snapshot, s.Index, s.SnapshotTerm, s.Log = snapshot, index, term, rest
}

// Last is the index and the term of the log's last entry.
func (s *Saved) Last() (index, term uint64) { return s.last(), s.lastTerm() }

func (s *Saved) last() uint64 { return s.Index + uint64(len(s.Log)) }

// termAt is the term of an entry; ok is false if the log has it not, or not any more.
func (s *Saved) termAt(index uint64) (term uint64, ok bool) {
	switch {
	case index == s.Index:
		return s.SnapshotTerm, true
	case index < s.Index || index > s.last():
		return 0, false
	}
	return s.Log[index-s.Index-1].Term, true
}

func (s *Saved) lastTerm() uint64 {
	term, _ := s.termAt(s.last())
	return term
}
