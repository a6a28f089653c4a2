package lab

import (
	"slices"

	"grapevine/wasm/sim"
)

// Looking for events in the journal of a Past. First and Last take a test, which Noted,
// OfKind and During make:
//
//	past.Last(e, lab.During(from, until, lab.OfKind(node, sim.KindCrash)))

// Whole reports whether the journal reaches back to the run's beginning. If not, what
// cannot be found may have happened all the same.
func (p *Past) Whole() bool { return p.Find(1) != nil }

// Find is the event with this ID; nil if the journal does not reach there.
func (p *Past) Find(id sim.EventID) *sim.Event {
	if e, ok := p.play.World.Net.Journal.Find(id); ok {
		return &e
	}
	return nil
}

// Step is the arrival, the timer or the order on account of which a node said or sent
// something; an empty event if the journal does not reach there.
func (p *Past) Step(e *sim.Event) *sim.Event {
	if step := p.Find(e.Cause); step != nil {
		return step
	}
	return new(sim.Event)
}

// Fate is the arrival or the death of a packet that was sent or copied; nil while it is on its way.
func (p *Past) Fate(packet *sim.Event) *sim.Event {
	return p.First(packet, func(e *sim.Event) bool {
		return e.Cause == packet.ID && (e.Kind == sim.KindDeliver || e.Kind == sim.KindDrop)
	})
}

// Segment is the part of a stream that a sent or copied packet carries; false for any other.
func (p *Past) Segment(packet *sim.Event) (sim.Segment, bool) {
	payload, _ := p.play.World.Net.Journal.Payload(packet.ID)
	return sim.ParseSegment(payload)
}

// First is the earliest event that passes a test and comes after another, or the earliest
// of all if that is nil. It is nil if there is none.
func (p *Past) First(after *sim.Event, is func(*sim.Event) bool) (found *sim.Event) {
	p.play.World.Net.Journal.Walk(func(e *sim.Event) bool {
		if after != nil && e.ID <= after.ID {
			return false
		}
		if is(e) {
			found = e
		}
		return true
	})
	return found
}

// Last is the latest event that passes a test and comes before another, or the latest of
// all if that is nil. It is nil if there is none.
func (p *Past) Last(before *sim.Event, is func(*sim.Event) bool) (found *sim.Event) {
	p.play.World.Net.Journal.Walk(func(e *sim.Event) bool {
		if (before == nil || e.ID < before.ID) && is(e) {
			found = e
		}
		return found == nil
	})
	return found
}

// LastInLife is a node's latest note with one of these codes, as Last finds it, unless the
// node has started again since.
func (p *Past) LastInLife(before *sim.Event, node sim.NodeID, codes ...uint16) *sim.Event {
	is, starts := Noted(node, codes...), OfKind(node, sim.KindStart)
	if e := p.Last(before, func(e *sim.Event) bool { return is(e) || starts(e) }); e != nil && is(e) {
		return e
	}
	return nil
}

// Noted is the test for a node's notes with one of these codes; for anybody's if the node
// is sim.Nobody.
func Noted(node sim.NodeID, codes ...uint16) func(*sim.Event) bool {
	return func(e *sim.Event) bool {
		return e.Kind == sim.KindNote && (node == sim.Nobody || e.Node == node) && slices.Contains(codes, e.Code)
	}
}

// OfKind is the test for a node's events of one of these kinds.
func OfKind(node sim.NodeID, kinds ...sim.Kind) func(*sim.Event) bool {
	return func(e *sim.Event) bool { return e.Node == node && slices.Contains(kinds, e.Kind) }
}

// OrderTo is the test for the script's orders that reached a node: one that is down or paused
// gets none. The event of an order to several nodes names only the first.
func (p *Past) OrderTo(node sim.NodeID) func(*sim.Event) bool {
	return func(e *sim.Event) bool {
		if e.Kind != sim.KindOrder {
			return false
		}
		if a := p.Action(e); a == nil || !a.Concerns(node) {
			return false
		}
		last := p.Last(e, OfKind(node, sim.KindStart, sim.KindCrash, sim.KindPause, sim.KindResume))
		return last == nil || last.Kind == sim.KindStart || last.Kind == sim.KindResume
	}
}

// During narrows a test to the instants from one until another, both included.
func During(from, until sim.Time, is func(*sim.Event) bool) func(*sim.Event) bool {
	return func(e *sim.Event) bool { return e.At >= from && e.At <= until && is(e) }
}
