package ui

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// What belongs to one run or one lab goes with it, and what the visitor is at stays.

func (b *browser) shows(want string) {
	b.t.Helper()
	if !strings.Contains(b.html(), want) {
		b.t.Errorf("the page does not show %q", want)
	}
}

func (b *browser) lacks(text string) {
	b.t.Helper()
	if strings.Contains(b.html(), text) {
		b.t.Errorf("the page shows %q", text)
	}
}

// With other settings a lab may have other checks and measures.
func TestComparedByName(t *testing.T) {
	b := newBrowser(t)
	b.send(NewLuck{})
	b.status(api.Status{Metrics: []api.Metric{{Name: "t_ack"}}})
	b.send(AskCompare{}, api.Compared{Over: true, Here: &api.EventReport{At: 1},
		HereChecks:   []api.Check{{Name: "urgent", State: "failed", Claim: api.Text{En: "Urgent first."}}, {Name: "kept", State: "held", Claim: api.Text{En: "Kept."}}},
		ThereChecks:  []api.Check{{Name: "kept", State: "held"}},
		HereMetrics:  []api.Metric{{Name: "rolled_back", Label: api.Text{En: "Rolled back"}, Value: 2}, {Name: "t_ack", Label: api.Text{En: "Wait"}, Value: 300, Unit: "us"}},
		ThereMetrics: []api.Metric{{Name: "t_ack", Value: 400, Unit: "us"}, {Name: "json", Label: api.Text{En: "JSON"}, Value: 7}}})
	b.shows("Urgent first.</th><td>✗</td><td>–</td>")
	b.lacks("Kept.")
	b.shows("Rolled back</th><td>2</td><td>–</td>")
	b.shows("Wait</th><td>300 µs</td><td>400 µs</td>")
	b.shows("JSON</th><td>–</td><td>7</td>")
}

func TestWelcomeEnds(t *testing.T) {
	for name, do := range map[string]func(*browser){
		"the first lab is chosen": func(b *browser) { b.send(AddressChanged{"gossip/rumor"}) },
		"a setting is changed":    func(b *browser) { b.send(SetParam{"mode", "pull"}) },
		"a node is crashed":       func(b *browser) { b.act(1_500_000, "crash gossiper/3") },
		"a link is being picked":  func(b *browser) { b.send(Picked{"node", 3}, PairUp{}) },
	} {
		t.Run(name, func(t *testing.T) {
			b := newBrowser(t)
			b.m.Welcome = true
			do(b)
			b.lacks(wWelcome.En)
		})
	}
}

// The engine drops its searches when something is done to the run, and begins none in a large network.
func TestSearchesEnd(t *testing.T) {
	status := api.Status{Checks: []api.Check{{Name: "kept", State: "held"}}}
	b := newBrowser(t)
	b.send(AskOdds{}, api.Odds{Rounds: 100, Chances: []api.Chance{{Runs: 8}}}, AskHunt{"kept"}, api.Hunt{Check: "kept", Tried: 7})
	b.act(1_500_000, "crash gossiper/3")
	status.Link = b.m.Status.Link
	b.status(status)
	b.lacks(">Stop<")
	b.shows(wHunt.En)

	b.send(AskHunt{"kept"}, api.Problem{Text: api.Text{En: "Too large."}})
	b.lacks("0 runs tried")
}

// A run that opens must not change a field under the visitor's fingers.
func TestTypingGoesOn(t *testing.T) {
	b := newBrowser(t)
	b.send(TypeParam{"loss", "0."}) // on the way to 0.5, with a pause
	b.shows(`value="0."`)

	b.mute = true // the engine takes its time
	b.send(TypeParam{"n", "20"})
	asked := *b.last().Run
	var later []Effect
	b.m, later = Update(b.m, TypeParam{"n", "200"})
	b.send(fakeOpened(asked))
	b.shows(`value="200"`)
	if b.do(later[0]); !strings.Contains(b.last().Run.Link(), "n=200") {
		t.Errorf("opened %s, expected n=200", b.last().Run.Link())
	}

	b.send(fakeOpened(asked)) // a locked run stays as it is
	b.shows(`value="20"`)

	b.m, later = Update(b.m, TypeParam{"n", "30"})
	b.send(AddressChanged{"gossip/spread"})
	if b.do(later[0]); b.last().Run.Lab != "gossip/spread" {
		t.Errorf("opened %s, expected the lab that was clicked after the last key", b.last().Run.Link())
	}
}

func TestAnotherLabBeginsAfresh(t *testing.T) {
	b := newBrowser(t)
	b.send(ShowPanel{Inspect}, TypeNode{"nobody"}, PickText{}, Fill{"queue", "mine"}, Zoom{-9}, Saved{What: "webm"}, AddressChanged{"gossip/spread"})
	b.lacks(`aria-invalid="true"`)
	if got := b.m.filled(api.Field{Name: "queue", Example: "orders"}); got != "orders" {
		t.Errorf("a button's field has %q, expected this lab's example", got)
	}
	if got := b.m.span(); got != 10_000_000 {
		t.Errorf("the sequence view has %s, expected what suits the speed", formatSpan(got))
	}
	b.send(ShowPanel{Sharing})
	b.lacks(wNotSaved.En)
}

func TestThePickedNodeKeepsItsName(t *testing.T) {
	withBrokers := func(n int) api.Opened {
		o := fakeOpened(api.Run{Lab: "gossip/rumor", Seed: 1})
		o.Nodes, o.Roles = n+2, []api.Role{{Name: "broker", Count: n}, {Name: "consumer", First: n, Count: 2}}
		return o
	}
	b := newBrowser(t)
	b.send(withBrokers(3), Picked{"node", 3}, PairUp{}, Picked{"node", 2}, withBrokers(5))
	b.shows(b.m.say(wLinkBetween, "consumer/0", "broker/2"))
	if b.send(withBrokers(2)); b.m.Node != 2 || b.m.Second != -1 {
		t.Errorf("nodes %d and %d are picked, expected consumer/0 alone", b.m.Node, b.m.Second)
	}
}

func TestTheLatestProblemIsShownOnce(t *testing.T) {
	b := newBrowser(t)
	for _, text := range []string{"One.", "Two.", "Three.", "Four.", "Five.", "Five."} {
		b.send(api.Problem{Text: api.Text{En: text}})
	}
	if got := strings.Count(b.html(), "Five."); got != 1 {
		t.Errorf("the latest problem is shown %d times", got)
	}
}

func TestAnInstantIsStayedAt(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Now: 9_000_000, Finished: true})
	b.send(Act{"heal"})
	b.status(api.Status{Now: 9_000_000, Finished: true}) // there was no more of it
	b.send(Visit{2_000_000})
	if b.status(api.Status{Now: 2_000_000}); b.m.Status.Playing {
		t.Error("the run plays on from the instant that was asked for")
	}
}

// Who changes the language to and fro has the same text fetched twice.
func TestAnswersOutlastTheSameLesson(t *testing.T) {
	b := newBrowser(t)
	b.m.Answers = "2"
	came := LessonCame{"zh/gossip-rumor", "Text.", true}
	if b.send(ShowPanel{Lesson}, SetLang{Chinese}, SetLang{English}, SetLang{Chinese}, came, came); b.m.Answers != "2" {
		t.Errorf("the answers are %q", b.m.Answers)
	}
}

func TestOneFilmAtATime(t *testing.T) {
	b := newBrowser(t)
	b.m.Panel = Sharing
	b.send(SaveAs{"webm"}, SaveAs{"png"}, Saved{What: "png", OK: true}, SaveAs{"webm"})
	b.shows(wFilming.En)
	if len(b.other) != 2 {
		t.Errorf("asked for %v, expected a film and a picture", b.other)
	}
}

// Whether a time of 0 was measured depends on the delay of its own run.
func TestComparedZeroOfEitherRun(t *testing.T) {
	zero, some := []api.Metric{{Name: "t", Unit: "us"}}, []api.Metric{{Name: "t", Unit: "us", Value: 300}}
	for _, c := range []struct{ delay, before, want string }{
		{"20ms", "rpc/thrift?delay=0s", "0.000 s"}, {"0s", "rpc/thrift", "–"},
	} {
		m := New(English, Auto)
		m.Opened.Values, m.Before = []api.Setting{{Name: "delay", Value: c.delay}}, c.before
		m.Compared = &api.Compared{Over: true, Here: &api.EventReport{At: 1}, HereMetrics: some, ThereMetrics: zero}
		if got := viewCompared(&m).HTML(); !strings.Contains(got, "<td>300 µs</td><td>"+c.want+"</td>") {
			t.Errorf("the 0 of %s is not shown as %q: %s", c.before, c.want, got)
		}
	}
}

// Of several actions at one instant, each run's row names the one in which the runs part.
func TestComparedActions(t *testing.T) {
	m := New(English, Auto)
	cut := func(node string) api.Action { return api.Action{At: 1_000_000, Do: "cut " + node} }
	m.Before, m.BeforeScript, m.Status.Script = "gossip/rumor", []api.Action{cut("a"), cut("b")}, []api.Action{cut("a"), cut("c")}
	rule := &api.EventReport{At: 1_000_000, Kind: "rule"}
	m.Compared = &api.Compared{Over: true, Here: rule, There: rule}
	got := viewCompared(&m).HTML()
	if now, before := strings.Index(got, "cut c"), strings.Index(got, "cut b"); now < 0 || before < now || strings.Contains(got, "cut a") {
		t.Errorf("expected cut c now and cut b before: %s", got)
	}
}

// The engine compares what nodes do and say. Two runs in which that is alike may still differ in
// what was measured, such as the bytes sent.
func TestComparedFiguresAlone(t *testing.T) {
	m := New(English, Light)
	m.Before = "gossip/spread?seed=1"
	few, many := []api.Metric{{Name: "bytes", Value: 15}}, []api.Metric{{Name: "bytes", Value: 70}}
	m.Compared = &api.Compared{Over: true, HereMetrics: few, ThereMetrics: many}
	if got := viewCompared(&m).HTML(); strings.Contains(got, "Both go alike") || !strings.Contains(got, "<td>15</td><td>70</td>") {
		t.Errorf("expected the figures that differ, got %s", got)
	}
	m.Compared.ThereMetrics = few
	if got := viewCompared(&m).HTML(); !strings.Contains(got, wAlike.En) {
		t.Errorf("expected that both go alike, got %s", got)
	}
}

// Two runs may part and yet come to the same figures.
func TestComparedEventsAlone(t *testing.T) {
	m := New(English, Light)
	m.Before = "queue/rabbitmq?seed=1"
	m.Compared = &api.Compared{Over: true, Here: &api.EventReport{At: 1}}
	if got := viewCompared(&m).HTML(); strings.Contains(got, "<table") || !strings.Contains(got, wOpenBefore.En) {
		t.Errorf("expected the link to the run before, and no table, got %s", got)
	}
}

// A packet that is a byte longer comes a microsecond later: rounded, the first difference would be none.
func TestComparedInstantsThatRoundAlike(t *testing.T) {
	m := New(English, Light)
	m.Before = "queue/ptp?seed=1"
	m.Compared = &api.Compared{Over: true,
		Here:  &api.EventReport{At: 424_009, Node: "broker/0", Kind: "start"},
		There: &api.EventReport{At: 424_010, Node: "broker/0", Kind: "start"}}
	if got := viewCompared(&m).HTML(); !strings.Contains(got, "0.424009 s broker/0") || !strings.Contains(got, "0.424010 s broker/0") {
		t.Errorf("expected two instants that differ, got %s", got)
	}
}
