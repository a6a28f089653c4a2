package lab

import (
	"slices"

	"grapevine/wasm/sim"
)

// When a run may end. TCP doubles its pauses, so after a cut or a few lost packets it may be
// silent for long, with messages still to deliver.

// FaultsOfPair are the faults of two nodes, and of both ways between them, at any instant from one until another.
func FaultsOfPair(net *sim.Network, a, b sim.NodeID, from, until sim.Time) []sim.Action {
	return slices.Concat(net.FaultsOf(a, from, until), net.FaultsOf(b, from, until), net.FaultsBetween(a, b, from, until), net.FaultsBetween(b, a, from, until))
}

// Severed says whether a crash, a pause or a cut has parted two nodes at any instant from one until
// another: losses and delays do not count, since a stream gets through them.
func Severed(net *sim.Network, a, b sim.NodeID, from, until sim.Time) bool {
	faults := FaultsOfPair(net, a, b, from, until)
	return slices.ContainsFunc(faults, func(f sim.Action) bool { return f.Verb() == "crash" || f.Verb() == "pause" || f.Verb() == "cut" })
}

// Reaches says whether no crash, pause or cut parts two nodes now.
func Reaches(net *sim.Network, a, b sim.NodeID) bool {
	return !Severed(net, a, b, net.Now(), net.Now())
}

// Arrives says whether a packet is not lost on its way, and its receiver runs now.
func Arrives(net *sim.Network, f sim.Flight) bool {
	return f.Why == sim.Alive && net.Up(f.To) && !net.Paused(f.To)
}

// CrashedSince says whether a node has been down at any instant from one until now: what it had
// then in its memory alone is gone.
func CrashedSince(net *sim.Network, node sim.NodeID, at sim.Time) bool {
	return LivesUntil(net, node, at) != sim.Forever
}

// LivesUntil is when a node first crashed since an instant; sim.Forever if it has not so far.
func LivesUntil(net *sim.Network, node sim.NodeID, since sim.Time) sim.Time {
	for _, f := range net.FaultsOf(node, since, net.Now()) {
		if f.Verb() == "crash" {
			return f.At
		}
	}
	return sim.Forever
}

// UnderWay says whether a node has a stream to a peer that it reaches, and on which it has
// something to deliver, as has tells. h is nil before the node has begun.
func UnderWay(net *sim.Network, node sim.NodeID, h *sim.Host, has func(*sim.Stream) bool) (some bool) {
	if h == nil || !net.Up(node) {
		return false
	}
	h.Streams(func(s *sim.Stream) bool {
		some = has(s) && Reaches(net, node, s.Peer())
		return !some
	})
	return some
}

// EndedEarly is the Touches of a correction that has runs wait for what is UnderWay. It names
// the runs with a bad or slow network, and those in which a node comes back.
func EndedEarly(v Values, script []Action) bool {
	link := Physics(v)
	return link.Loss > 0 || link.Delay+link.Jitter > 100*sim.Millisecond || slices.ContainsFunc([]string{"heal", "resume", "restart", "slow", "lose"},
		func(verb string) bool { return Mentions(verb)(v, script) })
}
