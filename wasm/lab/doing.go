package lab

import (
	"slices"

	"grapevine/wasm/sim"
)

// Doing is what a node does from one of its notes on, as far as the sequence
// view shows it: World.Doing reads it from the note. A crash and a start end it.
type Doing uint8

// The doings.
const (
	Unsaid  Doing = iota // the note is about something else
	Resting              // nothing: the node's line is thin
	Working              // it computes: a bar
	Waiting              // it is suspended until somebody answers: a hatched bar
)

// Doings is for nodes whose jobs overlap. That one job is over does not tell whether its node
// rests, and a note that told it would change the run's digest.
type Doings struct {
	notes []sim.EventID // in their order
	what  []Doing
}

// Next records what a node does from its next note on. Call it just before that note is
// written: Journal.OnEvent sees the note at once.
func (d *Doings) Next(net *sim.Network, what Doing) {
	d.notes, d.what = Append(d.notes, sim.EventID(net.Journal.Total())+1), Append(d.what, what)
}

// Of is what was kept for a note; Unsaid: nothing.
func (d *Doings) Of(e *sim.Event) Doing {
	if i, found := slices.BinarySearch(d.notes, e.ID); found {
		return d.what[i]
	}
	return Unsaid
}
