package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"grapevine/tests/e2e/browser"
)

// TestMarksKept: a mark stays where others lose theirs: when somebody comes back to the
// course by the browser's button, whose memory has a page that the platform is done with,
// when he reloads the lesson alone or the page within it, and when it was open in a second window, that closes last.
func TestMarksKept(t *testing.T) {
	const answered = lesson + `?.querySelector(".standing")?.textContent.includes("1 of 2 answered")`
	const passed = `(({ cmi }) => (cmi.core ? cmi.core.lesson_status : cmi.success_status) === "passed" && cmi.suspend_data === "21 done")(JSON.parse(localStorage.kept))`
	for standard := range runtimes {
		dir := t.TempDir()
		packed(t, filepath.Join(dir, "course"), "-standard", standard, "-pass", "60")
		platformIn(t, dir, standard)
		for name, page := range map[string]string{
			"away.html": `Elsewhere`,
			"both.html": `<iframe src="index.html" style="width: 100%; height: 45vh"></iframe><iframe src="index.html" style="width: 100%; height: 45vh"></iframe>`,
		} {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(`<!doctype html><link rel="icon" href="data:,">`+page), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		site, _ := plainServer(t, dir)

		tab := chromium(t).Open(site)
		tab.Expect("404")                 // the program is there in its packed form only
		tab.Expect("is already finished") // and the reloaded page asks for it
		answer(tab, lesson, "Many")
		tab.Wait(`localStorage.kept && JSON.parse(localStorage.kept).cmi.suspend_data.startsWith("2")`)
		browser.Eval[any](tab, `void (frames[0].frames[0].older = true, frames[0].frames[0].location.reload())`)
		tab.Wait(`!frames[0].frames[0].older && ` + answered)
		browser.Eval[any](tab, `void (location.href = "away.html")`)
		tab.Wait(`document.body?.textContent.includes("Elsewhere")`)
		tab.Back()
		tab.Wait(answered)
		tab.Wait(`performance.getEntriesByType("navigation")[0].type !== "navigate"`) // the platform's page has come anew
		tab.Wait(answered)
		browser.Eval[any](tab, `void (globalThis.older = true, frames[0].location.reload())`)
		tab.Wait(`!globalThis.older && ` + answered)
		answer(tab, lesson, "One")
		tab.Wait(passed)
		tab.Close()

		tab = chromium(t).Open(site + "both.html")
		tab.Expect("404")
		const first, second = `frames[0]?.frames[0]?.frames[0]?.document`, `frames[1]?.frames[0]?.frames[0]?.document`
		tab.Wait(second + `?.querySelector(".question button")`)
		answer(tab, first, "Many")
		answer(tab, first, "One")
		tab.Wait(second + `?.querySelector(".standing")?.textContent.includes("2 of 2 answered")`)
		browser.Eval[any](tab, `void document.querySelectorAll("iframe")[1].remove()`)
		if !browser.Eval[bool](tab, passed) {
			t.Errorf("%s: the window that closes last leaves %s", standard, tab.Script(`localStorage.kept`))
		}
		tab.Close()
	}
}

// TestPlatformsWays: marks reach a platform whose object comes later than the lesson, and
// one that has begun the session by itself.
func TestPlatformsWays(t *testing.T) {
	dir := t.TempDir()
	packed(t, filepath.Join(dir, "course"))
	platformIn(t, dir, "1.2")
	page := `<!doctype html><link rel="icon" href="data:,"><script src="scorm.js"></script>
<iframe src="course/launch.html" style="width: 100%; height: 90vh"></iframe>
<script>setTimeout(() => (globalThis.API = new Scorm12API({ autocommit: false })).LMSInitialize(""), 600)</script>`
	if err := os.WriteFile(filepath.Join(dir, "index.html"), []byte(page), 0o644); err != nil {
		t.Fatal(err)
	}
	site, _ := plainServer(t, dir)
	tab := chromium(t).Open(site)
	tab.Expect("404")                 // the program is there in its packed form only
	tab.Expect("already initialized") // as it is told a second time
	answer(tab, lesson, "Many")
	tab.Wait(`API.LMSGetValue("cmi.core.score.raw") === "50" && frames[0].document.getElementById("notice").textContent === ""`)
}

// TestLessonWithheld: some platforms' servers send no file whose ending they do not know.
// The package names the ending, and does not blame an address that nobody has written.
func TestLessonWithheld(t *testing.T) {
	dir := t.TempDir()
	packed(t, dir)
	if err := os.RemoveAll(filepath.Join(dir, "lessons")); err != nil {
		t.Fatal(err)
	}
	site, _ := plainServer(t, dir)
	tab := chromium(t).Open(site + "launch.html")
	tab.Expect("404")
	tab.Wait(`document.getElementById("notice")?.textContent.includes(".md")`)
}

// TestLessonComesLate: a teacher's lesson that cannot be fetched is not taken for one
// without questions, and can be asked for again.
func TestLessonComesLate(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(browser.Built(t, "site"))); err != nil {
		t.Fatal(err)
	}
	site, _ := plainServer(t, dir)
	tab := chromium(t).Open(site + "index.html?lang=en&marks=graded&lesson=own.md#gossip/rumor")
	tab.Expect("404")
	again := `[...document.querySelectorAll("#panel button")].find((button) => button.textContent === "Try again")`
	tab.Wait(again)
	if err := os.WriteFile(filepath.Join(dir, "own.md"), []byte(asked), 0o644); err != nil {
		t.Fatal(err)
	}
	browser.Eval[any](tab, again+`.click()`)
	tab.Wait(`document.querySelector(".standing")?.textContent.includes("0 of 2 answered")`)
}

// TestLoginPageIsNoLesson: it has no questions, so watching the run would complete it.
func TestLoginPageIsNoLesson(t *testing.T) {
	t.Parallel()
	const login = `globalThis.fetch = async () => new Response("<h1>Log in", { headers: { "content-type": "text/html" } })`
	tab := chromium(t).OpenView(browser.Serve(t)+"launch.html?lang=en#gossip/rumor", browser.View{Before: login})
	tab.Expect("Failed to fetch") // what Chromium calls every error of a body
	tab.Wait(`frames.length || document.getElementById("notice")?.textContent.includes("could not be fetched")`)
	if browser.Eval[bool](tab, `frames.length > 0`) {
		t.Error("the lesson has begun")
	}
}
