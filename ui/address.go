package ui

import (
	"slices"

	"grapevine/wasm/api"
)

// The address bar carries the run; this file keeps the two equal.
//
// What the visitor changes (lab, parameter, seed, action) becomes a new entry in
// the history once the engine has said what it made of it. What only corrects
// the address (a link without a version, a misspelt value) replaces the entry.
// Passing time touches nothing.

// openAddress opens the run that an address names. A link that cannot be read
// gives a sentence and the nearest run: what was understood of it, or else the
// first lab.
func openAddress(m Model, address string) (Model, []Effect) {
	if address == m.Address {
		return m, nil
	}
	m.Address = address
	m.Drafts, m.Changed, m.Named = nil, nil, ""
	m.Edits++ // what was typed last opens nothing any more
	m.Notices = nil
	link, err := api.ReadLink(address)
	if err != nil && address != "" {
		m.Notices = []api.Text{badLink(err)}
	}
	for _, n := range link.Notices() {
		m.Notices = append(m.Notices, n.Sentence())
	}
	if link.Run.Lab == "" {
		if len(m.Labs) == 0 {
			return m, nil
		}
		link = api.Link{Run: defaultRun(m.Labs[0].ID)}
	}
	at, wait := link.At, link.Wait
	next := link.Run
	if address == m.Latest {
		next.Script = m.LatestScript // a link leaves the lab's own script out
	}
	acted := len(m.run().Script) > 0 // else all that was done is the lab's own, and is done again
	if undone, ok := firstUndone(m.Opened.Run, m.Status.Script, next); ok && acted && !wait {
		at = undone
	}
	m.Opening, m.Push = true, false
	effects := m.start(link.Run, at, !wait)
	return m, effects
}

// setAddress writes the run's link into the address bar. One that is too long to be
// opened is left out, so that a reload brings back the last run that had a link.
func (m *Model) setAddress(link string, push bool) []Effect {
	m.Address = link
	switch _, err := api.ParseLink(link); {
	case err != nil:
		return nil // the engine tells the visitor
	case push:
		return []Effect{PushURL{link}}
	}
	return []Effect{ReplaceURL{link}}
}

// replayIfOpen answers a click on a link to the run that is open: it changes no address, so nothing else does.
func replayIfOpen(m Model, link string) (Model, []Effect) {
	if link != m.Status.Link || m.Opening {
		return m, nil
	}
	m.Address = ""
	return openAddress(m, link)
}

// start opens a run. If the visitor asked for less motion, it is paused at once.
func (m *Model) start(run api.Run, at int64, play bool) []Effect {
	effects := []Effect{command(api.Command{Verb: api.Open, Run: &run, At: at, Play: play})}
	if m.Still {
		effects = append(effects, command(api.Command{Verb: api.Pause}))
	}
	m.Asked, m.OpensLate = &run, false
	return append(effects, After{openingMillis, OpeningTick{}})
}

// badLink says what of a link was not understood: ReadLink's errors are Texts.
func badLink(err error) api.Text {
	why, ok := err.(api.Text)
	if !ok {
		why = api.Text{En: err.Error(), Zh: err.Error()}
	}
	return api.Text{En: say(English, wBadLink, why.En), Zh: say(Chinese, wBadLink, why.Zh)}
}

// defaultRun is a lab as its own story tells it. The command line begins with
// the same seed.
func defaultRun(lab string) api.Run { return api.Run{Lab: lab, Seed: 1} }

// firstUndone tells Back from a mere change of run: if next is the run being
// shown without some of its actions, it is the instant of the first action taken back,
// where the visitor will want to go on.
func firstUndone(shown api.Run, script []api.Action, next api.Run) (at int64, ok bool) {
	if shown.Lab != next.Lab || shown.Seed != next.Seed || !slices.Equal(shown.Params, next.Params) {
		return 0, false
	}
	left := next.Script
	for _, a := range script {
		if len(left) > 0 && left[0] == a {
			left = left[1:]
		} else if !ok {
			at, ok = a.At, true
		}
	}
	return at, ok && len(left) == 0
}

// takeBack plays the run without one action of its script, from where that was.
func takeBack(m Model, action int) (Model, []Effect) {
	script := m.Status.Script
	if action >= len(script) || m.Opening {
		return m, nil // the second click of two
	}
	run := m.run()
	run.Script, run.Scripted = slices.Delete(slices.Clone(script), action, action+1), true
	m.Opening, m.Push, m.Notices = true, true, nil
	m.Narration = m.say(wTakenBack, m.doing(script[action]))
	if m.Panel == Labs { // on a phone it would lie where the picture is
		m.Panel = Folded
	}
	effects := m.start(run, script[action].At, true)
	return m, append(effects, Focus{"play"})
}

// plainLink is an address' run without the instant to wait at.
func plainLink(address string) string {
	link, err := api.ParseLink(address)
	if err != nil {
		return ""
	}
	return link.Run.Link()
}

// run is the run with everything done so far.
func (m *Model) run() api.Run {
	if link, err := api.ParseLink(m.Status.Link); err == nil {
		return link.Run
	}
	run := m.Opened.Run
	if len(m.Status.Script) > 0 && m.Status.Link != "" { // too long for a link
		run.Script, run.Scripted = slices.Clone(m.Status.Script), true
	}
	return run
}

// open opens a run that the visitor has made: it becomes an entry in the history.
func open(m Model, run api.Run) (Model, []Effect) {
	m.Opening, m.Push, m.Taken = true, true, m.Edits
	m.Notices = nil
	effects := m.start(run, 0, true)
	return m, effects
}
