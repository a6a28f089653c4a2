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

func TestGoingBackForgetsAwaitedRecords(t *testing.T) {
	run := lab.Run{Lab: &Compare, Seed: 1, Settings: lab.Settings("settings", "fast", "messages", "10", "work", "10ms"),
		Script: []lab.Action{{At: 3260 * sim.Millisecond, Do: "slow kafka-producer/0 9s"}, {At: 3400 * sim.Millisecond, Do: "crash kafka-producer/0"}}}
	played := func() *lab.Play {
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<30)
		return p
	}
	p := played()
	if err := p.SeekFrom(3 * sim.Second); err != nil {
		t.Fatal(err)
	}
	p.Advance(3*sim.Second, 1<<30)
	if err := p.Act("heal"); err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<30)
	run.Script, _ = p.Script()
	if want := played().Now(); p.Now() != want {
		t.Errorf("the run ends at %v, and its link at %v", p.Now(), want)
	}
}
