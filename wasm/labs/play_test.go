package labs

import (
	"flag"
	"fmt"
	"runtime/debug"
	"slices"
	"sync"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Thousands of short runs leave much garbage and keep little: at its usual pace the
// collector would be at work all the time.
func TestMain(m *testing.M) {
	flag.Parse()
	if flag.Lookup("test.bench").Value.String() == "" { // benchmarks measure the usual pace
		debug.SetGCPercent(400)
		debug.SetMemoryLimit(1 << 30)
	}
	m.Run()
}

// mostNodes is the largest run that these tests play out.
const mostNodes = 20_000

// tooLongForShort says that -short is set, and that a run is crowded.
func tooLongForShort(run lab.Run) bool { return testing.Short() && isCrowded(run) }

// isCrowded says that a run has 10,000 nodes or connections, or more.
func isCrowded(run lab.Run) bool {
	return slices.ContainsFunc(run.Settings, func(s lab.Setting) bool { return s.Name == "n" && len(s.Value) >= 5 })
}

// eachLab tests all labs, as many at a time as there are processors.
func eachLab(t *testing.T, test func(t *testing.T, l *lab.Lab)) {
	for _, l := range All {
		t.Run(l.ID, func(t *testing.T) {
			t.Parallel()
			test(t, l)
		})
	}
}

// presets are those of a lab, and before them its own run.
func presets(l *lab.Lab) []lab.Preset { return append([]lab.Preset{{ID: "default"}}, l.Presets...) }

// runOf is a preset as the page opens it.
func runOf(l *lab.Lab, p lab.Preset) lab.Run {
	return lab.Run{Lab: l, Settings: p.Settings, Seed: max(p.Seed, 1), Script: p.Script, Scripted: p.Script != nil}
}

func open(t *testing.T, run lab.Run) *lab.Play {
	t.Helper()
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatalf("%s: %v %v", run.Lab.ID, err, faults)
	}
	return p
}

func play(t *testing.T, run lab.Run) *lab.Play {
	t.Helper()
	p := open(t, run)
	if p.World.Net.Nodes() <= mostNodes && !tooLongForShort(run) {
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
	}
	return p
}

// end is what a run came to.
type end struct {
	finished bool
	traced   bool           // its world has a Trace
	checks   []lab.Standing // of each Check only the name and the claim
}

var ends sync.Map

// endOf plays a run once, however many tests ask: those with 10,000 nodes take seconds.
func endOf(t *testing.T, run lab.Run) end {
	t.Helper()
	settings := map[string]string{}
	for _, s := range run.Settings {
		settings[s.Name] = s.Value
	}
	key := fmt.Sprintf("%#v", []any{run.Lab.ID, run.Version, settings, run.Seed, run.Script, run.Scripted})
	if known, ok := ends.Load(key); ok {
		return known.(end)
	}
	p := play(t, run)
	e := end{finished: p.Finished(), traced: p.World.Trace != nil}
	for _, s := range p.Checks() {
		s.Check = &lab.Check{Name: s.Check.Name, Claim: s.Check.Claim} // its functions would keep the world in memory
		e.checks = append(e.checks, s)
	}
	ends.Store(key, e)
	return e
}
