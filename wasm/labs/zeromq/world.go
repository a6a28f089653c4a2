package zeromq

import (
	"fmt"
	"strings"

	"grapevine/protocols/zeromq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// pattern is which sockets talk to one another.
type pattern uint8

const (
	pushPull pattern = iota
	pubSub
	proxied
	reqRep
	routerDealer
)

var patternNames = [...]string{"push-pull", "pub-sub", "proxy", "req-rep", "router-dealer"}

// sends and receives are the types of the sockets at either end of a pattern.
var (
	sends    = [...]zeromq.Type{zeromq.Push, zeromq.Pub, zeromq.Pub, zeromq.Req, zeromq.Router}
	receives = [...]zeromq.Type{zeromq.Pull, zeromq.Sub, zeromq.Sub, zeromq.Rep, zeromq.Dealer}
)

// senderBinds says whose address is known: the others connect to it.
func (p pattern) senderBinds() bool { return p == pubSub || p == routerDealer }

// The ports: of a socket that binds, of a proxy's other side, and one at which
// nobody listens.
const (
	zeromqPort = 5555
	backPort   = 5556
	absentPort = 5560
)

// plan is what a run is made of.
type plan struct {
	pattern                     pattern
	senders, receivers          int
	messages, size, hwm         int
	wait, every, work, patience sim.Time
	deaf                        bool // subscribers subscribe to nothing
	absent, strays              int
	options                     zeromq.Options
	link                        sim.Link
	slow                        int      // how many times as long the first receiver works; 0: as long
	lane                        string   // begins the names of the roles, where others share the network
	kinds                       []uint8  // and what kinds of packets are called there
	lull                        sim.Time // how long a full stream excuses a silent peer; 0: not at all
}

// world is the programs, and what somebody knows who sees them all.
type world struct {
	plan      plan
	net       *sim.Network
	first     sim.NodeID
	started   sim.Time          // when a node last began a life
	senders   *sim.Hosts[*node] // the first nodes
	proxies   *sim.Hosts[*node] // nil: none
	receivers *sim.Hosts[*node]
	messages.History
	tally   tally
	dropped []bool     // by number: a socket has thrown it away
	ignored []int      // messages whose DEALER was connected, and had no name at their ROUTER
	filled  []sim.Time // by receiver: when its socket first stopped reading, at its mark; 0: not yet
	exited  []bool     // of the senders' programs
	tell    *lab.World // this one, for the Tell that a bridge sets
	outside bool       // programs outside take part
}

// tally counts what happened beside what the History says.
type tally struct {
	dropped int   // messages thrown away by sockets
	blocked int   // times a program had to wait for room
	stuck   []int // questions that a REQ did not let its program ask
	wrong   []int // questions that got the answer to another one
}

// workers are all receivers that share messages among them, as one group of the
// History. Each SUB is one for itself.
const workers = "workers"

func newWorld(p plan, seed uint64) *world { return join(sim.New(seed), p) }

// join adds the programs to a network.
func join(net *sim.Network, p plan) *world {
	w := &world{plan: p, net: net, first: sim.NodeID(net.Nodes()), filled: make([]sim.Time, p.receivers), exited: make([]bool, p.senders),
		History: messages.New(p.senders, p.size, lab.Text{En: "message", Zh: "消息"}, lab.Text{En: "connection", Zh: "连接"})}
	for i := range p.receivers {
		w.Group(w.groupOf(i))
	}
	host := func(count int, place place) *sim.Hosts[*node] {
		hosts := sim.NewHosts(count, func(member int) *node { return &node{w: w, place: place, member: member, answers: [2]int{-1, -1}} })
		hosts.Marks = lab.TransportMarks(kindTransport)
		hosts.Kinds = p.kinds
		return hosts
	}
	w.senders, w.receivers = host(p.senders, sender), host(p.receivers, receiver)
	roles := []sim.RoleID{w.net.AddRole(p.lane+roleName(sends[p.pattern]), p.senders, w.senders)}
	if p.pattern == proxied {
		w.proxies = host(1, proxy)
		roles = append(roles, w.net.AddRole(p.lane+"proxy", 1, w.proxies))
	}
	roles = append(roles, w.net.AddRole(p.lane+roleName(receives[p.pattern]), p.receivers, w.receivers))
	for i := range roles[1:] {
		w.net.Connect(roles[i], roles[i+1], p.link)
		w.net.Connect(roles[i+1], roles[i], p.link)
	}
	w.net.Finished = w.over
	return w
}

func roleName(t zeromq.Type) string {
	return strings.ToLower(t.String())
}

// groupOf is a receiver's group in the History.
func (w *world) groupOf(member int) string {
	if w.plan.pattern == pubSub || w.plan.pattern == proxied {
		return fmt.Sprintf("sub-%d", member)
	}
	return workers
}

func (w *world) senderID(member int) sim.NodeID { return w.first + sim.NodeID(member) }

func (w *world) proxyID() sim.NodeID { return w.senderID(w.plan.senders) }

func (w *world) receiverID(member int) sim.NodeID {
	if w.proxies != nil {
		member++
	}
	return w.senderID(w.plan.senders + member)
}

// node finds a program by its node; nil before the run begins, and for the bridge's.
func (w *world) node(id sim.NodeID) *node {
	switch first := w.receiverID(0); {
	case id < w.senderID(w.plan.senders):
		return w.senders.Member(int(id - w.first))
	case id < first:
		return w.proxies.Member(0)
	case int(id-first) < w.plan.receivers:
		return w.receivers.Member(int(id - first))
	}
	return nil
}

func (w *world) senderOf(number int) sim.NodeID { return w.senderID(int(w.All[number].Producer)) }

// dealerOf is whom a ROUTER's message is for, unless it is for nobody.
func (w *world) dealerOf(number int) sim.NodeID { return w.receiverID(number % w.plan.receivers) }

// has says whether a node is one of these programs: others may share the network.
func (w *world) has(id sim.NodeID) bool { return id >= w.first && id < w.receiverID(w.plan.receivers) }

// peer names whom a socket has a queue for.
func (w *world) peer(e *end, p zeromq.Pipe) string {
	if p.Accepted {
		if s := e.Stream(p.ID); s != nil {
			return w.net.Name(s.Peer())
		}
	} else if to := e.to[p.Endpoint]; to.port < absentPort {
		return w.net.Name(to.node)
	}
	return "?"
}

// peerOf is whom a socket has a queue for; false: nobody that is known.
func (w *world) peerOf(e *end, p zeromq.Pipe) (sim.NodeID, bool) {
	id, known := w.net.Named(w.peer(e, p))
	return id, known && w.has(id)
}
