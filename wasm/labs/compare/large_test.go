package compare

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A message that takes longer to arrive than a heartbeat is not taken for silence.
func TestLargeMessagesOnLongLinksAreKept(t *testing.T) {
	run := lab.Run{Lab: &Compare, Version: 16, Seed: 1, Once: true, Scripted: true, Settings: lab.Settings("messages", "4", "size", "100000", "delay", "1s")}
	p, _, err := lab.Open(run)
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	for _, s := range p.Checks() {
		if s.Check.Name == "kept" && s.State != lab.Held {
			t.Error(s.Found().En)
		}
	}
	if run.Repeats() {
		t.Error("older links get no notice")
	}
}

// A heartbeat that times out and loses nothing keeps its released run.
func TestHarmlessTimeoutKeepsItsDigest(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Compare, Seed: 1, Once: true, Scripted: true,
		Settings: lab.Settings("messages", "10", "size", "10000", "delay", "500ms")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	if got, released := p.World.Net.Journal.Digest(), "85b5ecd6e52a7498"; got != released {
		t.Errorf("the digest is %s, expected %s", got, released)
	}
}
