package gossip

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
)

// The catalogue finds a lab by its claim, and students look for the terms of their textbook.
func TestClaimsHaveTheTextbooksTerms(t *testing.T) {
	terms := map[string]lab.Text{
		"gossip/rumor":        {En: "SIR model", Zh: "SIR 模型"},
		"gossip/spread":       {En: "SI model", Zh: "SI 模型"},
		"gossip/exchange":     {En: "eventual consistency", Zh: "最终一致性"},
		"gossip/anti-entropy": {En: "incremental sync", Zh: "增量同步"},
	}
	for _, l := range Labs {
		if term := terms[l.ID]; !strings.Contains(l.Claim.En, term.En) || !strings.Contains(l.Claim.Zh, term.Zh) {
			t.Errorf("the claim of %s lacks %q or %q", l.ID, term.En, term.Zh)
		}
	}
}
