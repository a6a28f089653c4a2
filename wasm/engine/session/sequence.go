package session

import (
	"sort"

	"grapevine/wasm/api"
	"grapevine/wasm/sim"
)

// Limits of what is drawn one by one. With more there are densities.
const (
	maxArrows        = 300
	maxSequenceLines = 5_000 // with those that the page folds
	maxSequenceSpans = 2_000
	maxSequenceMarks = 500
	sequenceBins     = 100 // from the window's top to its bottom
)

// sequence is a window of the history on its way into a frame.
type sequence struct {
	session  *Session
	from, to sim.Time
	lineage  *lineage             // of the followed packet, nil for none
	story    map[sim.EventID]bool // of the followed message, nil for none
	told     *api.MessageReport   // the same
	lanes    lanes
	packets  []*passage
	arrows   int // how many of them are no routine
	out      api.Sequence
}

// sequence reports the window that is watched.
func (s *Session) sequence() *api.Sequence {
	w := s.play.World
	if s.history == nil {
		s.history = newHistory(s.play.Lab.Kinds)
	}
	h := s.history
	h.catchUp(w)
	now := w.Net.Now()
	q := sequence{session: s, to: now}
	if s.until > 0 {
		q.to = min(s.until, now)
	}
	q.from = min(max(q.to-s.watch, h.begins), q.to)
	q.out = api.Sequence{Frame: "sequence", From: float64(q.from), Until: float64(q.to), Now: float64(now), Span: float64(s.watch)}
	if q.from > max(q.to-s.watch, 0) {
		q.out.Earlier = s.earlier()
	}
	q.light()
	q.gather()
	q.chooseLanes()
	if q.lineage != nil {
		q.out.PastTo, q.out.FutureFrom = q.lineage.bounds(&w.Net.Journal, q.lanes.nodes)
	}
	q.out.Total = float64(len(q.packets))
	for _, p := range q.packets {
		q.arrows += int(bit(!p.routine()))
	}
	spans := q.spans()
	if q.arrows > maxArrows || len(q.packets) > maxSequenceLines || len(spans) > maxSequenceSpans {
		q.densities(spans)
		spans = nil
	}
	q.fill(spans)
	q.marks()
	return &q.out
}

// light finds out what is to be seen before the rest: the followed message, or else
// what the picked event has to do with.
func (q *sequence) light() {
	s := q.session
	q.out.Picked = float64(s.packet)
	if s.story != nil {
		q.told = s.story.report(s)
		q.story, q.out.Lit = s.eventsOf(q.told), api.LitStory
		return
	}
	if s.packet == 0 {
		return
	}
	if s.lineage = s.lineage.trace(s.play.World.Net, sim.EventID(s.packet)); s.lineage != nil {
		q.lineage, q.out.Lit = s.lineage, api.LitPast
	}
}

// gather takes the window's packets out of the history.
func (q *sequence) gather() {
	h := q.session.history
	// What flies may be bound to die, which only the network knows yet.
	q.session.play.World.Net.Flights(func(f sim.Flight) bool {
		if i := h.find(f.ID); i >= 0 {
			p := &h.packets[i]
			p.end, p.fate = f.Due, api.FateFlying
			if f.Why != sim.Alive {
				p.fate = api.FateDoomed
			}
			h.longest = max(h.longest, p.end-p.sent)
		}
		return true
	})
	first := sort.Search(len(h.packets), func(i int) bool { return h.packets[i].sent >= q.from-h.longest })
	for i := first; i < len(h.packets) && h.packets[i].sent <= q.to; i++ {
		if p := &h.packets[i]; p.end >= q.from && q.session.hide>>(p.kind&63)&1 == 0 {
			q.packets = append(q.packets, p)
		}
	}
}

// spans are what the nodes did in the window.
func (q *sequence) spans() (spans []doing) {
	h := q.session.history
	take := func(d doing) {
		d.from, d.to = max(d.from, q.from), min(d.to, q.to)
		if d.from < d.to && q.lanes.has(d.node) {
			spans = append(spans, d)
		}
	}
	first := sort.Search(len(h.doings), func(i int) bool { return h.doings[i].to > q.from })
	for _, d := range h.doings[first:] {
		take(d)
	}
	for _, node := range q.lanes.nodes {
		if l := h.lanes[node]; l.doing != 0 {
			take(doing{node, l.since, q.to, l.doing})
		}
		outages(q.session.play.World.Net.Script(), node, take)
	}
	return spans
}

// densities says how busy the nodes were, where arrows would be a tangle.
func (q *sequence) densities(spans []doing) {
	count := q.lanes.count()
	width := max(float64(q.to-q.from)/sequenceBins, 1e-9)
	size := count * sequenceBins
	shares := make([]float64, 3*size) // works, waits, sends
	fill := func(part, lane int, from, to sim.Time) {
		a, b := float64(max(from, q.from)-q.from)/width, float64(min(to, q.to)-q.from)/width
		for bin := int(a); bin < sequenceBins && float64(bin) < b; bin++ {
			shares[part*size+lane*sequenceBins+bin] += min(b, float64(bin+1)) - max(a, float64(bin))
		}
	}
	for _, d := range spans {
		if d.what == api.DoingWork || d.what == api.DoingWait {
			fill(int(d.what-api.DoingWork), q.lanes.of(d.node), d.from, d.to)
		} else { // a node that is down or held stays so for long
			q.span(d)
		}
	}
	until := make([]sim.Time, count)
	for _, p := range q.packets { // in order of their sending, so that no instant counts twice
		lane := q.lanes.of(p.from)
		if from := max(p.sent, until[lane]); from < p.end {
			fill(2, lane, from, p.end)
			until[lane] = p.end
		}
	}
	all := make(api.Uint8s, len(shares))
	for i, x := range shares {
		all[i] = uint8(min(x, 1)*255 + 0.5)
	}
	o := &q.out
	o.Bins, o.Works, o.Waits, o.Sends = sequenceBins, all[:size], all[size:2*size], all[2*size:]
}

func (q *sequence) span(d doing) {
	o := &q.out
	add(&o.SpanNode, uint32(d.node))
	add(&o.SpanFrom, float64(d.from))
	add(&o.SpanTo, float64(d.to))
	add(&o.SpanDoing, d.what)
}

// fill writes packets and spans into the frame's columns.
func (q *sequence) fill(spans []doing) {
	o := &q.out
	for _, p := range q.packets {
		lit := q.story[p.id] || float64(p.id) == o.Picked
		if !lit && o.Bins > 0 {
			continue
		}
		way := uint8(0)
		if q.story[p.id] {
			way = api.WayStory
		} else if q.lineage != nil {
			way = q.lineage.way(p.to, p.arrival, p.from, p.id)
		}
		add(&o.ID, float64(p.id))
		add(&o.Sender, uint32(p.from))
		add(&o.Receiver, uint32(p.to))
		add(&o.Sent, float64(p.sent))
		add(&o.End, float64(p.end))
		add(&o.Kind, p.kind)
		add(&o.Fate, p.fate)
		add(&o.Copy, bit(p.copied))
		add(&o.Way, way)
		add(&o.Routine, bit(p.routine() && !lit))
	}
	for _, d := range spans {
		q.span(d)
	}
}

// add appends to a column. It compiles to less code than an append at each call.
func add[S ~[]E, E any](column *S, x E) { *column = append(*column, x) }

func bit(is bool) uint8 {
	if is {
		return 1
	}
	return 0
}

// marks writes what happened to the nodes, the latest first. What they said has no
// place among densities, but for the story.
func (q *sequence) marks() {
	o, h := &q.out, q.session.history
	after := sort.Search(len(h.marks), func(i int) bool { return h.marks[i].at > q.to })
	for i := after - 1; i >= 0 && h.marks[i].at >= q.from && len(o.MarkID) < maxSequenceMarks; i-- {
		m := &h.marks[i]
		way := uint8(0)
		switch {
		case !q.lanes.has(m.node):
			continue
		case q.story[m.id]:
			way = api.WayStory
		case o.Bins > 0 && m.kind == api.MarkNote && float64(m.id) != o.Picked:
			continue
		case q.lineage != nil:
			way = q.lineage.way(m.node, m.id, m.node, m.id)
		}
		add(&o.MarkID, float64(m.id))
		add(&o.MarkNode, uint32(m.node))
		add(&o.MarkAt, float64(m.at))
		add(&o.MarkKind, m.kind)
		add(&o.MarkWay, way)
	}
}
