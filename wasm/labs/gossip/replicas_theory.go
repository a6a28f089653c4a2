package gossip

import "grapevine/wasm/sim"

// expectCurrent is what theory expects of anti-entropy with one update, for many
// nodes: the number of those that have it, cycle after cycle.
func expectCurrent(nodes int, push, pull bool, cycle sim.Time) func(at sim.Time) float64 {
	return func(at sim.Time) float64 {
		p := 1 - 1/float64(nodes)
		for range min(at/cycle, 1000) {
			p = nextSusceptible(p, push, pull)
		}
		return float64(nodes) * (1 - p)
	}
}

// nextSusceptible is the share of nodes without the update a cycle after it
// was p (Demers et al. 1987, section 1.3):
//
//	pull       p^2            the node itself finds somebody without it
//	push       p e^-(1-p)     none of those that have it find the node
//	push-pull  p^2 e^-(1-p)   both
func nextSusceptible(p float64, push, pull bool) float64 {
	next := p
	if pull {
		next *= p
	}
	if push {
		next *= exp(p - 1)
	}
	return next
}
