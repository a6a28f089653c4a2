package grpc

import (
	"slices"

	"grapevine/protocols/grpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// callRecord is one call.
type callRecord struct {
	number           int // from 1
	client           int
	kind             callKind
	mistake          mistake
	stream           uint32    // 0 until it is sent
	server           int       // if it is sent
	begun, sent      sim.Time  // in between it waits for a connection
	refused          sim.Time  // when a GOAWAY made it wait for another; 0: never
	read             sim.Time  // when its client is through with the last message that it took
	ended            sim.Time  // at the client
	over, gone       bool      // gone: its client crashed, and has started again
	code             grpc.Code // at the client
	seen, serverOver bool      // the server has heard of it; it has ended it
	serverCode       grpc.Code
	earlier          *attempt // the latest that has crossed a GOAWAY
}

// attempt is a stream on which a call was sent in vain.
type attempt struct {
	stream  uint32
	refusal sim.EventID
	earlier *attempt
}

// streamAt is the stream that a call had at an event.
func (c *callRecord) streamAt(e *sim.Event) uint32 {
	stream := c.stream
	for a := c.earlier; a != nil && e.ID <= a.refusal; a = a.earlier {
		stream = a.stream
	}
	return stream
}

// connCalls are the places of the calls of one connection of a client.
type connCalls struct {
	server int
	places []int32 // by stream: 1, 3, 5, ...
}

// callsOf are those of a client's connection: nil for those of programs outside.
func (w *world) callsOf(client sim.NodeID, port uint16) *connCalls {
	return w.connections[connKey(client, port)]
}

func connKey(client sim.NodeID, port uint16) uint64 { return uint64(client)<<16 | uint64(port) }

// place finds a connection's call; -1 for one from outside.
func (t *connCalls) place(stream uint32) int {
	if i := int(stream / 2); t != nil && i < len(t.places) {
		return int(t.places[i])
	}
	return -1
}

// begin writes a call into the history.
func (w *world) begin(now sim.Time, c callRecord) int {
	c.begun, c.number = now, len(w.history)+1
	w.history = lab.Append(w.history, c)
	w.tally.calls[c.kind]++
	return len(w.history) - 1
}

// deadline is when a call's time is up; sim.Forever if never.
func (w *world) deadline(place int) sim.Time {
	if w.plan.deadline == 0 {
		return sim.Forever
	}
	return w.history[place].begun + w.plan.deadline
}

// send writes down on which connection and stream a call goes out.
func (w *world) send(now sim.Time, place int, t *connCalls, stream uint32) {
	c := &w.history[place]
	c.sent, c.server, c.stream = now, t.server, stream
	for len(t.places) < int(c.stream/2) {
		t.places = append(t.places, -1) // a stream whose call could not begin
	}
	t.places = append(t.places, int32(place))
}

// end writes down how a call ended at its client.
func (w *world) end(now sim.Time, place int, code grpc.Code) {
	c, t := &w.history[place], &w.tally
	c.over, c.ended, c.code = true, now, code
	t.ended++
	t.codes[min(int(code), len(t.codes)-1)]++
	took := now - c.begun
	if code == grpc.OK {
		t.took += took
		t.worst = max(t.worst, took)
	}
	if took > orders.MaxWait && w.late == 0 {
		w.late = c.number
	}
	w.compare(c)
	// What a server has taken on, and then not ended or only with the connection, is lost.
	// Of a crash the client may learn nothing before its deadline.
	if c.serverCode == grpc.Unavailable || c.seen && !c.serverOver && (code == grpc.Unavailable || w.crashed(c)) {
		t.lost = append(t.lost, c.number)
	}
}

// endAtServer writes down how a call ended at its server.
func (w *world) endAtServer(place int, code grpc.Code) {
	if place < 0 {
		return
	}
	c := &w.history[place]
	c.serverOver, c.serverCode = true, code
	w.compare(c)
}

// compare counts a call that has ended with OK at one end only.
func (w *world) compare(c *callRecord) {
	if c.over && c.serverOver && !c.gone && (c.code == grpc.OK) != (c.serverCode == grpc.OK) {
		w.tally.disagree = append(w.tally.disagree, c.number)
	}
}

// abandon closes the calls of a client's last life.
func (w *world) abandon(member int) {
	for i := range w.history {
		if c := &w.history[i]; c.client == member && !c.over {
			c.over, c.gone = true, true
			if w.stranded(c) {
				w.tally.lost = append(w.tally.lost, c.number)
			}
		}
	}
}

// lost are the numbers of the calls that are lost with their connection. A client may never learn
// of its server's crash, so a call counts when it is stranded, too, and not only when it ends.
func (w *world) lost() []int {
	lost, crashed := slices.Clip(w.tally.lost), false
	for i := range w.plan.servers {
		crashed = crashed || lab.CrashedSince(w.net, w.server(i), 0)
	}
	for i := 0; crashed && i < w.plan.clients; i++ {
		c := w.clients.Member(i)
		if c == nil {
			continue
		}
		for _, t := range c.tasks {
			if t.step == taskCalling && w.stranded(&w.history[t.place]) {
				lost = append(lost, t.place+1)
			}
		}
	}
	return lost
}

// stranded says of a call without an end that it has hung, and that its server crashed with it meanwhile.
func (w *world) stranded(c *callRecord) bool {
	if !c.seen || c.serverOver || !w.overdue(c) {
		return false
	}
	return lab.LivesUntil(w.net, w.server(c.server), c.sent) <= min(w.net.Now(), lab.LivesUntil(w.net, sim.NodeID(c.client), c.begun))
}

// overdue says of a call without an end that its client has waited too long: until now, or until it crashed.
func (w *world) overdue(c *callRecord) bool {
	limit := c.begun + orders.MaxWait
	return w.net.Now() > limit && lab.LivesUntil(w.net, sim.NodeID(c.client), c.begun) > limit
}

// crashed says whether a call's server has been down since it was sent.
func (w *world) crashed(c *callRecord) bool {
	return lab.CrashedSince(w.net, w.server(c.server), c.sent)
}

// hangs is the number of the first call that was found to take too long, 0 if none was.
func (w *world) hangs() int {
	for ; w.hung < len(w.history); w.hung++ {
		c := &w.history[w.hung]
		if !c.over && w.net.Up(sim.NodeID(c.client)) {
			break
		}
		if w.late == 0 && (!c.over || c.gone) && w.overdue(c) {
			w.late = c.number
		}
	}
	if w.late == 0 && w.hung < len(w.history) && w.net.Now()-w.history[w.hung].begun > orders.MaxWait {
		w.late = w.history[w.hung].number
	}
	return w.late
}
