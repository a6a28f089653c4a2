package ui

import (
	"net/url"
	"strconv"
	"strings"
	"unicode"

	"grapevine/wasm/api"
)

// What a click on one of the lab's buttons does: it opens the button's fields, or sends its action.

// act carries an action out on what is picked.
func act(m Model, form string) (Model, []Effect) {
	if strings.Contains(form, "{a}") && m.Node < 0 || strings.Contains(form, "{b}") && m.Second < 0 {
		return m, nil
	}
	if !m.makesSense(api.Button{On: "node", Form: form}) {
		return m, nil // the second click of two
	}
	if b := m.button(form); b != nil && len(b.Fields) > 0 {
		if m.Filling == form {
			m.Filling = ""
			return m, nil
		}
		m.Filling = form
		return m, []Effect{Focus{fieldID(0)}}
	}
	return carryOut(m, form)
}

// actFilled carries out what the open fields are for. Only the last one may be empty.
func actFilled(m Model) (Model, []Effect) {
	b := m.button(m.Filling)
	if b == nil || !m.makesSense(*b) {
		return m, nil
	}
	form := b.Form
	for i, f := range b.Fields {
		text := strings.TrimSpace(m.filled(f))
		if text == "" && i < len(b.Fields)-1 {
			return m, []Effect{Focus{fieldID(i)}}
		}
		form = strings.Replace(form, "{"+f.Name+"}", oneWord(text), 1)
	}
	return carryOut(m, strings.TrimSpace(form))
}

// oneWord escapes what would end a word of an action, or the action in an embed code.
func oneWord(text string) string {
	var word strings.Builder
	for _, r := range text {
		if r == '%' || r == ';' || unicode.IsSpace(r) {
			word.WriteString(url.PathEscape(string(r)))
		} else {
			word.WriteRune(r)
		}
	}
	return word.String()
}

// button finds a button by its Form; nil: the lab has none like it.
func (m *Model) button(form string) *api.Button {
	if lab := m.lab(); lab != nil {
		for i := range lab.Deeds {
			if lab.Deeds[i].Form == form {
				return &lab.Deeds[i]
			}
		}
	}
	return nil
}

// filled is what a button's field shows.
func (m *Model) filled(f api.Field) string {
	if text, typed := m.Filled[f.Name]; typed {
		return text
	}
	return f.Example
}

func fieldID(i int) string { return "fill-" + strconv.Itoa(i) }

// carryOut has the engine do it to what is picked.
func carryOut(m Model, form string) (Model, []Effect) {
	do := strings.NewReplacer("{a}", m.nodeName(m.Node), "{b}", m.nodeName(m.Second)).Replace(form)
	m.Narration = m.say(wDone, m.doing(api.Action{Do: do}), formatMicros(m.Status.Now))
	if after, changes := healthAfter[form]; changes && m.NodeView != nil {
		// Shown at once; the next Inspection confirms it.
		view := *m.NodeView
		view.Health, view.State = after, healthWords[after]
		m.NodeView = &view
	}
	m.GoesOn = m.Status.Finished
	return m, []Effect{command(api.Command{Verb: api.Act, Do: do})}
}

// healthAfter is what an action makes of the chosen node.
var healthAfter = map[string]string{"crash {a}": "crashed", "restart {a}": "up", "pause {a}": "paused", "resume {a}": "up"}

var healthWords = map[string]api.Text{"crashed": wCrashed, "paused": wPaused, "up": wUp}

// makesSense says whether an action can change anything: only what has crashed
// can be restarted, for instance. The engine has the last word.
func (m *Model) makesSense(d api.Button) bool {
	if m.NodeView == nil || d.On != "node" {
		return true
	}
	verb, _, _ := strings.Cut(d.Form, " ")
	switch health := m.NodeView.Health; verb {
	case "crash":
		return health != "crashed"
	case "restart":
		return health == "crashed"
	case "pause":
		return health == "up"
	case "resume":
		return health == "paused"
	case "send": // some buttons give their order to another node than the picked one
		return health == "up" || !strings.HasPrefix(d.Form, "send {a} ")
	}
	return true
}
