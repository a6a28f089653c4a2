package e2e

import (
	"testing"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
)

// TestStepWaitsForTheStudent: the run of the first step plays on, and happens to have the
// setting that the second asks for. That step is done only when the student has chosen it.
// A reload changes neither.
func TestStepWaitsForTheStudent(t *testing.T) {
	t.Parallel()
	host := teachersHost(t, func(string) string {
		return `# Look
??? Who?
    - [x] One
    - [ ] Both

[Play it](#queue/ptp?records=6 "moment 1")
# Repair it
[Play it](#queue/ptp?records=6&commit=before "commit=*, all-read held")
# Well done`
	})
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en&lesson=" + host + "/a.md#queue/ptp")
	tab.Expect("request to another host: " + host)
	run := live.Attach(t, tab)
	open := func(how func()) {
		tab.Script("delete heard.opened")
		how()
		tab.Wait("heard.opened")
	}
	reload := func() {
		tab.Reload()
		tab.Wait(`document.querySelector(".lesson")?.innerText.includes("Repair it")`)
		run = live.Attach(t, tab)
	}
	follow := func() { tab.ClickOn(`[...document.querySelectorAll(".lesson > p .try")].at(-1)`) }
	const lesson = `document.querySelector(".lesson").innerText`

	tab.ClickOn(`document.querySelector(".question button")`)
	open(follow)
	tab.Wait(lesson + `.includes("✓ Look")`)
	run.Finish()
	reload()
	run.Finish()
	if browser.Eval[bool](tab, lesson+`.includes("Well done")`) {
		t.Fatal("the second step is done, though the student has done nothing")
	}
	open(follow)
	open(func() { pick(tab, "commit", "after") })
	reload()
	run.Finish()
	tab.Wait(lesson + `.includes("Well done")`)
}

// TestPackageLacksTheTeachersLesson: the Share panel says so beside its button.
func TestPackageLacksTheTeachersLesson(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en&lesson=path-gossip#gossip/rumor")
	tab.Wait(`document.querySelector(".lesson")`)
	tab.Click("#tab-share")
	const said = `document.querySelector("#share-marks ~ [role=status]")`
	tab.Wait(said)
	if !browser.Eval[bool](tab, said+`.textContent.includes("not the one that is open here")`) {
		t.Errorf("beside the button stands %q", tab.Script(said+".textContent"))
	}
}
