package own

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// grid joins each node to those beside, above and below it, as Maelstrom does.
func grid(nodes int) [][]int {
	side := sideOf(nodes)
	links := make([][]int, nodes)
	join := func(a, b int) { links[a], links[b] = append(links[a], b), append(links[b], a) }
	for i := range nodes {
		if i%side > 0 {
			join(i-1, i)
		}
		if i >= side {
			join(i-side, i)
		}
	}
	return links
}

// sideOf is how many nodes a row of the grid has.
func sideOf(nodes int) int {
	side := 1
	for side*side < nodes {
		side++
	}
	return side
}

// way is how long a message needs at least from one node to another, along the grid.
func (p *plan) way(from, to int) sim.Time {
	side := sideOf(p.nodes)
	rows, columns := from/side-to/side, from%side-to%side
	return sim.Time(max(rows, -rows)+max(columns, -columns)) * p.link.Delay
}

// crossing is how long it may take from one corner of the grid to the other, and back.
func crossing(v lab.Values) sim.Time {
	link, hops := lab.Physics(v), 2*(sideOf(v.Int("nodes"))-1)
	return 2 * sim.Time(hops) * (link.Delay + link.Jitter)
}

func (w *world) edges() (all [][2]sim.NodeID) {
	for a, list := range w.plan.links {
		for _, b := range list {
			if a < b {
				all = append(all, [2]sim.NodeID{w.nodeID(a), w.nodeID(b)})
			}
		}
	}
	return all
}
