package messages

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// idleBytes is the most that these protocols say while they are idle: a heartbeat, or the
// signature with which a closed ZeroMQ socket turns a peer away. Every message is longer.
const idleBytes = 10

// UnderWay says whether a stream of a node has more than that for a peer that it reaches.
func UnderWay(net *sim.Network, node sim.NodeID, h *sim.Host) bool {
	return lab.UnderWay(net, node, h, func(s *sim.Stream) bool { return s.Unacknowledged() > idleBytes })
}

// CrashedSince says whether a node has been down at any instant from one until now: what it had
// then in its memory alone is gone.
func CrashedSince(net *sim.Network, node sim.NodeID, at sim.Time) bool {
	return slices.ContainsFunc(net.FaultsOf(node, at, net.Now()), func(f sim.Action) bool { return f.Verb() == "crash" })
}
