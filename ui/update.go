package ui

import (
	"maps"

	"grapevine/wasm/api"
)

// Pauses, in milliseconds of real time.
const (
	settleMillis  = 400  // after the last key, before the run is opened anew
	scrubMillis   = 60   // between two instants asked for while dragging
	narrateMillis = 5000 // between two sentences for screen readers
	copiedMillis  = 2500 // how long "copied" stands
	openingMillis = 400  // before the caption says that a run is not open yet
)

// Update is the page's only place of decision: from what is shown and what
// happened to what is shown next, and what is to be done outside.
func Update(m Model, msg Msg) (Model, []Effect) {
	played := m.Status.Playing
	m, effects := update(m, msg)
	if m.Status.Playing && !played {
		m.Until = 0 // what begins to play is to be seen
	}
	if m.Panel == Folded {
		m, effects = resume(m, effects)
	}
	return beside(watch(m, effects))
}

func update(m Model, msg Msg) (Model, []Effect) {
	switch msg := msg.(type) {
	case api.Hello, api.Opened, Overtaken, api.Status, api.Moments, api.Inspection, api.Answer, api.Odds, api.Hunt, api.Compared, api.File, api.Problem:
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
	case Picked, TypeNode, PickText, PairUp, Unpair, Follow, Trace, MarkSpan:
		return updateInspect(m, msg)
	case AskOdds, StopOdds, AskHunt:
		return updateTrials(m, msg)

	case Act:
		return act(m, msg.Form)
	case Fill:
		m.Filled = with(m.Filled, msg.Name, msg.Text)
	case ActFilled:
		return actFilled(m)

	case AskCompare:
		return askCompare(m)
	case ToggleBoth:
		if msg.Answer {
			m.Before, m.BeforeScript = m.workedAnswer()
			m.Compared = nil
		}
		return toggleBoth(m)
	case Visit:
		return visit(m, msg.At)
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
		m.Notices = nil // the refusal of an earlier file would seem to be this one's
		return m, []Effect{command(api.Command{Verb: api.Import, File: &api.File{Frame: "file", Bytes: msg.Bytes}})}
	case AskFile:
		return m, []Effect{command(api.Command{Verb: api.Export})}

	case ShowPanel:
		if m.Panel == msg.Panel {
			return fold(m)
		}
		return unfold(m, msg.Panel)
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
		m, effects := replayIfOpen(m, msg.Link)
		if isPanel(msg.Panel) && msg.Panel != m.Panel { // a lesson may name anything
			m, more := update(m, ShowPanel{msg.Panel})
			return m, append(effects, more...)
		}
		return m, effects
	case Remedied:
		m.Promising = msg.Check
	case Chosen:
		m, effects := replayIfOpen(m, msg.Link)
		// On a phone the sheet would lie where the picture is.
		if m.Panel == Labs {
			m.Panel = Folded
			// Not a button, here and below: it would take the same Enter for its own.
			effects = append(effects, Focus{"caption"})
		} else if m.Catalogue {
			effects = append(effects, Focus{"as-it-begins"})
		}
		m.Catalogue = false
		return m, effects
	case ShowField:
		m.Named, m.LeftFolded = msg.Name, false
		if m.Narrow {
			m.Panel = Labs
		}
		return m, []Effect{Focus{"param-" + msg.Name}}
	case ShowCode:
		m.Panel = Code
		// The editor's container, not its text: that is fetched later, and would open a phone's keyboard.
		return m, []Effect{Focus{"editor"}}
	case Resized:
		m.Narrow = msg.Narrow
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
		m.Present, m.Interrupted = !m.Present, false
	case AskHelp:
		m.Help = !m.Help
		if m.Help {
			return m, []Effect{Focus{"help-close"}}
		}
		return m, []Effect{Focus{"help-open"}}
	case Skip:
		return m, []Effect{Focus{"play"}}
	case Escape:
		return escape(m)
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
		if m.Saving == msg.What {
			m.Saving = ""
		}
		if !msg.OK {
			m.NotSaved = whyNotSaved(msg)
		}
	case CopyFaded:
		m.Copied = ""

	case LessonCame:
		if msg.For == m.LessonFor {
			if m.Lesson != "" && msg.OK && msg.Text != m.Lesson {
				m.Answers = "" // to what stood there before
			}
			m.Lesson, m.LessonBad = msg.Text, !msg.OK
		}
	case Choose:
		return choose(m, msg)
	case RetryLesson:
		m.LessonFor = ""
		return fetchLesson(m)
	case OpeningTick:
		m.OpensLate = m.Opening
	case Narrate:
		if m.Status.Now != m.Narrated && m.Opened.Lab != "" {
			m.Narrated = m.Status.Now
			m.Narration = m.standing()
		}
		return m, []Effect{After{narrateMillis, Narrate{}}}
	}
	return m, nil
}

// escape closes one thing at a time, the topmost first.
func escape(m Model) (Model, []Effect) {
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
	return m, nil
}

// unfold opens a panel. The keyboard follows: the tabs come last in the page, so Tab would lead all round it.
func unfold(m Model, panel Panel) (Model, []Effect) {
	m.Panel, m.Interrupted = panel, false
	title := "panel-title"
	if panel == Labs {
		title = "left-title"
	}
	m, effects := fetchLesson(m)
	return m, append(effects, PassFocus{"tab-" + string(panel), title})
}

// fold closes the open panel, and leaves the focus at its tab.
func fold(m Model) (Model, []Effect) {
	tab := "tab-" + string(m.Panel)
	m.Panel = Folded
	return m, []Effect{Focus{tab}}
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
