package ui

import "grapevine/wasm/api"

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

func isPanel(name Panel) bool {
	for _, p := range panels {
		if p.panel == name {
			return true
		}
	}
	return false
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
		list.add(button("tab", ShowPanel{p.panel}, attr("key", string(p.panel)), attr("id", "tab-"+string(p.panel)),
			when(p.phone, Attr{"class", "phone"}), truth("aria-expanded", m.Panel == p.panel), attr("aria-controls", controls),
			m.say(p.name)))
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
		el("div.sheet-head", el("h2", Attr{"id", "panel-title"}, Attr{"tabindex", "-1"}, m.say(title)),
			m.closer(wClose, ShowPanel{m.Panel})),
		el("div.sheet-body", Attr{"tabindex", "0"}, content))}
}
