package e2e

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// write puts code into the editor and runs it.
func write(tab *browser.Tab, code string) {
	paste(tab, code)
	tab.Click("#editor .run")
}

// paste puts code into the editor, in the place of all that is there.
func paste(tab *browser.Tab, code string) {
	tab.Wait(`document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content")`)
	tab.Script(fmt.Sprintf(`(() => {
		const content = document.querySelector("#editor .code").shadowRoot.querySelector(".cm-content"), clipboardData = new DataTransfer();
		clipboardData.setData("text/plain", %s[0]);
		content.focus();
		document.execCommand("selectAll");
		content.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
	})()`, list([]string{code})))
}

// withCode is a link to a lab whose nodes run this code.
func withCode(lab, code string) string {
	var packed bytes.Buffer
	w, _ := flate.NewWriter(&packed, flate.BestCompression)
	_, _ = w.Write([]byte(code))
	_ = w.Close()
	return lab + "?do=0s+send+n+program+" + base64.RawURLEncoding.EncodeToString(packed.Bytes())
}

// TestOwnCode: a student's first answer is wrong, and the page says so; a slip of the pen
// is told with its line; the right answer holds, and the link has the code.
func TestOwnCode(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "#own/echo")
	run := live.Attach(t, tab)
	run.Until("opened", func(s api.Status) bool { return strings.HasPrefix(s.Link, "own/echo") })
	if s := run.Finish(); s.Checks[0].State != "failed" {
		t.Errorf("the first draft: %+v", s.Checks)
	}
	tab.Click("#tab-code") // only now, as a teacher does with a link that was handed in
	tab.Wait(`document.querySelector("#editor .said")?.textContent.includes("Please echo 1")`)
	const reference = `#editor .actions [aria-expanded]`
	tab.Wait(`document.querySelector("` + reference + `")`)
	tab.Click(reference)
	tab.Wait(`document.querySelector("#editor").innerText.includes("200,000 loops")`)
	tab.Click(reference)
	write(tab, "on(\"echo\", (body) => {\n  return { type: \"echo_ok\" echo: body.echo };\n});")
	const told = `/line 2 of the code/.test(document.querySelector("#editor .said").textContent)`
	tab.Wait(told)
	run.Finish() // with the draft: its verdict is not that of what stands there
	tab.Script("new Promise((done) => setTimeout(done, 500))")
	if tab.Script(told) != "true" {
		t.Error("what is wrong with the code is not told any more")
	}
	write(tab, "on(\"echo\", (body) => {\n  return { type: \"echo_ok\", echo: body.echo };\n});")
	run.Until("runs the code", func(s api.Status) bool { return strings.Contains(s.Link, "send+n+program+") })
	for _, check := range run.Finish().Checks {
		if check.State != "held" {
			t.Errorf("the right answer: %+v", check)
		}
	}

	friend := chromium(t).Open(browser.Serve(t) + "#" + fragment(tab))
	friend.Wait(`document.querySelector("#tab-code")`)
	friend.Click("#tab-code")
	friend.Wait(`document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content").textContent.includes("echo: body.echo")`)
}

// TestMendedCodeRunsAfterEndlessCode: code that keeps the engine from hearing anything does
// not keep the student from running the next, also if that comes before the engine has answered.
func TestMendedCodeRunsAfterEndlessCode(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo")
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	const (
		endless = `/^(a+)+(?=b)/.test("a".repeat(80));` // one call that takes years, and that no limit can stop midway
		mended  = `on("echo", (body) => ({ type: "echo_ok", echo: body.echo }));`
	)
	write(tab, endless)
	tab.Wait(`location.hash.includes("send+n+program+")`)
	write(tab, mended)
	tab.Wait(`document.querySelector("#editor .said").textContent.includes("every check holds")`)

	tab.Script(fmt.Sprintf(`addEventListener("hashchange", () => (location.hash = %q), { once: true }), (location.hash = %q)`,
		withCode("own/echo", mended)+"&seed=3", withCode("own/echo", endless)+"&seed=2"))
	tab.Wait(`location.hash.includes("seed=3&v=") && document.querySelector("#editor .said").textContent.includes("every check holds")`)
}

// TestLessonLeadsToCode: the focus goes along, so that Tab leads on to the editor's controls.
func TestLessonLeadsToCode(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo?t=0s")
	tab.Wait(`document.querySelector("#tab-code")`)
	tab.Click("#tab-lesson")
	const named = `[...document.querySelectorAll(".lesson button")].find((b) => b.textContent === "Code")`
	tab.Wait(named)
	tab.Script(named + `.focus()`)
	tab.Press(kb.Enter)
	tab.Wait(`document.querySelector("#editor .run")`)
	tab.Press("\t")
	if got := tab.Script(`document.activeElement.className`); got != "run" {
		t.Errorf("after Enter and Tab the focus is on %q, expected the button that runs the code", got)
	}
}

// TestCodeAboveKeyboard: where a phone's keyboard shrinks the page, the code is still in sight.
func TestCodeAboveKeyboard(t *testing.T) {
	t.Parallel()
	tab := chromium(t).OpenView(browser.Serve(t)+"#own/echo?t=0s", browser.View{Width: 375, Height: 380, Phone: true})
	tab.Wait(`document.querySelector("#tab-code")`)
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code")`)
	if high := browser.Eval[int](tab, `document.querySelector("#editor .code").clientHeight`); high < 100 {
		t.Errorf("the code has %d pixels, expected at least 100", high)
	}
}

// TestCodeInALowWindow: in a low frame, on a phone on its side and in a window that is zoomed,
// buttons and words leave five lines for the code.
func TestCodeInALowWindow(t *testing.T) {
	t.Parallel()
	site := browser.Serve(t)
	for _, view := range []browser.View{{Width: 640, Height: 360}, {Width: 560, Height: 315}, {Width: 844, Height: 300}} {
		tab := chromium(t).OpenView(site+"?lang=en#own/echo?t=5s", view)
		tab.Wait(`document.querySelector("#caption .why")`)
		tab.Click("#tab-code")
		tab.Wait(`document.querySelector("#editor .said")?.textContent`)
		if high := browser.Eval[int](tab, `document.querySelector("#editor .code").clientHeight`); high < 120 {
			t.Errorf("the code has %d pixels of %d, expected at least 120", high, view.Height)
		}
		tab.Close()
	}
}

// TestLongVerdictLeavesTheStage: on a phone a verdict of nine lines and a sheet do not take all the room.
func TestLongVerdictLeavesTheStage(t *testing.T) {
	t.Parallel()
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/register", browser.View{Width: 375, Height: 667, Phone: true})
	live.Attach(t, tab).Finish()
	for _, panel := range []string{"inspect", "measures"} {
		tab.Click("#tab-" + panel)
		tab.Wait(`document.documentElement.dataset.panel === "` + panel + `"`)
		if high := browser.Eval[int](tab, `document.querySelector("#stage").clientHeight`); high < 60 {
			t.Errorf("above %s the stage has %d pixels, expected at least 60", panel, high)
		}
	}
}

// TestEditorFollowsLanguage: what it has said of the code is said anew, though the run is over.
func TestEditorFollowsLanguage(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo")
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	write(tab, `on("echo", (body) => ({ type: "echo_ok", echo: body.echo }));`)
	tab.Wait(`document.querySelector("#editor .said").textContent.includes("every check holds")`)
	tab.Click("#head [lang=zh]")
	tab.Wait(`/^[^a-z]+$/.test(document.querySelector("#editor .said").textContent)`)
}

// TestOwnCodeIsKept: what a student has typed is there after a reload, also where a preset
// has taken its place in the run; code that comes by a link goes first, and takes nothing away.
func TestOwnCodeIsKept(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "#own/broadcast")
	has := func(word string) {
		t.Helper()
		tab.Wait(`document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content").textContent.includes("` + word + `")`)
	}
	again := func(word string) {
		t.Helper()
		tab.Reload()
		tab.Wait(`document.querySelector("#tab-code")`)
		tab.Click("#tab-code")
		has(word)
	}
	tab.Wait(`document.querySelector("#tab-code")`)
	tab.Click("#tab-code")
	has("broadcast_ok")
	paste(tab, "// typed, and never run")
	again("never run")

	write(tab, `on("read", () => ({ type: "read_ok", messages: [] })); // has run`)
	tab.Wait(`location.hash.includes("send+n+program+")`)
	paste(tab, "// has changed since")
	again("changed since")
	tab.Script(`location.hash = "own/broadcast?seed=1&v=1&do=1s+cut+n/0-1+n/2-4;3s+heal"`)
	tab.Wait(`/still here/.test(document.querySelector("#editor .said").textContent)`)
	again("changed since")

	tab.Script(`location.hash = "` + withCode("own/broadcast", "// a friend's") + `"`)
	tab.Wait(`location.hash.includes("send+n+program+")`)
	again("a friend's")
	tab.Click("#editor .other")
	has("changed since")
	again("changed since")
	tab.Click("#editor .said button") // shows theirs
	has("a friend's")
	paste(tab, "// a friend's, and better")
	again("and better")
	tab.Click("#editor .other")
	has("changed since")
}

// TestTyping: Tab indents and does not leave, a mistake is told with its place, and so is
// that all checks hold; what is copied then is the run with the code.
func TestTyping(t *testing.T) {
	t.Parallel()
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/broadcast", browser.View{Before: `navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }`})
	said := func(words string) {
		t.Helper()
		tab.Wait(fmt.Sprintf(`document.querySelector("#editor .said").textContent.includes(%q)`, words))
	}
	tab.Wait(`document.querySelector("#tab-code")`)
	tab.Click("#tab-code")
	all := "on(\"topology\", () => ({ type: \"topology_ok\" }));\nconst seen = [];\nstate.seen = seen;\non(\"read\", () => ({ type: \"read_ok\", messages: seen }));\n"
	write(tab, all+"on(\"broadcast\", (body) => {\n  seen.push(body.message);\n  for (const n of nodes) if (n !== me) send(n, body);\n  return { type: \"broadcast_ok\" };\n});")
	said("line 7: more than 10,000 messages sent within a second")

	paste(tab, all+"on(\"broadcast\", (body) => {\nif (seen.includes(body.message)) return {};\nseen.push(body.message);\nfor (const n of nodes) if (n !== me) send(n, body);\nreturn { type: \"broadcast_ok\" };\n});")
	tab.Press("\t")
	const last = `[...document.querySelector("#editor .code").shadowRoot.querySelectorAll(".cm-line")].at(-1).textContent`
	if got := tab.Script(last + ` + document.activeElement.className`); got != "  });code" {
		t.Errorf("after Tab the last line and the focus are %q", got)
	}
	tab.Click("#editor .run")
	run := live.Attach(t, tab)
	run.Until("runs the code", func(s api.Status) bool { return strings.Contains(s.Link, "send+n+program+") })
	run.Finish()
	said("every check holds")
	if tab.Script(`document.querySelector("#editor .said").hasAttribute("data-wrong")`) != "false" {
		t.Error("a run in which all holds is told as a mistake")
	}
	tab.Click("#editor .said button") // looks for a run that breaks it
	tab.Wait(`/runs tried|Found after/.test(document.querySelector("#panel li").textContent)`)
	tab.Click("#tab-code")
	tab.ClickOn(`[...document.querySelectorAll("#editor button")].find((b) => b.textContent === "Copy the link")`)
	said("Copied")
	if got := tab.Script(`copied === location.href.replace("?lang=en", "").replace(/&t=.*/, "") && copied.includes("program+")`); got != "true" {
		t.Errorf("copied was %s", tab.Script("copied"))
	}

	axe, err := os.ReadFile(filepath.Join(browser.Root(t), "node_modules/axe-core/axe.min.js"))
	if err != nil {
		t.Fatal(err)
	}
	browser.Eval[any](tab, string(axe)+";null")
	if found := browser.Eval[string](tab, audit); found != "" {
		t.Errorf("axe-core finds:\n%s", found)
	}
}

// TestSearchInTheEditor: its field keeps the keys that are shortcuts of the page.
func TestSearchInTheEditor(t *testing.T) {
	t.Parallel()
	const root = `document.querySelector("#editor .code")?.shadowRoot`
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo")
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(root + `.querySelector(".cm-content").textContent.includes("echo")`)
	tab.Script(root + `.querySelector(".cm-content").dispatchEvent(new KeyboardEvent("keydown", { key: "f", ctrlKey: true }))`)
	tab.Wait(root + `.activeElement?.name === "search"`)
	tab.Press("r", "u", "n", " ", ".")
	tab.Wait(root + `.activeElement.value === "run ."`)
}

// TestUndoStaysInItsLab: Ctrl+Z does not bring the code of the lab before, which would be kept as this one's.
func TestUndoStaysInItsLab(t *testing.T) {
	t.Parallel()
	const code = `document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content")`
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo")
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(code + `.textContent.includes("echo")`)
	tab.Wait(`performance.now() > (window.shownAt ??= performance.now()) + 600`) // quicker changes are undone as one
	tab.Script(`location.hash = "own/broadcast"`)
	tab.Wait(code + `.textContent.includes("broadcast")`)
	tab.Script(code + `.dispatchEvent(new KeyboardEvent("keydown", { key: "z", ctrlKey: true }))`)
	if text := tab.Script(code + `.textContent`); !strings.Contains(text, "broadcast") {
		t.Errorf("after Ctrl+Z the editor has %q", text)
	}
}

// TestCodeOutlastsAnotherLab: where the browser keeps nothing, as in a frame of a private window, the page does.
func TestCodeOutlastsAnotherLab(t *testing.T) {
	t.Parallel()
	const code = `document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content").textContent`
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/echo",
		browser.View{Before: `Object.defineProperty(globalThis, "localStorage", { get() { throw new Error("denied"); } })`})
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(code + `.includes("echo")`)
	paste(tab, "// my echo")
	tab.Wait(`document.querySelector("#editor .said").textContent.includes("does not keep")`)
	tab.Script(`location.hash = "own/broadcast"`)
	tab.Wait(code + `.includes("broadcast")`)
	tab.Script(`location.hash = "own/echo"`)
	tab.Wait(code + `.includes("echo")`)
	if text := tab.Script(code); text != "// my echo" {
		t.Errorf("back in the lab, the editor has %.40q", text)
	}
}

// TestRunsInQuickSuccession: as when Back is held down. The editor has the code of the lab in which that ends,
// and what it asked the engine on the way becomes neither a download nor a notice.
func TestRunsInQuickSuccession(t *testing.T) {
	t.Parallel()
	const code = `document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content").textContent`
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/echo", browser.View{Before: `
		globalThis.saved = [];
		HTMLAnchorElement.prototype.click = function () { saved.push(this.download); };
		globalThis.hurry = (...links) => links.forEach((link) => {
			history.replaceState(null, "", "#" + link);
			dispatchEvent(new PopStateEvent("popstate"));
		});`})
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(code + `.includes("echo")`)
	paste(tab, "// my echo")
	tab.Script(`hurry("own/broadcast?seed=2", "own/broadcast")`)
	tab.Wait(`!document.querySelector("#editor .said").textContent.includes("Changed")`)
	if text := tab.Script(code); !strings.Contains(text, "broadcast") {
		t.Errorf("in own/broadcast, the editor has %.40q", text)
	}
	tab.Script(`hurry("own/log", "rpc/call")`)
	opened(tab, "rpc/call")
	if text := tab.Script(`document.querySelector("#notices").textContent`); text != "" {
		t.Errorf("the page says %q", text)
	}
	tab.Script(`location.hash = "own/echo"`)
	tab.Wait(code + ` === "// my echo"`)
	if names := tab.Script(`saved.join()`); names != "" {
		t.Errorf("nobody asked to save %s", names)
	}
}

// TestCodeThatKeepsTheEngine: one call of JavaScript's own is not stopped. The editor says that the run is silent,
// has the student's code after a reload all the same, and runs what they make of it.
func TestCodeThatKeepsTheEngine(t *testing.T) {
	t.Parallel()
	const (
		code    = `document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content").textContent`
		said    = `document.querySelector("#editor .said").textContent`
		endless = `/^(a+)+(?=b)/.test("a".repeat(60));`
	)
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/echo", browser.View{})
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(code + `.includes("echo")`)
	paste(tab, endless)
	tab.Click("#editor .run")
	tab.Wait(said + `.includes("does not answer")`)
	tab.Script(`globalThis.old = true, location.reload()`)
	tab.Wait(`!globalThis.old && document.querySelector("#timeline:not([disabled])") !== null`)
	tab.Click("#tab-code")
	tab.Wait(code + `.includes("repeat(60)") && ` + said + `.includes("does not answer")`)
	paste(tab, `on("echo", () => { throw new Error("mended"); });`)
	tab.Click("#editor .run")
	tab.Wait(said + `.includes("mended")`)
}

// TestHandingIn: the link has the student's code and no word of the answer that they looked at
// before, whatever its comments look like; and when there is no link to copy, the page says so.
func TestHandingIn(t *testing.T) {
	t.Parallel()
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/echo?program=answer", browser.View{Before: `navigator.clipboard.writeText = async (text) => { globalThis.copied = text; }`})
	hand := func(expected string) {
		t.Helper()
		tab.ClickOn(`[...document.querySelectorAll("#editor button")].find((b) => b.textContent === "Copy the link")`)
		tab.Wait(fmt.Sprintf(`document.querySelector("#editor .said").textContent.startsWith(%q)`, expected))
	}
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code")?.shadowRoot.querySelector(".cm-content").textContent.includes("echo_ok")`)
	// "//|" begins the Chinese comments in the labs' own programs.
	paste(tab, "//| in | out |\non(\"echo\", (body) => ({ type: \"echo_ok\", echo: body.echo }));")
	hand("Not copied")

	tab.Click("#editor .run")
	run := live.Attach(t, tab)
	run.Until("runs the code", func(s api.Status) bool { return strings.Contains(s.Link, "send+n+program+") })
	run.Finish()
	tab.Wait(`document.querySelector("#editor .said").textContent.includes("every check holds")`)
	tab.Script(`document.querySelector("#editor .said button").focus()`)
	tab.Press(kb.Enter)
	tab.Wait(`document.activeElement.closest(".checks li")`)

	tab.Click("#tab-code")
	hand("Copied")
	if link := tab.Script("copied"); !strings.Contains(link, "program+") || strings.Contains(link, "answer") {
		t.Errorf("copied was %s", link)
	}
}

// TestEditorFollowsThePage: it speaks the page's language, and asks nothing of a lab that has no code.
func TestEditorFollowsThePage(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo")
	tab.Wait(`document.querySelector("#tab-code")`)
	tab.Click("#tab-code")
	paste(tab, "// mine")
	tab.Click(`#head button[lang="zh"]`)
	tab.Wait(`document.documentElement.lang === "zh"`)
	if got := tab.Script(`document.querySelector("#editor .run").textContent`); got != "运行" {
		t.Errorf("in Chinese the button says %q", got)
	}

	choose(tab, "gossip/rumor")
	opened(tab, "gossip/rumor")
	live.Attach(t, tab).Finish()
	if got := tab.Script(`document.querySelector("#notices").textContent`); got != "" {
		t.Errorf("the next lab begins with %q", got)
	}
	choose(tab, "own/echo")
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code").shadowRoot.querySelector(".cm-content").textContent === "// mine"`)
}

// TestImportInMidRun: the editor does not blame a file for what the code before it did.
func TestImportInMidRun(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo?t=0.8s")
	run := live.Attach(t, tab)
	const said = `document.querySelector("#editor .said")?.textContent`
	tab.Wait(`document.querySelector("#tab-code")`)
	tab.Click("#tab-code")
	tab.Wait(said + `.includes("Please echo 1")`)
	run.Send(api.Command{Verb: api.Import, File: &api.File{Bytes: []byte(`on("echo", (body) => ({ type: "echo_ok", echo: body.echo }));`)}})
	tab.Wait(`document.querySelector("#editor .code").shadowRoot.querySelector(".cm-content").textContent.includes("echo: body.echo")`)
	run.Finish()
	if got := tab.Script(said); !strings.Contains(got, "changed in mid-run") {
		t.Fatalf("above the imported code stands %q", got)
	}
	tab.Click("#editor .run")
	tab.Wait(said + `.includes("every check holds")`)
}

// TestHandingInWithoutClipboard: most frames may not use navigator.clipboard, and the link is copied all the same.
func TestHandingInWithoutClipboard(t *testing.T) {
	t.Parallel()
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/echo", browser.View{Before: `navigator.clipboard.writeText = () => Promise.reject(new Error("not allowed"));
		addEventListener("copy", ({ target }) => (globalThis.copied = target.value))`})
	opened(tab, "own/echo")
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .said")?.textContent.includes("Please echo 1")`)
	tab.ClickOn(`[...document.querySelectorAll("#editor button")].find((b) => b.textContent === "Copy the link")`)
	tab.Wait(`/^(Copied|http)/.test(document.querySelector("#editor .said").textContent)`)
	if got := tab.Script(`[globalThis.copied?.includes("#own/echo"), document.activeElement.textContent].join()`); got != "true,Code" {
		t.Errorf("whether the link was copied, and what has the focus: %.40q", got)
	}
}

// TestTypingOverLines: the page's policy has nothing to complain of, and a bracket still goes around them.
func TestTypingOverLines(t *testing.T) {
	t.Parallel()
	tab := chromium(t).Open(browser.Serve(t) + "#own/echo")
	tab.Wait(`document.querySelector("#tab-code")`)
	tab.Click("#tab-code")
	const lines = `[...document.querySelector("#editor .code").shadowRoot.querySelectorAll(".cm-line")].map((line) => line.textContent).join("|")`
	for key, want := range map[string]string{"x": "x", "(": "(// one|// two)"} {
		paste(tab, "// one\n// two")
		tab.Wait(lines + ` === "// one|// two"`)
		tab.Script(`(document.execCommand("selectAll"), new Promise((done) => setTimeout(done, 200)))`)
		tab.Press(key)
		tab.Wait(fmt.Sprintf("%s === %q", lines, want))
	}
}

// TestRecursionThroughGo: it must not overflow the browser's stack, also at the second node, for which Go's has grown already.
func TestRecursionThroughGo(t *testing.T) {
	t.Parallel()
	code := `on("echo", () => { const o = { set a(v) { this.a = v } }; o.a = 1 })`
	run := live.Attach(t, chromium(t).Open(browser.Serve(t)+"#"+withCode("own/echo", code)+"&nodes=3"))
	run.Until("opened", func(s api.Status) bool { return strings.HasPrefix(s.Link, "own/echo") })
	if checks := fmt.Sprintf("%+v", run.Finish().Checks); !strings.Contains(checks, "1000 deep") {
		t.Errorf("expected the limit of calls, got %s", checks)
	}
}
