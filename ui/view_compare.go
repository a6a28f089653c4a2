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
	case c.Here == nil && c.There == nil:
		section.add(el("p", Attr{"key", "ask"}, m.say(wAlike)))
		return section
	}
	at := parted(c)
	section.add(
		el("p", Attr{"key", "until"}, m.say(wAlikeUntil), " ", m.instant("number", at), m.say(wFullStop)),
		el("dl.memory", Attr{"key", "first"}, el("dt", m.say(wHere)), el("dd", m.eventText(c.Here)), el("dt", m.say(wBefore)), el("dd", m.eventText(c.There))))
	rows := el("tbody")
	for i, check := range c.HereChecks {
		if i < len(c.ThereChecks) && check.State != c.ThereChecks[i].State {
			rows.add(el("tr", attr("key", "check-"+check.Name), el("th", Attr{"scope", "row"}, m.say(check.Claim)),
				el("td", checkStates[check.State].mark), el("td", checkStates[c.ThereChecks[i].State].mark)))
		}
	}
	for i, metric := range c.HereMetrics {
		if i < len(c.ThereMetrics) && formatMetric(metric, m.Lang) != formatMetric(c.ThereMetrics[i], m.Lang) {
			label := m.say(metric.Label)
			if metric.Of != nil {
				label = m.say(*metric.Of) + m.say(wColon) + label
			}
			rows.add(el("tr", attr("key", "metric-"+metric.Name), el("th", Attr{"scope", "row"}, label),
				el("td", formatMetric(metric, m.Lang)), el("td", formatMetric(c.ThereMetrics[i], m.Lang))))
		}
	}
	section.add(el("table.metrics", Attr{"key", "table"}, el("thead", el("tr", el("th"), el("th", Attr{"scope", "col"}, m.say(wHere)), el("th", Attr{"scope", "col"}, m.say(wBefore)))), rows),
		el("p", Attr{"key", "open"}, el("a", attr("href", "#"+m.Before), m.say(wOpenBefore))))
	return section
}

// parted is the instant from which on two runs differ, -1 if none is known.
func parted(c *api.Compared) int64 {
	at := int64(-1)
	if c != nil {
		for _, e := range []*api.EventReport{c.Here, c.There} {
			if e != nil && (at < 0 || e.At < at) {
				at = e.At
			}
		}
	}
	return at
}

// eventText is an event with its instant and its node.
func (m *Model) eventText(e *api.EventReport) string {
	if e == nil {
		return m.say(wNothingMore)
	}
	if i := slices.IndexFunc(m.Status.Script, func(a api.Action) bool { return a.At == e.At }); i >= 0 && (e.Kind == "rule" || e.Kind == "order") {
		return formatMicros(e.At) + " " + m.doing(m.Status.Script[i])
	}
	return formatMicros(e.At) + " " + e.Node + " " + m.happened(e)
}

// passed remembers the run that was shown before this one, if it was of the same lab.
// One that stands beside stays, whatever is done meanwhile; to open that one changes places.
func (m *Model) passed(link string) {
	before := m.Status.Link
	if before == "" || before == link {
		return
	}
	m.Compared = nil
	m.forgetWhy()
	m.Latest, m.LatestScript = before, m.Status.Script
	if !m.Both || link == m.Before {
		m.Before, m.BeforeScript = before, m.Status.Script
	}
}

func askCompare(m Model) (Model, []Effect) {
	link, err := api.ParseLink(m.Before)
	if err != nil {
		return m, nil
	}
	m.Panel, m.Compared = Measures, &api.Compared{}
	return m, []Effect{command(api.Command{Verb: api.Compare, Run: &link.Run})}
}
