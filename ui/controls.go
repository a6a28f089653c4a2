package ui

import (
	"slices"

	"grapevine/wasm/api"
)

// The controls that several views have.

// button sends a message when it is clicked. classes are as in el: "plain.without".
func button(classes string, does Msg, parts ...Part) *Node {
	b := el("button."+classes, Attr{"type", "button"}, on("click", does))
	b.add(parts...)
	return b
}

// tool is a button whose sign is shorter than its name.
func tool(classes, name string, does Msg, sign Part) *Node {
	return button(classes, does, attr("aria-label", name), attr("title", name), sign)
}

// closer is the × of what can be closed.
func (m *Model) closer(name api.Text, does Msg) *Node {
	return button("plain", does, attr("aria-label", m.say(name)), icon("close"))
}

// letGo is the button that unpicks a node, a packet or a message.
func (m *Model) letGo(does Msg) *Node { return button("plain", does, m.say(wUnpick)) }

// instant says a time of the run, and leads there.
func (m *Model) instant(classes string, at int64) *Node {
	return button(classes, Visit{at}, attr("title", m.say(wVisit)), formatMicros(at))
}

// onEnter is for a text field whose button the Enter key stands for.
func onEnter(does Msg) Part {
	return onValue("keydown", func(e Event) Msg {
		if e.Key == "Enter" {
			return does
		}
		return nil
	})
}

// icon is a small drawing made by the style sheet, of no meaning by itself.
func icon(name string) *Node { return el("i.icon."+name, Attr{"aria-hidden", "true"}) }

// oneStop makes a long list one stop for the Tab key, at its first control; from there
// the arrow keys go through the others (public/gestures/arrows.js). A group that has opened in
// it keeps its own stops.
func oneStop(list *Node) *Node {
	index := "0"
	var walk func(*Node)
	walk = func(n *Node) {
		if role, _ := n.attr("role"); role == "group" {
			return
		}
		if n.Tag == "button" || slices.ContainsFunc(n.On, func(h Handler) bool { return h.Type == "focusin" }) {
			n.add(Attr{"tabindex", index}, Attr{"data-arrows", ""})
			index = "-1"
		}
		for _, child := range n.Children {
			walk(child)
		}
	}
	walk(list)
	list.add(Attr{"class", "one-stop"})
	return list
}
