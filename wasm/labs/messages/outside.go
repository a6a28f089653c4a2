package messages

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// ActiveMQ's room at the bridge, in bytes: programs expect a real broker's.
const (
	OutsideMemory = 400_000_000
	// OutsideDisk is far more: a COMMIT passes the limit by the copies for a virtual topic's
	// queues, and a restart writes them all once more.
	OutsideDisk = 16 << 30
)

// Widen lets the brokers of a cluster copy what programs outside write, which is more than
// a lab's own. By a host's usual window a link of 60 ms carries half a megabyte a second, and
// what takes longer than a follower waits is never copied. 4 MiB are Linux's. Segments grow
// too, because a receiver keeps track of few gaps.
func Widen(l *sim.Limits) { l.SendBytes, l.ReceiveBytes, l.SegmentBytes = 4<<20, 4<<20, 64_000 }

// TellFull says to whoever runs the bridge why programs outside can send no more: many of
// them wait without a word.
func TellFull(world *lab.World, broker string) {
	world.Advise(broker + " takes no more messages until some are consumed: they fill all the room that it has")
}
