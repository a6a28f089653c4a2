package driver

import (
	"grapevine/protocols/machine"
	"grapevine/wasm/sim"
)

// TimerMachine wakes a node for its machines. An app's own timers begin at
// TimersOwn.
const (
	TimerMachine sim.Timer = iota
	TimersOwn
)

// Timer wakes a node when its machines are to be told the time. The zero Timer
// is not set.
type Timer struct {
	at      sim.Time
	pending int // wakes that are still to come, if the node calls Clear
}

// Set sets it for a machine's deadline, unless it goes off before that anyway.
func (t *Timer) Set(h *sim.Host, deadline int64) {
	at := sim.Time(deadline)
	if deadline == machine.Never || at >= sim.Forever || t.at != 0 && t.at <= at {
		return
	}
	t.at = max(at, h.Now())
	h.After(t.at-h.Now(), TimerMachine)
	t.pending++
}

// Fired says that the node was woken by TimerMachine: perhaps for a deadline
// that was given up for a nearer one, and then the Timer stays set.
func (t *Timer) Fired(h *sim.Host) {
	if t.at <= h.Now() {
		t.at = 0
	}
}

// Clear is Fired for the labs whose released digests depend on it; new nodes call Fired.
//
// It also forgets a deadline that is still to come. The next Set then asks for a second
// wake at that instant, which does nothing but is an event of the run. Such wakes would
// multiply, so from maxNeedless pending ones on Clear does as Fired does.
func (t *Timer) Clear(h *sim.Host) {
	if t.pending--; t.pending < maxNeedless {
		t.at = 0
	} else {
		t.Fired(h)
	}
}

// maxNeedless is more than the wakes that any preset of those labs has pending.
const maxNeedless = 100
