package activemq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// With persistent messages and transactions, a broker that crashes and comes back costs
// nothing: the run waits for the consumers, and answers that the crash took back do not count.
func TestTransactionsOutlastARestart(t *testing.T) {
	for _, c := range [][2]sim.Time{{2929, 4605}, {3169, 4730}} {
		p, faults, err := lab.Open(lab.Run{Lab: &ActiveMQ, Seed: 1, Settings: lab.Settings("messages", "8", "answers", "transaction"),
			Script: []lab.Action{{At: c[0] * sim.Millisecond, Do: "crash broker/0"}, {At: c[1] * sim.Millisecond, Do: "restart broker/0"}}})
		if err != nil || len(faults) > 0 {
			t.Fatal(err, faults)
		}
		if got, want := verdict(p).En, "8 messages were answered, each once"; got != want {
			t.Errorf("down from %d to %d ms: %q, expected %q", c[0], c[1], got, want)
		}
	}
}

// A consumer does not commit an answer on a new connection: its ACK counts no more there.
func TestAnAnswerEndsWithItsConnection(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ActiveMQ, Seed: 1, Settings: lab.Settings("messages", "4", "work", "3s", "answers", "transaction"),
		Script: []lab.Action{{At: 500 * sim.Millisecond, Do: "send consumer/0 leave"}}})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := verdict(p).En, "4 messages were answered, each once"; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
}

func TestInspectCountsWhatWasOrdered(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Patterns, Seed: 1, Script: []lab.Action{{At: 6 * sim.Second, Do: "send producer/0 message"}}})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) != sim.Finished {
	}
	if sent := p.World.Inspect(0)[1]; sent.Value.En != "11" {
		t.Errorf("%s: %s, expected 11", sent.Label.En, sent.Value.En)
	}
}

// Who has given up a silent broker finds it again, though it has nothing more to send there.
func TestAClientThatGaveUpDialsAgain(t *testing.T) {
	const ms = sim.Millisecond
	for _, script := range [][]lab.Action{
		{{At: 1200 * ms, Do: "pause consumer/0"}, {At: 1300 * ms, Do: "crash broker/0"}, {At: 2000 * ms, Do: "restart broker/0"}, {At: 5000 * ms, Do: "resume consumer/0"}},
		{{At: 1000 * ms, Do: "pause broker/0"}, {At: 3000 * ms, Do: "resume broker/0"}, {At: 3300 * ms, Do: "crash broker/0"}, {At: 4000 * ms, Do: "restart broker/0"}},
		{{At: 1476 * ms, Do: "cut broker/0"}, {At: 2520 * ms, Do: "heal broker/0"}, {At: 3092 * ms, Do: "crash broker/0"}, {At: 3792 * ms, Do: "restart broker/0"}},
	} {
		p, _, err := lab.Open(lab.Run{Lab: &ActiveMQ, Seed: 1, Settings: lab.Settings("consumers", "1"), Script: script})
		if err != nil {
			t.Fatal(err)
		}
		if said := verdict(p).En; p.Now() >= p.World.End || p.Checks()[0].State == lab.Failed {
			t.Errorf("%v: %q at %v; expected that all is worked on before the limit", script, said, p.Now())
		}
	}
}

func TestTheFateOfWhatGotNoReceipt(t *testing.T) {
	for node, want := range map[string]string{"producer/0": "forgotten by its producer in a crash", "broker/0": "given up by its producer"} {
		p, _, err := lab.Open(lab.Run{Lab: &ActiveMQ, Seed: 1, Script: []lab.Action{
			{At: 250 * sim.Millisecond, Do: "cut producer/0"}, {At: 400 * sim.Millisecond, Do: "crash " + node},
			{At: 500 * sim.Millisecond, Do: "heal"}, {At: 600 * sim.Millisecond, Do: "restart " + node}}})
		if err != nil {
			t.Fatal(err)
		}
		verdict(p)
		if got := p.World.Trace(0).Fate.En; got != want {
			t.Errorf("%s crashes: #0 is %q, expected %q", node, got, want)
		}
	}
}

// With this luck TCP acknowledges the producer's CONNECT, and the broker crashes before its CONNECTED gets through.
func TestAClientThatIsNotGreetedDialsAgain(t *testing.T) {
	for _, run := range []lab.Run{
		{Seed: 24, Settings: lab.Settings("loss", "10%"), Script: restarts},
		{Seed: 21, Script: append([]lab.Action{{Do: "lose broker/0 10%"}}, restarts...)},
	} {
		run.Lab = &ActiveMQ
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		verdict(p)
		if sent := p.World.Inspect(0)[1]; sent.Value.En != "14" {
			t.Errorf("%v %v: %s: %s, expected 14", run.Settings, run.Script, sent.Label.En, sent.Value.En)
		}
	}
}
