package zeromq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Before the first peer comes, a socket's card says something else than when all have left.
func TestCardTellsThatPeersHaveLeft(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	puller := sim.NodeID(p.World.Net.Nodes() - 1)
	queues := func() string { return p.World.Card(puller).Rows[0].Cells[0].Text.En }
	p.Advance(1, 1<<20)
	if got := queues(); got != "no peer yet" {
		t.Errorf("at the beginning: %q", got)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	if got := queues(); got != "every peer has left" {
		t.Errorf("at the end: %q", got)
	}
}

// An address at which nobody listens is a port of the first PULL's machine, and not that PULL.
func TestCardNamesNobodyForAnAbsentPeer(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("absent", "1")})
	if err != nil {
		t.Fatal(err)
	}
	const push, thirdPeer = 0, 4
	for at := sim.Millisecond; at < 2*sim.Second; at += 20 * sim.Millisecond {
		p.Advance(at, 1<<20)
		if got := p.World.Card(push).Rows[0].Cells[thirdPeer].Text.En; got != "?" {
			t.Fatalf("at %v the third queue is for %q", at, got)
		}
	}
}

// With ten messages the PUSH closes its socket while it dials that address.
func TestCaptionNamesNobodyForAnAbsentPeer(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("absent", "1", "linger", "none", "messages", "10")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	if got, want := p.Moments()[1].Text.En, "push/0 throws #2 away: the socket is closed."; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
}

// The page cuts a long cell off at its end, where the count of dropped messages stands.
func TestCardHasRoomForWhatWasDropped(t *testing.T) {
	for _, c := range []struct{ hwm, want string }{{"1", "#194, 177 dropped"}, {"4", "4 wait, 173 dropped"}} {
		p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1,
			Settings: lab.Settings("pattern", "pub-sub", "hwm", c.hwm, "every", "5ms", "messages", "300", "work", "60ms", "size", "20000")})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(1500*sim.Millisecond, 1<<20)
		if got := p.World.Card(0).Rows[0].Cells[1].Text.En; got != c.want {
			t.Errorf("with a mark of %s the PUB's card says %q, expected %q", c.hwm, got, c.want)
		}
	}
}
