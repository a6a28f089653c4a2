package messages

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A consumer's work on a message.

// WorkOf is how long a consumer works on a message, if the first one needs slow times as
// long as the others; 0: as long.
func WorkOf(work sim.Time, slow, member int) sim.Time {
	if member == 0 {
		return work * sim.Time(max(slow, 1))
	}
	return work
}

// Work is a message that a consumer works on. Number: -1 if it is from outside.
type Work struct {
	Number       int
	Since, Until sim.Time
}

// Job is a Work with what the consumer needs to answer its broker.
type Job[D any] struct {
	Work
	Delivery D
}

// WorksOn is what each of some consumers works on first; false: on nothing.
func WorksOn[C, D any](consumer func(member int) *C, jobs func(*C) []Job[D]) func(member int) (Work, bool) {
	return func(member int) (Work, bool) {
		if c := consumer(member); c != nil && len(jobs(c)) > 0 {
			return jobs(c)[0].Work, true
		}
		return Work{}, false
	}
}

// Doing is World.Doing of labs in which one note says that work begins, and others that
// it is over.
func Doing(begins uint16, ends ...uint16) func(e *sim.Event) lab.Doing {
	return func(e *sim.Event) lab.Doing {
		switch {
		case e.Code == begins:
			return lab.Working
		case slices.Contains(ends, e.Code):
			return lab.Resting
		}
		return lab.Unsaid
	}
}
