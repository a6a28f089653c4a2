package messages

import (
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
