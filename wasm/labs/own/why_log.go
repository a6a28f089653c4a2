package own

import (
	"slices"

	"grapevine/wasm/lab"
)

func (t *logs) why(w *world, past *lab.Past, check string) lab.Causes {
	c := t.wrong.clue
	if check == "kept" {
		c = t.lost.clue
	}
	var poll lab.Causes // that has shown it: the sends alone may look right
	if c.messages != nil && !slices.Contains(c.messages, c.shownBy.number) {
		poll = w.whyRequest(past, c.shownBy)
	}
	return lab.Or(w.overwritten(past, c.messages), lab.All(w.follow(past, c), poll, lab.If(c.messages != nil, w.forgotten(past, c.shownBy)), t.stillBehind(past, c.shownBy)))
}

// stillBehind says that c/0 has given a node's log up while a fault stood.
func (t *logs) stillBehind(past *lab.Past, o *op) lab.Causes {
	return lab.If(t.waited[o.node] >= patience,
		lab.At(o.began, "c/0 has polled n/%d for %v, and does not wait longer", "c/0 已向 n/%d 反复读取了 %v，不再等下去", o.node, patience).OnlyBecause(t.w.hindrance(past, o.began, o.began)))
}
