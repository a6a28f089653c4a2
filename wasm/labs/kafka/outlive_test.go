package kafka

import (
	"fmt"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A group goes on when any one broker of several is gone for good: another one
// knows what it has committed, and takes its commits. Where Kafka's own topics
// have one replica, as in version 1, it does not outlive their broker.
func TestGroupsOutliveABroker(t *testing.T) {
	const crash = 6 * sim.Second
	commits := func(version, broker int) (after int) {
		p, faults, err := lab.Open(lab.Run{Lab: &Kafka, Version: version, Seed: 1, Scripted: true,
			Script: []lab.Action{{At: crash, Do: fmt.Sprintf("crash broker/%d", broker)}}})
		if err != nil || len(faults) > 0 {
			t.Fatal(err, faults)
		}
		p.World.Net.Journal.OnEvent = func(e *sim.Event) {
			// What was under way at the crash may still come.
			if e.Kind == sim.KindNote && e.Code == noteCommitted && e.At > crash+sim.Second {
				after++
			}
		}
		p.Advance(60*sim.Second, 1<<30)
		return after
	}
	for broker := range 3 {
		if n := commits(0, broker); n == 0 {
			t.Errorf("after a crash of broker/%d the group has committed nothing", broker)
		}
	}
	if n := commits(1, 0); n != 0 {
		t.Errorf("in version 1 the group has committed %d times without its coordinator", n)
	}
}

// A broker that is back and leads again has the follower that outlived it, though that one's
// last Fetch was never answered.
func TestFollowerOutlivesItsLeader(t *testing.T) {
	run := lab.Run{Lab: &Replicas, Version: 5, Seed: 1, Settings: lab.Settings("partitions", "1", "records", "60"), Scripted: true,
		Script: []lab.Action{{At: 6 * sim.Second, Do: "crash broker/0"}, {At: 12 * sim.Second, Do: "restart broker/0"}, {At: 18 * sim.Second, Do: "crash broker/1"}}}
	if run.Repeats() {
		t.Error("older links get no notice")
	}
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	refused := 0
	p.World.Net.Journal.OnEvent = func(e *sim.Event) {
		if e.Kind == sim.KindNote && e.Code == noteRefused {
			refused++
		}
	}
	p.Advance(60*sim.Second, 1<<30)
	if refused > 0 {
		t.Errorf("records were refused %d times, though two of three brokers were up", refused)
	}
}

// Only in two presets does a follower wait for a leader that has restarted since.
func TestWhichPresetsHadASwallowedFetch(t *testing.T) {
	for _, p := range Replicas.Presets {
		run := lab.Run{Lab: &Replicas, Version: 5, Settings: p.Settings, Script: p.Script}
		if changed := p.ID == "clean" || p.ID == "random"; run.Repeats() == changed {
			t.Errorf("%s: a notice is given: %v", p.ID, !changed)
		}
	}
}

// Of the presets, only random faults may crash a broker that has cut its log.
func TestWhichRunsCrashAfterATruncation(t *testing.T) {
	for _, p := range Replicas.Presets {
		run := lab.Run{Lab: &Replicas, Version: 6, Settings: p.Settings, Script: p.Script}
		if changed := p.ID == "random"; run.Repeats() == changed {
			t.Errorf("%s: a notice is given: %v", p.ID, !changed)
		}
	}
	deposed := []lab.Action{{At: 6 * sim.Second, Do: "cut broker/0"}, {At: 15 * sim.Second, Do: "heal"}, {At: 16 * sim.Second, Do: "crash broker/0"}}
	for _, l := range []*lab.Lab{&Kafka, &Replicas} {
		if (lab.Run{Lab: l, Version: 6, Script: deposed}).Repeats() {
			t.Errorf("%s: the crash of a deposed leader gets no notice", l.ID)
		}
	}
}

// Two controllers of three elect one of them, also where a button has slowed their disks down.
func TestSlowControllersOutliveTheirLeader(t *testing.T) {
	for _, who := range []string{"broker/1", "broker"} {
		run := lab.Run{Lab: &Replicas, Version: 11, Seed: 1, Scripted: true,
			Script: []lab.Action{{At: 5 * sim.Second, Do: "slow disk " + who + " 50x"}, {At: 8 * sim.Second, Do: "crash broker/0"}}}
		if run.Repeats() {
			t.Errorf("%s: older links get no notice", who)
		}
		p, faults, err := lab.Open(run)
		if err != nil || len(faults) > 0 {
			t.Fatal(err, faults)
		}
		p.Advance(60*sim.Second, 1<<30)
		if !p.World.Net.Finished() {
			t.Errorf("%s: records or partitions still wait after a minute", who)
		}
	}
}
