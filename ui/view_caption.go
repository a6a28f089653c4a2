package ui

import (
	"slices"
	"strings"

	"grapevine/wasm/api"
)

// viewCaption is one sentence above the stage: what is being seen, what to do
// next. It keeps its height, so that the stage does not move.
func viewCaption(m *Model) []*Node {
	lab := m.lab()
	switch {
	case lab == nil:
		return []*Node{el("p", m.say(wFirstClaim))}
	case m.Welcome && !m.Status.Finished:
		return []*Node{el("p", el("strong", m.say(wWelcome)), beginnings(m))}
	case m.Pairing:
		return []*Node{el("p", el("strong", m.say(wPickSecond)))}
	case m.Status.Seeking:
		return []*Node{el("p", el("strong", m.say(wSeeking, formatMicros(m.now()))), " ", m.say(wSeekingHow))}
	case m.Status.Finished:
		how, next := m.ending()
		found, broken := m.verdict()
		switch {
		case m.Welcome:
			return []*Node{el("p", el("strong", linked(m.Lang, found)), beginnings(m))}
		case found == "" || m.Status.CutOff && broken == nil:
			return []*Node{el("p", el("strong", m.say(how, formatMicros(m.Status.Now))), " ", m.say(next))}
		case broken != nil:
			if remedy := m.remedy(); remedy != nil {
				return []*Node{el("p", el("strong", linked(m.Lang, found)), " ", askWhyFailed(m), " ", m.say(wWith), " ", remedy, m.say(wWouldHold, m.say(*broken)), " ", askOdds(m), " ", askAnswer(m))}
			}
			return []*Node{el("p", el("strong", linked(m.Lang, found)), " ", askWhyFailed(m), " ", m.say(wBroken, m.say(*broken)), " ", askOdds(m), " ", askAnswer(m))}
		}
		if m.Present && m.canShowBoth() { // which has no panels
			return []*Node{el("p", el("strong", linked(m.Lang, found)), " ", el("button.number", Attr{"type", "button"}, on("click", ToggleBoth{}), m.say(map[bool]api.Text{true: wShowOne, false: wShowBoth}[m.Both])))}
		}
		if m.Before != "" {
			return []*Node{el("p", el("strong", linked(m.Lang, found)), " ", el("button.number", Attr{"type", "button"}, on("click", AskCompare{}), m.say(wCompare)))}
		}
		return []*Node{el("p", el("strong", linked(m.Lang, found)), " ", m.say(next))}
	}
	if moment := m.moment(); moment != nil {
		return []*Node{el("p", el("strong", linked(m.Lang, m.say(moment.Text))))}
	}
	if found, broken := m.verdict(); broken != nil {
		return []*Node{el("p", el("strong", linked(m.Lang, found)), " ", askWhyFailed(m), " ", askAnswer(m))}
	}
	return []*Node{el("p", m.say(lab.Claim))}
}

// askOdds is the question that a failed check leaves.
func askOdds(m *Model) *Node {
	return el("button.number", Attr{"type", "button"}, on("click", AskOdds{}), m.say(wOdds))
}

// beginnings are for who has not chosen a lab yet.
func beginnings(m *Model) []*Node {
	out := []*Node{{Text: " " + m.say(wBeginWith)}}
	for _, start := range starts {
		out = append(out, &Node{Text: " "}, el("a.try", attr("href", "#"+start.link), on("click", Tried{Lesson}), m.say(start.name)))
	}
	return out
}

// ending is how a finished run ended, and what to do next.
func (m *Model) ending() (how, next api.Text) {
	const instant = 1000 // microseconds: no hand can stop within a run as short as that
	switch {
	case m.Status.CutOff:
		return wCutOff, wCutOffNext
	case m.Status.Now < instant:
		return wInstant, wInstantHow
	case slices.ContainsFunc(m.Status.Script, func(a api.Action) bool { return strings.HasPrefix(a.Do, "crash ") }):
		return wFinished, wAfterCrash
	}
	return wFinished, wFinishNext
}

// standing is how the run stands, in a sentence for those who cannot see it.
func (m *Model) standing() string {
	text := m.say(wAtTime, formatMicros(m.Status.Now))
	if m.Status.Finished {
		how, _ := m.ending()
		text = m.say(how, formatMicros(m.Status.Now)) + " "
		if found, _ := m.verdict(); found != "" {
			text = found + " " + text
		}
	}
	var parts []string
	for _, s := range m.Opened.States {
		if n := m.count(s.ID); n > 0 {
			parts = append(parts, m.say(wNodesIn, n, m.say(s.Label)))
		}
	}
	text += strings.Join(parts, m.say(wListSep)) + m.say(wFullStop)
	for _, c := range m.Status.Checks {
		if c.State == "failed" {
			text += " " + m.say(c.Claim) + " — " + m.say(wFailed) + m.say(wFullStop)
		}
	}
	return text
}
