package ui

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// TestSlowOpeningIsTold: while a large run is set up, the picture is still that of the run before.
func TestSlowOpeningIsTold(t *testing.T) {
	b := newBrowser(t)
	b.mute = true
	told := func() bool { return strings.Contains(plainText(viewCaption(&b.m)...), "is being prepared") }
	for _, answer := range []Msg{fakeOpened(defaultRun("gossip/rumor")), api.Problem{}} {
		b.send(LuckDrawn{7})
		if !told() {
			t.Error("nothing says that the page waits")
		}
		if b.send(answer); told() {
			t.Errorf("after %T the page still waits", answer)
		}
	}
	if b.m, _ = Update(b.m, LuckDrawn{8}); told() {
		t.Error("it is said at once, and would flicker with each small run")
	}
}

func TestAChangeBuildsOnTheRunAskedFor(t *testing.T) {
	const lab = "gossip/rumor?"
	pull, preset := SetParam{"mode", "pull"}, AddressChanged{lab + "v=1&n=900&seed=5&do=2s%20heal"}
	earlier := Overtaken{fakeOpened(defaultRun("gossip/rumor"))}
	for name, c := range map[string]struct {
		msgs []Msg
		want string
	}{
		"defaults":                {[]Msg{Defaults{}, pull}, "mode=pull&seed=1"},
		"a preset":                {[]Msg{preset, pull}, "v=1&n=900&mode=pull&seed=5&do=2s%20heal"},
		"an earlier run opens":    {[]Msg{LuckDrawn{1}, preset, earlier, pull}, "v=1&n=900&mode=pull&seed=5&do=2s%20heal"},
		"an action taken back":    {[]Msg{TakeBack{0}, pull}, "v=1&n=20&mode=pull&seed=1&do="},
		"new luck, then defaults": {[]Msg{LuckDrawn{7}, Defaults{}}, "seed=7"},
		"a refused run":           {[]Msg{preset, api.Problem{}, pull}, "v=1&n=20&mode=pull&seed=1&do=1s%20heal"},
		"another lab":             {[]Msg{AddressChanged{"gossip/spread?n=9"}, pull}, "v=1&n=20&mode=pull&seed=1&do=1s%20heal"},
		"another version":         {[]Msg{AddressChanged{lab + "v=2&n=50"}, SetParam{"mode", "push"}}, "v=2&n=50&mode=push&seed=1"},
	} {
		b := newBrowser(t)
		b.send(AddressChanged{lab + "n=20&do=1s%20heal"})
		b.mute = true
		b.send(c.msgs...)
		if got, want := b.last().Run.Link(), plainLink(lab+c.want); got != want {
			t.Errorf("%s: asked for %s, expected %s", name, got, want)
		}
	}
}

func TestDefaultsEndWhatWasTyped(t *testing.T) {
	m, later := Update(newBrowser(t).m, TypeParam{"n", "20"})
	m, _ = Update(m, Defaults{})
	if _, effects := Update(m, later[0].(After).Msg); len(effects) > 0 {
		t.Errorf("the pause after the last key gave %v, expected nothing", effects)
	}
}

// TestOvertakenRunLeavesTheHistoryAlone: Back is pressed faster than runs open.
func TestOvertakenRunLeavesTheHistoryAlone(t *testing.T) {
	b := newBrowser(t)
	b.send(LuckDrawn{2}, LuckDrawn{3})
	passed := b.m.Opened
	b.send(LuckDrawn{4})
	b.mute = true
	b.back()
	b.back()
	want := slices.Clone(b.history)
	b.send(Overtaken{passed})
	b.status(api.Status{})
	if !slices.Equal(b.history, want) {
		t.Errorf("the history is %v, expected %v", b.history, want)
	}
	if b.send(AddressChanged{passed.Link}); b.last().Run.Seed != 3 {
		t.Errorf("Forward leads to seed %d, expected 3", b.last().Run.Seed)
	}
}
