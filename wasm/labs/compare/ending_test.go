package compare

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestMessageOutlastsItsSender(t *testing.T) {
	for sender, by := range map[string]string{"rabbitmq-producer/0": "1750ms", "activemq-producer/0": "1750ms", "zeromq-push/0": "3s", "kafka-producer/0": "9s"} {
		p, _, err := lab.Open(lab.Run{Lab: &Compare, Seed: 1, Settings: lab.Settings("settings", "fast", "messages", "10", "work", "10ms"),
			Script: []lab.Action{{At: 3260 * sim.Millisecond, Do: "slow " + sender + " " + by}, {At: 3400 * sim.Millisecond, Do: "crash " + sender}}})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		if kept := p.Checks()[0]; kept.State != lab.Held {
			t.Errorf("after the crash of %s: %s", sender, kept.Detail.En)
		}
	}
}
