package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// bridgedFor plays the cluster for a minute as the bridge does, and returns what that is told.
func bridgedFor(t *testing.T, script []lab.Action, settings ...string) (w *lab.World, told string) {
	p, _, err := lab.Open(lab.Run{Lab: &Mirrors, Seed: 1, Settings: lab.Settings(settings...), Scripted: true, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	w = p.World
	w.Outside(nil)
	w.Tell, w.Net.Finished = func(text string) { told += text }, nil
	w.Net.Advance(60*sim.Second, 1<<30)
	return w, told
}

// Nodes find one another although a connection takes longer than the lab's patience.
func TestDistantNodesServe(t *testing.T) {
	w, _ := bridgedFor(t, nil, "delay", "1s", "partitions", "pause-minority")
	for _, l := range w.Listeners {
		if !l.Serves() {
			t.Errorf("%s does not serve", w.Net.Name(l.Node))
		}
	}
}

// Whoever runs the bridge hears that a partition outlasts its cause, if it does.
func TestTellsOfDividedCluster(t *testing.T) {
	script := []lab.Action{{At: 2 * sim.Second, Do: "cut broker/0 broker/1-2"}, {At: 9 * sim.Second, Do: "heal"}}
	for _, partitions := range []string{"ignore", "autoheal", "pause-minority"} {
		if _, told := bridgedFor(t, script, "partitions", partitions); strings.Contains(told, "stay divided") != (partitions == "ignore") {
			t.Errorf("with partitions=%s is told: %q", partitions, told)
		}
	}
}
