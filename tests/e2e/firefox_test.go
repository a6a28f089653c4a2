package e2e

import (
	"testing"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/firefox"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// TestFirefox walks one visitor's path in another browser: look, step, play,
// and on to the end. Then it plays all that must come out alike.
func TestFirefox(t *testing.T) {
	t.Parallel()
	window := firefox.Open(t, browser.Serve(t)+"#gossip/rumor?n=20&seed=3&t=200ms") // or it may be over before the page is up
	run := live.Attach(t, window)
	window.Wait("performance.getEntriesByName('first-picture').length")
	before := run.Until("stood at the link's instant", func(s api.Status) bool { return s.Now > 0 && !s.Seeking && !s.Playing })
	window.Click("#step")
	run.Until("went one event on", func(s api.Status) bool { return s.Events > before.Events })
	window.Click("#play")
	run.Until("played", func(s api.Status) bool { return s.Playing || s.Finished })
	end := run.Finish()
	if !end.Finished || end.Events <= before.Events {
		t.Errorf("the run ended with %d events (finished: %v), expected more than the %d at first",
			end.Events, end.Finished, before.Events)
	}
	agree(t, run, func(link string, _ bool) { run.Open(link) })
}
