package kafka

import (
	"strings"
	"testing"

	"grapevine/wasm/sim"
)

// The leader of "Too few in sync" refuses records. A packet's kind does not tell that from an acknowledgement.
func TestARefusalIsNotCalledAnAcknowledgement(t *testing.T) {
	past := midst(t, &Replicas, "too-few", 12_000)
	refused := past.Last(nil, func(e *sim.Event) bool { return e.Kind == sim.KindNote && e.Code == noteRefused })
	answer := past.Last(nil, func(e *sim.Event) bool {
		return e.Kind == sim.KindSend && e.Cause == refused.Cause && uint8(e.Code) != kindTransport
	})
	kind := Replicas.Kinds[answer.Code]
	if kind.Name.En != "answer to Produce" || !strings.Contains(kind.Label.En, "error") {
		t.Errorf("the refusal is called %q, and explained as %q", kind.Name.En, kind.Label.En)
	}
}
