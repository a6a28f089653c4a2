package kafka

import (
	"maps"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Replicas of Kafka's own topics are on no card, and give a broker no state.
func TestABrokerWithoutReplicasDoesNotFollow(t *testing.T) {
	for _, c := range []struct {
		lab      *lab.Lab
		settings []string
		want     map[uint8]int
	}{
		{&Kafka, []string{"partitions", "1"}, map[uint8]int{stateLeads: 1, stateIdle: 2}},
		{&Replicas, []string{"partitions", "1", "replicas", "2", "faults", "none"}, map[uint8]int{stateLeads: 1, stateFollows: 1, stateIdle: 1}},
	} {
		p, _, err := lab.Open(lab.Run{Lab: c.lab, Seed: 1, Settings: lab.Settings(c.settings...)})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(8*sim.Second, 1<<20)
		got := map[uint8]int{}
		for node := range sim.NodeID(p.World.Net.Nodes()) {
			if strings.HasPrefix(p.World.Net.Name(node), "broker/") {
				got[p.World.State(node)]++
			}
		}
		if !maps.Equal(got, c.want) {
			t.Errorf("%s: brokers by state: %v, want %v", c.lab.ID, got, c.want)
		}
	}
}
