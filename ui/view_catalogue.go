package ui

import (
	"slices"
	"strings"

	"grapevine/wasm/api"
)

// viewCatalogue lists all labs over the whole page: families as headings, a
// sentence for each lab, and a field that finds them by a word.
func viewCatalogue(m *Model) []*Node {
	if !m.Catalogue {
		return nil
	}
	body := el("nav", attr("aria-label", m.say(wLabs)))
	for _, family := range append(slices.Clip(families), family{"", wFamilyOther}) {
		list := el("ul.labs")
		for i := range m.Labs {
			if lab := &m.Labs[i]; familyOf(lab.ID) == family.id {
				list.add(viewLab(m, lab, family.name))
			}
		}
		if len(list.Children) > 0 {
			body.add(el("section", attr("key", family.id), el("h3", m.say(family.name)), list))
		}
	}
	none := ""
	if len(body.Children) == 0 {
		none = m.say(wNoLab, m.Find)
	}
	return []*Node{el("div.catalogue", Attr{"role", "dialog"}, Attr{"aria-labelledby", "catalogue-title"},
		el("div.find",
			el("h2", Attr{"id", "catalogue-title"}, m.say(wAllLabs)),
			el("input", Attr{"id", "find"}, Attr{"type", "text"}, Attr{"autocomplete", "off"}, attr("aria-label", m.say(wFind)), attr("placeholder", m.say(wFind)),
				attr("value", m.Find), onValue("input", func(e Event) Msg { return TypeFind{e.Value} })),
			m.closer(wClose, ShowCatalogue{})),
		el("p.quiet", Attr{"role", "status"}, none), body)}
}

// viewLab is a lab's entry, with those of its presets that have the word; nil
// when neither has it.
func viewLab(m *Model, lab *api.Lab, family api.Text) *Node {
	entry := el("li", attr("key", lab.ID),
		el("a", attr("href", "#"+lab.ID), when(lab.ID == m.Opened.Lab, Attr{"aria-current", "page"}), on("click", Chosen{lab.ID}), m.say(lab.Title)),
		el("p", m.say(lab.Claim)))
	presets := el("ul")
	for _, p := range lab.Presets {
		if m.Find != "" && m.finds(p.Label) {
			presets.add(el("li", attr("key", p.ID),
				el("a", attr("href", "#"+p.Run.Link()), on("click", Chosen{p.Run.Link()}), m.say(p.Label))))
		}
	}
	if len(presets.Children) > 0 {
		entry.add(presets)
	} else if !m.finds(lab.Title, lab.Claim, family, api.Text{En: lab.ID}) {
		return nil
	}
	return entry
}

// finds reports whether the texts have every word looked for, in whichever language.
func (m *Model) finds(texts ...api.Text) bool {
	var all strings.Builder
	for _, t := range texts {
		all.WriteString(t.En + "\n" + t.Zh + "\n")
	}
	text := strings.ToLower(all.String())
	for _, word := range strings.Fields(strings.ToLower(m.Find)) {
		if !strings.Contains(text, word) {
			return false
		}
	}
	return true
}

func familyOf(lab string) string {
	id, _, _ := strings.Cut(lab, "/")
	if slices.ContainsFunc(families, func(f family) bool { return f.id == id }) {
		return id
	}
	return ""
}
