package frameworks

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// plan is what a run is made of.
type plan struct {
	calls, retries       int
	think, work, timeout sim.Time
	link                 sim.Link
}

// customer is who orders everything.
const customer = "Zoe"

// world is the lanes on one network: client/0 and server/0 speak the first framework,
// and so on.
type world struct {
	plan    plan
	net     *sim.Network
	clients *sim.Hosts[*clientNode] // the first nodes
	servers *sim.Hosts[*serverNode]
	lanes   [len(frameworks)]lane
	tell    *lab.World // its Advise reaches whoever runs the bridge
}

// lane is what has happened between one framework's client and server.
type lane struct {
	book    orders.Book
	why     []lab.Text // of each order: what its client was told, if it failed
	extra   int        // orders that a visitor asked for
	bytes   int        // sent by both ends, without what the stream itself adds
	before  int        // as many when the last order began
	again   int        // calls that a client made again
	stopped int        // orders on which a server stopped its work
	dialled sim.Time
	first   sim.Time // from dialling to the first answer; 0: none yet
}

func newWorld(p plan, seed uint64) *world {
	w := &world{plan: p, net: sim.New(seed)}
	for i := range w.lanes {
		w.lanes[i].book.Down = func(int) bool { return !w.net.Up(sim.NodeID(i)) }
		w.lanes[i].book.Crash = func(_ int, since sim.Time) sim.Time { return lab.LivesUntil(w.net, sim.NodeID(i), since) }
	}
	w.clients = sim.NewHosts(len(frameworks), func(member int) *clientNode {
		return &clientNode{w: w, member: member, lane: &w.lanes[member], framework: &frameworks[member], order: -1}
	})
	w.servers = sim.NewHosts(len(frameworks), func(member int) *serverNode {
		return &serverNode{w: w, member: member, lane: &w.lanes[member], framework: &frameworks[member]}
	})
	marks := lab.TransportMarks(kindTransport)
	w.clients.Marks, w.servers.Marks = marks, marks
	client, server := w.net.AddRole("client", len(frameworks), w.clients), w.net.AddRole("server", len(frameworks), w.servers)
	w.net.Connect(client, server, p.link)
	w.net.Connect(server, client, p.link)
	w.net.Finished = w.over
	return w
}

func (w *world) server(member int) sim.NodeID { return sim.NodeID(len(frameworks) + member) }

// split tells clients from servers; both are nil before the run begins, and for
// the bridge's nodes.
func (w *world) split(node sim.NodeID) (*clientNode, *serverNode) {
	switch n := int(node); {
	case n < len(frameworks):
		return w.clients.Member(n), nil
	case n < 2*len(frameworks):
		return nil, w.servers.Member(n - len(frameworks))
	}
	return nil, nil
}

// hasMore reports whether a lane's client has orders left to place.
func (w *world) hasMore(l *lane) bool { return len(l.book.All) < w.plan.calls+l.extra }

// over says that all orders are placed, and no call is worked on or still to come.
func (w *world) over() bool {
	for i := range w.lanes {
		l := &w.lanes[i]
		if w.net.Up(sim.NodeID(i)) && w.hasMore(l) || l.book.Awaited() {
			return false
		}
		if s := w.servers.Member(i); s != nil && w.net.Up(w.server(i)) && s.working > 0 {
			return false
		}
	}
	return !orders.Coming(w.net, w.clients, w.servers, kindCall)
}

// length bounds how long a run goes on.
func (w *world) length() sim.Time {
	p := &w.plan
	return sim.Time(p.calls)*p.perOrder() + 60*sim.Second
}

// perOrder is how long a client takes from one order to the next, at most.
func (p *plan) perOrder() sim.Time {
	return max(p.timeout*sim.Time(1+p.retries), p.work+4*(p.link.Delay+p.link.Jitter)) + p.think + redialAfter
}
