package judge

import (
	"cmp"
	"fmt"
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Clients wait while a program starts anew. The script waits with them, or its faults would meet no
// request. The clock cannot wait: the other programs have timers running, and need their messages.
//
// So a fault lasts longer than it was written. Where that could fail a right program, faults are
// lifted as the script says, and put back before clients and script go on.

// hold is the script's wait for a program.
type hold struct {
	since sim.Time
	rest  []sim.Action // what the script has yet to do

	lifting bool     // faults end meanwhile
	passed  int      // how many of the rest have been looked at for that
	putBack []string // the actions that bring back the faults as they were before
}

// promptAnswer is how long a request may be open before it counts as held up.
const promptAnswer = 250 * sim.Millisecond

// advance plays up to an instant, or up to a restart, behind which the script may have to wait.
func (r *run) advance(until sim.Time) sim.Halt {
	script, now := r.lab.World.Net.Script(), r.lab.Now()
	i := slices.IndexFunc(script, func(a sim.Action) bool { return a.At > now && a.At <= until && a.Verb() == "restart" })
	if i >= 0 && r.hold == nil {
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
	at := script[i].At
	first, end := slices.IndexFunc(script, func(a sim.Action) bool { return a.At == at }), i+1
	for end < len(script) && script[end].At == at && script[end].Verb() != "pause" {
		end++
	}
	if end == len(script) {
		return
	}
	_, _ = net.Act(script[first].Text) // it forgets the rest. No error: it was in the script
	for _, a := range script[first+1 : end] {
		r.do(a.Text)
	}
	r.hold = &hold{since: at, rest: script[end:]}
	r.outside.HoldClients()
}

// do has an action happen in the next microsecond.
func (r *run) do(text string) {
	_, err := r.lab.World.Net.Insert(text)
	r.problem = cmp.Or(r.problem, err)
}

// tendHold ends the script's wait, or lifts faults in it. A program that is overdue may need that to start.
func (r *run) tendHold(overdue bool) {
	h := r.hold
	if h == nil || r.acted < len(r.lab.World.Net.Script()) {
		return
	}
	late := r.outside.Starting()
	if late < 0 && (!h.lifting || !r.outside.AtStake(0)) {
		r.releaseScript()
		return
	}
	if !h.lifting && (overdue || r.outside.AtStake(promptAnswer)) && r.outside.Hindered() {
		h.lifting, h.putBack = true, faultsOf(r.lab.World.Net)
		fmt.Fprintf(r.errs, "judge: %s is still starting; faults that end meanwhile are put back before clients go on\n", r.outside.Name(late))
	}
	for ; h.lifting && h.passed < len(h.rest) && h.rest[h.passed].At <= r.lab.Now(); h.passed++ {
		if a := h.rest[h.passed]; slices.Contains([]string{"heal", "resume", "restart"}, a.Verb()) {
			r.do(a.Text)
		}
	}
}

// faultsOf returns actions that bring about the faults which a network has now, and lift its other rules.
func faultsOf(net *sim.Network) []string {
	actions := []string{"heal"}
	for _, a := range net.Script() {
		if a.At > net.Now() {
			break
		}
		if a.Text == "heal" {
			actions = actions[:1]
		} else if !slices.Contains([]string{"crash", "restart", "pause", "resume", "send"}, a.Verb()) {
			actions = append(actions, a.Text)
		}
	}
	for node := range sim.NodeID(net.Nodes()) {
		if !net.Up(node) {
			actions = append(actions, "crash "+net.Name(node))
		} else if net.Paused(node) {
			actions = append(actions, "pause "+net.Name(node))
		}
	}
	return actions
}

// releaseScript lets the script go on. Its actions, and the run's end, are later by the time of its wait.
func (r *run) releaseScript() {
	h, now := r.hold, r.lab.Now()
	if h.passed > 0 {
		for _, text := range h.putBack {
			r.putBack(text)
		}
	}
	for _, a := range h.rest {
		a.At = max(a.At+now-h.since, now+1)
		r.problem = cmp.Or(r.problem, r.lab.World.Net.Schedule(a))
	}
	r.lab.World.End += now - h.since
	r.outside.ReleaseClients(now - h.since)
	r.hold = nil
}

// putBack brings back a fault, except the crash of a program that has started since. A right one could
// fail by that: ended, it loses its memory twice; only stopped, it misses messages without a new init.
func (r *run) putBack(text string) {
	for node, p := range r.nodes {
		if text == "crash "+r.lab.World.Net.Name(r.outside.Node(node)) {
			fmt.Fprintf(r.errs, "judge: %s has started meanwhile and stays up, so fewer requests meet its crash; leave more time between restarts\n", p.name)
			return
		}
	}
	r.do(text)
}

// crashesNext reports whether the script waits to crash a node, whose start a lasting fault may prevent.
func (r *run) crashesNext(node int) bool {
	return r.hold != nil && r.outside.Hindered() &&
		slices.ContainsFunc(r.hold.rest, func(a sim.Action) bool { return a.Verb() == "crash" && a.Concerns(r.outside.Node(node)) })
}

// staysPaused reports whether a node is paused, and the script has no action left that could end that.
func (r *run) staysPaused(node int) bool {
	return r.lab.World.Net.Paused(r.outside.Node(node)) &&
		!slices.ContainsFunc(r.toCome(), func(a sim.Action) bool { return a.Verb() == "resume" })
}

// toCome are the actions that have not happened.
func (r *run) toCome() []sim.Action {
	if r.hold != nil {
		return r.hold.rest
	}
	return r.lab.World.Net.Script()[r.acted:]
}

// undone are the same as they were written.
func (r *run) undone() []lab.Action {
	return r.written[max(len(r.written)-len(r.toCome()), 0):]
}
