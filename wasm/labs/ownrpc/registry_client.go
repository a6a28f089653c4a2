package ownrpc

import (
	"slices"
	"strconv"

	"grapevine/protocols/machine"
	"grapevine/protocols/rpc"
	"grapevine/protocols/rpc/balance"
	"grapevine/protocols/rpc/registry"
	"grapevine/protocols/rpc/services"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// registryClient is a client: it knows the service's name, keeps the list of its
// instances, and chooses one for each call.
type registryClient struct {
	sim.Idle
	w        *registryWorld
	member   int
	registry *registry.Client
	links    []serverLink // by server
	open     []openCall   // calls that wait, in the order in which they began
	turn     uint64
	made     int  // calls
	knew     bool // has had an address in this life
	version  registry.Version
	length   int         // of the list
	listed   uint64      // its servers, one bit each, if the plan hashes
	owners   []int       // by user: the server that gets their calls, if the plan hashes; -1 none
	last     int         // the server chosen last, -1 none
	noted    sim.EventID // its latest note about the list
	timer    driver.Timer
}

// serverLink is what a client has for the calls to one server.
type serverLink struct {
	id      uint64 // by which the server knows this client
	machine *rpc.Client
	pipe    *pipe
	active  int
	calls   int
	failed  bool // the last call to it did
	refused bool // it failed because no thread was free
}

// openCall is a call that waits for its answer.
type openCall struct {
	call   int // its number in the history
	server int
	number uint64 // on the wire
	user   int
	begun  sim.Time
	tried  uint64 // one bit a server
}

// timerNextCall is a client's own timer.
const timerNextCall = driver.TimersOwn

func newRegistryClient(w *registryWorld, member int) *registryClient {
	return &registryClient{w: w, member: member, last: -1}
}

func (c *registryClient) Start(h *sim.Host) {
	p := &c.w.plan
	c.registry = registry.NewClient(registry.ClientConfig{Watch: p.watch, RefreshMicros: int64(p.refresh), RetryMicros: int64(p.retry()), BelieveYoung: p.believe})
	if err := c.registry.Follow(int64(h.Now()), serviceName); err != nil {
		panic("ownrpc: " + err.Error())
	}
	c.owners = slices.Repeat([]int{-1}, p.users)
	c.links = make([]serverLink, p.servers)
	for i := range c.links {
		id := uint64(h.Ctx().Epoch()+1)<<32 | uint64(c.member)<<16 | uint64(i)
		c.links[i] = serverLink{
			id: id,
			machine: rpc.NewClient(rpc.ClientConfig{
				ID: id, Table: calculatorByFunction, Semantics: rpc.Maybe, TimeoutMicros: int64(p.timeout), MaxTimeoutMicros: int64(p.timeout), JitterPercent: -1,
				MaxOutstanding: maxOutstanding}),
			pipe: newPipe(rpc.NewClientTransport(rpc.OverDatagram, rpc.TransportLimits{}), nil, c.w.serverID(i), rpcPort),
		}
	}
	// The servers come first, and clients do not all call at the same moment.
	h.After(sim.Second+sim.Time(h.Rand()%uint64(p.think)), timerNextCall)
	c.drain(h)
}

// maxOutstanding is more calls than a client can make in a run, so that only an empty list
// keeps one from being sent.
const maxOutstanding = 1 << 20

func (c *registryClient) Datagram(h *sim.Host, from sim.NodeID, fromPort, port uint16, payload []byte) {
	now := int64(h.Now())
	if port == registryPort {
		_ = c.registry.Receive(now, payload) // what cannot be read is dropped
		c.drain(h)
		return
	}
	i := int(from) - int(c.w.serverID(0))
	if i < 0 || i >= len(c.links) {
		return
	}
	l := &c.links[i]
	l.pipe.Receive(now, payload)
	for _, frame, ok := l.pipe.Poll(); ok; _, frame, ok = l.pipe.Poll() {
		l.machine.Receive(now, frame)
		c.returns(h, i)
	}
	c.drain(h)
}

func (c *registryClient) Wake(h *sim.Host, t sim.Timer) {
	now := int64(h.Now())
	if t == timerNextCall {
		if h.Now() < c.w.plan.length {
			c.call(h)
			h.After(c.w.plan.think, timerNextCall)
		}
	} else {
		c.timer.Clear(h)
		c.registry.Tick(now)
		for i := range c.links {
			c.links[i].machine.Tick(now)
			c.returns(h, i)
		}
	}
	c.drain(h)
}

// call makes a call for some user.
func (c *registryClient) call(h *sim.Host) {
	o := openCall{user: int(h.Rand() % uint64(c.w.plan.users)), begun: h.Now()}
	o.call = c.w.history.add(registryCall{client: c, begun: o.begun})
	if !c.attempt(h, o) {
		c.w.history.of(o.call).fate = fateNoServer
		if c.knew {
			if c.w.tally.noServer == 0 {
				c.w.tally.firstNoServer = o.call
			}
			c.w.tally.noServer++
			c.w.note(h, noteNoServer, int64(o.user), o.call)
		} else {
			c.w.tally.early++
		}
	}
}

// attempt sends a call to one of the servers that have not been tried; false
// if there is none.
func (c *registryClient) attempt(h *sim.Host, o openCall) bool {
	now := h.Now()
	view, _ := c.registry.View(int64(now), serviceName)
	s := c.owners[o.user] // reassign has set it when the list came
	if !c.w.plan.hashes() || o.tried != 0 {
		s = c.choose(h, view.Instances, o)
	}
	if s < 0 {
		return false
	}
	c.turn++
	number, err := services.CalculatorClient{Client: c.links[s].machine}.Add(int64(now), int64(c.member), int64(o.user))
	if err != nil {
		return false
	}
	o.server, o.number, c.last = s, number, s
	c.w.attempted(now, s, o.tried != 0, o.call)
	if e := c.w.history.of(o.call); e != nil {
		e.tries = append(e.tries, try{server: s, call: rpc.CallKey{Client: c.links[s].id, Number: number},
			listed: c.w.listedBy[s], knew: c.noted, age: sim.Time(view.AgeMicros), died: c.w.died[s], registryDied: c.w.registryDied})
	}
	c.w.tally.oldest = max(c.w.tally.oldest, sim.Time(view.AgeMicros))
	o.tried |= 1 << s
	c.open = append(c.open, o)
	c.links[s].active++
	c.links[s].calls++
	c.made++
	return true
}

// choose picks one of those listed that have not been tried, -1 if there is none.
func (c *registryClient) choose(h *sim.Host, listed []registry.Instance, o openCall) int {
	list, servers := c.candidates(listed, o.tried)
	active := make([]int, len(servers))
	for i, s := range servers {
		active[i] = c.links[s].active
	}
	at := c.w.plan.choose(list, active, user(o.user), c.turn, h.Rand())
	if at < 0 {
		return -1
	}
	return servers[at]
}

func user(i int) string { return "user " + strconv.Itoa(i) }

// candidates are the instances that have not been tried, and the server that each of them is.
func (c *registryClient) candidates(listed []registry.Instance, tried uint64) (list []balance.Instance, servers []int) {
	for _, i := range listed {
		if s := c.w.serverAt(i.Address); s >= 0 && tried>>s&1 == 0 {
			list = append(list, balance.Instance{ID: i.ID, Weight: i.Weight})
			servers = append(servers, s)
		}
	}
	return list, servers
}

// returns takes the calls to a server that have their answer, or have failed.
func (c *registryClient) returns(h *sim.Host, server int) {
	l := &c.links[server]
	for e, ok := l.machine.Poll(); ok; e, ok = l.machine.Poll() {
		i := slices.IndexFunc(c.open, func(o openCall) bool { return o.server == server && o.number == e.Call.Number })
		if e.Step != rpc.Returned || i < 0 {
			continue
		}
		o := c.open[i]
		c.open = slices.Delete(c.open, i, i+1)
		l.active--
		l.failed = e.Err != nil
		l.refused = l.failed && e.Err.Code == rpc.Busy
		if call := c.w.history.of(o.call); call != nil && l.refused {
			call.tries[len(call.tries)-1].refused = true
		}
		t := &c.w.tally
		switch {
		case !l.failed:
			t.answered++
			t.byServer[server]++
			t.waited += h.Now() - o.begun
			t.worst = max(t.worst, h.Now()-o.begun)
			c.ends(o.call, fateAnswered)
		case c.w.plan.failover && c.attempt(h, o):
			c.w.note(h, noteElsewhere, int64(server)<<16|int64(c.last), o.call)
		default:
			t.failed++
			c.w.note(h, noteFailed, int64(server), o.call)
			c.ends(o.call, fateFailed)
		}
	}
}

func (c *registryClient) ends(number int, fate registryFate) {
	if e := c.w.history.of(number); e != nil {
		e.fate, e.answer = fate, sim.EventID(c.w.net.Journal.Total())
	}
}

// drain does what the machines want done: events, messages, timers.
func (c *registryClient) drain(h *sim.Host) {
	for e, ok := c.registry.Poll(); ok; e, ok = c.registry.Poll() {
		if e.Count > 0 {
			c.knew = true
		}
		switch {
		case e.Missed > 0:
			h.Note(noteMissed, int64(e.Missed))
		case e.From != e.To || e.Version != c.version || e.Count != c.length:
			h.Note(noteKnows, int64(e.To)<<16|int64(e.Count))
			c.noted = sim.EventID(c.w.net.Journal.Total())
		}
		c.version = e.Version
		c.reassign(h, e.Count)
	}
	for b := c.registry.Output(); b != nil; b = c.registry.Output() {
		c.w.ask(h, b)
	}
	deadline := c.registry.Deadline()
	for i := range c.links {
		l := &c.links[i]
		for frame, ok := l.machine.Output(); ok; frame, ok = l.machine.Output() {
			sent := sim.EventID(c.w.net.Journal.Total()) + 1
			_ = l.pipe.send(h, 0, frame) // a datagram goes at once
			c.sent(i, frame, sent)
		}
		deadline = min(deadline, machine.OrNever(l.machine.Deadline()))
	}
	c.timer.Set(h, deadline)
}

// sent writes down which packet has a call's request.
func (c *registryClient) sent(server int, frame []byte, packet sim.EventID) {
	f, err := rpc.ReadFrame(frame)
	i := slices.IndexFunc(c.open, func(o openCall) bool { return err == nil && o.server == server && o.number == f.Call.Number })
	if i < 0 {
		return
	}
	if e := c.w.history.of(c.open[i].call); e != nil {
		e.tries[len(e.tries)-1].sent = packet
	}
}

// reassign looks, after the list changed, which users now have another server.
func (c *registryClient) reassign(h *sim.Host, length int) {
	c.length = length
	p := &c.w.plan
	if !p.hashes() {
		return
	}
	view, _ := c.registry.View(int64(h.Now()), serviceName)
	list, servers := c.candidates(view.Instances, 0)
	was := c.listed
	c.listed = 0
	for _, s := range servers {
		c.listed |= 1 << s
	}
	pick := func(u string) int { return balance.Modulo(list, u) }
	if p.balance == byRing {
		pick = balance.NewRing(list, p.virtual).Pick
	}
	moved := 0
	for u := range c.owners {
		owner := -1
		if at := pick(user(u)); at >= 0 {
			owner = servers[at]
		}
		if c.owners[u] >= 0 && owner >= 0 && owner != c.owners[u] {
			moved++
		}
		c.owners[u] = owner
	}
	// Before the first call nobody has been served: the first servers to join
	// take no user from another.
	if moved > 0 && c.made > 0 {
		c.w.moved(moved, was, c.listed)
		h.Note(noteMoved, int64(moved))
	}
}
