package kafka

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The crash comes when sequence 5 is on the disk in partition 0, and not yet in partition 1.
func TestACrashedBrokerShowsNoSequenceThatItLost(t *testing.T) {
	past := midst(t, &Idempotence, "dirty", 5000, lab.Action{At: 4598111 * sim.Microsecond, Do: "crash broker/0"})
	got := ""
	for _, c := range past.World().Remains(nodeNamed(past, "broker/0")).Rows[2].Cells {
		got += c.Text.En + ";"
	}
	if want := "0: ID 0;5;1: ID 0;?;"; got != want {
		t.Errorf("the last sequences are %q, expected %q", got, want)
	}
}
