package dubbo

import (
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/cluster"
	"grapevine/protocols/dubbo/triple"
	"grapevine/protocols/machine"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// The ports: Dubbo's and Triple's own, and one for the registry's protocol.
const (
	dubboPort    = 20880
	triplePort   = 50051
	registryPort = 2181
)

// plan is what a run is made of.
type plan struct {
	triple, watch, gray                   bool
	consumers, providers, calls           int
	threads, queue, slow                  int
	think, work, slowly, timeout, refresh sim.Time
	cluster                               cluster.Config
	link                                  sim.Link
}

// round is how long a packet and its answer take at most, if neither is lost.
func (p *plan) round() sim.Time { return 2 * lab.Longest(p.link) }

// heartbeat and lease are the registry's own times, which are no parameters of the lab. They
// grow with the link's: a first lease has to last for a heartbeat and two round trips.
func (p *plan) heartbeat() sim.Time {
	return sim.Second + p.round()/sim.Second*sim.Second
}

func (p *plan) lease() sim.Time { return 3 * p.heartbeat() }

// grace is how long after a provider has left it may be called: what the news
// takes to travel.
func (p *plan) grace() sim.Time { return sim.Second + 4*(p.link.Delay+p.link.Jitter) }

// speaker is one end of a connection in either of Dubbo's protocols.
type speaker interface {
	machine.Conn
	Call(now int64, i dubbo.Invocation, o dubbo.Options) (id uint64, err error)
	Reply(now int64, id uint64, r dubbo.Result)
	Refuse(now int64, id uint64, s dubbo.Status, text string)
	Poll() (dubbo.Event, bool)
}

func (p *plan) port() uint16 {
	if p.triple {
		return triplePort
	}
	return dubboPort
}

func (p *plan) client() speaker {
	if p.triple {
		return triple.NewClient(triple.Config{})
	}
	return dubbo.NewClient(dubbo.Config{})
}

func (p *plan) server() speaker {
	if p.triple {
		return triple.NewServer(triple.Config{})
	}
	return dubbo.NewServer(dubbo.Config{})
}

// world is consumers, a registry, providers, and what became of the orders.
type world struct {
	plan      plan
	tell      *lab.World // its Advise reaches whoever runs the bridge
	net       *sim.Network
	consumers *sim.Hosts[*consumer] // the first nodes
	registry  *sim.Hosts[*registryNode]
	providers *sim.Hosts[*provider]
	book      orders.Book
	made      []int      // orders, by consumer, over its lives
	extra     []int      // orders that a visitor asked for, likewise
	lives     []int      // of providers
	left      []sim.Time // since when a provider is off the list by its own wish; -1: it is not
	misses    []miss
	lists     []listing // with empty protection only
	tally     tally
}

// tally counts what happened.
type tally struct {
	elsewhere int // calls made again after a failure, at whichever provider
	timeouts  int
	atFirst   int      // executions by provider/0, which has the new version in a gray release
	refused   []int    // orders in calls for which a provider had no thread
	ignored   int      // failures that the program was not told of
	nobody    []int    // orders for which a consumer that once knew providers knew none
	stray     int      // calls to providers that had left long before
	strayFor  sim.Time // how long before, at most
	strayWho  int      // the order in that call
}

func newWorld(p plan, seed uint64) *world {
	w := &world{plan: p, net: sim.New(seed), book: orders.NewBook(p.consumers * p.calls), made: make([]int, p.consumers), extra: make([]int, p.consumers),
		lives: make([]int, p.providers), left: slices.Repeat([]sim.Time{-1}, p.providers)}
	w.book.Down = func(consumer int) bool { return !w.net.Up(sim.NodeID(consumer)) }
	w.consumers = sim.NewHosts(p.consumers, func(member int) *consumer { return &consumer{w: w, member: member} })
	w.registry = sim.NewHosts(1, func(int) *registryNode { return &registryNode{w: w} })
	w.providers = sim.NewHosts(p.providers, func(member int) *provider { return &provider{w: w, member: member} })
	marks := lab.TransportMarks(kindTransport)
	w.consumers.Marks, w.providers.Marks = marks, marks
	roles := []sim.RoleID{
		w.net.AddRole("consumer", p.consumers, w.consumers),
		w.net.AddRole("registry", 1, w.registry),
		w.net.AddRole("provider", p.providers, w.providers),
	}
	for _, from := range roles {
		for _, to := range roles {
			w.net.Connect(from, to, p.link)
		}
	}
	w.net.Finished = w.over
	return w
}

func (w *world) registryID() sim.NodeID         { return sim.NodeID(w.plan.consumers) }
func (w *world) provider(member int) sim.NodeID { return sim.NodeID(w.plan.consumers + 1 + member) }

// split tells who a node is: one of the three is not nil. All are nil before the run
// begins, and for the bridge's nodes.
func (w *world) split(node sim.NodeID) (*consumer, *registryNode, *provider) {
	switch i := int(node) - w.plan.consumers; {
	case i < 0:
		return w.consumers.Member(int(node)), nil, nil
	case i == 0:
		return nil, w.registry.Member(0), nil
	case i <= w.plan.providers:
		return nil, nil, w.providers.Member(i - 1)
	}
	return nil, nil, nil
}

// providerName is what a provider registers, and member reads it again.
func providerName(member int) string { return "provider/" + strconv.Itoa(member) }

func (w *world) member(name string) int {
	number, ok := strings.CutPrefix(name, "provider/")
	member, err := strconv.Atoi(number)
	if !ok || err != nil || member < 0 || member >= w.plan.providers {
		return -1
	}
	return member
}

// hasMore reports whether a consumer has orders left to place.
func (w *world) hasMore(consumer int) bool { return w.made[consumer] < w.plan.calls+w.extra[consumer] }

// over says that all orders are placed and ended, and no call is worked on or still to come.
func (w *world) over() bool {
	for i := range w.plan.consumers {
		if w.net.Up(sim.NodeID(i)) && w.hasMore(i) {
			return false
		}
	}
	if w.book.Awaited() {
		return false
	}
	for i := range w.plan.consumers {
		if c := w.consumers.Member(i); c != nil && w.net.Up(sim.NodeID(i)) && (len(c.open) > 0 || c.cluster.Waiting() > 0) {
			return false
		}
	}
	for i := range w.plan.providers {
		if s := w.providers.Member(i); s != nil && w.net.Up(w.provider(i)) && s.busy > 0 {
			return false
		}
	}
	return !orders.Coming(w.net, w.consumers, w.providers, kindRequest)
}

// length bounds how long a run goes on.
func (w *world) length() sim.Time {
	p := &w.plan
	return sim.Time(p.calls)*p.think + max(p.leeway(), p.allAttempts()) + max(p.work, p.slowly)*sim.Time(1+p.queue/p.threads) + 10*p.heartbeat()
}

// leeway is the least time that a run has for faults and retries.
func (p *plan) leeway() sim.Time {
	return 2*sim.Time(max(p.cluster.Retries, 0)+1)*p.timeout + 50*sim.Second
}

// failbackAfter is how long Dubbo's failback waits before it asks again.
const failbackAfter = 5 * sim.Second

// allAttempts is how long a consumer is at one order if each attempt times out.
func (p *plan) allAttempts() sim.Time {
	switch retries := sim.Time(cluster.New(p.cluster).Retries()); p.cluster.Strategy {
	case cluster.Failover:
		return p.timeout + retries*p.timeout
	case cluster.Failback:
		return p.timeout + retries*(failbackAfter+p.timeout)
	case cluster.Broadcast:
		return sim.Time(p.providers) * p.timeout
	}
	return p.timeout
}
