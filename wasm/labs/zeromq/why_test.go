package zeromq

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// recalled plays a run to its end, where it can be asked why.
func recalled(t *testing.T, run lab.Run) *lab.Past {
	t.Helper()
	p, _, err := lab.Open(run)
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	past := p.Recall(sim.Forever)
	past.Advance(1 << 20)
	return past
}

// A DEALER that is back before its ROUTER has missed it is connected, and gets nothing.
func TestWhyADealerThatIsBackGetsNothing(t *testing.T) {
	const taken = "dealer/0 has connected again while its old connection still had the name"
	for _, c := range []struct {
		mandatory string
		back      sim.Time
		number    int
		want      string
	}{
		{"false", 3 * sim.Second, 58, taken},
		{"true", 3 * sim.Second, 58, taken},
		{"false", 0, 0, "dealer/0 is not connected"},
	} {
		run := lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", "router-dealer", "messages", "60", "mandatory", c.mandatory),
			Script: []lab.Action{{At: 0, Do: "crash dealer/0"}}}
		if c.back > 0 {
			run.Script = []lab.Action{{At: sim.Second, Do: "crash dealer/0"}, {At: c.back, Do: "restart dealer/0"}}
		}
		past := recalled(t, run)
		var said string
		for _, clause := range past.WhyMessage(c.number).Clauses() {
			said += clause.Text.En + "\n"
		}
		if !strings.Contains(said, c.want) {
			t.Errorf("%v: expected %q in\n%s", run.Script, c.want, said)
		}
	}
}

// After a cut, TCP takes its time to try again.
func TestWhyNoAnswerComesAfterACut(t *testing.T) {
	past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", "req-rep", "relaxed", "true"),
		Script: []lab.Action{{At: 1700 * sim.Millisecond, Do: "cut req/0"}, {At: 7700 * sim.Millisecond, Do: "heal"}}})
	const ownAnswer = 1
	if said := past.WhyCheck(ownAnswer).Clauses(); !slices.ContainsFunc(said, func(c lab.Clause) bool { return strings.HasSuffix(c.Text.En, "is cut") }) {
		t.Errorf("expected the cut in %v", said)
	}
}

// With LINGER 0 a program exits before all is sent, even in the midst of a message.
func TestWhyASocketDoesNotLinger(t *testing.T) {
	past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("linger", "none", "size", "20000", "every", "5ms")})
	const read, push = 0, 0
	for _, causes := range []lab.Causes{past.WhyCheck(read), past.WhyNode(push)} {
		if said := causes.Clauses(); !slices.ContainsFunc(said, func(c lab.Clause) bool { return strings.HasPrefix(c.Text.En, "“LINGER”") }) {
			t.Errorf("expected LINGER in %v", said)
		}
	}
}

// What a PULL works on when it crashes was delivered all the same.
func TestWhatIsUnreadMayHaveArrived(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("messages", "1"), Script: []lab.Action{{At: 600 * sim.Millisecond, Do: "crash pull"}}})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	if got, want := p.Checks()[0].Found().En, "messages that an intended receiver has not worked on: 1 of 1 (#0)"; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
}

// Nobody acknowledges here: a message that no socket takes is still with its program.
func TestFateOfAMessageThatNoSocketTakes(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("immediate", "true"), Script: []lab.Action{{At: sim.Millisecond, Do: "crash pull"}}})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	if got, want := p.World.Trace(0).Fate.En, "not sent yet: its program waits until the socket takes it"; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
}

// A program that has crashed waits no more, though it does not come back to forget.
func TestFateOfAMessageWhoseProgramCrashesWaiting(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("immediate", "true"),
		Script: []lab.Action{{At: sim.Millisecond, Do: "crash pull"}, {At: sim.Second, Do: "crash push/0"}}})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(sim.Forever, 1<<20)
	if got, want := p.World.Trace(0).Fate.En, "never sent: its program has crashed"; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
}

// The PUSH waits for its slow PULLs already when it is cut off, and only so it waits for good.
func TestWhyASenderStillWaits(t *testing.T) {
	past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("hwm", "3", "every", "5ms", "messages", "60", "work", "60ms", "size", "20000"),
		Script: []lab.Action{{At: 1333 * sim.Millisecond, Do: "cut push/0"}}})
	const exits = 1
	if said := past.WhyCheck(exits).Clauses(); !slices.ContainsFunc(said, func(c lab.Clause) bool { return strings.HasSuffix(c.Text.En, "is cut") }) {
		t.Errorf("expected the cut in %v", said)
	}
}

// Unlike a PUB, a ROUTER can be told to wait.
func TestWhyASocketDropsAtTheMark(t *testing.T) {
	for _, pattern := range []string{"router-dealer", "pub-sub"} {
		past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", pattern, "hwm", "3", "messages", "60", "every", "5ms", "size", "20000")})
		const read = 0
		said := past.WhyCheck(read).Clauses()
		names := func(setting string) bool {
			return slices.ContainsFunc(said, func(c lab.Clause) bool { return strings.Contains(c.Text.En, setting) })
		}
		if !names("High-water mark") || names("ROUTER_MANDATORY") != (pattern == "router-dealer") {
			t.Errorf("%s: expected the mark, and ROUTER_MANDATORY of a ROUTER alone, in %v", pattern, said)
		}
	}
}

// A queue may reach its mark only when the fault that has filled it is over.
func TestWhyAQueueIsFullAfterAFault(t *testing.T) {
	const read, exits = 0, 1
	for _, c := range []struct {
		pattern, fault, mend string
		mended               sim.Time
		check                int
		want                 string
	}{
		{"pub-sub", "cut pub/0 sub/0", "heal", 2350 * sim.Millisecond, read, "is cut"},
		{"router-dealer", "crash dealer/0", "restart dealer/0", 3350 * sim.Millisecond, exits, "dealer/0 crashes"},
	} {
		past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1,
			Settings: lab.Settings("pattern", c.pattern, "mandatory", "true", "hwm", "3", "messages", "30", "work", "100ms", "size", "20000"),
			Script:   []lab.Action{{At: 1350 * sim.Millisecond, Do: c.fault}, {At: c.mended, Do: c.mend}}})
		if said := past.WhyCheck(c.check).Clauses(); !slices.ContainsFunc(said, func(clause lab.Clause) bool { return strings.HasSuffix(clause.Text.En, c.want) }) {
			t.Errorf("%s: expected %q in %v", c.pattern, c.want, said)
		}
	}
}

// What a cut has held back before the proxy comes all at once, and overflows the queues behind it.
func TestWhyAProxyDropsAfterACut(t *testing.T) {
	const read = 0
	for _, senders := range []string{"1", "2"} {
		past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1,
			Settings: lab.Settings("pattern", "proxy", "senders", senders, "hwm", "3", "messages", "20", "every", "300ms", "work", "100ms"),
			Script:   []lab.Action{{At: 1300 * sim.Millisecond, Do: "cut pub/0"}, {At: 3300 * sim.Millisecond, Do: "heal"}}})
		if said := past.WhyCheck(read).Clauses(); !slices.ContainsFunc(said, func(c lab.Clause) bool { return strings.HasSuffix(c.Text.En, "is cut") }) {
			t.Errorf("%s senders: expected the cut in %v", senders, said)
		}
	}
}

// A fault does not take the place of work that outlasts the patience by itself.
func TestWhyAnAnswerIsLateWithOrWithoutAFault(t *testing.T) {
	const ownAnswer = 1
	for work, named := range map[string]bool{"500ms": true, "300ms": false} {
		past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1,
			Settings: lab.Settings("pattern", "req-rep", "receivers", "1", "relaxed", "true", "work", work, "patience", "400ms"),
			Script:   []lab.Action{{At: 770 * sim.Millisecond, Do: "slow rep/0 500ms"}}})
		var said string
		for _, clause := range past.WhyCheck(ownAnswer).Clauses() {
			said += clause.Text.En + "\n"
		}
		if !strings.Contains(said, "is slowed") || strings.Contains(said, "“Work”") != named {
			t.Errorf("work=%s: expected the slow link, and the work only if it is too long, in\n%s", work, said)
		}
	}
}

// A program exits after its last message, also if its socket has refused some.
func TestWhyAProgramExitsWhoseMessagesWereRefused(t *testing.T) {
	const want = "it has no more messages to send, and its socket has none left"
	for sender, settings := range map[string][]string{
		"req/0":    {"pattern", "req-rep", "work", "2s"},
		"router/0": {"pattern", "router-dealer", "strays", "4", "mandatory", "true"},
	} {
		run := lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings(settings...)}
		p, _, err := lab.Open(run)
		if err != nil {
			t.Fatal(err)
		}
		id, _ := p.World.Net.Named(sender)
		if said := recalled(t, run).WhyNode(id).Clauses(); !slices.ContainsFunc(said, func(c lab.Clause) bool { return c.Text.En == want }) {
			t.Errorf("%s: expected %q in %v", sender, want, said)
		}
	}
}

// #10 still goes by the connection of the SUB's former life, which does not show that it has subscribed again.
func TestWhyASubThatIsBackMissesAMessage(t *testing.T) {
	const want = "#11 is published before the subscription of sub/0 has arrived"
	for _, pattern := range []string{"pub-sub", "proxy"} {
		past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", pattern),
			Script: []lab.Action{{At: 1300 * sim.Millisecond, Do: "crash sub/0"}, {At: 2500 * sim.Millisecond, Do: "restart sub/0"}}})
		if said := past.WhyMessage(11).Clauses(); len(said) != 2 || said[0].Text.En != want || said[1].Text.En != "sub/0 crashes" {
			t.Errorf("%s: expected %q and the crash in %v", pattern, want, said)
		}
	}
}

// Only sub/0 finds the PUB again, by a restart of its own.
func TestWhyOneSubMissesWhatARestartedPubSends(t *testing.T) {
	const want = "sub/1 still listens to its old connection to pub/0, and does not connect again"
	past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", "pub-sub"), Script: []lab.Action{
		{At: 1500 * sim.Millisecond, Do: "crash pub/0"}, {At: 2 * sim.Second, Do: "restart pub/0"},
		{At: 2100 * sim.Millisecond, Do: "crash sub/0"}, {At: 2200 * sim.Millisecond, Do: "restart sub/0"}}})
	if said := past.WhyMessage(10).Clauses(); !slices.ContainsFunc(said, func(c lab.Clause) bool { return c.Text.En == want }) {
		t.Errorf("expected %q in %v", want, said)
	}
}

// Its patience is not over, so there is no span of time to speak of.
func TestWhyAReqWaits(t *testing.T) {
	const want = "it asks #0, and has had no answer yet"
	p, _, err := lab.Open(lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", "req-rep")})
	if err != nil {
		t.Fatal(err)
	}
	p.Advance(700*sim.Millisecond, 1<<20)
	past := p.Recall(p.Now())
	past.Advance(1 << 20)
	id, _ := p.World.Net.Named("req/0")
	if said := past.WhyNode(id).Clauses(); len(said) == 0 || said[0].Text.En != want {
		t.Errorf("expected %q first in %v", want, said)
	}
}

// The answer has come since, too late.
func TestWhyAReqGaveUp(t *testing.T) {
	const want = "it asks #0, and no answer comes in that time"
	past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings("pattern", "req-rep", "work", "500ms", "patience", "400ms")})
	said := past.WhyEvent(past.First(nil, lab.Noted(sim.Nobody, noteGivesUp))).Clauses()
	if len(said) == 0 || said[0].Text.En != want {
		t.Errorf("expected %q first in %v", want, said)
	}
}

// LINGER 0 throws away only what still waits, so the answer also says what it has waited for.
func TestWhyAMessageStillWaitsWhenItsSocketCloses(t *testing.T) {
	absent, crash := "“Peers that are not there”", "pull/0 crashes"
	for _, c := range []struct {
		settings []string
		script   []lab.Action
		message  int
		blamed   string
	}{
		{[]string{"absent", "1"}, nil, 2, absent},
		{[]string{"messages", "3"}, []lab.Action{{At: sim.Millisecond, Do: "crash pull/0"}}, 0, crash},
		{[]string{"absent", "1", "wait", "0s", "every", "0s"}, nil, 0, ""},
		{[]string{"absent", "1", "size", "100000", "every", "0s", "messages", "60"}, nil, 58, ""},
	} {
		past := recalled(t, lab.Run{Lab: &ZeroMQ, Seed: 1, Settings: lab.Settings(append(c.settings, "linger", "none")...), Script: c.script})
		said := past.WhyMessage(c.message).Clauses()
		for _, cause := range []string{"“LINGER”", absent, crash} {
			named := slices.ContainsFunc(said, func(c lab.Clause) bool { return strings.HasPrefix(c.Text.En, cause) })
			if expected := cause == c.blamed || cause == "“LINGER”"; named != expected {
				t.Errorf("%v: expected %s to be named: %t, in %v", c.settings, cause, expected, said)
			}
		}
	}
}
