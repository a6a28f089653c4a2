package ui

import "grapevine/wasm/api"

// updateTransport is Update for time: play, step, speed, timeline.
func updateTransport(m Model, msg Msg) (Model, []Effect) {
	if m.Opened.Lab == "" {
		return m, nil // nothing to play yet
	}
	m.GoesOn = false
	switch msg := msg.(type) {
	case TogglePlay:
		if m.Status.Finished {
			return restart(m)
		}
		// Shown at once; the next Status confirms it.
		m.Status.Playing = !m.Status.Playing
		if m.Status.Playing {
			return m, []Effect{command(api.Command{Verb: api.Play})}
		}
		m.Narration = m.say(wPausedAt, formatMicros(m.Status.Now))
		return m, []Effect{command(api.Command{Verb: api.Pause})}
	case StepOnce:
		m.Status.Playing = false
		return m, []Effect{command(api.Command{Verb: api.Step})}
	case NextMoment:
		return toMoment(m)
	case Restart:
		return restart(m)
	case SpeedTo:
		return setSpeed(m, msg.Stop)
	case SpeedBy:
		speed := m.Status.Speed
		if m.SpeedChosen {
			speed = m.SpeedKept // the latest status may be older
		}
		return setSpeed(m, speedStop(speed)+msg.Stops)

	case ScrubTo:
		m.Scrub = min(max(msg.At, 0), m.end())
		m.Scrubbing = true
		if m.Waiting {
			return m, nil
		}
		return seek(m)
	case ScrubBy:
		t := m.track()
		return updateTransport(m, ScrubTo{t.instant(t.place(m.now()) + msg.Percent*t.end/100)})
	case ScrubTick:
		m.Waiting = false
		if m.Scrubbing && m.Scrub != m.Sought {
			return seek(m)
		}
	case ScrubEnd:
		if m.Scrub != m.Sought {
			return seek(m)
		}
	}
	return m, nil
}

// pastEveryEnd is an instant that no run reaches, and that JavaScript's numbers still hold.
const pastEveryEnd = 1 << 52

func seek(m Model) (Model, []Effect) {
	m.Sought, m.Waiting = m.Scrub, true
	at := m.Scrub
	if m.Opening && at == m.end() {
		at = pastEveryEnd // the timeline is still that of the run before
	}
	return m, []Effect{command(api.Command{Verb: api.Seek, At: at}), After{scrubMillis, ScrubTick{}}}
}

func restart(m Model) (Model, []Effect) {
	return playFrom(m, m.opening())
}

func playFrom(m Model, at int64) (Model, []Effect) {
	m.Status.Playing, m.Status.Finished, m.Status.Now = true, false, at
	return m, []Effect{command(api.Command{Verb: api.Seek, At: at}), command(api.Command{Verb: api.Play})}
}

// visit pauses the run at an instant.
func visit(m Model, at int64) (Model, []Effect) {
	m.GoesOn = false
	m.Status.Playing, m.Status.Finished, m.Status.Now = false, false, at
	return m, []Effect{command(api.Command{Verb: api.Pause}), command(api.Command{Verb: api.Seek, At: at})}
}

func setSpeed(m Model, stop int) (Model, []Effect) {
	stop = min(max(stop, 0), len(speeds)-1)
	m.SpeedKept, m.SpeedChosen = speeds[stop].speed, true
	m.Status.Speed = m.SpeedKept
	return m, []Effect{command(api.Command{Verb: api.Speed, Speed: m.SpeedKept})}
}
