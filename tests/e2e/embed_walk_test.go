package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"grapevine/tests/e2e/browser"
)

// finds has a frame say where something in it is, and what stands there: the page around may
// not look into it.
const finds = `if (parent !== self) addEventListener("message", ({ data }) => {
	if (!data.find) return;
	const found = document.querySelector(data.find), at = found?.getBoundingClientRect();
	parent.postMessage({ found: at?.width ? { x: at.x + at.width / 2, y: at.y + at.height / 2, text: found.textContent } : {} }, "*");
}); else {
	globalThis.find = (selector) => new Promise((done) => {
		const hear = ({ data }) => data.found && (removeEventListener("message", hear), done(data.found));
		addEventListener("message", hear);
		frames[0].postMessage({ find: selector }, "*");
	});
	globalThis.order = (action, time) => frames[0].postMessage({ context: "grapevine", action, time }, "*");
}`

// TestWhyARecordVanishedInAFrame goes the way of a student in a course page of another origin,
// in Chinese and on a phone, and leaves the frame at no step: a record is lost; back to the
// moment that says why; one setting changed; all survive; and a friend gets the link.
func TestWhyARecordVanishedInAFrame(t *testing.T) {
	t.Parallel()
	site, _ := plainServer(t, browser.Built(t, "site"))
	dir := t.TempDir()
	page := `<!doctype html><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,"><title>A course</title>
		<iframe src="` + site + `embed.html?lang=zh&theme=light&autoplay#queue/kafka-replicas?partitions=1&acks=1&records=80&every=100ms&seed=1&v=2&` +
		`do=5s+slow+broker/0+to+broker/1-2+500ms;6s+crash+broker/0;8s+heal;12s+restart+broker/0" width="100%" height="480"></iframe><textarea></textarea>`
	if err := os.WriteFile(filepath.Join(dir, "index.html"), []byte(page), 0o644); err != nil {
		t.Fatal(err)
	}
	elsewhere, _ := plainServer(t, dir)
	tab := chromium(t).OpenView(elsewhere, browser.View{Width: 390, Height: 844, Phone: true, Before: listens + finds})
	tab.Expect("request to another host: " + site)
	touch := func(selector string) {
		t.Helper()
		type point struct{ X, Y float64 }
		at := browser.Eval[point](tab, `(async () => {
			for (;;) {
				const found = await find("`+selector+`"), frame = document.querySelector("iframe").getBoundingClientRect();
				if (found.text !== undefined) return { X: found.x + frame.x, Y: found.y + frame.y };
			}
		})()`)
		tab.Touch(at.X, at.Y)
	}
	end := func(ok string) {
		t.Helper()
		tab.Wait(`last("progress")?.playing`)
		tab.Script(`heard.splice(0), order("seek", 1000)`)
		tab.Wait(`last("finished")?.ok === ` + ok)
	}

	end("false")
	touch("#claim .number")
	tab.Wait(`last("progress").time > 10 && last("progress").time < 11`)
	if said := tab.Script(`find("#claim").then(({ text }) => text)`); !strings.Contains(said, "其中却没有的记录：#32") {
		t.Errorf("at the moment that decided it the lab says %q", said)
	}
	tab.Script(`order("play")`)
	end("false")
	touch("#claim .why")
	touch("#why li:nth-child(4) .time") // the crash
	tab.Wait(`last("progress").time === 6`)
	if said := tab.Script(`find("#why").then(({ text }) => text)`); !strings.Contains(said, "主副本不等别人复制就确认了 #32") {
		t.Errorf("asked why, the lab says %q", said)
	}
	touch("#why .heading button")
	tab.Script(`order("play")`)
	end("false")
	touch("#claim .try")
	tab.Wait(`last("ready") && !last("ready").link.includes("acks=1")`) // all in-sync replicas are the lab's own setting
	end("true")
	run := tab.Script(`last("finished").link`) // "ready" may come before the engine has put the link into its own words
	touch("#link")
	tab.Focus("textarea")
	tab.Paste()
	if got, want := tab.Script(`document.querySelector("textarea").value`), site+"?lang=zh&theme=light#"+run; got != want || !strings.Contains(run, "6s+crash+broker/0") {
		t.Errorf("a friend is sent %s, expected %s with the crash", got, want)
	}
}

// TestPanelsInALowFrame: whatever panel is open, the bar that closes it stays in reach, and
// the sequence view has room for what it draws.
func TestPanelsInALowFrame(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=zh#gossip/rumor", browser.View{Width: 358, Height: 480, Phone: true})
	opened(tab, "gossip/rumor")
	for _, panel := range []string{"labs", "sequence", "share"} {
		tab.Click("#tab-" + panel)
		tab.Wait(`document.documentElement.dataset.panel === "` + panel + `"`)
		if bottom := browser.Eval[float64](tab, `document.getElementById("tabs").getBoundingClientRect().bottom`); bottom > 480 {
			t.Errorf("with the panel %s open, the bar below it ends at %v of 480 pixels", panel, bottom)
		}
		if panel == "sequence" {
			tab.Wait(`document.getElementById("sequence").clientHeight > 100`)
		}
	}
}
