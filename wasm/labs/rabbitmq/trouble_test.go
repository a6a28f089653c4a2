package rabbitmq

import (
	"reflect"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// TestRefusalsAreMoments: who asks for what is not there is told, after going back too.
func TestRefusalsAreMoments(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Seed: 1, Scripted: true, Script: []lab.Action{{At: 2 * sim.Second, Do: "send producer/0 bind orders terrace drink.#"}}})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	all := p.Moments()
	told := func() (n int) {
		for _, m := range p.Moments() {
			if strings.Contains(m.Text.En, "no queue 'terrace'") {
				n++
			}
		}
		return n
	}
	if told() != 1 {
		t.Fatalf("the moments are %v, expected the broker's reason in one", all)
	}
	for _, to := range []sim.Time{sim.Second, 3 * sim.Second} {
		if err := p.SeekFrom(to); err != nil {
			t.Fatal(err)
		}
		for p.Now() < to && p.Advance(to, 1<<20) == sim.Budget {
		}
		if !reflect.DeepEqual(p.Moments(), all) {
			t.Errorf("after going back to %v the moments are %v, not %v", to, p.Moments(), all)
		}
	}
}

// TestRecovery: a producer whose link is cut until the heartbeats fail comes back when it
// is healed, and publishes the rest. In links of version 1 it stays away, as it did.
func TestRecovery(t *testing.T) {
	script := []lab.Action{{At: 700 * sim.Millisecond, Do: "cut producer/0"}, {At: 9 * sim.Second, Do: "heal"}}
	for version, want := range map[int]string{1: "1 of 12 messages", 2: "12 of 12 messages"} {
		p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Version: version, Seed: 1, Scripted: true, Script: script})
		if err != nil {
			t.Fatal(err)
		}
		for p.Advance(sim.Forever, 1<<20) != sim.Finished {
		}
		for _, c := range p.Checks() {
			if c.Check.Name == "kept" && !strings.HasPrefix(c.Detail.En, want) {
				t.Errorf("version %d: %s, expected %s", version, c.Detail.En, want)
			}
		}
	}
}

// TestConsumerReturns: a run does not end while a consumer is on its way back.
func TestConsumerReturns(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Seed: 1, Scripted: true, Script: []lab.Action{{At: sim.Second, Do: "cut consumer/0 broker/0"}, {At: 9 * sim.Second, Do: "heal"}}})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	for _, c := range p.Checks() {
		if c.Check.Name == "kept" && !strings.HasPrefix(c.Detail.En, "12 of 12 messages") {
			t.Errorf("at %v %s, expected 12 of 12", p.Now(), c.Detail.En)
		}
	}
}

// TestMissingExchange: a message to an exchange that is not there is refused once, even where
// producers publish again what a queue has refused.
func TestMissingExchange(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Mirrors, Seed: 1, Script: []lab.Action{{At: 5 * sim.Second, Do: "send producer/0 publish nowhere key"}}})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	if kept := p.Checks()[0].Detail.En; p.Now() >= p.World.End || kept != "16 of 17 messages were worked on, 1 was refused" {
		t.Errorf("at %v of at most %v: %s", p.Now(), p.World.End, kept)
	}
}

func TestRefusedImportIsAMoment(t *testing.T) {
	do := `send broker/0 import {"bindings":[{"source":"nowhere","destination":"bar","destination_type":"queue"}]}`
	expectMoment(t, lab.Run{Lab: &Exchanges, Seed: 1, Scripted: true, Script: []lab.Action{{At: sim.Second, Do: do}}}, "no exchange nowhere")
}

// Members that ask for votes sooner than an answer can come depose one another for seconds.
func TestImportedStreamIsLedWhereItAsks(t *testing.T) {
	do := `send broker/2 import {"queues":[{"name":"s","durable":true,"arguments":{"x-queue-type":"stream","x-queue-leader-locator":"client-local"}}]}`
	expectMoment(t, lab.Run{Lab: &Mirrors, Seed: 1, Settings: lab.Settings("jitter", "40ms"), Scripted: true, Script: []lab.Action{{At: sim.Second, Do: do}}}, "broker/2 leads the queue s")
}

// expectMoment fails unless a moment of a run's first two seconds has the words.
func expectMoment(t *testing.T, run lab.Run, words string) {
	t.Helper()
	p, _, err := lab.Open(run)
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(2*sim.Second, 1<<20)
	for _, m := range p.Moments() {
		if strings.Contains(m.Text.En, words) {
			return
		}
	}
	t.Errorf("the moments are %v, expected %q in one", p.Moments(), words)
}
