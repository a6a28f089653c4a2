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

// TestQuestionInAComment: it is not asked, and the answers to the others stay in their places.
func TestQuestionInAComment(t *testing.T) {
	t.Parallel()
	var commented atomic.Bool
	host := teachersHost(t, func(string) string {
		first := "??? First?\n    - [x] A\n    - [ ] B\n"
		if commented.Load() {
			first = "<!--\n" + first + "-->\n"
		}
		return "# Three\n" + first + "??? Second?\n    - [ ] C\n    - [x] D\n??? Third?\n    - [x] E\n    - [ ] F\n"
	})
	tab := around(t, host, courseWith(t, "launch.html?lang=en&amp;lesson="+host+"/a.md#gossip/rumor?n=20"))
	const panel = `frames[0]?.frames[0]?.document.querySelector("#panel")`
	answer := func(choice string) {
		tab.ClickOn(`[...` + panel + `?.querySelectorAll(".question button") ?? []].find((b) => b.textContent === "` + choice + `")`)
		tab.Wait(`heard.some(({ statement }) => statement?.result?.response)`)
	}
	answer("D")

	commented.Store(true)
	tab.Reload()
	tab.Wait(panel + `?.querySelector(".standing")`)
	if got := tab.Script(panel + `.innerText`); !strings.Contains(got, "1 of 2 answered, 1 right") || strings.Contains(got, "First?") {
		t.Fatalf("the lesson says %q", got)
	}
	answer("E")
	const score = `heard.findLast(({ statement }) => statement?.result?.score)?.statement.result.score`
	tab.Wait(score)
	if got := tab.Script(score + `.scaled`); got != "1" {
		t.Errorf("the right answers have the score %s", got)
	}
}

// TestStepInAnOlderTab: it does not set back what has been done in another. A comment in its code is no heading.
func TestStepInAnOlderTab(t *testing.T) {
	t.Parallel()
	host := teachersHost(t, func(string) string {
		return strings.Repeat("# Look\n```\n# a comment\n```\n[Play it](#gossip/rumor?n=20 \"moment 1\")\n", 3)
	})
	tab := around(t, host, browser.Serve(t)+"?lang=en&lesson="+host+"/a.md#gossip/rumor?n=21")
	const heading = `document.querySelector(".lesson h3")`
	tab.Wait(heading)
	if got := tab.Script(heading + `.textContent`); got != "1/3 Look" {
		t.Errorf("the first heading is %q", got)
	}
	kept := `localStorage["grapevine-` + host + `/a.md"]`
	tab.Script(kept + ` = "2/3"`)
	tab.ClickOn(`document.querySelector(".lesson .try")`)
	tab.Wait(`document.querySelector(".lesson").innerText.includes("✓")`)
	if got := tab.Script(kept); got != "2/3" {
		t.Errorf("the browser has kept %q, expected 2/3", got)
	}
}

// TestSandboxWithoutScripts: some editors add one to each frame, and the lab says so.
func TestSandboxWithoutScripts(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(courseWith(t, `embed.html" sandbox="allow-same-origin`))
	tab.Expect("Blocked script execution")
	const text = `frames[0]?.document.body?.innerText`
	tab.Wait(text + `?.includes("needs JavaScript")`)
	if got := tab.Script(text); !strings.Contains(got, "allow-scripts") {
		t.Errorf("the frame says %q", got)
	}
}

// TestDragOverAChoice: that selects its words, and is no answer. A click that slips is one.
func TestDragOverAChoice(t *testing.T) {
	t.Parallel()
	host := teachersHost(t, func(string) string { return "??? Who?\n    - [ ] Nobody whom we know\n    - [x] One\n" })
	tab := around(t, host, browser.Serve(t)+"?lang=en&marks=graded&lesson="+host+"/a.md#gossip/rumor?n=20")
	const words = `document.querySelector(".question button span")`
	tab.Wait(words)
	at := browser.Eval[struct{ X, Y float64 }](tab, words+`.getBoundingClientRect().toJSON()`)
	tab.Drag(at.X+1, at.X+80, at.Y+8)
	if got := tab.Script(`String(getSelection())`); !strings.HasPrefix(got, "Nobody") {
		t.Errorf("%q is selected", got)
	}
	// Where answers count, the first one stays.
	at = browser.Eval[struct{ X, Y float64 }](tab, `document.querySelectorAll(".question button span")[1].getBoundingClientRect().toJSON()`)
	tab.Drag(at.X+1, at.X+8, at.Y+8)
	const chosen = `document.querySelector(".question [aria-pressed=true] span")`
	tab.Wait(chosen)
	if got := tab.Script(chosen + `.textContent`); got != "One" {
		t.Errorf("the answer is %q", got)
	}
}

// TestLaunchTakesChangedLinks: it finds the lesson of a link that a mail or a template has changed.
func TestLaunchTakesChangedLinks(t *testing.T) {
	t.Parallel()
	site := browser.Serve(t)
	for _, link := range []string{"rpc%2Fgrpc%3Fseed%3D7", "RPC/GRPC?seed=7"} {
		tab := chromium(t).Open(site + "launch.html#" + link)
		tab.Wait(`frames[0]?.location.hash.startsWith("#rpc/grpc?seed=7")`)
	}
}
