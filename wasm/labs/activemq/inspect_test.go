package activemq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestTopicIsNoQueue(t *testing.T) {
	p := play(t, &ActiveMQ, "to topic messages 3 consumers 1", lab.Action{Do: "heal"})
	playTo(p, sim.Second)
	if facts := p.World.Inspect(1); len(facts) != 2 || facts[0].Label.En != "kept for subscriber/0" || facts[0].Value.En != "3" {
		t.Errorf("the broker keeps 3 copies, and Inspect says %v", facts)
	}
	past := p.Recall(sim.Second)
	past.Advance(1 << 20)
	said := ""
	for _, clause := range past.WhyNode(2).Clauses() {
		said += clause.Text.En + "\n"
	}
	if want := "broker/0 keeps a copy of #0 for subscriber/0"; !strings.Contains(said, want) {
		t.Errorf("expected %q in\n%s", want, said)
	}
}
