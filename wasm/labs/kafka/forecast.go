package kafka

import (
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// A cluster at rest may still change its verdict: a group reads again what it has not committed, or
// a slow request is written. Whether it does depends on timeouts and on luck. So a twin plays the
// run beyond its end, and the run waits only for what happens there. All others keep their digests.

// forecastSteps bounds a twin's steps up to the run's end, and again beyond it: it is played in one go.
const forecastSteps = 50_000

// forecast is what a twin has found.
type forecast struct {
	lastAction sim.Time // of its script; a visitor's action makes it stale
	luck       uint64   // so does other luck
	lastChange sim.Time
}

// outcome is what the checks judge, as far as it may change at rest.
type outcome struct {
	again, copies bool
	lost          int
}

func (w *cluster) outcome() outcome {
	if w.plan.stalls {
		return outcome{again: w.history.Again > 0}
	}
	s := w.survey()
	return outcome{copies: len(s.copies) > 0, lost: s.lost}
}

// lastChange is by when the outcome of a run at rest has changed for the last time; 0 if it stays.
func (w *cluster) lastChange() sim.Time {
	last, luck := messages.LastAction(w.net), w.net.Seed()
	if w.forecast == nil || w.forecast.lastAction != last || w.forecast.luck != luck {
		if w.twin == nil || w.outside != nil || w.net.Steps() >= forecastSteps || w.inDoubtUntil() == 0 {
			return 0
		}
		// No twin repeats a trial whose luck has changed. It has no digest to keep, and waits out the doubt.
		until := w.inDoubtUntil()
		if twin := w.twin(); twin.net.Seed() == luck {
			until = twin.playBeyond(w.net.Script())
		}
		w.forecast = &forecast{last, luck, until}
	}
	return w.forecast.lastChange
}

// inDoubtUntil is until when the outcome of a run at rest may change; 0 if nothing suggests that it does.
func (w *cluster) inDoubtUntil() (until sim.Time) {
	p := &w.plan
	if p.stalls && w.history.Again == 0 && !w.unread() && w.owesCommits() {
		return w.net.Now() + 2*p.idle + w.stall() // to lose a request, and then to join anew
	}
	if !p.produce.Idempotent {
		w.net.Flights(func(f sim.Flight) bool { // it arrives though its sender has crashed or been cut off since
			if role, _ := w.split(f.From); role == roleProducer && f.Why == sim.Alive && f.Due-f.Sent >= messages.Quiet {
				until = max(until, f.Due+p.idle)
			}
			return true
		})
	}
	return until
}

// playBeyond plays a twin, and returns its lastChange. That depends on the script alone, not on when it is asked for.
func (w *cluster) playBeyond(script []sim.Action) (changed sim.Time) {
	for _, a := range script {
		_ = w.net.Schedule(a) // the run's own network has taken it
	}
	end := w.net.Limit(w.plan.end)
	if w.net.Advance(end, forecastSteps) != sim.Finished {
		return 0
	}
	w.net.Finished = nil
	until, first := min(w.inDoubtUntil(), end), w.outcome()
	last := first
	for halt := sim.Reached; halt == sim.Reached && w.net.Now() < until && !last.again; {
		halt = w.net.Advance(min(w.net.Now()+sim.Second, until), 2*forecastSteps-int(w.net.Steps()))
		if now := w.outcome(); now != last {
			last, changed = now, w.net.Now()
		}
	}
	if last == first {
		return 0
	}
	return changed
}
