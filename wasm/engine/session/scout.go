package session

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Limits of a scout: enough for the end of any run that a visitor would watch
// to its end, and a blink for the machine.
const (
	maxScoutSteps = 300_000
	maxScoutNodes = 2000
	scoutMicros   = 4_000 // of each slice, in real time
	scoutSteps    = 200   // between two looks at the clock
)

// scout plays the same run ahead of the visitor, a little in every slice, to learn
// which moments are to come and when it will end: a timeline that is ten times too
// long is hard to scrub, and a lab's own bound must be that generous.
type scout struct {
	run   lab.Run
	play  *lab.Play      // nil unless it is under way: it is as large as the run
	steps int            // left to make
	known sim.Time       // the end that was found last, perhaps before the last action; -1: it has given up
	ahead []lab.Happened // the moments that it has met
}

// send starts a scout for the run as it now is, in place of the one before.
func (c *scout) send(s *Session) {
	*c = scout{known: c.known}
	if s.play.World.Net.Nodes() > maxScoutNodes {
		c.giveUp()
		return
	}
	c.run = s.run()
	c.run.Once = true
	c.steps = maxScoutSteps
}

// busy reports whether there is more to find out.
func (c *scout) busy() bool { return c.steps > 0 }

// slice lets the scout go on for a little while. It reports whether it has just
// come to the end, or given up.
func (c *scout) slice(s *Session) bool {
	if !c.busy() {
		return false
	}
	until := s.config.Clock() + scoutMicros
	for c.advance(s); c.busy() && s.config.Clock() < until; {
		c.advance(s)
	}
	return !c.busy()
}

// dismiss ends a scout that has nothing left to find, since the visitor's own play has come as
// far as it would. It reports whether it has.
func (c *scout) dismiss(own *lab.Play) bool {
	switch {
	case !c.busy():
		return false
	case own.World.Net.Steps() >= maxScoutSteps:
		c.giveUp()
	case own.Finished():
		*c = scout{known: own.Now()}
	}
	return !c.busy()
}

// advance makes some steps.
func (c *scout) advance(s *Session) {
	if c.play == nil {
		p, _, err := lab.Open(c.run)
		if err != nil {
			c.giveUp()
			return
		}
		c.play = p
	}
	halt := s.playChunk(c.play, sim.Forever, scoutSteps)
	c.steps -= min(c.steps, scoutSteps)
	c.ahead = c.play.Moments()
	if halt == sim.Finished {
		*c = scout{known: c.play.Now(), ahead: c.ahead}
	} else if !c.busy() {
		c.giveUp()
	}
}

// giveUp also forgets the end that was found last: it was that of another run.
func (c *scout) giveUp() { *c = scout{known: -1, ahead: c.ahead} }

// end is when the run will end if nobody interferes, as far as is known:
// never before now, and bound if the scout does not know.
func (c *scout) end(now, bound sim.Time) sim.Time {
	if c.known > now || c.known == now && !c.busy() {
		return c.known
	}
	return bound
}
