package trees

import (
	"testing"

	"grapevine/wasm/lab"
)

// Nothing can interrupt the building of a run. If it went through every try to reconnect,
// this one would take hours, and the test would time out.
func TestGatheringSkipsTriesToReconnect(t *testing.T) {
	if _, _, err := lab.Open(lab.Run{Lab: &Trees, Seed: 1, Settings: lab.Settings("n", "1000", "shuffle", "10m", "reconnect", "1us")}); err != nil {
		t.Fatal(err)
	}
}
