package ui

import (
	"strconv"
	"strings"
)

// viewLegend tells the shapes and colours on the stage: the nodes first, with
// counts, then what stands on their cards, then the packets. A long one folds: on a
// desktop its packets, into a row of their signs; on a phone and in a presentation all
// of it, into two lines that name the states which nodes are in.
func viewLegend(m *Model) []*Node {
	if len(m.Opened.States) == 0 {
		return nil
	}
	nodes, cells, packets := el("ul"), el("ul.cells"), el("ul.packets")
	for _, s := range m.Opened.States {
		nodes.add(el("li", attr("key", "s"+s.ID),
			el("i.node."+word(s.Shape)+".c-"+word(s.Color), Attr{"aria-hidden", "true"}),
			el("span", m.say(s.Label)), el("b", formatCount(uint64(m.count(s.ID))))))
	}
	if down := m.count("crashed"); down > 0 {
		nodes.add(el("li", Attr{"key", "down"},
			el("i.node.down.c-grey", Attr{"aria-hidden", "true"}), el("span", m.say(wCrashed)), el("b", formatCount(uint64(down)))))
	}
	if m.Status.Cut {
		nodes.add(el("li", Attr{"key", "cut"}, el("i.cut", Attr{"aria-hidden", "true"}), el("span", m.say(wCutLine))))
	}
	for i, s := range m.Opened.Signs {
		cells.add(el("li", attr("key", strconv.Itoa(i)),
			el("i.cell."+word(s.Look)+".c-"+word(s.Color), Attr{"aria-hidden", "true"}, s.Mark), el("span", m.say(s.Label))))
	}
	for i, k := range m.Opened.Kinds {
		if k.Unused {
			continue
		}
		// By its number public/flying.js finds the kind.
		packets.add(el("li", attr("key", "k"+k.ID),
			el("i.packet.c-"+word(k.Color), Attr{"aria-hidden", "true"}, attr("data-kind", strconv.Itoa(i)), k.Mark), el("span", m.say(k.Label))))
	}
	const maxUnfolded, maxPackets = 6, 3 // entries that a phone has room for; a packet's takes a whole line
	if len(nodes.Children)+len(cells.Children)+len(packets.Children) <= maxUnfolded && len(packets.Children) <= maxPackets {
		return []*Node{el("div.lists", Attr{"key", "short"}, nodes, cells, packets)}
	}
	// A screen reader has the lists: the button's name does not change as the run goes on.
	states, kinds := el("span.states", Attr{"aria-hidden", "true"}), el("span.kinds", Attr{"aria-hidden", "true"})
	for _, entry := range nodes.Children {
		count := entry.Children[len(entry.Children)-1]
		states.add(el("span", when(count.Tag == "b" && count.Children[0].Text == "0", Attr{"class", "none"}), entry.Children))
	}
	for _, entry := range packets.Children {
		kinds.add(el("span", entry.Children))
	}
	row := button("signs.plain", ShowLegend{}, truth("aria-expanded", m.Legend), Attr{"aria-controls", "signs"},
		el("span.word.all", m.say(wLegend)), el("span.word.rest", m.say(wPackets)), states, kinds)
	// It scrolls where it lies over the stage: the keyboard has to get there.
	return []*Node{row, el("div.lists", Attr{"id", "signs"}, Attr{"tabindex", "0"}, nodes, cells, packets)}
}

// word keeps what an engine says from becoming more than one class.
func word(s string) string {
	if isClass(s) {
		return s
	}
	return "grey"
}

func isClass(s string) bool {
	return s != "" && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz-") == ""
}

func (m *Model) count(state string) int {
	for _, c := range m.Status.Counts {
		if c.State == state {
			return c.Nodes
		}
	}
	return 0
}
