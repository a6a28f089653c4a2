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
	case m.Opening && m.OpensLate:
		return []*Node{el("p.opening", el("strong", m.say(wOpening)))}
	case m.Pairing:
		return []*Node{el("p", el("strong", m.say(wPickSecond)))}
	case m.Welcome && !m.Status.Finished:
		return []*Node{el("p", el("strong", m.say(wWelcome)), beginnings(m))}
	case m.Status.Seeking:
		return []*Node{el("p", el("strong", m.say(wSeeking, formatMicros(m.now()))), " ", m.say(wSeekingHow))}
	case m.Status.Finished:
		return []*Node{viewVerdict(m)}
	}
	if cause := m.cause(); cause != nil && m.storyStep(m.now()) == nil {
		return []*Node{el("p", el("strong", linked(m.Lang, m.say(cause.Text.Sentence()))), " ", askAnswer(m))}
	}
	if moment := m.moment(); moment != nil {
		line := el("p", el("strong", linked(m.Lang, m.say(moment.Text))))
		// A run that was found opens at the moment at which the visitor's code breaks a rule.
		if m.hasCode() && slices.ContainsFunc(m.Status.Checks, func(c api.Check) bool { return c.State == "failed" && c.At == moment.At }) {
			line.add(" ", askWhyFailed(m), " ", askAnswer(m))
		}
		return []*Node{line}
	}
	if found, broken := m.verdict(); broken != nil {
		return []*Node{el("p", el("strong", linked(m.Lang, found)), " ", askWhyFailed(m), " ", askAnswer(m))}
	}
	return []*Node{el("p", m.say(lab.Claim))}
}

// viewVerdict is what a finished run has shown, and where to go from there.
func viewVerdict(m *Model) *Node {
	how, next := m.ending()
	found, broken := m.verdict()
	line := el("p", el("strong", linked(m.Lang, found)))
	switch {
	case m.Welcome:
		line.add(beginnings(m))
	case found == "" || m.Status.CutOff && broken == nil:
		return el("p", el("strong", m.say(how, formatMicros(m.Status.Now))), " ", m.say(next))
	case broken != nil:
		line.add(" ", askWhyFailed(m), " ")
		if remedy := m.remedy(); remedy != nil {
			line.add(m.say(wWith), " ", remedy, m.say(wWouldHold, m.say(*broken)))
		} else {
			line.add(m.say(wBroken, m.say(*broken)))
		}
		if m.Status.CutOff { // what is missing may only have been late
			line.add(" ", m.say(how, formatMicros(m.Status.Now)))
		}
		line.add(" ", button("number", AskOdds{}, m.say(wOdds)), " ", askAnswer(m))
	case m.Present && m.canShowBoth(): // a presentation has no panels to compare in
		label := wShowBoth
		if m.Both {
			label = wShowOne
		}
		line.add(" ", button("number", ToggleBoth{}, m.say(label)))
	case m.Before != "":
		line.add(" ", button("number", AskCompare{}, m.say(wCompare)))
	default:
		line.add(" ", m.say(next))
	}
	return line
}

// beginnings are for who has not chosen a lab yet.
func beginnings(m *Model) []*Node {
	out := []*Node{{Text: " " + m.say(wBeginWith)}}
	for _, start := range starts {
		out = append(out, &Node{Text: " "}, el("a.try", attr("href", "#"+start.link), on("click", Tried{Lesson, start.link}), m.say(start.name)))
	}
	return out
}

// ending is how a finished run ended, and what to do next.
func (m *Model) ending() (how, next api.Text) {
	const instant = 1000 // microseconds: no hand can stop within a run as short as that
	switch {
	case m.Status.CutOff && m.count("crashed") > 0:
		return wCutOff, wCutOffDown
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
	var said []string
	when := m.say(wRunIsAt, formatMicros(m.Status.Now))
	if m.Status.Finished {
		how, _ := m.ending()
		when = m.say(how, formatMicros(m.Status.Now))
		if found, _ := m.verdict(); found != "" {
			said = append(said, found)
		}
	}
	for _, c := range m.Status.Checks {
		if c.State == "failed" {
			said = append(said, m.say(wBroken, m.say(c.Claim)))
		}
	}
	said = append(said, when)
	var counts []string
	for _, s := range append(slices.Clip(m.Opened.States), api.State{ID: "crashed", Label: wCrashed}) {
		if n := m.count(s.ID); n > 0 {
			counts = append(counts, m.say(wNodesIn, n, m.say(s.Label)))
		}
	}
	if counts != nil {
		said = append(said, m.say(wByState, strings.Join(counts, m.say(wListSep))))
	}
	return strings.Join(said, " ")
}
