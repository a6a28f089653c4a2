package ui

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

func TestMomentsAreSaidAsTheyCome(t *testing.T) {
	b := newBrowser(t)
	b.send(api.Moments{Moments: []api.Moment{
		{At: 5_000_000, Text: api.Text{En: "The first record is in the log.", Zh: "第一条"}},
		{At: 20_000_000, Text: api.Text{En: "broker/0 crashes.", Zh: "崩溃"}},
	}})
	const speed = 0.5
	for _, c := range []struct {
		now  int64
		want string
	}{
		{4_999_999, ""},
		{5_000_000, "The first record"},
		{5_000_000 + momentMicros/2, "The first record"},
		{5_000_001 + momentMicros/2, ""},
		{20_000_001, "broker/0 crashes."},
	} {
		b.status(api.Status{Now: c.now, Playing: true, Speed: speed})
		moment := b.m.moment()
		if c.want == "" && moment != nil || c.want != "" && (moment == nil || !strings.Contains(b.html(), "<strong>"+c.want)) {
			t.Errorf("at %d µs the page says %+v, expected %q", c.now, moment, c.want)
		}
	}
	if b.m.Narration != "broker/0 crashes." {
		t.Errorf("a screen reader is told %q", b.m.Narration)
	}

	lead := int64(leadMicros / 2)
	for _, want := range []int64{5_000_000 - lead, 20_000_000 - lead} {
		b.status(api.Status{Now: want - 1, Playing: true, Speed: speed})
		b.send(NextMoment{})
		if seek := b.sent[len(b.sent)-2]; seek.At != want || b.last().Verb != api.Play {
			t.Errorf("the next moment begins at %d, expected %d", seek.At, want)
		}
	}
	sent := len(b.sent)
	if b.send(NextMoment{}); len(b.sent) != sent {
		t.Error("the next moment is an end that nobody knows yet")
	}
	b.status(api.Status{Now: 20_000_000, Playing: true, Speed: speed, End: 30_000_000, EndKnown: true})
	b.send(NextMoment{})
	if b.last().At != 30_000_000 {
		t.Errorf("behind the last moment comes %d, expected the run's end with its verdict", b.last().At)
	}
	if play := b.sent[len(b.sent)-2]; play.Verb != api.Play {
		t.Errorf("%s comes before the way to the end, expected play: sent afterwards it begins the run again", play.Verb)
	}
	b.status(api.Status{Now: 20_000_000, Playing: true, Speed: speed, End: b.m.Opened.EndMicros, EndKnown: true})
	if b.send(NextMoment{}); b.last().At != b.m.Opened.EndMicros {
		t.Errorf("a run goes on until its time is up, and behind its last moment comes %d, expected that end", b.last().At)
	}
	b.status(api.Status{Now: 6_000_000, Speed: speed})
	b.send(NextMoment{})
	if b.last().Verb != api.Seek || b.last().At != 20_000_000 || b.m.Status.Playing {
		t.Errorf("a run that is paused does not go to the moment and stay there: %+v", b.last())
	}
	b.send(Restart{})
	if seek := b.sent[len(b.sent)-2]; seek.At != 5_000_000-lead {
		t.Errorf("the run begins again at %d, expected its story's beginning", seek.At)
	}
}

// A preset that breaks a claim leads on to the setting that would have kept it.
func TestRemedyFollowsTheVerdict(t *testing.T) {
	b := newBrowser(t)
	labs := []api.Lab{fakeLab}
	preset := &labs[0].Presets[0]
	labs[0].Presets = []api.Preset{*preset}
	preset = &labs[0].Presets[0]
	preset.Remedy = "mode=pull"
	b.m.Labs = labs
	failed := []api.Check{{State: "failed", Claim: api.Text{En: "All hear."}, Detail: api.Text{En: "3 never heard"}}}
	b.status(api.Status{Now: 9_000_000, Finished: true, Checks: failed, Link: preset.Run.Link()})
	run := preset.Run
	run.Params = append(run.Params[:len(run.Params):len(run.Params)], api.Setting{Name: "mode", Value: "pull"})
	if want := `With <a class="try" href="#` + escapeHTML.Replace(run.Link()) + `">Mode: pull</a> this would hold: All hear.`; !strings.Contains(b.html(), want) {
		t.Errorf("the verdict does not lead to %s:\n%s", want, b.html())
	}
	b.status(api.Status{Now: 9_000_000, Finished: true, Checks: failed, Link: defaultLink})
	if strings.Contains(b.html(), "this would hold") {
		t.Error("another run is offered the preset's remedy")
	}
}

// What is missing at the end of a run that was cut off may only have been late.
func TestFailureSaysThatTimeWasUp(t *testing.T) {
	b := newBrowser(t)
	failed := []api.Check{{State: "failed", Claim: api.Text{En: "All hear.", Zh: "人人听到。"}, Detail: api.Text{En: "3 never heard", Zh: "3 个没听到"}}}
	b.status(api.Status{Now: 9_000_000, Finished: true, Checks: failed})
	b.lacks("time was up")
	b.status(api.Status{Now: 9_000_000, Finished: true, CutOff: true, Checks: failed})
	b.shows("<strong>3 never heard.</strong>")
	b.shows(`What should have held: All hear. Stopped at <span class="unbroken">9.000 s</span>: the run`)
	b.m.Lang = Chinese
	b.shows(`本应做到：人人听到。 运行在 <span class="unbroken">9.000 s</span> 停止：时间到了，但事情还没有做完。`)
}

// The run that a remedy leads to tells of the claim that was promised, not of the lab's first.
func TestVerdictAfterARemedyTellsOfThePromise(t *testing.T) {
	b := newBrowser(t)
	lab := fakeLab
	lab.Presets = []api.Preset{{Run: b.m.run(), Remedy: "mode=pull"}}
	finish := func(state, detail string) {
		b.m.Labs = []api.Lab{lab}
		b.status(api.Status{Now: 9_000_000, Finished: true, Checks: []api.Check{
			{Name: "one-owner", State: "held", Detail: api.Text{En: "each has one owner"}},
			{Name: "once", State: state, Detail: api.Text{En: detail}}}})
	}
	finish("failed", "3 came twice")
	remedied := api.Run{Lab: lab.ID, Seed: 1, Params: []api.Setting{{Name: "mode", Value: "pull"}}}
	b.press("click", Event{}, func(n *Node) bool { return n.Tag == "a" && plainText(n) == "Mode: pull" })
	b.send(AddressChanged{remedied.Link()})
	finish("held", "none came twice")
	b.shows("<strong>None came twice.</strong>")

	remedied.Seed = 2
	b.send(AddressChanged{remedied.Link()})
	finish("held", "none came twice")
	b.shows("<strong>Each has one owner.</strong>")

	// The same when the remedy is typed.
	b.send(AddressChanged{lab.Presets[0].Run.Link()})
	finish("failed", "3 came twice")
	remedied.Seed = 1
	b.send(AddressChanged{remedied.Link()})
	finish("held", "none came twice")
	b.shows("<strong>None came twice.</strong>")
}

// Who cannot see the legend hears of crashed nodes too, and a broken claim is not read out as if it held.
func TestVerdictAsItIsHeard(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Now: 9_000_000, Finished: true, Counts: []api.Count{{State: b.m.Opened.States[0].ID, Nodes: 4}, {State: "crashed", Nodes: 1}},
		Checks: []api.Check{{State: "failed", Claim: api.Text{En: "All hear."}, Detail: api.Text{En: "4 never heard"}}}})
	const want = "4 never heard. What should have held: All hear. Finished after 9.000 s. Nodes by state: has not heard: 4; crashed: 1."
	if b.m.Narration != want {
		t.Errorf("screen readers hear %q, expected %q", b.m.Narration, want)
	}
}

func TestVerdictIsTheHeadline(t *testing.T) {
	b := newBrowser(t)
	kept := api.Check{Name: "kept", State: "held", Claim: api.Text{En: "Acknowledged records stay."}, Detail: api.Text{En: "40 of 40 are there"}}
	lost := kept
	lost.State, lost.Detail.En = "failed", "3 of 80 records are lost, the first is #32"
	led := api.Check{Name: "led", State: "held", Detail: api.Text{En: "all are led"}}
	for _, c := range []struct {
		checks []api.Check
		want   []string
	}{
		{[]api.Check{kept, led}, []string{"<strong>40 of 40 are there.</strong>", "crash a node"}},
		{[]api.Check{led, lost}, []string{"<strong>3 of 80 records are lost, the first is <span class=\"unbroken\"><button class=\"number\"", ">#32</button>.</span></strong>", "should have held: Acknowledged records stay."}},
	} {
		b.status(api.Status{Now: 9_000_000, Finished: true, Checks: c.checks})
		for _, want := range c.want {
			if !strings.Contains(b.html(), want) {
				t.Errorf("the page of a finished run does not say %s", want)
			}
		}
	}
}

func TestNoSecondCrashIsAskedFor(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Now: 9_000_000, Finished: true, Script: []api.Action{{At: 1, Do: "crash gossiper/3"}, {At: 2, Do: "restart gossiper/3"}}})
	if html := b.html(); strings.Contains(html, "crash a node") || !strings.Contains(html, "back to the crash") {
		t.Error("after a run with a crash the page does not lead back to it")
	}
}

// TestHasteLengthensNoCaption: where the engine hurries by itself, a moment of long ago is not told again.
func TestHasteLengthensNoCaption(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Now: 20_000_000, Playing: true, Speed: 40})
	if b.m.virtual(leadMicros) != leadMicros {
		t.Errorf("a real second counts as %d µs", b.m.virtual(leadMicros))
	}
	if shown := formatSpeed(0.88, English); shown != "0.88×" {
		t.Errorf("a hurried speed is shown as %s", shown)
	}
}
