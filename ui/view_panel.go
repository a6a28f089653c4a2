package ui

import (
	"strconv"
	"strings"

	"grapevine/wasm/api"
)

// panels are the tabs, in their order. On a desktop they are a strip at the
// right edge, on a phone a row at the bottom.
var panels = []struct {
	panel Panel
	name  api.Text
	phone bool // only there
}{
	{Labs, wLabs, true},
	{Code, wCode, false},
	{Inspect, wInspect, false},
	{Sequence, wSequence, false},
	{Measures, wMeasures, false},
	{Lesson, wLesson, false},
	{Sharing, wShare, false},
}

func viewTabs(m *Model) []*Node {
	list := el("nav", attr("aria-label", m.say(wPanels)))
	for _, p := range panels {
		if p.panel == Code && !m.hasCode() {
			continue
		}
		controls := "panel"
		if p.panel == Labs {
			controls = "left"
		}
		list.add(el("button.tab", attr("key", string(p.panel)), attr("id", "tab-"+string(p.panel)), Attr{"type", "button"},
			when(p.phone, Attr{"class", "phone"}), truth("aria-expanded", m.Panel == p.panel), attr("aria-controls", controls),
			on("click", ShowPanel{p.panel}), m.say(p.name)))
	}
	return []*Node{list}
}

func viewPanel(m *Model) []*Node {
	var content []*Node
	var title api.Text
	switch m.Panel {
	case Inspect:
		title, content = wInspect, viewInspect(m)
	case Code:
		title = wCode
	case Sequence:
		title, content = wSequenceTitle, viewSequence(m)
	case Measures:
		title, content = wMeasures, viewMeasures(m)
	case Lesson:
		title, content = wLesson, viewLesson(m)
	case Sharing:
		title, content = wShare, viewShare(m)
	default:
		return nil
	}
	return []*Node{el("div.sheet", attr("key", string(m.Panel)),
		el("div.sheet-head", el("h2", Attr{"id", "panel-title"}, m.say(title)),
			el("button.plain", Attr{"type", "button"}, attr("aria-label", m.say(wClose)), on("click", ShowPanel{m.Panel}), icon("close"))),
		el("div.sheet-body", Attr{"tabindex", "0"}, content))}
}

func viewMeasures(m *Model) []*Node {
	if len(m.Status.Metrics) == 0 && len(m.Status.Checks) == 0 {
		return []*Node{el("p.quiet", m.say(wNoMetrics))}
	}
	nodes := []*Node{viewWhyCheck(m), viewOdds(m), viewCompared(m), el("section", Attr{"key", "metrics"}, el("h3", m.say(wMetrics)), viewMetrics(m))}
	if len(m.Status.Checks) > 0 {
		nodes = append(nodes, viewChecks(m))
	}
	return append(nodes, el("section", Attr{"key", "digest"}, el("h3", m.say(wDigest)),
		el("p", el("code.digest", m.Status.Digest)), el("p.quiet", m.say(wDigestIs))))
}

// viewMetrics has a row for each figure.
func viewMetrics(m *Model) *Node {
	if len(m.Status.Metrics) > 0 && m.Status.Metrics[0].Of != nil {
		return viewColumns(m)
	}
	rows := el("tbody")
	for _, metric := range m.Status.Metrics {
		rows.add(el("tr", attr("key", metric.Name), el("th", Attr{"scope", "row"}, m.say(metric.Label)), el("td", formatMetric(metric, m.Lang))))
	}
	return el("table.metrics", rows)
}

// viewColumns has a column for each of the things that are compared, and above each
// row of figures what they are.
func viewColumns(m *Model) *Node {
	names := el("tr")
	table := el("table.metrics.compared", el("thead", names))
	all := m.Status.Metrics
	columns := 0
	for columns < len(all) && all[columns].Label == all[0].Label {
		names.add(el("th", Attr{"scope", "col"}, m.say(*all[columns].Of)))
		columns++
	}
	var row *Node
	for i, metric := range all {
		if i%columns == 0 {
			row = el("tr")
			table.add(el("tbody", attr("key", metric.Name), el("tr", el("th", Attr{"scope", "rowgroup"}, attr("colspan", strconv.Itoa(columns)), m.say(metric.Label))), row))
		}
		row.add(el("td", formatMetric(metric, m.Lang)))
	}
	return table
}

// checkStates gives each state of a check a mark besides its colour.
var checkStates = map[string]struct {
	mark string
	name api.Text
}{
	"open":   {"?", wOpen},
	"held":   {"✓", wHeld},
	"failed": {"✗", wFailed},
}

var checkKinds = map[string]api.Text{"always": wAlways, "finally": wFinally, "sometimes": wSometimes}

func viewChecks(m *Model) *Node {
	list := el("ul.checks")
	for i, c := range m.Status.Checks {
		state, ok := checkStates[c.State]
		if !ok {
			state = checkStates["open"]
		}
		detail := m.say(c.Detail)
		question, why := api.Question{About: api.AboutCheck, Number: uint64(i)}, (*Node)(nil)
		switch {
		case c.State == "failed":
			detail, why = m.say(wFailedAt, formatMicros(c.At), detail), askWhy(m, question, wWhy)
		case c.State != "open":
		case c.Kind == "always":
			detail = m.say(wUnbroken)
		case detail != "":
			detail, why = m.say(wSoFar, detail), askWhy(m, question, wWhyNotYet)
		case c.Kind == "finally":
			detail, why = m.say(wAtTheEnd), askWhy(m, question, wWhyNotYet)
		default:
			detail, why = m.say(wNotSeen), askWhy(m, question, wWhyNotYet)
		}
		list.add(el("li", attr("key", c.Name), attr("data-state", c.State),
			el("b.mark", Attr{"aria-hidden", "true"}, state.mark),
			el("div", el("p", m.say(c.Claim)),
				el("p.quiet", m.say(checkKinds[c.Kind])+" · "+m.say(state.name)), when(detail != "", el("p.quiet", linked(m.Lang, detail), " ", why)), viewNext(m, &c))))
	}
	return el("section", Attr{"key", "checks"}, el("h3", m.say(wChecks)), list)
}

// viewNext is what to do about a check.
func viewNext(m *Model, c *api.Check) *Node {
	if c.State == "failed" {
		return askAnswer(m)
	}
	return viewHunt(m, c.Name)
}

// optional is an element for a text that may be missing.
func optional(name, text string) *Node {
	if text == "" {
		return nil
	}
	return el(name, text)
}

// shares are what the panel gives, in its order.
var shares = []struct {
	what           Share
	name, is, more api.Text
}{
	{ShareLink, wShareLink, wShareLinkIs, api.Text{}},
	{ShareFrame, wShareFrame, wShareFrameIs, wShareMore},
	{ShareEmbed, wShareEmbed, wShareEmbedIs, api.Text{}},
	{ShareMarks, wShareMarks, wShareMarksIs, api.Text{}},
	{ShareCommand, wShareCmd, wShareCmdIs, api.Text{}},
}

// saves are the files that a run can be saved as: pictures are made by the renderer,
// the others by the engine.
var saves = []struct {
	what    string
	name    api.Text
	picture bool
}{
	{"png", wFilePNG, true}, {"svg", wFileSVG, true}, {"webm", wFileWebM, true},
	{"measures", wFileMeasures, false}, {"curves", wFileCurves, false}, {"journal", wFileJournal, false},
}

func viewFiles(m *Model) *Node {
	buttons := el("div.actions")
	for _, s := range saves {
		buttons.add(el("button", attr("key", s.what), Attr{"type", "button"}, when(m.Saving == s.what, Attr{"aria-disabled", "true"}), on("click", SaveAs{s.what}), m.say(s.name)))
	}
	said := ""
	switch {
	case m.Saving == "webm":
		said = m.say(wFilming)
	case m.NotSaved != "":
		said = m.say(wNotSaved)
	}
	return el("section.share", Attr{"key", "files"}, el("h3", m.say(wFiles)), el("p.quiet", m.say(wFilesIs)), buttons, el("p", Attr{"role", "status"}, said))
}

// saveAs has a file made of the run.
func saveAs(m Model, what string) (Model, []Effect) {
	m.NotSaved = ""
	if what == saveSequence {
		return m, []Effect{SavePicture{what, strings.ReplaceAll(m.Opened.Lab, "/", "-")}}
	}
	for _, s := range saves {
		if s.what == what && s.picture {
			m.Saving = what
			effects := []Effect{SavePicture{what, strings.ReplaceAll(m.Opened.Lab, "/", "-")}}
			if what == "webm" && !m.Status.Playing {
				m, play := updateTransport(m, TogglePlay{}) // nothing would move in it
				return m, append(play, effects...)
			}
			return m, effects
		}
	}
	return m, []Effect{command(api.Command{Verb: api.Save, Do: what})}
}

func viewShare(m *Model) []*Node {
	if m.Opened.Lab == "" {
		return []*Node{el("p.quiet", m.say(wLoading))}
	}
	var nodes []*Node
	if isLocal(m.Base) {
		nodes = append(nodes, el("p", Attr{"key", "local"}, m.say(wShareLocal)))
	}
	for _, s := range shares {
		label := wCopy
		if m.Copied == s.what {
			label = wCopied
		}
		nodes = append(nodes, el("section.share", attr("key", string(s.what)),
			el("h3", m.say(s.name)), el("p.quiet", m.say(s.is)), el("pre", attr("id", "share-"+string(s.what)), Attr{"tabindex", "0"}, el("code", m.shareText(s.what))),
			el("button", Attr{"type", "button"}, on("click", Copy{s.what}), m.say(label)),
			optional("p.quiet", m.say(s.more))))
	}
	return append(nodes, viewFiles(m), el("section", Attr{"key", "digest"}, el("h3", m.say(wDigest)),
		el("p", el("code.digest", m.Status.Digest)), el("p.quiet", m.say(wDigestIs))))
}
