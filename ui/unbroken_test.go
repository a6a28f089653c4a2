package ui

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

func TestTimesKeepTheirUnits(t *testing.T) {
	const said = "3 servers wait 1.5 s, then 20 ms；历时 2 min 4 秒后, 7 µs."
	b := newBrowser(t)
	b.status(api.Status{Now: 9_000_000, Finished: true, Checks: []api.Check{{State: "held", Detail: api.Text{En: said}}}})
	got := strings.NewReplacer(`<span class="unbroken">`, "[", "</span>", "]").Replace(b.html())
	if want := "3 servers wait [1.5 s], then [20 ms]；历时 [2 min] [4 秒]后, [7 µs]."; !strings.Contains(got, want) {
		t.Errorf("the caption does not hold together %s", want)
	}
}
