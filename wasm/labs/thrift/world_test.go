package thrift

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestTheOthersWorkOn: whichever server crashes, the run lasts until the other has done its oneway call.
func TestTheOthersWorkOn(t *testing.T) {
	for _, do := range []string{"crash server/0", "crash server/1"} {
		p, _, err := lab.Open(lab.Run{Lab: &Thrift, Seed: 1, Scripted: true, Script: []lab.Action{{At: 300 * sim.Millisecond, Do: do}},
			Settings: lab.Settings("function", "rate", "calls", "1", "work", "2s", "clients", "2", "servers", "2")})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		if end := p.World.Net.Now(); end < 2*sim.Second || end > 3*sim.Second {
			t.Errorf("%s: the run ends at %v, expected just after 2 s of work", do, end)
		}
	}
}
