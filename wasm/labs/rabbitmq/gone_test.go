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

// broker/2 misses the delete, and returns with the old log when the others' journals no longer tell of it.
func TestNewQueueIsNotTakenForDeletedOne(t *testing.T) {
	const script = "8s crash broker/2; 12s send producer/0 delete-queue orders; 13s crash producer/0; 13s crash consumer/0-1; " +
		"14s crash broker/0-1; 15s restart broker/0-1; 16s crash broker/0-1; 17s restart broker/0-1; 25s restart producer/0; " +
		"25s restart consumer/0-1; 33s send producer/0 message; 40s restart broker/2; 45s crash broker/0; 50s restart broker/0"
	p := opened(t, &Mirrors, "queue=quorum from=55s", script)
	playTo(p, sim.Forever)
	if fate := p.World.Trace(16).Fate; fate != fateNames[workedOn] {
		t.Errorf("the new queue's message is %s", fate.En)
	}
}

func TestFatesAfterDelete(t *testing.T) {
	p := opened(t, &Exchanges, "exchange=default work=2s", "1s send producer/0 delete-queue orders")
	playTo(p, 1500*sim.Millisecond)
	if fate := p.World.Trace(0).Fate; fate != fateNames[inQueue] {
		t.Errorf("a message that is being worked on is %s", fate.En)
	}
	p = opened(t, &Mirrors, "brokers=5 producers=5 consumers=1 every=300ms from=0s persistent=false recovery=false delay=200ms",
		"2.3s cut broker/2; 3.8s crash broker/3; 3.8s send producer/0 delete-queue orders; 4.5s heal broker/2; 5s restart broker/3")
	playTo(p, 8*sim.Second)
	if fate := p.World.Trace(78).Fate; fate != fateNames[unroutable] {
		t.Errorf("a confirmed message that no queue got is %s", fate.En)
	}
}
