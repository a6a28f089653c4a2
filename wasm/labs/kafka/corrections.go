package kafka

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Corrected reports whether a run with one broker may differ from what it was up to Grapevine 1.7:
// its clients wait longer (far.go), or a consumer leaves whom a fault may have cost its group.
func Corrected(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	leaves := slices.ContainsFunc(script, func(a lab.Action) bool { return strings.HasSuffix(a.Do, " leave") })
	faults := slices.ContainsFunc(script, func(a lab.Action) bool { return !strings.HasPrefix(a.Do, "send ") })
	return beyond(link, nearClients) > 0 || leaves && (faults || v.Ratio("loss") > 0)
}

// correctedCluster is the same where brokers may wait longer for one another.
func correctedCluster(v lab.Values, script []lab.Action) bool {
	return Corrected(v, script) || v.Int("brokers") > 1 && beyond(lab.Physics(v), nearBrokers) > 0
}

// LongWork reports whether a run whose consumers work so long on a record may differ from what it
// was: neither its end nor a rebalance waited for that work.
func LongWork(each sim.Time) bool { return each > quickWork }

// longOrUncommitted is the same for labs whose consumers may never commit: such a run ended
// before they read again.
func longOrUncommitted(v lab.Values, _ []lab.Action) bool {
	return LongWork(v.Time("work")) || commitOf(v) == commitNever
}
