package e2e

import (
	"strings"
	"testing"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// TestWhyARecordVanished goes the way of a student, in Chinese and on a phone: a record
// is lost; what became of it? When was it decided? Back to that instant; one setting
// changed; the same record survives, and the address says so to a friend.
func TestWhyARecordVanished(t *testing.T) {
	t.Parallel()
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=zh#queue/kafka-replicas", browser.View{Width: 390, Height: 844, Phone: true})
	run := live.Attach(t, tab)
	tab.Click("#tab-labs")
	tab.Click(`#left .choices li:nth-child(2) a`) // only the leader acknowledges
	run.Until("opened the preset", func(s api.Status) bool { return strings.Contains(s.Link, "acks=1") })
	run.Finish()

	tab.Click("#caption .number")
	tab.Wait(`document.querySelector(".story .fate")?.textContent.startsWith("丢了")`)
	tab.Click("#tab-inspect") // the question stands in the words below the sheet
	tab.Click("#caption .why")
	tab.Wait(`document.querySelector(".because")?.textContent.includes("而且 生产者认为 #32 已经写好，不会重发")`)
	tab.Click("#tab-inspect")
	tab.Click("#caption p > .number:not(.why)")
	tab.Wait(`document.querySelector(".odds strong")?.textContent.includes("6.000 s")`)

	tab.Click("#tab-inspect")
	tab.ClickOn(`[...document.querySelectorAll(".story .events > li")].find((li) => li.textContent.includes("broker/0") && li.textContent.includes("崩溃"))?.querySelector("button")`)
	run.Until("went back to the crash, and rests there", func(s api.Status) bool { return s.Now == 6_000_000 && !s.Playing && !s.Seeking })

	tab.Click("#tab-inspect")
	run.Finish()
	tab.Click("#caption .try") // what would have kept it
	run.Until("opened the run with the better setting", func(s api.Status) bool { return !strings.Contains(s.Link, "acks=1") && s.Now > 0 })
	run.Finish()
	tab.Click("#tab-inspect")
	tab.Wait(`document.querySelector(".story .fate")?.textContent === "已处理"`)
	if link := fragment(tab); !strings.Contains(link, "crash+broker/0") || strings.Contains(link, "acks=1") {
		t.Errorf("a friend gets %s", link)
	}
}
