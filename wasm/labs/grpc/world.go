package grpc

import (
	"fmt"
	"slices"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/protobuf"
	"grapevine/protocols/grpc/services"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// grpcPort is where gRPC's own examples listen.
const grpcPort = 50051

// world is that of rpc/grpc: clients that call a shop's servers, and what became
// of their calls at both ends.
type world struct {
	plan     plan
	tell     *lab.World // its Advise reaches whoever runs the bridge
	net      *sim.Network
	clients  *sim.Hosts[*clientNode] // the first nodes
	servers  *sim.Hosts[*serverNode]
	goods    []services.Good
	registry *protobuf.Registry

	history []callRecord
	// connections find a call by its connection and stream; only looked up.
	connections map[uint64]*connCalls
	// failedDials tell which noteClosed are of a connection that never opened; only looked up.
	failedDials map[dialEnd]bool
	begun       []int // calls, by client, over its lives
	running     []int // tasks that have not made all their calls, by client
	hung        int   // before this place in the history nobody waits
	late        int   // the number of the first call that took longer than orders.MaxWait, 0: none
	tally       tally
}

// plan is what a run is made of.
type plan struct {
	mix              bool
	kind             callKind // if not mix
	clients, servers int
	each, tasks      int
	messages         int
	work, read, gap  sim.Time
	think, deadline  sim.Time
	window           int
	mistakes         sim.PPM
	metadata         bool
	link             sim.Link
	config           grpc.Config // of servers
	clientConfig     grpc.Config
}

// callKind is one of the four kinds of call.
type callKind uint8

const (
	unary callKind = iota
	serverStream
	clientStream
	bothStream
	kindsOfCall // how many there are
)

// kindWords are what parameters and orders call the kinds.
var kindWords = []string{unary: "unary", serverStream: "server", clientStream: "client", bothStream: "bidi"}

// kindNamed is the kind that a word means; unary if it means none.
func kindNamed(word string) callKind { return callKind(max(slices.Index(kindWords, word), 0)) }

var kindNames = [...]lab.Text{
	unary:        {En: "unary", Zh: "一元"},
	serverStream: {En: "server streaming", Zh: "服务端流式"},
	clientStream: {En: "client streaming", Zh: "客户端流式"},
	bothStream:   {En: "bidirectional", Zh: "双向流式"},
}

// mistake is what a unary call asks for that the server cannot give.
type mistake uint8

const (
	noMistake mistake = iota
	noSuchGood
	badCount
	noSuchMethod
	mistakes // how many there are
)

func someMistake(h *sim.Host) mistake { return mistake(1 + h.Ctx().Intn(int(mistakes)-1)) }

// unknownMethod is one that the shop does not have.
const unknownMethod = "/" + services.ShopService + "/Steal"

// dialEnd is when a client stopped dialling a server.
type dialEnd struct {
	client sim.NodeID
	server int
	at     sim.Time
}

// tally counts what happened.
type tally struct {
	calls               [kindsOfCall]int
	ended               int
	codes               [17]int
	lost, disagree      []int    // calls, by number
	asked, answered     int      // messages, to the server and back
	took, worst         sim.Time // of the calls that ended with OK: in all, and the longest
	stalls              int
	unread              int // bytes, at most, at one call
	unreadAt            int // the number of that call; 0: one from outside
	connected, goodbyes int
}

// waits is told how many bytes of a call a reader has not read.
func (t *tally) waits(place, unread int) {
	if unread > t.unread {
		t.unread, t.unreadAt = unread, place+1
	}
}

// shelf is what clients browse: as many goods as a streaming call has messages.
const shelf = "everything"

// item is the n-th of the goods on the shelf.
func (w *world) item(n int) services.Good { return w.goods[len(services.Goods)+n%w.plan.messages] }

func (w *world) build(seed uint64) *lab.World {
	p := &w.plan
	w.goods = append(w.goods, services.Goods...)
	for i := range p.messages {
		w.goods = append(w.goods, services.Good{Shelf: shelf, Name: fmt.Sprintf("thing %d", i+1), Cents: int64(100 + i)})
	}
	w.registry = services.NewRegistry()
	w.connections = map[uint64]*connCalls{}
	w.failedDials = map[dialEnd]bool{}
	w.begun = make([]int, p.clients)
	w.running = slices.Repeat([]int{p.tasks}, p.clients)
	w.net = sim.New(seed)
	w.clients = sim.NewHosts(p.clients, func(member int) *clientNode { return &clientNode{w: w, member: member} })
	w.servers = sim.NewHosts(p.servers, func(int) *serverNode { return &serverNode{w: w} })
	marks := lab.TransportMarks(kindTransport)
	w.clients.Marks, w.servers.Marks = marks, marks
	client := w.net.AddRole("client", p.clients, w.clients)
	server := w.net.AddRole("server", p.servers, w.servers)
	w.net.Connect(client, server, p.link)
	w.net.Connect(server, client, p.link)
	w.net.Finished = w.over
	return w.world()
}

// over says that the clients that live have made and ended all calls, and that no server can come
// to end one with OK, or has a crashed client's call to stop by its deadline.
func (w *world) over() bool {
	for i, tasks := range w.running {
		if tasks > 0 && w.net.Up(sim.NodeID(i)) {
			return false
		}
	}
	goesOn := func(j job) bool {
		return j.working || j.call != nil && w.plan.deadline > 0 && !w.net.Up(j.conn.Stream.Peer())
	}
	awaited := []uint8{kindHeaders, kindMessage}
	for i := range w.plan.servers {
		k := w.servers.Member(i)
		if k == nil || !orders.Runs(w.net, w.server(i)) || len(k.byCall) == 0 {
			continue
		}
		if slices.ContainsFunc(k.jobs, goesOn) {
			return false
		}
		awaited = []uint8{kindHeaders, kindMessage, kindControl} // a window may open
	}
	return !orders.Coming(w.net, w.clients, w.servers, awaited...)
}

// callOrders begin a call beside the others.
var callOrders = []string{"unary", "server", "client", "bidi", "mistake"}

// length bounds how long a run goes on.
func (w *world) length() sim.Time {
	p := &w.plan
	round := 2 * (p.link.Delay + p.link.Jitter)
	call := sim.Time(p.messages)*(p.work+p.read+p.gap+round) + 2*round + p.work + p.read + p.think
	all := sim.Time(p.each)*call + 40*sim.Second
	if p.window < tinyWindow {
		inTurn := sim.Time((p.each + p.tasks - 1) / p.tasks)
		return max(all, inTurn*(call+sim.Time(p.messages)*round/4))
	}
	return all
}

// tinyWindow is the size below which a message may not fit the window. Messages then take up to
// 1.2 round trips each, on average.
const tinyWindow = 24

func (w *world) server(member int) sim.NodeID { return sim.NodeID(w.plan.clients + member) }
