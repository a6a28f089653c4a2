package ui

// A run in which a crash leaves work undone goes on until its time is up, ten times as
// long as it would have, with nothing more to tell. The timeline folds that rest into
// its last quarter, so that the marks keep their room.

// track says where the instants of a run lie on the timeline. Places go from 0 to end,
// as instants do: on a track without a fold the two are the same.
type track struct {
	end  int64
	fold int64 // the instant at which the folded rest begins, 0 for none
}

func (m *Model) track() track {
	t := track{end: m.end()}
	if len(m.Status.Script) == 0 || t.end < m.Opened.EndMicros {
		return t
	}
	last := int64(0)
	for _, a := range m.Status.Script {
		last = max(last, a.At)
	}
	for _, moment := range m.Moments {
		last = max(last, moment.At)
	}
	// What follows from the last mark gets as much time again.
	if fold := max(2*last, t.end/20); fold <= t.end/4 {
		t.fold = fold
	}
	return t
}

// crease is the place of the fold.
func (t track) crease() int64 { return t.end * 3 / 4 }

func (t track) place(at int64) int64 { return t.bend(at, t.fold, t.crease()) }

func (t track) instant(place int64) int64 { return t.bend(place, t.crease(), t.fold) }

// bend maps 0, from and end to 0, to and end, and evenly what lies between them.
func (t track) bend(x, from, to int64) int64 {
	share := func(part, whole, of int64) int64 { return int64(float64(part)/float64(whole)*float64(of) + 0.5) }
	switch {
	case t.fold == 0:
		return x
	case x <= from:
		return share(x, from, to)
	}
	return to + share(x-from, t.end-from, t.end-to)
}
