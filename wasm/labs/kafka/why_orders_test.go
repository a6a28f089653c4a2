package kafka

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// consumer/2, which is not durable, is the last of those whom the orders are for.
func TestWhyKnowsAnOrderToSeveralNodes(t *testing.T) {
	past := midst(t, &PubSub, PubSub.Presets[0].ID, 300_000,
		lab.Action{At: 3 * sim.Second, Do: "send consumer close"}, lab.Action{At: 5 * sim.Second, Do: "send consumer join"})
	read, _ := checkNamed(past, "all-read")
	wantCause(t, past.WhyCheck(read), "the script says “send consumer close”", "has learnt where the log ends")
}

// consumer/2, which is not durable, misses records. Orders that are over, or changed nothing, are no cause.
func TestWhyASubscriberMissesARecordNamesOnlyWhatKeptItAway(t *testing.T) {
	at := func(ms sim.Time, do string) lab.Action { return lab.Action{At: ms * sim.Millisecond, Do: do} }
	leaves, joins := at(3000, "send consumer/2 close"), at(4000, "send consumer/2 join")
	crashes, restarts := at(6000, "crash consumer/2"), at(8000, "restart consumer/2")
	for _, c := range []struct {
		script    []lab.Action
		record    int
		want, not string
	}{
		{[]lab.Action{leaves, joins, crashes, restarts}, 8, "send consumer/2 close", "crashes"},
		{[]lab.Action{leaves, joins, crashes, restarts}, 17, "consumer/2 crashes", "close"},
		{[]lab.Action{crashes, at(7000, "send consumer close"), restarts}, 17, "consumer/2 crashes", "close"},
		{[]lab.Action{leaves, at(6000, "send consumer/2 join"), at(6100, "send consumer/2 join")}, 15, "has learnt where the log ends", "is not there"},
	} {
		wantCause(t, midst(t, &PubSub, PubSub.Presets[0].ID, 300_000, c.script...).WhyMessage(c.record), c.want, c.not)
	}
}
