package kafka

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A leader that is cut off goes on acknowledging records when another has taken its place. The
// other has records of its own at their offsets.
func TestWhatADeposedLeaderWritesIsLost(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Replicas, Seed: 1, Settings: lab.Settings("acks", "1", "partitions", "1"), Script: []lab.Action{
		{At: 6 * sim.Second, Do: "cut broker/0 broker/1-2"}, {At: 12 * sim.Second, Do: "heal"}}})
	if err != nil {
		t.Fatal(err)
	}
	const number = 21 // sent at 10.9 s, and broker/1 leads from 9.7 s on
	p.Advance(10*sim.Second, 1<<20)
	p.World.Trace(0) // as the page does, it looks before the end
	p.Advance(sim.Forever, 1<<20)
	trace := p.World.Trace(number)
	if !strings.HasPrefix(trace.Fate.En, "lost") {
		t.Errorf("its fate is %q, expected that it is lost", trace.Fate.En)
	}
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	trace = past.World().Trace(number)
	var story []string
	past.World().Net.Journal.WalkOn(0, func(e *sim.Event) {
		if trace.Has(e) && e.Kind == sim.KindNote {
			story = append(story, p.World.Net.Name(e.Node)+" "+trace.Words(e).En)
		}
	})
	want := []string{"broker/0 has #21 in its log of partition 0 now", "broker/0 cuts #21 off its log of partition 0: the leader does not have it"}
	if !slices.Equal(story, want) {
		t.Errorf("its story is %q, expected %q", story, want)
	}
}
