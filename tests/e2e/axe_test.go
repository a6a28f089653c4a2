package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"grapevine/tests/e2e/browser"
)

// audit has axe-core look at the page as it is, and returns what it finds: a line
// for each rule that is broken, with the first elements.
const audit = `axe.run(document, {resultTypes: ["violations"]}).then(({violations}) => violations.map((v) =>
  v.id + ": " + v.help + ": " + v.nodes.slice(0, 3).map((n) => n.html.slice(0, 160) + " " + (n.any[0]?.message ?? "")).join(" | ")).join("\n"))`

// withAxe gives the page axe-core.
func withAxe(t *testing.T, tab *browser.Tab) {
	t.Helper()
	axe, err := os.ReadFile(filepath.Join(browser.Root(t), "node_modules/axe-core/axe.min.js"))
	if err != nil {
		t.Fatal(err)
	}
	browser.Eval[any](tab, string(axe)+";null")
}

// TestAccessible: axe-core finds nothing to mend, in any lab, panel, theme and language.
//
// One visitor goes through all labs, for a program's start takes longer than all else here.
// Each lab is seen in both languages and both themes: every other lab in English and light,
// then in Chinese and dark, and those between in the two other pairs.
func TestAccessible(t *testing.T) {
	t.Parallel()
	page := chromium(t).Open(browser.Serve(t) + "?lang=en&theme=light")
	withAxe(t, page)
	lang, theme := "en", "light"
	otherLang := func(tab *browser.Tab) {
		lang = map[string]string{"en": "zh", "zh": "en"}[lang]
		tab.Click(fmt.Sprintf("#head [lang=%s]", lang))
		tab.Wait(fmt.Sprintf("document.documentElement.lang === %q", lang))
	}
	otherTheme := func(tab *browser.Tab) {
		theme = map[string]string{"light": "dark", "dark": "light"}[theme]
		tab.Script(fmt.Sprintf(`Object.assign(document.querySelector("#head select"), {value: %q}).dispatchEvent(new Event("change", {bubbles: true}))`, theme))
		tab.Wait(fmt.Sprintf("document.documentElement.dataset.theme === %q", theme))
	}
	panels := []string{"inspect", "sequence", "measures", "lesson", "share"}
	for n, lab := range labs(t) {
		wanted := panels[n%len(panels):][:1]
		if n == 0 {
			wanted = panels
		}
		t.Run(lab, func(t *testing.T) {
			tab := page.For(t)
			choose(tab, lab)
			opened(tab, lab)
			for _, panel := range wanted {
				tab.Script(fmt.Sprintf(`document.documentElement.dataset.panel === %q || document.getElementById("tab-%s").click()`, panel, panel))
				tab.Wait(fmt.Sprintf(`document.documentElement.dataset.panel === %q`, panel))
				for range 2 {
					if panel == "lesson" {
						tab.Wait(`document.querySelector("#panel .lesson")`)
					}
					if found := browser.Eval[string](tab, audit); found != "" {
						t.Errorf("%s, in %s, %s:\n%s", panel, lang, theme, found)
					}
					otherLang(tab)
					otherTheme(tab)
				}
			}
			otherTheme(tab)
		})
	}
}

// TestAccessibleElsewhere: nor does it in the catalogue of labs, in an answer, nor in an embed
// before and after it is started.
func TestAccessibleElsewhere(t *testing.T) {
	t.Parallel()
	site := browser.Serve(t)
	for _, look := range []string{"lang=en&theme=light", "lang=zh&theme=dark"} {
		for _, c := range []struct{ address, first, ready string }{
			{"?" + look + "#rpc/call", "#all-labs", `document.querySelector("#catalogue a")`},
			{"?" + look + "#gossip/rumor?k=1&memory=blind&stop=coin&t=10m", "#caption .why", `document.querySelector(".because li")`},
			{"embed.html?" + look + "#queue/kafka-replicas", "", `document.querySelector("#legend li")`},
			{"embed.html?" + look + "#queue/kafka?seed=7", "", `document.querySelector("#poster h1")`},
			{"embed.html?" + look + "#queue/kafka?seed=7", "#play", `document.querySelector("#legend .cells li")`},
		} {
			tab := chromium(t).Open(site + c.address)
			if c.first != "" {
				tab.Click(c.first)
			}
			tab.Wait(c.ready)
			withAxe(t, tab)
			if found := browser.Eval[string](tab, audit); found != "" {
				t.Errorf("%s, after %q:\n%s", c.address, c.first, found)
			}
			tab.Close()
		}
	}
}
