package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// TestSpacePlays: the space bar plays and pauses after whatever was clicked,
// and leaves that alone. Fields, and switches reached by keyboard, keep it.
func TestSpacePlays(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#rpc/call-id?calls=2000") // it must not end meanwhile
	run := live.Attach(t, tab)
	run.Until("plays", func(s api.Status) bool { return s.Playing && s.Now > 0 })
	space := func(after string) {
		t.Helper()
		playing := run.Status().Playing
		tab.Press(" ")
		run.Until("took the space bar after "+after, func(s api.Status) bool { return s.Playing != playing })
	}
	tab.Click("#all-params")
	space("a click on a button")
	tab.Wait(`document.querySelector("#all-params").ariaExpanded === "true"`)
	tab.Click("#param-check")
	run.Until("checks signatures", func(s api.Status) bool {
		return s.Now > 0 && strings.Contains(s.Link, "check=true") && fragment(tab) == s.Link
	})
	space("a click on a switch")
	tab.Wait(`document.querySelector("#param-check").checked`)
	tab.Focus("#param-tables")
	space("a list was left closed")
	tab.Click("#head button[aria-pressed]")
	space("Present")
	tab.Wait(`document.documentElement.dataset.present`)
	tab.Click("#head button[aria-pressed]")

	playing := run.Status().Playing
	tab.Focus("#seed")
	tab.Press(" ")
	tab.Wait(`document.querySelector("#seed").value.includes(" ")`)
	if run.Status().Playing != playing {
		t.Error("a space that went into a field has played or paused the run")
	}
	tab.Focus("#param-check")
	tab.Press(" ")
	tab.Wait(`!document.querySelector("#param-check").checked`)
}

// TestLegendByKeyboard: on a phone the long legend unfolds over the picture, and scrolls.
func TestLegendByKeyboard(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"#queue/kafka-replicas", browser.View{Width: 390, Height: 500, Phone: true})
	opened(tab, "queue/kafka-replicas")
	tabTo(t, tab, "#legend .signs")
	tab.Press(kb.Enter)
	tabTo(t, tab, "#legend .lists")
	tab.Press(kb.ArrowDown)
	tab.Wait(`document.querySelector("#legend .lists").scrollTop > 0`)
}

// TestKeyboardFollowsIntoPanel: after Enter on a tab, Tab goes on in its panel, and Escape leads back.
func TestKeyboardFollowsIntoPanel(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"#rpc/call", browser.View{Width: 390, Height: 844})
	opened(tab, "rpc/call")
	for _, c := range []struct{ tab, panel string }{{"#tab-labs", "#left"}, {"#tab-lesson", "#panel"}} {
		tabTo(t, tab, c.tab)
		tab.Press(kb.Enter)
		tab.Wait(fmt.Sprintf(`document.querySelector(%q).ariaExpanded === "true"`, c.tab))
		tab.Press(kb.Tab)
		if !browser.Eval[bool](tab, fmt.Sprintf("Boolean(document.activeElement.closest(%q))", c.panel)) {
			t.Fatalf("after Enter on %s, Tab leads to %q, expected into %s", c.tab, tab.Script("document.activeElement.id"), c.panel)
		}
		tab.Press(kb.Escape)
		tab.Wait(fmt.Sprintf("document.activeElement.matches(%q)", c.tab))
	}
}

// TestListsAreOneStop: the arrows go through a node's events, and Tab goes past them.
func TestListsAreOneStop(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "#queue/kafka?t=9s")
	opened(tab, "queue/kafka")
	tab.Wait(`grapevine.stage.picture?.now === 9e6`)
	tab.Focus("#stage canvas")
	tab.Press(kb.ArrowRight, kb.Enter)
	const events = `[...document.querySelectorAll("#panel .events button")]`
	tab.Wait(events + `.length > 3`)
	tabTo(t, tab, "#panel .events button")
	for _, step := range []struct{ key, want string }{
		{kb.ArrowUp, "0"}, {kb.ArrowDown, "1"}, {kb.End, tab.Script(`String(` + events + `.length - 1)`)}, {kb.Home, "0"}, {kb.ArrowDown, "1"}, {kb.Tab, "-1"},
	} {
		tab.Press(step.key)
		if got := tab.Script(`String(` + events + `.indexOf(document.activeElement))`); got != step.want {
			t.Fatalf("after %q the focus is on event %s, expected %s", step.key, got, step.want)
		}
	}
}

// TestLessMotion: for who asked for it the page opens at rest, and so does any
// lab that is chosen, until Play.
func TestLessMotion(t *testing.T) {
	still := `const ask = matchMedia; globalThis.matchMedia = (query) => query.includes("reduced-motion") ? Object.assign(new EventTarget(), { matches: true }) : ask(query);`
	tab := chromium(t).OpenView(browser.Serve(t), browser.View{Before: still})
	run := live.Attach(t, tab)
	rests := func(s api.Status) bool { return !s.Playing && !s.Seeking }
	run.Until("came to rest", rests)
	choose(tab, "rpc/call")
	opened(tab, "rpc/call")
	tab.Wait(`grapevine.stage.picture`)
	at := run.Until("came to rest", rests).Now
	tab.Press(" ")
	run.Until("plays", func(s api.Status) bool { return s.Now > at })
}

// TestFocusStaysNear: a control that goes away with Enter leaves the focus where it stood, not
// on the page as a whole, from where a screen reader would begin anew.
func TestFocusStaysNear(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/register?t=100ms")
	opened(tab, "own/register")
	tab.Click("#tab-measures")
	for _, c := range []struct{ control, near string }{
		{".checks li:first-child div > button", ".checks li"},
		{".checks li:first-child a", "#panel"},
		{".sheet-head button", "#tab-measures"},
	} {
		control := fmt.Sprintf("document.querySelector(%q)", c.control)
		tab.Wait(control)
		tab.Script("(globalThis.pressed = " + control + ").focus()")
		tab.Press(kb.Enter)
		tab.Wait("!pressed.isConnected")
		if !browser.Eval[bool](tab, fmt.Sprintf("Boolean(document.activeElement.closest(%q))", c.near)) {
			t.Errorf("after Enter on %s the focus is on %s, expected in %s", c.control, tab.Script("document.activeElement.tagName"), c.near)
		}
	}
}

// TestLessonLeadsToFields: a field that a lesson names is one click away, though it stands
// behind "Show all", and on small screens in the place of the lesson, which keeps its place.
func TestLessonLeadsToFields(t *testing.T) {
	site := browser.Serve(t)
	for _, view := range []browser.View{{}, {Width: 820, Height: 1100}, {Width: 390, Height: 844, Phone: true}} {
		tab := chromium(t).OpenView(site+"?lang=en#rpc/call", view)
		opened(tab, "rpc/call")
		tab.Click("#tab-lesson")
		const named = `[...document.querySelectorAll(".lesson button")].find((b) => b.textContent === "Without a reply")`
		tab.Wait(named)
		tab.Script(named + `.scrollIntoView({ block: "center" }), new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))`)
		tab.ClickOn(named)
		tab.Wait(`document.activeElement.closest(".field")?.textContent.startsWith("Without a reply") && document.activeElement.checkVisibility()`)
		if view.Phone {
			tab.Press(kb.Escape) // the field is still there, but hidden
			tab.Wait(`document.activeElement.id === "tab-labs"`)
			tab.Click("#tab-lesson")
			tab.Wait(`document.querySelector(".sheet-body")?.scrollTop > 0`)
		}
		tab.Close()
	}
}

// TestEscapeThenTabLeavesTheCode: whatever else Escape has to do there, and however long the next key takes.
func TestEscapeThenTabLeavesTheCode(t *testing.T) {
	const editor = `document.querySelector("#editor .code").shadowRoot`
	const text, inside = editor + `.querySelector(".cm-content").textContent`, editor + `.activeElement?.matches(".cm-content")`
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo?t=5s")
	tab.Wait(`document.querySelector("#caption .why")`)
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .said")?.textContent && ` + text + `.includes("echo")`)
	for _, c := range []struct {
		when          string
		before, after func()
	}{
		{"with code selected", func() {
			tab.Script(`document.execCommand("selectAll")`)
			tab.Wait(editor + `.querySelector(".cm-selectionBackground")`)
		}, func() {}},
		{"with completions shown", func() { tab.Press("f", "u"); tab.Wait(editor + `.querySelector(".cm-tooltip-autocomplete")`) }, func() {}},
		{"a minute apart", func() { tab.Press(kb.Escape) }, func() { tab.Script(`Date.now = ((now) => () => now() + 60000)(Date.now)`) }},
	} {
		paste(tab, "let a;\n")
		c.before()
		written := tab.Script(text)
		tab.Press(kb.Escape)
		c.after()
		tab.Press(kb.Tab)
		if tab.Script(inside) == "true" || tab.Script(text) != written {
			t.Errorf("Escape and Tab %s: still in the code: %s; %q has become %q", c.when, tab.Script(inside), written, tab.Script(text))
		}
	}
	for what, goOn := range map[string]func(){
		"another key":      func() { tab.Press(kb.End) },
		"a click":          func() { tab.Click("#editor .code") },
		"leaving and back": func() { tab.Press(kb.Tab); tab.Script(editor + `.querySelector(".cm-content").focus()`) },
	} {
		paste(tab, "let a;")
		tab.Press(kb.Escape)
		goOn()
		tab.Press(kb.Tab)
		if got := tab.Script(text); got != "  let a;" {
			t.Errorf("after Escape and %s, Tab does not indent: %q", what, got)
		}
	}
}

// TestHiddenCaptionShowsItsFocus: where an embed has no room for its caption, that appears while the keyboard is in it.
func TestHiddenCaptionShowsItsFocus(t *testing.T) {
	for query, height := range map[string]int64{"": 200, "?show=stage": 400} {
		tab := chromium(t).OpenView(browser.Serve(t)+"embed.html"+query+"#own/echo?t=5s", browser.View{Width: 600, Height: height})
		tab.Wait(`document.querySelector("#caption .why")`)
		const seen = `(() => {
			const why = document.querySelector("#caption .why"), { x, y, width, height } = why.getBoundingClientRect();
			return document.elementFromPoint(x + width / 2, y + height / 2) === why;
		})()`
		before := tab.Script(seen)
		tabTo(t, tab, "#caption .why")
		if after := tab.Script(seen); before != "false" || after != "true" {
			t.Errorf("embed.html%s, %d pixels high: Why? is seen without the focus: %s, with it: %s", query, height, before, after)
		}
		tab.Close()
	}
}

// TestWhatOrcaNeeds: canvases with text in them and an application around them, outputs
// with names, and a timeline whose number rests while it has the focus.
func TestWhatOrcaNeeds(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "#rpc/call")
	opened(tab, "rpc/call")
	tab.Click("#tab-sequence")
	tab.Wait(`document.querySelectorAll("[role=application][aria-label] > canvas > :not(:empty)").length === 2`)
	tab.Wait(`document.querySelectorAll("output[aria-label]").length === 2`)
	tab.Focus("#timeline")
	tab.Wait(`timeline.ariaValueNow !== null && Number(timeline.value) > Number(timeline.ariaValueNow)`)
	tab.Press(kb.End)
	tab.Wait(`timeline.ariaValueNow === timeline.value`)
	tab.Press(kb.Tab)
	tab.Wait(`timeline.ariaValueNow === null`)
}
