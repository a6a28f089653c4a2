package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// checked plays a run of queue/rabbitmq until an instant, and returns one of its checks.
func checked(t *testing.T, name string, until sim.Time, script []lab.Action, settings ...string) lab.Standing {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Seed: 1, Settings: lab.Settings(settings...), Scripted: true, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(until, 1<<20) == sim.Budget {
	}
	for _, c := range p.Checks() {
		if c.Check.Name == name {
			return c
		}
	}
	t.Fatalf("there is no check %s", name)
	return lab.Standing{}
}

// TestAllLossesCount: a broker that forgets more messages than cards show has lost them all.
func TestAllLossesCount(t *testing.T) {
	c := checked(t, "kept", sim.Forever, restarts, "exchange", "default", "persistent", "false", "messages", "500", "every", "1ms", "work", "100ms")
	if want := "482 of 500 messages were confirmed and are gone"; !strings.HasPrefix(c.Detail.En, want) {
		t.Errorf("%s, expected %s", c.Detail.En, want)
	}
}

// TestAnEarlyMessageGoesRound: it counts however many others were sent after it.
func TestAnEarlyMessageGoesRound(t *testing.T) {
	c := checked(t, "ends", 10*sim.Second, nil, "exchange", "default", "bad", "5", "refusal", "requeue", "messages", "500", "every", "1ms", "work", "10ms")
	if want := "#4 was delivered over 25 times"; c.State != lab.Failed || !strings.HasPrefix(c.Detail.En, want) {
		t.Errorf("%v: %s, expected to fail: %s", c.State, c.Detail.En, want)
	}
}

// TestPutAsideOnlyWhenItIs: a message that was refused and is back in its queue has not been put aside.
func TestPutAsideOnlyWhenItIs(t *testing.T) {
	for refusal, want := range map[string]string{"requeue": "and has not been put aside", "reject": "and then put aside"} {
		c := checked(t, "ends", 2*sim.Second, nil, "exchange", "default", "bad", "1", "refusal", refusal, "messages", "1", "work", "200ms")
		if said := c.Check.Detail().En; !strings.HasSuffix(said, want) {
			t.Errorf("%s: %s, expected: %s", refusal, said, want)
		}
	}
}
