package city

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
)

// The call begins at 2.62 s, before the cut that costs it its answer, and waits for a second.
func TestWhyDatesATimeoutAtItsDeadline(t *testing.T) {
	p := play(t, lab.Run{Seed: 1, Scripted: true, Script: actions(t, "2.9s cut shop to customer; 4.9s heal")})
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	clauses := past.WhyCheck(slices.IndexFunc(p.Checks(), func(s lab.Standing) bool { return s.Check.Name == "once" })).Clauses()
	i := slices.IndexFunc(clauses, func(c lab.Clause) bool { return strings.Contains(c.Text.En, "gets no answer in time") })
	if i < 0 {
		t.Fatalf("no timeout among %v", clauses)
	}
	if got := lab.Brief(clauses[i].At); got != "3.62 s" {
		t.Errorf("the timeout is dated %s, expected 3.62 s", got)
	}
}
