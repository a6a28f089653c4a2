package session

import (
	"errors"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/runs"
	"grapevine/wasm/sim"
)

// errand is a trial that this engine, as a helper, plays for another one.
type errand struct {
	trial
	about api.Trial
}

func (s *Session) doTry(c api.Command) error {
	if c.Run == nil || c.Trial == nil {
		return errors.New("try: expected a run, and what is to be seen in it")
	}
	l, _ := labOf(*c.Run, s.config.Labs)
	s.errands = append(s.errands, errand{trial{run: runs.Of(l, *c.Run), check: c.Trial.Check, from: sim.Time(c.Trial.From), luck: c.Trial.Luck}, *c.Trial})
	return nil
}

// runErrands plays on for the time of a slice, and answers with the Command that the
// other engine takes.
func (s *Session) runErrands() {
	if exceeds(s.config.MaxBytes) {
		s.errands = nil // the other engine plays what is not answered
	}
	for until := s.config.Clock() + sliceMicros; len(s.errands) > 0 && s.config.Clock() < until; {
		e := &s.errands[0]
		if over, failed := e.advance(); over {
			e.about.Failed, e.about.At = failed, int64(e.at)
			s.config.Send(api.MarshalCommand(api.Command{Verb: api.Tried, Trial: &e.about}))
			*e, s.errands = errand{}, s.errands[1:]
			collect()
		}
	}
}
