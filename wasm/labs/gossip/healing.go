package gossip

import (
	"cmp"
	"slices"
	"strings"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// healing is the moment at which a cut network is whole again. Its row matches every action
// on rules: the world of a lab that has it keeps the others quiet, by noHealing.
var healing = lab.Moment{Kind: sim.KindRule, Every: true, Words: lab.Text{En: "The network is whole again.", Zh: "网络恢复连通。"}}

// noHealing reports whether an event is an action on rules other than a "heal" of all places
// during a cut. The event has the length of its action, and comes before the rules are lifted.
func noHealing(net *sim.Network, e *sim.Event) bool {
	cuts := func(r sim.Rule) bool { return r.Verdict.Drop == sim.WhyCut }
	return e.Kind == sim.KindRule && (int(e.Size) != len("heal") || !slices.ContainsFunc(net.Rules(), cuts))
}

// lastFaultOf is the instant of a sorted script's last action. A "heal" does not count if no link
// has been harmed since the beginning, since all were healed, or since the same "heal".
func lastFaultOf(script []lab.Action) (at sim.Time) {
	healed := []string{"heal"} // the heals since the last harm; at first, all links are whole
	for _, a := range script {
		switch verb, _, _ := strings.Cut(a.Do, " "); verb {
		case "heal":
			if slices.Contains(healed, "heal") || slices.Contains(healed, a.Do) {
				continue
			}
			healed = append(healed, a.Do)
		case "crash", "restart", "pause", "resume":
		default:
			healed = nil
		}
		at = a.At
	}
	return at
}

// healsNothingLast reports whether a script ends with a "heal" that does not count. Older versions
// counted the rounds of the check "log" from it.
func healsNothingLast(_ lab.Values, script []lab.Action) bool {
	sorted := slices.SortedStableFunc(slices.Values(script), func(a, b lab.Action) int { return cmp.Compare(a.At, b.At) })
	return len(sorted) > 0 && lastFaultOf(sorted) < sorted[len(sorted)-1].At
}
