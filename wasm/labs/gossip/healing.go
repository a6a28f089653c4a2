package gossip

import (
	"slices"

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
