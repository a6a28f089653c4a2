package e2e

import (
	"testing"

	"grapevine/tests/e2e/browser"
)

// TestChoiceWhileARunOpens: two changes at once, and a third when only the first one's run has opened.
func TestChoiceWhileARunOpens(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#gossip/rumor?clock=cycles&mode=pull")
	opened(tab, "gossip/rumor")
	got := tab.Script(`new Promise((resolve) => {
		const choose = (value) => document.querySelector("input[value=" + value + "]").click();
		const hear = grapevine.onframe;
		let runs = 0;
		grapevine.onframe = (frame) => {
			hear(frame);
			if (!new TextDecoder().decode(frame.subarray(0, 16)).includes("opened")) return;
			if (++runs === 1) choose("push");
			if (runs === 3) resolve(location.hash.includes("clock=cycles"));
		};
		choose("push-pull");
		choose("async");
	})`)
	if got != "false" {
		t.Errorf("the change of the clock is lost: %s", tab.Script("location.hash"))
	}
}

func TestChoiceWhileTheDefaultsOpen(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#gossip/rumor?n=20&mode=pull")
	opened(tab, "gossip/rumor")
	tab.Script(`[...document.querySelectorAll("#left button")].find((b) => b.textContent === "Back to defaults").click(),
		document.querySelector("input[value=push-pull]").click(), true`)
	tab.Wait(`location.hash.includes("mode=push-pull") && !location.hash.includes("n=20")`)
}
