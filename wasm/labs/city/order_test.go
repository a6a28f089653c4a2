package city

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// What a shop has sent before its crash still reaches the queue after its restart.
func TestOrderOnItsWayFromARestartedShopIsNotLost(t *testing.T) {
	script := actions(t, "1.5s slow shop to queue 400ms; 3150ms crash shop; 3350ms restart shop")
	p, _, err := lab.Open(lab.Run{Lab: &Shop, Seed: 1, Scripted: true, Script: script, Settings: lab.Settings("answer", "early")})
	if err != nil {
		t.Fatal(err)
	}
	expect := func(at sim.Time, want string) {
		p.Advance(at, 1<<20)
		if got := p.World.Trace(4).Fate.En; !strings.Contains(got, want) {
			t.Errorf("#4 at %v: %q, expected %q", at, got, want)
		}
	}
	expect(3351*sim.Millisecond, "waits to be packed")
	expect(20*sim.Second, "packed once")
}
