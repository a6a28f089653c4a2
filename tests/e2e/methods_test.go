package e2e

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"grapevine/tests/e2e/browser"
)

// TestMethodsInARow: a page need not wait for one method to take effect before it calls the next.
func TestMethodsInARow(t *testing.T) {
	site, _ := plainServer(t, browser.Built(t, "site"))
	for _, show := range []string{"playback", "all"} {
		t.Run(show, func(t *testing.T) {
			tab := around(t, site, samples(t, site)+"events.html")
			tab.Wait(`last("ready")`)
			do := func(calls, until string) {
				t.Helper()
				tab.Script(`heard.length = 0, ` + calls + `, "sent"`)
				tab.Wait(`heard.some(({ event, time, playing }) => event === "progress" && ` + until + `)`)
			}
			// Out of view, a lab that stands at an instant has not been started.
			do(`lab.style.marginTop = "300vh", lab.show = "`+show+`", lab.start = "1s", lab.play()`, `playing && time > 1`)
			do(`lab.pause(), lab.pause(), lab.seek(2)`, `!playing && time === 2`)
			do(`lab.play(), lab.pause(), lab.seek(3)`, `!playing && time === 3`)
			do(`lab.play(), lab.play()`, `playing && time > 3`)
			do(`lab.pause(), lab.seek(0), lab.play()`, `playing && time > 0 && time < 3`)
			do(`lab.seek(1000)`, `last("finished")`)
			do(`lab.seek(5), lab.play()`, `playing && time > 5`)
			// On its way back the run passes earlier instants, but only briefly.
			if got := tab.Script(`String(heard.filter((m) => m.playing && m.time < 5).length > 2)`); got != "false" {
				t.Error("after the end, seek(5) and play() have played the run from its beginning")
			}
			do(`lab.seek(1000)`, `last("finished")`)
			do(`lab.play(), lab.play()`, `playing && time > 0 && time < 5`)
			// Another seed loads the lab anew, so both calls come before it is ready.
			do(`lab.seed = "8", lab.play(), lab.seek(1000)`, `last("finished")`)
			time.Sleep(time.Second) // nothing more should happen
			if got := tab.Script(`String(last("progress").playing)`); got != "false" {
				t.Error("before ready, play() and a seek to the end have played the run again")
			}
			do(`lab.seed = "9", lab.start = null, lab.pause(), lab.seek(2)`, `!playing && time === 2`)
		})
	}
}

// TestLinkAfterRun: link() gives the run that was asked for last, as its "ready" has named it.
// That is without seed and version if an embed is ready before it has started.
func TestLinkAfterRun(t *testing.T) {
	site, _ := plainServer(t, browser.Built(t, "site"))
	for _, show := range []string{"playback", "all"} {
		t.Run(show, func(t *testing.T) {
			tab := around(t, site, samples(t, site)+"events.html")
			tab.Wait(`last("ready")`)
			announced := ""
			for _, c := range []struct{ calls, want string }{
				{`lab.show = "` + show + `", lab.run("rpc/call")`, "rpc/call"},
				{`lab.run("rpc/call?colour=red"), lab.run("rpc/semantics")`, "rpc/semantics"},
				{`lab.seek(-1), lab.run("rpc/call")`, "rpc/call"},
				{`lab.run("no/lab")`, "rpc/call"},
			} {
				tab.Script(`heard.length = 0, ` + c.calls + `, lab.link(), "sent"`)
				tab.Wait(`last("link")`)
				announced = cmp.Or(tab.Script(`last("ready")?.link ?? ""`), announced)
				if got := tab.Script(`last("link").link`); !strings.HasPrefix(got, c.want) || !strings.HasPrefix(got, announced) {
					t.Errorf("after %s the link is %s, want one of %s, which was ready as %s", c.calls, got, c.want, announced)
				}
			}
		})
	}
}
