package scorm

import (
	"archive/zip"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"grapevine/wasm/labs"
)

const launch = `<html lang="en" data-files="v-0123456789ab/" data-run="" data-marks="graded" data-pass="" data-platform=""><title>Grapevine</title>`

// site is a folder with what a package of gossip/rumor takes, and with what it leaves.
func site(t *testing.T) string {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"launch.html": launch, "index.html": "", "embed.html": "", "offline.js": "",
		"lessons/en/gossip-rumor.md": "", "lessons/zh/gossip-rumor.md": "", "lessons/en/gossip-spread.md": "",
		"v-0123456789ab/boot.js": "", "v-0123456789ab/boot.js.gz": "", "v-0123456789ab/embed.js": "", "v-0123456789ab/style.css": "",
		"v-0123456789ab/catalogue.cbor": "", "v-0123456789ab/titles.cbor": "", "v-0123456789ab/recording-gossip-rumor.cbor": "", "v-0123456789ab/recording-gossip-spread.cbor": "",
		"v-0123456789ab/page-gossip.wasm": "", "v-0123456789ab/page-gossip.wasm.gz": "", "v-0123456789ab/page-kafka.wasm.gz": "",
	} {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// pack runs the command and returns the package's files.
func pack(t *testing.T, args ...string) map[string]string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "a.zip")
	var errors strings.Builder
	if status := Main(append([]string{"-site", site(t), name}, args...), io.Discard, &errors); status != 0 {
		t.Fatalf("%v: status %d, %s", args, status, &errors)
	}
	reader, err := zip.OpenReader(name)
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	files := map[string]string{}
	for _, f := range reader.File {
		part, err := f.Open()
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(part)
		if err != nil {
			t.Fatal(err)
		}
		files[f.Name] = string(text)
	}
	return files
}

func TestPackage(t *testing.T) {
	files := pack(t, "gossip/rumor")
	const want = "index.html launch.html lessons/en/gossip-rumor.md lessons/zh/gossip-rumor.md v-0123456789ab/boot.js " +
		"v-0123456789ab/page-gossip.wasm.gz v-0123456789ab/recording-gossip-rumor.cbor v-0123456789ab/style.css v-0123456789ab/titles.cbor"
	for _, name := range strings.Fields(want) {
		if _, there := files[name]; !there {
			t.Errorf("the package lacks %s", name)
		}
		if !strings.Contains(files["imsmanifest.xml"], `<file href="`+name+`"/>`) {
			t.Errorf("its list of contents lacks %s", name)
		}
	}
	if got := len(strings.Fields(want)) + 1; len(files) != got {
		t.Errorf("the package has %d files, expected %d: nothing of other labs", len(files), got)
	}
}

// A lab, a lesson and a link as people paste it all name a run; flags say what becomes of it.
func TestOrders(t *testing.T) {
	for _, c := range []struct{ args, page, contents string }{
		{"gossip/rumor", `lang="en" data-files="v-0123456789ab/" data-run="gossip/rumor" data-marks="graded" data-pass="" data-platform="1.2"><title>Rumor mongering<`, "<schemaversion>1.2<"},
		{"gossip-rumor -marks practice -pass 60%", `data-run="gossip/rumor" data-marks="practice" data-pass="60"`, "<title>Rumor mongering<"},
		{"https://example.org/?lang=zh#gossip/rumor?k=3&seed=4&v=1&do=1s+crash+gossiper/3 k=2 -lang zh -standard 2004",
			`lang="zh" data-files="v-0123456789ab/" data-run="gossip/rumor?k=2&amp;seed=4&amp;v=1&amp;do=1s+crash+gossiper/3"`, "<title>谣言传播<"},
		{"gossip/rumor -standard cmi5 -pass 5", `data-platform="cmi5"`, ` masteryScore="0.05">`},
		{"gossip/rumor -standard cmi5 -pass 060", `data-pass="60"`, ` moveOn="CompletedAndPassed" masteryScore="0.60">`},
		{"gossip/rumor -standard cmi5 -pass 60 -marks practice", `data-marks="practice"`, ` moveOn="CompletedOrPassed"`},
	} {
		files := pack(t, strings.Fields(c.args)...)
		contents := files["imsmanifest.xml"] + files["cmi5.xml"]
		if page := files["launch.html"]; !strings.Contains(page, c.page) {
			t.Errorf("%s: the page is\n%s, expected in it\n%s", c.args, page, c.page)
		}
		if !strings.Contains(contents, c.contents) {
			t.Errorf("%s: the list of contents is\n%s, expected in it\n%s", c.args, contents, c.contents)
		}
	}
}

// A link of an older version keeps its defaults, and who packs it hears if its run has changed.
func TestOlderLinks(t *testing.T) {
	for link, want := range map[string]string{
		"rpc/codec?seed=1&v=1": "rpc/codec?seed=1&v=1", // format=all, as it was then
		"rpc/codec?seed=1&v=2": "rpc/codec",
		"rpc/codec":            "rpc/codec",
	} {
		var r request
		if err := r.Parse([]string{link}); err != nil {
			t.Fatal(err)
		}
		if got := r.link(labs.Find(r.Run.Lab)); got != want {
			t.Errorf("%s is packed as %s, expected %s", link, got, want)
		}
	}
	var said strings.Builder
	status := Main([]string{"-site", site(t), filepath.Join(t.TempDir(), "a.zip"), "gossip/rumor?k=2&k=3&seed=2&v=99"}, io.Discard, &said)
	for _, want := range []string{"scorm: the link was made with version 99", "scorm: the link sets k more than once"} {
		if status != 0 || !strings.Contains(said.String(), want) {
			t.Errorf("status %d, %q, expected %q", status, &said, want)
		}
	}
}

// Who packs the address of a lesson of their own hears that other questions will count.
func TestLessonInTheLink(t *testing.T) {
	for link, warns := range map[string]bool{
		"https://example.org/?lesson=https://example.edu/a.md#gossip/rumor":                true,
		`<iframe src="https://example.org/launch.html?lang=en&amp;lesson=a#gossip/rumor">`: true,
		"https://example.org/?lang=en#gossip/rumor":                                        false,
	} {
		var said strings.Builder
		status := Main([]string{"-site", site(t), filepath.Join(t.TempDir(), "a.zip"), link}, io.Discard, &said)
		if status != 0 || strings.Contains(said.String(), "the lab's own lesson") != warns {
			t.Errorf("%s: status %d, %q", link, status, &said)
		}
	}
}

// An action that does not do what it seems to say is packed, and who packs it hears of that.
func TestDoubtfulScript(t *testing.T) {
	for action, want := range map[string]string{
		"cut+gossiper":   "scorm: “1s cut gossiper” touches no packet",
		"cut+gossiper/0": "",
	} {
		var said strings.Builder
		status := Main([]string{"-site", site(t), filepath.Join(t.TempDir(), "a.zip"), "gossip/rumor?do=1s+" + action}, io.Discard, &said)
		if got, _, _ := strings.Cut(said.String(), ": a place alone"); status != 0 || got != want {
			t.Errorf("%s: status %d, %q, expected %q", action, status, &said, want)
		}
	}
}

func TestErrorsTeach(t *testing.T) {
	dir := site(t)
	for args, want := range map[string]string{
		"gossip/rumor":                          "no file named: expected one that ends in .zip",
		"gossip/rumor rumor":                    "no file named: expected one that ends in .zip",
		"a.zip":                                 "no lab named",
		"gossip/rumour a.zip":                   "did you mean gossip/rumor?",
		"gossip/rumor k=x a.zip":                "k=x: expected a whole number",
		"gossip/rumor a.zip -marks none":        "-marks none: expected graded or practice",
		"gossip/rumor a.zip -pass 200":          "-pass 200: expected a percentage",
		"gossip/rumor a.zip -standard 1.3":      "expected 1.2 or 2004 or cmi5",
		"gossip/rumor a.zip -site no/such/site": "./build.sh scorm builds it",
	} {
		var errors strings.Builder
		status := Main(append([]string{"-site", dir}, strings.Fields(args)...), io.Discard, &errors)
		if status != 2 || !strings.Contains(errors.String(), want) {
			t.Errorf("%s: status %d, %q, expected %q", args, status, errors.String(), want)
		}
	}
	var help strings.Builder
	if status := Main([]string{"-help"}, &help, io.Discard); status != 0 || !strings.Contains(help.String(), "-standard") {
		t.Errorf("-help: status %d, %q", status, &help)
	}
}

// Somebody who has only the code for another page at hand pastes that.
func TestCodes(t *testing.T) {
	const link = `href="https://a/#gossip/rumor?n=20&amp;seed=7&amp;v=1"`
	for _, code := range []string{
		`<iframe src="https://a/embed.html?lang=en&amp;autoplay#gossip/rumor?n=20&amp;seed=7&amp;v=1" title="A"><a ` + link + `>A</a></iframe>`,
		`<script src="https://a/grapevine-element.js"></script><grapevine-lab lab="gossip/rumor" seed="7"><a ` + link + `>A</a></grapevine-lab>`,
	} {
		if page := pack(t, code)["launch.html"]; !strings.Contains(page, `data-run="gossip/rumor?n=20&amp;seed=7&amp;v=1"`) {
			t.Errorf("%s: the page is\n%s", code, page)
		}
	}
}

// The Share panel leaves an apostrophe in a link as it is.
func TestALinkInACodeEndsAtItsOwnQuotationMark(t *testing.T) {
	const link = "https://a/embed.html#queue/rabbitmq?do=2s+send+producer/0+bind+orders+terrace+"
	for code, want := range map[string]string{
		`<iframe src="` + link + `chef's;3s+crash+producer/0"></iframe>`: link + "chef's;3s+crash+producer/0",
		`<iframe src='` + link + `tea' title='A'></iframe>`:              link + "tea",
	} {
		if got := labOf(code); got != want {
			t.Errorf("%s has the link %s, expected %s", code, got, want)
		}
	}
}
