package ui

import (
	"math"
	"strconv"
	"strings"

	"grapevine/wasm/api"
)

// updateForm takes in what is typed and chosen in the form of parameters and
// seed. What is typed counts once the visitor has paused.
func updateForm(m Model, msg Msg) (Model, []Effect) {
	switch msg := msg.(type) {
	case TypeParam:
		m.Drafts = with(m.Drafts, msg.Name, msg.Text)
		m.Changed = with(m.Changed, msg.Name, msg.Text)
		m.Edits++
		return m, []Effect{After{settleMillis, Settled{m.Edits}}}
	case TypeSeed:
		m.Drafts = with(m.Drafts, seedName, msg.Text)
		m.Edits++
		return m, []Effect{After{settleMillis, Settled{m.Edits}}}
	case SetParam:
		m.Drafts = with(m.Drafts, msg.Name, msg.Text)
		m.Changed = with(m.Changed, msg.Name, msg.Text)
		m.Edits++
		return reopen(m)
	case Settled:
		if msg.Edits != m.Edits {
			return m, nil
		}
		return reopen(m)
	case NewLuck:
		return m, []Effect{DrawLuck{}}
	case LuckDrawn:
		m.Drafts = with(m.Drafts, seedName, formatSeed(msg.Seed))
		return reopen(m)
	case Defaults:
		m.Drafts, m.Changed = nil, nil
		m.Edits++ // what was typed last opens nothing any more
		return open(m, api.Run{Lab: m.Opened.Lab, Seed: m.runToChange().Seed})
	}
	return m, nil
}

// runToChange is the run that a change in the form builds on: the open one, unless
// another of its lab is on the way.
func (m *Model) runToChange() api.Run {
	if m.Asked != nil && m.Asked.Lab == m.Opened.Lab {
		return *m.Asked
	}
	return m.run()
}

// reopen opens the run that the fields now describe, if all of them make
// sense. Otherwise the run stays and the fields say what is wrong.
func reopen(m Model) (Model, []Effect) {
	lab := m.lab()
	if lab == nil || m.seedFault() != nil {
		return m, nil
	}
	run := m.runToChange()
	values := map[string]string{}
	for _, s := range run.Params {
		values[s.Name] = s.Value
	}
	otherVersion := run.Version != 0 && run.Version != lab.Version // its defaults may differ
	run.Params = nil
	for _, p := range lab.Params {
		if text, typed := m.Drafts[p.Name]; typed {
			checked, fault := checkValue(p, text)
			if fault != nil {
				return m, nil
			}
			values[p.Name] = checked
		}
		if value, set := values[p.Name]; set && (value != p.Default || otherVersion) {
			run.Params = append(run.Params, api.Setting{Name: p.Name, Value: value})
		}
	}
	if _, chosen := m.Drafts["program"]; chosen { // one of the lab's own
		run.Script = withoutCode(run.Script)
	}
	if text, typed := m.Drafts[seedName]; typed {
		run.Seed, _ = parseSeed(text)
	}
	return open(m, run)
}

// stillTyped keeps the drafts that the visitor may be in the middle of when a run opens:
// those that make no sense yet, those that are newer than the run, and those that spell
// its value otherwise, as "0." does on the way to "0.5".
func stillTyped(m Model) map[string]string {
	lab := m.lab()
	if lab == nil {
		return nil
	}
	var kept map[string]string
	newer := m.Edits != m.Taken
	for _, p := range lab.Params {
		text, typed := m.Drafts[p.Name]
		isField := p.Kind != "choice" && p.Kind != "bool"
		if typed && isField && (newer || m.fault(p) != nil || spells(p, text, m.value(p.Name))) {
			kept = with(kept, p.Name, text)
		}
	}
	if text, typed := m.Drafts[seedName]; typed {
		if seed, err := parseSeed(text); newer || err != nil || seed == m.Opened.Run.Seed {
			kept = with(kept, seedName, text)
		}
	}
	return kept
}

// draft is what a field shows: what was typed, or else the run's value.
func (m *Model) draft(p api.Param) string {
	if text, ok := m.Drafts[p.Name]; ok {
		return text
	}
	if p.Name == "program" && m.runsOwnCode() {
		return ""
	}
	return shown(p, m.value(p.Name))
}

// fault is what is wrong with a field, nil if nothing is.
func (m *Model) fault(p api.Param) *api.Text {
	text, typed := m.Drafts[p.Name]
	if !typed {
		return nil
	}
	_, fault := checkValue(p, text)
	return fault
}

// seedName is the seed's name among the drafts. No parameter can have it: the
// link format keeps it for the seed.
const seedName = "seed"

func parseSeed(typed string) (uint64, error) { return strconv.ParseUint(api.Value(typed), 10, 64) }

func (m *Model) seedText() string {
	if text, ok := m.Drafts[seedName]; ok {
		return text
	}
	return formatSeed(m.Opened.Run.Seed)
}

func (m *Model) seedFault() *api.Text {
	text, typed := m.Drafts[seedName]
	if !typed {
		return nil
	}
	if _, err := parseSeed(text); err != nil {
		return fill(wNotSeed, text)
	}
	return nil
}

// checkValue says what is wrong with a parameter's text, in a sentence beside
// its field, and returns the value as it goes into the run. The engine has the
// last word; the page checks so that a visitor need not wait for it.
func checkValue(p api.Param, typed string) (value string, fault *api.Text) {
	text := api.Value(typed)
	switch p.Kind {
	case "int":
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			return "", fill(wNotWhole, typed)
		}
		low, _ := strconv.ParseInt(p.Min, 10, 64)
		high, errHigh := strconv.ParseInt(p.Max, 10, 64)
		if p.Min != "" && n < low || errHigh == nil && n > high {
			return "", fill(wOutside, typed, p.Min, p.Max)
		}
		return strconv.FormatInt(n, 10), nil
	case "ratio":
		n, ok := parsePercent(text + "%")
		if strings.HasSuffix(text, "%") {
			n, ok = parsePercent(text)
		}
		if !ok {
			return "", fill(wNotPercent, typed)
		}
		low, okLow := parsePercent(p.Min)
		high, okHigh := parsePercent(p.Max)
		if okLow && n < low || okHigh && n > high {
			return "", fill(wOutside, typed, bare(p.Min), bare(p.Max))
		}
		// The engine counts in millionths, and takes no more digits than those.
		return strconv.FormatFloat(math.Round(n*10_000)/10_000, 'f', -1, 64) + "%", nil
	case "duration":
		d, err := api.ParseTime(text)
		if err != nil {
			return "", fill(wNotDuration, typed)
		}
		low, _ := api.ParseTime(p.Min)
		high, errHigh := api.ParseTime(p.Max)
		if p.Min != "" && d < low || errHigh == nil && d > high {
			return "", fill(wOutside, typed, p.Min, p.Max)
		}
		return text, nil
	}
	return text, nil
}

// spells reports whether a sound text means the value that a run has.
func spells(p api.Param, typed, value string) bool {
	text, _ := checkValue(p, typed)
	switch p.Kind {
	case "ratio":
		return bare(text) == bare(value)
	case "duration":
		meant, _ := api.ParseTime(text)
		is, _ := api.ParseTime(value)
		return meant == is
	}
	return text == value
}

// parsePercent reads "12.5%" as 12.5, and "0.125" as the same. For display and
// comparison on the page only, so a float will do.
func parsePercent(s string) (float64, bool) {
	number, percent := strings.CutSuffix(s, "%")
	n, err := strconv.ParseFloat(number, 64)
	if err != nil || n != n || n < 0 {
		return 0, false
	}
	if !percent {
		n *= 100
	}
	return n, true
}

// bare takes the sign off a percentage: the field's unit shows it.
func bare(ratio string) string {
	if n, ok := parsePercent(ratio); ok {
		return strconv.FormatFloat(n, 'f', -1, 64)
	}
	return ratio
}

// shown is a value as its field shows it.
func shown(p api.Param, value string) string {
	if p.Kind == "ratio" {
		return bare(value)
	}
	return value
}

// setting says a parameter's value as the form has it.
func (m *Model) setting(lab *api.Lab, name, value string) string {
	for _, p := range lab.Params {
		if p.Name != name {
			continue
		}
		for _, c := range p.Choices {
			if c.Value == value {
				value = m.say(c.Label)
			}
		}
		switch {
		case p.Kind == "bool" && value == "true":
			value = m.say(wOn)
		case p.Kind == "bool":
			value = m.say(wOff)
		}
		name = m.say(p.Label)
	}
	return name + m.say(wColon) + value
}
