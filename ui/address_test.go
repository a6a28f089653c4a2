package ui

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/api"
)

func TestRunThatOutgrowsItsLink(t *testing.T) {
	b := newBrowser(t)
	run := b.m.run()
	run.Scripted, run.Script = true, []api.Action{{At: 1, Do: "send gossiper/0 write k " + strings.Repeat("a", 1<<20)}}
	m := b.m
	for _, frame := range []Msg{api.Opened{Lab: run.Lab, Run: run, Link: run.Link()}, api.Status{Link: run.Link(), Script: run.Script}} {
		var effects []Effect
		m, effects = Update(b.m, frame)
		for _, e := range effects {
			switch e.(type) {
			case PushURL, ReplaceURL:
				t.Errorf("%T: the address loses the last link that opens", frame)
			}
		}
	}
	if !slices.Equal(m.run().Script, run.Script) {
		t.Error("a change of seed or parameter would lose the script")
	}
}

func TestRunWithoutALinkIsNotOfferedBeside(t *testing.T) {
	m := newBrowser(t).m
	short := m.Status.Link
	for _, both := range []bool{false, true} {
		m, _ = Update(m, api.Status{Link: short + "&do=" + strings.Repeat("1s+heal;", 1001)})
		m.Both = both
		m, _ = Update(m, api.Status{Link: short})
		if m.Both || m.canShowBoth() || viewCompared(&m) != nil {
			t.Errorf("side by side %v: the run before is offered, though its link opens another", both)
		}
	}
}

// public/editor.js finds the lab and the code in the address by their spelling.
func TestAddressIsSpeltAsTheEngineDoes(t *testing.T) {
	const link = "own/echo?seed=1&v=4&do=0s+send+n+program+abc"
	spaced := strings.ReplaceAll(link, "+", "%20")
	for address, want := range map[string]string{
		link: "", link + "&t=2s": "",
		spaced: link, spaced + "&t=2s": link + "&t=2s", "O" + link[1:]: link, link + ").": link,
	} {
		m := New(English, Auto)
		m.Address = address
		_, effects := Update(m, api.Opened{Lab: "own/echo", Link: link})
		got := ""
		for _, e := range effects {
			if e, ok := e.(ReplaceURL); ok {
				got = e.Link
			}
		}
		if got != want {
			t.Errorf("%s is replaced by %q, expected %q", address, got, want)
		}
	}
}
