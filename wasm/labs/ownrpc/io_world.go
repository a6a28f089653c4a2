package ownrpc

import "grapevine/wasm/sim"

// ioWorld is a run of rpc/io: the clients' machines, then one server for each
// model.
type ioWorld struct {
	plan    *ioPlan
	net     *sim.Network
	link    sim.Link
	clients *sim.Hosts[*ioClient]
	count   int // of the clients' machines
	servers []*sim.Hosts[*ioServer]
	tallies []*ioTally
	book    *ioBook // nil: there are too many to be told of
}

func (w *ioWorld) build() {
	w.count = w.plan.machines()
	var targets []sim.NodeID
	if w.plan.tells {
		w.book = &ioBook{open: map[ioEnd]int{}, said: noteNumbers{net: w.net}}
	}
	for i := range w.plan.models {
		targets = append(targets, sim.NodeID(w.count+i))
		w.tallies = append(w.tallies, &ioTally{model: w.plan.models[i], index: i, book: w.book})
	}
	marks := sim.Marks{Syn: kindIOStream, Ack: kindIOStream, Fin: kindIOStream, Rst: kindIORefusal, Again: kindIOAgain}
	limits := sim.DefaultLimits()
	limits.Streams, limits.Backlog = 4*maxIOConnections, maxIOConnections
	limits.Linger = sim.Second // the network is small: nothing is older
	w.clients = sim.NewHosts(w.count, func(member int) *ioClient {
		return newIOClient(w.plan, targets, w.tallies, member)
	})
	w.clients.Limits, w.clients.Marks = limits, marks
	client := w.net.AddRole("client", w.count, ioClientRole{w.clients, w.net})
	for i, model := range w.plan.models {
		servers := sim.NewHosts(1, func(int) *ioServer { return &ioServer{plan: w.plan, model: model, tally: w.tallies[i]} })
		servers.Limits, servers.Marks = limits, marks
		role := w.net.AddRole(ioRoles[model], 1, servers)
		w.servers = append(w.servers, servers)
		w.net.Connect(client, role, w.link)
		w.net.Connect(role, client, w.link)
	}
}

// ioClientRole is the role of the clients' machines.
type ioClientRole struct {
	*sim.Hosts[*ioClient]
	net *sim.Network
}

// Crash counts the answers that have become overdue since the machine's last sweep.
func (r ioClientRole) Crash(member int) {
	if c := r.Member(member); c != nil {
		for i := range c.calls {
			c.countLate(r.net.Now(), &c.calls[i])
		}
	}
}

// over reports whether all clients have stopped.
func (w *ioWorld) over() bool {
	for i := range w.count {
		if c := w.clients.Member(i); c == nil || c.over < len(c.calls) {
			return false
		}
	}
	return true
}

// living is a client's machine; nil before its life has begun, and after a crash.
func (w *ioWorld) living(member int) *ioClient {
	if !w.net.Up(sim.NodeID(member)) {
		return nil
	}
	return w.clients.Member(member)
}

// late is how many answers of a server took longer than the limit, or have not come within it.
func (w *ioWorld) late(t *ioTally) int {
	n := t.late
	for m := range w.count {
		if c := w.living(m); c != nil {
			n += c.unswept(w.net.Now(), t.index)
		}
	}
	return n
}

// asleep is a client that is paused, and has waited longer than the limit; sim.Nobody if none is.
func (w *ioWorld) asleep() sim.NodeID {
	for m := range w.count {
		if !w.net.Paused(sim.NodeID(m)) {
			continue
		}
		for _, t := range w.tallies {
			if c := w.living(m); c != nil && c.unswept(w.net.Now(), t.index) > 0 {
				return sim.NodeID(m)
			}
		}
	}
	return sim.Nobody
}

// server is the server at a node, and its tally; nil for a client's node, and
// before its life has begun.
func (w *ioWorld) server(node sim.NodeID) (*ioServer, *ioTally) {
	if i := int(node) - w.count; i >= 0 {
		return w.servers[i].Member(0), w.tallies[i]
	}
	return nil, nil
}
