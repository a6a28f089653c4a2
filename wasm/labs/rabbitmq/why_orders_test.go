package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestWhyNamesTheOrderThatDidIt(t *testing.T) {
	const unbind = "2s send producer/0 unbind orders bar drink.*; "
	for _, c := range []asked{
		{"", unbind + "2.2s send producer/0 delete-queue terrace", "routed", "unbind orders bar", "terrace"},
		{"", unbind + "2.2s send producer/0 unbind orders kitchen drink.#", "routed", "unbind orders bar", "kitchen"},
		{"", unbind + "2.2s send producer/0 delete-exchange news", "routed", "unbind orders bar", "news"},
		{"", unbind + "2.8s send producer/0 unbind orders kitchen *.hot", "routed", "unbind orders bar", ""},
		{"consumers=1 ttl=2s", "1s send consumer/0 consume bar", "kept", "“Consumers” is set to “1”", "consume bar"},
		{"consumers=1 ttl=2s", "9s send consumer/0 consume kitchen; 10s send consumer/0 consume bar", "kept", "“Consumers” is set to “1”", ""},
		{"ttl=2s", "1s send consumer/1 consume bar; 1.5s send consumer/0 consume bar", "kept", "consumer/1 consume bar", "consumer/0"},
	} {
		c.try(t, &Exchanges)
	}
	asked{"brokers=2", "3s send broker/0 stop; 4s send broker/1 stop; 5s send broker stop", "serves", "“send broker/1 stop”", "“send broker stop”"}.try(t, &Mirrors)
}

func TestWhyAChannelIsClosedAfterOtherOrders(t *testing.T) {
	p := opened(t, &Exchanges, "", "1s send consumer/0 consume terrace; 2s send producer/0 message; 2.5s send producer/0 delete-queue terrace")
	past := recalled(p, 4*sim.Second)
	said := inLine(past.Event(past.Last(nil, lab.Noted(sim.Nobody, noteTrouble))))
	if !strings.HasSuffix(said, "“send consumer/0 consume terrace”") {
		t.Errorf("%s\nexpected the order to consume", said)
	}
}

// What counts is the queue that a consumer had then, not the one that it has now.
func TestWhyAfterAConsumerHasChangedQueues(t *testing.T) {
	const turns, crashes = " send consumer/0 consume kitchen", "2.4s crash consumer/0; 4s restart consumer/0"
	for _, c := range []asked{
		{"ttl=1s consumers=1", "2s" + turns, "kept", "the queue kitchen has no consumer / “Consumers” is set to “1”", ""},
		{"ttl=1s", "1s" + turns + "; " + crashes, "kept", "the queue bar has no consumer / the script says “send consumer/0 consume kitchen”", ""},
		{"ttl=1s", crashes + "; 5s" + turns, "kept", "consumer/0 gets #3, and does not finish it / consumer/0 crashes", "heartbeat"},
		// It is done with the bar's copy, and at work on the kitchen's.
		{"ttl=1s", "1.5s" + turns + "; " + crashes, "kept", "consumer/0 gets #2, and does not finish it / consumer/0 crashes", "is done with"},
		{"length=1", crashes + "; 6s" + turns, "kept", "consumers of its queue are held up / consumer/0 crashes", ""},
		{"ttl=1s", "2s pause consumer/0; 5s resume consumer/0; 5.5s" + turns, "kept", "consumer/0 is paused", "consume kitchen"},
		// The consumer that stays at the bar cannot do the work of two.
		{"ttl=1s consumers=4 work=1s", "1s" + turns, "kept", "the queue bar has fewer consumers than at first / the script says “send consumer/0 consume kitchen”", ""},
	} {
		c.try(t, &Exchanges)
	}
}

func TestWhyNamesTheShutdownThatMadeAQueueDropMessages(t *testing.T) {
	const early, late = "2s send broker/0 stop; 6s send broker/0 start", "5.3s send broker/0 stop; 9s send broker/0 start"
	const order = " / broker/0 is to stop, and hands over what it can / the script says “send broker/0 stop”"
	for _, c := range []asked{
		{"ttl=3s", early, "kept", "and then come all at once" + order, ""},
		{"length=3", early, "kept", "and then come all at once" + order, ""},
		{"ttl=2s", late, "kept", "consumers of its queue are held up" + order, ""},
		// These are dropped before it.
		{"length=3 every=20ms", late, "kept", "the queue is full", "stop"},
	} {
		c.try(t, &Exchanges)
	}
}
