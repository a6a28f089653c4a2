package ui

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// The verdict's "Why?" is answered in a panel, and the answer stays while it leads
// back in time, until the run is another.
func TestWhy(t *testing.T) {
	b := newBrowser(t)
	checks := []api.Check{{Name: "led", Kind: "always", State: "held"}, {Name: "kept", Kind: "finally", State: "failed", Detail: api.Text{En: "2 are lost"}}}
	b.status(api.Status{Now: 9_000_000, Finished: true, Checks: checks})
	b.press("click", Event{}, byText("Why?"))
	asked := api.Question{About: api.AboutCheck, Number: 1}
	if c := b.last(); c.Verb != api.Why || *c.Question != asked || b.m.Panel != Inspect {
		t.Fatalf("sent %+v, and the panel is %q", c, b.m.Panel)
	}
	b.send(api.Answer{Question: api.Question{About: api.AboutNode}, Subject: api.Text{En: "an earlier question"}})
	if b.m.Answer != nil {
		t.Error("the answer to another question is taken")
	}
	b.send(api.Answer{Question: asked, At: 9_000_000, Subject: api.Text{En: "2 are lost"},
		Clauses: []api.Clause{{At: 6_000_000, Text: api.Text{En: "broker/0 crashes"}}, {And: true, Text: api.Text{En: "nobody has a copy"}}}})
	if n := strings.Count(b.html(), `aria-label="Close"`); n != 1 {
		t.Errorf("%d buttons are called Close, expected the panel's alone", n)
	}
	b.press("click", Event{}, byText("6.000 s"))
	if c := b.last(); c.Verb != api.Seek || c.At != 6_000_000 {
		t.Errorf("a cause leads to %+v", c)
	}
	b.send(ShowPanel{Measures})
	checks[0].State, checks[1].State, checks[1].Detail = "open", "open", api.Text{}
	b.status(api.Status{Now: 6_000_000, Checks: checks})
	for _, want := range []string{"At 9.000 s: 2 are lost", "<b>because</b> broker/0 crashes", "<b>and</b> nobody has a copy", "Nothing has broken it so far.", "Why not yet?"} {
		if !strings.Contains(b.html(), want) {
			t.Errorf("back at the crash the page does not say %q", want)
		}
	}
	b.press("click", Event{}, byID("why-check1"))
	if c := b.last(); c.Question == nil {
		t.Error("at another instant the question is not asked anew")
	}
	b.act(6_000_001, "crash gossiper/1")
	if strings.Contains(b.html(), `class="because"`) {
		t.Error("the answer is still there in another run")
	}
}

// An action is taken back alone, and the run goes on from where it was.
func TestTakeBack(t *testing.T) {
	b := newBrowser(t)
	b.act(1_000_000, "crash gossiper/1")
	b.act(2_000_000, "cut gossiper/2")
	b.act(3_000_000, "restart gossiper/1")
	b.sent = nil
	b.send(TakeBack{1})
	want := []api.Action{{At: 1_000_000, Do: "crash gossiper/1"}, {At: 3_000_000, Do: "restart gossiper/1"}}
	if c := b.sent[0]; c.Verb != api.Open || c.At != 2_000_000 || !slices.Equal(c.Run.Script, want) {
		t.Errorf("sent %+v of %+v", c, c.Run)
	}
	all := slices.Insert(slices.Clone(want), 1, api.Action{At: 2_000_000, Do: "cut gossiper/2"})
	if at, ok := firstUndone(api.Run{}, all, api.Run{Script: want}); !ok || at != 2_000_000 {
		t.Errorf("Back, after an action in the past, leads to %d (%v)", at, ok)
	}
	if _, ok := firstUndone(api.Run{}, want, api.Run{Script: all}); ok {
		t.Error("a run with one action more counts as one with fewer")
	}
}

// A lesson's link leaves out the lab's own script, and takes none of it back.
func TestLinkToTheOpenLabPlaysItFromItsBeginning(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Now: 6_000_000, Link: defaultLink, Script: []api.Action{{At: 4_600_000, Do: "crash gossiper/0"}}})
	b.sent = nil
	b.send(AddressChanged{b.m.Opened.Lab})
	if c := b.sent[0]; c.Verb != api.Open || c.At != 0 {
		t.Errorf("sent %s at %d, expected the run from its beginning", c.Verb, c.At)
	}
}

func TestStoppedOddsStay(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Finished: true, Checks: []api.Check{{Name: "kept", State: "failed"}}})
	b.send(AskOdds{}, api.Odds{Rounds: 100, Chances: []api.Chance{{At: 1, Runs: 8, Failed: 2}}}, StopOdds{})
	if html := b.html(); !strings.Contains(html, "Stopped after 8 of 100 runs.") || !strings.Contains(html, "25 %") {
		t.Error("what was found until Stop is gone")
	}
}

// A run that was found opens at the step that breaks the rule, tells it, and has its causes beside it.
func TestFoundRunBringsItsCauses(t *testing.T) {
	const link = "gossip/rumor?seed=4&t=6s"
	why := &api.Answer{Question: api.Question{About: api.AboutCheck}, At: 9_000_000, Subject: api.Text{En: "2 are lost"},
		Clauses: []api.Clause{{At: 6_000_000, Text: api.Text{En: "the last copy is dropped"}}}}
	for address, brings := range map[string]bool{link: true, "gossip/rumor?seed=5&t=6s": false} {
		b := newBrowser(t)
		b.send(ShowPanel{Measures}, AskHunt{"kept"}, api.Hunt{Check: "kept", Over: true, Link: link, Why: why}, AddressChanged{address})
		b.status(api.Status{Now: 6_000_000, Checks: []api.Check{{Name: "kept", Kind: "finally", State: "open"}}})
		for _, want := range []string{"<strong>The last copy is dropped.</strong>", "At 9.000 s: 2 are lost"} {
			if strings.Contains(b.html(), want) != brings {
				t.Errorf("%s: that the page says %q is %v", address, want, !brings)
			}
		}
	}
}

func TestHuntPausesTheRun(t *testing.T) {
	for check, pauses := range map[string]bool{"kept": true, "": false} { // "" is Stop
		b := newBrowser(t)
		b.status(api.Status{Playing: true})
		m, effects := Update(b.m, AskHunt{check})
		told := slices.ContainsFunc(effects, func(e Effect) bool { return reflect.DeepEqual(e, command(api.Command{Verb: api.Pause})) })
		if told != pauses || m.Status.Playing == pauses {
			t.Errorf("a hunt for %q: the engine is told to pause: %v; the page plays: %v", check, told, m.Status.Playing)
		}
	}
}
