package kafka

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Brokers that are far apart come to serve programs outside, and go on doing so.
func TestDistantBrokersServe(t *testing.T) {
	for _, delay := range []sim.Time{300 * sim.Millisecond, sim.Second, 3 * sim.Second} {
		p, _, err := lab.Open(lab.Run{Lab: &Replicas, Seed: 1, Settings: lab.Settings("delay", delay.String(), "faults", "none", "records", "1")})
		if err != nil {
			t.Fatal(err)
		}
		w := p.World
		w.Outside([]string{"127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"})
		w.Net.Finished = nil
		for at := 40 * delay; at < 80*delay; at += delay {
			w.Net.Advance(at, 1<<30)
			for _, l := range w.Listeners {
				if !l.Serves() {
					t.Fatalf("with a delay of %v, %s does not serve at %v", delay, w.Net.Name(l.Node), at)
				}
			}
		}
	}
}
