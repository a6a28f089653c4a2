package gossip

import (
	"slices"

	"grapevine/wasm/sim"
)

// The purposes for which the labs draw luck of their own, by sim.NewLuck.
const (
	luckViews   = 1   // whom each node of gossip/spread knows
	luckWriters = 101 // who writes first in gossip/exchange
	luckUpdates = 102 // who updates which key in gossip/anti-entropy
	luckGraph   = 103 // the graph that gossip/multicast floods
)

// partner chooses one of the first n nodes at random that is neither this one nor taken already.
func partner(ctx *sim.Ctx, n int, taken []int) int {
	for {
		p := ctx.Intn(n - 1)
		if p >= int(ctx.Self()) {
			p++
		}
		if !slices.Contains(taken, p) {
			return p
		}
	}
}

// sample chooses k different numbers below n, in random order.
func sample(luck *sim.Luck, n, k int) []int {
	all := make([]int, n)
	for i := range all {
		all[i] = i
	}
	for i := range k {
		j := i + luck.Intn(n-i)
		all[i], all[j] = all[j], all[i]
	}
	return all[:k]
}
