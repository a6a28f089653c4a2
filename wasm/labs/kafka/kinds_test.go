package kafka

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A producer looks for the coordinator of its transactions as a consumer does for its group's, also where no group is.
func TestLegendHasWhatTransactionsSend(t *testing.T) {
	p, faults, err := lab.Open(lab.Run{Lab: &Idempotence, Seed: 1, Settings: lab.Settings("txn", "4")})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.World.Net.Journal.OnEvent = func(e *sim.Event) {
		if e.Kind == sim.KindSend && !slices.Contains(p.World.Kinds, uint8(e.Code)) {
			t.Errorf("%v: the legend lacks %s", e.At, clusterKinds[e.Code].ID)
		}
	}
	p.Advance(2*sim.Second, 1<<20)
}
