package kafka

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A record comes twice if its acknowledgement is held up, or if its first request is.
func TestWhyARecordCameTwice(t *testing.T) {
	for cut, want := range map[string]string{"cut producer/0": "overtaken", "cut broker/0 to producer": "no acknowledgement reaches"} {
		for _, idempotent := range []string{"false", "true"} {
			p, _, err := lab.Open(lab.Run{Lab: &Idempotence, Seed: 1, Settings: lab.Settings("idempotent", idempotent), Script: []lab.Action{
				{At: 3250 * sim.Millisecond, Do: cut}, {At: 5185 * sim.Millisecond, Do: "heal"}}})
			if err != nil {
				t.Fatal(err)
			}
			p.Advance(sim.Forever, 1<<20)
			past := p.Recall(p.Now())
			for !past.Advance(1 << 20) {
			}
			causes := past.Event(past.Last(nil, lab.Noted(sim.Nobody, noteRepeated)))
			if idempotent == "false" {
				causes = past.World().Why.Message(past, 11)
			}
			if said := fmt.Sprint(causes.Clauses()); !strings.Contains(said, want) || !strings.Contains(said, "is cut") {
				t.Errorf("%s, idempotent %s: %s", cut, idempotent, said)
			}
		}
	}
}
