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
