package e2e

import (
	"archive/zip"
	"bytes"
	"encoding/base64"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"grapevine/tests/e2e/browser"
)

// caught keeps the file that the page saves.
const caught = `URL.createObjectURL = (saved) => ((globalThis.saved = saved), "data:,")`

// TestPackedHere: the package that the Share panel saves has in it what that of the
// command has, which stands beside the button, also after a lab of another program.
func TestPackedHere(t *testing.T) {
	for _, link := range []string{"gossip/rumor", "rpc/grpc?calls=2&seed=7&v=2&do=1s+crash+server/0"} {
		tab := chromium(t).OpenView(browser.Serve(t)+"#gossip/rumor", browser.View{Before: caught})
		tab.Wait(plays)
		opened(tab, "gossip/rumor")
		if lab, _, isOther := strings.Cut(link, "?"); isOther {
			tab.Script(`location.hash = "` + link + `"`)
			opened(tab, lab)
		}
		tab.Click("#tab-share")
		tab.Wait(`document.querySelector("#share-marks ~ button ~ button")`)
		tab.Click("#share-marks ~ button ~ button")
		tab.Wait(`globalThis.saved`)
		browser.Eval[any](tab, `void saved.arrayBuffer().then((bytes) => (globalThis.text = btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(""))))`)
		tab.Wait(`globalThis.text`)
		saved, err := base64.StdEncoding.DecodeString(tab.Script(`text`))
		if err != nil {
			t.Fatal(err)
		}
		link = fragment(tab) // with the lab's present version
		tab.Close()

		file := filepath.Join(t.TempDir(), "a.zip")
		if out, err := exec.Command(browser.Built(t, "engine"), "scorm", "-site", browser.Built(t, "site"), link, file).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		made, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		got, want := unpacked(t, saved), unpacked(t, made)
		for name, text := range want {
			if got[name] != text && filepath.Ext(name) != ".gz" { // a browser packs a program in its own way
				t.Errorf("%s: %s is\n%.2000s\nexpected\n%.2000s", link, name, got[name], text)
			}
			if got[name] == "" {
				t.Errorf("%s: %s is missing", link, name)
			}
		}
		if len(got) != len(want) {
			t.Errorf("%s: %d files, expected %d", link, len(got), len(want))
		}
	}
}

// TestNoOtherPageIsPacked: neither a login page, nor a page that names the files of a newer version.
func TestNoOtherPageIsPacked(t *testing.T) {
	t.Parallel()
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#gossip/rumor", browser.View{Before: caught + `; globalThis.get = fetch`})
	tab.Expect("page has come")
	opened(tab, "gossip/rumor")
	tab.Click("#tab-share")
	tab.Wait(`document.querySelector("#share-marks ~ button ~ button")`)
	for _, name := range []string{"index.html", ".md"} {
		browser.Eval[any](tab, `void (fetch = async (url) => String(url).endsWith("`+name+`") ? new Response('<html data-files="v-0123456789ab/">', {headers: {"content-type": "text/html"}}) : get(url))`)
		tab.Click("#share-marks ~ button ~ button")
		tab.Wait(`globalThis.saved || document.getElementById("panel").textContent.includes("could not be fetched")`)
		if browser.Eval[bool](tab, `!!globalThis.saved`) {
			t.Fatalf("a package is saved with another page for %s", name)
		}
	}
	// A lesson is no page, whatever it begins with. And the page may have asked in vain for the program's packed form.
	browser.Eval[any](tab, `void (performance.getEntriesByType = () => [{name: document.documentElement.dataset.files + "page-gossip.wasm.gz"}])`)
	browser.Eval[any](tab, `void (get = ((get) => (url) => get(String(url).replace(".gz", ".missing")))(get))`)
	tab.Expect("404")
	browser.Eval[any](tab, `void (fetch = async (url) => String(url).endsWith(".md") ? new Response("<!-- CC BY --><a></a>") : get(url))`)
	tab.Click("#share-marks ~ button ~ button")
	tab.Wait(`!!globalThis.saved`)
}

// TestTableIsSaved: a file that the engine makes comes among the downloads.
func TestTableIsSaved(t *testing.T) {
	tab := chromium(t).OpenView(browser.Serve(t)+"?lang=en#gossip/rumor", browser.View{Before: caught})
	opened(tab, "gossip/rumor")
	tab.Click("#tab-share")
	tab.ClickOn(`[...document.querySelectorAll("#panel button")].find((b) => b.textContent === "Measures (CSV)")`)
	tab.Wait(`globalThis.saved?.text().then((text) => (globalThis.table = text)), globalThis.table?.startsWith("name,measure,value,unit")`)
}

// TestShareByALesson: the panel is whole also where a lesson's link has opened it.
func TestShareByALesson(t *testing.T) {
	const lesson = `const get = fetch; globalThis.fetch = (url, init) => /lessons.*rumor/.test(url) ? Promise.resolve(new Response("[Hand it on](?k=3#share)")) : get(url, init);`
	tab := chromium(t).OpenView(browser.Serve(t)+"#gossip/rumor", browser.View{Before: lesson})
	opened(tab, "gossip/rumor")
	tab.Click("#tab-lesson")
	tab.Click(`.lesson a[href*="k=3"]`)
	tab.Wait(`document.querySelector("#share-marks ~ button ~ button")`)
}

// unpacked is what is in a zip, by its name.
func unpacked(t *testing.T, file []byte) map[string]string {
	t.Helper()
	reader, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	files := map[string]string{}
	for _, f := range reader.File {
		text, err := fs.ReadFile(reader, f.Name) // it knows the checksum
		if err != nil {
			t.Fatalf("%s: %v", f.Name, err)
		}
		files[f.Name] = string(text)
	}
	return files
}
