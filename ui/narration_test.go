package ui

import (
	"slices"
	"testing"

	"grapevine/wasm/api"
)

// A search takes its time, and who cannot see the panel has to hear that it is over.
func TestScreenReadersHearWhatASearchHasFound(t *testing.T) {
	for _, c := range []struct {
		ask, soFar, end Msg
		want            string
	}{
		{AskHunt{"kept"}, api.Hunt{Check: "kept", Tried: 7}, api.Hunt{Check: "kept", Tried: 45, Over: true, Link: "gossip/rumor?seed=45"},
			"Found after 45 runs: open it"},
		{AskHunt{"kept"}, api.Hunt{Check: "kept", Tried: 7}, api.Hunt{Check: "kept", Tried: 90, Over: true},
			"None of 90 runs breaks it, with other seeds and with faults."},
		{AskOdds{}, api.Odds{Rounds: 5, Chances: []api.Chance{{Runs: 1}}}, api.Odds{Rounds: 5, Chances: []api.Chance{{Runs: 5, Failed: 3}}},
			say(English, wOddsLuck, 60)},
	} {
		b := newBrowser(t)
		if b.send(c.ask, c.soFar); b.m.Narration != "" {
			t.Errorf("while it searches, screen readers hear %q", b.m.Narration)
		}
		if b.send(c.end); b.m.Narration != c.want {
			t.Errorf("screen readers hear %q, expected %q", b.m.Narration, c.want)
		}
	}
}

func TestScreenReadersHearWhereAFoundRunOpens(t *testing.T) {
	const link, want = "gossip/rumor?seed=4&t=6s", "The last copy is dropped."
	why := &api.Answer{Question: api.Question{About: api.AboutCheck}, At: 9_000_000,
		Clauses: []api.Clause{{At: 6_000_000, Text: api.Text{En: "the last copy is dropped"}}}}
	b := newBrowser(t)
	b.send(AskHunt{"kept"}, api.Hunt{Check: "kept", Over: true, Link: link, Why: why}, AddressChanged{link})
	b.status(api.Status{Now: 6_000_000})
	if b.m.Narration != want {
		t.Errorf("screen readers hear %q, expected %q", b.m.Narration, want)
	}
}

// The verdict's buttons are answered far from where they stand.
func TestFocusGoesToThePanelThatAnswers(t *testing.T) {
	for _, ask := range []Msg{AskOdds{}, AskCompare{}} {
		b := newBrowser(t)
		b.m.Before = defaultLink
		if b.send(ask); !slices.Contains(b.other, Effect(Focus{"panel-title"})) {
			t.Errorf("%T leaves the focus behind", ask)
		}
	}
}
