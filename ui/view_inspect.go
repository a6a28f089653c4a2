package ui

import (
	"cmp"
	"strconv"
	"strings"

	"grapevine/protocols/field"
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
				onValue("keydown", func(e Event) Msg {
					if e.Key == "Enter" {
						return PickText{}
					}
					return nil
				})),
			el("button", Attr{"type", "button"}, on("click", PickText{}), m.say(wChoose))),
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
			buttons = append(buttons, el("button", attr("key", d.Form), Attr{"type", "button"},
				when(!m.makesSense(d), Attr{"aria-disabled", "true"}), when(len(d.Fields) > 0, truth("aria-expanded", m.Filling == d.Form)),
				on("click", Act{d.Form}), label))
		}
	}
	return buttons
}

// makesSense says whether an action can change anything: only what has crashed
// can be restarted, for instance. The engine has the last word.
func (m *Model) makesSense(d api.Button) bool {
	if m.NodeView == nil || d.On != "node" {
		return true
	}
	verb, _, _ := strings.Cut(d.Form, " ")
	switch health := m.NodeView.Health; verb {
	case "crash":
		return health != "crashed"
	case "restart":
		return health == "crashed"
	case "pause":
		return health == "up"
	case "resume":
		return health == "paused"
	}
	return true
}

// viewFill is the fields of the button that was clicked last, if it has any.
func viewFill(m *Model) *Node {
	b := m.button(m.Filling)
	if b == nil || b.Role != "" && b.Role != m.roleOf(m.Node).Name {
		return nil
	}
	form := el("div.fill", attr("key", b.Form), Attr{"role", "group"}, attr("aria-label", m.say(b.Label)))
	for i, f := range b.Fields {
		id, name := fieldID(i), f.Name
		form.add(el("div.field", el("label", attr("for", id), m.say(f.Label)),
			el("span.entry", el("input", attr("id", id), Attr{"type", "text"}, Attr{"autocomplete", "off"}, Attr{"autocapitalize", "off"}, Attr{"spellcheck", "false"}, attr("value", m.filled(f)),
				onValue("input", func(e Event) Msg { return Fill{name, e.Value} }),
				onValue("keydown", func(e Event) Msg {
					if e.Key == "Enter" {
						return ActFilled{}
					}
					return nil
				})))))
	}
	form.add(el("button", Attr{"type", "button"}, on("click", ActFilled{}), m.say(b.Label)))
	return form
}

func viewNetworkActions(m *Model) *Node {
	buttons := m.actions("network")
	if lab := m.lab(); lab != nil && lab.File != "" {
		buttons = append(buttons, el("button", Attr{"key", "import"}, Attr{"type", "button"}, on("click", PickFile{}), m.say(wImport, lab.File)),
			el("button", Attr{"key", "export"}, Attr{"type", "button"}, on("click", AskFile{}), m.say(wExport, lab.File)))
	}
	if len(buttons) == 0 {
		return nil
	}
	return el("section", Attr{"key", "network"}, el("h3", m.say(wToNetwork)), el("div.actions", buttons))
}

func viewNode(m *Model) *Node {
	section := el("section", Attr{"key", "node"},
		el("div.heading", el("h3.name", m.nodeName(m.Node)),
			el("button.plain", Attr{"type", "button"}, on("click", Picked{Kind: "none"}), m.say(wUnpick))))
	view := m.NodeView
	// A line from the first moment on: the buttons below must not move away
	// from under a quick hand.
	health, said := "", "\u00a0"
	if view != nil && view.Node == m.Node {
		health, said = view.Health, m.say(view.State)
	}
	section.add(el("p.state", el("span.health", attr("data-health", health), attr("title", said), said), askWhy(m, api.Question{About: api.AboutNode, Number: uint64(m.Node)}, wWhy)),
		viewWhy(m, api.AboutNode, uint64(m.Node)))
	section.add(el("div.actions", Attr{"role", "group"}, attr("aria-label", m.say(wActions)), m.actions("node"), viewFill(m)), viewPair(m))
	if m.Message >= 0 {
		section.add(viewMessage(m))
	}
	if view == nil || view.Node != m.Node {
		section.add(el("p.quiet", Attr{"key", "waiting"}, m.say(wWaiting)))
		return section
	}
	state := el("section", Attr{"key", "state"}, el("h4", m.say(wState)))
	if len(view.Facts) == 0 {
		state.add(el("p.quiet", m.say(wNoState)))
	} else {
		state.add(viewState(m, view.Facts))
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
			el("button", Attr{"type", "button"}, on("click", Unpair{}), m.say(wCancel)))
	case m.Second >= 0:
		return el("div.pair", Attr{"key", "pair"},
			el("h4", m.say(wLinkBetween, m.nodeName(m.Node), m.nodeName(m.Second))),
			el("div.actions", links, el("button.plain", Attr{"key", "cancel"}, Attr{"type", "button"}, on("click", Unpair{}), m.say(wUnpick))))
	}
	return el("p.pair", Attr{"key", "unpaired"}, el("button", Attr{"type", "button"}, on("click", PairUp{}), m.say(wPairUp)),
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
			entry.Children = []*Node{el("button.plain", Attr{"type", "button"}, attr("title", m.say(wFollow)), on("click", Follow{id}), parts)}
		} else {
			entry.Children = []*Node{el("span.line", parts)}
		}
		list.add(entry)
	}
	return oneStop(list)
}

func viewPacket(m *Model) *Node {
	section := el("section.packet-view", Attr{"key", "packet"})
	title := m.say(wPacket, m.Packet)
	view := m.PacketView
	if view == nil || view.Packet != m.Packet {
		section.Children = []*Node{el("h3", title), el("p.quiet", m.say(wWaiting))}
		return section
	}
	arrival, fate := wDue, m.say(wFlying)
	switch view.State {
	case "delivered":
		fate = m.say(wDelivered)
	case "dropped":
		arrival, fate = wDied, m.say(wDropped, m.say(view.Why))
	}
	if view.State == "unknown" {
		section.Children = []*Node{
			el("div.heading", el("h3", title), el("button.plain", Attr{"type", "button"}, on("click", Follow{0}), m.say(wUnpick))),
			el("p", m.say(wForgotten))}
		return section
	}
	kind, way := m.say(view.Kind), view.From+" → "+view.To
	isEvent := view.State == "event" // of a node, picked in the sequence view
	if isEvent {
		kind, way, title = view.From, kind, formatMicros(view.Sent)
		if way == "" && len(view.Causes) > 0 {
			way = eventName(m.Lang, view.Causes[0].Kind)
		}
	}
	section.add(el("div.heading", el("h3", kind, " ", el("span.quiet", title)),
		el("button.plain", Attr{"type", "button"}, on("click", Follow{0}), m.say(wUnpick))),
		el("p", way, " ", askWhy(m, api.Question{About: api.AboutEvent, Number: m.Packet, At: max(view.Sent, view.Due)}, wWhy)), viewWhy(m, api.AboutEvent, m.Packet))
	if !isEvent {
		section.add(el("dl.memory", el("dt", m.say(wSent)), el("dd", formatMicros(view.Sent)),
			el("dt", m.say(arrival)), el("dd", formatMicros(view.Due)+" · "+fate)),
			viewBytes(m, view))
	}
	section.add(el("section", Attr{"key", "causes"}, el("h4", m.say(wChain)), el("p.quiet", m.say(wChainHelp)), viewEvents(m, view.Causes)))
	return section
}

// maxShownBytes is how much of a packet is laid out; the rest is told of.
const maxShownBytes = 10_000

// bytesKey is what the bytes' view depends on, so that ten reports a second
// of one packet lay it out once.
type bytesKey struct {
	packet uint64
	size   int
	mark   span
	lang   Lang
}

// viewBytes shows a packet's bytes, and their fields below. Pointing at either
// lights the other.
func viewBytes(m *Model, view *api.PacketReport) *Node {
	if len(view.Bytes) == 0 {
		return el("p.quiet", Attr{"key", "bytes"}, m.say(wNoBytes))
	}
	key := bytesKey{view.Packet, len(view.Bytes), m.Mark, m.Lang}
	mark, lang := m.Mark, m.Lang
	return lazy("bytes", key, func() *Node {
		shown := view.Bytes[:min(len(view.Bytes), maxShownBytes)]
		more := ""
		if len(shown) < len(view.Bytes) {
			more = say(lang, wMoreBytes, formatCount(maxShownBytes), formatCount(uint64(len(view.Bytes))))
		}
		return el("section", Attr{"key", "bytes"}, on("pointerover", MarkSpan{}),
			el("h4", say(lang, wBytes, len(view.Bytes))),
			el("div.bytes", viewHex(shown, view.Field, mark), el("p.found", caption(lang, view.Field, mark))), optional("p.quiet", more),
			el("h4", say(lang, wFields)), viewFields(lang, view.Field, mark))
	})
}

// viewHex writes the bytes in rows of eight, in pieces of one field each.
func viewHex(bytes []byte, root field.Field, mark span) *Node {
	const rowBytes = 8
	hex := el("div.hex")
	row := func(offset int) *Node {
		for len(hex.Children) <= offset/rowBytes {
			at := strconv.FormatInt(int64(len(hex.Children)*rowBytes), 16)
			hex.add(el("div", el("span.at", strings.Repeat("0", max(4-len(at), 0))+at)))
		}
		return hex.Children[offset/rowBytes]
	}
	piece := func(from, to int, owner span) {
		for from < to {
			end := min(to, (from/rowBytes+1)*rowBytes)
			text := strings.Builder{}
			for _, b := range bytes[from:end] {
				text.WriteString(" " + strconv.FormatInt(int64(b)+0x100, 16)[1:])
			}
			s := el("span.piece", when(lit(owner, mark), Attr{"class", "lit"}), text.String())
			if owner.length > 0 {
				s.add(on("pointerover", MarkSpan{owner.offset, owner.length}))
			}
			line := row(from)
			line.add(s)
			from = end
		}
	}
	next := 0
	root.Leaves(func(leaf field.Field) {
		// Fields come from bytes that anyone may have written: trust no range.
		from, to := max(leaf.Offset, next), min(leaf.Offset+leaf.Length, len(bytes))
		if leaf.Length <= 0 || from >= to {
			return
		}
		piece(next, from, span{})
		piece(from, to, span{leaf.Offset, leaf.Length})
		next = to
	})
	piece(next, len(bytes), span{})
	return hex
}

// caption names what is marked: the field may be far below its bytes.
func caption(lang Lang, f field.Field, mark span) (text string) {
	if mark.length == 0 || f.Offset > mark.offset || f.Offset+f.Length < mark.offset+mark.length {
		return ""
	}
	if (span{f.Offset, f.Length}) == mark {
		text = fieldName(lang, f.Name) + "  " + f.Value
	}
	for _, part := range f.Children {
		if found := caption(lang, part, mark); found != "" {
			text = found
		}
	}
	return text
}

// lit says whether a field belongs to what is marked: it, or a part of it.
func lit(part, mark span) bool {
	return part.length > 0 && mark.length > 0 && part.offset >= mark.offset && part.offset+part.length <= mark.offset+mark.length
}

// viewFields is the tree of fields. Each can be pointed at or focused.
func viewFields(lang Lang, root field.Field, mark span) *Node {
	const maxFields, maxDepth = 400, 16
	count := 0
	var branch func(f field.Field, depth int) *Node
	branch = func(f field.Field, depth int) *Node {
		count++
		s := span{f.Offset, f.Length}
		set := MarkSpan{f.Offset, f.Length}
		entry := el("li", el("span.part", when(lit(s, mark), Attr{"class", "lit"}),
			on("pointerover", set), when(f.Length > 0, on("focusin", set)), el("span.term", fieldName(lang, f.Name)), el("span.value", linked(lang, f.Value))))
		if len(f.Children) > 0 && depth < maxDepth {
			list := el("ul")
			for _, c := range f.Children {
				if count == maxFields {
					list.add(el("li", "…"))
					break
				}
				list.add(branch(c, depth+1))
			}
			entry.add(list)
		}
		return entry
	}
	return oneStop(el("ul.fields", branch(root, 0)))
}
