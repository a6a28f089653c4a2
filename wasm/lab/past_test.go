package lab

import (
	"slices"
	"testing"

	"grapevine/wasm/sim"
)

// Actions of one instant whose texts are equally long are told apart.
func TestPastTellsEachAction(t *testing.T) {
	var script []Action
	for _, do := range []string{"pause node/10", "cut node/1", "cut node/2", "cut node/3-10", "heal node/1"} {
		script = append(script, Action{At: sim.Millisecond, Do: do})
	}
	p, faults, err := Open(Run{Lab: &crowded, Settings: Settings("n", "12"), Seed: 1, Script: script, Scripted: true})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	past := advance(p, 2*sim.Millisecond).Recall(sim.Forever)
	for !past.Advance(1 << 20) {
	}
	var got []string
	past.World().Net.Journal.WalkOn(0, func(e *sim.Event) {
		if e.Kind == sim.KindRule {
			got = append(got, past.Told(e)[0].Text.En)
		}
	})
	want := []string{
		"the link between node/1 and all others is cut",
		"the link between node/2 and all others is cut",
		"the link between node/3-10 and all others is cut",
		"the script says “heal node/1”",
	}
	if !slices.Equal(got, want) {
		t.Errorf("the actions are told as\n%q, expected\n%q", got, want)
	}
}

func TestACutOfWhatIsCutIsNoCause(t *testing.T) {
	var script []Action
	for i, do := range []string{"cut node/1", "cut node/1", "cut node/1 node/2", "heal", "cut node/1", "cut node/1"} {
		script = append(script, Action{At: sim.Time(i + 1), Do: do})
	}
	p, faults, err := Open(Run{Lab: &crowded, Settings: Settings("n", "12"), Seed: 1, Script: script, Scripted: true})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	past := advance(p, sim.Millisecond).Recall(sim.Forever)
	for !past.Advance(1 << 20) {
	}
	var got []sim.Time
	for _, cause := range past.Between(1, 2, 0, past.Now()) {
		got = append(got, cause.At)
	}
	if want := []sim.Time{1, 5}; !slices.Equal(got, want) {
		t.Errorf("the causes are the cuts at %v, expected those at %v", got, want)
	}
}
