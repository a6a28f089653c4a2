package sim

import (
	"strings"
	"testing"
)

type idle struct{}

func (idle) Start(*Ctx)           {}
func (idle) Deliver(*Ctx, Packet) {}
func (idle) Wake(*Ctx, Timer)     {}

func TestFaultsInForce(t *testing.T) {
	n := New(1)
	n.AddRole("n", 3, idle{})
	script := []string{"cut n/0", "slow n/0 to n/1 5ms", "heal n/0 n/2", "pause n/1", "crash n", "crash n/1", "restart n/1", "heal", "cut n/0 n/1"}
	for i, do := range script { // one a second, from 1 s on
		a, err := n.ParseAction(Time(i+1)*Second, do)
		if err != nil || n.Schedule(a) != nil {
			t.Fatal(do, err)
		}
	}
	n.Advance(8*Second+1, 100)
	for i, c := range []struct {
		found []Action
		want  string
	}{
		{n.FaultsBetween(0, 1, 3*Second, 3*Second), "cut n/0; slow n/0 to n/1 5ms"},
		{n.FaultsBetween(1, 0, 3*Second, 3*Second), "cut n/0"},
		{n.FaultsBetween(0, 2, 3*Second, 3*Second), ""},
		{n.FaultsBetween(0, 2, 0, 3*Second), "cut n/0"},
		{n.FaultsBetween(1, 2, 0, Forever), ""},
		{n.FaultsBetween(0, 1, 8*Second, Forever), ""}, // the last cut is still to come
		{n.FaultsOf(1, 0, Forever), "pause n/1; crash n"},
		{n.FaultsOf(1, 6*Second, 6*Second), "crash n"},
		{n.FaultsOf(1, 7*Second, Forever), ""},
		{n.FaultsOf(2, 7*Second, Forever), "crash n"},
	} {
		var texts []string
		for _, a := range c.found {
			texts = append(texts, a.Text)
		}
		if got := strings.Join(texts, "; "); got != c.want {
			t.Errorf("case %d: in force are %q, want %q", i, got, c.want)
		}
	}
}

func TestMending(t *testing.T) {
	for action, want := range map[string]string{
		"crash n/0": "restart n/0", "pause n": "resume n", "cut n/0 to n/1": "heal n/0 to n/1", "cut udp n/0": "heal n/0",
		"slow n/0 n/1 5ms": "heal n/0 n/1", "lose n/0 5%": "heal n/0", "duplicate n/0 5%": "heal n/0", "reorder n/0 5%": "heal n/0",
		"slow disk n/0 11x": "slow disk n/0 1x", "slow disk n/0 1x": "",
		"restart n/0": "", "resume n/0": "", "heal": "", "send n/0 crash": "", "set a b": "", "slow": "", "": "",
	} {
		if got := Mending(action); got != want || IsFault(action) != (want != "") {
			t.Errorf("%q: a fault: %v, mended by %q; expected %q", action, IsFault(action), got, want)
		}
	}
}
