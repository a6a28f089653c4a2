package activemq

import (
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// whyFails is what "Why?" says of a check at the end of a run.
func whyFails(t *testing.T, check, settings string, script ...lab.Action) (said string) {
	t.Helper()
	p := play(t, &ActiveMQ, settings, script...)
	playTo(p, sim.Forever)
	past := p.Recall(sim.Forever)
	past.Advance(1 << 20)
	i := slices.IndexFunc(p.Checks(), func(s lab.Standing) bool { return s.Check.Name == check })
	for _, clause := range past.WhyCheck(i).Clauses() {
		said += clause.Text.En + "\n"
	}
	return said
}

func TestWhyMessagesAreNotWorkedOn(t *testing.T) {
	for _, c := range []struct{ settings, want string }{
		{"to topic refuse 4 durable false", "subscriber/0 cannot work on #3"},
		{"to topic refuse 4 durable false consumers 1", "what a subscriber refuses goes to ActiveMQ.DLQ only if its subscription is durable"},
		{"to topic refuse 4 ack auto", "subscriber/0 cannot work on #3"},
		{"size 100000 answers alone", "nobody takes the answers out of /queue/answers"},
	} {
		if said := whyFails(t, "worked-on", c.settings); !strings.Contains(said, c.want) {
			t.Errorf("%s: expected %q in\n%s", c.settings, c.want, said)
		}
	}
}

// The cause that is named is the setting with which the check would hold.
func TestWhyNamesTheSetting(t *testing.T) {
	const receipts = "“Receipts” is switched off"
	restart := []lab.Action{{At: 2900 * sim.Millisecond, Do: "crash broker/0"}, {At: 3900 * sim.Millisecond, Do: "restart broker/0"}}
	subscribing := []lab.Action{{At: 180 * sim.Millisecond, Do: "crash subscriber/0"}, {At: 3 * sim.Second, Do: "restart subscriber/0"}}
	for _, c := range []struct {
		check, settings string
		script          []lab.Action
		want            string
	}{
		{"worked-on", "receipts false", restart, receipts},
		{"worked-on", "receipts false to topic", restart, receipts},
		{"answered", "receipts false answers alone", restart, receipts},
		{"answered", "ack auto answers transaction", restart, "“Acknowledgement” is set to “auto”"},
		{"worked-on", "to topic durable false", subscribing, "“Durable subscription” is switched off"},
		{"worked-on", "to topic reorder 70%", []lab.Action{{Do: "heal"}}, "is set to “70%”"},
	} {
		if said := whyFails(t, c.check, c.settings, c.script...); !strings.Contains(said, c.want) {
			t.Errorf("%s: expected %q in\n%s", c.settings, c.want, said)
		}
	}
}

// The broker stays full for what happens in the stretch that is too long, and for what nobody takes.
func TestWhyThereIsNoRoom(t *testing.T) {
	const tight = "memory 8 size 1000 every 50ms"
	for _, c := range []struct {
		settings, do, want string
	}{
		{tight, "crash consumer", "consumer/0 crashes"},
		{tight, "pause broker/0", "broker/0 is paused"},
		{"size 100000 answers alone", "", "nobody takes the answers out of /queue/answers"},
		{"size 100000 refuse 2 messages 30", "", "nobody takes the dead letters out of ActiveMQ.DLQ"},
	} {
		var script []lab.Action
		if c.do != "" {
			script = []lab.Action{{At: 2 * sim.Second, Do: c.do}}
		}
		said := whyFails(t, "room", c.settings, script...)
		if !strings.Contains(said, c.want) {
			t.Errorf("%s, %s: expected %q in\n%s", c.settings, c.do, c.want, said)
		}
	}
}

// The ACK of #4 sweeps #0 away. That of #2 follows before it has arrived, and changes nothing.
func TestWhyNamesTheACKThatSweeps(t *testing.T) {
	said := whyFails(t, "worked-on", "ack client workers 5 prefetch 5 consumers 1 every 0s work 1s",
		lab.Action{At: 1400 * sim.Millisecond, Do: "crash consumer/0"}, lab.Action{At: 2500 * sim.Millisecond, Do: "restart consumer/0"})
	if want := "consumer/0 acknowledges #4,"; !strings.Contains(said, want) {
		t.Errorf("expected %q in\n%s", want, said)
	}
}

// At that instant #4, which was begun last, and #2 are done.
func TestWhyAConsumerIsBusyNamesWorkThatIsLeft(t *testing.T) {
	const at, consumer = 1330 * sim.Millisecond, 2
	p := play(t, &ActiveMQ, "ack client workers 5 prefetch 5 consumers 1 every 0s work 1s")
	playTo(p, at)
	past := p.Recall(at)
	past.Advance(1 << 20)
	if got, want := past.WhyNode(consumer)[0].Text.En, "consumer/0 begins to work on #3"; got != want {
		t.Errorf("%q, expected %q", got, want)
	}
}

// A subscription ends once: what befalls its subscriber later has not cost the message.
func TestWhyASubscriptionEnds(t *testing.T) {
	const want = "the script says “send subscriber/0 leave”"
	for _, later := range []string{"crash subscriber/0", "crash broker/0", "cut subscriber/0"} {
		said := whyFails(t, "worked-on", "to topic durable false",
			lab.Action{At: 800 * sim.Millisecond, Do: "send subscriber/0 leave"}, lab.Action{At: 3 * sim.Second, Do: later})
		if !strings.Contains(said, want) {
			t.Errorf("%s: expected %q in\n%s", later, want, said)
		}
	}
}

// A crash that was over before a connection opened has done nothing to it.
func TestWhyAnAcknowledgementIsNotSent(t *testing.T) {
	const want = "the script says “send consumer/0 leave”"
	said := whyFails(t, "answered", "answers alone", lab.Action{At: 100 * sim.Millisecond, Do: "crash consumer/0"},
		lab.Action{At: 500 * sim.Millisecond, Do: "restart consumer/0"}, lab.Action{At: 1350 * sim.Millisecond, Do: "send consumer/0 leave"})
	if !strings.Contains(said, want) || strings.Contains(said, "crashes") {
		t.Errorf("expected %q and no crash in\n%s", want, said)
	}
}

// A bad message alone fails no check: something has kept it from ActiveMQ.DLQ.
func TestWhyABadMessageIsNoDeadLetter(t *testing.T) {
	restart := []lab.Action{{At: 2 * sim.Second, Do: "crash broker/0"}, {At: 3 * sim.Second, Do: "restart broker/0"}}
	for _, c := range []struct {
		settings string
		script   []lab.Action
		want     string
	}{
		{"refuse 3 work 1500ms persistent false", restart, "“Persistent” is switched off"},
		{"refuse 3 work 1500ms store false", restart, "“Store” is switched off"},
		{"refuse 4 messages 8 answers transaction memory 4", []lab.Action{{Do: "heal"}}, "“Space limit in KB” is set to “4”"},
	} {
		if said := whyFails(t, "worked-on", c.settings, c.script...); !strings.Contains(said, c.want) {
			t.Errorf("%s: expected %q in\n%s", c.settings, c.want, said)
		}
	}
}

// Answers that nobody takes fill the store however fast the consumers are.
func TestWhyThereIsNoRoomThoughConsumersKeepUp(t *testing.T) {
	said := whyFails(t, "room", "memory 8 size 1000 answers alone work 0s", lab.Action{Do: "heal"})
	if !strings.Contains(said, "“Answers”") || strings.Contains(said, "“Work”") {
		t.Errorf("expected the answers, and not the work, in\n%s", said)
	}
}

// ActiveMQ syncs at every COMMIT, also at one that asks for no receipt.
func TestCommittedAnswersOutlastTheBroker(t *testing.T) {
	if said := whyFails(t, "answered", "receipts false answers transaction",
		lab.Action{At: 2900 * sim.Millisecond, Do: "crash broker/0"}, lab.Action{At: 3900 * sim.Millisecond, Do: "restart broker/0"}); said != "" {
		t.Errorf("expected that the check holds, not\n%s", said)
	}
}

// A message that waits for room is only late. It is lost when its producer's connection ends meanwhile.
func TestWhyAMessageThatWaitedIsLost(t *testing.T) {
	for _, c := range []struct{ do, undo, want string }{
		{"crash producer/0", "restart producer/0", "producer/0 crashes"},
		{"cut producer/0", "heal", "the connection of producer/0 to broker/0 ends"},
	} {
		said := whyFails(t, "worked-on", "memory 8 size 1000 every 50ms work 2s receipts false",
			lab.Action{At: 1500 * sim.Millisecond, Do: c.do}, lab.Action{At: 4500 * sim.Millisecond, Do: c.undo})
		if !strings.Contains(said, "has no room for") || !strings.Contains(said, c.want) {
			t.Errorf("%s: expected the full broker and %q in\n%s", c.do, c.want, said)
		}
	}
}

// The store may be full only when the cut is over, and the subscribers have yet to connect again.
func TestWhyThereIsNoRoomAfterACut(t *testing.T) {
	said := whyFails(t, "room", "to topic memory 8 size 1000 messages 30 every 500ms work 300ms",
		lab.Action{At: 1350 * sim.Millisecond, Do: "cut subscriber"}, lab.Action{At: 3350 * sim.Millisecond, Do: "heal"})
	if !strings.Contains(said, "is cut") {
		t.Errorf("expected the cut in\n%s", said)
	}
}

// A fault does not stand in for a pace that the consumers could not keep up with anyhow.
func TestWhyThereIsNoRoomDuringAFault(t *testing.T) {
	for settings, tooFast := range map[string]bool{"every 50ms work 2s": true, "every 300ms work 500ms": false} {
		said := whyFails(t, "room", "memory 8 size 1000 messages 30 "+settings, lab.Action{At: 600 * sim.Millisecond, Do: "pause consumer"})
		if !strings.Contains(said, "is paused") || strings.Contains(said, "“Work”") != tooFast {
			t.Errorf("%s: expected the pause, and the work: %t, in\n%s", settings, tooFast, said)
		}
	}
}

// What has piled up at one consumer while the other was away outlasts that one's return.
func TestWhyAConsumerHasNotGotItsShare(t *testing.T) {
	for _, c := range []struct{ do, undo, want string }{
		{"cut consumer/0", "heal", "is cut"},
		{"pause consumer/0", "resume consumer/0", "consumer/0 is paused"},
		{"crash consumer/0", "restart consumer/0", "consumer/0 crashes"},
	} {
		said := whyFails(t, "shared", "prefetch 1000", lab.Action{At: 600 * sim.Millisecond, Do: c.do}, lab.Action{At: 3100 * sim.Millisecond, Do: c.undo})
		if !strings.Contains(said, "“Prefetch”") || !strings.Contains(said, c.want) {
			t.Errorf("%s: expected the prefetch and %q in\n%s", c.do, c.want, said)
		}
	}
}

// whyIs is what "Why?" says of a node of queue/patterns at an instant.
func whyIs(t *testing.T, name string, at sim.Time, script ...lab.Action) (said string) {
	t.Helper()
	p := play(t, &Patterns, "", script...)
	playTo(p, at)
	past := p.Recall(at)
	past.Advance(1 << 20)
	node, _ := p.World.Net.Named(name)
	for _, clause := range past.WhyNode(node).Clauses() {
		said += clause.Text.En + "\n"
	}
	return said
}

// The broker has a message for its queue: what a subscriber has missed is no cause of that.
func TestWhyTheBrokerStillHasAMessage(t *testing.T) {
	for _, at := range []sim.Time{4100 * sim.Millisecond, 4800 * sim.Millisecond} { // an ACK is under way
		if said := whyIs(t, "broker/0", at, Patterns.Presets[0].Script...); strings.Contains(said, "subscriber") {
			t.Errorf("at %v: expected no subscriber in\n%s", at, said)
		}
	}
	if said := whyIs(t, "broker/0", 1200*sim.Millisecond); !strings.Contains(said, "consumer/1 is still at work on #1") {
		t.Errorf("expected the consumer's work in\n%s", said)
	}
}

func TestWhyAConsumerIsLeaving(t *testing.T) {
	said := whyIs(t, "consumer/1", 2050*sim.Millisecond, lab.Action{At: 2 * sim.Second, Do: "cut consumer/1"}, lab.Action{At: 2 * sim.Second, Do: "send consumer leave"})
	if !strings.Contains(said, "DISCONNECT") || !strings.Contains(said, "send consumer leave") || !strings.Contains(said, "is cut") {
		t.Errorf("expected the DISCONNECT, the order and the cut in\n%s", said)
	}
}

// Neither a harmless fault nor a second order, which does nothing, takes the place of the order to leave.
func TestWhyNamesTheOrderToLeave(t *testing.T) {
	for _, node := range []string{"subscriber/0", "consumer/0"} {
		p := play(t, &Patterns, "", lab.Action{At: sim.Second, Do: "slow " + node + " 50ms"},
			lab.Action{At: 2 * sim.Second, Do: "send " + node + " leave"}, lab.Action{At: 2010 * sim.Millisecond, Do: "send " + node + " leave"})
		playTo(p, 20*sim.Second)
		past := p.Recall(p.Now())
		past.Advance(1 << 20)
		said := ""
		for i := range p.Checks() {
			for _, clause := range past.WhyCheck(i).Clauses() {
				said += clause.At.String() + " " + clause.Text.En + "\n"
			}
		}
		if !strings.Contains(said, "\n2s the script says") || strings.Contains(said, "slowed") {
			t.Errorf("%s: expected the first order, and no slow link, in\n%s", node, said)
		}
	}
}

// consumer/1 leaves amid #1 and finishes it; consumer/0 gets it and crashes; consumer/1 works on it again.
func TestWhyTwiceNamesWhatLostTheFirstAcknowledgement(t *testing.T) {
	const oneTaker = 0
	p := play(t, &Patterns, "", lab.Action{At: 1330 * sim.Millisecond, Do: "send consumer/1 leave"}, lab.Action{At: 2 * sim.Second, Do: "crash consumer/0"})
	playTo(p, 20*sim.Second)
	past := p.Recall(p.Now())
	past.Advance(1 << 20)
	said := ""
	for _, clause := range past.WhyCheck(oneTaker).Clauses() {
		said += clause.Text.En + "\n"
	}
	if !strings.Contains(said, "send consumer/1 leave") || !strings.Contains(said, "consumer/0 crashes") {
		t.Errorf("expected the order and the crash in\n%s", said)
	}
}

// With ack=auto a consumer sends no ACK, so none can be missing.
func TestWhyAMessageComesAgainThatNeededNoAck(t *testing.T) {
	const want = "broker/0 counts #5 as consumed when it sends it, but only in its memory"
	p := play(t, &ActiveMQ, "ack auto", lab.Action{At: 2 * sim.Second, Do: "crash broker/0"}, lab.Action{At: 3 * sim.Second, Do: "restart broker/0"})
	playTo(p, sim.Forever)
	past := p.Recall(sim.Forever)
	past.Advance(1 << 20)
	if said := past.WhyMessage(5).Clauses(); !slices.ContainsFunc(said, func(c lab.Clause) bool { return c.Text.En == want }) {
		t.Errorf("expected %q in %v", want, said)
	}
}
