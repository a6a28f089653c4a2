package kafka

import (
	"strings"
	"testing"

	"grapevine/wasm/sim"
)

// broker/0 acknowledges records alone, and crashes before its followers have the last of them.
func TestALostRecordsStoryNamesWhatKeptItFromTheFollowers(t *testing.T) {
	const slow = "slow broker/0 to broker/1-2 500ms"
	const behind = slow + ": the brokers' copies fall behind"
	for _, c := range []struct{ meanwhile, replicas, want string }{
		{"heal producer/0 consumer/0", "3", behind},
		{"heal broker/0 broker/2", "3", behind},
		{"slow broker/1 broker/2 100ms", "3", behind},
		{"slow broker/0 broker/2 100ms", "2", behind}, // broker/2 has no replica
		{"heal broker/0", "3", ""},
	} {
		p := played(t, &Replicas, "5s "+slow+"; 5.2s "+c.meanwhile+"; 6s crash broker/0; 8s heal; 12s restart broker/0",
			"acks", "1", "every", "50ms", "records", "120", "partitions", "1", "replicas", c.replicas)
		past := p.Recall(p.Now())
		for !past.Advance(1 << 20) {
		}
		w, last := past.World(), 119
		for last > 0 && !strings.HasPrefix(w.Trace(last).Fate.En, "lost") {
			last--
		}
		if last == 0 {
			t.Fatalf("after %q no record is lost", c.meanwhile)
		}
		trace, said := w.Trace(last), ""
		w.Net.Journal.WalkOn(0, func(e *sim.Event) {
			if trace.Has(e) && e.Kind == sim.KindRule {
				said += trace.Words(e).En
			}
		})
		if said != c.want {
			t.Errorf("after %q the story of #%d says %q, expected %q", c.meanwhile, last, said, c.want)
		}
	}
}
