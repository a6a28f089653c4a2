package lab

import "grapevine/wasm/sim"

// CheckKind says when a check must hold.
type CheckKind uint8

// The kinds of checks.
const (
	Always    CheckKind = iota // after every event
	Finally                    // when the run has ended
	Sometimes                  // after some event, once at least
)

// String names the kind as the page and the docs do.
func (k CheckKind) String() string { return [...]string{"always", "finally", "sometimes"}[k] }

// Check is a claim about a run that can be false.
type Check struct {
	Name  string
	Kind  CheckKind
	Claim Text
	// Holds reports whether the claim is true now.
	Holds func() bool
	// Detail says in a few words what was found.
	Detail func() Text
	// Counts says that Detail counts what has happened since the run began. Of a check
	// that has failed it goes on counting, so that a verdict does not say 1 of many.
	Counts bool
}

// Standing is how one check stands.
type Standing struct {
	Check  *Check
	State  CheckState
	Detail Text     // what was found then; by a check that counts, until now
	At     sim.Time // when it was decided

	first int // the message that Detail named first then; -1: none
}

// MovedOn reports whether Detail has come to name another message first than when the check
// failed: the worst of many, for instance. The causes of that one lie after At.
func (s *Standing) MovedOn() bool { return s.State == Failed && firstNamed(s.Detail.En) != s.first }

// Found is what speaks against the check: Detail once it has failed, and before that what
// it finds now, if it does not hold.
func (s *Standing) Found() Text {
	if s.State != Failed && s.Check.Detail != nil && !s.Check.Holds() {
		return s.Check.Detail()
	}
	return s.Detail
}

// None is the check that nothing bad has happened: that count is 0. found says,
// in both languages, what was counted; where nothing was, the claim says it all.
func None(name string, kind CheckKind, claim Text, found, foundZh string, count func() int) Check {
	return Check{Name: name, Kind: kind, Claim: claim, Counts: true,
		Holds: func() bool { return count() == 0 },
		Detail: func() Text {
			if n := count(); n > 0 {
				return Say(found, foundZh, Count(n))
			}
			return Text{}
		}}
}

// Naming has a check that counts say which it has counted, too: by "#12" a visitor comes
// to the story of that message.
func (c Check) Naming(which func() string) Check {
	count := c.Detail
	c.Detail = func() Text {
		said := count()
		if said.En == "" {
			return said
		}
		if names := which(); names != "" {
			said = Text{En: said.En + " (" + names + ")", Zh: said.Zh + "（" + names + "）"}
		}
		return said
	}
	return c
}

// CheckState is what is known about a check.
type CheckState uint8

// The states.
const (
	Undecided CheckState = iota // nothing has spoken against it, and the run goes on
	Held
	Failed
)

// String names the state as the page does.
func (s CheckState) String() string { return [...]string{"open", "held", "failed"}[s] }

// Checks returns how the checks stand now, in the lab's order.
func (p *Play) Checks() []Standing {
	for i := range p.checks {
		if s := &p.checks[i]; s.State == Failed && s.Check.Kind == Always && s.Check.Counts {
			if found := s.Check.Detail(); found.En != "" {
				s.Detail = found
			}
		}
	}
	return p.checks
}

// watchChecks begins to watch a world that was just built.
func (p *Play) watchChecks() {
	w := p.World
	p.checks = make([]Standing, len(w.Checks))
	live := false
	for i := range w.Checks {
		p.checks[i].Check = &w.Checks[i]
		live = live || w.Checks[i].Kind != Finally
	}
	if live {
		w.Net.AfterEvent = p.askChecks
	}
}

// WatchOnly has a run that has not begun decide this check alone. The others count as held,
// and neither curves nor moments are kept.
func (p *Play) WatchOnly(check int) {
	net := p.World.Net
	net.Journal.OnEvent, net.AfterEvent = nil, nil
	p.curves.step, p.curves.early = p.End()+1, false
	for i := range p.checks {
		if i != check {
			p.checks[i].State = Held
		}
	}
	if p.checks[check].Check.Kind != Finally {
		net.AfterEvent = p.askChecks
	}
}

// askChecks decides the checks that one instant can decide.
func (p *Play) askChecks() {
	for i := range p.checks {
		s := &p.checks[i]
		if s.State != Undecided || s.Check.Kind == Finally {
			continue
		}
		if holds := s.Check.Holds(); holds == (s.Check.Kind == Sometimes) {
			p.decide(s, holds)
			if !holds {
				p.moments.fails(i, s)
			}
		}
	}
}

// settle decides the rest when the run has ended.
func (p *Play) settle() {
	for i := range p.checks {
		s := &p.checks[i]
		if s.State == Undecided {
			p.decide(s, s.Check.Kind != Sometimes && s.Check.Holds())
		}
	}
}

func (p *Play) decide(s *Standing, held bool) {
	s.State = Failed
	if held {
		s.State = Held
	}
	s.At = p.Now()
	if s.Check.Detail != nil {
		s.Detail = s.Check.Detail()
	}
	s.first = firstNamed(s.Detail.En)
}

// forgetChecksAfter makes undecided again what was decided after an instant, or at
// the end of a run that now goes on.
func (p *Play) forgetChecksAfter(t sim.Time) {
	for i := range p.checks {
		s := &p.checks[i]
		atEnd := s.Check.Kind == Finally || s.Check.Kind == Always && s.State == Held || s.Check.Kind == Sometimes && s.State == Failed
		// A check may have failed only because the run was over. The run goes on, so it is open again.
		if p.finished && s.Check.Kind == Always && s.State == Failed && s.At == t && s.Check.Holds() {
			atEnd = true
			p.moments.forgetFailure(i)
		}
		if s.At > t || atEnd {
			*s = Standing{Check: s.Check}
		}
	}
}
