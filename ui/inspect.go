package ui

import (
	"fmt"
	"net/url"
	"strconv"
	"strings"
	"unicode"

	"grapevine/wasm/api"
)

// updateInspect is Update for what is picked and done to it, for odds, hunts and
// comparisons, and for the Escape key.
func updateInspect(m Model, msg Msg) (Model, []Effect) {
	switch msg.(type) {
	case Trace, AskOdds, AskCompare:
		m.Present = false // the answer stands in a panel, and a presentation has none
	}
	switch msg := msg.(type) {
	case Picked:
		switch msg.Kind {
		case "node":
			return pickNode(m, int(msg.ID))
		case "packet":
			return follow(m, msg.ID)
		case "message":
			return trace(m, int(msg.ID))
		case "shorter":
			return zoom(m, -1, int64(msg.ID)), nil
		case "longer":
			return zoom(m, 1, int64(msg.ID)), nil
		case "until":
			return lookUntil(m, int64(msg.ID)), nil
		case "both":
			return toggleBoth(m)
		}
		m.Pairing = false
		return unpick(m)
	case TypeNode:
		m.NodeText, m.NodeLost = msg.Text, false
	case PickText:
		if number, is := strings.CutPrefix(strings.TrimSpace(m.NodeText), "#"); is {
			if n, err := strconv.Atoi(number); err == nil && n >= 0 {
				m.NodeText, m.NodeLost = "", false
				return trace(m, n)
			}
		}
		m.NodeText = api.Value(m.NodeText)
		node := m.nodeByName(m.NodeText)
		if node < 0 {
			m.NodeLost = true
			return m, nil
		}
		return pickNode(m, node)
	case PairUp:
		m.Pairing = true
		m.Narration = m.say(wPickSecond)
	case Unpair:
		m.Second, m.Pairing = -1, false
		return m, []Effect{m.selection()}
	case Act:
		return act(m, msg.Form)
	case Fill:
		m.Filled = with(m.Filled, msg.Name, msg.Text)
	case ActFilled:
		return actFilled(m)
	case Follow:
		return follow(m, msg.Packet)
	case Trace:
		m, effects := trace(m, msg.Number)
		if msg.Number >= 0 { // the story may be out of sight of its number
			effects = append(effects, Focus{"story"})
		}
		return m, effects
	case AskOdds:
		m.Panel, m.Odds, m.OddsStopped = Measures, &api.Odds{}, false
		ask := api.Command{Verb: api.AskOdds, Play: true}
		if i := m.failure(); i >= 0 {
			ask.Do = m.Status.Checks[i].Name
		}
		return m, []Effect{command(ask), Focus{"panel-title"}}
	case StopOdds:
		m.OddsStopped = true
		return m, []Effect{command(api.Command{Verb: api.AskOdds})}
	case AskHunt:
		m.Hunt = api.Hunt{Check: msg.Check}
		ask := command(api.Command{Verb: api.AskHunt, Do: msg.Check})
		if msg.Check == "" {
			return m, []Effect{ask}
		}
		m.Status.Playing = false // on two cores, a run that plays takes a third of the hunt's speed
		return m, []Effect{command(api.Command{Verb: api.Pause}), ask}
	case AskCompare:
		return askCompare(m)
	case ToggleBoth:
		if msg.Answer {
			m.Before, m.BeforeScript = m.answered()
			m.Compared = nil
		}
		return toggleBoth(m)
	case Visit:
		m.GoesOn = false
		m.Status.Playing, m.Status.Finished, m.Status.Now = false, false, msg.At
		return m, []Effect{command(api.Command{Verb: api.Pause}), command(api.Command{Verb: api.Seek, At: msg.At})}
	case MarkSpan:
		m.Mark = span{msg.Offset, msg.Length}
		return m, []Effect{Reveal{}}
	case Escape:
		switch {
		case m.Help:
			m.Help = false
			return m, []Effect{Focus{"help-open"}}
		case m.Catalogue:
			return update(m, ShowCatalogue{})
		case m.Pairing:
			m.Pairing = false
		case m.Question.About != "":
			return closeWhy(m)
		case m.Node >= 0 || m.Packet != 0 || m.Message >= 0:
			return unpick(m)
		case m.Both && (m.Present || m.Panel == Folded):
			return toggleBoth(m)
		case m.Present:
			m.Present = false
		default:
			m.Panel = Folded
		}
	}
	return m, nil
}

func pickNode(m Model, node int) (Model, []Effect) {
	if !m.picksLanes() {
		m.Panel = Inspect
	}
	m.NodeText, m.NodeLost = "", false
	if m.Pairing && m.Node >= 0 && node != m.Node {
		m.Second, m.Pairing = node, false
		m.Narration = m.say(wPickedLink, m.nodeName(m.Node), m.nodeName(node))
		return m, []Effect{m.selection()}
	}
	m.Node, m.Second, m.Pairing = node, -1, false
	m.NodeView = nil
	m.forgetWhy()
	m.Narration = m.say(wPickedNode, m.nodeName(node))
	return m, []Effect{command(api.Command{Verb: api.Inspect, Node: node}), m.selection()}
}

// trace has the story of a message told, beside whatever else is picked.
func trace(m Model, number int) (Model, []Effect) {
	if number >= 0 && !m.picksLanes() {
		m.Panel = Inspect
	}
	m.Message, m.Story = number, nil
	m.forgetWhy()
	return m, []Effect{command(api.Command{Verb: api.Trace, Message: number}), m.selection()}
}

// follow keeps the sequence view open: it has a line for the packet.
func follow(m Model, packet uint64) (Model, []Effect) {
	if m.Panel != Sequence {
		m.Panel = Inspect
	}
	m.forgetWhy()
	m.Packet, m.PacketView, m.Mark = packet, nil, span{}
	return m, []Effect{command(api.Command{Verb: api.Follow, Packet: packet}), m.selection()}
}

func unpick(m Model) (Model, []Effect) {
	m.Node, m.Second, m.Packet, m.Message = -1, -1, 0, -1
	m.NodeView, m.PacketView, m.Story = nil, nil, nil
	m.forgetWhy()
	return m, []Effect{
		command(api.Command{Verb: api.Inspect, Node: -1}),
		command(api.Command{Verb: api.Follow}),
		command(api.Command{Verb: api.Trace, Message: -1}),
		m.selection(),
	}
}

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

func (m *Model) selection() Effect {
	return SelectOnStage{m.Node, m.Second, m.Packet, m.Message, m.way()}
}

// way is by which nodes the message that is asked about came to the picked one.
func (m *Model) way() string {
	if m.Story == nil || m.Node < 0 || m.Story.Node != m.nodeName(m.Node) {
		return ""
	}
	return strings.Trim(fmt.Sprint(m.Story.Way), "[]")
}
