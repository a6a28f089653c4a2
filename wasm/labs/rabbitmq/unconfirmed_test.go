package rabbitmq

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func TestUnconfirmedMessagesAreAwaited(t *testing.T) {
	// A packet outlasts its producer's connection.
	asked{"messages=3 every=500ms confirms=false ttl=10s jitter=1s loss=10%", "2.4s crash consumer/0; 4s restart consumer/0",
		"kept", "3 of 3 messages were worked on", "gone"}.try(t, &Exchanges)
	const few = "tick=20s messages=3 from=0s confirms=false "
	for _, c := range []asked{
		// They wait behind the declare of a producer that is cut off.
		{few + "queue=quorum handover=false delay=300ms", "7.7s cut producer/0", "kept", "3 of 3 messages were worked on", "gone"},
		// The packet between two brokers is lost, and sent again.
		{few + "queue=single messages=16 every=300ms heartbeat=10s jitter=1s loss=10% duplicate=10%", "3s cut consumer/1; 4.4s heal consumer/1",
			"kept", "16 of 16 messages were worked on", "gone"},
	} {
		c.try(t, &Mirrors)
	}
}

// What brokers forward when the time is up does not hide the messages that were lost before.
func TestLossCountsAtTheTimeLimit(t *testing.T) {
	asked{"queue=quorum partitions=pause-minority tick=20s producers=3 messages=3 every=500ms from=0s confirms=false heartbeat=10s diskfirst=false delay=2s",
		"4.9s slow broker/1 3s; 7.5s pause producer/1; 9.9s resume producer/1; 10.7s cut broker/2 broker", "kept", "are gone: #0 #2 #4", ""}.try(t, &Mirrors)
}

func TestDeliveriesOutlastTheirBroker(t *testing.T) {
	asked{"exchange=default prefetch=0 persistent=false messages=3 heartbeat=10s work=10ms", "600ms slow broker to consumer 3s; 1.5s crash broker/0",
		"kept", "3 of 3 messages were worked on", "gone"}.try(t, &Exchanges)
}

func TestPacketsThatComeTooLateAreNotAwaited(t *testing.T) {
	p := opened(t, &Exchanges, "messages=4 confirms=false", "600ms slow producer to broker 20s; 1.5s crash producer/0")
	if playTo(p, sim.Forever); p.Now() > 6*sim.Second {
		t.Errorf("the run ends at %v, long after the broker has hung up", p.Now())
	}
}

func TestReturnsAndPartsOfOrdersAreAwaited(t *testing.T) {
	const stray, order = "messages=4 work=10ms confirms=false mandatory=true strays=4 heartbeat=10s", "messages=4 work=10ms together=4"
	for _, c := range []asked{
		{stray, "1s cut broker to producer; 6s heal", "routed", "came back", ""},
		{stray, "1.5s slow broker to producer 3s; 2.2s crash broker", "routed", "came back", ""},
		{order, "1s slow producer to broker 3s; 1.7s crash producer", "whole", "4 messages were worked on", ""},
		{order, "450ms slow producer to broker 3s; 1.15s crash producer", "whole", "got only #0 #1", ""},
		{order + " every=10ms transactions=all strays=4", "450ms slow producer to broker 3s; 1.15s crash producer", "whole", "got only", ""},
		{order + " every=10ms exchange=default length=1 overflow=reject-publish", "450ms slow producer to broker 3s; 1.15s crash producer", "whole", "got only", ""},
	} {
		c.try(t, &Exchanges)
	}
}

func TestCopiesOfPacketsAreNotAwaited(t *testing.T) {
	p := opened(t, &Exchanges, "messages=4 ack=false heartbeat=0s", "600ms slow broker to consumer 5s; 1.5s cut consumer/0")
	if playTo(p, sim.Forever); p.Now() > 9*sim.Second {
		t.Errorf("the run ends at %v, long after the last delivery", p.Now())
	}
}

func TestDeliveryOnLossyLinkIsAwaited(t *testing.T) {
	p, _, err := lab.Open(lab.Run{Lab: &Exchanges, Seed: 7379,
		Settings: lab.Settings("messages", "1", "work", "10ms", "size", "20000", "heartbeat", "0s", "loss", "5%", "confirms", "false", "ack", "false"),
		Script:   []lab.Action{{At: 671 * sim.Millisecond, Do: "slow broker to consumer 5s"}, {At: 1301 * sim.Millisecond, Do: "crash broker"}}})
	if err != nil {
		t.Fatal(err)
	}
	playTo(p, sim.Forever)
	if fate := p.World.Trace(0).Fate; fate != fateNames[workedOn] {
		t.Errorf("the message is %s", fate.En)
	}
}

func TestMessagesBehindADeclareAreAwaited(t *testing.T) {
	asked{"messages=4 every=0s work=10ms size=700 heartbeat=10s confirms=false together=4 strays=2 transactions=all",
		"0s slow disk broker 1000x; 788ms crash producer", "whole", "got only", ""}.try(t, &Exchanges)
}
