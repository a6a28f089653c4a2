package ui

import "grapevine/wasm/api"

func viewSequence(m *Model) []*Node {
	if !m.hasLanes() {
		begin := button("", Picked{Kind: "node"}, Attr{"id", "first-lane"}, m.say(wFirstLane, m.nodeName(0)))
		return []*Node{el("p", m.say(wSequenceCrowd, formatCount(uint64(m.Opened.Nodes)))), el("div.actions", begin), viewNodeField(m)}
	}
	zoom := el("div.zoom", Attr{"role", "group"}, attr("aria-label", m.say(wSpan)))
	for _, t := range []struct {
		classes, sign string
		name          api.Text
		does          Msg
	}{
		{"round", "−", wZoomOut, Zoom{1}}, {"round", "+", wZoomIn, Zoom{-1}}, {"plain", m.say(wSpanAuto), wSpanAutoIs, Zoom{0}},
		{"plain", m.say(wWholeRun), wWholeRunIs, ShowRun{}}, {"plain", "SVG", wSaveSequence, SaveAs{saveSequence}},
	} {
		b := tool(t.classes, m.say(t.name), t.does, t.sign)
		switch t.does {
		case Zoom{-1}:
			zoom.add(el("output", attr("aria-label", m.say(wSpan)), formatSpan(m.span())))
		case Zoom{0}:
			b.add(Attr{"id", "zoom-auto"}, when(m.Span == 0 && m.Until == 0, Attr{"aria-disabled", "true"}))
		}
		zoom.add(b)
	}
	return []*Node{zoom, m.viewSigns(), m.viewKinds(), m.viewPicked()}
}

// viewPicked says what is picked or followed. It is always a line, so that the diagram
// stays where it is.
func (m *Model) viewPicked() *Node {
	said, label, shows, lets := m.say(wPickLine), wInspect, Msg(ShowPanel{Inspect}), Msg(Follow{0})
	switch v := m.PacketView; {
	case v != nil && v.Packet == m.Packet && m.Packet != 0:
		switch v.State {
		case "event":
			said = v.From + m.say(wColon) + m.say(v.Kind)
		case "unknown":
			said = m.say(wForgotten)
		default:
			said = m.say(v.Kind) + " " + v.From + " → " + v.To
		}
	case m.Message >= 0:
		said, label, shows, lets = m.say(wFollowing, m.Message), wShowWay, ShowWay{}, Trace{-1}
	case m.picksLanes() && m.Node >= 0:
		said, lets = m.say(wPacketsOf, m.nodeName(m.Node)), Picked{Kind: "none"}
	default:
		return el("p.picked", Attr{"key", "picked"}, el("span.quiet", said))
	}
	return el("p.picked", Attr{"key", "picked"}, el("span.text", attr("title", said), said),
		button("", shows, m.say(label)), tool("plain", m.say(wUnpick), lets, icon("close")))
}

var sequenceSigns = []struct {
	class, mark string
	name        api.Text
}{{"i.waits", "", wWaits}, {"i.works", "", wWorks}, {"i.lost", "✕", wLostOrDown}, {"i.copy", "", wCopyOf}}

// viewSigns says what the diagram's signs mean, or, while something is followed, how that is drawn.
func (m *Model) viewSigns() *Node {
	how := wLineage
	switch {
	case m.Message >= 0:
		how = wWayOf
	case m.Packet == 0:
		list := el("ul.doings", Attr{"key", "signs"}, attr("aria-label", m.say(wLegend)))
		for _, s := range sequenceSigns {
			list.add(el("li", el(s.class, Attr{"aria-hidden", "true"}, s.mark), m.say(s.name)))
		}
		return list
	case m.Opened.Nodes > api.MaxFullJournal:
		how = wLineageHere
	}
	return el("p.doings", Attr{"key", "lit"}, m.say(how))
}

// viewKinds has a button for each kind of packet, which hides it.
func (m *Model) viewKinds() *Node {
	kinds := el("div.kinds", Attr{"role", "group"}, attr("aria-label", m.say(wShowKinds)))
	for i, k := range m.Opened.Kinds {
		if !k.Unused {
			b := tool("c-"+word(k.Color), m.say(k.Label), HideKind{i}, k.Mark)
			b.add(attr("key", k.ID), truth("aria-pressed", m.Hidden>>i&1 == 0))
			kinds.add(b)
		}
	}
	return kinds
}
