package gossip

import (
	"grapevine/protocols/gossip"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// usualPeriods is the time that stores get to agree, unless many packets are lost.
const usualPeriods = 60

// periodsToAgree is how long gossip/exchange and gossip/anti-entropy wait for stores that differ. An exchange
// brings a value only if all its packets arrive: there is time for enough of those, up to ten times the usual.
func periodsToAgree(v lab.Values) sim.Time {
	const enough = 25
	method, flow := compareOf(v), flowOf(v)
	packets := [...]int{gossip.ByFull: 1, gossip.ByDigest: 2, gossip.ByChecksum: 3, gossip.ByMerkle: 5}[method]
	if method == gossip.ByFull && flow == gossip.Take || method != gossip.ByFull && flow == gossip.Give {
		packets++ // the values have to be asked for
	}
	arrives, periods := sim.Time(sim.Certain-lab.Physics(v).Loss), enough*sim.Time(sim.Certain)
	if arrives == 0 {
		return usualPeriods
	}
	for range packets {
		periods = min(periods*sim.Time(sim.Certain)/arrives, 10*usualPeriods*sim.Time(sim.Certain))
	}
	return max(periods/sim.Time(sim.Certain), usualPeriods)
}

// waitsLonger corrects the runs that ended after the usual time, while loss only delayed the agreement.
var waitsLonger = lab.Correction{Version: 2, Touches: func(v lab.Values, _ []lab.Action) bool { return periodsToAgree(v) > usualPeriods }}
