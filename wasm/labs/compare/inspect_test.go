package compare

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestControllerHasItsNodesName(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Compare, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(3*sim.Second, 1<<20)
	const broker = 1
	if said := p.World.Inspect(broker)[0].Value.En; !strings.HasPrefix(said, "kafka-broker/0,") {
		t.Errorf("the controller is %s", said)
	}
}

func TestInspectNamesNoBrokerWithoutItsLane(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Compare, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(3*sim.Second, 1<<20)
	for node := range sim.NodeID(p.World.Net.Nodes()) {
		for _, f := range p.World.Inspect(node) {
			if strings.Contains(" "+f.Value.En, " broker/") {
				t.Errorf("%s: %s", p.World.Net.Name(node), f.Value.En)
			}
		}
	}
}
