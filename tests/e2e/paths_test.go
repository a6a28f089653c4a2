package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
)

// TestPaths goes through our own paths step by step: a guess, the run that shows what is
// true, and in the end the failure that one other setting repairs.
func TestPaths(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		lang, family, first string
		repair              func(*browser.Tab)
	}{
		{"en", "rpc", "rpc/call", func(tab *browser.Tab) { pick(tab, "semantics", "exactly-once") }},
		{"zh", "queue", "queue/ptp", func(tab *browser.Tab) { pick(tab, "acks", "all") }},
		{"zh", "gossip", "gossip/spread", func(tab *browser.Tab) { tab.Fill("#param-peers", "6") }},
	} {
		t.Run(c.family, func(t *testing.T) {
			tab := chromium(t).Open(fmt.Sprintf("%s?lang=%s&lesson=path-%s#%s", browser.Serve(t), c.lang, c.family, c.first))
			run := live.Attach(t, tab)
			run.Finish() // a run that still plays could tick the first step off right after the guess
			steps := browser.Eval[int](tab, `new Promise((done) => setInterval(() => {
				const all = /^1\/(\d+) /m.exec(document.querySelector(".lesson")?.innerText ?? "");
				if (all) done(Number(all[1]));
			}, 50))`)
			for step := 1; step <= steps; step++ {
				if step < steps {
					// Not at a point: the lesson scrolls when a step is done.
					tab.ClickOn(`document.querySelector(".lesson fieldset li:nth-child(2) button")`)
				}
				// The link to the run has the focus then; a step without a question is clicked.
				tab.Wait(`!document.querySelector(".lesson fieldset") && document.querySelector(".lesson .try")`)
				tab.Script("delete heard.opened")
				if step < steps {
					tab.Wait(`document.activeElement.matches(".lesson .try")`)
					tab.Press(kb.Enter)
				} else {
					tab.ClickOn(`[...document.querySelectorAll(".lesson > p .try")].at(-1)`)
				}
				tab.Wait("heard.opened")
				if step == steps {
					run.Finish()
					tab.Script("delete heard.opened")
					c.repair(tab)
					tab.Wait("heard.opened")
				}
				run.Finish()
				tab.Wait(fmt.Sprintf(`localStorage["grapevine-path-%s"] === "%d/%d"`, c.family, step, steps))
				if step < steps && tab.Script(`document.activeElement.matches(".lesson > h3")`) != "true" {
					t.Errorf("after step %d the focus is not on the heading of its explanation", step)
				}
			}
		})
	}
}

// pick chooses a value of a parameter that is a list or a row of choices.
func pick(tab *browser.Tab, param, value string) {
	list := fmt.Sprintf("select#param-%s", param)
	if browser.Eval[bool](tab, fmt.Sprintf("Boolean(document.querySelector(%q))", list)) {
		tab.Script(fmt.Sprintf(`Object.assign(document.querySelector(%q), {value: %q}).dispatchEvent(new Event("change", {bubbles: true}))`, list, value))
	} else {
		tab.ClickOn(fmt.Sprintf(`document.querySelector('[name="param-%s"][value="%s"]')`, param, value))
	}
}

// TestGivenLesson: a teacher's text is read from where it lies, is never run, and what is
// wrong with it is told.
func TestGivenLesson(t *testing.T) {
	t.Parallel()
	files := map[string]string{
		"/mine-en.md": "# Guess\n\n<img src=x onerror=alert(1)> [a](javascript:alert(1))\n\n[Play it](#rpc/call \"moment 1\")\n\n# Then\n\n[Play on](#rpc/call \"returned held\")\n",
		"/marks.md":   "# A\n\n??? Who?\n    - [ ] One\n    - [x] Two\n\n    Both.\n\n[Play it](#rpc/call \"moment 1\")\n",
		"/mine-zh.md": "# 你好\n",
		"/long.md":    strings.Repeat("a", 100_001),
		"/page.html":  "<html>",
		"/closed.md":  "# Not for others",
	}
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/closed.md" {
			w.Header().Set("Access-Control-Allow-Origin", "*")
		}
		if strings.HasSuffix(r.URL.Path, ".md") {
			w.Header().Set("Content-Type", "text/markdown")
		}
		fmt.Fprint(w, files[r.URL.Path])
	}))
	defer host.Close()
	site := browser.Serve(t)
	shows := func(tab *browser.Tab, words string) {
		t.Helper()
		tab.Wait(fmt.Sprintf(`document.querySelector("#panel")?.innerText.includes(%q)`, words))
	}
	tab := chromium(t).Open(site + "?lang=en&lesson=" + host.URL + "/mine-{lang}.md#rpc/call")
	tab.Expect("request to another host: " + host.URL)
	shows(tab, "This lesson comes from "+host.URL+"/mine-en.md, not from Grapevine.")
	shows(tab, "<img src=x onerror=alert(1)> [a](javascript:alert(1))")
	shows(tab, "Line 3: (javascript:alert(1) leads to no run.")
	shows(tab, "Line 9: this run cannot show “returned held”.")
	tab.Click(".lesson .try")
	shows(tab, "2/2 Then")
	tab.Click("#head [lang=zh]")
	shows(tab, "你好")
	tab.Close()

	// For a gradebook the same text is a lesson whose questions count.
	course := chromium(t).Open(site + "launch.html?marks=practice&lang=en&lesson=" + host.URL + "/marks.md#rpc/call")
	course.Expect("request to another host: " + host.URL)
	const inside = `frames[0]?.document.querySelector("#panel")`
	course.Wait(inside + `?.innerText.includes("0 of 1 answered")`)
	course.ClickOn(inside + `?.querySelector("fieldset li:nth-child(2) button")`)
	course.Wait(inside + `.innerText.includes("1 of 1 answered, 1 right")`)
	course.Close()

	for file, words := range map[string]string{"long.md": "is too long", "page.html": "is no lesson", "closed.md": "could not be fetched"} {
		tab := chromium(t).Open(site + "?lang=en&lesson=" + host.URL + "/" + file + "#rpc/call")
		tab.Expect("request to another host: " + host.URL)
		if file == "closed.md" {
			tab.Expect("closed.md")
			tab.Expect("CORS")
		}
		shows(tab, words)
		tab.Close()
	}
}
