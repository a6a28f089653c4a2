package ui

import (
	"strconv"
	"strings"

	"grapevine/protocols/field"
	"grapevine/wasm/api"
)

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
			el("div.heading", el("h3", title), m.letGo(Follow{0})),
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
		m.letGo(Follow{0})),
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
	fields int // a stream's may come later, when the journal has its beginning again
	mark   span
	lang   Lang
}

func countFields(f field.Field) int {
	count := 1
	for _, part := range f.Children {
		count += countFields(part)
	}
	return count
}

// viewBytes shows a packet's bytes, and their fields below. Pointing at either
// lights the other.
func viewBytes(m *Model, view *api.PacketReport) *Node {
	if len(view.Bytes) == 0 {
		return el("p.quiet", Attr{"key", "bytes"}, m.say(wNoBytes))
	}
	key := bytesKey{view.Packet, len(view.Bytes), countFields(view.Field), m.Mark, m.Lang}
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
