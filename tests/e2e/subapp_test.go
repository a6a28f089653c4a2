package e2e

import (
	"testing"

	"grapevine/tests/e2e/browser"
)

// TestElementInASubApp: wujie runs an app's scripts in a hidden frame, and has the app's elements name
// that frame's document as theirs. The lab's messages still go to the window in which it is shown.
func TestElementInASubApp(t *testing.T) {
	site, _ := plainServer(t, browser.Built(t, "site"))
	tab := around(t, site, samples(t, site)+"events.html")
	tab.Wait(`last("ready")`)
	tab.Script(`(() => {
		const hidden = document.body.appendChild(document.createElement("iframe"));
		Object.defineProperty(lab, "ownerDocument", { value: hidden.contentDocument });
		hidden.contentWindow.CSSStyleSheet = CSSStyleSheet;
		document.body.prepend(lab);
		lab.play();
	})()`)
	tab.Wait(`/ of .* s$/.test(output.value)`)
}
