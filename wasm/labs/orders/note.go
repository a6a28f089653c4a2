package orders

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Note is the value of a server's note about an order: its place in the book, -1 for one from
// outside, and on how many orders the server now works.
func Note(order, working int) int64 { return int64(working)<<32 | int64(uint32(order)) }

// Noted is the order that a note is about.
func Noted(e *sim.Event) int { return int(int32(e.Value)) }

// Doing is what a server does after such a note, for the sequence view.
func Doing(e *sim.Event) lab.Doing {
	if e.Value>>32 > 0 {
		return lab.Working
	}
	return lab.Resting
}

// Outside is what a note says that is about a call from outside.
var Outside = lab.Text{En: "works on a call from outside", Zh: "处理来自外部的调用"}
