package ownrpc

import (
	"slices"

	"grapevine/wasm/sim"
)

// numbered keeps what has a number, from 1 on, as long as the journal is likely to
// speak of it.
type numbered[T any] struct {
	kept []T
	gone int // those before
}

// maxNumbered is how many are kept at least, once there were as many.
const maxNumbered = 50_000

// add returns the number of what is added.
func (n *numbered[T]) add(x T) int {
	if len(n.kept) == 2*maxNumbered {
		n.kept = append(n.kept[:0], n.kept[maxNumbered:]...)
		n.gone += maxNumbered
	}
	n.kept = append(n.kept, x)
	return n.gone + len(n.kept)
}

// of returns what has a number; nil: there is none yet, or it is forgotten.
func (n *numbered[T]) of(number int) *T {
	if i := number - n.gone - 1; i >= 0 && i < len(n.kept) {
		return &n.kept[i]
	}
	return nil
}

// noteNumbers keeps a number for some notes, such as that of the call which a note is about. In the
// note's own value it would change the digests of released runs.
type noteNumbers struct {
	net   *sim.Network
	notes numbered[noteNumber]
}

type noteNumber struct {
	note   sim.EventID
	number int
}

// next gives the coming note its number. Call it before the note is made: the journal's
// watchers ask at once.
func (s *noteNumbers) next(number int) sim.EventID {
	id := sim.EventID(s.net.Journal.Total()) + 1
	s.notes.add(noteNumber{id, number})
	return id
}

// about is the number of what a note is about, 0 if that is forgotten.
func (s *noteNumbers) about(e *sim.Event) int {
	i, found := slices.BinarySearchFunc(s.notes.kept, e.ID, func(s noteNumber, id sim.EventID) int { return int(s.note) - int(id) })
	if !found {
		return 0
	}
	return s.notes.kept[i].number
}
