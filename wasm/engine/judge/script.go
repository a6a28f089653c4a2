package judge

import (
	"fmt"
	"slices"

	"grapevine/wasm/sim"
)

// Clients wait while a program starts anew. The script waits with them, or its faults would meet no
// request. The clock cannot wait: the other programs have timers running, and need their messages.

// advance plays up to an instant, or up to an action behind which the script may have to wait.
func (r *run) advance(until sim.Time) sim.Halt {
	script, now := r.lab.World.Net.Script(), r.lab.Now()
	i := slices.IndexFunc(script, func(a sim.Action) bool {
		return a.At > now && a.At <= until && (a.Verb() == "restart" || r.outside.Starting() >= 0)
	})
	if i >= 0 {
		until = script[i].At
		if halt := r.lab.Advance(until-1, stepsAtOnce); halt != sim.Reached {
			return halt
		}
		if r.outside.Asking() {
			r.holdScript(i)
		}
	}
	return r.lab.Advance(until, stepsAtOnce)
}

// holdScript takes out what follows action i, which is due in the next microsecond.
// Those of the same instant stay with it, up to a pause: that would stop the start.
func (r *run) holdScript(i int) {
	net := r.lab.World.Net
	script := slices.Clone(net.Script())
	r.heldAt = script[i].At
	first, end := slices.IndexFunc(script, func(a sim.Action) bool { return a.At == r.heldAt }), i+1
	for end < len(script) && script[end].At == r.heldAt && script[end].Verb() != "pause" {
		end++
	}
	_, _ = net.Act(script[first].Text) // it forgets the rest. No error: all these were in the script
	for _, a := range script[first+1 : end] {
		_ = net.Schedule(a)
	}
	r.held = script[end:]
}

// releaseScript puts those actions back, later by the time for which they were held.
func (r *run) releaseScript() {
	now := r.lab.Now()
	for _, a := range r.held {
		a.At = max(a.At+now-r.heldAt, now+1)
		_ = r.lab.World.Net.Schedule(a) // it is in the future
	}
	r.held = nil
}

// warnOfHaste tells of the first time that the script goes on before the clients do.
func (r *run) warnOfHaste() {
	if late := r.outside.Starting(); late >= 0 && len(r.held) > 0 && !r.hasty {
		r.hasty = true
		fmt.Fprintf(r.errs, "judge: clients still wait for %s to start, so a fault may pass without a request; leave more time after a restart\n", r.outside.Name(late))
	}
}

// staysPaused reports whether a node is paused, and the script has no action left that could end that.
func (r *run) staysPaused(node int) bool {
	net := r.lab.World.Net
	return net.Paused(r.outside.Node(node)) &&
		!slices.ContainsFunc(slices.Concat(net.Script()[r.acted:], r.held), func(a sim.Action) bool { return a.Verb() == "resume" })
}
