package grpc

import (
	"slices"
	"strings"

	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/services"
	"grapevine/protocols/http2"
	"grapevine/protocols/machine"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// serverNode is a server: the shop, and the services that every server offers.
type serverNode struct {
	sim.Idle
	w       *world
	router  *services.Router
	conns   []*conn
	jobs    []job
	free    []int              // of jobs
	byCall  map[*grpc.Call]int // to jobs; only looked up
	timer   driver.Timer
	closing bool // it takes no new connections
}

// job is one call that the server has not ended, or not told the end of.
type job struct {
	call     *grpc.Call // nil: free
	conn     *conn
	place    int  // -1 for calls from outside
	slow     bool // it is the shop's: a message takes some time
	working  bool
	received int
	message  []byte // that is worked on
	stalled  bool
	due      sim.Time // when the work is done; never if there is none
}

const (
	timerReopen    = driver.TimersOwn
	timerJob       = timerReopen + 1 // the first of the jobs'
	reopenAfter    = 3 * sim.Second
	shopPathPrefix = "/" + services.ShopService + "/"
)

func (k *serverNode) Start(h *sim.Host) {
	k.router = services.NewRouter(k.w.registry, k.w.goods)
	k.byCall = map[*grpc.Call]int{}
	h.Listen(grpcPort)
}

func (k *serverNode) Opened(h *sim.Host, s *sim.Stream) {
	if k.closing { // the handshake began before the shutdown; a real listener resets those when it closes
		s.Abort()
		return
	}
	calls, config, end := k.w.callsOf(s.Peer(), s.PeerPort()), k.w.plan.config, grpc.NewServer
	if calls == nil {
		end = grpc.NewTolerantServer
		if k.w.plan.window == usualWindow {
			config.HTTP2.StreamWindowBytes = 0
		}
	}
	p := newConn(end(config), s, calls, k)
	k.conns = append(k.conns, p)
	p.Machine.Tick(int64(h.Now()))
	p.Flush(h)
	k.arm(h)
}

func (k *serverNode) Data(h *sim.Host, s *sim.Stream) {
	p := s.User.(*conn)
	p.Read(h)
	p.Flush(h)
	for i := range k.jobs {
		if j := &k.jobs[i]; j.working {
			k.w.tally.waits(j.place, j.call.Unread())
		}
	}
	k.settle(h, p)
	k.arm(h)
}

func (k *serverNode) Writable(h *sim.Host, s *sim.Stream) {
	p := s.User.(*conn)
	p.Flush(h)
	k.settle(h, p)
}

func (k *serverNode) Closed(h *sim.Host, s *sim.Stream) {
	p := s.User.(*conn)
	p.Machine.Closed(int64(h.Now()))
	p.Drain(h)
	k.settle(h, p)
	k.conns = slices.DeleteFunc(k.conns, func(other *conn) bool { return other == p })
	if k.closing && len(k.conns) == 0 {
		h.After(reopenAfter, timerReopen)
	}
}

func (k *serverNode) Wake(h *sim.Host, t sim.Timer) {
	switch t {
	case driver.TimerMachine:
		k.timer.Clear(h)
		k.router.Tick(int64(h.Now()))
		for _, p := range k.conns {
			p.Machine.Tick(int64(h.Now()))
			p.Flush(h)
			k.settle(h, p)
		}
	case timerReopen:
		if k.closing && len(k.conns) == 0 {
			k.closing = false
			h.Listen(grpcPort)
			h.Note(noteOpens, 0)
		}
	default:
		i := int(t - timerJob)
		if j := &k.jobs[i]; j.call != nil && isDue(j.due, h) {
			k.worked(h, j)
		}
	}
	k.arm(h)
}

// arm sets the timer for what the connections and services wait for.
func (k *serverNode) arm(h *sim.Host) {
	k.timer.Set(h, machine.At(k.router.Deadline()))
	for _, p := range k.conns {
		k.timer.Set(h, p.Machine.Deadline())
	}
}

// event takes what happened on a connection.
func (k *serverNode) event(h *sim.Host, p *conn, e grpc.Event) {
	if e.Kind == grpc.Closed && e.Err != http2.ErrDisconnected {
		orders.TellEnd(k.w.tell, k.w.net.Name(h.Self()), e.Err)
	}
	if e.Call == nil {
		return
	}
	if e.Kind == grpc.Start {
		k.starts(h, p, e.Call)
	}
	i, ok := k.byCall[e.Call]
	if !ok {
		return
	}
	j := &k.jobs[i]
	switch e.Kind {
	case grpc.Received:
		j.received++
		if j.slow && k.w.plan.work > 0 {
			// It is read when it is worked on; until then nothing more is.
			j.working, j.message = true, append(j.message[:0], e.Message...)
			j.due = h.Now() + k.w.plan.work
			e.Call.Hold()
			h.After(k.w.plan.work, timerJob+sim.Timer(i))
			return
		}
	case grpc.Writable:
		if j.stalled {
			j.stalled = false
			h.Note(noteFlows, k.note(j))
		}
		if j.working {
			return // Resume follows the work
		}
	}
	k.handle(h, j, e)
}

// handle lets the services act on an event.
func (k *serverNode) handle(h *sim.Host, j *job, e grpc.Event) {
	if j.slow && e.Kind == grpc.Received && j.received == 1 && k.w.plan.metadata {
		j.call.SendHeader(grpc.Metadata{{Key: "served-by", Value: k.w.net.Name(h.Self())}})
	}
	k.router.Handle(int64(h.Now()), e)
	if j.call.Queued() > 0 && !j.stalled {
		j.stalled = true
		k.w.tally.stalls++
		h.Note(noteStalls, k.note(j))
	}
}

// starts takes on a call.
func (k *serverNode) starts(h *sim.Host, p *conn, call *grpc.Call) {
	if len(k.free) == 0 {
		k.free = append(k.free, len(k.jobs))
		k.jobs = append(k.jobs, job{})
	}
	i := k.free[len(k.free)-1]
	k.free = k.free[:len(k.free)-1]
	j := &k.jobs[i]
	*j = job{call: call, conn: p, place: p.calls.place(call.Stream()), slow: strings.HasPrefix(call.Method, shopPathPrefix), message: j.message[:0], due: never}
	k.byCall[call] = i
	if j.place >= 0 {
		k.w.history[j.place].seen = true
	}
	h.Note(noteStarts, k.note(j))
}

// worked ends the work on a message.
func (k *serverNode) worked(h *sim.Host, j *job) {
	p := j.conn
	j.working, j.due = false, never
	if j.call.State() != grpc.Over {
		k.handle(h, j, grpc.Event{Kind: grpc.Received, Call: j.call, Message: j.message})
		if j.call.Queued() == 0 {
			j.call.Resume() // else the service waits for Writable
		}
	}
	p.Flush(h)
	k.settle(h, p)
}

// settle forgets the calls of a connection that are over and sent.
func (k *serverNode) settle(h *sim.Host, p *conn) {
	for i := range k.jobs {
		j := &k.jobs[i]
		if j.call == nil || j.conn != p || j.call.State() != grpc.Over || j.call.Queued() > 0 {
			continue
		}
		code := j.call.Status().Code
		k.w.endAtServer(j.place, code)
		note := noteServed
		if j.working || code == grpc.Canceled || code == grpc.DeadlineExceeded || code == grpc.Unavailable {
			note = noteStops
		}
		delete(k.byCall, j.call)
		k.free = append(k.free, i)
		j.call, j.conn, j.working = nil, nil, false
		h.Note(note, k.note(j)|int64(code)<<48)
	}
}

// note is the value of a note about a call, as clientNode.note has it.
func (k *serverNode) note(j *job) int64 { return orders.Note(j.place, len(k.byCall)) }

// Accepts and Order take "shutdown": the calls there are go on, new ones are
// not taken, and when all are over the server begins anew.
func (k *serverNode) Accepts(args []string) error {
	if len(args) != 1 || args[0] != "shutdown" {
		return lab.Say("a server takes the order \"shutdown\"", "服务器只接受命令“shutdown”")
	}
	return nil
}

func (k *serverNode) Order(h *sim.Host, args []string) {
	if k.closing {
		return
	}
	k.closing = true
	h.Unlisten(grpcPort)
	h.Note(noteShuts, int64(len(k.byCall)))
	for _, p := range k.conns {
		p.grpc.Shutdown()
	}
	k.router.Shutdown() // behind the GOAWAY, or a watcher would ask again on this connection
	for _, p := range k.conns {
		p.Flush(h)
		if p.calls == nil { // only programs outside watch
			k.settle(h, p)
		}
	}
	if len(k.conns) == 0 {
		h.After(reopenAfter, timerReopen)
	}
}
