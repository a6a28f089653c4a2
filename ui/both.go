package ui

import (
	"slices"
	"strings"

	"grapevine/wasm/api"
)

// The run before can stand beside the present one, on a stage of its own that
// JavaScript makes. Here is decided which run that is, and what the two are called.

// maxBothNodes is up to where a tab has memory for two such runs.
const maxBothNodes = 10_000

// canShowBoth reports whether there is a run to be shown beside this one.
func (m *Model) canShowBoth() bool { return m.Before != "" && m.Opened.Nodes <= maxBothNodes }

// toggleBoth shows the run before beside this one, or no more. What has ended begins
// where the two part, if that is known.
func toggleBoth(m Model) (Model, []Effect) {
	effects := []Effect{Focus{"play"}}
	m.Both = !m.Both && m.canShowBoth()
	if !m.Both {
		if m.Before != m.Latest {
			m.Before, m.BeforeScript, m.Compared = m.Latest, m.LatestScript, nil
		}
		return m, effects
	}
	m.Panel = Folded // both need the room
	now, before := m.apart()
	m.Narration = now + m.say(wListSep) + before
	if at := parted(m.Compared); at >= 0 && m.Status.Finished {
		m, visit := updateInspect(m, Visit{at})
		return m, append(visit, effects...)
	}
	return m, effects
}

// answered is the present run, with its seed and its faults, but with the lab's worked
// answer in the place of the visitor's code; "" if that is what runs.
func (m *Model) answered() (string, []api.Action) {
	if !m.hasCode() {
		return "", nil
	}
	run := m.run()
	answer := answerFor(run.Params)
	all, params := len(run.Script), []api.Setting{{Name: "program", Value: answer}}
	run.Script = withoutCode(run.Script)
	for _, p := range run.Params {
		if p.Name != "program" {
			params = append(params, p)
		} else if p.Value == answer && len(run.Script) == all {
			return "", nil
		}
	}
	run.Params = params
	return run.Link(), run.Script
}

// answerFor names the worked answer. A broadcast with a bound on messages or latency has its own.
func answerFor(settings []api.Setting) string {
	for _, s := range settings {
		if s.Value == "tree" || s.Name == "budget" || strings.HasSuffix(s.Name, "-latency") {
			return "tree"
		}
	}
	return "answer"
}

// givesCode stands in an action that gives nodes the code behind it.
const givesCode = " program "

func withoutCode(script []api.Action) (rest []api.Action) {
	for _, a := range script {
		if !a.IsCode() {
			rest = append(rest, a)
		}
	}
	return rest
}

// askAnswer offers to show it beside this run, where it is told what has gone wrong.
func askAnswer(m *Model) *Node {
	link, _ := m.answered()
	if link == "" || m.Both {
		return nil
	}
	return button("number.answer", ToggleBoth{Answer: true}, m.say(wShowAnswer))
}

// beside tells JavaScript when another run is to be shown beside this one, or none.
func beside(m Model, effects []Effect) (Model, []Effect) {
	want := ShowBoth{}
	if m.Both {
		now, before := m.apart()
		want = ShowBoth{m.Before, now, before, m.say(wShowOne)}
	}
	if want == m.Beside {
		return m, effects
	}
	m.Beside = want
	return m, append(effects, want)
}

// apart names the present run and the one before by what makes them different:
// settings, seed, and what was done.
func (m *Model) apart() (now, before string) {
	if answer, _ := m.answered(); answer == m.Before {
		return m.say(wYourCode), m.say(wAnswer)
	}
	here, _ := api.ReadLink(m.Status.Link)
	there, _ := api.ReadLink(m.Before)
	var nows, befores []string
	if lab := m.lab(); lab != nil {
		for _, p := range lab.Params {
			if a, b := valueIn(here.Run, p), valueIn(there.Run, p); a != b {
				nows, befores = append(nows, m.setting(lab, p.Name, a)), append(befores, m.setting(lab, p.Name, b))
			}
		}
	}
	if here.Run.Seed != there.Run.Seed {
		seed := func(l api.Link) string { return m.say(wSeed) + m.say(wColon) + formatSeed(l.Run.Seed) }
		nows, befores = append(nows, seed(here)), append(befores, seed(there))
	}
	return m.named(wHere, nows, m.Status.Script, m.BeforeScript), m.named(wBefore, befores, m.BeforeScript, m.Status.Script)
}

// named is a run's name with what it has and the other one has not.
func (m *Model) named(name api.Text, own []string, script, other []api.Action) string {
	for _, a := range script {
		if !slices.Contains(other, a) {
			own = append(own, formatMicros(a.At)+" "+m.doing(a))
		}
	}
	const most = 3 // a title is one line
	if len(own) > most {
		own = append(own[:most:most], "…")
	}
	if len(own) == 0 {
		return m.say(name)
	}
	return m.say(name) + m.say(wColon) + strings.Join(own, m.say(wListSep))
}

// valueIn is a parameter's value in a run.
func valueIn(run api.Run, p api.Param) string {
	for _, s := range run.Params {
		if s.Name == p.Name {
			return s.Value
		}
	}
	return p.Default
}
