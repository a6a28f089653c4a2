package ownrpc

import (
	"fmt"
	"strings"
	"testing"

	"grapevine/protocols/field"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Who looks at a call's bytes reads which node made it, beside a number that
// nobody can read.
func TestRegistryNamesClients(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Registry, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	p.World.Net.Journal.Keep(sim.All)
	seen := map[uint8]int{}
	for p.Now() < 4*sim.Second && p.Step() != sim.Finished {
		p.World.Net.Flights(func(f sim.Flight) bool {
			if f.Kind != kindRequest && f.Kind != kindReply {
				return true
			}
			b, _ := p.World.Net.Payload(f.ID)
			sent, _ := p.World.Net.Journal.Find(f.ID)
			client := sent.Node
			if f.Kind == kindReply {
				client = sent.Peer
			}
			var said []string
			var walk func(field.Field)
			walk = func(f field.Field) {
				said = append(said, f.Value)
				for _, c := range f.Children {
					walk(c)
				}
			}
			walk(p.World.DissectPacket(sent, f.Kind, b))
			want := "(" + p.World.Net.Name(client) + ")"
			if n := strings.Count(strings.Join(said, "\n"), want); n != 2 {
				t.Fatalf("%s stands %d times, expected twice: %q", want, n, said)
			}
			if !strings.Contains(strings.Join(said, "\n"), want+": #") {
				t.Fatalf("the call's number does not lead to its story: %q", said)
			}
			seen[f.Kind]++
			return true
		})
	}
	if seen[kindRequest] == 0 || seen[kindReply] == 0 {
		t.Errorf("saw %d requests and %d replies", seen[kindRequest], seen[kindReply])
	}
}

// A lease that is shorter than the time between two renewals of a watch does not end the watch.
func TestRegistryTellsWatchersOfAShortLease(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Registry, Seed: 1, Settings: lab.Settings("lease", "2s", "heartbeat", "600ms", "refresh", "10s")})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(12*sim.Second, 1<<20) == sim.Budget {
	}
	for _, m := range p.World.Metrics() {
		if m.Name == "t_dead" && m.Value > float64(2500*sim.Millisecond) {
			t.Errorf("server/1 is called %v after its crash, expected a lease and the way of two messages at most", sim.Time(m.Value))
		}
	}
}

// The weight of server/0 does not add to the fair share of server/1, and remainders know no weights.
func TestAWeightExcusesOnlyItsOwnServersUsers(t *testing.T) {
	leaves := func(server string, settings ...string) *lab.Play {
		return played(t, &Registry, lab.Settings(settings...), sim.Forever, lab.Action{At: 6 * sim.Second, Do: "send " + server + " leave"})
	}
	expectCheck(t, leaves("server/1", "balance", "modulo", "weight", "3"), "users-stay", lab.Failed, "19 of 24")
	expectCheck(t, leaves("server/0", "balance", "modulo", "weight", "3"), "users-stay", lab.Failed, "")
	expectCheck(t, leaves("server/1", "balance", "hash", "weight", "2", "virtual", "1", "users", "400"), "users-stay", lab.Failed, "167 of 400")
	expectCheck(t, leaves("server/0", "balance", "hash", "weight", "10"), "users-stay", lab.Held, "")
}

func TestCallsBeforeTheFirstAddressAreTold(t *testing.T) {
	p := played(t, &Registry, lab.Settings("follow", "ask"), sim.Forever)
	unsent := 0
	for number := 1; number < 100; number++ {
		if strings.HasPrefix(p.World.Trace(number).Fate.En, "never sent") {
			unsent++
		}
	}
	expectCheck(t, p, "addresses", lab.Held, fmt.Sprintf("had not heard of any server yet: %d;", unsent))
}

// However many calls wait for a crashed server, it is on the list until its lease ends.
func TestManyOpenCallsAreNoEmptyList(t *testing.T) {
	settings := lab.Settings("clients", "1", "servers", "1", "think", "10ms", "timeout", "60s", "lease", "60s", "length", "45s")
	p := played(t, &Registry, settings, 44*sim.Second, lab.Action{At: 2 * sim.Second, Do: "crash server/0"})
	for _, c := range p.World.Checks {
		if !c.Holds() {
			t.Errorf("%s fails: %s", c.Name, c.Detail().En)
		}
	}
}

// A server without a free thread answers at once: that is no timeout.
func TestAFullServerIsNotSilent(t *testing.T) {
	settings := lab.Settings("clients", "1", "servers", "1", "think", "10ms", "timeout", "30s", "execute", "20s", "jitter", "0s")
	p := played(t, &Registry, settings, 12*sim.Second)
	if fate := p.World.Trace(1025).Fate.En; fate != "failed: its server had no thread free" {
		t.Errorf("#1025 %s", fate)
	}
	if card := fmt.Sprint(p.World.Card(0)); !strings.Contains(card, "refused") {
		t.Errorf("the card of client/0 shows no refusal: %s", card)
	}
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	if said := fmt.Sprint(past.WhyMessage(1025).Clauses()); !strings.Contains(said, "all 1024 threads of server/0 are busy") {
		t.Errorf("why #1025 has failed: %s", said)
	}
}
