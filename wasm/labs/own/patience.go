package own

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Where nodes only have to agree in the end, c/0 does not ask them in the middle of a fault.
// It goes by what has happened, never by what the script has yet to do: a visitor may add
// that later, and the run until then has to stay what it was.

// patience is how long c/0 waits for faults to end, or for a log to catch up.
const patience = 10 * sim.Second

// putsOff reports whether c/0 waits another second before it asks.
func (r *clients) putsOff(ctx *sim.Ctx) bool {
	w := r.w
	if !w.plan.converges {
		return false
	}
	// It begins to wait only for a fault within the last half of the calm. Once it waits, a whole calm has to pass without one.
	// Programs outside always get a whole one, as with Maelstrom, also after a slow start.
	quiet := w.plan.calm
	if r.waited == 0 && w.plan.programs == nil {
		quiet /= 2
	}
	r.gaveUp = r.waited >= patience && w.hinderedSince(w.net.Now())
	if r.gaveUp || !w.hinderedSince(w.net.Now()-quiet) && r.lastReady <= w.net.Now()-quiet {
		return false
	}
	if r.waited == 0 {
		ctx.Note(noteWaits, 0)
	}
	r.waited += sim.Second
	return true
}

// pollPause is how long c/0 waits before it polls a node again whose log is behind.
const pollPause = 100 * sim.Millisecond

// waitsFor reports whether c/0 repeats a poll at the end, since its node lacks the newest messages.
// A poll need not be recent, as that of a follower or from seq-kv; Maelstrom's clients go on for as long.
func (t *logs) waitsFor(o *op) bool {
	asked, _ := o.asked.(polling)
	got, legible := polled(o)
	switch {
	case o.number > 0 || asked.brings(got) || t.wrong.count+t.lost.count > 0 || t.waited[o.node] >= patience:
		return false
	case !legible: // one error among so many polls must not spare the node its verdict
		return o.fate != answered && t.waited[o.node] > 0
	}
	for i := range logKeys {
		if from, wanted := asked.Offsets[logKey(i)]; wanted && t.hasFrom(logKey(i), from) {
			return true
		}
	}
	return false
}

// mostRounds is how often c/0 polls all nodes for their logs without getting any further.
const mostRounds = 10

// asksAgain reports whether it begins anew, since no node has shown its logs, and a fault may be why.
func (r *clients) asksAgain() bool {
	if !r.w.plan.polled || slices.Contains(r.heard, true) || !r.w.disturbed(r.w.net.Now()) {
		return false
	}
	r.rounds++
	return r.rounds < mostRounds
}

// hinderedSince reports whether a node or service, or a link of theirs, had a fault at some time from then until now.
func (w *world) hinderedSince(then sim.Time) bool {
	now := w.net.Now()
	for node := w.nodeID(0); int(node) < w.net.Nodes(); node++ {
		faults := w.net.FaultsOf(node, then, now)
		for other := range sim.NodeID(w.net.Nodes()) {
			faults = append(append(faults, w.net.FaultsBetween(node, other, then, now)...), w.net.FaultsBetween(other, node, then, now)...)
		}
		if slices.ContainsFunc(faults, func(a sim.Action) bool { return ends[a.Verb()] != "" }) {
			return true
		}
	}
	return false
}

// hindrance is one such fault, of those from an instant until another; nil if there was none.
func (w *world) hindrance(past *lab.Past, from, until sim.Time) lab.Causes {
	verbs := []string{"cut", "lose", "slow"}
	for node := w.nodeID(0); int(node) < w.net.Nodes(); node++ {
		found := past.Stopped(node, from, until)
		for other := range sim.NodeID(w.net.Nodes()) {
			found = lab.Or(found, past.Rules(node, other, from, until, verbs...), past.Rules(other, node, from, until, verbs...))
		}
		if found != nil {
			return found
		}
	}
	return nil
}

// whyWaits is why c/0 does not ask yet, at an instant. It looks once a second.
func (w *world) whyWaits(past *lab.Past, at sim.Time) lab.Causes {
	return lab.At(0, "c/0 does not ask the nodes during a fault or just after it", "故障期间和故障刚结束时，c/0 不去问各个节点").
		Because(w.hindrance(past, at-w.plan.calm-sim.Second, at))
}

// sentBetween counts a message among nodes, until c/0 begins to wait: from then on, a node's timer
// would use up any budget. So it would while a slow start prolongs the run. The first second of
// a start counts, since the last requests are still being passed on.
func (w *world) sentBetween() {
	r, now := w.clients, w.net.Now()
	prolonged := r.awaitStart() && now > r.lastStart+sim.Second && (len(w.ops) < w.plan.ops || now > r.each[0].due+r.later)
	if r.waited == 0 && !prolonged && !r.awaitSecondRead() {
		w.between++
	}
}

// ends has, for the faults that c/0 waits for, what ends them.
var ends = map[string]string{"cut": "heal", "lose": "heal", "slow": "heal", "pause": "resume", "crash": "restart"}
