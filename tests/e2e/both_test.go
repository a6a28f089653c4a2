package e2e

import (
	"testing"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// TestBothRuns goes back, changes one thing, and sees both runs side by side: they stand
// at the same instant, whatever is done to the clock.
func TestBothRuns(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#queue/kafka-replicas?seed=3&v=2&do=6s+crash+broker/0;12s+restart+broker/0")
	run := live.Attach(t, tab)
	run.Send(api.Command{Verb: api.Pause})
	run.GoTo(4_000_000)
	run.Send(api.Command{Verb: api.Act, Do: "crash broker/1"})
	run.Finish()
	tab.Click("#caption p > .number") // compare with the run before
	tab.Wait(`document.querySelector("#panel dl.memory")?.innerText.includes("broker/1")`)
	tab.ClickOn(`[...document.querySelectorAll("#panel button")].find((b) => b.textContent === "Show both")`)

	const there = "grapevine.both.beside?.stage.picture?.now"
	const together = there + " === grapevine.stage.picture.now && !heard.status.finished && "
	tab.Wait(together + "grapevine.stage.picture.now === 4_000_001") // where they part
	titles := tab.Script(`document.querySelector("#both-now").textContent + " | " + document.querySelector("#beside").getAttribute("aria-labelledby") + " | " + document.querySelector("#both-before").textContent`)
	if want := "now: 4.000 s crash broker/1 | both-before | before"; titles != want { // what was to come has stayed
		t.Errorf("the titles are %q, want %q", titles, want)
	}
	run.Send(api.Command{Verb: api.Speed, Speed: 0.5})
	tab.Press(" ")
	tab.Wait("grapevine.stage.picture.now > 4_300_000 && " + there + " > 4_300_000")
	tab.Press(" ")
	tab.Wait(together + "grapevine.stage.picture.now > 4_300_000")
	run.Send(api.Command{Verb: api.Seek, At: 2_000_000})
	tab.Wait(together + "grapevine.stage.picture.now === 2_000_000")
	same := `(({states}, other) => states.every((state, i) => state === other.states[i]))(grapevine.stage.picture, grapevine.both.beside.stage.picture)`
	if tab.Script(same) != "true" {
		t.Error("before anything was changed the nodes differ")
	}
	run.Send(api.Command{Verb: api.Seek, At: 7_000_000})
	tab.Wait(together + "grapevine.stage.picture.now === 7_000_000")
	if tab.Script(same) != "false" {
		t.Error("once another broker has crashed the nodes are the same")
	}

	withAxe(t, tab)
	if found := browser.Eval[string](tab, audit); found != "" {
		t.Errorf("axe-core finds:\n%s", found)
	}

	tab.Click("#beside button")
	tab.Wait(`!document.querySelector("#beside").offsetWidth && grapevine.both.beside.engine === null`)
}

// With more producers, all nodes behind them have other numbers than in the run before.
func TestBothRunsPickNodesByName(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#queue/ptp?seed=1")
	run := live.Attach(t, tab)
	run.Finish()
	run.Open("queue/ptp?producers=3&seed=1")
	run.Finish()
	tab.Click("#tab-measures")
	tab.ClickOn(`[...document.querySelectorAll("#panel button")].find((b) => b.textContent === "Show both")`)
	run.Send(api.Command{Verb: api.Seek, At: 2_000_000})
	tab.Wait("grapevine.both.beside?.stage.picture?.now === 2_000_000")

	const there = "grapevine.both.beside.stage"
	tab.Script(there + ".hand.focus = 3, " + there + ".pickFocus(), true") // consumer/1
	tab.Wait("grapevine.stage.selection.node >= 0 && " + there + ".selection.node >= 0")
	if got := tab.Script("grapevine.stage.selection.node + ' ' + " + there + ".selection.node"); got != "5 3" {
		t.Errorf("the stages mark the nodes %s, want 5 3", got)
	}
}
