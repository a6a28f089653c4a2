package e2e

import (
	"testing"
	"time"

	"grapevine/tests/e2e/browser"
)

// TestEditorComesLate: the visitor has gone on to a lab without code, which the editor must not ask for any.
func TestEditorComesLate(t *testing.T) {
	site, release := holding(t, "editor.js")
	tab := chromium(t).Open(site + "?lang=en#own/echo")
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Script(`location.hash = "rpc/call"`)
	tab.Wait(`location.hash.startsWith("#rpc/call?")`)
	release()
	tab.Wait(`performance.getEntriesByType("resource").some(({ name }) => name.endsWith("editor.js"))`)
	time.Sleep(time.Second) // nothing more should happen
	if got := tab.Script(`document.getElementById("notices").textContent`); got != "" {
		t.Errorf("the page says %q", got)
	}
	tab.Script(`location.hash = "own/echo"`)
	tab.Wait(`location.hash.startsWith("#own/echo?")`)
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code")?.shadowRoot.textContent.includes("echo")`)
}

// TestSaveAfterEndlessCode: the editor has asked an engine that never answered, and takes no other lab's file for that answer.
func TestSaveAfterEndlessCode(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo")
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code")?.shadowRoot.textContent.includes("echo")`)
	paste(tab, `/^(a+)+(?=b)/.test("a".repeat(60));`)
	tab.Click("#editor .run")
	tab.Wait(`document.querySelector("#editor .said").textContent.includes("does not answer")`)
	tab.Script(`grapevine.saveFile = () => (globalThis.saved = true), location.hash = "rpc/call"`)
	tab.Wait(`location.hash.startsWith("#rpc/call?")`)
	tab.Click("#tab-share")
	tab.ClickOn(`[...document.querySelectorAll("#panel button")].find((button) => button.textContent.includes("CSV"))`)
	tab.Wait(`globalThis.saved === true`)
}

// TestEditorOpensDuringAChangeThatFails: it is the editor of the lab that stays, and keeps its drafts under that name.
func TestEditorOpensDuringAChangeThatFails(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo?t=1ms")
	opened(tab, "own/echo")
	tab.Expect("could not be loaded")
	tab.Script(`globalThis.line = Promise.withResolvers(), fetch = () => line.promise, location.hash = "rpc/call"`)
	tab.Wait(`grapevine.isOpening`)
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code")`)
	tab.Script(`line.reject(new TypeError()), true`)
	tab.Wait(`document.querySelector("#editor .code").shadowRoot.textContent.includes("echo")`)
	paste(tab, "// mine")
	tab.Wait(`localStorage["grapevine-code-own/echo"]?.includes("// mine")`)
}
