package ui

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/api"
)

func TestFirstRunReplacesTheEmptyAddress(t *testing.T) {
	b := newBrowser(t)
	if !slices.Equal(b.history, []string{defaultLink}) {
		t.Errorf("history %q, expected the default run alone", b.history)
	}
}

func TestAnAddressThatWaitsIsKept(t *testing.T) {
	m := New(English, Auto)
	m.Address = defaultLink + "&t=2.5s"
	_, effects := Update(m, fakeOpened(api.Run{Lab: "gossip/rumor", Seed: 1}))
	for _, e := range effects {
		if r, ok := e.(ReplaceURL); ok {
			t.Errorf("the address became %q: reloading would forget the instant", r.Link)
		}
	}
}

func TestParametersReopenTheRun(t *testing.T) {
	b := newBrowser(t)
	b.press("input", Event{Value: "200"}, byID("param-n"))
	run := b.last().Run
	if b.last().Verb != api.Open || !slices.Equal(run.Params, []api.Setting{{Name: "n", Value: "200"}}) {
		t.Fatalf("sent %+v, expected Open with n=200", b.last())
	}
	if len(b.history) != 2 || !strings.Contains(b.history[1], "n=200") {
		t.Errorf("history %q, expected one new entry", b.history)
	}
	b.press("click", Event{}, byText("Show all 5"))
	b.press("change", Event{Checked: true}, byID("param-churn"))
	b.press("input", Event{Value: "12.5"}, byID("param-loss"))
	if got := b.history[len(b.history)-1]; !strings.Contains(got, "n=200&loss=12.5%25&churn=true") {
		t.Errorf("address %q, expected all three changes", got)
	}
	b.press("click", Event{}, byText("Back to defaults"))
	if got := b.history[len(b.history)-1]; got != defaultLink {
		t.Errorf("address %q after going back to the defaults", got)
	}
}

func TestOnlyTheLastKeyOfABurstOpens(t *testing.T) {
	m := newBrowser(t).m
	m, first := Update(m, TypeParam{"n", "2"})
	m, _ = Update(m, TypeParam{"n", "20"})
	if _, effects := Update(m, first[0].(After).Msg); len(effects) != 0 {
		t.Errorf("the first key's pause gave %v, expected nothing", effects)
	}
}

func TestAWrongValueKeepsTheRun(t *testing.T) {
	b := newBrowser(t)
	sent := len(b.sent)
	b.press("input", Event{Value: "many"}, byID("param-n"))
	if len(b.sent) != sent {
		t.Errorf("sent %+v, expected nothing", b.last())
	}
	html := b.html()
	for _, want := range []string{"“many” is not a whole number", `aria-invalid="true"`, `value="many"`, "goes on with the old value"} {
		if !strings.Contains(html, want) {
			t.Errorf("the page does not show %q", want)
		}
	}
	// Another field that is right must not open half of what is meant, nor
	// wipe out what is being typed.
	b.press("change", Event{Value: "pull"}, func(n *Node) bool {
		name, _ := n.attr("name")
		value, _ := n.attr("value")
		return name == "param-mode" && value == "pull"
	})
	if len(b.sent) != sent || b.m.Drafts["n"] != "many" {
		t.Errorf("drafts %v, sent %d more; expected the draft kept and nothing sent", b.m.Drafts, len(b.sent)-sent)
	}
}

func TestSeed(t *testing.T) {
	b := newBrowser(t)
	b.press("click", Event{}, byText("New luck"))
	if b.last().Run.Seed != 4711 || len(b.history) != 2 {
		t.Errorf("sent %+v, history %q; expected the drawn seed as a new entry", b.last(), b.history)
	}
	b.press("input", Event{Value: "-3"}, byID("seed"))
	if b.last().Run.Seed != 4711 || !strings.Contains(b.html(), "“-3” is not a seed") {
		t.Error("a wrong seed was sent, or nothing says that it is wrong")
	}
}

func TestActionsEnterTheHistoryAndBackTakesThemBack(t *testing.T) {
	b := newBrowser(t)
	b.send(Picked{"node", 3})
	b.press("click", Event{}, byText("Crash"))
	if c := b.last(); c.Verb != api.Act || c.Do != "crash gossiper/3" {
		t.Fatalf("sent %+v, expected crash gossiper/3", c)
	}
	b.act(1_500_000, "crash gossiper/3")
	b.status(api.Status{Now: 2_000_000, Link: b.m.Status.Link, Script: b.m.Status.Script})
	if len(b.history) != 2 || !strings.Contains(b.history[1], "do=1.5s+crash+gossiper/3") {
		t.Fatalf("history %q, expected the action once", b.history)
	}
	b.back()
	open := b.sent[len(b.sent)-2] // the last one tells the new run of the picked node
	if open.Verb != api.Open || open.At != 1_500_000 || len(open.Run.Script) != 0 {
		t.Errorf("Back sent %+v, expected the run without the action, at its instant", open)
	}
	if c := b.last(); c.Verb != api.Inspect || c.Node != 3 {
		t.Errorf("then sent %+v, expected the picked node again", c)
	}
}

// Many nodes that are up have nothing to show: the clients of students' labs, a broker without queues.
func TestOnlyACrashedNodeHasLostItsMemory(t *testing.T) {
	for health, want := range map[string]string{"crashed": "has lost its memory", "up": "Nothing to show", "paused": "Nothing to show"} {
		b := newBrowser(t)
		b.send(Picked{"node", 3}, api.Inspection{Node: &api.NodeReport{Node: 3, Health: health}})
		b.shows(want)
	}
}

func TestStatusOfTheRunBeforeIsIgnored(t *testing.T) {
	b := newBrowser(t)
	b.mute = true
	b.send(AddressChanged{"gossip/spread?seed=1"})
	b.status(api.Status{Now: 9, Link: defaultLink})
	if b.m.Address != "gossip/spread?seed=1" || len(b.history) != 1 {
		t.Errorf("address %q, history %q; a late status must not bring the old run back", b.m.Address, b.history)
	}
}

func TestHostileAddress(t *testing.T) {
	b := newBrowser(t)
	b.send(AddressChanged{"gossip/rumor?n=200&seed=<b>"})
	if c := b.last(); c.Verb != api.Open || c.Run.Lab != "gossip/rumor" {
		t.Errorf("sent %+v, expected the nearest run", c)
	}
	html := b.html()
	if !strings.Contains(html, "This link cannot be read") || strings.Contains(html, "<b>&quot;") {
		t.Error("no sentence says what is wrong, or the link got into the page as HTML")
	}
	b.press("click", Event{}, func(n *Node) bool { label, _ := n.attr("aria-label"); return label == wDismiss.En })
	if strings.Contains(b.html(), "cannot be read") {
		t.Error("the sentence cannot be dismissed")
	}
}

func TestDoubleClickIsOneAction(t *testing.T) {
	b := newBrowser(t)
	b.send(Picked{"node", 3})
	b.send(api.Inspection{Node: &api.NodeReport{Node: 3, Name: "gossiper/3", Health: "up"}})
	sent := len(b.sent)
	b.press("click", Event{}, byText("Crash"))
	b.press("click", Event{}, byText("Crash"))
	if len(b.sent) != sent+1 {
		t.Errorf("two clicks on Crash sent %d commands, expected 1", len(b.sent)-sent)
	}
}

// TestLateInspection: what is still told of the node picked before does not
// keep the next one from being crashed.
func TestLateInspection(t *testing.T) {
	b := newBrowser(t)
	b.send(Picked{"node", 3}, Picked{"node", 4})
	b.send(api.Inspection{Node: &api.NodeReport{Node: 3, Name: "gossiper/3", Health: "crashed"}})
	b.press("click", Event{}, byText("Crash"))
	if got := b.last(); got.Do != "crash gossiper/4" {
		t.Errorf("a click on Crash sent %+v, expected the crash of gossiper/4", got)
	}
}

func TestLegendTellsOfCuts(t *testing.T) {
	b := newBrowser(t)
	for _, cut := range []bool{false, true} {
		b.status(api.Status{Now: 1_000_000, Link: b.m.Status.Link, Cut: cut})
		if strings.Contains(b.html(), wCutLine.En) != cut {
			t.Errorf("cut %v: the legend says otherwise", cut)
		}
	}
}

func TestLongSeekIsToldOf(t *testing.T) {
	b := newBrowser(t)
	b.send(ScrubTo{9_000_000})
	b.status(api.Status{Now: 1_000_000, Seeking: true, Link: b.m.Status.Link, End: 60_000_000})
	if !strings.Contains(b.html(), `On the way to <span class="unbroken">9.000 s</span>.`) {
		t.Error("no word about an instant that takes long to reach")
	}
}

func TestLinkBetweenTwoNodes(t *testing.T) {
	b := newBrowser(t)
	b.send(Picked{"node", 3})
	b.press("click", Event{}, byText("Choose a second node"))
	b.send(Picked{"node", 5})
	b.press("click", Event{}, byText("Cut one way"))
	if c := b.last(); c.Do != "cut gossiper/3 to gossiper/5" {
		t.Errorf("did %q", c.Do)
	}
	if !slices.Contains(b.other, Effect(SelectOnStage{3, 5, 0, -1, ""})) {
		t.Errorf("the stage was told %v, expected both nodes", b.other)
	}
}

func TestPickByName(t *testing.T) {
	b := newBrowser(t)
	b.send(ShowPanel{Inspect})
	b.press("input", Event{Value: "gossiper/77"}, byID("pick-node"))
	b.press("keydown", Event{Key: "Enter"}, byID("pick-node"))
	if !strings.Contains(b.html(), "No node is called “gossiper/77”. The first one is gossiper/0, the last one gossiper/49.") {
		t.Error("no word about a node that does not exist")
	}
	b.press("input", Event{Value: "gossiper/7"}, byID("pick-node"))
	b.press("keydown", Event{Key: "Enter"}, byID("pick-node"))
	if c := b.last(); c.Verb != api.Inspect || c.Node != 7 {
		t.Errorf("sent %+v, expected to inspect node 7", c)
	}
}

func TestTransport(t *testing.T) {
	b := newBrowser(t)
	steps := []struct {
		msg  Msg
		want api.Command
	}{
		{TogglePlay{}, api.Command{Verb: api.Pause}},
		{TogglePlay{}, api.Command{Verb: api.Play}},
		{StepOnce{}, api.Command{Verb: api.Step}},
		{SpeedBy{-1}, api.Command{Verb: api.Speed, Speed: 1. / 3}},
		{SpeedTo{99}, api.Command{Verb: api.Speed, Speed: 0}},
		{SpeedTo{-1}, api.Command{Verb: api.Speed, Speed: 0.001}},
		{ScrubTo{-5}, api.Command{Verb: api.Seek, At: 0}},
		{ScrubTo{99_000_000_000}, api.Command{Verb: api.Seek, At: 60_000_000}},
		{ScrubBy{-2}, api.Command{Verb: api.Seek, At: 58_800_000}},
		{Restart{}, api.Command{Verb: api.Play}},
	}
	for _, s := range steps {
		b.send(s.msg)
		if b.last() != s.want {
			t.Errorf("%T%v sent %+v, expected %+v", s.msg, s.msg, b.last(), s.want)
		}
	}
}

// TestTimelineReachesTheEnd: the browser keeps to whole steps, and the last one may lie
// some microseconds before the end. A hand that goes to the far right means the end.
func TestTimelineReachesTheEnd(t *testing.T) {
	b := newBrowser(t)
	s := b.m.Status
	s.Playing, s.End = false, 19_252_014
	b.send(s)
	for value, want := range map[string]int64{"19252000": 19_252_014, "19213496": 19_213_496, "0": 0} {
		b.m.Waiting = false
		b.press("input", Event{Value: value}, byID("timeline"))
		if got := b.last(); got != (api.Command{Verb: api.Seek, At: want}) {
			t.Errorf("%s on the timeline sent %+v, expected to go to %d", value, got, want)
		}
	}
}

// While a run opens, the timeline is still that of the run before, which may be shorter.
func TestEndKeyReachesTheEndOfARunThatOpens(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Now: 1_000_000, End: 5_000_000})
	m, _ := open(b.m, b.m.run())
	_, effects := Update(m, ScrubBy{100})
	if got := effects[0].(Send).Command; got.Verb != api.Seek || got.At < m.Opened.EndMicros {
		t.Errorf("End sent %+v, expected to go as far as a run can last", got)
	}
}

func TestScrubbingAsksNoFasterThanItIsAnswered(t *testing.T) {
	m := newBrowser(t).m
	m, first := Update(m, ScrubTo{1000})
	m, second := Update(m, ScrubTo{2000})
	if len(first) != 2 || len(second) != 0 {
		t.Fatalf("effects %v, then %v; expected one seek and a pause", first, second)
	}
	m, third := Update(m, ScrubTick{})
	if len(third) == 0 || third[0].(Send).Command.At != 2000 {
		t.Errorf("after the pause %v, expected the newest instant", third)
	}
	// The thumb stays with the hand until the engine has arrived.
	end := m.end()
	m, _ = Update(m, api.Status{Now: 7, End: 3000, Seeking: true, Link: m.Opened.Link})
	if m.end() != end {
		t.Errorf("while a hand is on it, the timeline ends at %d instead of %d", m.end(), end)
	}
	if m.now() != 2000 {
		t.Errorf("the thumb is at %d, expected 2000", m.now())
	}
	m, _ = Update(m, ScrubTick{})
	m, _ = Update(m, api.Status{Now: 2000, Link: m.Opened.Link})
	if m.Scrubbing {
		t.Error("still scrubbing after arriving")
	}
}

func TestFinishedSaysWhatToDoNext(t *testing.T) {
	b := newBrowser(t)
	b.status(api.Status{Now: 12_300_000, Finished: true, Counts: []api.Count{{State: "s", Nodes: 4}}})
	if html := b.html(); !strings.Contains(html, `Finished after <span class="unbroken">12.300 s</span>.`) || !strings.Contains(html, "crash a node") {
		t.Error("the finished run shows no sentence and next step")
	}
	for _, c := range []struct {
		status api.Status
		want   string
	}{
		{api.Status{Now: 5_000_000, End: 5_000_000, Finished: true, CutOff: true}, `Stopped at <span class="unbroken">5.000 s</span>`},
		{api.Status{Now: 5_000_000, End: 5_000_000, Finished: true, CutOff: true, Counts: []api.Count{{State: "crashed", Nodes: 1}}}, "has left work undone, or others wait for it"},
		{api.Status{Now: 3, End: 3, Finished: true}, `Finished after <span class="unbroken">3 µs</span>: with these delays`},
	} {
		b.status(c.status)
		if html := b.html(); !strings.Contains(html, c.want) || strings.Contains(html, "crash a node") {
			t.Errorf("a run that ended at %d µs does not say %q", c.status.Now, c.want)
		}
	}
	if !strings.Contains(b.m.Narration, "has not heard: 4") {
		t.Errorf("narration %q, expected the counts", b.m.Narration)
	}
	b.status(api.Status{Now: 12_300_000, Finished: true, Checks: []api.Check{{State: "held", Claim: api.Text{En: "All hear."}}}})
	b.status(api.Status{Now: 2_000_000})
	if strings.Contains(b.m.Narration, "Finished") {
		t.Errorf("back at 2 s, screen readers still hear %q", b.m.Narration)
	}
	b.status(api.Status{Now: 12_300_000, Finished: true, Checks: []api.Check{{State: "held", Claim: api.Text{En: "All hear."}}}})
	if !strings.HasPrefix(b.m.Narration, "All hear. ") {
		t.Errorf("screen readers hear %q, expected the verdict first", b.m.Narration)
	}
	b.send(TogglePlay{})
	if b.sent[len(b.sent)-2].Verb != api.Seek || b.last().Verb != api.Play {
		t.Error("Play at the end must begin again")
	}
}

func TestLesson(t *testing.T) {
	b := newBrowser(t)
	b.send(ShowPanel{Lesson})
	if !slices.Contains(b.other, Effect(FetchLesson{"en/gossip-rumor"})) {
		t.Fatalf("effects %v, expected the lesson to be fetched", b.other)
	}
	b.send(LessonCame{"zh/gossip-rumor", "old", true}, LessonCame{"en/gossip-rumor", "# Hello <b>", true})
	if html := b.html(); !strings.Contains(html, "<h3>Hello &lt;b&gt;</h3>") {
		t.Error("the lesson is not shown")
	}
	b.send(SetLang{Chinese})
	if !slices.Contains(b.other, Effect(FetchLesson{"zh/gossip-rumor"})) {
		t.Error("the other language's lesson is not fetched")
	}
	b.send(LessonCame{"zh/gossip-rumor", "", false})
	if html := b.html(); !strings.Contains(html, wLessonNone.Zh) {
		t.Error("nothing says that the lesson is missing")
	}
}

func TestShare(t *testing.T) {
	b := newBrowser(t)
	b.press("input", Event{Value: "200"}, byID("param-n"))
	b.status(api.Status{Now: 2_500_000})
	for what, want := range map[Share]string{
		ShareLink:    "https://example.org/#gossip/rumor?n=200&seed=1&v=1",
		ShareEmbed:   `<grapevine-lab lab="gossip/rumor" seed="1" params="n=200" lang="en" autoplay><a href="https://example.org/#gossip/rumor?n=200&amp;seed=1&amp;v=1">Grapevine: Rumours</a></grapevine-lab>`,
		ShareMarks:   "./build.sh scorm 'gossip/rumor?n=200&seed=1&v=1' rumor.zip",
		ShareCommand: "./build.sh run gossip/rumor n=200 -seed 1 -until 2.5s -digest",
	} {
		if got := b.m.shareText(what); !strings.HasSuffix(got, want) {
			t.Errorf("%s is %q, expected %q", what, got, want)
		}
	}
	b.act(2_500_000, "crash gossiper/3")
	if got, want := b.m.shareText(ShareEmbed), ` params="n=200" script="2.5s crash gossiper/3" lang="en" autoplay>`; !strings.Contains(got, want) {
		t.Errorf("embed is %q, expected it to have %q", got, want)
	}
	if got, want := b.m.embedCode(api.Run{Lab: "queue/kafka", Version: 2, Seed: 1}), ` seed="1" version="2" `; !strings.Contains(got, want) {
		t.Errorf("embed of a lab that has changed is %q, expected it to have %q", got, want)
	}
	if got, want := b.m.embedCode(api.Run{Lab: "gossip/faults", Scripted: true}), ` script="" `; !strings.Contains(got, want) {
		t.Errorf("embed of a run without the lab's own script is %q, expected it to have %q", got, want)
	}
	b.status(api.Status{Now: 60_000_000, Finished: true, Link: b.m.Status.Link, Script: b.m.Status.Script})
	if got, want := b.m.shareText(ShareCommand), "./build.sh run -link 'gossip/rumor?n=200&seed=1&v=1&do=2.5s+crash+gossiper/3' -digest"; got != want {
		t.Errorf("command is %q, expected %q", got, want)
	}
}

// Who shares from a site on the own machine is told that others cannot open it.
func TestShareFromTheOwnMachine(t *testing.T) {
	for base, local := range map[string]bool{"http://127.0.0.1:8080/": true, "http://localhost:8080/course/": true, "http://[::1]/": true,
		"https://example.org/": false, "https://example.org/localhost/": false} {
		b := newBrowser(t)
		b.m.Base = base
		b.send(ShowPanel{Sharing})
		if got := strings.Contains(b.html(), "your own machine"); got != local {
			t.Errorf("at %s the panel warns: %v", base, got)
		}
	}
}

func TestEscapeClosesOneThingAtATime(t *testing.T) {
	b := newBrowser(t)
	b.send(Picked{"node", 3}, PairUp{}, AskHelp{})
	b.send(Escape{})
	if b.m.Help || !b.m.Pairing {
		t.Error("the first Escape must close the help alone")
	}
	b.send(Escape{}, Escape{})
	if b.m.Pairing || b.m.Node >= 0 || b.m.Panel != Inspect {
		t.Error("then the pairing, then the choice")
	}
	b.send(Escape{})
	if b.m.Panel != Folded {
		t.Error("then the panel")
	}
}

// TestQuickSpeedKeys: a status that was on its way when the speed was changed
// takes no step back.
func TestQuickSpeedKeys(t *testing.T) {
	b := newBrowser(t)
	b.send(SpeedBy{-1})
	b.status(api.Status{Now: 1_600_000, Playing: true, Speed: 1})
	b.send(SpeedBy{-1})
	if got := b.last().Speed; got != 0.1 {
		t.Errorf("two steps down from 1 lead to %v, expected 0.1", got)
	}
}
