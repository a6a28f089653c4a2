package kafka

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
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

func TestAProducerWaitsUntilItsLastRecordIsAcknowledged(t *testing.T) {
	w := midst(t, &Kafka, "singly", 30_000).World()
	pending, rests := map[sim.NodeID]int{}, 0
	w.Net.Journal.WalkOn(0, func(e *sim.Event) {
		if e.Kind != sim.KindNote || t.Failed() {
			return
		}
		switch e.Code {
		case noteSent:
			pending[e.Node]++
		case noteAcked:
			pending[e.Node]--
			resting := w.Doing(e) == lab.Resting
			if resting != (pending[e.Node] == 0) {
				t.Errorf("at %v %s has %d records under way; drawn as resting: %t", e.At, w.Net.Name(e.Node), pending[e.Node], resting)
			}
			if resting {
				rests++
			}
		}
	})
	if rests == 0 {
		t.Error("no producer ever rests")
	}
}
