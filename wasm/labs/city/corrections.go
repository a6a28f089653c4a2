package city

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// misended reports whether version 1 may have ended a run at another time: before a visitor's order
// or a late call was taken, or only at its limit, for the order of a customer that had crashed.
func misended(v lab.Values, script []lab.Action) bool {
	has := func(words string) bool { return lab.Mentions(words)(v, script) }
	late := lab.EndedEarly(v, nil) || has("heal") || has("lose") || has("slow")
	return has(" "+orderMore) || has("crash customer") || v.Choice("answer") == "early" && late
}

// stranded reports whether a node may have lost the queue, or have known of no shop, in a way
// from which it did not find back in version 1. A single crash cannot do that, unless it is the queue's.
func stranded(v lab.Values, script []lab.Action) bool {
	gone := 0
	for _, a := range script {
		verb, places, _ := strings.Cut(a.Do, " ")
		switch {
		case verb == "pause", verb == "cut", verb == "lose", verb == "slow":
			return true
		case verb == "crash" && (places == names[roleShop] || strings.HasPrefix(places, names[roleQueue]) || strings.Contains(places, "-")):
			return true
		case verb == "crash", strings.HasSuffix(places, orderLeave):
			gone++
		}
	}
	return gone > 1 || v.Int("customers") != 2 || v.Int("shops") != 3 || lab.Physics(v).Jitter > 0 || lab.EndedEarly(v, nil)
}

// opensSoon reports whether a shop may be told to open while it still says goodbye: version 1 ignored that.
func opensSoon(v lab.Values, script []lab.Action) bool {
	return slices.ContainsFunc(script, func(join lab.Action) bool {
		return strings.HasSuffix(join.Do, orderJoin) && slices.ContainsFunc(script, func(leave lab.Action) bool {
			return strings.HasSuffix(leave.Do, orderLeave) && leave.At <= join.At && join.At < leave.At+8*v.Time("period")
		})
	})
}

// waitsUnseen reports whether a customer may crash after too long a wait, during which nothing
// happened: version 4 did not count that. While any node runs, its gossip leaves no such silence.
func waitsUnseen(v lab.Values, script []lab.Action) bool {
	return slices.ContainsFunc(script, func(a lab.Action) bool {
		return strings.HasPrefix(a.Do, "crash "+names[roleCustomer]) && a.At > begins+orders.MaxWait
	}) && (lab.Mentions("pause")(v, script) || v.Time("period") > sim.Second)
}

// mayPackLonger reports whether version 6 may have ended a run while the warehouse still packed.
func mayPackLonger(v lab.Values, _ []lab.Action) bool {
	p := planOf(v)
	return p.allPacked() > p.usualEnd()
}
