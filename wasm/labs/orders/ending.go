package orders

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A call that its client has given up may still arrive, and be executed. A run that ended
// before would say "not executed", or "executed once", of what is about to be.

// IdleBytes is the most that a client says while it is idle: a PING of HTTP/2, or a heartbeat
// of Dubbo. Every call is longer.
const IdleBytes = 17

// Coming says whether a call may still reach a server: a packet of one of these kinds is on
// its way from the clients, who are the first role, or one of their streams will send again.
func Coming[C, S sim.App](net *sim.Network, clients *sim.Hosts[C], servers *sim.Hosts[S], kinds ...uint8) (some bool) {
	_, callers := net.Role(0)
	for client := sim.NodeID(0); callers.Has(client); client++ {
		if lab.UnderWay(net, client, clients.Host(int(client)), func(s *sim.Stream) bool {
			_, role := net.Role(net.RoleOf(s.Peer()))
			return s.Unacknowledged() > IdleBytes && Knows(servers.Host(int(s.Peer()-role.First)), client, s.LocalPort())
		}) {
			return true
		}
	}
	// A packet outlives its stream. What has waited for a paused server is among these.
	net.Flights(func(f sim.Flight) bool {
		some = callers.Has(f.From) && slices.Contains(kinds, f.Kind) && lab.Arrives(net, f)
		return !some
	})
	return some
}

// Knows says whether a server has the other end of a client's stream: after a restart it has not.
func Knows(server *sim.Host, client sim.NodeID, port uint16) (found bool) {
	server.Streams(func(s *sim.Stream) bool {
		found = s.Peer() == client && s.PeerPort() == port
		return !found
	})
	return found
}

// Runs says whether a node is neither down nor paused.
func Runs(net *sim.Network, node sim.NodeID) bool { return net.Up(node) && !net.Paused(node) }

// WaitedForCrashed is the Touches of the versions since which a run ends without the calls of
// a client that has crashed for good.
func WaitedForCrashed(v lab.Values, script []lab.Action) bool {
	return lab.Mentions("crash")(v, script)
}

// EndedEarly adds to lab.EndedEarly the runs in which a client's patience, if it has an end, may
// be over before its call is acknowledged.
func EndedEarly(v lab.Values, script []lab.Action, patience sim.Time) bool {
	link := lab.Physics(v)
	return lab.EndedEarly(v, script) || link.Reorder > 0 || patience > 0 && patience <= 2*(link.Delay+link.Jitter)+sim.DefaultLimits().AckDelay
}

// HungUntilCrash names the runs in which a client may have waited too long before it crashed.
// patience is how long it waits at most; 0: for ever.
func HungUntilCrash(v lab.Values, script []lab.Action, patience sim.Time) bool {
	return lab.Mentions("crash")(v, script) && (patience == 0 || patience >= MaxWait || lab.Mentions("pause")(v, script))
}
