package e2e

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"grapevine/tests/e2e/browser"
)

// TestCardsAndSequence looks at a lab of few nodes: cards that fit the stage,
// and the same packets in the sequence, where the keyboard picks one.
func TestCardsAndSequence(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "#rpc/call")
	opened(tab, "rpc/call")
	tab.Wait(`grapevine.stage.plan?.cards && grapevine.stage.cards.rows[0]?.length > 0`)
	if over := browser.Eval[string](tab, `(() => {
		const { plan, canvas } = grapevine.stage, free = canvas.clientWidth - parseFloat(getComputedStyle(canvas.closest("#stage")).paddingRight);
		return [...plan.x].map((x, i) => [x - plan.cards.w[i] / 2, x + plan.cards.w[i] / 2]).filter(([left, right]) => left < 0 || right > free).join(" ");
	})()`); over != "" {
		t.Errorf("cards stand off the stage: %s", over)
	}

	tab.Click("#tab-sequence")
	tab.Wait(`grapevine.sequence?.data?.id.length > 0`)
	tab.Click("#play") // pauses
	tab.Focus("#sequence canvas")
	tab.Press(kb.ArrowUp, kb.Enter)
	tab.Wait(`document.querySelector(".picked button") && grapevine.stage.selection.packet === grapevine.sequence.picked`)
	tab.Click(".picked button")
	tab.Wait(`document.querySelector("#panel .fields") && document.documentElement.dataset.panel === "inspect"`)
}

// TestSequenceOfACrowd: it asks for a node, and the keyboard goes on from that one to the next.
func TestSequenceOfACrowd(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "#gossip/rumor?n=100")
	opened(tab, "gossip/rumor")
	tab.Click("#tab-sequence")
	tab.Wait(`grapevine.sequence?.data?.others === 100`)
	tab.Click("#first-lane")
	tab.Wait(`grapevine.sequence.data?.id.length > 0 && document.activeElement.id === "diagram"`)
	tab.Press(kb.ArrowUp, "n")
	tab.Wait(`grapevine.sequence.data?.centre > 0 && grapevine.sequence.data.lanes.includes(0)`)
}

// TestTransportFitsPhones: all of it is on the screen, also beside the longest speed.
func TestTransportFitsPhones(t *testing.T) {
	site := browser.Serve(t)
	for _, width := range []int64{390, 320} {
		tab := chromium(t).OpenView(site+"#rpc/call", browser.View{Width: width, Height: 640, Phone: true})
		opened(tab, "rpc/call")
		tabTo(t, tab, "#speed")
		tab.Press(kb.Home)
		tab.Wait(`document.querySelector(".speed output").textContent === "1/1000×"`)
		if right := browser.Eval[float64](tab, `document.querySelector(".speed output").getBoundingClientRect().left + document.querySelector(".speed output").scrollWidth`); right > float64(width) {
			t.Errorf("on a phone %d pixels wide the transport bar ends at %v", width, right)
		}
		tab.Close()
	}
}

// TestFormStandsStill: a control that moves when the field above it is left loses the click that was meant for it.
func TestFormStandsStill(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "#gossip/rumor")
	opened(tab, "gossip/rumor")
	tab.Focus("#param-n")
	moved := browser.Eval[float64](tab, `(() => {
		const next = document.querySelector("#param-k"), top = () => next.getBoundingClientRect().top;
		const before = top();
		next.focus({ preventScroll: true });
		return top() - before;
	})()`)
	if moved != 0 {
		t.Errorf("the next field moves by %v px when it takes the focus", moved)
	}
}
