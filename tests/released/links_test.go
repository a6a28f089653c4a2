package released

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/headless"
	"grapevine/wasm/engine/runs"
	"grapevine/wasm/labs"
)

var large = regexp.MustCompile(`\bn=\d{5}`)

// Every released link opens whole, and gives the run that it gave.
func TestLinks(t *testing.T) {
	files, err := filepath.Glob("testdata/links-*.tsv")
	if err != nil || len(files) == 0 {
		t.Fatal("no released links: ", err)
	}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			digest, link, _ := strings.Cut(strings.TrimSpace(line), "\t")
			t.Run(link, func(t *testing.T) {
				t.Parallel()
				if testing.Short() && large.MatchString(link) {
					t.Skip("it takes seconds")
				}
				replay(t, link, digest)
			})
		}
	}
}

func replay(t *testing.T, link, want string) {
	var out, problems bytes.Buffer
	// 1 says that a check failed, as some of these runs are there to show.
	if status := headless.Main([]string{"-digest", "-link", link}, &out, &problems); status > 1 {
		t.Fatalf("status %d: %s", status, &problems)
	}
	got := strings.TrimSpace(out.String())
	if got == want {
		return
	}
	l, err := api.ReadLink(link) // as the page and the command do
	if err != nil {
		t.Fatal(err)
	}
	if runs.Of(labs.Find(l.Run.Lab), l.Run).Repeats() {
		t.Errorf("the digest is %s, and was %s when %s was released: keep the run, or correct it and raise the lab's version", got, want, link)
	}
}
