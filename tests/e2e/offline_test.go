package e2e

import (
	"encoding/json"
	"fmt"
	"testing"

	"grapevine/tests/e2e/browser"
)

// kept waits until the page is kept as it is, and with it these programs: from
// then on it opens without a network.
func kept(tab *browser.Tab, programs ...string) {
	tab.Wait(fmt.Sprintf(`((async () => {
		const page = await (await caches.match(location.origin + location.pathname))?.text(), { files } = document.documentElement.dataset;
		const programs = await Promise.all(%s.map(async (name) => (await caches.match(files + name)) ?? caches.match(files + name + ".gz")));
		globalThis.keptOf = page?.includes(files) && programs.every(Boolean) && files;
	})(), navigator.serviceWorker.controller && globalThis.keptOf === document.documentElement.dataset.files)`, list(programs)))
}

// list writes texts as a JavaScript array.
func list(texts []string) string {
	array, _ := json.Marshal(texts)
	return string(array)
}

const plays = `document.documentElement.dataset.state === "open" && grapevine.stage.stats().framesDrawn > 3`

// TestPathOffline: who has opened a lab can learn step by step without a network, also
// in the other language.
func TestPathOffline(t *testing.T) {
	site, stop := plainServer(t, browser.Built(t, "site"))
	tab := chromium(t).Open(site + "?lang=en#queue/ptp")
	opened(tab, "queue/ptp")
	kept(tab, program(t, "queue/ptp"))
	stop()
	tab.Expect("net::ERR")
	tab.Go(site + "?lang=zh&lesson=path-queue#queue/ptp")
	tab.Wait(`/1\/6 /.test(document.querySelector(".lesson")?.innerText)`)
	tab.Click(".lesson fieldset li:nth-child(2) button")
	tab.Wait(`document.querySelector(".lesson .try")`)
}

// TestOffline opens labs of two programs, takes the server away, and
// visits again. What was opened opens; a lab of a third gets a sentence,
// and the run that is there goes on.
func TestOffline(t *testing.T) {
	all := oneOfEach(t)
	if len(all) < 3 {
		t.Fatalf("the first labs of each program are %v; this test needs two to keep and one that is not kept", all)
	}
	first, second, never := all[0], all[1], all[2]
	site, stop := plainServer(t, browser.Built(t, "site"))
	tab := chromium(t).Open(site + "#" + first)
	opened(tab, first)
	choose(tab, second)
	opened(tab, second)
	kept(tab, program(t, first), program(t, second))
	stop()
	tab.Expect("net::ERR") // what the browser says of each file before the kept one takes its place
	tab.Reload()
	opened(tab, second)
	tab.Wait(plays)
	choose(tab, first)
	opened(tab, first)

	choose(tab, never)
	tab.Wait(`document.getElementById("notices").textContent.includes("this browser has kept no copy of it")`)
	opened(tab, first)
	tab.Wait(`location.hash.startsWith("#` + first + `") && document.getElementById("boot").hidden`)
	drawn := browser.Eval[int](tab, `grapevine.stage.stats().framesDrawn`)
	tab.Click("#restart")
	tab.Wait(fmt.Sprintf(`grapevine.stage.stats().framesDrawn > %d`, drawn))
}

// TestEditorOffline: the Code panel opens without a network, also for the first time.
func TestEditorOffline(t *testing.T) {
	site, stop := plainServer(t, browser.Built(t, "site"))
	tab := chromium(t).Open(site + "?lang=en#own/echo")
	opened(tab, "own/echo")
	kept(tab, program(t, "own/echo"))
	stop()
	tab.Expect("net::ERR")
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code")?.shadowRoot.textContent.includes("echo")`)
}

// TestBoardOffline: a cluster has no board, but other runs of its program have.
func TestBoardOffline(t *testing.T) {
	site, stop := plainServer(t, browser.Built(t, "site"))
	tab := chromium(t).Open(site + "?lang=en#queue/rabbitmq-mirrors")
	opened(tab, "queue/rabbitmq-mirrors")
	kept(tab, program(t, "queue/rabbitmq-mirrors"))
	stop()
	tab.Expect("net::ERR")
	choose(tab, "queue/rabbitmq")
	opened(tab, "queue/rabbitmq")
	showsBoard(tab)
}
