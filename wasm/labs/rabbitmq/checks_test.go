package rabbitmq

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// checked plays a run of queue/rabbitmq until an instant, and returns one of its checks.
func checked(t *testing.T, name string, until sim.Time, script []lab.Action, settings ...string) lab.Standing {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Seed: 1, Settings: lab.Settings(settings...), Scripted: true, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	for p.Advance(until, 1<<20) == sim.Budget {
	}
	for _, c := range p.Checks() {
		if c.Check.Name == name {
			return c
		}
	}
	t.Fatalf("there is no check %s", name)
	return lab.Standing{}
}

// TestAllLossesCount: a broker that forgets more messages than cards show has lost them all.
func TestAllLossesCount(t *testing.T) {
	c := checked(t, "kept", sim.Forever, restarts, "exchange", "default", "persistent", "false", "messages", "500", "every", "1ms", "work", "100ms")
	if want := "482 of 500 messages were confirmed and are gone"; !strings.HasPrefix(c.Detail.En, want) {
		t.Errorf("%s, expected %s", c.Detail.En, want)
	}
}

// TestAnEarlyMessageGoesRound: it counts however many others were sent after it.
func TestAnEarlyMessageGoesRound(t *testing.T) {
	c := checked(t, "ends", 10*sim.Second, nil, "exchange", "default", "bad", "5", "refusal", "requeue", "messages", "500", "every", "1ms", "work", "10ms")
	if want := "#4 was delivered over 25 times"; c.State != lab.Failed || !strings.HasPrefix(c.Detail.En, want) {
		t.Errorf("%v: %s, expected to fail: %s", c.State, c.Detail.En, want)
	}
}

// TestPutAsideOnlyWhenItIs: a message that was refused and is back in its queue has not been put aside.
func TestPutAsideOnlyWhenItIs(t *testing.T) {
	for refusal, want := range map[string]string{"requeue": "and has not been put aside", "reject": "and then put aside"} {
		c := checked(t, "ends", 2*sim.Second, nil, "exchange", "default", "bad", "1", "refusal", refusal, "messages", "1", "work", "200ms")
		if said := c.Check.Detail().En; !strings.HasSuffix(said, want) {
			t.Errorf("%s: %s, expected: %s", refusal, said, want)
		}
	}
}

// TestVerdictsBesideThePresets: settings that no preset combines are judged rightly too.
func TestVerdictsBesideThePresets(t *testing.T) {
	crash := Exchanges.Script(Exchanges.Defaults(), 1)
	for _, c := range []struct {
		check    string
		script   []lab.Action
		settings string
		want     string
	}{
		{"kept", crash, "ack false", "5 of 12 messages were confirmed and are gone"},
		{"kept", restarts, "confirms false", "4 of 12 messages were published without a confirm and are gone"},
		{"kept", []lab.Action{{At: 4905 * sim.Millisecond, Do: "crash broker/0"}}, "confirms false", "1 of 12 messages was published without a confirm and is gone: #11"}, // not on the disk yet
		{"kept", nil, "ack false bad 4", "9 of 12 messages were worked on, 3 were thrown away"},
		{"kept", nil, "ack false", "12 of 12 messages were worked on"},
		{"kept", nil, "confirms false ttl 100ms", "the broker had taken"},
		{"kept", []lab.Action{{At: 8 * sim.Second, Do: "crash broker/0"}}, "bad 4 dead true persistent false", "3 of 12 messages were confirmed and are gone: #3 #7 #11"},
		{"kept", []lab.Action{{At: 8 * sim.Second, Do: "crash broker/0"}}, "bad 4 dead true", "9 of 12 messages were worked on, 3 are among the dead letters"},
		{"ends", nil, "bad 3 messages 3 work 50ms refusal requeue type quorum-4", "#2 was delivered 21 times, and then put aside"},
		{"routed", nil, "strays 4 mandatory true transactions all", "3 messages fitted no binding, and came back"},
		{"urgent", nil, "exchange default urgent 3 ttl 300ms consumers 1", "no urgent message found"},
		{"urgent", nil, "exchange default urgent 6 length 3 consumers 1 every 150ms", "each urgent message overtook"},
		{"urgent", []lab.Action{{At: 1200 * sim.Millisecond, Do: "crash consumer/0"}}, "exchange default urgent 3 work 300ms", "no urgent message found"},
		{"urgent", nil, "urgent 3 vhosts 2 producers 2", "each urgent message overtook"},
		{"urgent", nil, "exchange default urgent 3 vhosts 2 producers 2 consumers 1", "each urgent message overtook"},
		{"ends", nil, "exchange default type quorum-3 bad 5 refusal requeue work 2s every 200ms", "#4 was delivered over 25 times"},
		{"ends", nil, "bad 4 refusal requeue messages 4 work 5s", "#3 was delivered over 25 times"},
		{"kept", nil, "exchange default type quorum-4 bad 3 refusal requeue work 2s consumers 1", "8 of 12 messages were worked on, 4 were thrown away"},
		{"shared", nil, "consumers 4 prefetch 100 every 20ms late 500ms messages 24", "for over 1.5 s consumer/2 had nothing to do"},
		{"shared", nil, "consumers 2 prefetch 100 every 20ms exchange direct strays 2", "no consumer stood idle while"},
		{"kept", crash[:1], "exchange default heartbeat 500ms", "12 of 12 messages were worked on"},
		{"urgent", nil, "urgent 20", "no message was urgent"},
		{"urgent", nil, "urgent 3 work 100ms", "no urgent message found an ordinary one waiting"},
		{"urgent", nil, "urgent 3 work 100ms bad 2 dead true", "no urgent message found an ordinary one waiting"},
		{"urgent", nil, "urgent 6 every 20ms prefetch 100 consumers 4", "#11 is urgent, and has to wait"},
		{"kept", nil, "vhosts 2 producers 2 consumers 4", "24 of 24 messages were worked on"},
		{"kept", nil, "vhosts 4 producers 4 consumers 8", "48 of 48 messages were worked on"},
		{"kept", nil, "delay 5s", "0 of 12 messages were worked on, 12 have not arrived: at this delay"},
		{"kept", nil, "delay 1100ms heartbeat 1s", "0 of 12 messages were worked on, 12 have not arrived: at this delay"},
		{"routed", []lab.Action{{At: 1700 * sim.Millisecond, Do: "crash producer/0"}}, "strays 4", "#3 fitted no binding and does not count"},
		{"routed", []lab.Action{{At: 1700 * sim.Millisecond, Do: "crash producer/0"}}, "strays 4 mandatory true", "#3 fitted no binding and does not count"},
		{"routed", nil, "delay 5s", "no message has reached"},
		{"ends", nil, "delay 5s bad 3", "no consumer has met a message that cannot"},
		{"ends", restarts, "exchange default bad 1 refusal requeue persistent false messages 1 work 100ms", "#0 was lost before it was put aside"},
		{"kept", []lab.Action{{At: 2100 * sim.Millisecond, Do: "crash producer/0"}, {At: 3 * sim.Second, Do: "restart producer/0"}},
			"exchange default together 4 transactions all", "11 of 12 messages were worked on, 1 was refused, or forgotten"},
	} {
		if got := checked(t, c.check, sim.Forever, c.script, strings.Fields(c.settings)...).Detail.En; !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: %q, expected %q", c.settings, got, c.want)
		}
	}
}

// TestTagsEndWithTheirConnection: work that outlasts a connection is not acknowledged on the
// next, where its tag is another message's.
func TestTagsEndWithTheirConnection(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Seed: 1, Settings: lab.Settings("work", "3s", "messages", "4"), Scripted: true,
		Script: []lab.Action{{At: 2 * sim.Second, Do: "crash broker/0"}, {At: 2100 * sim.Millisecond, Do: "restart broker/0"}}})
	if err != nil {
		t.Fatal(err)
	}
	playTo(p, sim.Forever)
	for node := range p.World.Net.Nodes() {
		for _, f := range p.World.Inspect(sim.NodeID(node)) {
			if strings.Contains(f.Value.En, "unknown delivery tag") {
				t.Errorf("%s: %s: %s", p.World.Net.Name(sim.NodeID(node)), f.Label.En, f.Value.En)
			}
		}
	}
}

// measured is one of a run's measures at its end.
func measured(t *testing.T, l *lab.Lab, name string, script []lab.Action, settings ...string) float64 {
	t.Helper()
	p, _, err := lab.Open(lab.Run{Lab: l, Seed: 1, Settings: lab.Settings(settings...), Scripted: true, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	playTo(p, sim.Forever)
	for _, m := range p.World.Metrics() {
		if m.Name == name {
			return m.Value
		}
	}
	t.Fatalf("there is no measure %s", name)
	return 0
}

// TestConfirmsOutliveAMirror: what has waited for a mirror is confirmed when that is missed, by
// whichever node first.
func TestConfirmsOutliveAMirror(t *testing.T) {
	for _, do := range []string{"crash broker/2", "cut broker/2"} {
		if got := measured(t, &Mirrors, "acked", []lab.Action{{At: 800 * sim.Millisecond, Do: do}}); got != 16 {
			t.Errorf("%s: %v of 16 messages are confirmed", do, got)
		}
	}
}

func TestNothingIsConfirmedWithoutConfirms(t *testing.T) {
	if got := measured(t, &Exchanges, "acked", nil, "confirms", "false"); got != 0 {
		t.Errorf("%v messages count as confirmed", got)
	}
}

// TestImpatienceIsNamed: a quorum queue whose brokers give one another up takes nothing, and the run says why.
func TestImpatienceIsNamed(t *testing.T) {
	for tick, want := range map[string]string{"2s": "16 have not arrived: at this delay", "4s": "16 of 16 messages were worked on"} {
		p, _, err := lab.Open(lab.Run{Lab: &Mirrors, Seed: 1, Settings: lab.Settings("queue", "quorum", "delay", "1s", "tick", tick)})
		if err != nil {
			t.Fatal(err)
		}
		playTo(p, sim.Forever)
		if got := p.Checks()[0].Detail.En; !strings.Contains(got, want) {
			t.Errorf("tick=%s: %q, expected %q", tick, got, want)
		}
	}
}

// verdictOn plays a run to its end, and returns what the check kept says.
func verdictOn(t *testing.T, l *lab.Lab, settings, script string) string {
	t.Helper()
	p := opened(t, l, settings, script)
	playTo(p, sim.Forever)
	checks := p.Checks()
	return checks[slices.IndexFunc(checks, func(c lab.Standing) bool { return c.Check.Name == "kept" })].Detail.En
}

// A run also ends when nothing is left to happen: its clients have given up, or have no heartbeats.
func TestLossesCountWhenNothingIsLeftToHappen(t *testing.T) {
	for _, c := range []struct {
		lab                    *lab.Lab
		settings, script, want string
	}{
		{&Exchanges, "persistent=false work=1500ms recovery=false", "2s crash broker/0", "2 of 12 messages were confirmed and are gone: #2 #3"},
		{&Exchanges, "confirms=false heartbeat=0s messages=30 work=100ms", "2s crash broker/0; 5s restart broker/0", "8 of 30 messages were published without a confirm and are gone: #4 … #11"},
		{&Mirrors, "persistent=false recovery=false from=0s work=2s", "2s crash broker", "7 of 16 messages were confirmed and are gone"},
	} {
		if got := verdictOn(t, c.lab, c.settings, c.script); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: %q, expected %q", c.settings, got, c.want)
		}
	}
}

// A consumer that asks for a missing queue keeps a run going until its time is up, perhaps just while the broker answers.
func TestLossesCountWhileAConsumerIsTurnedAway(t *testing.T) {
	for _, order := range []string{"producer/0 delete-queue bar", "consumer/0 consume terrace"} {
		for _, at := range []string{"4s", "4.1s", "4.2s", "4.3s", "4.4s", "4.5s"} {
			asked{"ack=false", "3.9s crash consumer/1; " + at + " send " + order, "kept", "were confirmed and are gone", ""}.try(t, &Exchanges)
		}
	}
}

// On a slow link a heartbeat is always under way, so that the run goes on until its time is up.
func TestLossesCountBesideASlowLink(t *testing.T) {
	asked{"ack=false", "900ms slow consumer/0 1.5s; 3.4s crash consumer/1", "kept", "4 of 12 messages were confirmed and are gone", ""}.try(t, &Exchanges)
	asked{"confirms=false", "2s crash broker/0; 3s restart broker/0; 8s slow producer/0 1.5s", "kept", "4 of 12 messages were published without a confirm and are gone", ""}.try(t, &Exchanges)
	// Here the messages themselves are still under way.
	asked{"ack=false heartbeat=0s size=100000", "2s slow consumer/0 10s", "kept", "lie in a queue", "gone"}.try(t, &Exchanges)
}

func TestWhatIsDeletedIsNotCountedOn(t *testing.T) {
	for _, c := range []asked{
		{"length=2 every=50ms dead=true", "3s send producer/0 delete-queue dead%20letters", "kept", "its queue was deleted", "among the dead letters"},
		{"", "2s send producer/0 delete-exchange orders", "routed", "every message that found its exchange fitted a binding", ""},
	} {
		c.try(t, &Exchanges)
	}
}

// A queue that has missed an acknowledgement may throw away what was worked on. That is no loss.
func TestWhatWasWorkedOnIsKept(t *testing.T) {
	for _, c := range []struct{ settings, script, want string }{
		{"ttl=2s consumers=4", "3400ms crash broker/0; 9s restart broker/0", "12 of 12 messages were worked on"},
		{"ttl=2s exchange=fanout consumers=1 messages=1", "1s cut consumer/0", "the broker had confirmed #0 and then threw"}, // the kitchen's copy
	} {
		if got := verdictOn(t, &Exchanges, c.settings, c.script); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: %q, expected %q", c.settings, got, c.want)
		}
	}
}

func TestOneMessageIsSingular(t *testing.T) {
	for _, c := range []asked{
		{"", "800ms send producer/0 delete-exchange orders", "kept", "1 of 12 messages was worked on, 11 were refused", ""},
		{"bad=12 dead=true", "0s heal", "kept", "11 of 12 messages were worked on, 1 is among the dead letters", ""},
		{"strays=12 mandatory=true", "0s heal", "routed", "1 message fitted no binding, and came back to its producer", ""},
		{"strays=12", "0s heal", "routed", "#11 fitted no binding: it is gone, and its producer", ""},
		{"", "1.9s send producer/0 delete-queue bar", "kept", "confirmed #3 and then threw it away", ""},
	} {
		c.try(t, &Exchanges)
	}
}

// With one consumer, nobody takes the kitchen's copies of what the bar has worked on.
func TestWhatOneQueueHasDoneIsNotCalledUntouched(t *testing.T) {
	for _, c := range []asked{
		{"exchange=fanout consumers=1", "0s heal", "kept", "0 of 12 messages were worked on from every queue that got them, 12 lie in a queue", ""},
		{"exchange=fanout consumers=1 together=4", "0s heal", "whole", "0 messages were worked on from every queue that got them, 12 were not", ""},
		{"exchange=direct consumers=1", "0s heal", "kept", "6 of 12 messages were worked on, 6 lie in a queue", ""},
		{"exchange=fanout", "0s heal", "kept", "12 of 12 messages were worked on", "every queue"},
	} {
		c.try(t, &Exchanges)
	}
}

// TestKeptSaysWhatItLeavesOut: it holds though strays and bad messages are confirmed and gone.
func TestKeptSaysWhatItLeavesOut(t *testing.T) {
	for settings, want := range map[string]string{
		"strays 0":       "or lies in a queue.",
		"strays 4":       "or lies in a queue. Those that fit no binding do not count.",
		"bad 4":          "or lies in a queue. Those that are thrown away as bad ones do not count.",
		"strays 3 bad 4": "no binding do not count. Those that are thrown away as bad ones do not count.",
	} {
		c := checked(t, "kept", sim.Forever, nil, strings.Fields(settings)...)
		if c.State != lab.Held || !strings.HasSuffix(c.Check.Claim.En, want) {
			t.Errorf("%s: %v: %s, expected to hold: %s", settings, c.State, c.Check.Claim.En, want)
		}
	}
}

// TestRoutedSpeaksOfBindings: it holds though a full queue refuses messages and nobody hears of that.
func TestRoutedSpeaksOfBindings(t *testing.T) {
	settings := strings.Fields("length 3 overflow reject-publish confirms false work 2s")
	if c := checked(t, "kept", sim.Forever, nil, settings...); c.State != lab.Failed {
		t.Fatalf("kept: %v, expected messages to be lost", c.State)
	}
	const want = "If a message fits no binding, its producer hears of that."
	if c := checked(t, "routed", sim.Forever, nil, settings...); c.State != lab.Held || c.Check.Claim.En != want {
		t.Errorf("%v: %s, expected to hold: %s", c.State, c.Check.Claim.En, want)
	}
}

// The checks count what queues have got, not what consumers have finished or left in them.
func TestChineseVerdictsSayNoMoreThanIsCounted(t *testing.T) {
	for _, c := range []struct{ settings, script, check, want string }{
		{"exchange=default transactions=all together=4 bad=4", "0s heal", "whole", "没有哪份订单只有一部分进了队列：处理了 9 条消息"},
		{"exchange=default ttl=1s dead=true work=2s", "3s send consumer/1 consume dead%20letters", "kept", "7 条成了死信"},
	} {
		p := opened(t, &Exchanges, c.settings, c.script)
		playTo(p, sim.Forever)
		all := p.Checks()
		got := all[slices.IndexFunc(all, func(s lab.Standing) bool { return s.Check.Name == c.check })].Detail.Zh
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: %q, expected %q", c.settings, got, c.want)
		}
	}
}

func TestKeptClaimsNoConfirmBesideTransactions(t *testing.T) {
	const mixed = "producers=2 messages=4 confirms=false transactions=first"
	asked{mixed, "600ms cut producer/1; 1s crash producer/1", "kept", "gone", "confirmed and"}.try(t, &Exchanges)
	asked{mixed + " length=1 every=10ms", "0s heal", "kept", "had taken", "had confirmed"}.try(t, &Exchanges)
}
