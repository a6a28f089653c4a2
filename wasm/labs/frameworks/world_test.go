package frameworks

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// played is the lab's world at an instant.
func played(t *testing.T, until sim.Time, settings ...string) *lab.World {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: &Frameworks, Seed: 1, Settings: lab.Settings(settings...)})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(until, 1<<20) == sim.Budget {
	}
	return p.World
}

func TestACardCountsAllResults(t *testing.T) {
	const results = 2 // the row
	row := played(t, sim.Forever, "calls", "10").Card(0).Rows[results]
	if len(row.Cells) != 8 || row.More != 2 {
		t.Errorf("of 10 results the card shows %d, and counts %d before them; expected 8 and 2", len(row.Cells), row.More)
	}
}
