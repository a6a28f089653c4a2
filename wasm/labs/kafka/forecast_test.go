package kafka

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

const slowThenCrash = "3.6s slow producer to broker 20s; 4.7s crash producer"

func TestASlowRecordOutlivesItsProducer(t *testing.T) {
	p := played(t, &Replicas, slowThenCrash, "acks", "0", "records", "6")
	if lost := measure(p, "lost").Value; lost != 0 {
		t.Errorf("the run ends at %v with %v records lost", p.Now(), lost)
	}
}

func TestASlowCopyOutlivesItsProducer(t *testing.T) {
	p := played(t, &Idempotence, "1.5s cut broker to producer; 3.3s heal; 3.8s slow producer to broker 20s; 4.1s crash producer", "idempotent", "false", "records", "6")
	if measure(p, "copies").Value == 0 {
		t.Errorf("the run ends at %v, before the copy has come", p.Now())
	}
}

// The group owes its commits, but its consumer never gets through again.
func TestARunDoesNotWaitInVain(t *testing.T) {
	p := played(t, &PTP, "5s slow consumer 9s", "records", "2", "consumers", "1", "commit", "never")
	if p.Now() > 15*sim.Second {
		t.Errorf("the run ends at %v", p.Now())
	}
}

// A visitor acts while the run waits. It then ends as its link does.
func TestAnActionOutdatesTheForecast(t *testing.T) {
	play := func(script string) *lab.Play { return played(t, &Replicas, script, "acks", "0", "records", "6") }
	p := play(slowThenCrash)
	if err := p.SeekFrom(0); err != nil {
		t.Fatal(err)
	}
	for i, do := range []string{"crash broker", "restart broker"} {
		p.Advance(sim.Time(13+i)*sim.Second-1, 1<<20)
		if err := p.Act(do); err != nil {
			t.Fatal(err)
		}
	}
	p.Advance(sim.Forever, 1<<20)
	link := play(slowThenCrash + "; 13s crash broker; 14s restart broker")
	if p.World.Net.Journal.Digest() != link.World.Net.Journal.Digest() {
		t.Errorf("the run ends at %v, its link at %v", p.Now(), link.Now())
	}
}

// The odds play a run on with other luck. Its repeat then comes at another time.
func TestOtherLuckOutdatesTheForecast(t *testing.T) {
	p := played(t, &PTP, "4.6s crash consumer/0", "consumers", "3", "records", "2", "every", "100ms", "commit", "never", "delay", "100ms", "jitter", "200ms", "loss", "10%")
	for luck := range uint64(4) {
		if err := p.SeekFrom(0); err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Time(14+luck%2)*sim.Second, 1<<20) // before the forecast, or after it
		p.World.Net.ChangeLuck(luck + 1)
		p.Advance(sim.Forever, 1<<20)
		if once := p.Checks()[0]; once.State != lab.Failed {
			t.Errorf("luck %d: the run ends at %v, before its repeat", luck+1, p.Now())
		}
	}
}
