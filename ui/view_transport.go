package ui

import "strconv"

// viewTransport is the bar of time below the stage.
func viewTransport(m *Model) []*Node {
	idle := when(m.Opened.Lab == "", Attr{"disabled", ""})
	play, face := wPlay, "play"
	if m.Status.Playing && !m.Status.Finished {
		play, face = wPause, "pause"
	}
	round := func(id, label, face string, msg Msg) *Node {
		return button("round", msg, attr("id", id), attr("aria-label", label), attr("title", label), idle, icon(face))
	}
	return []*Node{el("div", Attr{"role", "region"}, attr("aria-label", m.say(wTransport)),
		viewTimeline(m),
		el("div.controls",
			round("restart", m.say(wRestart), "restart", Restart{}),
			round("play", m.say(play), face, TogglePlay{}),
			round("step", m.say(wStep), "step", StepOnce{}),
			round("moment", m.say(wNextMoment), "moment", NextMoment{}),
			el("p.clock", el("b", formatClock(m.now())), el("span", "/ "+formatClock(m.end()))),
			viewSpeed(m),
			el("p.counts",
				el("span", el("b", formatCount(m.Status.Events)), " ", m.say(wEvents)),
				el("span", el("b", formatCount(uint64(max(m.Status.InFlight, 0)))), " ", m.say(wInFlight)))))}
}

func viewTimeline(m *Model) *Node {
	t := m.track()
	end := t.end
	step := max(end/1000, 1)
	line := el("div.timeline",
		el("input", Attr{"id", "timeline"}, Attr{"type", "range"}, Attr{"min", "0"}, attr("max", strconv.FormatInt(end, 10)),
			attr("step", strconv.FormatInt(step, 10)), attr("value", strconv.FormatInt(t.place(m.now()), 10)),
			attr("aria-label", m.say(wTimeline)), attr("aria-valuetext", m.say(wTimeOf, formatMicros(m.now()), formatMicros(end))),
			when(m.Opened.Lab == "", Attr{"disabled", ""}),
			onValue("input", func(e Event) Msg {
				place := micros(e.Value)
				if place > end-step {
					place = end // the browser's last step may lie just before it, where no check is decided yet
				}
				return ScrubTo{t.instant(place)}
			}),
			// The browser's own step is a dragging hand's, too fine for a key.
			onValue("keydown", func(e Event) Msg {
				switch e.Key {
				case "ArrowLeft", "ArrowDown":
					return ScrubBy{-1}
				case "ArrowRight", "ArrowUp":
					return ScrubBy{1}
				case "Home": // the browser does nothing where the thumb has not moved yet
					return ScrubBy{-100}
				case "End":
					return ScrubBy{100}
				}
				return nil
			}),
			on("change", ScrubEnd{})))
	mark := func(class, key string, at int64, title string) {
		if at > end {
			return
		}
		line.add(el("i.mark."+class, attr("key", key),
			attr("style", "left:"+fixed(100*float64(t.place(at))/float64(end), 2)+"%"), attr("title", title)))
	}
	if t.fold > 0 {
		mark("fold", "fold", t.fold, m.say(wFolded, formatMicros(t.fold)))
	}
	const maxMarks = 200 // of a kind: more would be a wall
	for i, a := range m.Moments[:min(len(m.Moments), maxMarks)] {
		mark("moment", "m"+strconv.Itoa(i), a.At, formatMicros(a.At)+" "+m.say(a.Text))
	}
	for i, a := range m.Status.Script[:min(len(m.Status.Script), maxMarks)] {
		mark("action", "a"+strconv.Itoa(i), a.At, formatMicros(a.At)+" "+m.doing(a))
	}
	for _, c := range m.Status.Checks {
		if c.State == "failed" {
			mark("failed", "c"+c.Name, c.At, m.say(c.Claim)+" – "+m.say(wFailedAt, formatMicros(c.At), m.say(c.Detail)))
		}
	}
	return line
}

// micros reads the timeline's value, a whole number that the browser wrote.
func micros(value string) int64 {
	n, _ := strconv.ParseFloat(value, 64)
	return int64(n)
}

func viewSpeed(m *Model) *Node {
	stop := speedStop(m.Status.Speed)
	shown := formatSpeed(m.Status.Speed, m.Lang)
	if m.Opened.Lab == "" {
		stop, shown = speedStop(1), formatSpeed(1, m.Lang)
	}
	return el("div.speed",
		el("label", Attr{"for", "speed"}, m.say(wSpeed)),
		el("div.stops",
			el("input", Attr{"id", "speed"}, Attr{"type", "range"}, Attr{"min", "0"}, attr("max", strconv.Itoa(len(speeds)-1)),
				attr("value", strconv.Itoa(stop)), attr("aria-valuetext", shown), when(m.Opened.Lab == "", Attr{"disabled", ""}),
				onValue("input", func(e Event) Msg {
					stop, err := strconv.Atoi(e.Value)
					if err != nil {
						return nil
					}
					return SpeedTo{stop}
				})),
			el("div.scale", Attr{"aria-hidden", "true"}, el("span", "1/1000"), el("span", "1/30"), el("span", "1"), el("span", "30"), el("span", m.say(wMaxSpeed)))),
		el("output", Attr{"for", "speed"}, attr("aria-label", m.say(wSpeed)), shown))
}
