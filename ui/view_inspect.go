package ui

import (
	"cmp"
	"strconv"
	"strings"

	"grapevine/wasm/api"
)

// viewInspect is what is picked: a node and what can be done to it, a link, a
// packet. Without any it says how to pick.
func viewInspect(m *Model) []*Node {
	var nodes []*Node
	if answer := viewWhyCheck(m); answer != nil {
		nodes = append(nodes, answer)
	}
	if m.Packet != 0 {
		nodes = append(nodes, viewPacket(m))
	}
	if m.Node >= 0 {
		nodes = append(nodes, viewNode(m))
	} else if m.Message >= 0 {
		nodes = append(nodes, viewMessage(m))
	}
	if len(nodes) == 0 {
		nodes = append(nodes, el("p", Attr{"key", "empty"}, m.say(wInspectEmpty)))
	}
	return append(nodes, viewNodeField(m), viewNetworkActions(m))
}

// viewNodeField picks a node by name: for keyboards, and for crowds in which
// no single one can be hit.
func viewNodeField(m *Model) *Node {
	fault := ""
	if m.NodeLost && m.Opened.Nodes > 0 {
		fault = m.say(wNoSuchNode, m.NodeText, m.nodeName(0), m.nodeName(m.Opened.Nodes-1))
	}
	return el("div.field", Attr{"key", "pick"},
		el("label", Attr{"for", "pick-node"}, m.say(wNodeField)),
		el("span.entry",
			el("input", Attr{"id", "pick-node"}, Attr{"type", "text"}, Attr{"autocomplete", "off"}, Attr{"spellcheck", "false"},
				attr("placeholder", m.say(wNodeExample)), attr("value", m.NodeText), Attr{"aria-describedby", "pick-fault"},
				when(m.NodeLost, Attr{"aria-invalid", "true"}),
				onValue("input", func(e Event) Msg { return TypeNode{e.Value} }),
				onEnter(PickText{})),
			button("", PickText{}, m.say(wChoose))),
		el("p.fault", Attr{"id", "pick-fault"}, Attr{"role", "status"}, fault))
}

// actions are the buttons for what the lab lets a visitor do on one kind of
// thing: "node", "link" or "network".
func (m *Model) actions(target string) []*Node {
	lab := m.lab()
	if lab == nil {
		return nil
	}
	var buttons []*Node
	for _, d := range lab.Deeds {
		if d.On == target && (d.Role == "" || d.Role == m.roleOf(m.Node).Name) {
			label := m.say(d.Label)
			if len(d.Fields) > 0 && !strings.HasSuffix(label, "…") {
				label += m.say(wAsks)
			}
			// Not disabled: a button that loses its use must not lose the focus.
			buttons = append(buttons, button("", Act{d.Form}, attr("key", d.Form),
				when(!m.makesSense(d), Attr{"aria-disabled", "true"}), when(len(d.Fields) > 0, truth("aria-expanded", m.Filling == d.Form && m.makesSense(d))),
				label))
		}
	}
	return buttons
}

// viewFill is the fields of the button that was clicked last, if it has any.
func viewFill(m *Model) *Node {
	b := m.button(m.Filling)
	if b == nil || !m.makesSense(*b) || b.Role != "" && b.Role != m.roleOf(m.Node).Name {
		return nil
	}
	form := el("div.fill", attr("key", b.Form), Attr{"role", "group"}, attr("aria-label", m.say(b.Label)))
	for i, f := range b.Fields {
		id, name := fieldID(i), f.Name
		form.add(el("div.field", el("label", attr("for", id), m.say(f.Label)),
			el("span.entry", el("input", attr("id", id), Attr{"type", "text"}, Attr{"autocomplete", "off"}, Attr{"autocapitalize", "off"}, Attr{"spellcheck", "false"}, attr("value", m.filled(f)),
				onValue("input", func(e Event) Msg { return Fill{name, e.Value} }),
				onEnter(ActFilled{})))))
	}
	form.add(button("", ActFilled{}, m.say(b.Label)))
	return form
}

func viewNetworkActions(m *Model) *Node {
	buttons := m.actions("network")
	if lab := m.lab(); lab != nil && lab.File != "" {
		buttons = append(buttons, button("", PickFile{}, Attr{"key", "import"}, m.say(wImport, lab.File)),
			button("", AskFile{}, Attr{"key", "export"}, m.say(wExport, lab.File)))
	}
	if len(buttons) == 0 {
		return nil
	}
	return el("section", Attr{"key", "network"}, el("h3", m.say(wToNetwork)), el("div.actions", buttons))
}

func viewNode(m *Model) *Node {
	section := el("section", Attr{"key", "node"},
		el("div.heading", el("h3.name", m.nodeName(m.Node)),
			m.letGo(Picked{Kind: "none"})))
	view := m.NodeView
	// A line from the first moment on: the buttons below must not move away
	// from under a quick hand.
	health, said := "", "\u00a0"
	if view != nil && view.Node == m.Node {
		health, said = view.Health, m.say(view.State)
	}
	section.add(el("p.state", el("span.health", attr("data-health", health), attr("title", said), said), askWhy(m, api.Question{About: api.AboutNode, Number: uint64(m.Node)}, wWhy)),
		viewWhy(m, api.AboutNode, uint64(m.Node)), viewFate(m))
	section.add(el("div.actions", Attr{"role", "group"}, attr("aria-label", m.say(wActions)), m.actions("node"), viewFill(m)), viewPair(m))
	if m.Message >= 0 {
		section.add(viewMessage(m))
	}
	if view == nil || view.Node != m.Node {
		section.add(el("p.quiet", Attr{"key", "waiting"}, m.say(wWaiting)))
		return section
	}
	state := el("section", Attr{"key", "state"}, el("h4", m.say(wState)))
	switch {
	case len(view.Facts) > 0:
		state.add(viewState(m, view.Facts))
	case view.Health == "crashed":
		state.add(el("p.quiet", m.say(wLostState)))
	default:
		state.add(el("p.quiet", m.say(wNoState)))
	}
	recent := el("section", Attr{"key", "recent"}, el("h4", m.say(wRecent)))
	if len(view.Recent) == 0 {
		recent.add(el("p.quiet", m.say(wNoRecent)))
	} else {
		recent.add(viewEvents(m, view.Recent))
	}
	section.add(state, recent)
	return section
}

// viewPair lets a second node be picked, and shows what can be done between.
func viewPair(m *Model) *Node {
	links := m.actions("link")
	switch {
	case len(links) == 0:
		return nil
	case m.Pairing:
		return el("p.pair", Attr{"key", "pairing"}, el("strong", m.say(wPickSecond)), " ",
			button("", Unpair{}, m.say(wCancel)))
	case m.Second >= 0:
		return el("div.pair", Attr{"key", "pair"},
			el("h4", m.say(wLinkBetween, m.nodeName(m.Node), m.nodeName(m.Second))),
			el("div.actions", links, button("plain", Unpair{}, Attr{"key", "cancel"}, m.say(wUnpick))))
	}
	return el("p.pair", Attr{"key", "unpaired"}, button("", PairUp{}, m.say(wPairUp)),
		" ", el("span.quiet", m.say(wPairHelp)))
}

// viewState shows a node's memory. The parts of a fact are indented.
func viewState(m *Model, facts []api.Fact) *Node {
	const maxFacts = 200 // a node may hold thousands of entries
	list := el("dl.memory")
	var add func(facts []api.Fact, depth int)
	add = func(facts []api.Fact, depth int) {
		for _, f := range facts {
			if len(list.Children) >= 2*maxFacts {
				return
			}
			list.add(el("dt", attr("class", "depth-"+strconv.Itoa(min(depth, 3))), m.say(f.Label)), el("dd", linked(m.Lang, m.say(f.Value))))
			add(f.Parts, depth+1)
		}
	}
	add(facts, 0)
	if len(list.Children) >= 2*maxFacts {
		list.add(el("dt", "…"), el("dd"))
	}
	return list
}

// viewEvents lists events; each leads to itself, or to the packet that it is about.
func viewEvents(m *Model, events []api.EventReport) *Node {
	list := el("ol.events")
	for _, e := range events {
		parts := []*Node{el("span.time", formatMicros(e.At)), el("span.kind", eventName(m.Lang, e.Kind)), el("span.text", m.say(e.Text))}
		entry := el("li", attr("key", strconv.FormatUint(e.ID, 10)))
		if id := cmp.Or(e.Packet, e.ID); id != m.Packet {
			entry.Children = []*Node{button("plain", Follow{id}, attr("title", m.say(wFollow)), parts)}
		} else {
			entry.Children = []*Node{el("span.line", parts)}
		}
		list.add(entry)
	}
	return oneStop(list)
}
