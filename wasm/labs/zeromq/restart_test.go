package zeromq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The run waits for a sender whose TCP has not tried again since its receivers came back.
func TestASenderFindsItsReceiversAgain(t *testing.T) {
	p, faults, err := lab.Open(lab.Run{Lab: Labs[0], Seed: 4, Script: []lab.Action{
		{At: 1900 * sim.Millisecond, Do: "crash pull/0"}, {At: 2164 * sim.Millisecond, Do: "restart pull/0"},
		{At: 2500 * sim.Millisecond, Do: "crash pull"}, {At: 3900 * sim.Millisecond, Do: "restart pull"}}})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(sim.Forever, 1<<20)
	for _, s := range p.Checks() {
		if s.Check.Name == "exits" && s.State != lab.Held {
			t.Errorf("at %v: %s", p.Now(), s.Detail.En)
		}
	}
}

// The run waits for a sender that has no queue yet, as its first connection is slow to come.
func TestASenderWaitsForItsFirstPeer(t *testing.T) {
	for _, pattern := range []string{"push-pull", "req-rep"} {
		p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", pattern, "immediate", "true", "delay", "400ms")})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<20)
		if sent := p.World.Metrics()[0]; sent.Value != 12 {
			t.Errorf("%s ends at %v, with %s %v of 12", pattern, p.Now(), sent.Name, sent.Value)
		}
	}
}
