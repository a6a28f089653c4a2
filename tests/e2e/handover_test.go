package e2e

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/tests/e2e/browser"
)

const (
	inEditor   = `document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content").textContent`
	editorSays = `document.querySelector("#editor .said")?.textContent`
)

// choosingFiles shows the editor in a page whose file dialog answers with what openFile has put there.
func choosingFiles(t *testing.T) *browser.Tab {
	t.Helper()
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/echo", browser.View{Before: `HTMLInputElement.prototype.click = function () {
		const chosen = new DataTransfer();
		chosen.items.add(new File([Uint8Array.fromHex(globalThis.file)], "node.js"));
		this.files = chosen.files;
		this.dispatchEvent(new Event("change"));
	}`})
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(inEditor)
	return tab
}

func editorButton(name string) string {
	return fmt.Sprintf(`[...document.querySelectorAll("#editor button")].find((b) => b.textContent === %q)`, name)
}

func openFile(tab *browser.Tab, content string) {
	tab.Script(fmt.Sprintf(`globalThis.file = "%x"`, content))
	tab.ClickOn(editorButton("Open a file …"))
}

// TestFileOverTypedCode: what was typed outlasts the files that are opened over it, before and after a reload.
func TestFileOverTypedCode(t *testing.T) {
	t.Parallel()
	tab := choosingFiles(t)
	paste(tab, "// typed")
	tab.Wait(inEditor + ` === "// typed"`)
	for _, content := range []string{"// a wrong file", "// another"} {
		openFile(tab, content)
		tab.Wait(fmt.Sprintf("%s === %q", inEditor, content))
		if said := tab.Script(editorSays); !strings.Contains(said, "Your other code") {
			t.Fatalf("over typed code, the editor says %q", said)
		}
	}
	tab.Reload()
	opened(tab, "own/echo")
	tab.Script(`document.querySelector('#tab-code:not([aria-expanded="true"])')?.click(), "shown"`)
	tab.Wait(inEditor + ` === "// another"`)
	for _, content := range []string{"// after the reload", "", "// after an empty one"} {
		openFile(tab, content)
		tab.Wait(fmt.Sprintf("%s === %q", inEditor, content))
	}
	tab.ClickOn(editorButton("Your other code"))
	tab.Wait(inEditor + ` === "// typed"`)
}

// TestUndoingASwitch: Ctrl+Z and Ctrl+Y go between versions of code, and both typed ones are kept.
func TestUndoingASwitch(t *testing.T) {
	t.Parallel()
	tab := choosingFiles(t)
	shows := func(text string) {
		t.Helper()
		tab.Wait(fmt.Sprintf("%s === %q", inEditor, text))
		tab.Script(`window.shownAt = performance.now()`)
		tab.Wait(`performance.now() > shownAt + 600`) // quicker changes are undone as one
	}
	control := func(key, text string) {
		t.Helper()
		tab.Script(fmt.Sprintf(`document.querySelector("#editor .code").shadowRoot.querySelector(".cm-content")
			.dispatchEvent(new KeyboardEvent("keydown", { key: %q, ctrlKey: true }))`, key))
		shows(text)
		if kept := tab.Script(`Object.values(localStorage).join()`); !strings.Contains(kept, "// first") || !strings.Contains(kept, "// second") {
			t.Fatalf("after Ctrl+%s to %q the browser keeps only %q", key, text, kept)
		}
	}
	paste(tab, "// first")
	openFile(tab, "// a file")
	shows("// a file")
	paste(tab, "// second")
	shows("// second")
	tab.ClickOn(editorButton("Your other code"))
	shows("// first")
	control("z", "// second")
	control("y", "// first")

	openFile(tab, "// another")
	shows("// another")
	control("z", "// first")
	control("y", "// another")

	tab.Script(`location.hash = "` + withCode("own/echo", "// a friend's") + `"`)
	tab.Wait(editorButton("Show theirs"))
	tab.ClickOn(editorButton("Show theirs"))
	shows("// a friend's")
	tab.ClickOn(editorButton("Your other code"))
	shows("// another")
	control("z", "// a friend's")
}

// TestFileInAnotherEncoding: it is opened, and the visitor hears that letters are lost.
func TestFileInAnotherEncoding(t *testing.T) {
	t.Parallel()
	tab := choosingFiles(t)
	openFile(tab, "// GBK \xc4\xe3\xba\xc3")
	tab.Wait(inEditor + `.startsWith("// GBK")`)
	if said := tab.Script(editorSays); !strings.Contains(said, "UTF-8") {
		t.Errorf("the editor says %q", said)
	}
}
