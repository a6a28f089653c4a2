package city

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestRecoveryJustBeforeTheLimit(t *testing.T) {
	run := lab.Run{Lab: &Shop, Seed: 1, Script: []lab.Action{{At: 3 * sim.Second, Do: "pause warehouse"}, {At: 93 * sim.Second, Do: "resume warehouse"}}}
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(sim.Forever, 1<<20)
	for _, s := range p.Checks() {
		if s.State != lab.Held {
			t.Errorf("%s does not hold at %v", s.Check.Name, p.Now())
		}
	}
	if run.Version = 11; run.Repeats() {
		t.Error("a link of version 11 gets no notice")
	}
}
