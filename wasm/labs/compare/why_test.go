package compare

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// whyFails is what "Why?" says of a check at the end of a run.
func whyFails(t *testing.T, check string, settings []lab.Setting, script []lab.Action) (said string) {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: &Compare, Seed: 1, Settings: settings, Scripted: true, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(sim.Forever, 1<<20) == sim.Budget {
	}
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	for _, clause := range past.WhyCheck(slices.IndexFunc(p.Checks(), func(s lab.Standing) bool { return s.Check.Name == check })).Clauses() {
		said += clause.Text.En + " / "
	}
	return said
}

// Lost packets, a pause and a cut that heals cost ZeroMQ messages only because of its heartbeats; a crash does so anyhow.
func TestWhyZeroMQGivesMessagesUp(t *testing.T) {
	for _, c := range []struct {
		settings []lab.Setting
		script   []lab.Action
		named    bool
		fault    string
	}{
		{lab.Settings("loss", "10%", "delay", "200ms"), nil, true, "the network loses"},
		{nil, []lab.Action{{At: 4 * sim.Second, Do: "cut zeromq-pull/0"}, {At: 7 * sim.Second, Do: "heal"}}, true, "is cut"},
		{nil, []lab.Action{{At: 3 * sim.Second, Do: "pause zeromq-push/0"}, {At: 6 * sim.Second, Do: "resume zeromq-push/0"}}, true, "zeromq-push/0 is paused"},
		{nil, []lab.Action{{At: 4 * sim.Second, Do: "crash zeromq-pull/0"}}, false, "zeromq-pull/0 crashes"},
	} {
		said := whyFails(t, "kept", c.settings, c.script)
		if !strings.Contains(said, "in ZeroMQ nobody") || !strings.Contains(said, c.fault) || strings.Contains(said, "“Settings” is set to “safe”") != c.named {
			t.Errorf("%v, %v: %s\nexpected a loss by ZeroMQ, and %q; the settings among its causes: %v", c.settings, c.script, said, c.fault, c.named)
		}
	}
}

// #14 is sent when the cut is over, and waits behind what the other consumer has got meanwhile.
func TestWhyAMessageIsLateAfterACut(t *testing.T) {
	said := whyFails(t, "key-order", lab.Settings("settings", "fast", "messages", "20"),
		[]lab.Action{{At: 600 * sim.Millisecond, Do: "cut activemq-consumer/0"}, {At: 3100 * sim.Millisecond, Do: "heal"}})
	if !strings.Contains(said, "ActiveMQ is late with #14") || !strings.Contains(said, "is cut") {
		t.Errorf("expected that #14 is late because of the cut: %s", said)
	}
}
