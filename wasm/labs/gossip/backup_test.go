package gossip

import (
	"fmt"
	"math"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestBackup(t *testing.T) {
	p := journalAll(t, &Backup)
	t.Log(describe(p))
	mustHold(t, p, "by default")
	probes(t, p)
	presets(t, &Backup)
	seeking(t, &Backup)
	seeking(t, &Backup, "again=true", "loss=30%")
}

// TestBackupKinds: the legend shows what flies.
func TestBackupKinds(t *testing.T) {
	for _, backup := range []string{"0s", "6s"} {
		p := playOut(t, &Backup, 1, writeOnly, "backup="+backup)
		if p.World.Net.Journal.Count(sim.KindSend) == 0 || (len(p.World.Kinds) == 2) != (backup == "0s") {
			t.Error(backup, p.World.Kinds)
		}
	}
}

// TestBackupOrders: what a visitor can type at a node, and what not.
func TestBackupOrders(t *testing.T) {
	p := open(t, lab.Run{Lab: &Backup})
	for _, bad := range []string{"read", "write a b", "delete k1", "delete k1 k2"} {
		if _, err := p.World.Net.ParseAction(1, "send gossiper/1 "+bad); err == nil {
			t.Errorf("%q was accepted", bad)
		}
	}
	if _, _, err := lab.Open(lab.Run{Lab: &Backup, Settings: lab.Settings("n", "3", "keepers", "4")}); err == nil {
		t.Error("four of three nodes keep certificates")
	}
}

// TestNobodyIsMissed: rumours alone leave the share s = e^-m that theory expects of
// m rumours sent for each node (section 1.4); with anti-entropy behind them nobody is
// left, for each k.
func TestNobodyIsMissed(t *testing.T) {
	if testing.Short() {
		t.Skip("its mean takes many runs")
	}
	for k := 1; k <= 3; k++ {
		var left, expected []float64
		for seed := range uint64(40) {
			alone := playOut(t, &Backup, seed, writeOnly, "n=500", "backup=0s", fmt.Sprint("k=", k))
			left = append(left, figure(t, alone, "residue"))
			expected = append(expected, math.Exp(-figure(t, alone, "rumors")))
			if seed < 10 {
				both := playOut(t, &Backup, seed, writeOnly, "n=500", fmt.Sprint("k=", k))
				if figure(t, both, "residue") != 0 || both.Now() >= both.World.End {
					t.Errorf("k=%d, seed %d: %s", k, seed, describe(both))
				}
			}
		}
		got, want := measure(left), measure(expected)
		t.Logf("k=%d: rumours alone miss %.4f, theory %.4f; with anti-entropy nobody", k, got.mean, want.mean)
		if math.Abs(got.mean-want.mean) > 0.1*want.mean+4*got.err {
			t.Errorf("k=%d: %.4f are missed, e^-m is %.4f", k, got.mean, want.mean)
		}
	}
}

// TestDeletedStaysDeleted is the claim of section 2 over many seeds: with dormant
// certificates an old copy is deleted again, without them it comes back everywhere.
func TestDeletedStaysDeleted(t *testing.T) {
	const seeds = 100
	kept, lost, took := 0, 0, 0.0
	for seed := range uint64(seeds) {
		p := playOut(t, &Backup, seed, nil)
		mustHold(t, p, fmt.Sprint("seed ", seed))
		if standing(t, p, "stays-deleted") == lab.Held {
			kept++
		}
		took += figure(t, p, "returned") / seeds
		if standing(t, playOut(t, &Backup, seed, nil, "keepers=0"), "stays-deleted") == lab.Failed {
			lost++
		}
	}
	t.Logf("of %d old copies, %d are deleted again with two retention sites (after %.1f nodes have taken them), %d come back for good without", seeds, kept, took, lost)
	if kept != seeds || lost != seeds {
		t.Error("expected all")
	}
}

// TestRetention: all have a certificate until tau 1, only the retention sites until
// tau 2 more, and then nobody: n tau1 + r tau2 in all (section 2.1).
func TestRetention(t *testing.T) {
	for _, keepers := range []int{0, 1, 3, 16} {
		p := open(t, lab.Run{Lab: &Backup, Scripted: true, Settings: lab.Settings("keepers", fmt.Sprint(keepers), "tau1", "20s", "tau2", "40s"),
			Script: []lab.Action{{At: sim.Second, Do: "send gossiper/5 delete"}, {At: 70 * sim.Second, Do: "send gossiper/5 write"}}})
		for _, c := range []struct {
			at   sim.Time
			have int64
		}{{20 * sim.Second, 24}, {23 * sim.Second, int64(keepers)}, {60 * sim.Second, int64(keepers)}, {63 * sim.Second, 0}} {
			p.Advance(c.at, 1<<30)
			if got := p.World.Curves[2].Measure(); got != c.have {
				t.Errorf("%d retention sites: at %v there are %d certificates, expected %d", keepers, c.at, got, c.have)
			}
		}
	}
}

// TestRumourAgain is the choice of section 1.5. Half have missed the rumour. If what
// anti-entropy finds is a rumour again, all have it sooner, for a few messages more.
func TestRumourAgain(t *testing.T) {
	var last, sent [2][]float64
	for seed := range uint64(100) {
		for i, again := range []string{"again=false", "again=true"} {
			p := playOut(t, &Backup, seed, halfCut, again)
			mustHold(t, p, again)
			last[i] = append(last[i], figure(t, p, "t_last")/1e6)
			sent[i] = append(sent[i], figure(t, p, "traffic"))
		}
	}
	t.Logf("the last has it after %.1f s, with a rumour again after %.1f s; sent for each node: %.2f and %.2f",
		measure(last[0]).mean, measure(last[1]).mean, measure(sent[0]).mean, measure(sent[1]).mean)
	if measure(last[0]).mean < measure(last[1]).mean || measure(sent[0]).mean > measure(sent[1]).mean {
		t.Error("expected sooner, for more")
	}
}

// TestActivationTime: over many seeds, an awakened certificate without a time of its own
// cancels what was written since, and with one it never does (section 2.2).
func TestActivationTime(t *testing.T) {
	script := presetScript(&Backup, "cancels")
	cancelled := 0
	for seed := range uint64(100) {
		mustHold(t, playOut(t, &Backup, seed, script, "keepers=4"), fmt.Sprint("seed ", seed))
		if standing(t, playOut(t, &Backup, seed, script, "keepers=4", "activation=false"), "newer-lives") == lab.Failed {
			cancelled++
		}
	}
	t.Logf("without an activation time, %d of 100 later writes are cancelled; with it none", cancelled)
	if cancelled < 70 {
		t.Error("expected most")
	}
}

func presetScript(l *lab.Lab, id string) []lab.Action {
	for _, p := range l.Presets {
		if p.ID == id {
			return p.Script
		}
	}
	return nil
}

// Of orders in one microsecond the highest writer's counts, not the one that was given last.
func TestBackupOrdersAtOnce(t *testing.T) {
	for _, orders := range [][]string{
		{"send gossiper write"}, // gossiper/0 is in its second life, and so the highest
		{"send gossiper/9 delete", "send gossiper/3 write"},
		{"send gossiper/9 write", "send gossiper/3 delete"},
	} {
		script := scriptBackup(Backup.Defaults(), 1)
		for _, do := range orders {
			script = append(script, lab.Action{At: 70 * sim.Second, Do: do})
		}
		mustHold(t, playOut(t, &Backup, 1, script), fmt.Sprint(orders))
		if (lab.Run{Lab: &Backup, Version: 1, Script: script}).Repeats() {
			t.Errorf("%v: a link of version 1 gets no notice", orders)
		}
	}
	if !(lab.Run{Lab: &Backup, Version: 1, Script: presetScript(&Backup, "cancels")}).Repeats() {
		t.Error("a link of version 1 with one order at a time gets a notice")
	}
}

// All nodes agree for a while, but a packet that is late changes what one of them has.
func TestBackupWaitsForLateValues(t *testing.T) {
	const s = sim.Second
	write, erase := lab.Action{At: s, Do: "send gossiper/0 write"}, lab.Action{At: 5 * s, Do: "send gossiper/0 delete"}
	for name, p := range map[string]*lab.Play{
		"a slow link": playOut(t, &Backup, 1, []lab.Action{write, erase}, "certificates=false", "delay=10s"),
		"a pause": playOut(t, &Backup, 1, []lab.Action{{Do: "pause gossiper/1"}, write, erase, {At: 40 * s, Do: "resume gossiper/1"}},
			"n=2", "certificates=false"),
	} {
		if standing(t, p, "stays-deleted") == lab.Held {
			t.Errorf("%s: the run ends at %v, before the deleted value is back", name, p.Now())
		}
	}
}
