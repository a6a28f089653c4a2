package labs

import (
	"runtime"
	"slices"
	"strconv"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// amounts are the parameters that say how many programs there are, and how much each does.
var amounts = []string{"n", "clients", "consumers", "producers", "customers", "shops", "calls", "messages", "records", "orders", "ops", "keys"}

// sized is a lab's run with so many times as many of all as usual, or the most it takes.
func sized(l *lab.Lab, times int64) lab.Run {
	r := lab.Run{Lab: l, Seed: 1}
	for _, p := range l.Params {
		if p.Kind == lab.Int && slices.Contains(amounts, p.Name) {
			r.Settings = append(r.Settings, lab.Setting{Name: p.Name, Value: strconv.FormatInt(min(times*p.Default, p.Max), 10)})
		}
	}
	return r
}

// TestTenTimes: no lab does more, with ten times as many of all, than that explains.
func TestTenTimes(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes seconds")
	}
	for _, l := range All {
		p, _, err := lab.Open(sized(l, 10))
		if err != nil {
			t.Fatal(l.ID, err)
		}
		const most = 1_000_000
		for p.Advance(sim.Forever, 100_000) != sim.Finished {
			if p.World.Net.Journal.Total() > most {
				t.Errorf("%s: more than %d events, and it is only %v", l.ID, most, p.Now())
				break
			}
		}
	}
}

// BenchmarkSizes plays each lab at its usual size and at ten times that: processor time
// for each event, and what is in memory at the end.
func BenchmarkSizes(b *testing.B) {
	for _, l := range All {
		for _, times := range []int64{1, 10} {
			b.Run(l.ID+"/"+strconv.FormatInt(times, 10), func(b *testing.B) {
				var p *lab.Play
				events := uint64(0)
				for range b.N {
					p, _, _ = lab.Open(sized(l, times))
					for p.Advance(sim.Forever, 1<<20) != sim.Finished {
					}
					events += uint64(p.World.Net.Journal.Total())
				}
				b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(events), "ns/event")
				runtime.GC()
				var m runtime.MemStats
				runtime.ReadMemStats(&m)
				b.ReportMetric(float64(m.HeapAlloc)/1e6, "MB")
				runtime.KeepAlive(p)
			})
		}
	}
}
