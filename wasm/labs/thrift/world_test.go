package thrift

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestTheOthersWorkOn: whichever server crashes, the run lasts until the other has done its oneway call.
func TestTheOthersWorkOn(t *testing.T) {
	for _, do := range []string{"crash server/0", "crash server/1"} {
		p, _, err := lab.Open(lab.Run{Lab: &Thrift, Seed: 1, Scripted: true, Script: []lab.Action{{At: 300 * sim.Millisecond, Do: do}},
			Settings: lab.Settings("function", "rate", "calls", "1", "work", "2s", "clients", "2", "servers", "2")})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		if end := p.World.Net.Now(); end < 2*sim.Second || end > 3*sim.Second {
			t.Errorf("%s: the run ends at %v, expected just after 2 s of work", do, end)
		}
	}
}

// A program may take a call for done that was not, or have the answer to another.
func TestFatesWithoutAReceipt(t *testing.T) {
	oneway := []string{"function", "rate", "bugs", "3"}
	late := []string{"slow", "1s", "timeout", "600ms", "after", "reuse", "match", "ignored"}
	for _, c := range []struct {
		settings []string
		number   int
		want     string
	}{
		{oneway, 2, "executed once, without a receipt"},
		{oneway, 3, "not executed, and its program takes it for done"},
		{late, 2, "executed once, and its program has the receipt"},
		{late, 4, "not executed, and its program has the answer to another call"},
		{late, 5, "executed once, and its program has the answer to another call"},
	} {
		p, _, err := lab.Open(lab.Run{Lab: &Thrift, Seed: 1, Settings: lab.Settings(append(c.settings, "clients", "1")...)})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		if got := p.World.Trace(c.number).Fate.En; got != c.want {
			t.Errorf("%v: #%d is %q, expected %q", c.settings, c.number, got, c.want)
		}
	}
}

// Over HTTP a oneway call waits for the response to the one before, which no call asks for.
func TestOnewayCallsOverHTTP(t *testing.T) {
	for _, think := range []string{"0s", "300ms"} {
		p, _, err := lab.Open(lab.Run{Lab: &Thrift, Seed: 1, Settings: lab.Settings("function", "rate", "transport", "http", "think", think)})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		for _, m := range p.World.Metrics() {
			if m.Name == "done" && m.Value != 24 || m.Name == "binary_call" && m.Value < 100 {
				t.Errorf("think=%s: %s is %v, expected all 24 calls done, each with a head of over 100 bytes", think, m.Name, m.Value)
			}
		}
	}
}

// Clients of one protocol order different things: each card tells of its own request.
func TestACardHasItsClientsOwnRequest(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Thrift, Seed: 1, Settings: lab.Settings("protocol", "binary", "server", "buffered", "timeout", "0s")})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) == sim.Budget {
	}
	for client, want := range []string{"73 B", "76 B", "74 B"} {
		if got := p.World.Card(sim.NodeID(client)).Rows[3].Cells[0].Text.En; got != want {
			t.Errorf("client/%d's request has %s, expected %s", client, got, want)
		}
	}
}

// A thread ends with its connection.
func TestInspectListsNoEndedConnections(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Thrift, Seed: 1,
		Settings: lab.Settings("clients", "1", "servers", "1", "calls", "5", "slow", "2s", "timeout", "600ms", "think", "1s")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	if threads := p.World.Inspect(1)[1]; threads.Value.En != "1" || len(threads.Parts) != 1 {
		t.Errorf("one client has %s threads, and %d are listed", threads.Value.En, len(threads.Parts))
	}
}
