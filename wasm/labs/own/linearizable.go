package own

import (
	"bytes"

	"github.com/anishathalye/porcupine"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/sim"
)

// Whether a register's answers are those of one copy: porcupine tries orders of the requests
// until one fits. A request of unknown outcome may take effect at any later time, or never, and
// each can double the orders to be tried.

// maxOrderSteps is where the search for one key gives up. Steps are counted, and not seconds,
// so that the verdict is the same on every machine.
const maxOrderSteps = 1_000_000

const (
	nothing = -1 // the value of a key before the first write
	garbled = -2 // what a read has got that is no value
)

// oneCopy is a key's state in an order that is being tried.
type oneCopy struct {
	value  int
	unseen bool // it comes from a request of unknown outcome, and no other has met it yet
	over   bool // all answers have their places: what is left was never done
}

// request is one as the search sees it. The zero value stands behind all answers.
type request struct {
	access
	fate fate
	got  int  // by a read
	none bool // it was told that there is no such key
}

// after is the state after a request, if the request can stand here. One of unknown outcome
// is only tried where it changes the value, and the next request meets that.
func (c oneCopy) after(r *request) (oneCopy, bool) {
	unseen := r.fate == unknown
	switch {
	case c.over || r.Type == "":
		return oneCopy{over: true}, true
	case r.Type == "read":
		return oneCopy{value: c.value}, c.value == r.got
	case r.Type == "write":
		return oneCopy{value: *r.Value, unseen: unseen}, !c.unseen && (!unseen || *r.Value != c.value)
	case r.fate == refused:
		return oneCopy{value: c.value}, c.value != *r.From && (!r.none || c.value == nothing)
	}
	return oneCopy{value: *r.To, unseen: unseen}, c.value == *r.From && (!unseen || *r.To != c.value)
}

// valueRead is what the answer to a read says.
func valueRead(o *op) int {
	var got struct {
		Value *int `json:"value"`
	}
	switch legible := o.read(&got); {
	case o.fate == refused, legible && got.Value == nil && bytes.Contains(o.answer, []byte("null")):
		return nothing
	case legible && got.Value != nil && *got.Value != nothing:
		return *got.Value
	}
	return garbled
}

// tellsValue reports whether a register's refusal says how things are. Others, such as that of
// a node which does not lead, only say that nothing was done.
func tellsValue(o *op) bool {
	kind := o.asked.(access).Type
	return o.code == maelstrom.NoSuchKey && kind != "write" || o.code == maelstrom.Precondition && kind == "cas"
}

// linearizable says whether one copy could have given the answers up to an instant.
func linearizable(past []*op, until sim.Time) porcupine.CheckResult {
	result := porcupine.Ok
	for key := range registerKeys {
		steps := 0
		fits := porcupine.CheckOperations(porcupine.Model{
			Init: func() any { return oneCopy{value: nothing} },
			Step: func(state, r, _ any) (bool, any) {
				if steps++; steps > maxOrderSteps {
					return false, state
				}
				next, can := state.(oneCopy).after(r.(*request))
				return can, next
			},
		}, historyOf(past, key, until))
		switch {
		case !fits && steps <= maxOrderSteps:
			return porcupine.Illegal
		case !fits:
			result = porcupine.Unknown
		}
	}
	return result
}

// historyOf has the requests about a key that count, as their clients knew them at an instant.
func historyOf(past []*op, key int, until sim.Time) []porcupine.Operation {
	const never = int64(sim.Forever)
	history := []porcupine.Operation{{Input: &request{}, Call: never - 1, Return: never - 1}}
	for _, o := range past {
		r, ended := &request{access: o.asked.(access), fate: o.fate, none: o.code == maelstrom.NoSuchKey}, int64(o.ended)
		if o.fate == unknown || o.fate == open || o.ended > until {
			r.fate, ended = unknown, never
		}
		if r.Key != key || o.began > until || o.fate == refused && !tellsValue(o) || r.Type == "read" && r.fate == unknown {
			continue
		}
		if r.Type == "read" {
			r.got = valueRead(o)
		}
		history = append(history, porcupine.Operation{Input: r, Call: int64(o.began), Return: ended})
	}
	return history
}
