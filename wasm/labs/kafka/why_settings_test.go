package kafka

import (
	"slices"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestWhyNamesTheSettingsThatMatter(t *testing.T) {
	for _, c := range []struct {
		lab                                   *lab.Lab
		preset, name, value, check, want, not string
	}{
		{&Replicas, "unclean", "acks", "1", "kept", "“Unclean election”", "“Acknowledgement”"},
		{&Replicas, "power", "acks", "1", "read-stays", "“Sync to disk”", "“Acknowledgement”"},
		{&Replicas, "leader-alone", "sync", "false", "kept", "“Acknowledgement”", "would not have saved"},
		{&Groups, "too-early", "loss", "30%", "once", "does not wait to hear", "“Commit”"},
		{&Disk, "solid", "delay", "2ms", "ten-times", "“Disk”", "“Delay”"},
		{&Disk, "full", "delay", "2ms", "ten-times", "“Delay”", "has to seek"},
		{&Disk, "power", "delay", "5ms", "ten-times", "“Delay”", "has to seek"},
		{&Disk, "solid", "cache", "256", "ten-times", "“Disk”", "“Page cache"},
	} {
		preset := c.lab.Presets[slices.IndexFunc(c.lab.Presets, func(p lab.Preset) bool { return p.ID == c.preset })]
		p, _, err := lab.Open(lab.Run{Lab: c.lab, Seed: 1, Settings: slices.Concat(preset.Settings, lab.Settings(c.name, c.value)), Script: preset.Script})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		past := p.Recall(p.Now())
		for !past.Advance(1 << 20) {
		}
		check, _ := checkNamed(past, c.check)
		wantCause(t, past.WhyCheck(check), c.want, c.not)
	}
}

func TestACutIsBlamedOnlyIfTheLogsDiskIdles(t *testing.T) {
	why := func(script string) lab.Causes {
		p := played(t, &Disk, script, "cache", "65536", "sync", "true")
		past := p.Recall(p.Now())
		for !past.Advance(1 << 20) {
		}
		check, _ := checkNamed(past, "ten-times")
		return past.WhyCheck(check)
	}
	wantCause(t, why("604ms cut producer/0"), "has to seek", "held up")
	wantCause(t, why("300ms cut producer/0"), "held up", "“Disk”")
}
