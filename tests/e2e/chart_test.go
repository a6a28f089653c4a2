package e2e

import (
	"testing"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
)

// TestEqualCurvesAreBothSeen: in this run Thrift's blue curve is the same as Dubbo's, which is drawn later.
func TestEqualCurvesAreBothSeen(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "?lang=en&theme=light#rpc/frameworks?work=1500ms&calls=2&think=4s&retries=0")
	opened(tab, "rpc/frameworks")
	live.Attach(t, tab).Finish()
	tab.Wait(`(() => {
		const canvas = document.querySelector("#chart canvas");
		const { data } = canvas.getContext("2d").getImageData(0, 0, canvas.width, canvas.height);
		const blue = new Set();
		for (let i = 0; i < data.length; i += 4) {
			if (data[i] < 20 && data[i + 2] > 160 && data[i + 3] > 200) blue.add(i / 4 % canvas.width);
		}
		return blue.size > 35; // columns; the key has 14
	})()`)
}
