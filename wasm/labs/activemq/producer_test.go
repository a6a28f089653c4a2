package activemq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestOrderedMessagesWaitForTheConnection(t *testing.T) {
	for at, faults := range map[sim.Time][]lab.Action{
		0:              nil,
		3 * sim.Second: {{At: 2 * sim.Second, Do: "crash producer/0"}, {At: 3 * sim.Second, Do: "restart producer/0"}},
		9 * sim.Second: {{At: 2 * sim.Second, Do: "crash broker/0"}, {At: 9 * sim.Second, Do: "restart broker/0"}},
	} {
		more := lab.Action{At: at, Do: "send producer/0 message"}
		p := play(t, &ActiveMQ, "messages 1", append(faults, more, more)...)
		playTo(p, sim.Forever)
		if got := p.Checks()[0].Detail.En; got != "all 3 messages were worked on" {
			t.Errorf("two are ordered at %v: %s", at, got)
		}
	}
}

func TestAMessageOrderedAtTheStartReachesTheSubscribers(t *testing.T) {
	p := play(t, &Patterns, "", lab.Action{Do: "send producer/0 message"})
	playTo(p, sim.Forever)
	if c := p.Checks()[1]; c.State != lab.Held {
		t.Error(c.Detail.En)
	}
}

func TestWhyNamesAnOrderThatWaited(t *testing.T) {
	p := play(t, &ActiveMQ, "", lab.Action{Do: "send producer/0 message"})
	playTo(p, sim.Second)
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	var sent *sim.Event
	for _, want := range []string{"the script says “send producer/0 message”", "its program sends one message after the other"} {
		sent = past.First(sent, lab.Noted(sim.Nobody, noteSent))
		if got := past.WhyEvent(sent)[0].Text.En; got != want {
			t.Errorf("#%d: %s, expected %s", sent.Value, got, want)
		}
	}
}

func TestAnOrderedMessageIsNoMistake(t *testing.T) {
	more := lab.Action{At: 5 * sim.Second, Do: "send producer/0 message"}
	p := play(t, &ActiveMQ, "messages 2 mistakes 2", more, more)
	playTo(p, sim.Forever)
	if got := p.Checks()[0].Detail.En; got != "3 of 4 messages were worked on, the broker refused 1" {
		t.Error(got)
	}
}
