package session

import (
	"slices"

	"grapevine/wasm/api"
	"grapevine/wasm/sim"
)

const searchMicros = 250_000 // between two reports to the page

// question is what the visitor wants to be found out by trials. It names them one after
// the other and hears of them in that order, however many engines play them: so the
// answer does not depend on that.
type question interface {
	// trial looks ahead: 0 is the next trial to be judged, 1 the one behind it, and so on, provided
	// that no result changes the plan. ok is false if there is none.
	trial(after int) (t trial, ok bool)
	// judge hears how the next trial has ended, and when. changed says that the plan has changed:
	// the trials that were named ahead are void.
	judge(failed bool, at sim.Time) (changed bool)
	// over reports whether the answer is found.
	over() bool
	// frame tells the page how far it is; rate is how many trials end in a second.
	frame(rate int) any
}

// search has the trials of a question played, here and by the helpers.
type search struct {
	question
	row    []*place // the trials under way, in the order of their turns
	own    *place   // the one that is played here
	judged int64
	began  int64 // when the first one began
	said   int64 // when the page heard of it last
}

// place is a trial's place in the row.
type place struct {
	trial
	number       uint64 // by which a helper answers
	asked        bool   // a helper has it
	done, failed bool
}

// slice plays on for a few milliseconds, and reports whether all is known.
func (q *search) slice(s *Session) bool {
	clock := s.config.Clock
	begin := clock()
	h, hunts := q.question.(*hunt)
	if q.began == 0 {
		if hunts && !h.ready(s) {
			return false
		}
		q.began = begin
	}
	for !q.over() && clock() < begin+trialMicros {
		q.lineUp(s)
		if q.own == nil {
			q.own = q.next()
		}
		s.helpers.ask(q)
		if over, failed := q.own.advance(); over {
			q.own.done, q.own.failed = true, failed
			q.own = nil
		}
		q.judgeRow()
	}
	return q.over() && (!hunts || h.found == nil || h.found.explain(clock))
}

// lineUp names the trials to come: enough for all to be at work while one takes long.
func (q *search) lineUp(s *Session) {
	const each = 4
	for len(q.row) < each*(1+len(s.helpers.busy)) {
		t, ok := q.trial(len(q.row))
		if !ok {
			return
		}
		s.helpers.last++
		q.row = append(q.row, &place{trial: t, number: s.helpers.last})
	}
}

// next is what is to be played here: a trial that nobody has, or else the one that all
// wait for. So what a helper never answers is not missed.
func (q *search) next() *place {
	if i := slices.IndexFunc(q.row, func(p *place) bool { return !p.done && !p.asked }); i >= 0 {
		return q.row[i]
	}
	return q.row[slices.IndexFunc(q.row, func(p *place) bool { return !p.done })]
}

// judgeRow tells the question of those that have ended, as far as it is their turn.
func (q *search) judgeRow() {
	for len(q.row) > 0 && q.row[0].done && !q.over() {
		p := q.row[0]
		q.row = q.row[1:]
		q.judged++
		if q.judge(p.failed, p.at) {
			q.row, q.own = nil, nil
		}
	}
}

// answered takes in how a trial has ended that a helper played.
func (q *search) answered(t *api.Trial) {
	i := slices.IndexFunc(q.row, func(p *place) bool { return p.number == t.Number })
	if i < 0 {
		return // it is not of interest any more
	}
	if p := q.row[i]; !p.done {
		p.done, p.failed, p.at = true, t.Failed, sim.Time(t.At)
		if q.own == p {
			q.own = nil
		}
	}
	q.judgeRow()
}

// rate is how many trials end in a second.
func (q *search) rate(now int64) int { return int(q.judged * 1_000_000 / max(now-q.began, 1)) }

// search goes on with what the visitor wants to be found out. It
// reports whether there is more to do.
func (s *Session) search() bool {
	s.keepSearchesWithin()
	if s.inquiry != nil {
		if s.inquiry.slice(s.play, s.config.Clock) {
			s.send(s.inquiry.answer)
			s.inquiry = nil
		}
		return true
	}
	for _, q := range []**search{&s.odds, &s.hunt} {
		if *q == nil {
			continue
		}
		first := *q
		over := first.slice(s)
		s.tellSearch(&first.said, over, func() any { return first.frame(first.rate(s.config.Clock())) })
		if over {
			*q = nil
		}
		break
	}
	if s.odds != nil || s.hunt != nil {
		return true
	}
	s.helpers.end()
	if c := s.comparison; c != nil {
		if err := c.slice(s); err != nil {
			s.problem(err)
			s.comparison = nil
			return false
		}
		s.tellSearch(&c.said, c.out.Over, func() any { return c.out })
		if c.out.Over {
			s.comparison = nil
		}
	}
	return s.comparison != nil
}

// tellSearch tells the page now and then, and when all is known.
func (s *Session) tellSearch(said *int64, over bool, frame func() any) {
	if now := s.config.Clock(); over || now >= *said+searchMicros {
		s.send(frame())
		*said = now
	}
}
