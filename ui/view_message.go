package ui

import (
	"cmp"
	"strconv"
	"strings"

	"grapevine/wasm/api"
)

// viewMessage tells the story of a message: what is known of it, event by event.
// Each leads to its instant; what lies ahead after going back is told quietly.
func viewMessage(m *Model) *Node {
	heading := m.say(wWhatBecame, m.Message)
	if m.Story != nil && m.Story.Node != "" {
		heading = m.say(wWhatBecameAt, m.Message, m.Story.Node)
	}
	section := el("section.story", Attr{"key", "story"}, Attr{"id", "story"}, Attr{"tabindex", "-1"},
		el("div.heading", el("h3", heading),
			m.letGo(Trace{-1})))
	story := m.Story
	switch {
	case story == nil:
		section.add(el("p.quiet", m.say(wWaiting)))
		return section
	case len(story.Events) == 0 && story.Since == 0:
		section.add(el("p.quiet", m.say(wNoStory, m.Message)))
		return section
	}
	if fate := m.say(story.Fate); fate != "" {
		section.add(el("p", Attr{"key", "fate"}, el("span.fate", fate), " ", askWhy(m, api.Question{About: api.AboutMessage, Number: uint64(m.Message)}, wWhy)))
	}
	section.add(viewWhy(m, api.AboutMessage, uint64(m.Message)))
	if story.Since > 0 {
		section.add(el("p.quiet", Attr{"key", "since"}, m.say(wStorySince, formatMicros(story.Since))))
	}
	list, ahead := el("ol.events"), false
	for _, e := range story.Events {
		if e.At > m.now() && !ahead {
			ahead = true
			list.add(el("li.quiet", Attr{"key", "ahead"}, m.say(wAhead)))
		}
		list.add(el("li", attr("key", strconv.FormatUint(e.ID, 10)), when(ahead, Attr{"class", "ahead"}),
			button("plain", Visit{e.At}, attr("title", m.say(wVisit)),
				el("span.time", formatMicros(e.At)), el("span.kind", e.Node), el("span.text", m.happened(&e))),
			when(!ahead && e.ID != m.Packet, []*Node{askWhy(m, api.Question{About: api.AboutEvent, Number: e.ID, At: e.At}, wWhy), viewWhy(m, api.AboutEvent, e.ID)})))
	}
	section.add(oneStop(list))
	if story.More {
		section.add(el("p.quiet", Attr{"key", "more"}, m.say(wStoryMore, len(story.Events))))
	}
	return section
}

// viewFate is the story in a line, which leads to the whole: on a phone that begins out of
// sight, below the picked node's buttons.
func viewFate(m *Model) *Node {
	if m.Message < 0 {
		return nil
	}
	line := el("p.gist.phone", Attr{"key", "gist"}, button("number", Trace{m.Message}, m.say(wWhatBecame, m.Message)))
	if m.Story != nil && m.say(m.Story.Fate) != "" {
		line.add(" · ", el("strong", m.say(m.Story.Fate)))
	}
	return line
}

// happened is an event in its lab's words, or else by its kind.
func (m *Model) happened(e *api.EventReport) string {
	return cmp.Or(m.say(e.Text), eventName(m.Lang, e.Kind))
}

// linked is a text in which the name of each message, "#12", leads to its story.
func linked(lang Lang, text string) []*Node {
	var nodes []*Node
	plain := 0 // where the text begins that is in no node yet
	for at := range len(text) {
		if text[at] != '#' {
			continue
		}
		end := len(text) - len(strings.TrimLeft(text[at+1:], "0123456789"))
		if number, err := strconv.Atoi(text[at+1 : end]); err == nil {
			// A line may break on either side of a button: brackets and stops are held to it.
			from := plain + len(strings.TrimRight(text[plain:at], "(（"))
			to := len(text) - len(strings.TrimLeft(text[end:], ").,:;）。，：；、"))
			name := button("number", Trace{number}, attr("title", say(lang, wTrace)), text[at:end])
			if from < at || to > end {
				name = el("span.unbroken", text[from:at], name, text[end:to])
			}
			nodes = append(nodes, &Node{Text: text[plain:from]}, name)
			plain = to
		}
	}
	return append(nodes, &Node{Text: text[plain:]})
}
