package export

import (
	"cmp"
	"slices"
	"strconv"

	"grapevine/wasm/sim"
)

// clock is a vector clock, in the order of the nodes and without those that stand at 0: so it
// takes less memory than its line in a file, however many nodes there are. None is ever changed.
type clock []count

// count is how many events of a node are known.
type count struct {
	node   sim.NodeID
	events uint32
}

// after is the clock with one more event of a node.
func (c clock) after(node sim.NodeID) clock {
	next := count{node, 1}
	if i, known := slices.BinarySearchFunc(c, node, func(a count, b sim.NodeID) int { return cmp.Compare(a.node, b) }); known {
		next.events += c[i].events
	}
	return c.with(clock{next})
}

// with is the clock that knows what either of two does.
func (c clock) with(d clock) clock {
	both := make(clock, 0, max(len(c), len(d)))
	for len(c) > 0 && len(d) > 0 {
		switch {
		case c[0].node < d[0].node:
			both, c = append(both, c[0]), c[1:]
		case c[0].node > d[0].node:
			both, d = append(both, d[0]), d[1:]
		default:
			both, c, d = append(both, count{c[0].node, max(c[0].events, d[0].events)}), c[1:], d[1:]
		}
	}
	return append(append(both, c...), d...)
}

// appendTo appends it as a line of JSON. The names stand in quotes.
func (c clock) appendTo(out []byte, names map[sim.NodeID]string) []byte {
	before := "{"
	for _, one := range c {
		out = append(append(out, before...), names[one.node]...)
		out = strconv.AppendUint(append(out, ": "...), uint64(one.events), 10)
		before = ", "
	}
	return append(out, "}\n"...)
}
