package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestKeptAmongBadMessages: what a consumer has put aside is not lost. What the queue
// throws away by itself is, in a run with bad messages as in any other.
func TestKeptAmongBadMessages(t *testing.T) {
	for _, c := range []struct {
		settings string
		want     string
	}{
		{"bad 4", "9 of 12 messages were worked on, 3 were thrown away"},
		{"bad 4 refusal requeue type quorum-4 work 50ms", "9 of 12 messages were worked on, 3 were thrown away"},
		{"bad 12 length 3", "the broker had confirmed #1 #2 #3 … and then threw them away, as the queue was full: 7 of 12 messages"},
		{"bad 12 ttl 1s", "the broker had confirmed"},
	} {
		settings := lab.Settings(strings.Fields("exchange default consumers 1 every 100ms work 900ms " + c.settings)...)
		p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Seed: 1, Scripted: true, Settings: settings})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		for _, result := range p.Checks() {
			if result.Check.Name == "kept" && !strings.HasPrefix(result.Detail.En, c.want) {
				t.Errorf("%s: %s, expected %s", c.settings, result.Detail.En, c.want)
			}
		}
	}
}
