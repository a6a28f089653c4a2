package kafka

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A producer with more records than it may have under way waits: none of them fails.
func TestAFullProducerWaits(t *testing.T) {
	run := lab.Run{Lab: &PTP, Version: 9, Seed: 1, Once: true, Settings: lab.Settings("producers", "1", "records", "5000", "every", "0s", "size", "7000")}
	if run.Repeats() {
		t.Error("older links get no notice")
	}
	p, _, err := lab.Open(run)
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Millisecond, 1000)
	got := map[string]float64{}
	for _, m := range p.World.Metrics() {
		got[m.Name] = m.Value
	}
	if want := float64(maxPendingBytes / 7000); got["sent"] != want || got["failed"] != 0 {
		t.Errorf("%v records sent and %v failed, expected %v and 0", got["sent"], got["failed"], want)
	}
}
