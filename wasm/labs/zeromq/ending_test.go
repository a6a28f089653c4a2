package zeromq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestMessageOutlastsItsSender(t *testing.T) {
	for _, c := range []struct{ pattern, sender, to string }{{"push-pull", "push", "pull"}, {"proxy", "pub", "proxy"}, {"proxy", "proxy", "sub"}, {"router-dealer", "router", "dealer"}} {
		p, faults, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", c.pattern, "messages", "2", "work", "1s"),
			Script: []lab.Action{{At: 600 * sim.Millisecond, Do: "slow " + c.sender + " to " + c.to + " 9s"}, {At: 800 * sim.Millisecond, Do: "crash " + c.sender}}})
		if err != nil || len(faults) > 0 {
			t.Fatal(err, faults)
		}
		p.Advance(sim.Forever, 1<<20)
		if read := p.Checks()[0]; read.State != lab.Held {
			t.Errorf("%v: %s", c, read.Detail.En)
		}
	}
}

// Each of these messages takes three round trips.
func TestRunHasTimeForLargeMessages(t *testing.T) {
	run := lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("size", "100000", "delay", "5s", "receivers", "1")}
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(sim.Forever, 1<<20)
	for _, s := range p.Checks() {
		if s.State != lab.Held {
			t.Errorf("%s does not hold at %v", s.Check.Name, p.Now())
		}
	}
	if run.Version = 7; run.Repeats() {
		t.Error("a link of version 7 gets no notice")
	}
}

func TestRecoveryJustBeforeTheLimit(t *testing.T) {
	run := lab.Run{Lab: &ZeroMQ, Seed: 1, Script: []lab.Action{{At: 2 * sim.Second, Do: "pause push"}, {At: 46 * sim.Second, Do: "resume push"}}}
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(sim.Forever, 1<<20)
	for _, s := range p.Checks() {
		if s.State != lab.Held {
			t.Errorf("%s does not hold at %v", s.Check.Name, p.Now())
		}
	}
	if run.Version = 8; run.Repeats() {
		t.Error("a link of version 8 gets no notice")
	}
}
