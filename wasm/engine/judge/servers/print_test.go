package servers

import (
	"strings"
	"testing"
)

// A server may have said a million fields by the time that it fails.
func TestFieldsThatAreLeftOutAreOnlyCounted(t *testing.T) {
	rows := make([]row, shownRows+20_000)
	var w strings.Builder
	allocations := testing.AllocsPerRun(1, func() { table(&w, rows) })
	if allocations > 2000 || !strings.HasSuffix(w.String(), "(20000 more)\n") {
		t.Errorf("%v allocations for:\n%s", allocations, &w)
	}
}
