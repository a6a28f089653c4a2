package gossip

import (
	"math"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What checks and their causes tell is what has happened.

// ended plays a run to its end, and finds a check's place.
func ended(t *testing.T, run lab.Run, check string) (*lab.Play, int) {
	t.Helper()
	p, faults, err := lab.Open(run)
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(sim.Forever, 1<<22)
	return p, slices.IndexFunc(p.Checks(), func(s lab.Standing) bool { return s.Check.Name == check })
}

func TestChecksWithNothingToLookAt(t *testing.T) {
	for _, c := range []struct {
		lab                  *lab.Lab
		check, fault, detail string
	}{
		{&Exchange, "all-equal", "crash gossiper", noneRuns.En},
		{&AntiEntropy, "all-equal", "crash gossiper", noneRuns.En},
		{&Backup, "all-equal", "crash gossiper", noneRuns.En},
		{&Spread, "all", "crash gossiper", noneRuns.En},
		{&Rumor, "hears", "crash gossiper", noneRuns.En},
		{&Multicast, "all-hear", "crash source", "the source has sent no message"},
		{&Multicast, "all-hear", "crash member", "every member of the group has crashed, so none is counted"},
	} {
		p, at := ended(t, lab.Run{Lab: c.lab, Seed: 1, Script: []lab.Action{{Do: c.fault}}}, c.check)
		if detail := p.Checks()[at].Detail.En; detail != c.detail {
			t.Errorf("%s, %s: %s", c.lab.ID, c.fault, detail)
		}
	}
}

// A ring is slow, but sure, also when its links are slow.
func TestSlowLinksHaveTheTime(t *testing.T) {
	for _, settings := range [][]string{{"view", "neighbours", "peers", "2", "delay", "2s"}, {"view", "grid", "delay", "10s"}} {
		run := lab.Run{Lab: &Spread, Seed: 1, Settings: lab.Settings(settings...)}
		p, at := ended(t, run, "all")
		if s := p.Checks()[at]; s.State != lab.Held {
			t.Errorf("%v: %s", settings, s.Detail.En)
		}
		if run.Version = 1; run.Repeats() {
			t.Errorf("%v: a link of version 1 gets no notice", settings)
		}
	}
}

func TestWhyTellsThatTheTimeIsUp(t *testing.T) {
	p, at := ended(t, lab.Run{Lab: &Multicast, Seed: 1, Script: []lab.Action{{Do: "slow source member 60s"}}}, "all-hear")
	past := p.Recall(p.Now())
	past.Advance(1 << 22)
	clauses := past.WhyCheck(at).Clauses()
	if !slices.ContainsFunc(clauses, func(c lab.Clause) bool { return strings.Contains(c.Text.En, "time is up") }) {
		t.Errorf("%+v", clauses)
	}
}

// A visitor's message comes on top of the source's six, whenever it is ordered.
func TestOneMoreMessageIsOneMore(t *testing.T) {
	p := playOut(t, &Multicast, 1, []lab.Action{{At: 3 * sim.Second, Do: "send source/0 message"}})
	if got := figure(t, p, "messages"); got != 7*30 {
		t.Errorf("%v copies, expected those of 7 messages", got)
	}
}

// The bound is rounded up: by the formula, 64 nodes would have 30 rounds.
func TestClaimNamesItsBound(t *testing.T) {
	p, at := ended(t, lab.Run{Lab: &Spread, Seed: 1, Settings: lab.Settings("n", "64")}, "log")
	if s := p.Checks()[at]; !strings.Contains(s.Check.Claim.En, "within 33 rounds") || !strings.Contains(s.Detail.En, "at most 33") {
		t.Errorf("%s %s", s.Check.Claim.En, s.Detail.En)
	}
}

// With so much loss the last one hears in round 35, and no heal lifts that loss.
func TestHealingNothingExcusesNoRounds(t *testing.T) {
	heal := func(seconds sim.Time, places string) lab.Action {
		return lab.Action{At: seconds * sim.Second, Do: "heal" + places}
	}
	cut := lab.Action{Do: "cut gossiper/3"}
	for _, c := range []struct {
		script  []lab.Action
		rounds  string
		repeats bool
	}{
		{[]lab.Action{heal(30, "")}, "35", false},
		{[]lab.Action{heal(30, " gossiper/3")}, "35", false},
		{[]lab.Action{{Do: "restart gossiper/3"}, heal(30, "")}, "35", false},
		{[]lab.Action{cut, heal(1, "")}, "34", true},
		{[]lab.Action{cut, heal(1, " gossiper/4"), heal(2, " gossiper/3")}, "33", true},
		{[]lab.Action{heal(30, " gossiper/3"), cut, heal(1, "")}, "34", false},
		{[]lab.Action{cut, heal(1, " gossiper/3"), heal(30, " gossiper/3")}, "34", false},
	} {
		run := lab.Run{Lab: &Spread, Version: 2, Seed: 1, Settings: lab.Settings("fanout", "1", "loss", "80%"), Script: c.script}
		p, at := ended(t, run, "log")
		if s := p.Checks()[at]; s.Detail.En != "rounds: "+c.rounds+", at most 30 allowed" || run.Repeats() != c.repeats {
			t.Errorf("%v: %s; repeats: %v", c.script, s.Detail.En, run.Repeats())
		}
	}
}

func TestVersionThatWentWithItsWriter(t *testing.T) {
	write, crash := lab.Action{At: 8 * sim.Second, Do: "send gossiper/7 write"}, lab.Action{At: 8*sim.Second + 1, Do: "crash gossiper/7"}
	p := open(t, lab.Run{Lab: &Exchange, Seed: 1, Script: []lab.Action{write, crash}})
	for _, c := range []struct {
		at   sim.Time
		says string
	}{{write.At, "elsewhere there is version 2 by 7"}, {crash.At, "no running node has version 2 by 7"}} {
		p.Advance(c.at, 1<<20)
		facts := p.World.Inspect(2)
		if k1 := facts[len(facts)-1].Parts[0].Value.En; !strings.Contains(k1, c.says) {
			t.Errorf("at %v: %s", c.at, k1)
		}
	}
}

// What has waited for a paused node is read when it goes on, also if the run had ended before.
func TestRumorWaitsForWhoGoesOn(t *testing.T) {
	pause := lab.Action{At: 100 * sim.Millisecond, Do: "pause gossiper/3"}
	p := playOut(t, &Rumor, 1, []lab.Action{pause}, "k=4")
	if err := p.Act("resume gossiper/3"); err != nil {
		t.Fatal(err)
	}
	end(p)
	script, _ := p.Script()
	if link := playOut(t, &Rumor, 1, script, "k=4"); p.World.State(3) == 0 || p.Now() != link.Now() {
		t.Errorf("gossiper/3 is %s at the end, %v; the run's link ends at %v", Rumor.States[p.World.State(3)].ID, p.Now(), link.Now())
	}
}

func TestRumorsWithoutBackupWaitForWhoGoesOn(t *testing.T) {
	script := []lab.Action{writeOnly[0], {At: 600 * sim.Millisecond, Do: "pause gossiper/3"}, {At: 40 * sim.Second, Do: "resume gossiper/3"}}
	mustHold(t, playOut(t, &Backup, 1, script, "backup=0s", "k=6"), "after the pause")
	if (lab.Run{Lab: &Backup, Version: 2, Script: script, Settings: lab.Settings("backup", "0s")}).Repeats() {
		t.Error("a link of version 2 gets no notice")
	}
}

// A node that comes back with the value on its disk has not got it late.
func TestRestartIsNoDelay(t *testing.T) {
	script := []lab.Action{writeOnly[0], {At: 30 * sim.Second, Do: "crash gossiper/3"}, {At: 40 * sim.Second, Do: "restart gossiper/3"}}
	if got, want := figure(t, playOut(t, &Backup, 1, script), "t_last"), figure(t, playOut(t, &Backup, 1, writeOnly), "t_last"); got != want {
		t.Errorf("t_last is %v, and %v without the crash", got, want)
	}
}

// All nodes lack something then, and are equal all the same.
func TestVerdictTellsOfALostWrite(t *testing.T) {
	p := playOut(t, &Exchange, 1, []lab.Action{{At: 8 * sim.Second, Do: "send gossiper/7 write"}, {At: 8*sim.Second + 1, Do: "crash gossiper/7"}})
	if detail := p.Checks()[0].Detail.En; !strings.Contains(detail, "the last copy of k1, version 2 by 7") {
		t.Error(detail)
	}
}

// A node that comes back empty, long after all had agreed, has not been catching up all that time.
func TestCatchingUpCountsFromTheRestart(t *testing.T) {
	script := []lab.Action{{At: 20 * sim.Second, Do: "crash gossiper/3"}, {At: 30 * sim.Second, Do: "restart gossiper/3"}}
	p, _ := ended(t, lab.Run{Lab: &AntiEntropy, Seed: 1, Settings: lab.Settings("keys", "5", "updates", "0", "join", "0s"), Script: script}, "all-equal")
	if m := p.World.Metrics()[3]; m.Name != "t_last" || sim.Time(m.Value) != p.Now()-30*sim.Second {
		t.Errorf("%s is %v, and the run ends at %v", m.Name, sim.Time(m.Value), p.Now())
	}
}

// A newcomer that is paused when its time comes has not been catching up since the last write.
func TestCatchingUpCountsFromTheJoining(t *testing.T) {
	script := []lab.Action{{At: 8900 * sim.Millisecond, Do: "pause gossiper/11"}, {At: 9100 * sim.Millisecond, Do: "resume gossiper/11"}}
	p, _ := ended(t, lab.Run{Lab: &AntiEntropy, Seed: 1, Settings: lab.Settings("keys", "5"), Script: script}, "all-equal")
	if m := p.World.Metrics()[3]; m.Name != "t_last" || sim.Time(m.Value) != p.Now()-9*sim.Second {
		t.Errorf("%s is %v, and the run ends at %v", m.Name, sim.Time(m.Value), p.Now())
	}
}

// Only a lab that has cycles speaks of them.
func TestJitterHelpFitsTheLab(t *testing.T) {
	for _, l := range Labs {
		var cycles, told bool
		for _, p := range l.Params {
			cycles = cycles || p.Name == "clock"
			told = told || p.Name == "jitter" && strings.Contains(p.Help.En, "cycles")
		}
		if cycles != told {
			t.Errorf("%s has cycles: %v; the help of jitter speaks of them: %v", l.ID, cycles, told)
		}
	}
}

// Where no node is up to date, none has taken 0 s for it.
func TestNoCatchingUpHasNoTime(t *testing.T) {
	p, _ := ended(t, lab.Run{Lab: &AntiEntropy, Seed: 1, Settings: lab.Settings("mode", "pull", "join", "0s"),
		Script: []lab.Action{{Do: "cut gossiper/0-5 to gossiper/6-11"}}}, "all-equal")
	for _, name := range []string{"t_avg", "t_last", "rounds"} {
		if value := measured(t, p.World, name); !math.IsNaN(value) {
			t.Errorf("%s is %v", name, value)
		}
	}
}

// Where nobody has heard, nobody has heard after 0 s.
func TestNoHearingHasNoTime(t *testing.T) {
	for _, l := range []*lab.Lab{&Rumor, &Spread, &Faults, &Multicast} {
		p, _ := ended(t, lab.Run{Lab: l, Seed: 1, Settings: lab.Settings("loss", "100%", "n", "5")}, "")
		for _, name := range []string{"t_avg", "t_last", "rounds"} {
			if value := measured(t, p.World, name); !math.IsNaN(value) {
				t.Errorf("%s: %s is %v", l.ID, name, value)
			}
		}
	}
}

func TestHealingAndJoiningHaveCaptions(t *testing.T) {
	joins := "9s gossiper/11 joins with an empty store."
	for _, c := range []struct {
		run  lab.Run
		want []string
	}{
		{lab.Run{Lab: &Faults}, []string{"10s The network is whole again."}},
		{lab.Run{Lab: &Faults, Settings: lab.Settings("heal", "0s")}, nil},
		{lab.Run{Lab: &Faults, Script: []lab.Action{{Do: "slow gossiper 1s"}, {At: sim.Second, Do: "heal"}}}, nil},
		{lab.Run{Lab: &Faults, Script: []lab.Action{{Do: "cut gossiper/1-2"}, {At: sim.Second, Do: "heal gossiper/1"}}}, nil},
		{lab.Run{Lab: &Faults, Script: []lab.Action{{Do: "cut gossiper/1-2"}, {At: sim.Second, Do: "slow gossiper 1s"}}}, nil},
		{lab.Run{Lab: &AntiEntropy}, []string{joins}},
		{lab.Run{Lab: &AntiEntropy, Settings: lab.Settings("join", "0s")}, nil},
		{lab.Run{Lab: &AntiEntropy, Script: []lab.Action{{Do: "cut gossiper/3"}, {At: 5 * sim.Second, Do: "heal"}}}, []string{"5s The network is whole again.", joins}},
	} {
		c.run.Seed = 1
		p, _ := ended(t, c.run, "")
		var got []string
		for _, m := range p.Moments() {
			if strings.Contains(m.Text.En, "whole") || strings.Contains(m.Text.En, "joins") {
				got = append(got, m.At.String()+" "+m.Text.En)
			}
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s %v %v: %q, expected %q", c.run.Lab.ID, c.run.Settings, c.run.Script, got, c.want)
		}
	}
}

func TestDeletedValueOnADiskIsTold(t *testing.T) {
	script := scriptBackup(Backup.Defaults(), 1)[:3] // gossiper/0 does not come back
	p, at := ended(t, lab.Run{Lab: &Backup, Seed: 1, Script: script}, "stays-deleted")
	if s := p.Checks()[at]; s.State != lab.Held || !strings.HasSuffix(s.Detail.En, "on the disk of gossiper/0") {
		t.Errorf("%v: %s", s.State, s.Detail.En)
	}
}

// The only node that was behind writes: now all others are.
func TestWriterIsNotTheLastToBeUpToDate(t *testing.T) {
	write := lab.Action{At: 46 * sim.Second, Do: "send gossiper/0 write"}
	var told []sim.Time
	for _, m := range playOut(t, &Backup, 1, append(scriptBackup(Backup.Defaults(), 1), write)).Moments() {
		if m.At >= write.At && strings.HasSuffix(m.Text.En, "up to date.") {
			told = append(told, m.At)
		}
	}
	if len(told) != 1 || told[0] == write.At {
		t.Errorf("all are said to be up to date at %v, expected once, after %v", told, write.At)
	}
}

// Comparisons may have found those whom the rumour has missed, before it is dropped.
func TestRumourGetsNoCreditForComparisons(t *testing.T) {
	var told string
	for _, m := range playOut(t, &Backup, 1, writeOnly, "backup=1s").Moments() {
		told += m.Text.En
	}
	if !strings.Contains(told, "no rumour had come") || !strings.Contains(told, "drop the rumour: all running nodes are up to date") {
		t.Error(told)
	}
}

// The certificate cancels the new value at all nodes but its writer, which is down.
func TestNewValueOnADiskIsTold(t *testing.T) {
	cancels := Backup.Presets[slices.IndexFunc(Backup.Presets, func(p lab.Preset) bool { return p.ID == "cancels" })]
	script := append(slices.Clone(cancels.Script), lab.Action{At: 55 * sim.Second, Do: "crash gossiper/20"})
	p, at := ended(t, lab.Run{Lab: &Backup, Seed: 1, Settings: cancels.Settings, Script: script}, "newer-lives")
	if s := p.Checks()[at]; s.State != lab.Held || s.Detail.En != "no running node has the new value, but it is still on the disk of gossiper/20" {
		t.Errorf("%v: %s", s.State, s.Detail.En)
	}
}

// A dormant certificate goes nowhere until an old copy awakens it.
func TestWhyTellsOfTheAwakening(t *testing.T) {
	p, _ := ended(t, lab.Run{Lab: &Backup, Seed: 1}, "stays-deleted")
	past := p.Recall(sim.Forever)
	for !past.Advance(1 << 20) {
	}
	swept := past.Last(nil, lab.Noted(15, noteSwept))
	var told []string
	for _, c := range past.WhyEvent(swept).Clauses() {
		told = append(told, c.Text.En)
	}
	if all := strings.Join(told, "; "); !strings.Contains(all, "awakens its death certificate") || strings.Contains(all, "dormant") {
		t.Errorf("gossiper/15 learns of the deletion because %s", all)
	}
}

// Without feedback a node cannot know which of its contacts were useless.
func TestBlindNodesCountAllContacts(t *testing.T) {
	for memory, want := range map[string]string{"blind": "contacts", "feedback": "useless contacts"} {
		p, _ := ended(t, lab.Run{Lab: &Rumor, Seed: 1, Settings: lab.Settings("memory", memory)}, "hears")
		facts := p.World.Inspect(0)
		if last := facts[len(facts)-1]; last.Label.En != want || last.Value.En != "2 of 2" {
			t.Errorf("memory=%s: %s: %s", memory, last.Label.En, last.Value.En)
		}
	}
}
