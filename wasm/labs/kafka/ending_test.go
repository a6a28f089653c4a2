package kafka

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestRecoveryJustBeforeTheLimit(t *testing.T) {
	run := lab.Run{Lab: &PTP, Seed: 1, Script: []lab.Action{{At: 8 * sim.Second, Do: "crash broker/0"}, {At: 141 * sim.Second, Do: "restart broker/0"}}}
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
	if run.Version = 12; run.Repeats() {
		t.Error("a link of version 12 gets no notice")
	}
}
