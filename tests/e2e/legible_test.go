package e2e

import (
	"testing"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
)

// TestVerdictIsWhole: the longest verdict, and what it offers, is all to be seen on phones.
func TestVerdictIsWhole(t *testing.T) {
	site := browser.Serve(t)
	for _, view := range []browser.View{{Width: 375, Height: 667, Phone: true}, {Width: 320, Height: 640, Phone: true}} {
		tab := chromium(t).OpenView(site+"?lang=en#own/counter", view)
		opened(tab, "own/counter")
		live.Attach(t, tab).Finish()
		tab.Wait(`document.querySelector("#caption .answer") && document.querySelector("#caption").textContent.includes("When was it decided?")`)
		panels := []string{"", "inspect", "measures"}
		if view.Width < 375 {
			panels = panels[:1] // above a sheet it scrolls there
		}
		for _, panel := range panels {
			if panel != "" {
				tab.Click("#tab-" + panel)
				tab.Wait(`document.documentElement.dataset.panel === "` + panel + `"`)
			}
			if cut := browser.Eval[int](tab, `Math.max(...["#caption", "#caption p"].map((s) => document.querySelector(s)).map((e) => e.scrollHeight - e.clientHeight))`); cut > 2 {
				t.Errorf("on a phone %d pixels wide, with the panel %q, %d pixels of the verdict are cut off", view.Width, panel, cut)
			}
		}
		tab.Close()
	}
}

// TestPictureBesideLabs: a phone on its side has room for the picture beside labs and parameters.
func TestPictureBesideLabs(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#gossip/rumor?t=1s", browser.View{Width: 700, Height: 390, Phone: true})
	opened(tab, "gossip/rumor")
	tab.Click("#tab-labs")
	tab.Wait(`document.documentElement.dataset.panel === "labs"`)
	if tab.Script(`document.querySelector("#stage").checkVisibility({ visibilityProperty: true })`) != "true" {
		t.Error("the picture is hidden")
	}
}

// TestLegendLeavesRoom: on a phone on its side a long legend folds, or it would be taller than the picture.
func TestLegendLeavesRoom(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#queue/kafka-replicas?t=0s", browser.View{Width: 844, Height: 390, Phone: true})
	tab.Wait(`document.querySelector("#legend .signs")`)
	if legend := browser.Eval[int](tab, `document.querySelector("#legend").offsetHeight`); legend > 60 {
		t.Errorf("the legend takes %d pixels of 390, expected two lines", legend)
	}
}

// TestUnfoldedLegendStaysOffTheChart: on a desktop the two share a column.
func TestUnfoldedLegendStaysOffTheChart(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#rpc/dubbo?t=1s", browser.View{Width: 1366, Height: 768})
	tab.Click("#legend .signs")
	tab.Wait(`document.querySelector("#legend .signs").ariaExpanded === "true"`)
	tab.Script(`String(document.querySelector("#legend").scrollTop = 1000)`)
	const overlap = `Math.round(document.querySelector("#legend .packets").getBoundingClientRect().bottom - document.querySelector("#chart").getBoundingClientRect().top)`
	if pixels := browser.Eval[int](tab, overlap); pixels > 0 {
		t.Errorf("the legend reaches %d pixels into the chart", pixels)
	}
	if height := browser.Eval[int](tab, `document.querySelector("#chart").offsetHeight`); height < 120 {
		t.Errorf("the legend leaves the chart %d pixels, expected at least 120", height)
	}
}

// TestLegendScrollsInALowWindow: even folded it is taller than the stage there, and its button comes last.
func TestLegendScrollsInALowWindow(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#queue/kafka-replicas?t=1s", browser.View{Width: 1366, Height: 420})
	tab.Wait(`document.querySelector("#legend .signs")`)
	tab.Script(`String(document.querySelector("#legend").scrollTop = 1000)`)
	const below = `Math.round(document.querySelector("#legend .signs").getBoundingClientRect().bottom - document.querySelector("#centre").getBoundingClientRect().bottom)`
	if pixels := browser.Eval[int](tab, below); pixels > 0 {
		t.Errorf("the legend's button ends %d pixels below the stage", pixels)
	}
}

// TestPanelsOnASmallPhonesSide: the sequence view and the curves have room, and the playback stays in its own.
func TestPanelsOnASmallPhonesSide(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#queue/kafka-replicas?t=10s", browser.View{Width: 667, Height: 375, Phone: true})
	tab.Wait(`document.querySelector("#caption strong")?.textContent.includes("broker/")`)
	for _, c := range []struct{ panel, wrong string }{
		{"sequence", `box("#sequence").height < 100 || box(".speed output").right > box("#transport").right`},
		{"measures", `box("#chart").bottom > box("#centre").bottom`},
	} {
		tab.Click("#tab-" + c.panel)
		tab.Wait(`document.documentElement.dataset.panel === "` + c.panel + `"`)
		if tab.Script(`((box) => `+c.wrong+`)((s) => document.querySelector(s).getBoundingClientRect())`) != "false" {
			t.Errorf("beside %s: %s", c.panel, c.wrong)
		}
	}
}

// TestSequenceOnAPhonesSide: a phone that is wide enough for the desktop's columns leaves the diagram half its height.
func TestSequenceOnAPhonesSide(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#queue/rabbitmq-mirrors?t=5s", browser.View{Width: 844, Height: 390, Phone: true})
	tab.Wait(`document.querySelector("#play:enabled")`)
	tab.Click("#tab-sequence")
	tab.Wait(`document.querySelector("#panel .kinds button")`)
	if height := browser.Eval[int](tab, `document.querySelector("#sequence").offsetHeight`); height < 195 {
		t.Errorf("the diagram has %d pixels of 390, expected half or more", height)
	}
}

// TestSequenceInASmallFrame: its buttons leave room for the diagram, and end within the frame.
func TestSequenceInASmallFrame(t *testing.T) {
	site := browser.Serve(t)
	for _, view := range []browser.View{{Width: 400, Height: 300}, {Width: 500, Height: 280}, {Width: 560, Height: 315}, {Width: 320, Height: 480}} {
		tab := chromium(t).OpenView(site+"?lang=en&show=all#queue/kafka-replicas?t=5s", view)
		tab.Wait(`document.querySelector("#play:enabled")`)
		tab.Click("#tab-sequence")
		tab.Wait(`document.querySelector("#panel .zoom")`)
		if height := browser.Eval[int64](tab, `document.querySelector("#sequence").offsetHeight`); height < view.Height/3 {
			t.Errorf("the diagram has %d pixels of %d, expected a third or more", height, view.Height)
		}
		if right := browser.Eval[int64](tab, `Math.round(document.querySelector(".zoom > :last-child").getBoundingClientRect().right)`); right > view.Width {
			t.Errorf("the last button ends at %d of %d pixels", right, view.Width)
		}
		tab.Close()
	}
}

// TestNarrowedPresentation: one that was begun with the phone on its side keeps its picture when that is upright, and can be ended.
func TestNarrowedPresentation(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#gossip/rumor?t=1s", browser.View{Width: 375, Height: 667, Phone: true})
	opened(tab, "gossip/rumor")
	tab.Script(`document.querySelector("#present").click()`) // as before the phone was turned
	tab.Wait(`"present" in document.documentElement.dataset`)
	if width := browser.Eval[int](tab, `document.querySelector("#centre").offsetWidth`); width < 300 {
		t.Errorf("the picture has %d pixels of 375, expected 300 or more", width)
	}
	if !browser.Eval[bool](tab, `((box) => box.width > 0 && box.right <= 375)(document.querySelector("#present").getBoundingClientRect())`) {
		t.Fatal("the button that ends the presentation is not in view")
	}
	tab.Click("#present")
	tab.Wait(`document.querySelector("#tabs").checkVisibility()`)
}

// TestCountKeepsItsDigits: where the bar has little room for its counts, that of the events is whole.
func TestCountKeepsItsDigits(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#gossip/rumor?k=4&seed=4&t=99s", browser.View{Width: 1200, Height: 650})
	tab.Wait(`document.querySelector(".counts b")?.textContent === "1,523"`)
	if !browser.Eval[bool](tab, `(() => {
		const [room, count] = [".counts", ".counts b"].map((part) => document.querySelector(part).getBoundingClientRect());
		return count.width > 0 && count.left >= room.left && count.right <= room.right;
	})()`) {
		t.Error("not all digits of 1,523 events are seen")
	}
}

// TestPictureBelowCurves: on a phone on its side the curves leave room for a row of nodes and their names.
func TestPictureBelowCurves(t *testing.T) {
	for _, view := range []browser.View{{Width: 740, Height: 360, Phone: true}, {Width: 667, Height: 375, Phone: true}} {
		tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#queue/kafka-replicas?t=10s", view)
		tab.Wait(`document.querySelector("#caption strong")?.textContent.includes("broker/")`)
		tab.Click("#tab-measures")
		tab.Wait(`document.documentElement.dataset.panel === "measures"`)
		if stage := browser.Eval[int](tab, `document.querySelector("#stage").offsetHeight`); stage < 60 {
			t.Errorf("the picture has %d pixels of %d, expected 60 or more", stage, view.Height)
		}
		tab.Close()
	}
}

// TestPictureInALowEmbed: in the lowest frame that a lab asks for, the picture has more room than its legend.
func TestPictureInALowEmbed(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"embed.html#queue/rabbitmq?t=3s", browser.View{Width: 480, Height: 360})
	tab.Wait(`document.querySelector("#legend").textContent.includes("dead-lettered")`)
	if stage := browser.Eval[int](tab, `document.querySelector("#stage").offsetHeight`); stage < 150 {
		t.Errorf("the picture has %d pixels of 360, expected 150 or more", stage)
	}
}

// TestPictureInASmallFrame: the full page in a small frame has room for a picture, also below a
// long verdict, and for the lesson.
func TestPictureInASmallFrame(t *testing.T) {
	site := browser.Serve(t)
	for _, view := range []browser.View{{Width: 400, Height: 300}, {Width: 560, Height: 315}, {Width: 480, Height: 360}} {
		tab := chromium(t).OpenView(site+"?lang=en&show=all#own/echo?t=5s", view)
		tab.Wait(`document.querySelector("#caption .why")`)
		if stage := browser.Eval[int](tab, `document.querySelector("#stage").offsetHeight`); stage < 80 {
			t.Errorf("the picture has %d pixels of %d, expected 80 or more", stage, view.Height)
		}
		if tab.Script(`document.documentElement.dataset.panel`) != "lesson" {
			tab.Click("#tab-lesson")
		}
		tab.Wait(`document.querySelector("#panel .question")`)
		if lesson := browser.Eval[int](tab, `document.querySelector(".sheet-body").offsetHeight`); lesson < 100 {
			t.Errorf("the lesson has %d pixels of %d, expected 100 or more", lesson, view.Height)
		}
		tab.Close()
	}
}

// TestTabsInALowWindow: the column of tabs ends within a wide, low window, which does not scroll.
func TestTabsInALowWindow(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/echo?t=1s", browser.View{Width: 844, Height: 280, Phone: true})
	tab.Wait(`document.querySelector("#tab-code")`)
	if bottom := browser.Eval[int](tab, `Math.round(document.querySelector("#tab-share").getBoundingClientRect().bottom)`); bottom > 280 {
		t.Errorf("the last tab ends at %d of 280 pixels", bottom)
	}
}

// TestFoldedLegendHasWords: on a phone, in a presentation and in an embed it names the states
// that nodes are in, and no others.
func TestFoldedLegendHasWords(t *testing.T) {
	site := browser.Serve(t)
	phone := browser.View{Width: 390, Height: 844, Phone: true}
	for _, c := range []struct {
		page, click string
		view        browser.View
	}{{"", "", phone}, {"", "#present", browser.View{Width: 1280, Height: 720}}, {"embed.html", "#play", phone}} {
		tab := chromium(t).OpenView(site+c.page+"?lang=en#queue/zeromq", c.view)
		if c.page == "" {
			opened(tab, "queue/zeromq")
		}
		if c.click != "" {
			tab.Click(c.click)
		}
		tab.Wait(`(() => {
			const said = document.querySelector("#legend .signs")?.innerText ?? "";
			return said.includes("Legend") && /has nothing to do just now\s+[1-3]/.test(said) && !/\s0\s/.test(said);
		})()`)
		tab.Close()
	}
}

// TestFoldedLegendNamesTrouble: where its two lines cannot name all states, pink nodes are among those named.
func TestFoldedLegendNamesTrouble(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#gossip/backup?t=54s", browser.View{Width: 390, Height: 844, Phone: true})
	const pink = `document.querySelector("#legend .states > :not(.none):has(.c-pink)")`
	tab.Wait(pink)
	if !browser.Eval[bool](tab, pink+`.getBoundingClientRect().bottom <= document.querySelector("#legend .states").getBoundingClientRect().bottom`) {
		t.Error("the pink nodes' entry is cut off")
	}
}

// TestFoldedLegendNamesWhatFlies: a presentation's one line of packets has those that are on the stage.
func TestFoldedLegendNamesWhatFlies(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#queue/kafka-replicas?t=7.6s", browser.View{Width: 1024, Height: 768})
	opened(tab, "queue/kafka-replicas")
	tab.Click("#present")
	tab.Wait(`(() => {
		const flying = [...grapevine.stage.picture.kind];
		const bottom = (selector) => document.querySelector("#legend .kinds" + selector)?.getBoundingClientRect().bottom;
		return "present" in document.documentElement.dataset && flying.length > 0 && flying.every((kind) => bottom(" [data-kind='" + kind + "']") <= bottom(""));
	})()`)
}

// TestSpeedFitsPhones: a slow speed has a long name, which keeps clear of the screen's edge.
func TestSpeedFitsPhones(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#queue/kafka-disk?t=100ms", browser.View{Width: 375, Height: 667, Phone: true})
	tab.Wait(`document.querySelector(".speed output").textContent === "1/100×"`)
	if room := browser.Eval[int](tab, `Math.round(375 - document.querySelector(".speed output").getBoundingClientRect().right)`); room < 8 {
		t.Errorf("the speed ends %d pixels from the edge, expected 8 or more", room)
	}
}

// TestPictureInAWideLowWindow: beside a panel a long verdict scrolls, and leaves the picture some room.
func TestPictureInAWideLowWindow(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/register", browser.View{Width: 844, Height: 300, Phone: true})
	live.Attach(t, tab).Finish()
	for _, panel := range []string{"code", "inspect", "sequence"} {
		tab.Click("#tab-" + panel)
		tab.Wait(`document.documentElement.dataset.panel === "` + panel + `"`)
		if stage := browser.Eval[int](tab, `document.querySelector("#stage").offsetHeight`); stage < 80 {
			t.Errorf("beside %s the picture has %d pixels of 300, expected 80 or more", panel, stage)
		}
	}
}

// TestLegendIsWholeBesideAPanel: on a tablet the last line of a long legend, which unfolds the packets, is in view.
func TestLegendIsWholeBesideAPanel(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#queue/rabbitmq?t=0s", browser.View{Width: 1024, Height: 700})
	tab.Wait(`document.querySelector("#legend .signs")`)
	tab.Click("#tab-lesson")
	tab.Wait(`document.documentElement.dataset.panel === "lesson"`)
	if cut := browser.Eval[int](tab, `document.querySelector("#legend").scrollHeight - document.querySelector("#legend").clientHeight`); cut > 0 {
		t.Errorf("%d pixels of the legend are cut off", cut)
	}
}
