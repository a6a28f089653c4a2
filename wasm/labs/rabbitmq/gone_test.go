package rabbitmq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A message and the news that a node is gone reach the senior node in one read. That was a panic.
func TestNodeGoneBehindAMessage(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Mirrors, Seed: 800, Scripted: true, Once: true,
		Settings: lab.Settings("partitions", "autoheal", "producers", "3", "from", "14s", "loss", "15%",
			"every", "20ms", "messages", "60", "size", "20000", "prefetch", "1", "heartbeat", "0s")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(5*sim.Second, 1<<20)
}
