package e2e

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"grapevine/tests/e2e/browser"
)

// broken serves a copy of the site in which spoil has been at work.
func broken(t *testing.T, spoil func(dir string) error) string {
	t.Helper()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(browser.Built(t, "site"))); err != nil {
		t.Fatal(err)
	}
	if err := spoil(dir); err != nil {
		t.Fatal(err)
	}
	return browser.ServeFolder(t, dir)
}

// without serves a copy of the site that lacks a program, in all of its forms.
func without(t *testing.T, program string) string {
	t.Helper()
	return broken(t, func(dir string) error {
		var all []error
		for _, form := range []string{"", ".gz", ".br"} {
			all = append(all, os.Remove(versioned(t, dir, program+form)))
		}
		return errors.Join(all...)
	})
}

func TestMissingPage(t *testing.T) {
	site := browser.Serve(t)
	tab := chromium(t).Open(site + "no/such/page.html")
	tab.Expect("404")
	tab.Wait(`document.querySelector("h1").textContent === "There is no such page"`)
}

// says waits for the sentence in the page's box for failures, and the button
// that goes with it.
func says(tab *browser.Tab, sentence, button string) {
	tab.Wait(`document.querySelector("#boot:not([hidden])[role=alert] p")?.textContent.startsWith("` + sentence + `")`)
	tab.Wait(`document.querySelector("#boot button").textContent === "` + button + `"`)
}

// TestNoEngine: where the engine's file does not come, or only a part of it,
// page and embed say so in the visitor's language.
func TestNoEngine(t *testing.T) {
	without := without(t, "page-gossip.wasm")
	half := broken(t, func(dir string) error {
		for _, packed := range []string{".br", ".gz"} {
			os.Remove(versioned(t, dir, "page-gossip.wasm"+packed))
		}
		return os.Truncate(versioned(t, dir, "page-gossip.wasm"), 1_000_000)
	})
	for _, c := range []struct{ address, problem, sentence, button string }{
		{without, "404", "The engine could not be loaded.", "Reload"},
		{without + "embed.html?lang=zh&autoplay", "404", "引擎载入失败。", "重新载入"},
		{half + "?lang=zh", "compile", "引擎已下载，但无法编译。", "重新载入"},
		{half + "embed.html?autoplay", "compile", "The engine was loaded but could not be compiled.", "Reload"},
	} {
		tab := chromium(t).Open(c.address)
		tab.Expect(c.problem)
		tab.Expect("could not be")
		tab.Expect("page-gossip.wasm.gz") // its packed form is asked for, too
		says(tab, c.sentence, c.button)
	}
}

// keepWorker lets a test reach the page's worker.
const keepWorker = `globalThis.Worker = class extends Worker {
	constructor(...what) { super(...what); globalThis.theWorker = this; }
}`

// TestEngineStops: when the worker dies in the middle of a run, page and embed
// say so.
func TestEngineStops(t *testing.T) {
	site := browser.Serve(t)
	for _, c := range []struct{ address, sentence, button string }{
		{site + "?lang=zh", "引擎意外停止。", "重新载入"},
		{site + "embed.html?autoplay", "The engine stopped unexpectedly.", "Reload"},
	} {
		tab := chromium(t).OpenView(c.address, browser.View{Before: keepWorker})
		tab.Expect("The engine stopped unexpectedly")
		// The page's first picture is a recorded one, and comes before the engine.
		tab.Wait("performance.getEntriesByName('first-picture').length && document.documentElement.dataset.state !== 'loading'")
		// A start without a program: the worker's own way to die.
		browser.Eval[any](tab, "theWorker.postMessage({})")
		says(tab, c.sentence, c.button)
	}
}

// TestWorkerDoesNotCome: an engine whose script is not fetched has not stopped, and the
// lab that is open goes on.
func TestWorkerDoesNotCome(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#gossip/rumor")
	opened(tab, "gossip/rumor")
	browser.Eval[any](tab, `globalThis.Worker = class extends Worker {
		constructor() { super("gone.js"); }
	}; location.hash = "rpc/call"`)
	tab.Wait(`document.querySelector("#notices").textContent.includes("This lab could not be fetched")`)
	opened(tab, "gossip/rumor")
}

// TestNoLesson: a lesson that does not come leaves the run alone.
func TestNoLesson(t *testing.T) {
	site := broken(t, func(dir string) error { return os.RemoveAll(filepath.Join(dir, "lessons")) })
	tab := chromium(t).Open(site) // who is here for the first time has the lesson open
	tab.Expect("404")
	opened(tab, "gossip/rumor")
	tab.Wait(`document.getElementById("panel").textContent.includes("The lesson could not be fetched.")`)
	tab.Wait(plays)
}
