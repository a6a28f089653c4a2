package zeromq

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A crash takes what a program has yet to work on: not a question that has its answer, nor
// a message whose packet came once more.
func TestStoryBlamesACrashOnlyForWhatItTook(t *testing.T) {
	for _, c := range []struct {
		settings []lab.Setting
		crash    lab.Action
		gone     []int
	}{
		{lab.Settings("pattern", "req-rep", "receivers", "1"), lab.Action{At: 2 * sim.Second, Do: "crash req/0"}, nil},
		{lab.Settings("duplicate", "30%", "reorder", "30%", "work", "10ms"), lab.Action{At: 2900 * sim.Millisecond, Do: "crash pull/0"}, nil},
		{nil, lab.Action{At: 1100 * sim.Millisecond, Do: "crash pull/0"}, []int{2}},
	} {
		p, faults, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: c.settings, Script: []lab.Action{c.crash}, Scripted: true})
		if err != nil || len(faults) > 0 {
			t.Fatal(err, faults)
		}
		journal := &p.World.Net.Journal
		journal.Keep(sim.All)
		p.Advance(sim.Forever, 1<<20)
		var gone []int
		for number := 0; p.World.Trace(number).Tell != nil; number++ {
			tell := p.World.Trace(number).Tell
			journal.WalkOn(0, func(e *sim.Event) {
				if strings.Contains(tell(e).En, "gone with its memory") {
					gone = append(gone, number)
				}
			})
		}
		if !slices.Equal(gone, c.gone) {
			t.Errorf("%v, %s: gone are %v, want %v", c.settings, c.crash.Do, gone, c.gone)
		}
	}
}
