package gossip

import (
	"fmt"
	"testing"

	"grapevine/wasm/sim"
)

func TestAsManyCrashAsAreAskedFor(t *testing.T) {
	for n := 2; n <= 60; n++ {
		net := playOut(t, &Faults, 1, nil, fmt.Sprint("n=", n), "crash=90%", "restart=0s").World.Net
		if crashed := int(net.Journal.Count(sim.KindCrash)); crashed != n*9/10 || !net.Up(0) {
			t.Errorf("%d of %d have crashed, expected %d and not the origin", crashed, n, n*9/10)
		}
	}
}
