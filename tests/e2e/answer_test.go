package e2e

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"grapevine/tests/e2e/browser"
	"grapevine/tests/e2e/live"
	"grapevine/wasm/api"
)

// TestAnswerBeside: a student's broadcast goes well, until the page has found a run in which
// it loses a message. The page opens that one at the lost packet, one click beside that
// sentence shows what the worked answer does in the same run, and the student's code stays
// where it was: in the editor, and in the link.
func TestAnswerBeside(t *testing.T) {
	t.Parallel()
	const mine = "// mine\nconst seen = state.seen = new Set();\non(\"topology\", () => ({ type: \"topology_ok\" }));\n" +
		"on(\"broadcast\", (body) => {\n  if (!seen.has(body.message)) for (const n of nodes) if (n !== me) send(n, body);\n  seen.add(body.message);\n  return { type: \"broadcast_ok\" };\n});\n" +
		"on(\"read\", () => ({ type: \"read_ok\", messages: [...seen] }));"
	site := browser.Serve(t)
	tab := chromium(t).Open(site + "?lang=en#own/broadcast?ops=8&seed=3")
	run := live.Attach(t, tab)
	run.Until("opened", func(s api.Status) bool { return strings.HasPrefix(s.Link, "own/broadcast") })
	tab.Click("#tab-code")
	write(tab, mine)
	run.Until("runs the code", func(s api.Status) bool { return strings.Contains(s.Link, "send+n+program+") })
	if s := run.Finish(); s.Checks[0].State != "held" {
		t.Fatalf("without a fault something is lost: %+v", s.Checks)
	}
	tab.Click("#tab-measures")
	tab.Click(".checks li:first-child button")
	tab.WaitFor(`document.querySelector(".checks li:first-child a")`, 2*time.Minute)
	tab.Click(".checks li:first-child a")
	tab.Wait(`document.querySelector("#caption .answer")`)
	link := fragment(tab)
	if !strings.Contains(link, "send+n+program+") || !strings.Contains(link, "cut+") {
		t.Errorf("found was %s", link)
	}
	tab.Wait(`/does not reach/.test(document.querySelector("#caption").textContent) && /does not have #/.test(document.querySelector("#why").textContent)`)
	tab.Click("#caption .answer")

	step, err := api.ParseLink(link)
	if err != nil {
		t.Fatal(err)
	}
	tab.Wait(fmt.Sprint("grapevine.both.beside?.stage.picture?.now === ", step.At))
	titles := tab.Script(`document.querySelector("#both-now").textContent + " | " + document.querySelector("#both-before").textContent`)
	if want := "your code | the worked answer"; titles != want {
		t.Errorf("the titles are %q, want %q", titles, want)
	}
	if other := tab.Script("grapevine.both.beside.link"); !strings.Contains(other, "program=answer") || !strings.Contains(other, "cut+") || strings.Contains(other, "send+n") {
		t.Errorf("beside it stands %s", other)
	}
	if now := fragment(tab); now != link {
		t.Errorf("the link was %s, and is %s", link, now)
	}
	tab.Click("#beside button")
	tab.Wait(`!document.querySelector("#beside").offsetWidth`)
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code").shadowRoot.querySelector(".cm-content").textContent.includes("// mine")`)

	// Whoever locks a run shows no answers.
	tab.Go(site + "?lang=en&locked#" + link)
	run = live.Attach(t, tab)
	run.Until("opened", func(s api.Status) bool { return strings.HasPrefix(s.Link, "own/broadcast") })
	run.Finish()
	tab.Wait(`document.querySelector("#caption .answer")?.offsetWidth === 0`)
}

// TestAnswerBesideTheEditor: on a laptop both runs keep room for their cards while the code is open.
func TestAnswerBesideTheEditor(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#own/counter", browser.View{Width: 1280, Height: 720})
	opened(tab, "own/counter")
	live.Attach(t, tab).Finish()
	tab.Wait(`document.querySelector("#caption .answer")`)
	tab.Click("#caption .answer")
	tab.Wait(`document.querySelector("#beside")?.offsetWidth`)
	tab.Click("#tab-code")
	tab.Wait(`document.querySelector("#editor .code")?.offsetWidth`)
	if width := browser.Eval[int](tab, `document.querySelector("#beside").offsetWidth`); width < 320 {
		t.Errorf("the worked answer is %d pixels wide, expected a phone's 320 at least", width)
	}
}
