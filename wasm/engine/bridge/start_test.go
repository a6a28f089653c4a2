package bridge

import (
	"testing"

	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Nobody waits for nodes that take a minute to find one another, unless the script acts meanwhile.
func TestSlowStart(t *testing.T) {
	for _, scripted := range []bool{false, true} {
		slow := echoLab
		slow.Build = func(v lab.Values, seed uint64) (*lab.World, error) {
			w, err := echoLab.Build(v, seed)
			w.Listeners[0].Serves = func() bool { return w.Net.Now() >= 60*sim.Second }
			return w, err
		}
		if scripted {
			slow.Script = func(lab.Values, uint64) []lab.Action { return []lab.Action{{At: 30 * sim.Second, Do: "heal"}} }
		}
		b, err := New(&slow, &cmdline.Request{})
		if err != nil {
			t.Fatal(err)
		}
		if b.live.start(); b.live.serves() == scripted || b.live.acted > 0 {
			t.Errorf("with a script: %v; the nodes serve: %v, after %d actions", scripted, b.live.serves(), b.live.acted)
		}
	}
}
