package ui

import (
	"maps"
	"strings"

	"grapevine/wasm/api"
)

// Pauses, in milliseconds of real time.
const (
	settleMillis  = 400  // after the last key, before the run is opened anew
	scrubMillis   = 60   // between two instants asked for while dragging
	narrateMillis = 5000 // between two sentences for screen readers
	copiedMillis  = 2500 // how long "copied" stands
)

// Update is the page's only place of decision: from what is shown and what
// happened to what is shown next, and what is to be done outside.
func Update(m Model, msg Msg) (Model, []Effect) {
	played := m.Status.Playing
	m, effects := update(m, msg)
	if m.Status.Playing && !played {
		m.Until = 0 // what begins to play is to be seen
	}
	return beside(watch(m, effects))
}

func update(m Model, msg Msg) (Model, []Effect) {
	switch msg := msg.(type) {
	case api.Hello, api.Opened, api.Status, api.Moments, api.Inspection, api.Answer, api.Odds, api.Hunt, api.Compared, api.File, api.Problem:
		return updateFrame(m, msg)
	case AddressChanged:
		if link, _ := api.ReadLink(msg.Link); m.Marks != "" && m.Opened.Lab != "" && link.Run.Lab != m.Opened.Lab && !m.Given {
			return m, []Effect{ReplaceURL{m.Address}} // the course has given this lab
		}
		return openAddress(m, msg.Link)
	case GoTo:
		m, effects := openAddress(m, msg.Link)
		return m, append(effects, PushURL(msg))

	case TypeParam, TypeSeed, SetParam, Settled, NewLuck, LuckDrawn, Defaults:
		return updateForm(m, msg)
	case TogglePlay, StepOnce, Restart, NextMoment, SpeedTo, SpeedBy, ScrubTo, ScrubBy, ScrubTick, ScrubEnd:
		return updateTransport(m, msg)
	case Picked, TypeNode, PickText, PairUp, Unpair, Act, Fill, ActFilled, Follow, Trace, Visit, AskOdds, StopOdds, AskHunt, AskCompare, ToggleBoth, MarkSpan, Escape:
		return updateInspect(m, msg)

	case AskWhy:
		return updateWhy(m, msg.Question)
	case CloseWhy:
		return closeWhy(m)
	case TakeBack:
		return takeBack(m, msg.Action)

	case PickFile:
		return m, []Effect{ChooseFile{}}
	case FileRead:
		m.GoesOn = m.Status.Finished
		return m, []Effect{command(api.Command{Verb: api.Import, File: &api.File{Frame: "file", Bytes: msg.Bytes}})}
	case AskFile:
		return m, []Effect{command(api.Command{Verb: api.Export})}

	case ShowPanel:
		if m.Panel == msg.Panel {
			msg.Panel = Folded
		}
		m.Panel = msg.Panel
		return fetchLesson(m)
	case Zoom:
		if msg.Steps == 0 {
			m.Span, m.Until = 0, 0
			return m, nil
		}
		return zoom(m, msg.Steps, m.place()), nil
	case ShowRun:
		m.Span, m.Until = roundUp(m.now()), 0
	case ShowWay:
		return showWay(m), nil
	case HideKind:
		m.Hidden ^= 1 << msg.Kind
	case ShowCatalogue:
		m.Catalogue, m.Find = !m.Catalogue, ""
		if m.Catalogue {
			return m, []Effect{Focus{"find"}}
		}
		return m, []Effect{Focus{"all-labs"}}
	case TypeFind:
		m.Find = msg.Text
	case Tried:
		if msg.Panel != Folded && msg.Panel != m.Panel {
			return Update(m, ShowPanel(msg))
		}
	case Chosen:
		// On a phone the sheet would lie where the picture is.
		if m.Panel == Labs {
			m.Panel = Folded
		}
		if m.Catalogue {
			m.Catalogue = false
			// Not the button that opened it: it would take the same Enter for its own.
			return m, []Effect{Focus{"as-it-begins"}}
		}
	case ShowParams:
		m.AllParams = !m.AllParams
	case FoldLeft:
		m.LeftFolded = !m.LeftFolded
	case ShowLegend:
		m.Legend = !m.Legend
	case SetLang:
		m.Lang = msg.Lang
		m, effects := fetchLesson(m)
		return m, append(effects, Remember{"lang", string(m.Lang)})
	case SetTheme:
		m.Theme = msg.Theme
		return m, []Effect{Remember{"theme", string(m.Theme)}}
	case Presented:
		m.Present = !m.Present
	case AskHelp:
		m.Help = !m.Help
		if m.Help {
			return m, []Effect{Focus{"help-close"}}
		}
		return m, []Effect{Focus{"help-open"}}
	case Skip:
		return m, []Effect{Focus{"play"}}
	case Dismiss:
		m.Notices = nil

	case Copy:
		return m, []Effect{CopyText{msg.What, m.shareText(msg.What)}}
	case DidCopy:
		if msg.OK {
			m.Copied = msg.What
			m.Narration = m.say(wCopied)
		} else {
			m.Narration = m.say(wNotCopied)
		}
		return m, []Effect{After{copiedMillis, CopyFaded{}}}
	case SaveAs:
		return saveAs(m, msg.What)
	case Saved:
		m.Saving = ""
		if !msg.OK {
			m.NotSaved = msg.What
		}
	case CopyFaded:
		m.Copied = ""

	case LessonCame:
		if msg.For == m.LessonFor {
			if m.Lesson != "" {
				m.Answers = "" // to what stood there before
			}
			m.Lesson, m.LessonBad = msg.Text, !msg.OK
		}
	case Choose:
		return choose(m, msg)
	case RetryLesson:
		m.LessonFor = ""
		return fetchLesson(m)
	case Narrate:
		if m.Status.Now != m.Narrated && m.Opened.Lab != "" {
			m.Narrated = m.Status.Now
			m.Narration = m.standing()
		}
		return m, []Effect{After{narrateMillis, Narrate{}}}
	}
	return m, nil
}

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
		return opened(m, frame)
	case api.Status:
		if m.Opening {
			return m, nil // of the run before
		}
		wasFinished, before := m.Status.Finished, m.moment()
		if m.Scrubbing {
			frame.End = m.Status.End // the timeline keeps its scale under the hand
		}
		m.passed(frame.Link)
		m.Status = frame
		switch moment := m.moment(); {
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
			m.Address = frame.Link
			// The engine speaks of another run than the address: something was done.
			effects = append(effects, PushURL{frame.Link})
		}
		return m, effects
	case api.Moments:
		if !m.Opening {
			m.Moments = frame.Moments
		}
	case api.Inspection:
		// One that was on its way when something else was picked tells of that no
		// more: the crash of the last node would make this one look crashed.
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
		}
	case api.Hunt:
		if m.Hunt.Check == frame.Check {
			m.Hunt = frame
		}
	case api.Compared:
		if m.Compared != nil {
			m.Compared = &frame
		}
	case api.File:
		return m, []Effect{SaveFile{frame}}
	case api.Problem:
		if m.Odds != nil && len(m.Odds.Chances) == 0 {
			m.Odds = nil
		}
		if m.Compared != nil && !m.Compared.Over {
			m.Compared = nil
		}
		if m.Answer == nil {
			m.forgetWhy()
		}
		m.Notices = append(m.Notices[:len(m.Notices):len(m.Notices)], frame.Text)
		m.Opening, m.GoesOn = false, false
	}
	return m, nil
}

// opened takes in a new run: what belonged to the old one goes.
func opened(m Model, frame api.Opened) (Model, []Effect) {
	var effects []Effect
	if frame.Lab != m.Opened.Lab {
		m.Welcome = m.Welcome && m.Opened.Lab == ""
		if m.Opened.Lab != "" && !m.Given {
			m.Answers = ""
		}
		m.SpeedChosen = false
		m.Status.Link, m.Before, m.Latest, m.Compared, m.Both = "", "", "", nil, false
		m.Node, m.Second, m.Message = -1, -1, -1
		m.NodeText, m.Filling = "", ""
		m.Hidden = 0
	}
	if m.Node >= frame.Nodes {
		m.Node = -1
	}
	if m.Second >= frame.Nodes {
		m.Second = -1
	}
	m.Packet, m.Story, m.Odds, m.Hunt = 0, nil, nil, api.Hunt{}
	m.forgetWhy()
	m.NodeView, m.PacketView, m.Mark, m.Pairing = nil, nil, span{}, false
	m.passed(frame.Link)
	m.Status = api.Status{Playing: true, Speed: frame.StartSpeed, End: frame.EndMicros, Link: frame.Link, Script: frame.Run.Script}
	m.Scrubbing, m.Waiting, m.GoesOn = false, false, false
	m.Moments = nil
	m.describe(frame.About)
	m.Opened = frame
	m.Opening = false
	if m.Panel == Code && !m.hasCode() {
		m.Panel = Folded
	}
	m.Watched, m.Until = window{}, 0 // the engine begins anew
	m.Notices = append(m.Notices[:len(m.Notices):len(m.Notices)], frame.Notices...)
	m.Drafts = stillWrong(m)
	if frame.Link != plainLink(m.Address) {
		m.Address = frame.Link
		if m.Push {
			effects = append(effects, PushURL{frame.Link})
		} else {
			effects = append(effects, ReplaceURL{frame.Link})
		}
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

func command(c api.Command) Effect { return Send{c} }

// with is a copy of a map with one more entry.
func with(old map[string]string, name, value string) map[string]string {
	out := maps.Clone(old)
	if out == nil {
		out = make(map[string]string)
	}
	out[name] = value
	return out
}
