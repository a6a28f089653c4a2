package session

import (
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/runs"
	"grapevine/wasm/labs"
)

// BenchmarkTrial plays what the search for a run in which a check fails plays most.
func BenchmarkTrial(b *testing.B) {
	for name, of := range map[string]api.Run{
		"replicas": {Lab: "queue/kafka-replicas", Seed: 1},
		"own":      {Lab: "own/broadcast", Seed: 1, Params: []api.Setting{{Name: "nodes", Value: "25"}, {Name: "program", Value: "answer"}}},
	} {
		b.Run(name, func(b *testing.B) { benchmarkTrial(b, of) })
	}
}

func benchmarkTrial(b *testing.B, of api.Run) {
	s := New(Config{Labs: labs.All, Send: func([]byte) {}, Clock: func() int64 { return 0 }})
	s.Command(api.Command{Verb: api.Open, Run: &of})
	run := runs.Of(s.play.Lab, Run(s.play))
	b.ResetTimer()
	steps := uint64(0)
	for i := range b.N {
		run.Seed = uint64(i) + 2
		trial := trial{run: run}
		for over := false; !over; {
			over, _ = trial.advance()
		}
		steps += trial.play.World.Net.Steps()
	}
	b.ReportMetric(float64(steps)/float64(b.N), "steps/run")
}
