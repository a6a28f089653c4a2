package messages

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// idleBytes is the most that these protocols say while they are idle: a heartbeat, or the
// signature with which a closed ZeroMQ socket turns a peer away. Every message is longer.
const idleBytes = 10

// UnderWay says whether a stream of a node has more than idleBytes to deliver, to a peer that it reaches.
func UnderWay(net *sim.Network, node sim.NodeID, h *sim.Host) bool {
	return lab.UnderWay(net, node, h, func(s *sim.Stream) bool { return s.Unacknowledged() > idleBytes })
}

// LastAction is the instant of the script's last action; 0 if there is none.
func LastAction(net *sim.Network) sim.Time {
	if script := net.Script(); len(script) > 0 {
		return script[len(script)-1].At
	}
	return 0
}

// Quiet is how long nothing has to happen before a run is over.
const Quiet = 1500 * sim.Millisecond
