package sim

// Halt says why Advance returned.
type Halt uint8

// The reasons.
const (
	Reached  Halt = iota + 1 // the clock is at the instant asked for
	Budget                   // as many events as asked for were processed
	Finished                 // the run is over: Network.Finished said so, or nothing is left to happen
)

// Advance processes what happens up to and including the instant until, but
// no more than budget queued events and actions.
func (n *Network) Advance(until Time, budget int) Halt {
	if !n.started {
		n.begin()
	}
	until = min(until, Forever)
	for ; budget > 0; budget-- {
		limit := until
		scripted := n.done < len(n.script)
		if scripted {
			limit = min(until, n.script[n.done].At-1)
		} else if n.over() {
			return Finished
		}
		if i := n.wheel.pop(&n.slab, limit); i != 0 {
			n.process(i)
		} else if scripted && n.script[n.done].At <= until {
			a := n.script[n.done]
			n.done++
			n.now = a.At
			n.carryOut(a)
		} else {
			n.now = max(n.now, until)
			return Reached
		}
		n.steps++
		n.fresh = true
		if n.AfterEvent != nil {
			n.AfterEvent()
		}
	}
	return Budget
}

// Next is when something is due to happen next: a queued event or an action of
// the script; later than Forever if nothing ever will. Whoever plays a network
// along a real clock rests until then.
func (n *Network) Next() Time {
	if !n.started {
		return n.now
	}
	next := n.wheel.next()
	if n.done < len(n.script) {
		next = min(next, n.script[n.done].At)
	}
	return next
}

// over reports whether a run without further actions has come to its end.
func (n *Network) over() bool {
	if n.fresh && n.Finished != nil && n.Finished() {
		return true
	}
	n.fresh = false
	return n.slab.live == 0
}

func (n *Network) begin() {
	n.started, n.fresh = true, true
	for r := range n.roles {
		span := n.roles[r].span
		for i := range span.Count {
			n.start(span.First+NodeID(i), 0)
		}
	}
}

// start begins a node's life.
func (n *Network) start(node NodeID, cause EventID) {
	id := n.Journal.record(Event{Cause: cause, At: n.now, Kind: KindStart, Node: node, Peer: Nobody, Value: int64(n.nodes[node].epoch)}, nil)
	role, ctx := n.enter(node, id)
	role.Start(ctx)
}

// enter points the context at a node that is about to run because of an event.
func (n *Network) enter(node NodeID, cause EventID) (Role, *Ctx) {
	r := n.RoleOf(node)
	n.ctx.role, n.ctx.self, n.ctx.cause = r, node, cause
	n.ctx.member = int(node - n.roles[r].span.First)
	return n.roles[r].role, &n.ctx
}

// process makes one queued event happen.
func (n *Network) process(i uint32) {
	e := n.slab.at(i)
	n.now = e.at
	if e.what == isLoss {
		n.drop(i, e, e.why)
		return
	}
	if n.status[e.node] != 0 && n.refuse(i, e) {
		return
	}
	switch e.what {
	case isTimer:
		kind := KindWake
		if e.epoch != n.nodes[e.node].epoch {
			kind = KindStale
		}
		id := n.Journal.record(Event{Cause: e.cause, At: n.now, Kind: kind, Node: e.node, Peer: Nobody, Value: int64(e.peer)}, nil)
		timer, node := Timer(e.peer), e.node
		n.slab.release(i)
		if kind == KindWake {
			role, ctx := n.enter(node, id)
			role.Wake(ctx, timer)
		}
	case isWriteBack:
		node, cause, current := e.node, e.cause, e.epoch == n.nodes[e.node].epoch
		n.slab.release(i)
		if current {
			n.disk(node).wake(cause)
		}
	case isPacket:
		n.flying--
		// The event's place is free before the role runs, so that what it sends can take it.
		n.short = e.short
		payload := n.short[:min(e.size, shortBytes)]
		if e.cell != 0 {
			payload = n.cells.get(e.cell, int(e.size))
		}
		id := n.Journal.record(Event{Cause: e.cause, At: n.now, Kind: KindDeliver, Node: e.node, Peer: e.peer,
			Code: uint16(e.code), Size: uint32(e.size), Sum: sum(payload)}, nil)
		p := Packet{ID: e.cause, From: e.peer, Kind: e.code, Payload: payload}
		node, cell := e.node, e.cell
		n.slab.release(i)
		role, ctx := n.enter(node, id)
		role.Deliver(ctx, p)
		if poison {
			poisonBytes(n.short[:])
		}
		n.cells.release(cell)
	}
}

// disk is a node's, which has one.
func (n *Network) disk(node NodeID) *Disk {
	entry := &n.roles[n.RoleOf(node)]
	return entry.disks.Member(int(node - entry.span.First))
}

// payload returns the bytes of a queued packet.
func (n *Network) payload(e *event) []byte {
	if e.cell != 0 {
		return n.cells.get(e.cell, int(e.size))
	}
	return e.short[:e.size]
}

// refuse deals with an event for a node that is down or paused and reports
// whether that was all.
func (n *Network) refuse(i uint32, e *event) bool {
	down := n.status[e.node]&nodeDown != 0
	switch {
	case down && e.what == isPacket:
		n.drop(i, e, WhyDown)
	case down:
		n.Journal.record(Event{Cause: e.cause, At: n.now, Kind: KindStale, Node: e.node, Peer: Nobody, Value: int64(e.peer)}, nil)
		n.slab.release(i)
	case e.what == isTimer && e.epoch != n.nodes[e.node].epoch:
		return false
	default:
		list := n.held[e.node]
		list.push(&n.slab, i)
		n.held[e.node] = list
	}
	return true
}

// drop ends a packet.
func (n *Network) drop(i uint32, e *event, why Why) {
	n.Journal.record(Event{Cause: e.cause, At: n.now, Kind: KindDrop, Node: e.node, Peer: e.peer,
		Code: uint16(e.code), Size: uint32(e.size), Why: why}, nil)
	n.flying--
	n.cells.release(e.cell)
	n.slab.release(i)
}
