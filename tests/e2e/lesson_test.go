package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"grapevine/tests/e2e/browser"
)

// courseWith serves the site, and beside it course.html with a frame of this address, amid other things.
func courseWith(t *testing.T, address string) string {
	t.Helper()
	mux := http.NewServeMux()
	mux.Handle("/", http.FileServer(http.Dir(browser.Built(t, "site"))))
	mux.HandleFunc("/course.html", func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `<!doctype html><link rel="icon" href="data:,"><body style="height: 300vh; padding-top: 100px">
<iframe src="%s" width="100%%" height="500"></iframe>`, address)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.URL + "/course.html"
}

// teachersHost serves lessons by their paths, and lets browsers keep them for an hour.
func teachersHost(t *testing.T, lesson func(path string) string) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Access-Control-Allow-Origin", "*")
		w.Header().Set("Cache-Control", "max-age=3600")
		fmt.Fprint(w, lesson(r.URL.Path))
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// TestLessonCorrected: a teacher who indents by tabs is told that the languages differ, and
// corrects one. The next mark is made by the new text, whatever the browser has kept.
func TestLessonCorrected(t *testing.T) {
	t.Parallel()
	var corrected atomic.Bool
	host := teachersHost(t, func(path string) string {
		if path == "/en.md" && !corrected.Load() {
			return "??? Who begins?\n\t- [ ] All\n\t- [x] One\n"
		}
		return "??? Who begins?\n\t- [x] One\n\t- [ ] All\n"
	})
	address := "launch.html?lang=en&amp;amp;lesson=" + host + "/{lang}.md#gossip/rumor?n=20" // escaped once too often
	tab := around(t, host, courseWith(t, address))
	const panel = `frames[0]?.frames[0]?.document.querySelector("#panel")`
	tab.Wait(panel + `?.innerText.includes("Line 1: from here on, the English and the Chinese lesson differ")`)

	corrected.Store(true)
	tab.Script(`frames[0].location.hash = "gossip/rumor?n=21"`)
	const first = panel + `?.querySelector(".question button")`
	tab.Wait(first + `?.textContent === "One" && !` + panel + `.innerText.includes("differ")`)
	tab.ClickOn(first)
	const score = `heard.findLast(({ statement }) => statement?.result?.score)?.statement.result.score`
	tab.Wait(score)
	if got := tab.Script(score + `.scaled`); got != "1" {
		t.Errorf("the right answer has the score %s", got)
	}
}

// TestStepInACourse: the full page in a frame reads its address as an embed does, and when
// a step is done, the course's page stays where it is.
func TestStepInACourse(t *testing.T) {
	t.Parallel()
	host := teachersHost(t, func(string) string {
		return strings.Replace(asked, "\n\n??? Who", "\n\n[Play it](#gossip/rumor?n=20 \"moment 1\")\n\n??? Who", 1)
	})
	tab := around(t, host, courseWith(t, "embed.html?show=ALL&lesson="+host+"/a.md#gossip/rumor?n=21&theme=dark"))
	const page = `frames[0]?.document`
	tab.ClickOn(page + `?.querySelector(".question button")`)
	if got := tab.Script(page + `.documentElement.dataset.theme`); got != "dark" {
		t.Errorf("theme=dark behind the run gives the theme %q", got)
	}
	tab.ClickOn(page + `.querySelector(".lesson .try")`)
	tab.Wait(page + `.querySelector(".lesson > h3")?.textContent.startsWith("✓")`)
	if got := tab.Script(`scrollY`); got != "0" {
		t.Errorf("the course's page has scrolled by %s pixels", got)
	}
}
