package ui

import (
	"slices"
	"strings"

	"grapevine/wasm/api"
)

// viewLesson shows the lesson of the open lab.
func viewLesson(m *Model) []*Node {
	switch {
	case m.LessonBad:
		claim := ""
		if lab := m.lab(); lab != nil {
			claim = m.say(lab.Claim)
		}
		return []*Node{optional("p", claim), el("p.quiet", m.say(wLessonNone)),
			button("", RetryLesson{}, m.say(wTryAgain))}
	case m.Lesson == "":
		return []*Node{el("p.quiet", m.say(wLessonWaits))}
	}
	lab := m.lab()
	// Keyed by the lesson, so that an opened answer of another lab is not open here.
	return []*Node{lazy(m.LessonFor, [...]string{m.Lesson, string(m.Answers), m.Opened.Lab}, func() *Node {
		article := el("article.lesson", attr("key", m.LessonFor), markdown(m.Lesson))
		m.ask(article)
		if lab != nil {
			steps(article, lab, m.Lang)
		}
		return article
	}), m.nextLab()}
}

// nextLab leads from the end of a lesson to the lab after this one.
func (m *Model) nextLab() *Node {
	i := slices.IndexFunc(m.Labs, func(l api.Lab) bool { return l.ID == m.Opened.Lab })
	if i+1 == len(m.Labs) || m.Marks != "" || m.Given {
		return nil
	}
	next := &m.Labs[i+1]
	return el("p", Attr{"key", "next"}, m.say(wNextLab), " ", el("a.try", attr("href", "#"+next.ID), on("click", Tried{Lesson, next.ID}), m.say(next.Title)))
}

// steps makes what a lesson tells to do into links that do it: the name of a
// preset or of a field in bold, and [words](?name=value&...), a run of this lab with these
// settings. Behind a '#' may stand the panel that shows it: (?k=1#measures).
// [words](#family/lab?name=value&...) is a run of any lab, as the page's address has it.
func steps(n *Node, lab *api.Lab, lang Lang) {
	for i, child := range n.Children {
		switch child.Tag {
		case "button": // a choice, in which there can be no link
		case "strong":
			if hasLink(child) {
				steps(child, lab, lang)
			} else if run := presetNamed(lab, lang, plainText(child)); run != nil {
				n.Children[i] = step(run.Link(), Folded, child)
			} else if leads := fieldNamed(lab, lang, plainText(child)); leads != nil {
				n.Children[i] = button("number", leads, child)
			}
		case "a":
			query, panel, _ := strings.Cut(child.Key[1:], "#")
			if child.Key[0] == '#' && !strings.Contains(query, "/") {
				n.Children[i] = el("span", child.Children) // as an address, "#theory" would open another lab
			} else if child.Key[0] == '#' {
				n.Children[i] = step(query, Panel(panel), child.Children)
			} else if run, err := api.ParseLink(lab.ID + "?" + query); err == nil {
				run.Run.Version = lab.Version
				n.Children[i] = step(run.String(), Panel(panel), child.Children)
			}
		default:
			steps(child, lab, lang)
		}
	}
}

func hasLink(n *Node) bool { return n.Tag == "a" || slices.ContainsFunc(n.Children, hasLink) }

func step(link string, panel Panel, inside any) *Node {
	return el("a.try", attr("href", "#"+link), on("click", Tried{panel, link}), inside)
}

// presetNamed finds the preset whose name is this, or begins so: a lesson need
// not repeat a long one. Parameters are named in bold as well, and go before
// all but a preset's whole name.
func presetNamed(lab *api.Lab, lang Lang, name string) *api.Run {
	for i := range lab.Presets {
		if strings.EqualFold(say(lang, lab.Presets[i].Label), name) {
			return &lab.Presets[i].Run
		}
	}
	is := func(label api.Text) bool {
		return strings.HasPrefix(strings.ToLower(say(lang, label)), strings.ToLower(name))
	}
	for i := range lab.Params {
		if is(lab.Params[i].Label) {
			return nil
		}
	}
	for i := range lab.Presets {
		if is(lab.Presets[i].Label) {
			return &lab.Presets[i].Run
		}
	}
	return nil
}

// fieldNamed is what leads to the field of this name, nil if there is none. What a
// label explains in brackets need not be repeated.
func fieldNamed(lab *api.Lab, lang Lang, name string) Msg {
	if takesCode(lab) && name == say(lang, wCode) {
		return ShowCode{}
	}
	for _, p := range lab.Params {
		label := say(lang, p.Label)
		short, _, _ := strings.Cut(strings.Replace(label, "（", " (", 1), " (")
		if strings.EqualFold(label, name) || strings.EqualFold(short, name) {
			return ShowField{p.Name}
		}
	}
	return nil
}

// fetchLesson asks for the lesson's text when it is to be seen and not there.
func fetchLesson(m Model) (Model, []Effect) {
	wanted := string(m.Lang) + "/" + strings.ReplaceAll(m.Opened.Lab, "/", "-")
	if m.Given {
		wanted = string(m.Lang)
	}
	if m.Panel != Lesson || m.Opened.Lab == "" || m.LessonFor == wanted {
		return m, nil
	}
	m.LessonFor, m.Lesson, m.LessonBad = wanted, "", false
	return m, []Effect{FetchLesson{wanted}}
}
