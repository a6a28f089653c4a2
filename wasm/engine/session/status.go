package session

import (
	"cmp"
	"slices"

	"grapevine/wasm/api"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (s *Session) status() api.Status {
	w := s.play.World
	n := w.Net
	run := Run(s.play)
	faster, _ := s.haste()
	st := api.Status{
		Frame: "status", Now: int64(n.Now()), Playing: s.playing, Seeking: s.seeking, Finished: s.play.Finished(),
		End: int64(s.end()), EndKnown: s.knowsEnd(), Speed: s.speed * float64(faster), Events: n.Journal.Total(), InFlight: n.InFlight(),
		Digest: n.Journal.Digest(), Link: run.Link(), Metrics: Metrics(w), Checks: checksOf(s.play), Counts: s.counts(),
		CutOff: s.play.CutOff(),
		Cut:    slices.ContainsFunc(n.Rules(), func(r sim.Rule) bool { return r.Verdict.Drop != sim.Alive }),
	}
	script, _ := s.play.Script()
	st.Script = actions(script)
	if !s.playing && !s.seeking && s.stays == 0 {
		s.sayWhatIsMissing(st.Checks)
	}
	return st
}

// end is how long the timeline is. A run that is too large for a scout keeps the end that it has come to.
func (s *Session) end() sim.Time {
	if s.play.Finished() {
		return s.play.Now()
	}
	return cmp.Or(s.ended, s.scout.end(s.play.Now(), s.play.End()))
}

// knowsEnd reports whether the run or its scout has come to the end. Until then the time limit stands for it.
func (s *Session) knowsEnd() bool {
	return s.play.Finished() || cmp.Or(s.ended, s.scout.end(s.play.Now(), 0)) != 0
}

// counts says how many nodes are in each state, as of the last picture.
func (s *Session) counts() []api.Count {
	var nodes [256]int
	for _, b := range s.column {
		nodes[b]++
	}
	down := 0
	for b := range nodes {
		if b&api.StateDown != 0 {
			down += nodes[b]
		}
	}
	var out []api.Count
	for i, st := range s.play.Lab.States {
		out = append(out, api.Count{State: st.ID, Nodes: nodes[i] + nodes[i|api.StatePaused]})
	}
	return append(out, api.Count{State: "crashed", Nodes: down})
}

// Metrics are the measured numbers of a world.
func Metrics(w *lab.World) []api.Metric {
	var out []api.Metric
	if w.Metrics != nil {
		for _, m := range w.Metrics() {
			one := api.Metric{Name: m.Name, Label: text(m.Label), Value: m.Value, Unit: m.Unit}
			if m.Of != (lab.Text{}) {
				of := text(m.Of)
				one.Of = &of
			}
			out = append(out, one)
		}
	}
	return out
}

// checksOf are a play's checks as they stand.
func checksOf(p *lab.Play) []api.Check {
	var out []api.Check
	for _, c := range p.Checks() {
		out = append(out, api.Check{Name: c.Check.Name, Kind: c.Check.Kind.String(), State: c.State.String(),
			Claim: text(c.Check.Claim), Detail: text(c.Detail), At: int64(c.At)})
	}
	return out
}

// sayWhatIsMissing gives the checks that are not decided yet what they wait for. To
// find that out can take long: a run that plays has no time for it.
func (s *Session) sayWhatIsMissing(checks []api.Check) {
	for i, c := range s.play.Checks() {
		if c.State == lab.Undecided && c.Check.Kind != lab.Always {
			checks[i].Detail = text(c.Found())
		}
	}
}
