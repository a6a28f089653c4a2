package ui

import (
	"strconv"

	"grapevine/wasm/api"
)

func whyID(q api.Question) string { return "why-" + string(q.About) + strconv.FormatUint(q.Number, 10) }

// askWhy is the button that asks, beside what is asked about.
func askWhy(m *Model, q api.Question, label api.Text) *Node {
	return button("number.why", AskWhy{q}, attr("id", whyID(q)), when(q.About != api.AboutCheck, truth("aria-expanded", m.asks(q))), m.say(label))
}

// askWhyFailed asks it of the check that the verdict tells of.
func askWhyFailed(m *Model) *Node {
	if i := m.failure(); i >= 0 {
		return button("number.why", AskWhy{api.Question{About: api.AboutCheck, Number: uint64(i)}}, m.say(wWhy))
	}
	return nil
}

// maxWhyDepth is how far the style sheet indents.
const maxWhyDepth = 6

// viewWhyCheck is the answer about a check, at the top of a panel: its button may be in the caption.
func viewWhyCheck(m *Model) *Node { return viewWhy(m, api.AboutCheck, m.Question.Number) }

// viewWhy is the answer, if this is what was asked about. Each cause leads to its instant.
func viewWhy(m *Model, about api.Subject, number uint64) *Node {
	if m.Question.About != about || m.Question.Number != number {
		return nil
	}
	block := el("div.because", Attr{"key", "why"}, Attr{"id", "why"}, Attr{"tabindex", "-1"}, Attr{"role", "group"}, attr("aria-label", m.say(wWhy)), Attr{"aria-live", "polite"})
	a := m.Answer
	if a == nil {
		block.add(el("p.quiet", Attr{"key", "waiting"}, m.say(wWaiting)))
		return block
	}
	subject := el("p.subject", Attr{"key", "subject"})
	if a.At != m.Status.Now && about != api.AboutEvent {
		subject.add(m.say(wAtTime, formatMicros(a.At)))
	}
	subject.add(linked(m.Lang, m.say(a.Subject)))
	block.add(el("div.heading", Attr{"key", "head"}, subject,
		m.closer(wCloseWhy, CloseWhy{})))
	if len(a.Clauses) == 0 {
		block.add(el("p.quiet", Attr{"key", "none"}, m.say(wNoCause)))
		return block
	}
	list := el("ol", Attr{"key", "clauses"})
	for _, c := range a.Clauses {
		join := wBecause
		if c.And {
			join = wAndBecause
		}
		entry := el("li", attr("class", "depth-"+strconv.Itoa(min(c.Depth, maxWhyDepth))), el("b", m.say(join)), " ", linked(m.Lang, m.say(c.Text)))
		if c.At > 0 {
			entry.add(" ", m.instant("number.time", c.At))
		}
		list.add(entry)
	}
	block.add(list)
	return block
}
