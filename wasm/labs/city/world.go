package city

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// plan is what a run is made of.
type plan struct {
	customers, shops, orders, retries int
	think, work, timeout, pack        sim.Time
	period                            sim.Time // of the gossip
	early                             bool     // shops answer before the queue has the order
	remembers                         bool     // the warehouse knows what it has packed
	link                              sim.Link
}

// The roles, in the order of an order's way.
const (
	roleCustomer = iota
	roleShop
	roleQueue
	roleWarehouse
	roles
)

// What nodes offer, as they tell the group, and what each role needs of others.
const (
	serviceShop  = "shop"
	serviceQueue = "queue"
)

var (
	names  = [roles]string{"customer", "shop", "queue", "warehouse"}
	offers = [roles]string{roleShop: serviceShop, roleQueue: serviceQueue}
	needs  = [roles]string{roleCustomer: serviceShop, roleShop: serviceQueue, roleWarehouse: serviceQueue}
)

// world is the city.
type world struct {
	plan      plan
	net       *sim.Network
	hosts     [roles]*sim.Hosts[*node]
	first     [roles + 1]sim.NodeID
	disks     *sim.Disks
	book      orders.Book // an order counts as executed when it is packed
	made      []int       // by customer: orders of those that were planned
	struck    [][]crash   // by order
	doings    lab.Doings
	detection detection
	push      messages.Push
	tell      *lab.World     // this one, for the Tell that a bridge sets
	date      *messages.Date // nil without a bridge
}

// role is one of the city's: it knows what may be ordered of its nodes.
type role struct {
	*sim.Hosts[*node]
	w      *world
	number int
}

// Accepts takes "order" for customers, "leave" and "join" for shops.
func (r role) Accepts(args []string) error {
	switch {
	case len(args) == 1 && r.number == roleCustomer && args[0] == orderMore,
		len(args) == 1 && r.number == roleShop && (args[0] == orderLeave || args[0] == orderJoin):
		return nil
	case r.number == roleCustomer:
		return lab.Say("customers take the order %q", "顾客只接受命令 %q", orderMore)
	case r.number == roleShop:
		return lab.Say("shops take the orders %q and %q", "商店只接受命令 %q 和 %q", orderLeave, orderJoin)
	}
	return lab.Say("only customers and shops take orders", "只有顾客和商店接受命令")
}

// Crash writes down what was in hand there.
func (r role) Crash(member int) {
	node := r.w.first[r.number] + sim.NodeID(member)
	r.w.strike(node)
	if r.number == roleShop {
		r.w.detection.crashed(r.w.net.Now(), node)
	}
}

func newWorld(p plan, seed uint64) *world {
	w := &world{plan: p, net: sim.New(seed), made: make([]int, p.customers), book: orders.NewBook(p.customers * p.orders)}
	w.book.Down = func(customer int) bool { return !w.net.Up(w.first[roleCustomer] + sim.NodeID(customer)) }
	w.book.Crash = func(customer int, since sim.Time) sim.Time {
		return lab.LivesUntil(w.net, w.first[roleCustomer]+sim.NodeID(customer), since)
	}
	w.push = messages.Push{Trail: messages.Trail{Net: w.net}, Link: p.link, Heartbeat: messages.Heartbeat(p.link), Client: w.client}
	counts := [roles]int{p.customers, p.shops, 1, 1}
	var ids [roles]sim.RoleID
	for i, count := range counts {
		w.hosts[i] = sim.NewHosts(count, func(member int) *node { return w.newNode(i, member) })
		w.hosts[i].Marks = lab.TransportMarks(kindTransport)
		ids[i] = w.net.AddRole(names[i], count, role{w.hosts[i], w, i})
		w.first[i+1] = w.first[i] + sim.NodeID(count)
	}
	w.disks = w.net.AddDisks(ids[roleQueue], sim.SolidState())
	for _, from := range ids {
		for _, to := range ids {
			w.net.Connect(from, to, p.link)
		}
	}
	w.net.Finished = w.over
	return w
}

func (w *world) newNode(role, member int) *node {
	n := &node{w: w}
	switch role {
	case roleCustomer:
		n.trade = &customer{node: n, w: w, member: member, order: -1, turn: member}
	case roleShop:
		n.trade = &shop{queueClient: queueClient{node: n, w: w}}
	case roleQueue:
		n.trade = &queue{w: w}
	default:
		n.trade = &warehouse{queueClient: queueClient{node: n, w: w}}
	}
	return n
}

// has says whether a node is the city's, and not one of the bridge's.
func (w *world) has(node sim.NodeID) bool { return node < w.first[roles] }

func (w *world) roleOf(node sim.NodeID) int {
	return slices.IndexFunc(w.first[1:], func(next sim.NodeID) bool { return node < next })
}

func (w *world) shop(member int) sim.NodeID { return w.first[roleShop] + sim.NodeID(member) }
func (w *world) queue() sim.NodeID          { return w.first[roleQueue] }
func (w *world) warehouse() sim.NodeID      { return w.first[roleWarehouse] }

// service is what a node offers to others, "" for nothing.
func (w *world) service(node sim.NodeID) string { return offers[w.roleOf(node)] }

// node is nil before the run has begun, and for those of the bridge.
func (w *world) node(id sim.NodeID) *node {
	if !w.has(id) {
		return nil
	}
	r := w.roleOf(id)
	return w.hosts[r].Member(int(id - w.first[r]))
}

func (w *world) trade(id sim.NodeID) sim.App {
	if n := w.node(id); n != nil {
		return n.trade
	}
	return nil
}
