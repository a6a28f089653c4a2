package lab

import (
	"testing"

	"grapevine/wasm/sim"
)

// Who goes back and acts between two events of one microsecond is told of each of them once.
func TestMomentsAfterAForkWithinAnInstant(t *testing.T) {
	const at = 100 * sim.Millisecond
	p, _, _ := Open(Run{Lab: &crowded, Seed: 1, Script: []Action{{at, "crash node/1"}, {at, "crash node/2"}}})
	advance(p, 2*at)
	if err := p.SeekFrom(at - 1); err != nil {
		t.Fatal(err)
	}
	advance(p, at-1).Step()
	if err := p.Insert("heal"); err != nil {
		t.Fatal(err)
	}
	if got := advance(p, 2*at).Moments(); len(got) != 2 {
		t.Errorf("two nodes crash, and the moments are %v", got)
	}
}

// However many nodes crash at once, all are known, and so is what comes later.
func TestMomentsOfManyCrashes(t *testing.T) {
	const at = 100 * sim.Millisecond
	p, _, _ := Open(Run{Lab: &crowded, Seed: 1, Settings: Settings("n", "300"), Script: []Action{{at, "crash node/1-250"}, {2 * at, "crash node/0"}}})
	if got := advance(p, 2*at).Moments(); len(got) != 251 {
		t.Errorf("250 nodes crash and then one more, and there are %d moments", len(got))
	}
}
