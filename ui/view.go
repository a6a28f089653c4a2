package ui

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/wasm/api"
)

// A Region is a part of the page with its place in index.html, the element
// with this ID, whose content View gives.
type Region struct {
	ID   string
	View func(*Model) []*Node
}

// Regions are all parts of the page, in the order of index.html. The stage and
// the chart are not among them: JavaScript draws those.
func Regions() []Region {
	return []Region{
		{"skip", viewSkip},
		{"head", viewHead},
		{"notices", viewNotices},
		{"catalogue", viewCatalogue},
		{"left", viewLeft},
		{"caption", viewCaption},
		{"legend", viewLegend},
		{"panel", viewPanel}, // before time, so that Tab leads from a picked node to its actions
		{"transport", viewTransport},
		{"tabs", viewTabs},
		{"help", viewHelp},
		{"live", func(m *Model) []*Node { return []*Node{{Text: m.Narration}} }},
	}
}

// viewSkip is for keyboards: past the labs and parameters, straight to time. A
// button, because a link to a fragment would be a run's address.
func viewSkip(m *Model) []*Node {
	return []*Node{el("button", Attr{"type", "button"}, on("click", Skip{}), m.say(wSkip))}
}

func viewHead(m *Model) []*Node {
	other, otherLang := Chinese, "zh"
	if m.Lang == Chinese {
		other, otherLang = English, "en"
	}
	present := wPresent
	if m.Present {
		present = wPresentEnd
	}
	return []*Node{
		el("button.plain.desktop", Attr{"id", "fold-left"}, Attr{"type", "button"}, truth("aria-expanded", !m.LeftFolded), Attr{"aria-controls", "left"},
			attr("aria-label", m.say(wFoldLeft)), attr("title", m.say(wFoldLeft)), on("click", FoldLeft{}), icon("menu")),
		el("h1", m.say(wName)),
		viewTitle(m),
		el("button.plain.desktop", Attr{"id", "present"}, Attr{"type", "button"}, truth("aria-pressed", m.Present), on("click", Presented{}), m.say(present)),
		el("button.plain", Attr{"type", "button"}, attr("lang", otherLang), on("click", SetLang{other}), m.say(wOtherLang)),
		viewTheme(m),
		el("button.plain", Attr{"id", "help-open"}, Attr{"type", "button"}, truth("aria-expanded", m.Help), attr("aria-label", m.say(wHelp)), attr("title", m.say(wHelp)), on("click", AskHelp{}), "?"),
	}
}

// viewTitle names the lab. A presentation has the open preset for its title, and
// the others in reach, so that two runs can be compared.
func viewTitle(m *Model) *Node {
	lab := m.lab()
	switch {
	case lab == nil:
		return el("p.title", Attr{"id", "lab-title"}, m.say(wSubtitle))
	case !m.Present:
		return el("p.title", Attr{"id", "lab-title"}, m.say(lab.Title))
	}
	isOpen := func(p api.Preset) bool { return p.Run.Link() == m.Status.Link }
	all := presets(lab, lab.Title)
	choose := el("select.title", Attr{"id", "lab-title"}, attr("key", lab.ID), attr("aria-label", m.say(wPresets)),
		onValue("change", func(e Event) Msg { return GoTo{e.Value} }))
	if slices.ContainsFunc(all, isOpen) {
		choose.add(attr("value", m.Status.Link))
	} else {
		// A run of the visitor's own.
		choose.add(Attr{"value", ""})
		choose.add(el("option", Attr{"key", "own"}, Attr{"value", ""}, m.say(lab.Title)))
		all = presets(lab, wAsItBegins)
	}
	for _, p := range all {
		choose.add(el("option", attr("key", p.ID), attr("value", p.Run.Link()), m.say(p.Label)))
	}
	return choose
}

func viewTheme(m *Model) *Node {
	choose := el("select", attr("aria-label", m.say(wTheme)), attr("title", m.say(wTheme)), attr("value", string(m.Theme)),
		onValue("change", func(e Event) Msg { return SetTheme{Theme(e.Value)} }))
	for _, t := range []struct {
		theme Theme
		name  string
	}{{Auto, m.say(wThemeAuto)}, {Light, m.say(wThemeLight)}, {Dark, m.say(wThemeDark)}} {
		choose.add(el("option", attr("value", string(t.theme)), t.name))
	}
	return choose
}

// viewNotices shows what the engine understood differently, until dismissed.
func viewNotices(m *Model) []*Node {
	if len(m.Notices) == 0 {
		return nil
	}
	const maxNotices = 4
	texts := el("div.texts")
	for i, t := range m.Notices {
		if i == maxNotices {
			break
		}
		texts.add(el("p", m.say(t)))
	}
	return []*Node{el("div.notice", texts,
		el("button.plain", Attr{"type", "button"}, attr("aria-label", m.say(wDismiss)), on("click", Dismiss{}), icon("close")))}
}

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

// viewLegend tells the shapes and colours on the stage: the nodes first, with
// counts, then what stands on their cards, then the packets. A long one folds: on a
// desktop its packets, into a row of their signs; on a phone and in a presentation all
// of it, into two lines that name the states which nodes are in.
func viewLegend(m *Model) []*Node {
	if len(m.Opened.States) == 0 {
		return nil
	}
	nodes, cells, packets := el("ul"), el("ul.cells"), el("ul.packets")
	for _, s := range m.Opened.States {
		nodes.add(el("li", attr("key", "s"+s.ID),
			el("i.node."+word(s.Shape)+".c-"+word(s.Color), Attr{"aria-hidden", "true"}),
			el("span", m.say(s.Label)), el("b", formatCount(uint64(m.count(s.ID))))))
	}
	if down := m.count("crashed"); down > 0 {
		nodes.add(el("li", Attr{"key", "down"},
			el("i.node.down.c-grey", Attr{"aria-hidden", "true"}), el("span", m.say(wCrashed)), el("b", formatCount(uint64(down)))))
	}
	if m.Status.Cut {
		nodes.add(el("li", Attr{"key", "cut"}, el("i.cut", Attr{"aria-hidden", "true"}), el("span", m.say(wCutLine))))
	}
	for i, s := range m.Opened.Signs {
		cells.add(el("li", attr("key", strconv.Itoa(i)),
			el("i.cell."+word(s.Look)+".c-"+word(s.Color), Attr{"aria-hidden", "true"}, s.Mark), el("span", m.say(s.Label))))
	}
	for _, k := range m.Opened.Kinds {
		if k.Unused {
			continue
		}
		packets.add(el("li", attr("key", "k"+k.ID),
			el("i.packet.c-"+word(k.Color), Attr{"aria-hidden", "true"}, k.Mark), el("span", m.say(k.Label))))
	}
	const maxUnfolded = 6 // entries that a phone has room for
	if len(nodes.Children)+len(cells.Children)+len(packets.Children) <= maxUnfolded {
		return []*Node{el("div.lists", Attr{"key", "short"}, nodes, cells, packets)}
	}
	// A screen reader has the lists: the button's name does not change as the run goes on.
	states, kinds := el("span.states", Attr{"aria-hidden", "true"}), el("span.kinds", Attr{"aria-hidden", "true"})
	for _, entry := range nodes.Children {
		count := entry.Children[len(entry.Children)-1]
		states.add(el("span", when(count.Tag == "b" && count.Children[0].Text == "0", Attr{"class", "none"}), entry.Children))
	}
	for _, entry := range packets.Children {
		kinds.add(el("span", entry.Children))
	}
	row := el("button.signs.plain", Attr{"type", "button"}, truth("aria-expanded", m.Legend), Attr{"aria-controls", "signs"}, on("click", ShowLegend{}),
		el("span.word.all", m.say(wLegend)), el("span.word.rest", m.say(wPackets)), states, kinds)
	// It scrolls where it lies over the stage: the keyboard has to get there.
	return []*Node{row, el("div.lists", Attr{"id", "signs"}, Attr{"tabindex", "0"}, nodes, cells, packets)}
}

// word keeps what an engine says from becoming more than one class.
func word(s string) string {
	if isClass(s) {
		return s
	}
	return "grey"
}

func isClass(s string) bool {
	return s != "" && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz-") == ""
}

func (m *Model) count(state string) int {
	for _, c := range m.Status.Counts {
		if c.State == state {
			return c.Nodes
		}
	}
	return 0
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

func viewHelp(m *Model) []*Node {
	if !m.Help {
		return nil
	}
	keys := el("dl.keys")
	for _, k := range [][2]string{
		{m.say(wKeySpace), m.say(wKeyPlay)}, {".", m.say(wKeyStep)}, {"n", m.say(wKeyMoment)}, {"[ ]", m.say(wKeySpeed)},
		{"r", m.say(wKeyRestart)}, {"↑ ↓", m.say(wKeyList)}, {"?", m.say(wKeyHelp)}, {"Esc", m.say(wKeyEscape)},
	} {
		keys.add(el("dt", el("kbd", k[0])), el("dd", k[1]))
	}
	return []*Node{el("div.dialog", Attr{"role", "dialog"}, Attr{"aria-labelledby", "help-title"},
		el("h2", Attr{"id", "help-title"}, m.say(wHelpTitle)),
		el("p", m.say(wHelpStage)), el("h3", m.say(wKeys)), keys,
		el("button", Attr{"id", "help-close"}, Attr{"type", "button"}, on("click", AskHelp{}), m.say(wClose)))}
}

// icon is a small drawing made by the style sheet, of no meaning by itself.
func icon(name string) *Node { return el("i.icon."+name, Attr{"aria-hidden", "true"}) }
