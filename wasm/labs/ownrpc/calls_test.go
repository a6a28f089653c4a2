package ownrpc

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Only where the servers have a next table is the order to use it taken.
func TestUpgradeWhereThereIsOne(t *testing.T) {
	for _, c := range []struct {
		lab    *lab.Lab
		do     string
		refuse string // "" if it is taken
	}{
		{&CallID, "send server/0 upgrade", ""},
		{&CallID, "send server/0 dance", `takes the order "upgrade"`},
		{&Call, "send server/0 upgrade", "take no orders"},
		{&Semantics, "send server upgrade", "take no orders"},
		{&Call, "send client/0 upgrade", "take no orders"},
	} {
		_, faults, err := lab.Open(lab.Run{Lab: c.lab, Seed: 1, Script: []lab.Action{{At: sim.Second, Do: c.do}}})
		if err != nil {
			t.Fatal(err)
		}
		switch {
		case c.refuse == "" && len(faults) > 0:
			t.Errorf("%s: %q is refused: %v", c.lab.ID, c.do, faults)
		case c.refuse != "" && (len(faults) != 1 || !strings.Contains(faults[0].Why.En, c.refuse) || strings.Contains(faults[0].Why.Zh, "看不懂")):
			t.Errorf("%s: %q gives %v, expected %q", c.lab.ID, c.do, faults, c.refuse)
		}
	}
}

// The second call begins, and has to time out, while the client waits to dial again.
func TestTimeoutsWithoutAConnection(t *testing.T) {
	for _, transport := range []string{"stream", "http1", "http2"} {
		settings := lab.Settings("transport", transport, "semantics", "at-least-once", "attempts", "1",
			"clients", "1", "calls", "4", "think", "10ms", "loss", "0%", "jitter", "0s")
		script := []lab.Action{{At: 50 * sim.Millisecond, Do: "crash server/0"}, {At: 55 * sim.Millisecond, Do: "restart server/0"}}
		p := played(t, &Semantics, settings, 450*sim.Millisecond, script...)
		if fate := p.World.Trace(2).Fate.En; !strings.Contains(fate, "failed") {
			t.Errorf("%s: after its timeout, #2 %s", transport, fate)
		}
		p.Advance(sim.Forever, 1<<22)
		for _, m := range p.World.Metrics() {
			if m.Name == "executed" && m.Value != 1 {
				t.Errorf("%s: %v executions, expected only that of #4: the others were given up before the client dialled", transport, m.Value)
			}
		}
	}
}

// The client gives #2 and #3 up without a connection, and is paused when it should dial.
func TestALateDialSendsNoFailedCalls(t *testing.T) {
	for _, transport := range []string{"stream", "http1", "http2"} {
		settings := lab.Settings("transport", transport, "semantics", "at-least-once", "attempts", "1",
			"clients", "1", "calls", "3", "think", "10ms", "loss", "0%", "jitter", "0s")
		p := played(t, &Semantics, settings, sim.Forever,
			lab.Action{At: 50 * sim.Millisecond, Do: "crash server/0"}, lab.Action{At: 55 * sim.Millisecond, Do: "restart server/0"},
			lab.Action{At: 570 * sim.Millisecond, Do: "pause client/0"}, lab.Action{At: 900 * sim.Millisecond, Do: "resume client/0"},
			lab.Action{At: 2 * sim.Second, Do: "heal"})
		for _, m := range p.World.Metrics() {
			if m.Name == "executed" && m.Value != 0 {
				t.Errorf("%s: %v executions, expected none", transport, m.Value)
			}
		}
	}
}

// A message is late by its own sending, also if it was sent again before it arrived.
func TestHeldUpSinceItsOwnSending(t *testing.T) {
	for _, c := range []struct{ transport, stub, fault, longest string }{
		{"datagram", "2ms", "slow client to server 3s", "3 s"},
		{"datagram", "2ms", "slow server to client 3s", "3 s"},
		{"datagram", "0s", "slow client to server 200ms", "200 ms"}, // sent at the instant 0
		{"stream", "2ms", "slow client to server 12s", "12 s"},
	} {
		fault := lab.Action{Do: c.fault}
		if c.transport == "stream" {
			fault.At = 61 * sim.Millisecond // after the handshake
		}
		p := played(t, &Transport, lab.Settings("transport", c.transport, "stub", c.stub, "tasks", "1", "calls", "1"), sim.Forever, fault)
		expectCheck(t, p, "nobody-waits", lab.Failed, "waited longest, "+c.longest)
	}
}

// All calls are over, and a request that decides a check is still on a slowed link.
func TestLateRequestsAreAwaited(t *testing.T) {
	const ms = sim.Millisecond
	slow := lab.Action{Do: "slow client to server 2s"}
	p := played(t, &Transport, lab.Settings("transport", "datagram", "tasks", "1", "calls", "1"), sim.Forever,
		slow, lab.Action{At: 10 * ms, Do: "crash client/0"}, lab.Action{At: 20 * ms, Do: "restart client/0"})
	expectCheck(t, p, "nobody-waits", lab.Failed, "waited longest, 2 s")
	p = played(t, &CallID, lab.Settings("clients", "2", "calls", "1"), sim.Forever,
		slow, lab.Action{At: 10 * ms, Do: "heal"}, lab.Action{At: 1000 * ms, Do: "send server/0 upgrade"})
	expectCheck(t, p, "right-function", lab.Failed, "#2")
}

// A slow call is among the last results when it ends, however many have begun since.
func TestTheLastResultIsOfTheCallThatEndedLast(t *testing.T) {
	p := played(t, &Transport, lab.Settings("tasks", "12", "calls", "1"), 0)
	p.World.Net.Journal.Keep(sim.All)
	p.Advance(sim.Forever, 1<<20)
	var last string
	p.World.Net.Journal.WalkOn(0, func(e *sim.Event) {
		if e.Kind == sim.KindNote && e.Code == noteReturns {
			last = p.World.Say(e).En
		}
	})
	cells := p.World.Card(0).Rows[1].Cells
	if shown := cells[len(cells)-1].Text.En; !strings.HasPrefix(last, "gets "+shown+" from") {
		t.Errorf("the card ends with %s, and the journal with %q", shown, last)
	}
}

func TestALateRequestMeetsSwappedTables(t *testing.T) {
	for _, ids := range []string{"numbers", "names"} {
		p := played(t, &CallID, lab.Settings("tables", "swapped", "calls", "1", "ids", ids), sim.Forever, lab.Action{Do: "slow client to server 5s"})
		expectCheck(t, p, "right-function", lab.Failed, "")
	}
}
