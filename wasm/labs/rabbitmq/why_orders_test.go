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
	playTo(p, 4*sim.Second)
	past := p.Recall(p.Now())
	for !past.Advance(1 << 20) {
	}
	said := ""
	for _, clause := range past.Event(past.Last(nil, lab.Noted(sim.Nobody, noteTrouble))).Clauses() {
		said += " / " + clause.Text.En
	}
	if !strings.HasSuffix(said, "“send consumer/0 consume terrace”") {
		t.Errorf("%s\nexpected the order to consume", said)
	}
}
