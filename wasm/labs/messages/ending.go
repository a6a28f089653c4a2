package messages

import (
	"bytes"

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

// Expects is Brings, but only while a packet to the node is slow enough to outlast Quiet.
func (h *History) Expects(net *sim.Network, node sim.NodeID, patience sim.Time, words ...string) bool {
	slow := false
	net.Flights(func(f sim.Flight) bool {
		slow = f.To == node && f.Due-f.Sent >= Quiet
		return !slow
	})
	return slow && h.Brings(net, sim.Nobody, node, patience, words...)
}

// Brings says whether packets in flight will bring a node a whole message, more of one that it has begun
// to read, or one of some words. See sim.Network.Coming for peer and patience.
func (h *History) Brings(net *sim.Network, peer, node sim.NodeID, patience sim.Time, words ...string) (some bool) {
	net.Coming(peer, node, patience, func(b []byte) {
		some = some || bytes.HasPrefix(bytes.TrimLeft(b, "0123456789"), []byte("."))
		for _, word := range words {
			some = some || bytes.Contains(b, []byte(word))
		}
		for i := 0; !some && i+h.size <= len(b); i++ {
			_, some = h.Number(b[i : i+h.size])
		}
	})
	return some
}

// MayFlyLong is the Touches of a correction that has runs wait for slow packets.
func MayFlyLong(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("slow")(v, script) || 2*(v.Time("delay")+v.Time("jitter")) >= Quiet // a packet that is held back takes twice as long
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

// Grace is the time that clients and brokers get to recover from a late fault.
const Grace = 15 * sim.Second

// ActsLate is the Touches of the correction that brought Grace, in labs whose runs have 30 s beyond their messages.
func ActsLate(v lab.Values, script []lab.Action) bool {
	return lab.ActsAfter(script, sim.Time(v.Int("messages"))*(v.Time("every")+v.Time("work"))+30*sim.Second-Grace)
}
