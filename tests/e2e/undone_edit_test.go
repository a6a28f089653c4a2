package e2e

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"grapevine/tests/e2e/browser"
)

// TestVerdictReturnsWithItsCode: a student takes an edit back, reads the mistake again, and types on where the cursor was.
func TestVerdictReturnsWithItsCode(t *testing.T) {
	t.Parallel()
	const said = `document.querySelector("#editor .said").textContent`
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en#own/echo")
	tab.Wait(`document.querySelector("#tab-code")`)
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .said")?.textContent`)
	write(tab, "on(\"echo\", () => missing);\n// end")
	tab.Wait(said + `.includes("line 1")`)
	const content = `document.querySelector("#editor .code").shadowRoot.querySelector(".cm-content")`
	paste(tab, "on(\"echo\", () => missing);\n// end.")
	tab.Wait(said + `.startsWith("Changed")`)
	tab.Press(kb.Backspace)
	tab.Wait(`!` + said + `.startsWith("Changed")`)
	if told := tab.Script(said); !strings.Contains(told, "line 1") {
		t.Errorf("the editor says %q, expected the mistake in line 1", told)
	}
	tab.Press("s")
	tab.Wait(content + `.textContent.endsWith("// ends")`)
}
