package e2e

import (
	"testing"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/tests/e2e/webkit"
	"grapevine/wasm/api"
)

// TestWebKit plays all that must come out alike in Safari's engine. The first run of each
// program is visited: look, step, and play on.
func TestWebKit(t *testing.T) {
	t.Parallel()
	window := webkit.Open(t, browser.Serve(t)+"?lang=zh#rpc/dubbo?t=1s")
	window.Wait("document.querySelector('#left select')") // its choice is wider than the column
	if over := window.Script("left.scrollWidth - left.clientWidth"); over != "0" {
		t.Errorf("the settings scroll sideways by %s px", over)
	}
	run := live.Attach(t, window)
	agree(t, run, func(link string, first bool) {
		if !first {
			run.Open(link)
			return
		}
		run.Open(link + "&t=200ms")
		before := run.Until("stood at the link's instant", func(s api.Status) bool { return s.Now > 0 && !s.Seeking && !s.Playing })
		window.Wait("grapevine.stage.picture?.now > 0")
		window.Click("#step")
		run.Until("went one event on", func(s api.Status) bool { return s.Events > before.Events })
		window.Click("#play")
		run.Until("played", func(s api.Status) bool { return s.Playing || s.Finished })
	})
}
