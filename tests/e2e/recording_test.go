package e2e

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// keepTimes notes the instants that the stage shows.
const keepTimes = `globalThis.times = [];
requestAnimationFrame(function look() {
	const now = globalThis.grapevine?.stage.picture?.now;
	if (now !== undefined && now !== times.at(-1)) times.push(now);
	requestAnimationFrame(look);
})`

// patient has the page wait for its first picture. By itself it gives up after a second, since
// a hidden tab draws none, and a busy machine may need longer.
const patient = `{
	const later = setTimeout;
	globalThis.setTimeout = (call, millis, ...rest) =>
		later(call, millis === 1000 && !performance.getEntriesByName("first-picture").length ? 1e6 : millis, ...rest);
}`

// TestRecording: a lab's own run moves before its engine is there, and when it
// comes, it goes on from what is on the stage. The page loads the file that plays this
// lab alone, and so does an embed, of a run that is not recorded.
func TestRecording(t *testing.T) {
	t.Parallel()
	site := browser.Serve(t)
	for _, lab := range oneOfEach(t) {
		tab := chromium(t).OpenView(site+"#"+lab, browser.View{Before: patient + keepTimes})
		// The engine answers once the stage is its own; from there it goes on.
		run := live.Attach(t, tab)
		at := run.Status().Now
		at = run.Until("went on", func(s api.Status) bool { return s.Now > at || s.Finished }).Now
		tab.Wait(fmt.Sprintf(`times.at(-1) >= %d`, at))
		if !browser.Eval[bool](tab, `performance.getEntriesByName("first-picture")[0].startTime <
			performance.getEntriesByType("resource").find((e) => e.name.endsWith("/worker.js")).startTime`) {
			t.Errorf("%s: the first picture came from the engine", lab)
		}
		if back := browser.Eval[[]float64](tab, `times.filter((now, i) => now < times[i - 1])`); len(back) > 0 {
			t.Errorf("%s: the stage went back to %v µs", lab, back)
		}
		downloaded(t, tab, program(t, lab))
		tab.Go(site + "embed.html?autoplay#" + lab + "?seed=2")
		tab.Wait(`document.getElementById("claim").textContent.length > 10 && Number(document.getElementById("time").value) > 0`)
		downloaded(t, tab, program(t, lab))
		tab.Close()
	}
}

// TestCatalogueMoves: beside the catalogue stands the picture of the lab that is
// pointed at. A page on which nobody opens it downloads nothing for it.
func TestCatalogueMoves(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "#rpc/call")
	opened(tab, "rpc/call")
	const files = `performance.getEntriesByType("resource").filter((e) => e.name.includes("preview")).length`
	if browser.Eval[int](tab, files) > 0 {
		t.Error("the page fetches the catalogue's pictures before it is opened")
	}
	tab.Click("#all-labs")
	tab.Wait(`document.querySelector("#preview p")?.textContent === "A remote call"`)
	tab.Focus(labLink("queue/ptp"))
	tab.Wait(`document.querySelector("#preview p").textContent.startsWith("Point to point")`)
	tab.Press(kb.Escape)
	tab.Wait(`document.querySelector("#preview").offsetWidth === 0`)
}
