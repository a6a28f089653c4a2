package rabbitmq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A quorum queue has three members, however many brokers there are.
func TestOnlyMembersAreFollowers(t *testing.T) {
	p := opened(t, &Mirrors, "queue=quorum brokers=5", "0s heal")
	playTo(p, 2*sim.Second)
	first, _ := p.World.Net.Named("broker/0")
	for i, want := range []string{"leader", "follower", "follower", "has no copy", "has no copy"} {
		if got := p.World.Card(first + sim.NodeID(i)).Rows[0].Label.En; got != want {
			t.Errorf("broker/%d is shown as %q, expected %q", i, got, want)
		}
	}
}

// The card of a broker that is down does not pass its quorum queue off as empty.
func TestAQuorumQueueRemainsOnDisk(t *testing.T) {
	for _, c := range []struct {
		lab            *lab.Lab
		settings, want string
	}{
		{&Mirrors, "queue=quorum", "on disk, not shown"},
		{&Mirrors, "queue=mirrored", "master"},
		{&Exchanges, "type=quorum-4", "on disk, not shown"},
		{&Exchanges, "type=quorum-4 exchange=default together=4", "orders: on disk, not shown"},
	} {
		p := opened(t, c.lab, c.settings, "2s crash broker/0")
		playTo(p, 2500*sim.Millisecond)
		node, _ := p.World.Net.Named("broker/0")
		var got string
		if card := p.World.Remains(node); card.Board != nil {
			got = card.Board.Boxes[1].Kind.En
		} else {
			got = card.Rows[0].Label.En
		}
		if got != c.want {
			t.Errorf("%s: the queue is shown as %q, expected %q", c.settings, got, c.want)
		}
	}
}
