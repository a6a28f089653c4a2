package ownrpc

import (
	"grapevine/protocols/field"
	"grapevine/protocols/rpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// ioWorld is a run of rpc/io: the clients' machines, then one server for each
// model.
type ioWorld struct {
	plan    *ioPlan
	net     *sim.Network
	way     sim.Link
	clients *sim.Hosts[*ioClient]
	count   int // of the clients' machines
	servers []*sim.Hosts[*ioServer]
	tallies []*ioTally
	book    *ioBook // nil: there are too many to be told of
}

// The kinds of packets.
const (
	kindIORequest uint8 = iota
	kindIOReply
	kindIOStream
	kindIORefusal
	kindIOAgain
)

var ioKinds = []lab.Kind{
	kindIORequest: {ID: "request", Name: lab.Text{En: "request", Zh: "请求"}, Label: lab.Text{En: "a request, or half of one", Zh: "一个请求，或者半个"}, Mark: "Q", Color: lab.Orange},
	kindIOReply:   {ID: "reply", Name: lab.Text{En: "reply", Zh: "应答"}, Label: lab.Text{En: "the answer", Zh: "应答"}, Mark: "R", Color: lab.Green},
	kindIOStream:  {ID: "stream", Name: lab.Text{En: "stream", Zh: "流"}, Label: lab.Text{En: "TCP's own: handshake, acknowledgement, end", Zh: "TCP 自身的包：握手、确认、结束"}, Mark: "S", Color: lab.Yellow},
	kindIORefusal: {ID: "reset", Name: lab.Text{En: "reset", Zh: "重置"}, Label: lab.Text{En: "the connection is turned away", Zh: "连接被拒"}, Mark: "X", Color: lab.Pink},
	kindIOAgain:   {ID: "again", Name: lab.Text{En: "repetition", Zh: "重传"}, Label: lab.Text{En: "the same bytes once more", Zh: "同样的字节再发一次"}, Mark: "A", Color: lab.Blue},
}

// The states of nodes.
const (
	ioStateIdle uint8 = iota
	ioStateBusy
	ioStateWaiting
	ioStateLate
)

var ioStates = []lab.State{
	ioStateIdle:    {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	ioStateBusy:    {ID: "busy", Label: lab.Text{En: "computes", Zh: "正在计算"}, Shape: "disc", Color: lab.Orange},
	ioStateWaiting: {ID: "waiting", Label: lab.Text{En: "waits", Zh: "等待"}, Shape: "bar", Color: lab.Blue},
	ioStateLate:    {ID: "late", Label: lab.Text{En: "an answer is overdue", Zh: "应答超时"}, Shape: "ring", Color: lab.Pink},
}

// The notes of servers; the value is a connection's number there.
const (
	noteIOTakes uint16 = iota
	noteIOAnswers
	noteIOStalls
	noteIORefuses // no value
)

func (w *ioWorld) build() {
	w.count = w.plan.machines()
	var targets []sim.NodeID
	if w.plan.tells {
		w.book = &ioBook{open: map[ioEnd]int{}, said: sayings{net: w.net}}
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
	client := w.net.AddRole("client", w.count, w.clients)
	for i, model := range w.plan.models {
		servers := sim.NewHosts(1, func(int) *ioServer { return &ioServer{plan: w.plan, model: model, tally: w.tallies[i]} })
		servers.Limits, servers.Marks = limits, marks
		role := w.net.AddRole(ioRoles[model], 1, servers)
		w.servers = append(w.servers, servers)
		w.net.Connect(client, role, w.way)
		w.net.Connect(role, client, w.way)
	}
}

func (w *ioWorld) world() *lab.World {
	w.net.Finished = w.over
	world := &lab.World{
		Net: w.net,
		// The last answers may come late, and the network may be slow.
		End:      w.plan.stop + w.plan.limit + ioPatience + 20*(w.way.Delay+w.way.Jitter),
		State:    w.state,
		Inspect:  w.inspect,
		Card:     w.card,
		Talk:     talkIO,
		Say:      w.say,
		Quiet:    w.quiet,
		Why:      w.reasons(),
		Metrics:  w.metrics,
		Curves:   w.curves(),
		CurveMax: ioCurveMax,
		Checks:   []lab.Check{w.checkAnswered(), w.checkAccepted()},
	}
	if w.plan.tells {
		world.Trace, world.Doing = w.trace, w.book.doings.Of
	}
	return world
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

func (w *ioWorld) state(node sim.NodeID) uint8 {
	if int(node) < w.count {
		return w.clientState(w.clients.Member(int(node)))
	}
	s, _ := w.server(node)
	if s == nil {
		return ioStateIdle
	}
	state := ioStateIdle
	for i := range s.cpu.cores {
		if s.cpu.cores[i].thread != nobody {
			return ioStateBusy
		}
	}
	for i := range s.workers {
		if s.cpu.threads[i].state == threadBlocked && s.workers[i].wait == ioForDatabase {
			state = ioStateWaiting
		}
	}
	return state
}

func (w *ioWorld) clientState(c *ioClient) uint8 {
	state := ioStateIdle
	if c != nil {
		for i := range c.calls {
			switch a := &c.calls[i]; {
			case a.state == ioAwaiting && a.late:
				return ioStateLate
			case a.state == ioAwaiting:
				state = ioStateWaiting
			}
		}
	}
	return state
}

func talkIO(t lab.Talk) lab.Dissect {
	if t.Port != ioPort || t.Datagram {
		return nil
	}
	return func(said []byte) []field.Field { return rpc.DissectStream(rpc.OverStream, said) }
}

// quiet is for the packets that come where no connection waits for a thread of the pool.
func (w *ioWorld) quiet(e *sim.Event) bool {
	if e.Kind != sim.KindDeliver {
		return false
	}
	s, _ := w.server(e.Node)
	return s == nil || s.queue.len() == 0
}

func (w *ioWorld) say(e *sim.Event) lab.Text {
	number := w.book.said.about(e)
	switch e.Code {
	case noteIOTakes:
		return lab.Say("takes #%d, on connection %d", "接到 #%d，来自连接 %d", number, e.Value)
	case noteIOAnswers:
		return lab.Say("answers #%d, on connection %d", "应答 #%d，来自连接 %d", number, e.Value)
	case noteIOStalls:
		if w.plan.loops > 1 {
			return lab.Say("has a loop that stands still: it waits for the database on behalf of #%d", "有一个事件循环停住了：它在替 #%d 等数据库", number)
		}
		return lab.Say("stands still: its loop waits for the database on behalf of #%d", "整个停住：事件循环在替 #%d 等数据库", number)
	}
	return lab.Text{En: "turns a connection away: there is no room", Zh: "拒绝一个连接：没有余地了"}
}

func (w *ioWorld) checkAnswered() lab.Check {
	late := func() (sum int) {
		for _, t := range w.tallies {
			sum += t.late
		}
		return sum
	}
	return lab.Check{
		Name: "answered", Kind: lab.Always,
		Claim: lab.Say("Every request is answered within %v.", "每个请求都在 %v 内得到应答。", w.plan.limit),
		Holds: func() bool { return late() == 0 && w.asleep() == sim.Nobody },
		Detail: func() lab.Text {
			if client := w.asleep(); late() == 0 && client != sim.Nobody {
				return lab.Say("%s is paused, and has had no answer within %v", "%s 暂停了，过了 %v 还没有拿到应答", w.net.Name(client), w.plan.limit)
			}
			if late() == 0 {
				slowest := w.tallies[0]
				for _, t := range w.tallies {
					if t.asked == 0 {
						return lab.Say("%s/0 was sent no request", "没有请求发给 %s/0", ioRoles[t.model])
					}
					if t.slowest > slowest.slowest {
						slowest = t
					}
				}
				return lab.Say("the slowest took %v, at %s/0", "最慢的用了 %v，在 %s/0", slowest.slowest, ioRoles[slowest.model])
			}
			for _, t := range w.tallies {
				switch {
				case t.late == 0:
				case t.lostFirst && t.lateFirst > 0:
					return lab.Say("#%d to %s/0 gets no answer: its connection was lost", "发给 %[2]s/0 的 #%[1]d 得不到应答：连接断了", t.lateFirst, ioRoles[t.model])
				case t.lostFirst:
					return lab.Say("a request to %s/0 gets no answer: its connection was lost", "发给 %s/0 的一个请求得不到应答：连接断了", ioRoles[t.model])
				case t.lateFirst > 0:
					return lab.Say("#%d to %s/0 had no answer within %v", "发给 %[2]s/0 的 #%[1]d 过了 %[3]v 还没有应答", t.lateFirst, ioRoles[t.model], w.plan.limit)
				default:
					return lab.Say("a request to %s/0 had no answer within %v", "发给 %s/0 的一个请求过了 %v 还没有应答", ioRoles[t.model], w.plan.limit)
				}
			}
			return lab.Text{}
		},
	}
}

func (w *ioWorld) checkAccepted() lab.Check {
	return lab.Check{
		Name: "accepted", Kind: lab.Always,
		Claim: lab.Text{En: "No connection is turned away.", Zh: "没有连接被拒绝。"},
		Holds: func() bool {
			for _, t := range w.tallies {
				if t.refused > 0 {
					return false
				}
			}
			return true
		},
		Detail: func() lab.Text {
			for _, t := range w.tallies {
				if t.refused > 0 && !t.whenFull.noMemory {
					return lab.Say("%s/0 had no room for one more: its %d threads were taken, and its queue was full", "%s/0 再也容不下一个：%d 个线程都被占用，排队的连接也已达上限",
						ioRoles[t.model], w.plan.pool)
				}
				if t.refused > 0 {
					return lab.Say("%s/0 had no room for one more: threads %d, memory %d MiB", "%s/0 再也容不下一个：已有 %d 个线程，用了 %d MiB",
						ioRoles[t.model], t.threadsMax, t.memoryMax>>20)
				}
			}
			return lab.Text{En: "none was turned away for want of room", Zh: "没有连接因为容不下而被拒绝"}
		},
	}
}
