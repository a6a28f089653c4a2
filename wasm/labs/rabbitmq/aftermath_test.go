package rabbitmq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Each producer's card asks for fates at every click, so a crash must not have each search the queues.
func TestQueuesAreSearchedOnceAfterACrash(t *testing.T) {
	allocations := func(brokerDoes string) float64 {
		p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Scripted: true, Script: []lab.Action{{Do: "crash consumer"}, {At: 9 * sim.Second, Do: brokerDoes + " broker/0"}}})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<20)
		return testing.AllocsPerRun(3, func() { p.World.Trace(0) })
	}
	if crashed, unharmed := allocations("crash"), allocations("resume"); crashed > unharmed {
		t.Errorf("a fate takes %v allocations after a crash, and %v without", crashed, unharmed)
	}
}
