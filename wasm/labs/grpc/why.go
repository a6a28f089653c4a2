package grpc

import (
	"slices"

	"grapevine/protocols/grpc"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

func (w *world) reasons() lab.Reasons {
	return lab.Reasons{Event: orders.OfNotes(w.whyNote), Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

// call is the one at a place of the history, as it stands at an instant.
func (w *world) call(past *lab.Past, place int, until sim.Time) *orders.Call {
	r := &w.history[place]
	c := &orders.Call{Way: orders.Way{Past: past, Link: w.plan.link}, Order: place, Client: sim.NodeID(r.client), Server: w.server(r.server),
		Sent: r.sent, Until: until, Work: past.Setting("work")}
	c.Began, c.Done = c.First(orders.About(c.Server, place, noteStarts)), c.First(orders.About(c.Server, place, noteServed, noteStops))
	if r.read >= until {
		c.Unread = w.reads(past, c.Client, place)
	}
	if r.kind == unary || c.Began == nil {
		return c
	}
	if r.kind != serverStream {
		c.Work = lab.All(past.Setting("messages"), c.Work)
	}
	if r.kind == clientStream && w.plan.gap > w.plan.work {
		c.Work = lab.All(c.Work, past.Setting("gap"))
	}
	if r.kind == bothStream { // each offer waits until the answer to the last has come and is read
		c.Work = lab.All(c.Work, lab.If(w.plan.read > w.plan.work, past.Setting("read")), lab.If(2*lab.Longest(w.plan.link) > w.plan.work, c.Length()))
	}
	// A stream's end waits for messages and windows from both sides.
	end := until
	if c.Done != nil {
		end = c.Done.At
	}
	stall := c.First(orders.About(sim.Nobody, place, noteStalls))
	if stall != nil && r.kind == serverStream { // it goes on as fast as the client reads, and reports that
		c.Work = lab.All(past.Setting("messages"), lab.If(w.plan.read > 0, past.Setting("read")), lab.If(2*lab.Longest(w.plan.link) > w.plan.read, c.Length()), c.Work)
	}
	c.Work = lab.All(past.Between(c.Client, c.Server, c.Began.At, end), past.Event(stall), c.Work)
	return c
}

// unsent is why a call has had to wait for a connection; nil if it has not.
func (w *world) unsent(past *lab.Past, place int, until sim.Time) lab.Causes {
	r := &w.history[place]
	if r.stream != 0 && r.sent == r.begun {
		return nil
	}
	since := r.begun
	if r.refused <= until {
		since = max(since, r.refused)
	}
	end := past.Last(nil, lab.During(0, since, lab.Noted(sim.NodeID(r.client), noteClosed, noteLeft)))
	return lab.At(since, "%s waits for a connection", "%s 在等连接", orders.Name(place)).Because(past.Event(end), w.unconnected(past, r, end, until))
}

// unconnected is what has kept a client from the servers that it dialled after a connection's end,
// while a call waited.
func (w *world) unconnected(past *lab.Past, r *callRecord, end *sim.Event, until sim.Time) (causes lab.Causes) {
	client := sim.NodeID(r.client)
	if r.stream != 0 {
		until = min(until, r.sent)
	} else if r.over {
		until = min(until, r.ended)
	}
	for i := range w.plan.servers {
		server := w.server(i)
		if dial := past.Last(nil, lab.During(0, until, orders.Dials(past, client, server))); dial != nil && end != nil && dial.At >= end.At {
			causes = lab.All(causes, past.Between(client, server, end.At, until), past.Event(w.closing(past, server, dial)))
		}
	}
	return lab.At(0, "a new one is slow to come", "新连接迟迟建立不起来").OnlyBecause(causes)
}

func (w *world) reads(past *lab.Past, client sim.NodeID, place int) lab.Causes {
	return lab.At(0, "%s is still reading what has come of %s", "%s 还在读 %s 已收到的消息", w.net.Name(client), orders.Name(place)).Because(past.Setting("read"))
}

// whyNote is why a node says something. n is a call's place in the history, or, in the notes
// about connections, a server's number.
func (w *world) whyNote(past *lab.Past, e *sim.Event, n int) lab.Causes {
	switch e.Code {
	case noteCalls:
		return orders.Next(past, e)
	case noteWaits:
		return w.unsent(past, n, e.At)
	case noteEnds:
		return w.whyEnds(past, e, n)
	case noteClosed:
		return w.whyClosed(past, e, n)
	case noteLeft:
		if shuts := w.closing(past, w.server(n), e); shuts != nil {
			return past.Event(shuts)
		}
		if w.plan.config.HTTP2.MinPingMicros > w.plan.clientConfig.HTTP2.KeepaliveMicros && w.plan.clientConfig.HTTP2.KeepaliveMicros > 0 {
			return lab.At(0, "its PINGs come more often than the server allows", "它的 PING 比服务器允许的更频繁").Because(past.Setting("keepalive"), past.Setting("pings"))
		}
	case noteOpens:
		return lab.At(e.At, "its last connection has been over for %v", "它的最后一条连接已经结束了 %v", reopenAfter).Because(past.Event(past.Last(e, lab.Noted(e.Node, noteShuts))))
	case noteStalls:
		return lab.At(e.At, "it may be only a window ahead of what the other end has read", "它最多只能比对方读走的多发一个窗口").Because(past.Setting("window"))
	case noteServed:
		if w.history[n].mistake != noMistake {
			return lab.At(0, "%s asks for what the shop does not have, or cannot do", "%s 要的东西店里没有，或者办不到", orders.Name(n))
		}
		if c := w.call(past, n, e.At); c.Began != nil {
			return orders.Worked(past, e, c.Began.At, n, c.Work)
		}
	case noteStops:
		r := &w.history[n]
		if ended := past.Last(e, orders.About(sim.Nobody, n, noteEnds)); ended != nil {
			return past.Event(ended)
		}
		if grpc.Code(e.Value>>48) == grpc.DeadlineExceeded {
			return lab.At(e.At, "the deadline has passed, which came with the call", "随调用一起传来的截止时间已过").Because(past.Setting("deadline"))
		}
		return past.Between(sim.NodeID(r.client), e.Node, r.sent, e.At)
	}
	return nil
}

// whyEnds is why a client's call has its status.
func (w *world) whyEnds(past *lab.Past, e *sim.Event, place int) lab.Causes {
	switch r := &w.history[place]; r.code {
	case grpc.DeadlineExceeded:
		if r.stream == 0 {
			return lab.All(w.unsent(past, place, past.Now()), past.Setting("deadline"))
		}
		return lab.All(w.unsent(past, place, past.Now()), w.call(past, place, e.At).TimedOut("deadline"))
	case grpc.Canceled:
		return past.Event(past.Last(e, orders.About(e.Node, place, noteCancels)))
	case grpc.Unavailable:
		// The connection's end may be noted after that of its calls.
		ends := orders.About(e.Node, r.server, noteClosed, noteLeft)
		if end := past.First(nil, func(f *sim.Event) bool { return ends(f) && f.Cause == e.Cause }); end != nil {
			return past.Event(end)
		}
		return past.Event(past.Last(e, lab.During(r.begun, e.At, ends)))
	}
	return past.Event(past.Last(e, orders.About(sim.Nobody, place, noteServed)))
}

func (w *world) whyClosed(past *lab.Past, e *sim.Event, member int) lab.Causes {
	server := w.server(member)
	step, keepalive := past.Step(e), sim.Time(w.plan.clientConfig.HTTP2.KeepaliveMicros)
	timed := step.Kind == sim.KindWake && step.Value == int64(driver.TimerMachine)
	if timed && 4*w.plan.link.Delay >= settingsTimeout && (keepalive == 0 || 2*keepalive > settingsTimeout) {
		return lab.At(e.At, "HTTP/2 waits only %v for the answer to its SETTINGS, and connecting takes two round trips", "HTTP/2 等 SETTINGS 的确认只等 %v，而建立连接要两次往返", settingsTimeout).
			Because(past.Setting("delay"))
	}
	// After a GOAWAY a timer also ends the connection, when it is the deadline of the last call.
	shuts := w.closing(past, server, e)
	if causes := past.Silence(e.Node, server, e.At); timed && keepalive > 0 && (causes != nil || shuts == nil) {
		if causes == nil {
			causes = lab.All(past.Between(e.Node, server, e.At-2*keepalive, e.At), orders.Way{Past: past, Link: w.plan.link}.Length())
		}
		return lab.At(e.At, "%s has not answered in time, not even a PING", "%s 没有及时应答，连 PING 也没有回音", w.net.Name(server)).Because(causes, past.Setting("keepalive"))
	}
	if last := past.Last(e, orders.About(e.Node, member, noteClosed, noteLeft)); last != nil && last.Code == noteLeft {
		// A GOAWAY lets the calls that are under way go on; a crash after it does not.
		return lab.Or(past.Crashes(server, last.At-lab.Longest(w.plan.link), e.At), past.Event(last))
	}
	if shuts != nil {
		return past.Event(shuts)
	}
	return orders.Broken(past, e.Node, server, e)
}

// closing is the note since which a server takes no connections, before an event or now.
func (w *world) closing(past *lab.Past, server sim.NodeID, before *sim.Event) *sim.Event {
	if e := past.LastInLife(before, server, noteShuts, noteOpens); e != nil && e.Code == noteShuts {
		return e
	}
	return nil
}

func (w *world) whyMessage(past *lab.Past, number int) lab.Causes {
	if number < 1 || number > len(w.history) {
		return nil
	}
	r, ended := &w.history[number-1], past.Last(nil, orders.About(sim.Nobody, number-1, noteEnds))
	switch c := w.call(past, number-1, past.Now()); {
	case ended == nil && r.stream == 0:
		return w.unsent(past, number-1, past.Now())
	case ended == nil:
		return c.Unanswered()
	case r.serverOver && r.serverCode == grpc.OK && r.code != grpc.OK:
		return lab.All(past.Told(c.Done), past.Event(ended))
	}
	return past.Event(ended)
}

func (w *world) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	client, server := w.split(node)
	state := w.state(node)
	switch {
	case client != nil:
		return w.whyClient(past, client, state)
	case server == nil:
		return nil
	case state == stateApart:
		return past.Event(w.closing(past, node, nil))
	}
	for _, j := range server.jobs {
		switch {
		case j.call == nil || j.place < 0:
		case state == stateStalled && j.call.Queued() > 0:
			return w.stalled(past, node, j.conn.Stream.Peer(), j.place)
		case state == stateBusy && j.working:
			return lab.At(j.due-w.plan.work, "a message of %s has come, and takes its time", "%s 来了一条消息，处理它需要时间", orders.Name(j.place)).Because(past.Setting("work"))
		case state == stateWaits:
			return lab.At(0, "%s is open, and its client's next message has not come yet", "%s 还没结束，客户端的下一条消息还没到", orders.Name(j.place)).
				Because(past.Silence(node, j.conn.Stream.Peer(), past.Now()))
		}
	}
	if state == stateIdle {
		return orders.Unasked()
	}
	return nil
}

func (w *world) whyClient(past *lab.Past, c *clientNode, state uint8) lab.Causes {
	node := sim.NodeID(c.member)
	for _, t := range c.tasks {
		switch {
		case t.step != taskCalling:
		case state == stateStalled && t.call.Queued() > 0:
			return w.stalled(past, node, t.conn.Stream.Peer(), t.place)
		case state == stateBusy && t.due[hasRead] != never:
			return w.reads(past, node, t.place)
		case state == stateWaits:
			return orders.Awaits(t.place, w.history[t.place].begun, w.call(past, t.place, past.Now()).Unanswered())
		}
	}
	if state != stateApart {
		return orders.Rests(past, w.begun[c.member] >= w.plan.each)
	}
	var causes lab.Causes
	if end := past.Last(nil, lab.Noted(node, noteClosed, noteLeft)); end != nil && past.Crashes(node, end.At, past.Now()) == nil {
		causes = past.Event(end)
	}
	if c.conn != nil {
		causes = lab.All(causes, orders.Dialling(past, node, c.conn.Stream.Peer(), new(sim.Event)))
	}
	return causes
}

// stalled is why a sender's window stays empty.
func (w *world) stalled(past *lab.Past, sender, reader sim.NodeID, place int) lab.Causes {
	return lab.All(past.Event(past.Last(nil, orders.About(sender, place, noteStalls))),
		lab.At(0, "%s has not reported yet that it has read on", "%s 还没有通知它已经读走了更多", w.net.Name(reader)).Because(past.Silence(sender, reader, past.Now()), w.pace(past, place)))
}

// pace is how fast the reader of a call's stream reads.
func (w *world) pace(past *lab.Past, place int) lab.Causes {
	if w.history[place].kind == clientStream {
		return past.Setting("work")
	}
	return past.Setting("read")
}

// whyCheck leaves "both-agree" to lab.Past, where the fate of the call that it names explains it.
func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	switch {
	case name == "nobody-hangs" && w.hangs() > 0:
		place := w.hangs() - 1
		r := &w.history[place]
		c := w.call(past, place, r.begun+orders.MaxWait)
		causes, waits := w.unsent(past, place, past.Now()), past.Setting("deadline")
		if r.stream != 0 && r.sent <= c.Until {
			causes = lab.All(causes, c.Overdue())
			if past.Silence(c.Client, c.Server, c.Until) != nil {
				waits = lab.All(waits, past.Setting("keepalive"))
			}
		}
		return lab.All(causes, lab.At(0, "nothing makes its client give up within ten seconds", "没有哪种机制让客户端在十秒之内放弃").Because(c.Patience(waits)))
	case name == "none-lost" && len(w.lost()) > 0:
		r := &w.history[slices.Min(w.lost())-1]
		if !r.over || r.gone {
			return w.call(past, r.number-1, lab.LivesUntil(w.net, w.server(r.server), r.sent)).Overdue()
		}
		if r.code == grpc.Canceled {
			return w.call(past, r.number-1, r.ended).Overdue()
		}
		return past.Event(past.Last(nil, orders.About(sim.Nobody, r.number-1, noteEnds)))
	case name == "not-flooded" && w.tally.unreadAt > 0:
		return lab.All(lab.At(0, "the messages of #%d come faster than they are read", "#%d 的消息来得比读得快", w.tally.unreadAt).Because(w.pace(past, w.tally.unreadAt-1)),
			lab.At(0, "the window lets their sender be so far ahead", "窗口允许发送方领先这么多").Because(past.Setting("window")))
	}
	return nil
}
