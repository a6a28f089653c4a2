package kafka

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
)

// The catalogue finds a lab by its claim, and students look for the terms of their textbook.
func TestClaimsHaveTheTextbooksTerms(t *testing.T) {
	for _, c := range []struct {
		lab    *lab.Lab
		en, zh string
	}{
		{&PTP, "decouple", "解耦"},
		{&Replicas, "persist", "持久化"},
	} {
		if !strings.Contains(c.lab.Claim.En, c.en) || !strings.Contains(c.lab.Claim.Zh, c.zh) {
			t.Errorf("the claim of %s lacks %q or %q", c.lab.ID, c.en, c.zh)
		}
	}
}
