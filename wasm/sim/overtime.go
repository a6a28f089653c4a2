package sim

import "slices"

// Overtime says how actions move a run's time limit. After an order that brings new work the run
// has its whole time again, and Each more. The zero value moves nothing.
type Overtime struct {
	// Orders are the first words of such orders: "message" for "send producer/0 message".
	Orders []string
	// Each is how long one node's order may keep others waiting.
	Each Time
	// Planned is until when the limit expects orders anyway. It moves only by how much later one comes.
	Planned Time
	// Grace is the least time that a run has left after any action, faults included.
	Grace Time
	// WholeScript has the run wait even for actions that come after its limit.
	WholeScript bool

	_ struct{}
}

// Limit is when the time is up for a run that would have until end without a script. It depends on
// the script alone, so it is the same live, in a replay, and after going back.
func (n *Network) Limit(end Time) Time {
	o, limit := &n.Overtime, end
	for i := 0; i < len(n.script) && (o.WholeScript || n.script[i].At <= limit); i++ {
		a := &n.script[i]
		limit = max(limit, min(a.At+o.Grace, Forever))
		if a.kind.Verb == "send" && len(a.args) > 0 && slices.Contains(o.Orders, a.args[0]) {
			limit = min(max(limit, a.At-o.Planned+end)+Time(a.nodes.Count)*o.Each, Forever)
		}
	}
	return limit
}

// TimeIsUp reports whether the present has reached Limit(end). Before end it does not read the script.
func (n *Network) TimeIsUp(end Time) bool { return n.now >= end && n.now >= n.Limit(end) }
