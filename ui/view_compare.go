package ui

import (
	"slices"

	"grapevine/wasm/api"
)

// viewCompared says how the run differs from the one before it: what went otherwise
// first, and what came of it.
func viewCompared(m *Model) *Node {
	if m.Before == "" {
		return nil
	}
	section := el("section", Attr{"key", "compared"}, el("h3", m.say(wCompared)))
	c := m.Compared
	doings := el("p.actions", Attr{"key", "do"})
	if c == nil {
		doings.add(button("", AskCompare{}, m.say(wCompare)))
	}
	if m.canShowBoth() {
		doings.add(button("", ToggleBoth{}, Attr{"key", "both"}, truth("aria-pressed", m.Both), m.say(wShowBoth)))
	}
	section.add(doings)
	switch {
	case c == nil:
		return section
	case !c.Over:
		section.add(el("p.quiet", Attr{"key", "ask"}, m.say(wComparing)))
		return section
	}
	before, _ := api.ReadLink(m.Before)
	rows := differences(m.outcomes(m.value("delay"), c.HereChecks, c.HereMetrics),
		m.outcomes(valueIn(before.Run, api.Param{Name: "delay"}), c.ThereChecks, c.ThereMetrics))
	// Packets are not compared, so figures may differ where no instant is known.
	if at := parted(c); at >= 0 {
		here, there := m.eventText(c.Here, m.Status.Script, m.BeforeScript, formatMicros), m.eventText(c.There, m.BeforeScript, m.Status.Script, formatMicros)
		if here == there { // microseconds apart
			here, there = m.eventText(c.Here, m.Status.Script, m.BeforeScript, formatExactly), m.eventText(c.There, m.BeforeScript, m.Status.Script, formatExactly)
		}
		section.add(
			el("p", Attr{"key", "until"}, m.say(wAlikeUntil), " ", m.instant("number", at), m.say(wFullStop)),
			el("dl.memory", Attr{"key", "first"}, el("dt", m.say(wHere)), el("dd", here), el("dt", m.say(wBefore)), el("dd", there)))
	} else if len(rows.Children) == 0 {
		section.add(el("p", Attr{"key", "ask"}, m.say(wAlike)))
		return section
	}
	if len(rows.Children) > 0 {
		section.add(el("table.metrics", Attr{"key", "table"}, el("thead", el("tr", el("th"), el("th", Attr{"scope", "col"}, m.say(wHere)), el("th", Attr{"scope", "col"}, m.say(wBefore)))), rows))
	}
	section.add(el("p", Attr{"key", "open"}, el("a", attr("href", "#"+m.Before), m.say(wOpenBefore))))
	return section
}

// outcome is a check or a measure of a run, as the table shows it.
type outcome struct{ key, label, value string }

func (m *Model) outcomes(delay string, checks []api.Check, metrics []api.Metric) (all []outcome) {
	for _, check := range checks {
		all = append(all, outcome{"check-" + check.Name, m.say(check.Claim), checkStates[check.State].mark})
	}
	for _, metric := range metrics {
		label := m.say(metric.Label)
		if metric.Of != nil {
			label = m.say(*metric.Of) + m.say(wColon) + label
		}
		all = append(all, outcome{"metric-" + metric.Name, label, m.figureAt(delay, metric)})
	}
	return all
}

// differences has a row for each outcome in which two runs differ. They are paired by
// name: with other settings a lab may have other checks and measures.
func differences(here, there []outcome) *Node {
	const none = "–"
	valueOf := func(all []outcome, key string) string {
		for _, o := range all {
			if o.key == key {
				return o.value
			}
		}
		return none
	}
	rows := el("tbody")
	for i, o := range append(slices.Clip(here), there...) {
		now, before := valueOf(here, o.key), valueOf(there, o.key)
		if told := i >= len(here) && slices.ContainsFunc(here, func(h outcome) bool { return h.key == o.key }); now != before && !told {
			rows.add(el("tr", attr("key", o.key), el("th", Attr{"scope", "row"}, o.label), el("td", now), el("td", before)))
		}
	}
	return rows
}

// eventText is an event with its instant and its node. One that an action has brought about is told
// by that action: of those at its instant, the first that the other run's script does not have there.
func (m *Model) eventText(e *api.EventReport, script, other []api.Action, instant func(int64) string) string {
	if e == nil {
		return m.say(wNothingMore)
	}
	if e.Kind == "rule" || e.Kind == "order" {
		then := func(all []api.Action) []api.Action {
			return slices.DeleteFunc(slices.Clone(all), func(a api.Action) bool { return a.At != e.At })
		}
		theirs := then(other)
		for i, a := range then(script) {
			if i >= len(theirs) || a != theirs[i] {
				return instant(e.At) + " " + m.doing(a)
			}
		}
	}
	return instant(e.At) + " " + e.Node + " " + m.happened(e)
}
