package grpc

import (
	"errors"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/protobuf"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// task is a thread of a client's program, which makes one call after the
// other.
type task struct {
	number int
	extra  bool // ordered by a visitor: it makes one call
	step   taskStep
	kind   callKind
	wrong  mistake
	call   *grpc.Call
	conn   *conn
	place  int                  // in the history; -1 while its call is not there yet
	due    [taskTimers]sim.Time // never for those that are not set

	ordered sim.EventID // of an extra one: the visitor's order

	sent, received int
	offer          pb.Offer
	stalled        bool // what it wants to send next has to wait
}

// underWay says that it has made a call, which is sent or waits for a connection.
func (t *task) underWay() bool { return t.step == taskCalling || t.step == taskWaiting && t.place >= 0 }

// taskStep says where a task is.
type taskStep uint8

const (
	taskResting taskStep = iota // between two calls
	taskWaiting                 // it wants to call, and has no connection with room
	taskCalling
	taskDone // it has made all its calls
)

// taskTimer is what a task waits for.
type taskTimer = sim.Timer

const (
	nextCall taskTimer = iota // or the deadline of a call that is not sent yet
	nextMessage
	hasRead
	taskTimers // how many there are
)

// never stands for a timer that is not set.
const never sim.Time = -1

var noTimers = [taskTimers]sim.Time{never, never, never}

// isDue says whether a timer is set and over. That of a node that was paused goes off late.
func isDue(at sim.Time, h *sim.Host) bool { return at != never && at <= h.Now() }

func (c *clientNode) set(h *sim.Host, t *task, what taskTimer, after sim.Time) {
	t.due[what] = h.Now() + after
	h.After(after, timerTask+sim.Timer(t.number)*taskTimers+what)
}

// advance does what a task waited for.
func (c *clientNode) advance(h *sim.Host, t *task, what taskTimer) {
	switch {
	case what == nextCall && t.step == taskResting:
		c.choose(h, t)
	case what == nextCall && t.step == taskWaiting:
		c.ended(h, t, grpc.Status{Code: grpc.DeadlineExceeded})
	case t.step != taskCalling:
	case what == nextMessage:
		c.send(h, t)
		t.conn.Flush(h)
	case what == hasRead:
		c.react(h, t)
		t.call.Resume()
		t.conn.Flush(h)
	}
}

// choose decides what a task of the program calls next.
func (c *clientNode) choose(h *sim.Host, t *task) {
	p := &c.w.plan
	n := c.w.begun[c.member]
	if n >= p.each {
		t.step = taskDone
		c.w.running[c.member]--
		return
	}
	c.w.begun[c.member]++
	t.kind, t.wrong, t.place = p.kind, noMistake, -1
	if p.mix {
		t.kind = callKind((c.member + n) % int(kindsOfCall))
	}
	if p.mistakes > 0 && h.Ctx().Chance(p.mistakes) {
		t.kind, t.wrong = unary, someMistake(h)
	}
	c.call(h, t)
}

// methods are those of the kinds of call.
var methods = [...]string{unary: pb.ShopPrice, serverStream: pb.ShopBrowse, clientStream: pb.ShopBuy, bothStream: pb.ShopHaggle}

// call begins a task's call. While it waits for a connection its deadline runs, as that of
// a call with gRPC's "wait for ready" does.
func (c *clientNode) call(h *sim.Host, t *task) {
	t.step = taskWaiting
	if !c.started {
		return
	}
	if t.place >= 0 {
		c.open(h, t)
		return
	}
	c.record(h, t)
	c.submit(h, t)
}

// record puts a task's call into the history.
func (c *clientNode) record(h *sim.Host, t *task) {
	t.place = c.w.begin(h.Now(), callRecord{client: c.member, kind: t.kind, mistake: t.wrong})
}

// again sends a call once more that has crossed a GOAWAY. No server has begun it, so gRPC's
// clients do that without telling their program (a "transparent retry").
func (c *clientNode) again(h *sim.Host, t *task) {
	t.step, t.call, t.due = taskWaiting, nil, noTimers
	r := &c.w.history[t.place]
	r.earlier = &attempt{r.stream, h.Ctx().Cause(), r.earlier}
	r.stream, r.refused = 0, h.Now()
	c.submit(h, t)
}

// submit sends a call, or lets it wait for a connection until its deadline.
func (c *clientNode) submit(h *sim.Host, t *task) {
	if c.conn == nil || !c.ready {
		h.Note(noteWaits, c.note(t))
	}
	if c.open(h, t); t.step == taskWaiting && c.w.plan.deadline > 0 {
		c.set(h, t, nextCall, max(c.w.deadline(t.place)-h.Now(), 0))
	}
}

// open sends a call that waits, if there is a connection, with the time that it has left.
func (c *clientNode) open(h *sim.Host, t *task) {
	left := c.w.plan.deadline
	if left > 0 {
		if left -= h.Now() - c.w.history[t.place].begun; left <= 0 {
			return // its timer is due
		}
	}
	if c.conn == nil || !c.ready {
		return
	}
	method := methods[t.kind]
	if t.wrong == noSuchMethod {
		method = unknownMethod
	}
	call, err := c.conn.grpc.Call(int64(h.Now()), method, grpc.Options{Metadata: c.metadata(h), TimeoutMicros: int64(left)})
	if err != nil {
		return // no room: it is tried again when a call ends, or with the next connection
	}
	t.step, t.call, t.conn = taskCalling, call, c.conn
	t.sent, t.received, t.stalled, t.due = 0, 0, false, noTimers
	call.User = t
	c.w.send(h.Now(), t.place, t.conn.calls, call.Stream())
	h.Note(noteCalls, c.note(t))
	c.first(h, t)
	t.conn.Flush(h)
}

// first sends what a call begins with.
func (c *clientNode) first(h *sim.Host, t *task) {
	good := c.w.goods[t.place%3]
	item := &pb.Item{Name: good.Name, Count: int32(1 + t.place%4)}
	switch t.kind {
	case unary:
		switch t.wrong {
		case noSuchGood:
			item.Name = "unicorn"
		case badCount:
			item.Count = -1
		}
		c.sendOne(h, t, item, true)
	case serverStream:
		c.sendOne(h, t, &pb.Shelf{Name: shelf}, true)
	case clientStream:
		c.send(h, t)
	case bothStream:
		t.offer = pb.Offer{Name: good.Name, Cents: good.Cents / 2}
		if c.w.plan.messages == 1 { // the first offer is the last
			t.offer.Cents = good.Cents
		}
		c.sendOne(h, t, &t.offer, false)
	}
}

// send sends the next message of a client's stream, or as many as there are if
// they take no time.
func (c *clientNode) send(h *sim.Host, t *task) {
	p := &c.w.plan
	for t.sent < p.messages && !t.stalled {
		good := c.w.item(t.sent)
		c.sendOne(h, t, &pb.Item{Name: good.Name, Count: 1}, t.sent == p.messages-1)
		if t.call.State() == grpc.Over {
			return
		}
		if p.gap > 0 && t.sent < p.messages {
			c.set(h, t, nextMessage, p.gap)
			return
		}
	}
}

// sendOne sends one message. If the call is over it does nothing: a Finished event follows.
func (c *clientNode) sendOne(h *sim.Host, t *task, m grpc.Message, last bool) {
	var err error
	if last {
		err = t.call.SendLast(m)
	} else {
		err = t.call.Send(m)
	}
	if errors.Is(err, grpc.ErrOver) {
		return
	}
	t.sent++
	c.w.tally.asked++
	if t.call.Queued() > 0 && !t.stalled {
		t.stalled = true
		c.w.tally.stalls++
		h.Note(noteStalls, c.note(t))
	}
}

// flows goes on with a call whose window is open again.
func (c *clientNode) flows(h *sim.Host, t *task) {
	t.stalled = false
	h.Note(noteFlows, c.note(t))
	if t.kind == clientStream && t.due[nextMessage] == never {
		c.send(h, t)
	}
}

// received takes a message of the server's, which takes some time to read.
func (c *clientNode) received(h *sim.Host, t *task, message []byte) {
	t.received++
	c.w.tally.answered++
	if t.kind == bothStream {
		// Only the haggler has to know what it says: the others count.
		t.offer = pb.Offer{}
		if protobuf.Unmarshal(message, &t.offer) != nil {
			t.call.Cancel()
			return
		}
	}
	if c.w.plan.read == 0 {
		c.react(h, t)
		return
	}
	t.call.Hold()
	c.set(h, t, hasRead, c.w.plan.read)
	c.w.history[t.place].read = t.due[hasRead]
}

// react answers a message that was read: a haggler offers a tenth less than
// the shop asks, and at last what it asks.
func (c *clientNode) react(h *sim.Host, t *task) {
	if t.kind != bothStream {
		return
	}
	if t.offer.Accepted {
		t.call.CloseSend()
		return
	}
	if t.sent+1 < c.w.plan.messages {
		t.offer.Cents = t.offer.Cents * 9 / 10
	}
	c.sendOne(h, t, &t.offer, false)
}

// ended takes the end of a task's call.
func (c *clientNode) ended(h *sim.Host, t *task, s grpc.Status) {
	t.step, t.due = taskResting, noTimers
	c.w.end(h.Now(), t.place, s.Code)
	c.last.status = s
	if c.last.codes = append(c.last.codes, s.Code); len(c.last.codes) > shownCodes {
		c.last.codes = c.last.codes[:copy(c.last.codes, c.last.codes[1:])]
	}
	h.Note(noteEnds, c.note(t))
	t.call = nil
	if t.extra {
		t.step = taskDone
		c.w.running[c.member]--
	} else {
		c.set(h, t, nextCall, c.w.plan.think)
	}
	c.begin(h)
}

// note is the value of a note about a call: how many calls its node has
// under way, and the call's place.
func (c *clientNode) note(t *task) int64 {
	calling := 0
	for _, other := range c.tasks {
		if other.underWay() {
			calling++
		}
	}
	return orders.Note(t.place, calling)
}
