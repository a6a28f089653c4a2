package thrift

import (
	"slices"

	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/services"
	"grapevine/protocols/thrift/wire"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// thriftPort is that of the first protocol; the others follow, so that a port
// says what is spoken there. 9090 is what Apache's examples use.
const thriftPort = 9090

// plan is what a run is made of.
type plan struct {
	protocols                  []wire.Protocol  // of the servers, in turn
	transport                  thrift.Transport // of the clients
	serverTransport            thrift.Transport
	clients, servers, calls    int
	think, work, slow, timeout sim.Time
	reuse, ignore, rate, newer bool
	soldOut, bugs              int // one in so many; 0: none
	hangUp                     bool
	link                       sim.Link
}

// protocol is what a server speaks, and the clients that call it.
func (p *plan) protocol(server int) wire.Protocol { return p.protocols[server%len(p.protocols)] }

func (p *plan) port(server int) uint16 { return thriftPort + uint16(p.protocol(server)) }

// serverOf is the server that a client calls.
func (p *plan) serverOf(client int) int { return client % p.servers }

// world is clients and servers, and what became of their calls.
type world struct {
	plan    plan
	net     *sim.Network
	clients *sim.Hosts[*clientNode] // the first nodes
	servers *sim.Hosts[*serverNode]
	book    orders.Book
	became  []became   // of each order, beside what the book says
	told    []lab.Text // what clients were told; the first is that all is done
	made    []int      // calls, by client, over its lives
	extra   []int      // calls that a visitor asked for, likewise
	sizes   []sizes    // by client, where the tally has them by protocol
	tally   tally
	tell    *lab.World // its Advise reaches whoever runs the bridge
}

// became is what this lab knows of an order beside what the book has. It has no pointers:
// each seek would follow those of all orders.
type became struct {
	nth    int      // of its client's calls, from 1
	failed bool     // a server could not do it
	wrong  bool     // what came was the answer to another call
	answer int32    // whose receipt came; -1: none
	why    int32    // what the client was told, by its place in world.told
	opened sim.Time // when the connection opened that carried it
}

// tally counts what happened.
type tally struct {
	timeouts int
	wrong    []int    // calls that got the answer to another one, by number
	rejected int      // messages that a server could not read, or never will
	misread  []string // whose they were
	lost     int      // connections that a server ended while its client wanted them
	left     []string // whose they were
	sizes    [wire.JSON + 1]sizes
	sent     [wire.JSON + 1]int // bytes, between the lab's clients and their servers
}

// sizes are how long the latest messages of a protocol or of a client were.
type sizes struct{ call, answer int }

func newWorld(p plan, seed uint64) *world {
	w := &world{plan: p, net: sim.New(seed), book: orders.NewBook(p.clients * p.calls), made: make([]int, p.clients), extra: make([]int, p.clients)}
	w.book.Down = func(client int) bool { return !w.net.Up(sim.NodeID(client)) }
	w.book.Crash = func(client int, since sim.Time) sim.Time { return lab.LivesUntil(w.net, sim.NodeID(client), since) }
	w.sizes = make([]sizes, p.clients)
	w.became = make([]became, 0, cap(w.book.All))
	w.told = []lab.Text{{En: "done", Zh: "完成"}}
	w.clients = sim.NewHosts(p.clients, func(member int) *clientNode { return &clientNode{w: w, member: member, order: -1} })
	w.servers = sim.NewHosts(p.servers, func(member int) *serverNode { return &serverNode{w: w, member: member} })
	marks := lab.TransportMarks(kindTransport)
	w.clients.Marks, w.servers.Marks = marks, marks
	client := w.net.AddRole("client", p.clients, w.clients)
	server := w.net.AddRole("server", p.servers, w.servers)
	w.net.Connect(client, server, p.link)
	w.net.Connect(server, client, p.link)
	w.net.Finished = w.over
	return w
}

// hasMore reports whether a client has calls left to make.
func (w *world) hasMore(client int) bool { return w.made[client] < w.plan.calls+w.extra[client] }

// over says that all calls are made and ended, and none is worked on or still to come.
func (w *world) over() bool {
	if w.book.Awaited() {
		return false
	}
	for i := range w.plan.clients {
		if w.net.Up(sim.NodeID(i)) && w.hasMore(i) {
			return false
		}
	}
	asked, handled := 0, 0
	for i := range w.plan.servers {
		k := w.servers.Member(i)
		if k == nil || !w.net.Up(w.server(i)) {
			continue // what it was asked for is lost
		}
		if k.working() > 0 {
			return false
		}
		handled += k.calls
		for client, made := range w.made {
			if w.plan.serverOf(client) == i {
				asked += made
			}
		}
	}
	if w.plan.rate {
		return handled >= asked // oneway calls may still be on their way
	}
	return !orders.Coming(w.net, w.clients, w.servers, kindCall)
}

func (w *world) server(member int) sim.NodeID { return sim.NodeID(w.plan.clients + member) }

// split tells clients from servers; both are nil before the run begins, and for
// the bridge's nodes.
func (w *world) split(node sim.NodeID) (*clientNode, *serverNode) {
	switch member := int(node) - w.plan.clients; {
	case member < 0:
		return w.clients.Member(int(node)), nil
	case member < w.plan.servers:
		return nil, w.servers.Member(member)
	}
	return nil, nil
}

// unicorn is what the store does not have.
const unicorn = "unicorn"

// begin writes down a new order, and says what it asks for.
func (w *world) begin(now sim.Time, client int) (int, *services.Order) {
	n := w.book.Begin(now, client)
	w.became = lab.Append(w.became, became{nth: w.made[client], answer: -1})
	item := new(services.Item)
	item.Name, item.Count = orders.Goods(n)
	if every := w.plan.soldOut; every > 0 && w.made[client]%every == 0 {
		item.Name = unicorn
	}
	return n, &services.Order{Id: orders.Number(n), Customer: w.net.Name(sim.NodeID(client)), Item: item}
}

// length bounds how long a run goes on.
func (w *world) length() sim.Time { return max(w.plan.withoutRedials(), w.plan.withRedials()) }

// withoutRedials is the time for all calls if they are answered, and for some faults.
func (p *plan) withoutRedials() sim.Time {
	return sim.Time(p.calls*(1+p.clients/p.servers))*p.perCall() + p.slow + 40*sim.Second
}

// perCall is the time from one call that is answered to the next.
func (p *plan) perCall() sim.Time {
	return p.work + p.think + 4*(p.link.Delay+p.link.Jitter) + 10*sim.Millisecond
}

// withRedials is the time for all calls if each costs its client the connection; 0 if the
// settings let none fail that way.
func (p *plan) withRedials() sim.Time {
	round := 2 * lab.Longest(p.link)
	call := p.work + round
	late := p.timeout > 0 && p.timeout <= call
	switch {
	case p.serverTransport != p.transport: // the server hangs up, or never answers
		call = max(call, p.timeout)
	case late && !p.reuse, p.hangUp && p.bugs > 0:
	default:
		return 0
	}
	// A round trip ends the old connection, and another opens the new one.
	return sim.Time(p.calls)*(call+p.think+redialAfter+2*round) + p.slow
}

// with adds a node to some names, once.
func (w *world) with(names []string, node sim.NodeID) []string {
	if name := w.net.Name(node); !slices.Contains(names, name) {
		return append(names, name)
	}
	return names
}

// placeOf returns the place of a text in w.told. It looks among the latest only,
// because texts that name their call are all different.
func (w *world) placeOf(text lab.Text) int32 {
	const latest = 16
	from := max(0, len(w.told)-latest)
	if i := slices.Index(w.told[from:], text); i >= 0 {
		return int32(from + i)
	}
	w.told = lab.Append(w.told, text)
	return int32(len(w.told) - 1)
}
