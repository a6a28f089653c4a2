package kafka

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// broker/1 has written #24 to #39 where broker/0 has #3 to #18, and then broker/0 leads again.
func TestASecondUncleanElectionBringsTheFirstLogBack(t *testing.T) {
	past := pressed(t, &Replicas, "unclean", lab.Action{At: 20318 * sim.Millisecond, Do: "crash broker/1"})
	if _, stays := checkNamed(past, "read-stays"); stays.Holds() || stays.Detail().En != "records read and then gone: 16 (#24 … #39)" {
		t.Errorf("read-stays holds: %v, and says %q; expected that #24 to #39 are gone", stays.Holds(), stays.Detail().En)
	}
	wantCause(t, past.WhyMessage(24), "broker/0 may lead though it is not in sync", "consumer/0 reads")
	wantCause(t, past.WhyMessage(3), "consumer/0 reads record #3", "does not have")
	story := inTheLogs(past, 24)
	if got, want := story[len(story)-1], "broker/0 leads partition 0 now, and does not have #24: its log has another record there"; got != want {
		t.Errorf("the story ends with %q, expected %q", got, want)
	}
}

func TestWhatIsReadAgainInThePlaceOfALostRecordIsNoCopy(t *testing.T) {
	for _, preset := range []string{"unclean", "power"} {
		past := pressed(t, &Replicas, preset, lab.Action{At: 21 * sim.Second, Do: "crash consumer/0"}, lab.Action{At: 22 * sim.Second, Do: "restart consumer/0"})
		if _, copies := checkNamed(past, "no-copies"); !copies.Holds() {
			t.Errorf("%s: %s; expected none", preset, copies.Detail().En)
		}
	}
}

func TestWhyARecordIsReadTwiceAndIsInTheLogOnce(t *testing.T) {
	past := pressed(t, &Replicas, "power", lab.Action{At: 5401 * sim.Millisecond, Do: "pause broker/2"})
	copies, _ := checkNamed(past, "no-copies")
	wantCause(t, past.WhyCheck(copies), "“Sync to disk” is switched off", "is the next record")
}

func TestWhichRunsMayReadInThePlaceOfLostRecords(t *testing.T) {
	upTo11 := Replicas // version 12 has changed other runs
	upTo11.Corrections = slices.DeleteFunc(slices.Clone(Replicas.Corrections), func(c lab.Correction) bool { return c.Version > 11 })
	for _, p := range Replicas.Presets {
		run := lab.Run{Lab: &upTo11, Version: 8, Settings: p.Settings, Script: p.Script}
		if !run.Repeats() {
			t.Errorf("%s: a notice is given", p.ID)
		}
		run.Script = append(slices.Clone(p.Script), lab.Action{At: 21 * sim.Second, Do: "crash broker/1"})
		if changed := p.ID == "unclean" || p.ID == "power"; run.Repeats() == changed {
			t.Errorf("%s with a further crash: a notice is given: %v", p.ID, !changed)
		}
	}
}
