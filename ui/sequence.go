package ui

import (
	"slices"

	"grapevine/wasm/api"
)

// The sequence view is drawn by JavaScript, below its panel's head; here is
// decided how long a stretch of time it shows.

// spans are the stretches of time to choose from, in microseconds.
var spans = func() []int64 {
	var out []int64
	for unit := int64(100); unit <= 10_000_000; unit *= 10 {
		out = append(out, unit, 2*unit, 5*unit)
	}
	return append(out, 100_000_000)
}()

// sequenceSeconds is how much real time the view covers at any speed, if the
// run is that long and the visitor has not chosen otherwise.
const sequenceSeconds = 8

// window is what the engine is asked to report as a sequence; empty for nothing.
type window struct {
	span, until int64
	hidden      uint64
	lanes       bool // there is a diagram
}

// span is the stretch of time shown, whether the view is open or not.
func (m *Model) span() int64 {
	if m.Span > 0 {
		return m.Span
	}
	want := int64(m.Status.Speed * sequenceSeconds * 1e6)
	if m.Status.Speed == 0 {
		want = m.end() / 10
	}
	i, _ := slices.BinarySearch(spans, want)
	return min(spans[min(i, len(spans)-1)], roundUp(m.end()))
}

// until is the instant at which it ends.
func (m *Model) until() int64 {
	if m.Until > 0 {
		return min(m.Until, m.now())
	}
	return m.now()
}

// place is the instant that stays where it is when a button zooms: that of the picked
// packet, if it is to be seen, the present, or the middle.
func (m *Model) place() int64 {
	if v := m.PacketView; v != nil && v.Packet == m.Packet && v.Sent <= m.until() && v.Sent > m.until()-m.span() {
		return v.Sent
	}
	if m.Until == 0 {
		return m.now()
	}
	return m.until() - m.span()/2
}

// zoom takes a stretch so many steps longer or shorter, around an instant.
func zoom(m Model, steps int, at int64) Model {
	was, until := m.span(), m.until()
	i, exact := slices.BinarySearch(spans, was)
	if !exact && steps > 0 {
		i-- // from between two of them to the next one
	}
	m.Span = spans[min(max(i+steps, 0), len(spans)-1)]
	return lookUntil(m, at+int64(float64(until-at)*float64(m.Span)/float64(was)))
}

// lookUntil has the stretch end at an instant; at the present, it goes on with the run.
func lookUntil(m Model, until int64) Model {
	m.Until = max(until, 1)
	if until >= m.now()-m.span()/100 {
		m.Until = 0
	}
	return m
}

// showWay has the stretch hold what has become of the followed message, and a little around it.
func showWay(m Model) Model {
	if m.Story == nil || len(m.Story.Events) == 0 {
		return m
	}
	first := m.Story.Events[0].At
	last := first
	for _, e := range m.Story.Events {
		if e.At <= m.now() { // after going back more may be known
			last = max(last, e.At)
		}
	}
	m.Span = roundUp((last - first) * 5 / 4)
	return lookUntil(m, (first+last+m.Span)/2)
}

// roundUp is the least stretch with a short name that has room for all until an instant.
func roundUp(at int64) int64 {
	for unit := spans[0]; ; unit *= 10 {
		for _, n := range []int64{10, 12, 15, 20, 25, 30, 40, 50, 60, 80} {
			if n*unit/10 >= at {
				return n * unit / 10
			}
		}
	}
}

// watch tells the engine when another stretch of time is to be reported, or none.
func watch(m Model, effects []Effect) (Model, []Effect) {
	want := window{}
	if m.Panel == Sequence && m.Opened.Lab != "" && !m.Opening {
		want = window{m.span(), m.Until, m.Hidden, m.hasLanes()}
	}
	if want == m.Watched {
		return m, effects
	}
	if want.span > 0 && m.Watched.span > 0 && want.lanes != m.Watched.lanes {
		// The button that had the keys is gone.
		next := "first-lane"
		if want.lanes {
			next = "diagram"
		}
		effects = append(effects, Focus{next})
	}
	m.Watched = want
	return m, append(effects, command(api.Command{Verb: api.Watch, Span: want.span, At: want.until, Hide: want.hidden}))
}

// saveSequence is the picture of the sequence view among what can be saved.
const saveSequence = "sequence"

// picksLanes reports whether what is picked decides whom the open sequence view shows.
func (m *Model) picksLanes() bool { return m.Panel == Sequence && m.Opened.Nodes > api.MaxLanes }

// hasLanes reports whether there is a diagram. Of the largest networks the journal has
// nothing but the picked node's events.
func (m *Model) hasLanes() bool {
	return m.Opened.Nodes <= api.MaxLanes || m.Node >= 0 || m.Opened.Nodes <= api.MaxFullJournal && (m.Packet != 0 || m.Message >= 0)
}
