package kafka

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestEachSubscriberIsToldOnce: each has a caption that names it. The path through the queues counts
// them, and waits for the fifth moment as the first reading.
func TestEachSubscriberIsToldOnce(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &PubSub, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	moments := p.Moments()
	if len(moments) != 5 || !strings.Contains(moments[4].Text.En, "has worked on record #0") {
		t.Fatalf("the moments are %v", moments)
	}
	var named []string
	for _, m := range moments[1:4] {
		_, name, _ := strings.Cut(m.Text.En, "It is ")
		named = append(named, name)
	}
	if slices.Sort(named); !slices.Equal(named, []string{"consumer/0.", "consumer/1.", "consumer/2."}) {
		t.Errorf("the captions name %q", named)
	}
}
