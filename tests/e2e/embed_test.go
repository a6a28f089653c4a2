package e2e

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/tests/e2e/browser"
)

// TestThreeEmbeds opens the sample course page: each of its labs plays, in a
// frame of its own.
func TestThreeEmbeds(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "course-sample.html")
	tab.Expect("favicon.ico") // a teacher's page may well have none
	tab.Wait(`document.querySelectorAll("grapevine-lab").length === 3`)
	for i := range 3 {
		frame := fmt.Sprintf(`document.querySelectorAll("grapevine-lab")[%d].shadowRoot.querySelector("iframe")`, i)
		browser.Eval[any](tab, fmt.Sprintf(`document.querySelectorAll("grapevine-lab")[%d].scrollIntoView({ block: "center" })`, i))
		tab.Wait(frame + `?.contentDocument?.getElementById("claim")?.textContent.length > 10`) // its engine has opened the run
		tab.ClickOn(frame + `.contentDocument.getElementById("play")`)
		tab.Wait(`Number(` + frame + `.contentDocument.getElementById("time").value) > 0`)
	}
}

// slowEngine holds the engine's file back until the page says release().
const slowEngine = `{
	const fetchNow = globalThis.fetch;
	globalThis.fetch = async (...what) => {
		if (String(what[0]).endsWith(".wasm")) await new Promise((go) => (globalThis.release = go));
		return fetchNow(...what);
	};
}`

// TestHastyVisitor: what is clicked in an embed before its engine is there is
// done as soon as it is.
func TestHastyVisitor(t *testing.T) {
	address := browser.Serve(t) + "embed.html#gossip/rumor?n=20"
	tab := chromium(t).OpenView(address, browser.View{Before: slowEngine})
	tab.Click("#play")
	tab.Wait("globalThis.release")
	tab.Click("#play") // pauses
	browser.Eval[any](tab, "release()")
	tab.Wait(`document.documentElement.dataset.state === "open"`)
	tab.Wait(`(globalThis.paused = document.querySelector("#play .icon.play") ? (globalThis.paused ?? 0) + 1 : 0) > 20`) // and stays so
	tab.Press(" ")
	tab.Wait(`document.querySelector("#play .icon.pause") && Number(document.getElementById("time").value) > 0`)
}

// TestBeforeItIsStarted: a lab's own run moves from its recording, any other is
// told of in words, and no engine is downloaded until a click or a key starts it.
func TestBeforeItIsStarted(t *testing.T) {
	site := browser.Serve(t)
	for _, c := range []struct{ link, shown, told string }{
		{"gossip/rumor", `performance.getEntriesByName("first-picture").length`, ""},
		{"gossip/rumor?seed=1", `performance.getEntriesByName("first-picture").length`, ""}, // as the element writes it
		{"gossip/rumor?n=20&nodes=9&seed=1&v=1", `document.getElementById("poster").textContent === "Rumor mongeringNodes 20"`, "begins to spread the news, #1. “nodes=9” was left out"},
		{"gossip/rumour", `document.getElementById("poster").textContent === "There is no lab “gossip/rumour” here."`, ""},
	} {
		tab := chromium(t).Open(site + "embed.html#" + c.link)
		tab.Wait(c.shown)
		downloaded(t, tab)
		tab.Press(" ")
		tab.Wait(`document.documentElement.dataset.state === "open" && Number(document.getElementById("time").value) > 0`)
		tab.Wait(fmt.Sprintf(`document.getElementById("claim").textContent.includes(%q)`, c.told))
		downloaded(t, tab, "page-gossip.wasm")
		tab.Close()
	}
}

// TestEscapedTwice: an address in which an editor has made "&amp;amp;" of each "&" asks for the same.
func TestEscapedTwice(t *testing.T) {
	site := browser.Serve(t)
	for _, page := range []string{"", "embed.html"} {
		tab := chromium(t).Open(site + page + "?lang=zh&amp;theme=dark#gossip/rumor?n=20&amp;seed=7")
		const got = `[document.documentElement.lang, document.documentElement.dataset.theme, location.hash].join(" ")`
		if got := tab.Script(got); !strings.HasPrefix(got, "zh dark #gossip/rumor?n=20&seed=7") {
			t.Errorf("/%s is asked for %s", page, got)
		}
		tab.Close()
	}
}

// TestCapitals: settings are understood in capitals, and those in another's value are left alone.
func TestCapitals(t *testing.T) {
	t.Parallel()
	site, _ := plainServer(t, browser.Built(t, "site"))
	const asked = `["lang", "data-theme", "data-show"].map((name) => document.documentElement.getAttribute(name)) + " " + location.search.split("?").pop()`
	for page, want := range map[string]string{"": "zh,dark, lang=EN", "embed.html": "zh,dark,stage lang=EN"} {
		tab := chromium(t).Open(site + page + "?lang=ZH&theme=Dark&show=Stage&from=a?lang=EN")
		if got := tab.Script(asked); got != want {
			t.Errorf("/%s is asked for %q, expected %q", page, got, want)
		}
		tab.Close()
	}
}

// TestDraggedBack: the timeline follows the run after a drag that ends where it began,
// of which browsers tell no change.
func TestDraggedBack(t *testing.T) {
	t.Parallel()
	site, _ := plainServer(t, browser.Built(t, "site"))
	tab := chromium(t).Open(site + "embed.html#gossip/rumor?n=20&t=1s")
	const timeline = `document.getElementById("time")`
	tab.Wait(timeline + `.value > 0`)
	tab.Script(timeline + `.value = 100, ["input", "pointerup"].map((what) => ` + timeline + `.dispatchEvent(new Event(what)))`)
	tab.ClickOn(`document.getElementById("play")`)
	tab.Wait(timeline + `.value > 110`)
}

// TestAsMeant: a run that was escaped as a whole plays, and so do settings that were added behind it.
func TestAsMeant(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "embed.html#gossip%2Frumor%3Fn%3D20?theme=dark&autoplay")
	tab.Wait(`document.documentElement.dataset.state === "open"`)
	const asked = `[document.documentElement.dataset.theme, location.hash, document.title].join(" ")`
	if got, want := tab.Script(asked), "dark #gossip/rumor?n=20 Rumor mongering - Grapevine"; got != want {
		t.Errorf("it shows %q, expected %q", got, want)
	}
}

// TestStageTakesClicks: however a lab was started, a click on its picture is for the
// picture, and does not pause it.
func TestStageTakesClicks(t *testing.T) {
	site := browser.Serve(t)
	for _, by := range []string{"", "?autoplay"} {
		tab := chromium(t).Open(site + "embed.html" + by + "#gossip/rumor")
		if by == "" {
			tab.Click("#play")
		}
		tab.Wait(`Number(document.getElementById("time").value) > 0`)
		tab.Click("#centre")
		tab.Wait(`document.getElementById("claim").textContent.includes("Finished")`)
		tab.Close()
	}
}

// TestContrast: where the system has colours of its own, the legend still explains those of
// the stage, and the sign on Play can be seen.
func TestContrast(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"embed.html#gossip/rumor", browser.View{Scheme: "dark", Contrast: true})
	tab.Wait(`document.querySelectorAll("#legend i").length > 2`)
	if n := browser.Eval[int](tab, `new Set([...document.querySelectorAll("#legend i")].map((sign) => getComputedStyle(sign).borderColor)).size`); n < 3 {
		t.Errorf("the signs of the legend have %d colours, expected one for each state", n)
	}
	if got := tab.Script(`[getComputedStyle(document.querySelector("#play i")).color, getComputedStyle(document.getElementById("play")).color].join()`); got != "rgb(255, 255, 255),rgb(255, 255, 255)" {
		t.Errorf("the sign and the word on Play are %s", got)
	}
}

// TestNarrow: in the column of a page, all of the lab is in its frame.
func TestNarrow(t *testing.T) {
	site := browser.Serve(t)
	for _, width := range []int64{200, 260, 300, 400} {
		tab := chromium(t).OpenView(site+"embed.html?autoplay#gossip/rumor", browser.View{Width: width, Height: 240})
		tab.Wait(`document.documentElement.dataset.state === "open"`)
		if wide := browser.Eval[int64](tab, `document.querySelector("main").scrollWidth`); wide > width {
			t.Errorf("the lab takes %d pixels of %d", wide, width)
		}
		tab.Close()
	}
}

// TestLongCaption: in the element's least box, a verdict and its notices leave
// room for the picture and the bar, and begin where they can be read.
func TestLongCaption(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"embed.html#queue/kafka?partitons=2&consumres=3&t=10m", browser.View{Width: 360, Height: 360})
	tab.Wait(`/partitons/.test(document.getElementById("claim").textContent) && document.querySelector("#claim strong").textContent`)
	box := func(id, side string) float64 {
		return browser.Eval[float64](tab, fmt.Sprintf(`document.getElementById(%q).getBoundingClientRect().%s`, id, side))
	}
	if top, stage, bottom := box("claim", "top"), box("stage", "height"), box("bar", "bottom"); top < 0 || stage < 60 || bottom > 360.5 {
		t.Errorf("the caption begins at %v, the stage is %v high, the bar ends at %v", top, stage, bottom)
	}
}

// TestRoomForWhy: an answer takes no more room than it needs, and in a low frame leaves the bar in view.
func TestRoomForWhy(t *testing.T) {
	for _, view := range []browser.View{{Width: 320, Height: 240}, {Width: 960, Height: 720}} {
		tab := chromium(t).OpenView(browser.Serve(t)+"embed.html#own/log?t=10m", view)
		tab.Wait(`document.querySelector("#claim .why")`)
		tab.Click("#claim .why")
		tab.Wait(`document.querySelector("#why li")`)
		bottom := func(selector string) float64 {
			return browser.Eval[float64](tab, fmt.Sprintf(`document.querySelector(%q).getBoundingClientRect().bottom`, selector))
		}
		if empty, out := bottom("#why")-bottom("#why ol"), bottom("#bar")-bottom("main"); empty > 20 || out > 0.5 {
			t.Errorf("at a height of %v: %v pixels are empty below the answer, %v of the bar lie outside", view.Height, empty, out)
		}
		tab.Close()
	}
}

// lessMotion is a visitor who asked the system for it.
const lessMotion = `{
	const match = matchMedia;
	globalThis.matchMedia = (query) => match(query.includes("reduced-motion") ? "all" : query);
}`

// TestEmbedWithLessMotion: nothing plays by itself; one picture of the run is there.
func TestEmbedWithLessMotion(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"embed.html?autoplay#gossip/rumor", browser.View{Before: lessMotion})
	tab.Wait(`performance.getEntriesByName("first-picture").length && document.querySelector("#play .icon.play")`)
	downloaded(t, tab)
	tab.Click("#poster") // the picture itself
	tab.Wait(`Number(document.getElementById("time").value) > 0`)
}

// TestEmbedSaysWhatThePageSays: the caption of a moment, the verdict, the speed
// and the packets' names are the full page's.
func TestEmbedSaysWhatThePageSays(t *testing.T) {
	site := browser.Serve(t)
	const run = "queue/kafka-replicas?partitions=1&acks=1&records=80&every=100ms&seed=1&v=2&" +
		"do=5s+slow+broker/0+to+broker/1-2+500ms;6s+crash+broker/0;8s+heal;12s+restart+broker/0"
	// But for the question that only the page can answer. Notices, which have a box there, follow the verdict.
	const said = `(() => { const caption = document.getElementById("caption").cloneNode(true); caption.querySelector("p > .number:not(.why)")?.remove();
		return [caption, ...document.querySelectorAll("#notices p")].map((part) => part.textContent.trim()).join(" "); })()`
	const packets = `[...document.querySelectorAll("#legend .packets li")].map((li) => li.textContent).join()`
	for _, at := range []struct{ lang, time, says string }{{"en", "&t=10m", "#32"}, {"zh", "&t=6.1s", "broker/0 "}} {
		page := chromium(t).Open(site + "?lang=" + at.lang + "#" + run + at.time)
		page.Wait(`document.querySelector("#caption strong")?.textContent.includes("` + at.says + `")`)
		embed := chromium(t).Open(site + "embed.html?lang=" + at.lang + "#" + run + at.time)
		embed.Wait(`document.getElementById("claim").textContent.includes("` + at.says + `")`)
		for _, c := range []struct{ what, page, embed string }{
			{"headline", said, `document.getElementById("claim").textContent.trim()`},
			{"speed", `document.querySelector(".speed output").textContent`, `document.getElementById("speed").selectedOptions[0].textContent`},
			{"packets", packets, packets},
		} {
			if want, got := page.Script(c.page), embed.Script(c.embed); got != want || want == "" {
				t.Errorf("%s, %s: the embed's %s is %q, the page's %q", at.lang, at.time, c.what, got, want)
			}
		}
		if at.says == "#32" { // the setting that would have kept it is a click away
			embed.Go(embed.Script(`document.querySelector("#claim a").href`))
			embed.Wait(`location.hash.includes("acks=all") && Number(document.getElementById("time").value) > 0`)
		}
		page.Close()
		embed.Close()
	}
}

// TestEmbedTellsAPresetsFigures: where a preset's verdict has figures, alone or behind what a
// check has found, the embed's has the same.
func TestEmbedTellsAPresetsFigures(t *testing.T) {
	site := browser.Serve(t)
	for _, c := range []struct{ lang, lab, preset, says string }{
		{"en", "rpc/frameworks", "without retries", "Thrift"},
		{"zh", "gossip/multicast", "Gossip，同一次崩溃", "%"},
	} {
		page := chromium(t).Open(site + "?lang=" + c.lang + "#" + c.lab)
		preset := `[...document.querySelectorAll("#left .choices a")].find((a) => a.textContent.includes("` + c.preset + `"))`
		page.Wait(preset)
		end := "?lang=" + c.lang + page.Script(preset+`.hash`) + "&t=10m"
		page.Close()

		page = chromium(t).Open(site + end)
		page.Wait(`document.querySelector("#caption strong")?.textContent.includes("` + c.says + `")`)
		embed := chromium(t).Open(site + "embed.html" + end)
		embed.Wait(`/Finished|运行结束/.test(document.getElementById("claim").textContent)`)
		const verdict = `document.querySelector("#caption strong").textContent`
		if want, got := page.Script(verdict), embed.Script(verdict); got != want {
			t.Errorf("%s: the embed's verdict is %q, the page's %q", c.lab, got, want)
		}
		page.Close()
		embed.Close()
	}
}

// TestEmbedShowsItsHaste: where a long preset is hurried, the list of speeds says so, and
// the lab's own speed can be chosen there to end that.
func TestEmbedShowsItsHaste(t *testing.T) {
	tab := chromium(t).Open(browser.Serve(t) + "embed.html#rpc/call?wait=forever&seed=1&v=4&do=250ms+crash+server/0&t=1s")
	const list = `document.getElementById("speed")`
	tab.Wait(list + `.value`)
	own := tab.Script(list + `.value`)
	tab.Wait(`document.getElementById("clock").textContent === "1.00 s"`)
	tab.Click("#play")
	tab.Wait(`Number(` + list + `.value) > ` + own)
	tab.Script(list + `.value = "` + own + `", ` + list + `.dispatchEvent(new Event("change"))`)
	clock := tab.Script(`document.getElementById("clock").textContent`)
	tab.Wait(`document.getElementById("clock").textContent !== "` + clock + `"`)
	if got := tab.Script(list + `.value`); got != own {
		t.Errorf("the speed is %s, expected %s as chosen", got, own)
	}
}

// busyPage tells of coming into view as a busy page does: late, together with
// what was before.
const busyPage = `globalThis.IntersectionObserver = class {
	constructor(tell) { this.tell = tell; }
	observe() { setTimeout(() => this.tell([{ isIntersecting: false }, { isIntersecting: true }])); }
}`

// TestScrolledToInAHurry: an embed that was out of view and no longer is plays.
func TestScrolledToInAHurry(t *testing.T) {
	address := browser.Serve(t) + "embed.html?autoplay#gossip/rumor?n=20"
	tab := chromium(t).OpenView(address, browser.View{Before: busyPage})
	tab.Wait(`Number(document.getElementById("time").value) > 200`)
}

// latePage tells late that an embed is out of view.
const latePage = `globalThis.IntersectionObserver = class {
	constructor(tell) { this.tell = tell; }
	observe() { setTimeout(() => this.tell([{ isIntersecting: false }]), 1000); }
}`

// TestPlayedOutOfSight: a page can play an embed that nobody has seen yet, whenever that is noticed.
func TestPlayedOutOfSight(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"embed.html#gossip/rumor?n=20", browser.View{Before: latePage})
	tab.ClickOn(`document.getElementById("play")`)
	tab.Wait(`Number(document.getElementById("time").value) > 900`)
}

// TestColours: a page with a switch for its colours passes them on, and the run goes on.
func TestColours(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"course-sample.html", browser.View{Before: listens})
	tab.Expect("favicon.ico")
	const lab = `document.querySelector("grapevine-lab")`
	const colours = lab + `.shadowRoot.querySelector("iframe").contentDocument?.documentElement.dataset.theme`
	for _, show := range []string{"playback", "all"} {
		tab.Script(`heard.splice(0), ` + lab + `.setAttribute("show", "` + show + `"), ` + lab + `.play(), "played"`)
		tab.Wait(`last("progress")?.time > 0.3`)
		for _, theme := range []string{"dark", "light"} {
			tab.Script(`heard.splice(0), ` + lab + `.setAttribute("theme", "` + theme + `"), "set"`)
			tab.Wait(colours + ` === "` + theme + `"`)
			if tab.Script(lab+`.link().then(() => heard.some((m) => m.event === "ready"))`) != "false" {
				t.Errorf("show=%s is loaded anew when its page becomes %s", show, theme)
			}
		}
	}
	if got := tab.Script(`getComputedStyle(` + lab + `.shadowRoot.querySelector("iframe").contentDocument.body).webkitPrintColorAdjust`); got != "exact" {
		t.Errorf("colours are printed %q: a dark lab's texts would be light on white", got)
	}
	tab.Script(lab + `.setAttribute("theme", "dim"), "set"`)
	tab.Wait(`last("error")?.message.startsWith('theme was sent with the theme "dim". Expected "light"')`)
}
