package zeromq

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A SUB has its own subscriptions, a PUB those of each peer.
func TestInspectCountsSubscriptions(t *testing.T) {
	var counts func(facts []lab.Fact) []string
	counts = func(facts []lab.Fact) (all []string) {
		for _, f := range facts {
			if f.Label.En == "subscriptions" {
				all = append(all, f.Value.En)
			}
			all = append(all, counts(f.Parts)...)
		}
		return all
	}
	const pub, sub = 0, 1
	for subscribe, want := range map[string]string{"all": "1", "nothing": "0"} {
		p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", "pub-sub", "subscribe", subscribe)})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Second, 1<<20)
		if got := counts(p.World.Inspect(sub)); !slices.Equal(got, []string{want}) {
			t.Errorf("subscribe=%s: the SUB has %v, want %s", subscribe, got, want)
		}
		if got := counts(p.World.Inspect(pub)); !slices.Equal(got, []string{want, want}) {
			t.Errorf("subscribe=%s: the PUB has %v, want %s for each SUB", subscribe, got, want)
		}
	}
}
