package trees

import (
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// For the lab's Corrections: which runs each of them may have changed.

// endedEarly reports whether a message may have to pass several gaps or very many nodes when the
// run's rest is over. Version 1 did not wait for it.
func endedEarly(v lab.Values, script []lab.Action) bool {
	link, c := lab.Physics(v), configOf(v)
	return len(script) > 0 || link.Loss > 0 || link.Duplicate > 0 || c.views.Active < 5 || c.count < 5 ||
		c.interval < max(8*c.trip, 3*v.Time("graft"))
}

// cuts reports whether a run has a cut, other than that of the preset.
func cuts(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("cut ")(v, script) && !lab.IsRun(v, script, lab.Settings("crash", "0%", "messages", "6"), split)
}

// cutsSeveral reports whether such a run cuts a range of nodes, or heals a part of a cut.
func cutsSeveral(v lab.Values, script []lab.Action) bool {
	return cuts(v, script) && slices.ContainsFunc(script, func(a lab.Action) bool {
		return strings.HasPrefix(a.Do, "cut ") && strings.Contains(a.Do, "-") || strings.HasPrefix(a.Do, "heal ")
	})
}

// overlaps reports whether a message may still be on its way when the next one is sent.
func overlaps(v lab.Values, script []lab.Action) bool {
	c := configOf(v)
	return c.interval < max(8*c.trip, 3*v.Time("graft")) || lab.Physics(v).Loss > 0 || c.views.Active < 5 || v.Ratio("crash") > sim.Certain/10 ||
		slices.ContainsFunc([]string{"message", "resume", "slow", "lose"}, func(words string) bool { return lab.Mentions(words)(v, script) })
}

// mayComeLate reports whether version 5 may have ended a run while a message was on its way: over
// a slowed link, or to the last nodes after restarted ones had been counted in their place.
func mayComeLate(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("slow")(v, script) || lab.Mentions("restart")(v, script) && overlaps(v, script)
}

// cutsLate reports whether a run has a cut that begins after the start, other than that of the preset.
func cutsLate(v lab.Values, script []lab.Action) bool {
	return cuts(v, script) && slices.ContainsFunc(script, func(a lab.Action) bool { return a.At > 0 && strings.HasPrefix(a.Do, "cut ") })
}
