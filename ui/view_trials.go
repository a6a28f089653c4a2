package ui

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/wasm/api"
)

// viewOdds says from when on it was bound to happen that a check fails, and shows how
// the chance grew.
func viewOdds(m *Model) *Node {
	o := m.Odds
	if o == nil {
		return nil
	}
	section := el("section.odds", Attr{"key", "odds"}, el("h3", m.say(wOdds)))
	if len(o.Chances) == 0 {
		section.add(el("p.quiet", Attr{"key", "told"}, m.say(wWaiting)))
		return section
	}
	runs, all := counted(o)
	how := wOddsHow
	if runs < all && m.OddsStopped {
		how = wOddsFew
		section.add(el("p", Attr{"key", "told"}, m.say(wOddsStopped, runs, all), " ", button("plain", AskOdds{}, m.say(wTryAgain))))
	} else if runs < all {
		how = wOddsSoFar
		section.add(el("p", Attr{"key", "told"}, m.say(wOddsRuns, runs, all), m.rate(o.Rate), " ", button("plain", StopOdds{}, m.say(wStop))))
	} else {
		section.add(el("p", Attr{"key", "told"}, m.decided(o)))
	}
	if runs == all && percent(o.Chances[0]) == sure {
		return section // bars that are all full say nothing
	}
	list := el("ol.chances", Attr{"key", "chances"})
	last := -1
	for _, c := range o.Chances {
		// Only those instants are of interest that have changed the odds.
		if c.Runs == 0 || percent(c) == last {
			continue
		}
		last = percent(c)
		list.add(el("li", attr("key", strconv.FormatInt(c.At, 10)),
			m.instant("plain", c.At),
			el("meter", Attr{"min", "0"}, Attr{"max", "100"}, attr("value", strconv.Itoa(last)), attr("aria-label", m.say(wOddsShare))),
			el("span", strconv.Itoa(last)+" %")))
	}
	section.add(list, el("p.quiet", m.say(how, o.Rounds)))
	return section
}

// counted is how many runs have ended, and how many there are to be.
func counted(o *api.Odds) (runs, all int) {
	for _, c := range o.Chances {
		runs += c.Runs
	}
	return runs, o.Rounds * len(o.Chances)
}

// rate is how many runs end in a second.
func (m *Model) rate(rate int) string {
	if rate == 0 {
		return ""
	}
	return m.say(wRate, rate)
}

func percent(c api.Chance) int { return c.Failed * 100 / max(c.Runs, 1) }

const sure = 100 // percent

// settled says what decides a check that fails whatever the luck and without any fault.
func (m *Model) settled(o *api.Odds) []*Node {
	what, set := m.say(wOddsSettings), []string{}
	for _, s := range m.Opened.Run.Params {
		set = append(set, m.setting(m.lab(), s.Name, s.Value))
	}
	if loss := m.value("loss"); loss != "" && loss != "0%" && !slices.Contains(m.Opened.Run.Params, api.Setting{Name: "loss", Value: loss}) {
		set = append(set, m.setting(m.lab(), "loss", loss)) // a fault, though the lab begins with it
	}
	if m.hasCode() {
		what = m.say(wOddsCode)
	} else if len(set) > 0 {
		what += m.say(wColon) + strings.Join(set, m.say(wListSep))
	}
	at := o.Chances[len(o.Chances)-1].At
	return []*Node{{Text: m.say(wOddsAlways, o.Rounds) + what + m.say(wFullStop) + " " + m.say(wOddsShown) + " "},
		m.instant("number", at), {Text: m.say(wFullStop)}}
}

// decided says what raised the odds most, and when.
func (m *Model) decided(o *api.Odds) []*Node {
	step, most := 0, percent(o.Chances[0])
	for i := 1; i < len(o.Chances); i++ {
		if rise := percent(o.Chances[i]) - percent(o.Chances[i-1]); rise > most {
			step, most = i, rise
		}
	}
	if most == sure && step == 0 {
		return m.settled(o)
	} else if step == 0 {
		return []*Node{{Text: m.say(wOddsLuck, most)}}
	}
	after, at := o.Chances[step-1].At, o.Chances[step].At
	var said []string
	for _, moment := range m.Moments {
		if moment.At > after && moment.At <= at {
			said = append(said, m.say(moment.Text))
		}
	}
	if len(said) == 0 {
		for _, action := range m.Status.Script {
			if action.At > after && action.At <= at {
				said = append(said, m.doing(action)+m.say(wFullStop))
			}
		}
	}
	if most == sure {
		said = append(said, m.say(wOddsSure))
	} else if len(said) == 0 {
		said = append(said, m.say(wOddsRisen, formatMicros(after), percent(o.Chances[step-1]), percent(o.Chances[step])))
	}
	return append([]*Node{el("strong", m.say(wOddsAt, formatMicros(at)))}, linked(m.Lang, strings.Join(said, " "))...)
}

// viewHunt looks for a run in which a check fails that holds in this one.
func viewHunt(m *Model, check string) *Node {
	h := m.Hunt
	switch {
	case h.Check != check:
		return button("number", AskHunt{check}, Attr{"key", "hunt"}, m.say(wHunt))
	case !h.Over:
		return el("p", Attr{"key", "hunt"}, m.say(wHunting, h.Tried), m.rate(h.Rate), " ", button("number", AskHunt{}, m.say(wStop)))
	case h.Link == "":
		return el("p", Attr{"key", "hunt"}, m.say(wNotHunted, h.Tried))
	}
	return el("p", Attr{"key", "hunt"}, m.say(wHunted, h.Tried), " ", el("a", attr("href", "#"+h.Link), m.say(wOpenIt)))
}
