package e2e

import "testing"

// TestSecondEngineComesLate: side by side is turned on, off and on before its engine has come. No engine is left behind.
func TestSecondEngineComesLate(t *testing.T) {
	site, release := holding(t, "beside.js")
	tab := chromium(t).Open(site + "?lang=en#rpc/call")
	opened(tab, "rpc/call")
	tab.Script(`globalThis.engines = 0, globalThis.Worker = class extends Worker {
		constructor(url) { super(url); engines++; }
		terminate() { super.terminate(); engines--; }
	}, Promise.all(["rpc/call?seed=2", "", "rpc/call?seed=2"].map((link) => grapevine.both.show(link, "now", "before", "close")))
		.then(() => (globalThis.shown = true)), "asked"`)
	release()
	tab.Wait(`globalThis.shown === true`)
	if got := tab.Script(`String(engines)`); got != "1" {
		t.Errorf("%s engines play the run beside, want 1", got)
	}
}
