package gossip

import (
	"slices"

	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The time that stores get to agree: usually, and at most where packets are lost or slow.
const (
	usualPeriods = 60
	mostPeriods  = 10 * usualPeriods
)

// periodsToAgree is how long gossip/exchange and gossip/anti-entropy wait for stores that differ.
func periodsToAgree(v lab.Values) sim.Time { return max(periodsForLoss(v), periodsForDelay(v)) }

// packetsInTurn is how many packets of an exchange follow one another until a value has come.
// For a push by checksum it is one too many, on which released digests depend.
func packetsInTurn(v lab.Values) int {
	method, flow := compareOf(v), flowOf(v)
	packets := [...]int{gossip.ByFull: 1, gossip.ByDigest: 2, gossip.ByChecksum: 3, gossip.ByMerkle: 5}[method]
	if method == gossip.ByFull && flow == gossip.Take || method != gossip.ByFull && flow == gossip.Give || pullsByChecksum(v) {
		packets++ // the values have to be asked for
	}
	return packets
}

// pullsByChecksum reports whether an exchange is checksum, digest, want and entries.
func pullsByChecksum(v lab.Values) bool {
	return compareOf(v) == gossip.ByChecksum && flowOf(v) == gossip.Take
}

// periodsForLoss leaves time for enough exchanges of which all packets arrive: only those bring a value.
func periodsForLoss(v lab.Values) sim.Time {
	const enough = 25
	arrives, periods := sim.Time(sim.Certain-lab.Physics(v).Loss), enough*sim.Time(sim.Certain)
	if arrives == 0 {
		return usualPeriods
	}
	for range packetsInTurn(v) {
		periods = min(periods*sim.Time(sim.Certain)/arrives, mostPeriods*sim.Time(sim.Certain))
	}
	return max(periods/sim.Time(sim.Certain), usualPeriods)
}

// periodsForDelay leaves a value time to be passed on by several exchanges, one after the other.
func periodsForDelay(v lab.Values) sim.Time {
	const hops = 8
	l := lab.Physics(v)
	return min(hops*sim.Time(packetsInTurn(v))*(l.Delay+l.Jitter)/v.Time("period"), mostPeriods)
}

// willWrite reports whether a running node has a planned write left, as after a pause.
func (r *replicas) willWrite(net *sim.Network) bool {
	for member, writes := range r.planned {
		if writes > 0 && !net.Paused(sim.NodeID(member)) {
			return true
		}
	}
	return false
}

// waitsLonger corrects the runs that ended too early: while lost or slow packets only delayed
// the agreement, or before the writes that a pause had delayed.
var waitsLonger = []lab.Correction{
	{Version: 2, Touches: func(v lab.Values, _ []lab.Action) bool { return periodsForLoss(v) > usualPeriods }},
	{Version: 3, Touches: func(v lab.Values, _ []lab.Action) bool { return periodsForDelay(v) > periodsForLoss(v) }},
	{Version: 4, Touches: lab.Mentions("resume")},
}

// waitsForChecksums is version 5 of gossip/anti-entropy. Version 4 left a pull by checksum time for three packets.
var waitsForChecksums = lab.Correction{Version: 5, Touches: func(v lab.Values, _ []lab.Action) bool {
	return pullsByChecksum(v) && periodsToAgree(v) > usualPeriods
}}

// writeOrders give the nodes something new to agree on.
var writeOrders = []string{"write", "delete"}

// writesAfter is the correction by which such an order moves the time limit, if it comes after so many periods.
func writesAfter(version int, periods sim.Time) lab.Correction {
	return lab.Correction{Version: version, Touches: func(v lab.Values, script []lab.Action) bool {
		return slices.ContainsFunc(script, func(a lab.Action) bool {
			return a.At > periods*v.Time("period") && lab.Orders(writeOrders...)(v, []lab.Action{a})
		})
	}}
}
