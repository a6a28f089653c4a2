package zeromq

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// measured plays req-rep with more settings, and returns one figure.
func measured(t *testing.T, name string, settings ...string) float64 {
	t.Helper()
	p, faults, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings(append(settings, "pattern", "req-rep")...)})
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	p.Advance(sim.Forever, 1<<20)
	for _, m := range p.World.Metrics() {
		if m.Name == name {
			return m.Value
		}
	}
	t.Fatalf("%s is not measured", name)
	return 0
}

// A strict REQ lets no question out before it has the answer, so however late that is, it is the right one.
func TestAStrictREQGetsItsOwnAnswers(t *testing.T) {
	if wrong := measured(t, "wrong", "work", "1s"); wrong != 0 {
		t.Errorf("%v answers count as those to another question", wrong)
	}
}

func TestAREQAsksWhenItHasAPeer(t *testing.T) {
	if read := measured(t, "read", "immediate", "true", "wait", "0s"); read != 12 {
		t.Errorf("%v of 12 questions were read", read)
	}
}

// A sender that has not come to close its socket is not held up by that.
func TestWhyASenderHasNotExited(t *testing.T) {
	for do, want := range map[string]string{
		"pause push/0": "programs that have not come to their end, as they are paused or wait to send: push/0",
		"crash push/0": "all that have not crashed have exited",
	} {
		p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Script: []lab.Action{{At: sim.Second, Do: do}}})
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<20)
		if got := p.Checks()[1].Detail.En; got != want {
			t.Errorf("%s: %q, expected %q", do, got, want)
		}
	}
}

// A question that waits for a peer to the end was not asked either.
func TestAREQWithoutAPeerCannotAsk(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", "req-rep", "immediate", "true"), Script: []lab.Action{{At: sim.Millisecond, Do: "crash rep"}}})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	if asks, want := p.Checks()[0], "questions that the socket refused to send: 1 (#0)"; asks.State != lab.Failed || asks.Detail.En != want {
		t.Errorf("%q, expected %q", asks.Detail.En, want)
	}
}

// "All" are not those that no socket has taken.
func TestWhatWasRead(t *testing.T) {
	for want, run := range map[string]lab.Run{
		"all 12 messages were read":                                 {},
		"no socket took a message":                                  {Script: []lab.Action{{At: sim.Millisecond, Do: "crash push/0"}}},
		"sockets took 9 of 12 messages, and all of those were read": {Settings: lab.Settings("pattern", "router-dealer", "strays", "4", "mandatory", "true")},
	} {
		run.Lab, run.Seed = &ZeroMQ, 1
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		p.Advance(sim.Forever, 1<<20)
		if got := p.Checks()[0].Detail.En; got != want {
			t.Errorf("%q, expected %q", got, want)
		}
	}
}

// As with libzmq, no connection comes about where the greeting takes too long.
func TestWhyAGreetingNeverEnds(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("delay", "8s")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	past := p.Recall(sim.Forever)
	past.Advance(1 << 20)
	clauses := past.WhyCheck(0).Clauses()
	if !slices.ContainsFunc(clauses, func(c lab.Clause) bool { return strings.Contains(c.Text.En, "HANDSHAKE_IVL") }) {
		t.Error(clauses)
	}
}

// A ROUTER waits for the one peer that a message is for, though the others have room.
func TestWhyAROUTERWaits(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Script: []lab.Action{{At: 400 * sim.Millisecond, Do: "crash dealer/1"}},
		Settings: lab.Settings("pattern", "router-dealer", "mandatory", "true", "hwm", "1", "size", "20000", "messages", "30")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	past := p.Recall(sim.Forever)
	past.Advance(1 << 20)
	clauses := past.WhyCheck(1).Clauses()
	for _, want := range []string{"the queue for dealer/1 is full", "dealer/1 crashes"} {
		if !slices.ContainsFunc(clauses, func(c lab.Clause) bool { return strings.Contains(c.Text.En, want) }) {
			t.Errorf("%q is not in %v", want, clauses)
		}
	}
}

func TestALateAnswerIsNotForItsSender(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1,
		Settings: lab.Settings("pattern", "req-rep", "receivers", "1", "relaxed", "true", "correlate", "true", "work", "500ms", "patience", "400ms")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	past := p.Recall(sim.Forever)
	past.Advance(1 << 20)
	const want = "req/0 throws #0 away: it answers an earlier question"
	if got := past.Told(past.First(nil, lab.Noted(sim.Nobody, noteDrops)))[0].Text.En; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
}
