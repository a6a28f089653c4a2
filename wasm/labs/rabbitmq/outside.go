package rabbitmq

import (
	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/labs/messages"
)

// bridged is told that programs outside come.
func (w *world) bridged([]string) {
	w.outside = true
	if w.plan.brokers > 1 {
		messages.Widen(&w.servers.Limits)
		w.plan.cluster.DelayMicros = int64(w.plan.link.Delay + w.plan.link.Jitter)
	} else {
		w.servers.Limits.Widen()
	}
}

// tickDelays is how many delays a bridged node waits for another at least: the first word on a
// new connection comes after four.
const tickDelays = 5

// tellDisk says why a broker cannot write, if it cannot. Programs hear nothing of it.
func (s *server) tellDisk(err error) {
	if w := s.w; err != nil {
		w.tell.Advise(w.net.Name(w.broker(s.member)) + " cannot write to its disk (" + err.Error() + "), and publishers wait in vain for confirms: start the bridge again")
	}
}

// tellApart says to whoever runs the bridge that a partition's end has not ended it.
func (w *world) tellApart() {
	if w.plan.cluster.Partitions == rabbitmq.Ignore {
		w.tell.Advise("the brokers reach one another again, but partitions=ignore has them stay divided: each side has its own queues and messages, and only quorum queues serve both. Crash and restart the brokers of one side, or take partitions=pause-minority")
	}
}
