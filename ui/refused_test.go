package ui

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// refuse answers what msg asks for as the lock in public/guest.js does: it says why, and shows the run again.
func (b *browser) refuse(msg Msg) {
	opened, status := b.m.Opened, b.m.Status
	b.m, _ = Update(b.m, msg)
	b.send(api.Problem{Text: api.Text{En: "This run is locked."}}, opened, status)
}

func TestRefusedRunBringsNoCauses(t *testing.T) {
	const link = "gossip/rumor?seed=4&t=6s"
	why := &api.Answer{Question: api.Question{About: api.AboutCheck}, Subject: api.Text{En: "2 are lost"}}
	b := newBrowser(t)
	b.status(api.Status{Checks: []api.Check{{Name: "kept", Kind: "finally", State: "held"}}})
	b.send(ShowPanel{Measures}, AskHunt{"kept"}, api.Hunt{Check: "kept", Tried: 4, Over: true, Link: link, Why: why})
	if b.refuse(AddressChanged{link}); strings.Contains(b.html(), why.Subject.En) {
		t.Error("the run that stays is explained by the failure of the one that was found")
	}
}

func TestRefusedActionIsNotNarrated(t *testing.T) {
	b := newBrowser(t)
	b.m.Node = 1
	if b.refuse(Act{"crash {a}"}); strings.Contains(b.m.Narration, "crash") {
		t.Errorf("screen readers hear %q", b.m.Narration)
	}
}
