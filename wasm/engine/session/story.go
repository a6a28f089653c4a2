package session

import (
	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// maxTold is how many events a story has at most.
const maxTold = 200

// story is what the journal has about one message, as far as it was looked
// through. Going back forgets nothing: the same will happen again.
type story struct {
	number int
	node   int // -1: the story is not that of one node
	world  *lab.World
	trace  lab.Trace // by which the journal was looked through
	seen   sim.EventID
	told   []api.EventReport
	works  map[sim.NodeID]bool // who is at work on it now
}

func tell(number int) *story { return &story{number: number, node: -1, works: map[sim.NodeID]bool{}} }

// report brings the story up to the present.
func (t *story) report(s *Session) *api.MessageReport {
	w := s.play.World
	r := &api.MessageReport{Number: t.number}
	if w.Trace != nil {
		trace, node := w.Trace(t.number), -1
		if s.node >= 0 && w.TraceTo != nil {
			trace, node = w.TraceTo(t.number, sim.NodeID(s.node)), s.node
			r.Node = w.Net.Name(sim.NodeID(s.node))
		}
		r.Fate = text(trace.Fate)
		if t.world != w || t.node != node || t.seen <= sim.EventID(w.Net.Journal.Total()) && t.isOutdated(&trace) {
			*t = *tell(t.number)
			t.world, t.node, t.trace = w, node, trace
		}
	}
	w.Net.Journal.WalkOn(t.seen, func(e *sim.Event) {
		t.seen = e.ID
		if len(t.told) > maxTold { // one more shows that it goes on
			return
		}
		if t.trace.Tell == nil {
			if t.about(w, e) {
				r := s.eventReport(e)
				if t.trace.Words != nil {
					if said := t.trace.Words(e); said.En != "" {
						r.Text = text(said)
					}
				}
				t.told = append(t.told, r)
			}
		} else if said := t.trace.Tell(e); said.En != "" {
			r := s.eventReport(e)
			r.Text = text(said)
			t.told = append(t.told, r)
		}
	})
	r.Events, r.More = t.told[:min(len(t.told), maxTold)], len(t.told) > maxTold
	if after, at := w.Net.Journal.Begins(); w.Net.Journal.Full() && (len(t.told) == 0 || sim.EventID(t.told[0].ID) > after) {
		r.Since = int64(at)
	}
	if t.trace.Way != nil {
		for _, node := range t.trace.Way() {
			r.Way = append(r.Way, int(node))
		}
	}
	return r
}

// isOutdated says that the lab now knows more of the message, by which earlier events
// are about it, too.
func (t *story) isOutdated(now *lab.Trace) bool {
	knows, knew := now.Has != nil || now.Tell != nil, t.trace.Has != nil || t.trace.Tell != nil
	return knows && !knew || now.Place != "" && now.Place != t.trace.Place
}

func (t *story) about(w *lab.World, e *sim.Event) bool {
	if e.Kind != sim.KindNote && e.Kind != sim.KindCrash && e.Kind != sim.KindStart && (e.Kind != sim.KindRule || t.trace.Words == nil) {
		return false
	}
	has := t.trace.Has != nil && t.trace.Has(e)
	switch e.Kind {
	case sim.KindNote:
		if w.Say != nil && lab.Names(w.Say(e).En, t.number) {
			if w.Doing != nil {
				t.works[e.Node] = w.Doing(e) == lab.Working
			}
			return true
		}
	case sim.KindCrash:
		if t.works[e.Node] {
			delete(t.works, e.Node)
			return true
		}
	}
	return has
}

// eventsOf are those of a message's story, and the packets that they are about or whose
// arrival brought them about.
func (s *Session) eventsOf(story *api.MessageReport) map[sim.EventID]bool {
	events := map[sim.EventID]bool{}
	for _, e := range story.Events {
		events[sim.EventID(e.ID)], events[sim.EventID(e.Packet)] = true, true
		if cause, ok := s.play.World.Net.Journal.Find(sim.EventID(e.Cause)); ok && cause.Kind == sim.KindDeliver && e.Kind != sim.KindWake.String() {
			events[cause.Cause] = true
		}
	}
	return events
}
