package browser

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
)

// Eval evaluates JavaScript in the page, waits for it if it is a promise, and
// returns its value.
func Eval[V any](tab *Tab, script string) V {
	tab.t.Helper()
	ctx, cancel := context.WithTimeout(tab.ctx, Patience)
	defer cancel()
	value, err := chromedp.Run(ctx, chromedp.Evaluate[V](script, chromedp.EvalAwaitPromise))
	tab.must("evaluate "+script, err)
	return value
}

// Wait waits until the JavaScript expression is true. One that reads a property of what
// is not there is not true yet: a page that loads anew has not even its root at first.
func (tab *Tab) Wait(expression string) {
	tab.t.Helper()
	tab.WaitFor(expression, Patience)
}

// WaitFor is Wait with a limit of its own, for what may take long.
func (tab *Tab) WaitFor(expression string, limit time.Duration) {
	tab.t.Helper()
	ctx, cancel := context.WithTimeout(tab.ctx, limit)
	defer cancel()
	// Not by chromedp.Poll: it makes functions of texts, which the site's policy forbids.
	var missing error
	for {
		seen, err := chromedp.Run(ctx, chromedp.Evaluate[bool]("Boolean("+expression+")"))
		if seen {
			return
		}
		if thrown := new(chromedp.ExceptionError); errors.As(err, &thrown) {
			if !strings.Contains(err.Error(), "TypeError: Cannot read properties of") {
				tab.must("see that "+expression, err)
			}
			missing = err
		}
		select { // any other error is that of a page which is being left
		case <-ctx.Done():
			tab.must("see that "+expression, errors.Join(ctx.Err(), missing))
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// Await waits until the JavaScript expression is true in a page of another browser than
// Chromium, whose Tab has a WaitFor of its own.
func Await(t T, page interface {
	Script(expression string) string
}, expression string, limit time.Duration) {
	t.Helper()
	for deadline := time.Now().Add(limit); page.Script("Boolean("+expression+")") != "true"; time.Sleep(50 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("did not see within %v that %s\nthe page shows: %s", limit, expression,
				page.Script(`location.href + "\n" + document.body.innerText.slice(0, 2000)`))
		}
	}
}

// Click clicks the middle of the first element that the CSS selector names,
// once it can be seen.
func (tab *Tab) Click(selector string) {
	tab.t.Helper()
	tab.do("click "+selector, chromedp.Click(chromedp.CSS(selector)))
}

// ClickOn clicks the element that the JavaScript expression finds, once it can be seen:
// one that CSS cannot name, or in a frame.
func (tab *Tab) ClickOn(expression string) {
	tab.t.Helper()
	tab.Wait("(" + expression + ")?.checkVisibility({ visibilityProperty: true })")
	tab.Script("void (" + expression + ").click()")
}

// Fill puts a word in the place of a field's only one, by a double-click and the
// keys. A click goes to a point, so the field is brought into sight first, and
// comes to rest there. If it moves away nevertheless, as it may when a panel above
// it changes while a lab opens, all is done again.
func (tab *Tab) Fill(selector, word string) {
	tab.t.Helper()
	field := fmt.Sprintf("document.querySelector(%q)", selector)
	for range 5 {
		tab.Script(field + `.scrollIntoView({block: "center", behavior: "instant"})`)
		tab.rest(selector)
		tab.do("double-click "+selector, chromedp.DoubleClick(chromedp.CSS(selector)))
		if !Eval[bool](tab, "document.activeElement === "+field) {
			continue
		}
		tab.Press(strings.Split(word, "")...)
		if Eval[string](tab, field+".value") == word {
			return
		}
	}
	tab.t.Fatalf("%s does not take %q", selector, word)
}

// rest waits until the element stays where it is for some frames.
func (tab *Tab) rest(selector string) {
	tab.t.Helper()
	tab.Script(fmt.Sprintf(`new Promise((done) => {
		let before = "", still = 0;
		const look = () => {
			const at = document.querySelector(%q)?.getBoundingClientRect();
			const now = at ? [at.x, at.y, at.width, at.height].join() : "";
			still = now && now === before ? still + 1 : 0;
			before = now;
			still === 5 ? done() : requestAnimationFrame(look);
		};
		look();
	})`, selector))
}

// ClickAt clicks a point of the window, in CSS pixels.
func (tab *Tab) ClickAt(x, y float64) {
	tab.t.Helper()
	tab.do(fmt.Sprintf("click at %v, %v", x, y), chromedp.MouseClickXY(x, y))
}

// Drag moves the mouse along a row of the window with its button held, in CSS pixels.
func (tab *Tab) Drag(fromX, toX, y float64) {
	tab.t.Helper()
	held := chromedp.ButtonType(input.MouseButtonLeft)
	tab.do(fmt.Sprintf("drag from %v to %v", fromX, toX),
		chromedp.MouseEvent(input.DispatchMouseEventTypeMousePressed, fromX, y, held, chromedp.ClickCount(1)),
		chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, (fromX+toX)/2, y, held),
		chromedp.MouseEvent(input.DispatchMouseEventTypeMouseMoved, toX, y, held),
		chromedp.MouseEvent(input.DispatchMouseEventTypeMouseReleased, toX, y, held, chromedp.ClickCount(1)))
}

// Touch touches a point of the window with a finger, in CSS pixels.
func (tab *Tab) Touch(x, y float64) {
	tab.t.Helper()
	call(tab, input.DispatchTouchEvent, input.DispatchTouchEventParams{
		Type: input.DispatchTouchEventTypeTouchStart, TouchPoints: []*input.TouchPoint{{X: x, Y: y}}})
	call(tab, input.DispatchTouchEvent, input.DispatchTouchEventParams{
		Type: input.DispatchTouchEventTypeTouchEnd, TouchPoints: []*input.TouchPoint{}})
}

// Press presses keys one after another; package kb names those without a letter.
func (tab *Tab) Press(keys ...string) {
	tab.t.Helper()
	for _, key := range keys {
		tab.do(fmt.Sprintf("press %q", key), chromedp.KeyEvent(key))
	}
}

// Paste puts what was copied into the field that has the focus.
func (tab *Tab) Paste() {
	tab.t.Helper()
	tab.do("paste", chromedp.KeyEvent("v", chromedp.KeyModifiers(chromedp.ModifierCtrl), func(event *input.DispatchKeyEventParams) {
		event.Commands = []string{"paste"}
	}))
}

// Focus moves the keyboard's focus to the element.
func (tab *Tab) Focus(selector string) {
	tab.t.Helper()
	tab.do("focus "+selector, chromedp.Focus(chromedp.CSS(selector)))
}

// Screenshot is the window as a PNG file.
func (tab *Tab) Screenshot() []byte {
	tab.t.Helper()
	ctx, cancel := context.WithTimeout(tab.ctx, Patience)
	defer cancel()
	png, err := chromedp.Run(ctx, chromedp.CaptureScreenshot())
	tab.must("take a screenshot", err)
	return png
}

// Script evaluates a JavaScript expression and returns its value as text.
func (tab *Tab) Script(expression string) string {
	tab.t.Helper()
	return Eval[string](tab, "(async () => String(await ("+expression+")))()")
}
