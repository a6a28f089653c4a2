package session

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

const (
	trialSteps    = 400       // between two looks at the clock
	trialMicros   = 4_000     // of each slice
	maxTrialSteps = 1_000_000 // of one run; a longer one counts as it stands then
)

// trial is a run like the visitor's, played in the background to see whether a
// check holds there too.
type trial struct {
	run   lab.Run
	check int      // in the lab's order
	from  sim.Time // from here on it has other luck, and not before
	luck  uint64   // 0: the run's own
	at    sim.Time // when its check has failed

	play *lab.Play // nil before it has begun
}

// openAgain opens a run like one that has been opened before.
func openAgain(run lab.Run) *lab.Play {
	run.Once = true
	p, _, err := lab.Open(run)
	if err != nil {
		panic("session: a run that was built before cannot be built again: " + err.Error())
	}
	return p
}

// advance plays on a little. over says that the trial has ended, and failed that its
// check does not hold.
func (t *trial) advance() (over, failed bool) {
	if t.play == nil {
		t.play = openAgain(t.run)
		// The odds leave out faults, which may have moved the time limit for later actions.
		t.play.World.Net.Overtime.WholeScript = t.luck != 0
		t.play.WatchOnly(t.check)
	}
	net := t.play.World.Net
	if t.luck != 0 {
		if t.play.Advance(t.from, trialSteps) == sim.Budget {
			return false, false
		}
		net.ChangeLuck(t.luck)
		t.luck = 0
	}
	halt := t.play.Advance(sim.Forever, trialSteps)
	check := t.play.Checks()[t.check]
	t.at = check.At
	return check.State != lab.Undecided || halt == sim.Finished || net.Steps() >= maxTrialSteps, check.State == lab.Failed
}
