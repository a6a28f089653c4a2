package ui

import (
	"slices"
	"strings"

	"grapevine/wasm/api"
)

// updateFrame takes in what the engine says.
func updateFrame(m Model, frame Msg) (Model, []Effect) {
	switch frame := frame.(type) {
	case api.Hello:
		again, open := m.Labs != nil, m.lab()
		m.Labs = frame.Labs
		m.describe(open)
		if again { // with the presets of all
			return m, nil
		}
		return m, []Effect{After{narrateMillis, Narrate{}}}
	case api.Opened:
		return opened(m, frame, false)
	case Overtaken:
		// The address and these fields describe the run that is still to come.
		next, effects := opened(m, frame.Opened, true)
		next.Asked, next.Drafts, next.Push, next.Opening = m.Asked, m.Drafts, m.Push, true
		return next, effects
	case api.Status:
		if m.Opening {
			return m, nil // of the run before
		}
		wasFinished, before, causeBefore := m.Status.Finished, m.moment(), m.cause()
		if m.Scrubbing {
			frame.End = m.Status.End // the timeline keeps its scale under the hand
		}
		m.rememberRun(frame.Link)
		m.Status = frame
		switch moment, cause := m.moment(), m.cause(); {
		case cause != nil && cause != causeBefore:
			m.Narration = m.say(cause.Text.Sentence())
		case frame.Finished && !wasFinished, wasFinished && !frame.Finished && moment == nil:
			m.Narration = m.standing()
		case moment != nil && moment != before:
			m.Narration = m.say(moment.Text)
		}
		if m.Scrubbing && !m.Waiting && !frame.Seeking {
			m.Scrubbing = false
		}
		var effects []Effect
		if m.GoesOn && !frame.Finished {
			m.GoesOn, m.Status.Playing = false, true
			effects = append(effects, command(api.Command{Verb: api.Play}))
		}
		if m.Reselect {
			m.Reselect = false
			effects = append(effects, m.selection())
		}
		if frame.Link != "" && frame.Link != m.Address && frame.Link != plainLink(m.Address) {
			// The engine speaks of another run than the address: something was done.
			effects = append(effects, m.setAddress(frame.Link, true)...)
		}
		return m, effects
	case api.Moments:
		if !m.Opening {
			m.Moments = frame.Moments
		}
	case api.Inspection:
		// Reports on what was picked before are dropped: the crash of that node
		// would make this one look crashed.
		if frame.Node == nil || frame.Node.Node == m.Node {
			m.NodeView = frame.Node
		}
		if frame.Packet == nil || frame.Packet.Packet == m.Packet {
			m.PacketView = frame.Packet
		}
		if frame.Message == nil || frame.Message.Number == m.Message {
			was := m.way()
			if m.Story = frame.Message; m.way() != was {
				return m, []Effect{m.selection()}
			}
		}
	case api.Answer:
		if frame.Question == m.Question {
			m.Answer = &frame
		}
	case api.Odds:
		if m.Odds != nil {
			m.Odds = &frame
			if runs, all := counted(&frame); all > 0 && runs == all {
				m.Narration = plainText(m.decided(&frame)...)
			}
		}
	case api.Hunt:
		if m.Hunt.Check == frame.Check {
			m.Hunt = frame
			if frame.Over {
				m.Narration = plainText(viewHunt(&m, frame.Check))
			}
		}
	case api.Compared:
		if m.Compared != nil {
			m.Compared = &frame
		}
	case api.File:
		for _, t := range frame.Lacks {
			m.notify(t)
		}
		return m, []Effect{SaveFile{frame}}
	case api.Problem:
		if m.Odds != nil && len(m.Odds.Chances) == 0 {
			m.Odds = nil
		}
		if m.Hunt.Tried == 0 {
			m.Hunt = api.Hunt{}
		}
		if m.Compared != nil && !m.Compared.Over {
			m.Compared = nil
		}
		if m.Answer == nil {
			m.forgetWhy()
		}
		if m.Opening {
			m.Hunt.Why = nil // a lock shows the old run again, and these are not its causes
		}
		m.Narration = "" // it may tell of what was refused; the notice is read out
		m.notify(frame.Text)
		m.Opening, m.Asked, m.GoesOn = false, nil, false
	}
	return m, nil
}

// opened takes in a new run: what belonged to the old one goes.
func opened(m Model, frame api.Opened, overtaken bool) (Model, []Effect) {
	var effects []Effect
	m.Welcome = m.Welcome && m.Opened.Lab == ""
	if frame.Lab != m.Opened.Lab {
		if m.Opened.Lab != "" && !m.Given {
			m.Answers = ""
		}
		m.SpeedChosen, m.Interrupted = false, false
		m.Status.Link, m.Before, m.Latest, m.Compared, m.Both = "", "", "", nil, false
		m.Node, m.Second, m.Message = -1, -1, -1
		m.NodeText, m.NodeLost, m.Filling, m.Filled = "", false, "", nil
		m.Hidden, m.Span, m.NotSaved = 0, 0, api.Text{}
	}
	node, second := m.nodeName(m.Node), m.nodeName(m.Second) // their numbers change with the size of each role
	found := m.Hunt
	m.Packet, m.Story, m.Odds, m.Hunt = 0, nil, nil, api.Hunt{}
	m.forgetWhy()
	m.NodeView, m.PacketView, m.Mark, m.Pairing = nil, nil, span{}, false
	m.rememberRun(frame.Link)
	if found.Why != nil && found.Link == m.Address { // a run that was found brings its causes
		m.Question, m.Answer = found.Why.Question, found.Why
	}
	broken := m.brokenBefore(frame.Run)
	m.Status = api.Status{Playing: true, Speed: frame.StartSpeed, End: frame.EndMicros, Link: frame.Link, Script: frame.Run.Script}
	m.Scrubbing, m.Waiting, m.GoesOn = false, false, false
	m.Moments = nil
	m.Promised, m.Promising = m.Promising, ""
	if m.Promised == "" {
		m.Promised = broken
	}
	m.describe(frame.About)
	m.Opened = frame
	m.Node, m.Second = m.nodeByName(node), m.nodeByName(second)
	m.Opening, m.Asked = false, nil
	if m.Panel == Code && !m.hasCode() {
		m.Panel = Folded
	}
	m.Watched, m.Until = window{}, 0 // the engine begins anew
	m.Notices = append(slices.Clip(m.Notices), frame.Notices...)
	m.Drafts = stillTyped(m)
	switch link, err := api.ParseLink(m.Address); {
	case overtaken: // the entry in the history is another run's
	case frame.Link != plainLink(m.Address):
		effects = append(effects, m.setAddress(frame.Link, m.Push)...)
	case err == nil && link.String() != m.Address:
		// The same run, as a mail may spell it. The editor reads only our own spelling.
		effects = append(effects, m.setAddress(link.String(), false)...)
	}
	m.Push = false
	if m.SpeedChosen && m.SpeedKept != frame.StartSpeed {
		m.Status.Speed = m.SpeedKept
		effects = append(effects, command(api.Command{Verb: api.Speed, Speed: m.SpeedKept}))
	}
	if m.Node >= 0 {
		// The engine and the stage begin anew, without a selection.
		m.Reselect = true
		effects = append(effects, command(api.Command{Verb: api.Inspect, Node: m.Node}))
	}
	if m.Message >= 0 {
		m.Reselect = true
		effects = append(effects, command(api.Command{Verb: api.Trace, Message: m.Message}))
	}
	m, more := fetchLesson(m)
	return m, append(effects, more...)
}

// notify shows a notice, once, after the latest others.
func (m *Model) notify(notice api.Text) {
	others := slices.DeleteFunc(slices.Clone(m.Notices), func(t api.Text) bool { return t == notice || isMemoryPause(t) && isMemoryPause(notice) })
	m.Notices = append(others[max(len(others)+1-maxNotices, 0):], notice)
}

// isMemoryPause recognizes the notice of the session's keepWithin, which names another size each time.
func isMemoryPause(notice api.Text) bool {
	return strings.HasPrefix(notice.En, "This run has grown to ")
}
