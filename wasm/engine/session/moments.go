package session

import (
	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A run opens leadMicros of real time before its first moment, if that is
// within openingSteps: nobody wants to watch a cluster come up first.
const (
	leadMicros   = 1_000_000
	openingSteps = 10_000
	slowMicros   = 250_000 // of real time, at the usual speed, before and after a moment that is shown slowly
)

// opening is the instant just before the run's first moment, which the scout
// goes and finds.
func (s *Session) opening() sim.Time {
	c := &s.scout
	if len(s.play.Lab.Moments) == 0 {
		return 0
	}
	for steps := 0; steps < openingSteps && len(c.ahead) == 0 && c.busy() && !exceeds(s.allowed); steps += scoutSteps {
		c.advance(s)
	}
	if len(c.ahead) == 0 {
		return 0
	}
	lead := sim.Time(leadMicros * s.play.Lab.SpeedPermille / 1000)
	return max(c.ahead[0].At-lead, 0)
}

// moments are those of the run, as far as the play or the scout has come: the
// one that has come farther knows all that the other does.
func (s *Session) moments() []lab.Happened {
	all := s.play.Moments()
	if len(s.scout.ahead) > len(all) {
		return s.scout.ahead
	}
	return all
}

// pace is how many times slower than usual the run goes now, and until when.
// Moments that ask for it are approached and left slowly.
func (s *Session) pace() (slower int, until sim.Time) {
	now, until := s.play.Now(), sim.Forever
	around := sim.Time(slowMicros * s.speed)
	for _, m := range s.moments() {
		switch {
		case m.Slower < 2 || m.At+around <= now:
		case m.At-around > now:
			return max(slower, 1), min(until, m.At-around)
		default:
			slower, until = max(slower, m.Slower), min(until, m.At+around)
		}
	}
	return max(slower, 1), until
}

// sendMoments sends them when there are others than the page knows.
func (s *Session) sendMoments() {
	all := s.moments()
	if len(all) == s.sentMoments {
		return
	}
	s.sentMoments = len(all)
	out := api.Moments{Frame: "moments"}
	for _, m := range together(all) {
		out.Moments = append(out.Moments, api.Moment{At: int64(m.At), Text: text(m.Text)})
	}
	s.send(out)
}

// together makes one moment of the crashes of one instant. Two of them are named.
func together(all []lab.Happened) (out []lab.Happened) {
	for i := 0; i < len(all); {
		first, n := all[i], 1
		for first.IsCrash() && i+n < len(all) && all[i+n].IsCrash() && all[i+n].At == first.At {
			n++
		}
		if n > 1 {
			second := &all[i+1].Text
			first.Text.En, first.Text.Zh = first.Text.En+" "+second.En, first.Text.Zh+second.Zh
		}
		if n > 2 {
			more := lab.Say(" So do %d others.", "同时崩溃的还有 %d 个节点。", n-2)
			if n == 3 {
				more.En = " So does another."
			}
			first.Text.En, first.Text.Zh = first.Text.En+more.En, first.Text.Zh+more.Zh
		}
		out = append(out, first)
		i += n
	}
	return out
}
