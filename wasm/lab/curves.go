package lab

import (
	"slices"

	"grapevine/wasm/sim"
)

// maxSamples bounds how often the curves are sampled until World.End. In overtime, samples
// beyond that many lie ever further apart.
const maxSamples = 2000

// earlyStep lies between the first samples of a run that has much time.
const earlyStep = 20 * sim.Millisecond

// samples holds the measured curves: one row of values for each instant
// sampled. Replaying finds them already there, and they would be the same.
type samples struct {
	step   sim.Time
	early  bool // there are more samples at the beginning
	taken  int  // regular samples the clock has passed
	at     []sim.Time
	values [][]int64 // [sample][curve]
	last   bool      // the newest sample is that of the run's early end
}

// start chooses the instants: every cycle, or 300 until the time is up. Many runs
// are over after a few of those, so their beginning gets more.
func (s *samples) start(w *World) {
	s.step = max(w.End/300, 1)
	s.early = s.step >= 2*earlyStep
	if w.Cycle > 0 && w.End/w.Cycle <= maxSamples {
		s.step, s.early = w.Cycle, false
	}
}

// after is the instant of the regular sample that follows the one at t.
func (s *samples) after(t sim.Time) sim.Time {
	next := (t/s.step + 1 + t/s.step/maxSamples) * s.step
	if s.early {
		return min(next, t+max(t/20, earlyStep))
	}
	return next
}

// next is the instant of the next regular sample.
func (s *samples) next() sim.Time {
	if s.taken == 0 {
		return 0
	}
	return s.after(s.at[s.taken-1])
}

// take samples the present, if it is the next instant to be sampled.
func (s *samples) take(w *World, now sim.Time) {
	if now != s.next() {
		return
	}
	if s.taken == len(s.at) {
		s.append(w, now)
	}
	s.taken++
}

// takeLast samples the end of a run that ended between two instants.
func (s *samples) takeLast(w *World) {
	now := w.Net.Now()
	if !s.last && (len(s.at) == 0 || s.at[len(s.at)-1] < now) {
		s.append(w, now)
		s.last = true
	}
}

func (s *samples) append(w *World, now sim.Time) {
	row := make([]int64, len(w.Curves))
	for i := range w.Curves {
		if w.Curves[i].Measure != nil {
			row[i] = w.Curves[i].Measure()
		}
	}
	s.at = append(s.at, now)
	s.values = append(s.values, row)
}

// moveTo tells the samples that the clock has been put to another instant.
func (s *samples) moveTo(now sim.Time, begun bool) {
	s.taken = 0
	if begun {
		s.taken, _ = slices.BinarySearch(s.at, now+1)
	}
	if s.last && s.taken == len(s.at) {
		s.taken--
	}
}

// forgetAfter drops the samples of a future that will not come to pass.
func (s *samples) forgetAfter(t sim.Time) {
	for len(s.at) > 0 && (s.at[len(s.at)-1] > t || s.last) {
		s.at = s.at[:len(s.at)-1]
		s.values = s.values[:len(s.values)-1]
		s.last = false
	}
	s.taken = min(s.taken, len(s.at))
}

// Samples returns the instants sampled so far and the value of each of
// World.Curves at each; theory curves have zeros. The caller must not change them.
func (p *Play) Samples() (at []sim.Time, values [][]int64) { return p.curves.at, p.curves.values }

// SampleAfter is the instant at which the curves are sampled next after the instant t.
func (p *Play) SampleAfter(t sim.Time) sim.Time { return p.curves.after(t) }
