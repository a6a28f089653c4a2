package e2e

import (
	"fmt"
	"os"
	"testing"

	"grapevine/tests/e2e/browser"
	"grapevine/wasm/api"
)

// mostPresets is the lab that has the most of them, and their number.
func mostPresets(t *testing.T) (lab string, presets int) {
	t.Helper()
	catalogue, err := os.ReadFile(browser.Built(t, "catalogue.cbor"))
	if err != nil {
		t.Fatal(err)
	}
	frame, err := api.UnmarshalFrame(catalogue)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range frame.(api.Hello).Labs {
		if len(l.Presets) > presets {
			lab, presets = l.ID, len(l.Presets)
		}
	}
	return lab, presets
}

// TestPresetsInSight: on a laptop, a projector and a phone all presets of a lab
// can be clicked without scrolling, and then the picture is to be seen.
func TestPresetsInSight(t *testing.T) {
	lab, presets := mostPresets(t)
	site := browser.Serve(t)
	for _, view := range []browser.View{{Width: 1366, Height: 768}, {Width: 1280, Height: 720}, {Width: 390, Height: 844, Phone: true}} {
		tab := chromium(t).OpenView(site+"?lang=en#"+lab, view)
		opened(tab, lab)
		if view.Phone {
			tab.Click("#tab-labs")
			tab.Wait(`document.querySelector("#left").clientHeight`)
		}
		const inSight = `[...document.querySelectorAll("#left .choices a")].filter((a) => {
			const { left, right, top, bottom } = a.getBoundingClientRect(), x = (left + right) / 2;
			return document.elementFromPoint(x, top + 1) === a && document.elementFromPoint(x, bottom - 1) === a;
		}).length`
		if got := browser.Eval[int](tab, inSight); got != presets+1 {
			t.Errorf("at %dx%d %d presets of %s are in sight, expected all %d and the default settings", view.Width, view.Height, got, lab, presets)
		}
		tab.Click("#left .choices li:last-child a")
		tab.Wait(`document.querySelector("#left .choices li:last-child a[aria-current]")`)
		if view.Phone {
			tab.Wait(fmt.Sprintf(`document.elementFromPoint(%d, %d).matches("#stage canvas")`, view.Width/2, view.Height/2))
		} else {
			noLoneCharacter(t, tab)
		}
		tab.Close()
	}
}

// noLoneCharacter writes Chinese labels of many lengths over the first preset's: each keeps two characters on its last line.
func noLoneCharacter(t *testing.T, tab *browser.Tab) {
	t.Helper()
	const lone = `Array.from({ length: 30 }, (_, i) => i + 2).filter((length) => {
		const text = document.querySelector("#as-it-begins").firstChild, end = new Range();
		text.data = "字".repeat(length);
		end.setStart(text, length - 2);
		end.setEnd(text, length);
		return end.getClientRects().length > 1;
	})`
	if lengths := browser.Eval[[]int](tab, lone); len(lengths) > 0 {
		t.Errorf("labels of %v characters leave the last one alone on its line", lengths)
	}
}

// TestPresetsOfOtherLabs: where a newcomer is told to begin is a preset of another lab,
// and the list of all labs finds presets by a word. Nobody else downloads their names.
func TestPresetsOfOtherLabs(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#")
	tab.Wait(`document.querySelector('#caption a.try[href^="#queue/"]')`)
	if browser.Eval[bool](tab, `performance.getEntriesByType("resource").some((e) => e.name.endsWith("/catalogue.cbor"))`) {
		t.Error("the page fetches all presets before anybody looks for one")
	}
	tab.Click(`#caption a.try[href^="#queue/"]`)
	opened(tab, "queue/kafka-replicas")
	tab.Wait(`document.querySelector("#left .choices a[aria-current]")?.textContent === "Acknowledged by the leader alone"`)
	tab.Click("#all-labs")
	tab.Fill("#find", "blind")
	tab.Wait(`document.querySelector('#catalogue a[href^="#gossip/rumor?"]')?.textContent.startsWith("Blind")`)
}
