package ui

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// The verdict names a message: its number leads to its story, and each event there to
// its instant.
func TestStory(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Now: 9_000_000, Finished: true, Checks: []api.Check{{Name: "kept", State: "failed", Claim: api.Text{En: "Records stay."}, Detail: api.Text{En: "2 are lost, the first is #32"}}}})
	b.send(Trace{32})
	if last := b.sent[len(b.sent)-1]; last.Verb != api.Trace || last.Message != 32 || b.m.Panel != Inspect {
		t.Fatalf("sent %+v", last)
	}
	event := func(at int64, text string) api.EventReport {
		return api.EventReport{ID: uint64(at), At: at, Node: "broker/0", Kind: "note", Text: api.Text{En: text}}
	}
	b.send(api.Inspection{Message: &api.MessageReport{Number: 32, Fate: api.Text{En: "lost"}, Events: []api.EventReport{event(5_000_000, "appends it"), event(6_000_000, "cuts it off")}}})
	for _, want := range []string{"What became of #32", `<span class="fate">lost</span>`, "appends it", "cuts it off"} {
		if !strings.Contains(b.html(), want) {
			t.Errorf("the story does not say %q", want)
		}
	}
	b.send(Visit{5_000_000})
	if last := b.sent[len(b.sent)-1]; last.Verb != api.Seek || last.At != 5_000_000 {
		t.Errorf("sent %+v", last)
	}
	b.send(api.Moments{Moments: []api.Moment{{At: 4_900_000, Text: api.Text{En: "Something else."}}}})
	b.status(api.Status{Now: 5_000_000})
	if !strings.Contains(b.html(), "<strong>broker/0 appends it.") {
		t.Error("at a step of the story the page speaks of something else")
	}
	if strings.Count(b.html(), `class="ahead"`) != 1 || !strings.Contains(b.html(), "Still to come:</li>") {
		t.Error("what lies ahead is not told apart")
	}
	b.send(api.Inspection{Message: &api.MessageReport{Number: 32, Since: 4_000_000}})
	if !strings.Contains(b.html(), "room back to 4.000 s") || strings.Contains(b.html(), "nobody speaks of") {
		t.Error("a story that the journal has forgotten counts as one that never was")
	}
	b.lacks("The story goes on")
	b.send(api.Inspection{Message: &api.MessageReport{Number: 32, More: true, Events: []api.EventReport{event(1, "gets it"), event(2, "gives it back")}}})
	b.shows("The story goes on: only its first 2 events are shown.")
	b.send(TypeNode{" #7 "}, PickText{})
	if b.m.Message != 7 || b.m.NodeLost {
		t.Error("a message cannot be asked for by its number")
	}
	b.send(Escape{})
	if b.m.Message != -1 {
		t.Error("Escape does not let it go")
	}
}

// The stage shows by whom a message came to the picked node, and no more when another is picked.
func TestWayOfAMessage(t *testing.T) {
	b := newBrowser(t)
	b.send(Picked{"node", 3}, Trace{1})
	b.send(api.Inspection{Message: &api.MessageReport{Number: 1, Node: "gossiper/3", Way: []int{0, 7, 3}}})
	if last := b.other[len(b.other)-1]; last != Effect(SelectOnStage{3, -1, 0, 1, "0 7 3"}) {
		t.Errorf("the stage was told %+v", last)
	}
	b.send(Picked{"node", 4})
	if last := b.other[len(b.other)-1]; last != Effect(SelectOnStage{4, -1, 0, 1, ""}) {
		t.Errorf("after another node was picked the stage was told %+v", last)
	}
}

func TestOddsAreTold(t *testing.T) {
	b := newBrowser(t)
	measured := []api.Metric{{Name: "sent", Value: 3}}
	b.status(api.Status{Metrics: measured})
	b.send(Presented{}, AskOdds{}, api.Moments{Moments: []api.Moment{{At: 6, Text: api.Text{En: "broker/0 crashes."}}}})
	b.send(api.Odds{Rounds: 5, Chances: []api.Chance{{At: 0, Runs: 1}, {At: 5, Runs: 1}, {At: 6, Runs: 1, Failed: 1}}})
	if !strings.Contains(b.html(), "they will change") || strings.Contains(b.html(), "was played on") {
		t.Error("after the first runs the page speaks as if it had counted to the end")
	}
	b.send(api.Odds{Rounds: 5, Chances: []api.Chance{{At: 0, Runs: 5}, {At: 5, Runs: 5}, {At: 6, Runs: 5, Failed: 5}}})
	if strings.Contains(b.html(), "they will change") {
		t.Error("the page goes on counting when it has counted to the end")
	}
	if !strings.Contains(b.html(), "broker/0 crashes.") || b.m.Panel != Measures || b.m.Present {
		t.Error("the page does not say what decided it")
	}
	b.m.Opened.Run.Params = []api.Setting{{Name: "k", Value: "2"}}
	b.send(api.Odds{Rounds: 5, Chances: []api.Chance{{At: 0, Runs: 5, Failed: 5}, {At: 6, Runs: 5, Failed: 5}}})
	if html := b.html(); !strings.Contains(html, "it has failed in all") || !strings.Contains(html, "how it is set: k: 2.") || strings.Contains(html, "<meter") {
		t.Error("the page does not say that the settings alone decide, or draws bars that are all alike")
	}
	b.send(api.Odds{Rounds: 5, Chances: []api.Chance{{At: 0, Runs: 5, Failed: 3}, {At: 6, Runs: 5, Failed: 3}}})
	if !strings.Contains(b.html(), "Luck decides") {
		t.Error("the page does not say that luck decides")
	}
	b.send(AskHunt{"kept"})
	b.status(api.Status{Metrics: measured, Checks: []api.Check{{Name: "kept", State: "held"}}})
	b.send(api.Hunt{Check: "kept", Tried: 3, Over: true, Link: "gossip/rumor?seed=4"})
	if !strings.Contains(b.html(), `href="#gossip/rumor?seed=4"`) {
		t.Error("the run that was found cannot be opened")
	}
}

func TestOddsThatRiseWithoutAMomentOrAnAction(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Metrics: []api.Metric{{Name: "sent"}}})
	b.send(AskOdds{}, api.Odds{Rounds: 5, Chances: []api.Chance{{At: 0, Runs: 5}, {At: 2_000_000, Runs: 5, Failed: 1}, {At: 7_000_000, Runs: 5, Failed: 5}}})
	if want := "Since 2.000 s, the share of runs in which it fails has risen from 20 % to 100 %."; !strings.Contains(b.html(), want) {
		t.Errorf("the page does not say %q", want)
	}
}

func TestComparedWithTheRunBefore(t *testing.T) {
	b := newBrowser(t)
	if strings.Contains(b.html(), "Compare with") || b.m.Before != "" {
		t.Fatal("there is a run before the first")
	}
	before := b.m.Status.Link
	b.act(1_500_000, "crash gossiper/1")
	b.status(api.Status{Now: 9_000_000, Finished: true, Link: b.m.Status.Link, Metrics: []api.Metric{{Name: "sent"}}, Checks: []api.Check{{State: "held", Claim: api.Text{En: "All hear."}}}})
	if b.m.Before != before || !strings.Contains(b.html(), "Compare with the run before") {
		t.Fatalf("after an action the run before is %q", b.m.Before)
	}
	b.send(AskCompare{})
	if b.send(api.Problem{Text: api.Text{En: "Too long."}}); b.m.Compared != nil {
		t.Error("a comparison that was refused goes on")
	}
	b.send(AskCompare{})
	if c := b.last(); c.Verb != api.Compare || c.Run.Link() != before {
		t.Errorf("sent %+v", c)
	}
	b.send(api.Compared{Over: true, Here: &api.EventReport{At: 1_500_000, Node: "gossiper/1", Kind: "crash"},
		HereMetrics: []api.Metric{{Name: "sent", Label: api.Text{En: "sent"}, Value: 3}, {Name: "same"}}, ThereMetrics: []api.Metric{{Name: "sent", Value: 4}, {Name: "same"}}})
	for _, want := range []string{"1.500 s gossiper/1 crashed", "nothing more", "<td>3</td><td>4</td>"} {
		if !strings.Contains(b.html(), want) {
			t.Errorf("the comparison does not say %q", want)
		}
	}
	b.send(api.Opened{Lab: "gossip/spread", Link: "gossip/spread?seed=1"})
	if b.m.Before != "" {
		t.Error("a run of another lab is compared with")
	}
}

// A '#' that is no number, such as the wildcard of a routing key, hides no message behind it.
func TestEveryNumberLeadsToItsStory(t *testing.T) {
	text := el("p", linked(English, "drink.# takes #12, #13 and #"))
	var numbers []string
	for _, n := range text.Children {
		if strings.Contains(n.HTML(), "<button") {
			numbers = append(numbers, plainText(n))
		}
	}
	if got := strings.Join(numbers, " "); got != "#12, #13" || plainText(text) != "drink.# takes #12, #13 and #" {
		t.Errorf("got %s", text.HTML())
	}
}

// A number may stand far from where its story is told: on a phone, a screen further down the panel.
func TestANumberLeadsToItsStory(t *testing.T) {
	b := newBrowser(t)
	b.send(Picked{"node", 3}, Trace{1})
	if last := b.other[len(b.other)-1]; last != Effect(Focus{"story"}) {
		t.Errorf("the last effect is %+v, expected the story to get the focus", last)
	}
	b.send(Picked{"message", 2})
	if last := b.other[len(b.other)-1]; last == Effect(Focus{"story"}) {
		t.Error("a cell of a card takes the panel away from the node's buttons")
	}
}

// On a phone the story begins out of sight, below the node's buttons.
func TestACellsFateStandsAboveTheButtons(t *testing.T) {
	b := newBrowser(t)
	b.send(Picked{"node", 3}, Picked{"message", 2})
	above := func() string {
		before, _, _ := strings.Cut(viewNode(&b.m).HTML(), `class="actions"`)
		return before
	}
	if !strings.Contains(above(), ">What became of #2</button>") {
		t.Errorf("nothing leads to the story, or the buttons will move when it comes: %s", above())
	}
	b.send(api.Inspection{Message: &api.MessageReport{Number: 2, Fate: api.Text{En: "lost"}}})
	if !strings.Contains(above(), ">lost<") {
		t.Errorf("the fate is not there: %s", above())
	}
}

// A line does not break between a number and its brackets.
func TestNumbersKeepTheirBrackets(t *testing.T) {
	var held []string
	for _, n := range linked(Chinese, "3 条（#9 #13 #17）。第一条") {
		if n.Tag == "span" {
			held = append(held, plainText(n))
		}
	}
	if got := strings.Join(held, " "); got != "（#9 #17）。" {
		t.Errorf("held together are %q", got)
	}
}
