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

// Arriving says whether a packet of a kind has been flying for all of Quiet, to a node that runs and is
// still connected to its sender. It arrives though the sender has crashed or been cut off since.
// givesUp is when the node hangs up unless it hears something before.
func Arriving(net *sim.Network, kind uint8, node sim.NodeID, h *sim.Host, givesUp sim.Time) (some bool) {
	if h == nil || !net.Up(node) || net.Paused(node) {
		return false
	}
	h.Streams(func(s *sim.Stream) bool {
		flies, inTime := false, false
		net.Flights(func(f sim.Flight) bool {
			if f.From == s.Peer() && f.To == node && f.Why == sim.Alive {
				flies = flies || f.Kind == kind && f.Sent+Quiet <= net.Now()
				inTime = inTime || f.Due <= givesUp
			}
			return true
		})
		some = flies && inTime && s.State() == "ESTABLISHED"
		return !some
	})
	return some
}

// Expects says whether slow packets will bring a node a whole message, more of one that it has begun
// to read, or one of some words. The node hangs up after a silence of patience; 0: never.
func (h *History) Expects(net *sim.Network, node sim.NodeID, patience sim.Time, words ...string) (some bool) {
	slow := false
	net.Flights(func(f sim.Flight) bool {
		slow = f.To == node && f.Due-f.Sent >= Quiet
		return !slow
	})
	if !slow {
		return false
	}
	net.Coming(node, patience, func(b []byte) {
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
