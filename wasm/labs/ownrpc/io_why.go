package ownrpc

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// ioCrowd is how many wait at a server at an instant. Where there are too many requests to
// be told of, it is all that is known of why one is late.
type ioCrowd struct {
	at       sim.Time
	queued   int // connections, for a thread of the pool
	runnable int // threads, for a core
	ready    int // connections, for their loop
	threads  int
	noMemory bool // for one more connection
}

func (s *ioServer) crowd(now sim.Time) ioCrowd {
	c := ioCrowd{at: now, queued: s.queue.len(), runnable: s.cpu.ready.len(), threads: s.cpu.living, noMemory: s.outOfMemory()}
	for i := 0; s.model == ioLoop && i < len(s.workers); i++ {
		c.ready += s.workers[i].ready.len()
	}
	return c
}

func (w *ioWorld) reasons() lab.Reasons {
	return lab.Reasons{Event: w.whyEvent, Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

func (w *ioWorld) serverID(t *ioTally) sim.NodeID { return sim.NodeID(w.count + t.index) }

// crowded is why so many wait; nil if none do.
func (w *ioWorld) crowded(past *lab.Past, t *ioTally, c ioCrowd) lab.Causes {
	p, server := w.plan, w.net.Name(w.serverID(t))
	switch {
	case c.queued > 0:
		causes := lab.All(past.Setting("model"), past.Setting("pool"), past.Setting("requests"), w.unclosed(past, t, c.at))
		if p.idle > 0 {
			causes = lab.All(causes, past.Setting("idle"))
		}
		return lab.At(c.at, "%s has no thread free: each stays with one connection until that is closed, even while nothing comes", "%s 没有空闲线程：每个线程守着一条连接直到它关闭，没有请求时也不离开", server).Because(causes)
	case c.runnable > 0:
		return lab.At(c.at, "threads wait for a core at %s: %d; and each switch costs time", "%s 上有 %d 个线程在等 CPU 核，每次切换还要花时间", server, c.runnable).
			Because(past.Setting("cores"), w.work(past), past.Setting("switch"))
	case c.ready > 0 && p.blocking && p.wait > 0:
		return lab.At(c.at, "the loop serves nobody else while a handler waits for the database; connections that are ready: %d", "处理函数等数据库时，事件循环顾不上别人；已就绪的连接有 %d 个", c.ready).
			Because(past.Setting("blocking"), past.Setting("wait"))
	case c.ready > 0:
		return lab.At(c.at, "a loop serves one connection after the other; connections that are ready: %d", "事件循环逐个服务连接，已就绪的有 %d 个", c.ready).
			Because(w.work(past), past.Setting("loops"), lab.If(p.loops > p.cores, past.Setting("cores")))
	}
	return nil
}

// work is the setting that accounts for most of a request's CPU time.
func (w *ioWorld) work(past *lab.Past) lab.Causes {
	const steps = 6 // a read, two decoders, two encoders, a write
	if steps*w.plan.step > w.plan.cpu {
		return past.Setting("step")
	}
	return past.Setting("cpu")
}

// hindered are the faults that keep clients from closing their connections between two
// instants, but for the crashes before, which unclosed has.
func (w *ioWorld) hindered(past *lab.Past, t *ioTally, from, until sim.Time) lab.Causes {
	var faults lab.Causes
	for client := range sim.NodeID(w.count) {
		if past.Crashes(client, from, from) == nil {
			faults = lab.All(faults, past.Stopped(client, from, until), past.Rules(client, w.serverID(t), from, until, "cut"))
		}
	}
	return lab.At(0, "a client cannot close the connections that have threads", "占着线程的那些连接，客户端关不掉").OnlyBecause(faults)
}

// unclosed are the crashes of clients in a server's life until an instant.
func (w *ioWorld) unclosed(past *lab.Past, t *ioTally, at sim.Time) lab.Causes {
	var since sim.Time
	if crash := past.LastCrash(w.serverID(t), at); len(crash) > 0 {
		since = crash[0].At
	}
	var crashes lab.Causes
	for client := range w.count {
		if crash := past.LastCrash(sim.NodeID(client), at); len(crash) > 0 && crash[0].At > since {
			crashes = lab.All(crashes, crash)
		}
	}
	return lab.At(0, "a client that crashes closes none of its connections", "客户端崩溃时不会关闭它的连接").OnlyBecause(crashes)
}

// noRoom is why a server turns connections away.
func (w *ioWorld) noRoom(past *lab.Past, t *ioTally) lab.Causes {
	c := t.whenFull
	if !c.noMemory {
		return lab.At(c.at, "its queue of connections is full", "排队的连接已达上限").Because(w.crowded(past, t, ioCrowd{at: c.at, queued: 1}), past.Setting("backlog"))
	}
	stacks := lab.At(c.at, "each connection has a thread, and each of the %d threads a stack", "每个连接一个线程，%d 个线程各占一块栈", c.threads).Because(past.Setting("model"), past.Setting("stack"))
	if t.model == ioPool {
		stacks = lab.At(c.at, "each of its %d threads has a stack", "它的 %d 个线程各占一块栈", c.threads).Because(past.Setting("pool"), past.Setting("stack"))
	}
	return lab.At(c.at, "its memory is used up", "它的内存用完了").Because(lab.If(t.model != ioLoop, stacks), w.unclosed(past, t, c.at), past.Setting("memory"))
}

// The stages of a request.
const (
	ioTravels = iota
	ioUnread
	ioQueries
	ioUnreplied
	ioReturns
)

// stages are the instants at which a request's stages began, as far as it has come until
// an event, or now; and the event with which it was sent.
func (w *ioWorld) stages(past *lab.Past, r *ioRequest, until sim.EventID) (began []sim.Time, sent *sim.Event) {
	for _, s := range r.steps {
		e := past.Find(s.event)
		if e == nil || until != 0 && s.event > until {
			break
		}
		stage := -1
		switch s.what {
		case ioSends:
			stage, sent = ioTravels, e
		case ioComes, ioComesTooSoon, ioComesQueued:
			stage = ioUnread
		case ioRead:
			if stage = ioQueries; w.plan.wait == 0 {
				stage = ioUnreplied
			}
		case ioFound:
			stage = ioUnreplied
		case ioReplied:
			stage = ioReturns
		}
		for sent != nil && len(began) <= stage {
			began = append(began, e.At)
		}
	}
	return began, sent
}

// whyStage is why a stage of a request takes from one instant until another.
func (w *ioWorld) whyStage(past *lab.Past, number, stage int, client sim.NodeID, from, until sim.Time) lab.Causes {
	r := w.book.of(number)
	t, way := w.tallies[r.server], orders.Way{Past: past, Link: w.link, Port: r.client.port}
	server := w.serverID(t)
	causes := past.Stopped(server, from, until)
	costs := lab.All(w.work(past), lab.If(w.plan.switchCost > w.plan.cpu, past.Setting("switch")))
	switch stage {
	case ioTravels, ioReturns:
		what, sender, receiver := lab.Say("#%d", "#%d ", number), client, server
		if stage == ioReturns {
			what, sender, receiver = lab.Say("the answer to #%d", "#%d 的应答", number), server, client
		}
		slow := lab.At(from, "%s is on its way for %v", "%s在路上走了 %v", what, until-from).Because(way.Length())
		if stage == ioReturns && until-from > 2*lab.Longest(w.link) { // it has spent most of the time at its server
			slow = lab.At(from, "%s takes %v to be encoded, written and sent", "%s经过编码、写出和传送，用了 %v", what, until-from).Because(lab.Or(causes, costs))
		}
		return lab.Or(way.HeldUp(what, sender, receiver, from, until), slow)
	case ioQueries:
		return lab.At(from, "#%d waits %v for the database", "#%d 等数据库等了 %v", number, until-from).Because(causes, past.Setting("wait"))
	}
	crowd := ioCrowd{at: from}
	for _, s := range r.steps {
		switch counts := stage == ioUnread && s.what == ioComes || stage == ioUnreplied && s.what == ioFound; {
		case stage == ioUnread && s.what == ioComesQueued:
			crowd.queued = 1
		case counts && t.model == ioLoop:
			crowd.ready = int(s.count)
		case counts:
			crowd.runnable = int(s.count)
		}
	}
	if crowd.queued > 0 {
		causes = lab.All(causes, w.hindered(past, t, from, until))
	}
	if causes = lab.All(causes, w.crowded(past, t, crowd)); causes == nil {
		causes = costs
	}
	if stage == ioUnread {
		return lab.At(from, "#%[1]d waits %[3]v at %[2]s to be read", "#%d 在 %s 上等待读取，等了 %v", number, w.net.Name(server), until-from).Because(causes)
	}
	return lab.At(from, "#%d waits %v for its reply to be made", "#%d 等应答写好等了 %v", number, until-from).Because(causes)
}

// whyRequest is where a request has spent most of its time, or else where it is.
func (w *ioWorld) whyRequest(past *lab.Past, number int, longest bool) lab.Causes {
	r := w.book.of(number)
	if r == nil || len(r.steps) == 0 || past.Find(r.steps[0].event) == nil {
		return nil
	}
	t, first, end := w.tallies[r.server], past.Find(r.steps[0].event), past.Now()
	if e := past.Find(r.ended); e != nil {
		end = e.At
	}
	if longest { // of a late request: its client's crash ends the wait, and is not what made it long
		end = min(end, lab.LivesUntil(w.net, first.Node, first.At)-1)
	}
	for _, s := range r.steps {
		if s.what == ioTurnedAway {
			return past.Event(past.Find(s.event))
		}
	}
	if crashed := lab.All(past.Crashes(first.Node, first.At, end), past.Crashes(w.serverID(t), first.At, end)); crashed != nil && r.fate != ioIsAnswered && r.fate != ioIsLate {
		return crashed[:1]
	}
	began, _ := w.stages(past, r, r.ended)
	for len(began) > 1 && began[len(began)-1] > end {
		began = began[:len(began)-1]
	}
	if (r.fate == ioIsLost || r.fate == ioIsGivenUp) && len(began) <= ioUnread {
		if broken := orders.Broken(past, first.Node, w.serverID(t), past.Find(r.ended)); broken != nil {
			return broken
		}
		if r.fate == ioIsLost && t.refused > 0 {
			return lab.At(end, "its connection was turned away before it came", "请求还没到，它的连接就被拒绝了").Because(w.noRoom(past, t))
		}
	}
	if began == nil {
		return lab.At(first.At, "its client is a slow one, which sends the rest %v later", "它的客户端是慢速的，过 %v 才发另一半", ioHalfWait).Because(past.Setting("slow"), past.Stopped(first.Node, first.At, end))
	}
	stage := len(began) - 1
	began = append(began, end)
	for i := 0; longest && i < len(began)-1; i++ {
		if began[i+1]-began[i] > began[stage+1]-began[stage] {
			stage = i
		}
	}
	return w.whyStage(past, number, stage, first.Node, began[stage], began[stage+1])
}

func (w *ioWorld) whyMessage(past *lab.Past, number int) lab.Causes {
	r := w.book.of(number)
	if r != nil && r.fate == ioIsAnswered {
		return lab.At(0, "all its steps together take no longer than the limit", "它的各个步骤加起来没有超过时限").Because(past.Setting("limit"))
	}
	return w.whyRequest(past, number, r != nil && r.fate == ioIsLate)
}

func (w *ioWorld) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	if e.Kind != sim.KindNote {
		return nil
	}
	number := w.book.said.about(e)
	switch r := w.book.of(number); {
	case e.Code == noteIORefuses:
		return w.noRoom(past, w.tallies[int(e.Node)-w.count])
	case e.Code == noteIOStalls:
		return lab.At(e.At, "its handler waits for the answer instead of handing the thread back", "处理函数一直等结果，不把线程交还给事件循环").Because(past.Setting("blocking"))
	case r == nil:
	case e.Code == noteIOAnswers:
		return lab.At(e.At, "the work on #%d is done", "#%d 处理完了", number).Because(past.Setting("cpu"), past.Setting("wait"))
	default:
		if began, sent := w.stages(past, r, e.ID); len(began) > ioUnread {
			return lab.At(e.At, "a thread has come to it", "轮到线程来处理它了").Because(lab.At(sent.At, "%s sends #%d", "%s 发出 #%d", w.net.Name(sent.Node), number))
		}
	}
	return nil
}

func (w *ioWorld) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	state, now := w.state(node), past.Now()
	if s, t := w.server(node); s != nil {
		causes := lab.At(0, "none of the connections that its threads look after has anything to read or write", "它的线程照看的连接，现在都没有东西可读可写")
		switch state {
		case ioStateBusy:
			causes = lab.At(0, "a thread is at a connection: it accepts, reads, computes or writes", "有线程在处理连接：接受、读取、计算或写出")
		case ioStateWaiting:
			causes = lab.At(0, "a thread is blocked until the database answers", "有线程阻塞着，在等数据库的结果").Because(past.Setting("wait"))
		}
		return lab.All(causes, w.crowded(past, t, s.crowd(now)))
	}
	if state == ioStateIdle {
		return lab.At(0, "none of its connections waits for an answer", "它的连接都没有在等应答")
	}
	var oldest *ioCaller
	for i, calls := 0, w.clients.Member(int(node)).calls; i < len(calls); i++ {
		if a := &calls[i]; a.state == ioAwaiting && (oldest == nil || a.sent < oldest.sent) {
			oldest = a
		}
	}
	if oldest.request > 0 {
		return orders.Awaits(oldest.request-1, oldest.sent, w.whyRequest(past, oldest.request, false))
	}
	t := w.tallies[oldest.server]
	return lab.At(oldest.sent, "it waits for an answer from %s", "它在等 %s 的应答", w.net.Name(w.serverID(t))).
		Because(past.Between(node, w.serverID(t), oldest.sent, now), w.crowded(past, t, t.server.crowd(now)))
}

func (w *ioWorld) whyCheck(past *lab.Past, name string) lab.Causes {
	var first *ioTally
	for _, t := range w.tallies {
		if name == "accepted" && t.refused > 0 && (first == nil || t.whenFull.at < first.whenFull.at) ||
			name == "answered" && t.late > 0 && (first == nil || t.whenLate.at < first.whenLate.at) {
			first = t
		}
	}
	switch asleep := w.asleep(); {
	case name == "answered" && asleep != sim.Nobody && (first == nil || first.whenLate.at > w.living(int(asleep)).sweeps+w.plan.limit):
		return past.StoppedNow(asleep)
	case first == nil:
		return nil
	case name == "accepted":
		return w.noRoom(past, first)
	case first.lateFirst > 0:
		return w.whyRequest(past, first.lateFirst, true)
	}
	var causes lab.Causes
	at := first.whenLate.at
	for client := range w.count {
		causes = lab.All(causes, past.Between(sim.NodeID(client), w.serverID(first), at-w.plan.limit, at))
	}
	// What takes half of the limit by itself is a cause.
	causes = lab.All(causes, lab.If(2*w.plan.wait >= w.plan.limit, past.Setting("wait")),
		lab.If(4*(w.link.Delay+w.link.Jitter) >= w.plan.limit, orders.Way{Past: past, Link: w.link}.Length()))
	if first.refused > 0 && first.whenFull.at <= at {
		causes = lab.All(causes, w.noRoom(past, first))
	}
	return lab.All(causes, w.crowded(past, first, first.whenLate), past.Setting("limit"))
}
