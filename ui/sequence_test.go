package ui

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// watched is the span that the engine was last told to report, -1 if it was
// told nothing.
func watched(effects []Effect) int64 {
	span := int64(-1)
	for _, e := range effects {
		if s, ok := e.(Send); ok && s.Command.Verb == api.Watch {
			span = s.Command.Span
		}
	}
	return span
}

func TestSequenceFollowsTheSpeedUntilItIsZoomed(t *testing.T) {
	m := New(English, Auto)
	opened := fakeOpened(api.Run{Lab: "gossip/rumor", Seed: 1})
	opened.Nodes = 10
	m, _ = Update(m, opened)
	step := func(msg Msg) int64 {
		var effects []Effect
		m, effects = Update(m, msg)
		return watched(effects)
	}
	m.Status.Speed = 1
	if got := step(ShowPanel{Sequence}); got != 10_000_000 {
		t.Errorf("at speed 1 the window is %d µs", got)
	}
	if got := step(MarkSpan{}); got != -1 {
		t.Errorf("a message about something else sent the span %d", got)
	}
	if got := step(api.Status{Speed: 0.02, End: 1e9}); got != 200_000 {
		t.Errorf("at speed 1/50 the window is %d µs", got)
	}
	if got := step(Zoom{-2}); got != 50_000 {
		t.Errorf("two steps shorter the window is %d µs", got)
	}
	if got := step(api.Status{Speed: 1, End: 1e9}); got != -1 {
		t.Errorf("a chosen window changed with the speed, to %d µs", got)
	}
	if got := step(Zoom{-100}); got != spans[0] {
		t.Errorf("the shortest window is %d µs", got)
	}
	if got := step(Zoom{0}); got != 10_000_000 {
		t.Errorf("back with the speed the window is %d µs", got)
	}
	if got := step(opened); got != 10_000_000 && got != 5_000_000 {
		t.Errorf("a new run is told %d µs: the engine has forgotten", got)
	}
	if got := step(ShowPanel{Sequence}); got != 0 {
		t.Errorf("a closed panel leaves the engine reporting %d µs", got)
	}
}

// A packet picked while the sequence is open does not close it: it has a line there.
func TestPickingInTheSequence(t *testing.T) {
	m := New(English, Auto)
	m.Opened.Nodes, m.Panel = 10, Sequence
	m, _ = Update(m, Picked{Kind: "packet", ID: 7})
	if m.Panel != Sequence || m.Packet != 7 {
		t.Fatalf("panel %q, packet %d", m.Panel, m.Packet)
	}
	m, _ = Update(m, api.Inspection{Packet: &api.PacketReport{Packet: 7, Kind: api.Text{En: "call"}, From: "client/0", To: "server/0"}})
	if html := markup(viewPanel(&m)); !strings.Contains(html, "call client/0 → server/0") {
		t.Errorf("the picked packet is not told of: %s", html)
	}
	m, _ = Update(m, Picked{Kind: "node", ID: 3})
	if m.Panel != Inspect {
		t.Errorf("a picked node opens %q", m.Panel)
	}
}

// Of a crowd the view asks for a node, and stays open when one is picked.
func TestSequenceOfACrowd(t *testing.T) {
	m := New(English, Auto)
	m.Opened = fakeOpened(api.Run{Lab: "gossip/rumor", Seed: 1})
	m.Panel = Sequence
	asks := func(nodes int) bool {
		m.Opened.Nodes = nodes
		return strings.Contains(markup(viewPanel(&m)), "first-lane")
	}
	if asks(64) || !asks(65) {
		t.Error("it does not begin to ask at 65 nodes")
	}
	if m, _ = Update(m, Trace{1}); m.Panel != Sequence || asks(2000) || !asks(2001) {
		t.Error("a message is not enough up to 2,000 nodes, or is beyond")
	}
	if m, _ = Update(m, Picked{Kind: "node", ID: 3}); m.Panel != Sequence || asks(2001) || m.Watched.span == 0 {
		t.Errorf("with a node picked the panel is %q, and %+v is watched", m.Panel, m.Watched)
	}
}

func TestSpansStep(t *testing.T) {
	if !slices.IsSorted(spans) || formatSpan(spans[0]) != "100 µs" || formatSpan(2_000) != "2 ms" || formatSpan(spans[len(spans)-1]) != "100 s" {
		t.Errorf("the spans are %v", spans)
	}
}

// Zooming keeps the instant under the pointer where it is, from the whole run to a millisecond.
func TestZoomKeepsThePlace(t *testing.T) {
	m := New(English, Auto)
	m.Opened = fakeOpened(api.Run{Lab: "gossip/rumor", Seed: 1})
	m.Opened.Nodes, m.Panel, m.Status = 10, Sequence, api.Status{Now: 60_000_000, End: 60_000_000}
	m, _ = Update(m, ShowRun{})
	if m.span() != 60_000_000 || m.Until != 0 {
		t.Fatalf("the whole run is %d µs until %d", m.span(), m.Until)
	}
	const at = 20_000_000
	share := func() float64 { return float64(m.until()-at) / float64(m.span()) }
	before := share()
	for m.span() > 1000 {
		m, _ = Update(m, Picked{Kind: "shorter", ID: at})
		if off := share() - before; off > 0.01 || off < -0.01 {
			t.Fatalf("in a window of %d µs the place is off by %v of it", m.span(), off)
		}
	}
	m, effects := Update(m, Picked{Kind: "until", ID: at + 500})
	if sent := effects[0].(Send).Command; sent.At != at+500 || sent.Span != 1000 {
		t.Errorf("the engine is told %+v", sent)
	}
	for range 20 {
		m, _ = Update(m, Picked{Kind: "longer", ID: at})
	}
	if m.Until != 0 || m.span() < 60_000_000 {
		t.Errorf("back at the whole run the window is %d µs until %d", m.span(), m.Until)
	}
	m, _ = Update(m, Picked{Kind: "until", ID: at})
	m, _ = Update(m, TogglePlay{})
	if m.Until != 0 {
		t.Error("what plays is not to be seen")
	}
}

func TestHiddenKinds(t *testing.T) {
	m := New(English, Auto)
	m.Opened = fakeOpened(api.Run{Lab: "gossip/rumor", Seed: 1})
	m.Opened.Nodes, m.Panel = 10, Sequence
	m, effects := Update(m, HideKind{3})
	if sent := effects[0].(Send).Command; sent.Hide != 8 {
		t.Errorf("the engine is told %+v", sent)
	}
	if m, _ = Update(m, HideKind{3}); m.Hidden != 0 {
		t.Error("a second click does not show it again")
	}
}

// The way of a message is brought into sight, with room around it.
func TestShowWay(t *testing.T) {
	m := New(English, Auto)
	m.Opened = fakeOpened(api.Run{Lab: "gossip/rumor", Seed: 1})
	m.Opened.Nodes, m.Panel, m.Message, m.Status.Now = 10, Sequence, 3, 20_000_000
	m.Story = &api.MessageReport{Number: 3, Events: []api.EventReport{{At: 4_000_000}, {At: 8_000_000}, {At: 30_000_000}}}
	m, _ = Update(m, ShowWay{})
	if from := m.until() - m.span(); m.span() != 5_000_000 || from != 3_500_000 {
		t.Errorf("what happened from 4 s to 8 s is looked for from %d µs on, in %d µs", from, m.span())
	}
}

func TestSequenceFitsAShortRun(t *testing.T) {
	m := New(English, Auto)
	m.Status = api.Status{Speed: 0.5, End: 1_600_000}
	if got := m.span(); got != 2_000_000 {
		t.Errorf("a run of 1.6 s has a window of %d µs", got)
	}
	if m, _ = Update(m, Zoom{1}); m.span() != 5_000_000 {
		t.Errorf("one step longer the window is %d µs", m.span())
	}
}
