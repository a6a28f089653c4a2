package messages

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A run ends when nothing has happened for a while. TCP doubles its pauses, so after a cut or
// a few lost packets it may be silent for longer than that, with messages still to deliver.

// Reaches says whether no crash, pause or cut parts two nodes now.
func Reaches(net *sim.Network, a, b sim.NodeID) bool {
	return !Severed(net, a, b, net.Now(), net.Now())
}

// idleBytes is the most that these protocols say while they are idle: a heartbeat, or the
// signature with which a closed ZeroMQ socket turns a peer away. Every message is longer.
const idleBytes = 10

// UnderWay says whether a stream of a node has more than that for a peer that it reaches.
func UnderWay(net *sim.Network, node sim.NodeID, h *sim.Host) (some bool) {
	if h == nil || !net.Up(node) {
		return false
	}
	h.Streams(func(s *sim.Stream) bool {
		some = s.Unacknowledged() > idleBytes && Reaches(net, node, s.Peer())
		return !some
	})
	return some
}

// EndedEarly is the Touches of the versions since which runs wait for that: those with a bad
// or slow network, or in which a node comes back.
func EndedEarly(v lab.Values, script []lab.Action) bool {
	link := lab.Physics(v)
	return link.Loss > 0 || link.Delay+link.Jitter > 100*sim.Millisecond || slices.ContainsFunc([]string{"heal", "resume", "restart", "slow", "lose"},
		func(verb string) bool { return lab.Mentions(verb)(v, script) })
}
