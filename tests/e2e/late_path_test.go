package e2e

import (
	"strings"
	"testing"
	"time"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
)

const firstChoice = `document.querySelector(".lesson fieldset button")`

// TestPathBeginsAgainOnce: a link that kept "again" would erase the steps of whatever path is opened next.
func TestPathBeginsAgainOnce(t *testing.T) {
	t.Parallel()
	site, release := holding(t, "given.js")
	tab := chromium(t).Open(site + "?lang=en&lesson=path-rpc&again#rpc/call")
	tab.Wait(`document.documentElement.dataset.state === "open"`)
	tab.Click("#all-labs")
	tab.Wait(`document.querySelector(".way a")`)
	release()
	tab.Wait(firstChoice)
	if got := tab.Script(`document.querySelector('.way a[href*="again"]')?.href ?? ""`); got != "" {
		t.Errorf("a link leads to %s", got)
	}
}

// TestPathInALanguageThatWasLeft: a text that comes late does not replace the one asked for since.
func TestPathInALanguageThatWasLeft(t *testing.T) {
	t.Parallel()
	site, release := holding(t, "zh/path-rpc.md")
	tab := chromium(t).Open(site + "?lang=en&lesson=path-rpc#rpc/call")
	tab.Wait(firstChoice)
	tab.Click("#head [lang=zh]")
	tab.Click("#head [lang=en]")
	tab.Wait(firstChoice)
	release()
	time.Sleep(time.Second) // nothing should happen
	tab.ClickOn(firstChoice)
	tab.Wait(`document.querySelector(".lesson .try")`)
	if got := tab.Script(`document.querySelector(".lesson .try").textContent`); got != "Play the call" {
		t.Errorf("the English page says %q", got)
	}
}

// TestGoalReachedWhileThePathLoads: the step is done, though the run has ended before the text came.
func TestGoalReachedWhileThePathLoads(t *testing.T) {
	t.Parallel()
	site, release := holding(t, "zh/path-rpc.md")
	tab := chromium(t).Open(site + "?lang=en&lesson=path-rpc#rpc/call?t=1ms")
	run := live.Attach(t, tab)
	tab.ClickOn(firstChoice)
	tab.Wait(`document.querySelector(".lesson .try")`)
	tab.Click("#head [lang=zh]")
	run.Finish()
	time.Sleep(time.Second) // until the engine is silent
	release()
	tab.Wait(`document.querySelector(".lesson")`)
	if got := browser.Eval[string](tab, `new Promise((done) => setTimeout(() => done(localStorage["grapevine-path-rpc"] ?? ""), 500))`); got != "1/6" {
		t.Errorf("steps done: %q, want 1/6", got)
	}
}

// TestOurPathIsTriedAgain: the student gets a button, not the advice for a teacher's host.
func TestOurPathIsTriedAgain(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=zh&lesson=path-rpc#rpc/call")
	tab.Wait(firstChoice)
	tab.Script(`globalThis.working = fetch, fetch = () => Promise.reject(new TypeError()), true`)
	tab.Click("#head [lang=en]")
	tab.Wait(`document.querySelector("#panel").innerText.includes("could not be fetched")`)
	tab.Script(`fetch = working, true`)
	tab.ClickOn(`[...document.querySelectorAll("#panel button")].find((button) => button.textContent === "Try again")`)
	tab.Wait(firstChoice)
}

// TestLaunchAddressChangesWhileLoading: the lab of the latest address is the one that is marked.
func TestLaunchAddressChangesWhileLoading(t *testing.T) {
	t.Parallel()
	site, release := holding(t, "gossip-rumor.md")
	tab := chromium(t).Open(site + "launch.html?lang=zh#gossip/rumor")
	tab.Wait(`document.documentElement.lang === "zh"`)
	tab.Script(`location.hash = "rpc/call"`)
	time.Sleep(time.Second)
	release()
	tab.Wait(`document.querySelector("iframe")`)
	if got := tab.Script(`document.querySelector("iframe").src`); !strings.HasSuffix(got, "#rpc/call") {
		t.Errorf("the frame shows %s, want rpc/call", got)
	}
}
