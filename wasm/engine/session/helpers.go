package session

import (
	"errors"

	"grapevine/wasm/api"
)

// Other engines of the same program can play trials for this one. One that cannot start,
// or stops, answers nothing: then this one plays its trials too.

// helpers are those engines, as the one that asks them sees them.
type helpers struct {
	tell func(helper int, command []byte) // Config.Help
	busy []int                            // how many trials each of them has
	last uint64                           // the number given last
	up   bool                             // some have been asked since they were ended
}

// ask gives those that are free trials out of the row, two at a time: one is there when
// the other has ended.
func (h *helpers) ask(q *search) {
	const atOnce = 2
	for i := range h.busy {
		for _, p := range q.row {
			if h.busy[i] >= atOnce {
				break
			}
			if p.done || p.asked || p == q.own {
				continue
			}
			p.asked, h.up = true, true
			h.busy[i]++
			run := apiRun(p.run)
			h.tell(i, api.MarshalCommand(api.Command{Verb: api.Try, Run: &run,
				Trial: &api.Trial{Number: p.number, Helper: i, Check: p.check, From: int64(p.from), Luck: p.luck}}))
		}
	}
}

// end lets them go, with all that they were doing.
func (h *helpers) end() {
	if !h.up {
		return
	}
	h.up = false
	for i := range h.busy {
		h.busy[i] = 0
		h.tell(i, nil)
	}
}

// doTried hears a helper's answer.
func (s *Session) doTried(c api.Command) error {
	if c.Trial == nil || c.Trial.Helper < 0 || c.Trial.Helper >= len(s.helpers.busy) {
		return errors.New("tried: expected a trial that a helper has played")
	}
	s.helpers.busy[c.Trial.Helper] = max(s.helpers.busy[c.Trial.Helper]-1, 0)
	for _, q := range []*search{s.odds, s.hunt} {
		if q != nil {
			q.answered(c.Trial)
		}
	}
	return nil
}
