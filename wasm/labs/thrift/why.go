package thrift

import (
	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/wire"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

func (w *world) reasons() lab.Reasons {
	return lab.Reasons{Event: orders.OfNotes(w.whyNote), Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

func (w *world) serverFor(client sim.NodeID) sim.NodeID {
	return w.server(w.plan.serverOf(int(client)))
}

// call is an order's call as it stands at an instant.
func (w *world) call(past *lab.Past, n int, until sim.Time) *orders.Call {
	o := &w.book.All[n]
	client := sim.NodeID(o.Client)
	c := &orders.Call{Way: orders.Way{Past: past, Link: w.plan.link}, Order: n, Client: client, Server: w.serverFor(client),
		Sent: o.Begun, Until: until, Work: w.work(past, n)}
	c.Follow(noteStarts, noteExecutes, noteSoldOut, noteBug)
	if unread := c.First(w.unread(past, client)); unread != nil {
		c.Kept = past.Event(unread)
	} else if w.plan.reuse || w.plan.rate { // else each call has the connection's thread to itself
		c.Queued = w.busy(past, c)
	}
	return c
}

// busy is the earlier call on which a connection's thread works when another comes.
func (w *world) busy(past *lab.Past, c *orders.Call) lab.Causes {
	worked := lab.Noted(c.Server, noteStarts, noteExecutes, noteSoldOut, noteBug)
	last := past.Last(c.Began, func(e *sim.Event) bool {
		return worked(e) && e.At <= min(c.Sent+w.plan.link.Delay, c.Until) && w.ordered(c.Client, e)
	})
	if last == nil || last.Code != noteStarts {
		return nil
	}
	if crashed := past.Crashes(c.Server, last.At, c.Until); crashed != nil {
		return w.blocked(past, c, last, crashed[:1])
	}
	return lab.At(last.At, "the connection's one thread is still at %s", "这条连接只有一个线程，它还在处理 %s", orders.Name(orders.Noted(last))).Because(w.work(past, orders.Noted(last)))
}

// blocked is why a call does not leave a client that keeps its HTTP connection, when the
// server has begun an earlier one and crashed; nil where that is not so.
func (w *world) blocked(past *lab.Past, c *orders.Call, begun *sim.Event, crash lab.Causes) lab.Causes {
	if w.plan.transport != thrift.HTTP || w.plan.rate || c.Began != nil || past.Crashes(c.Client, begun.At, c.Until) != nil {
		return nil
	}
	return lab.All(lab.At(0, "the answer to %s will never come", "%s 的应答永远不会来了", orders.Name(orders.Noted(begun))).Because(crash),
		lab.At(0, "over HTTP the client sends nothing until then, and it keeps the connection", "走 HTTP 时，客户端等到它之前什么也不发，也不换连接").Because(past.Setting("after")))
}

// ordered reports whether a server's note is about an order of this client.
func (w *world) ordered(client sim.NodeID, e *sim.Event) bool {
	return orders.Noted(e) >= 0 && w.book.All[orders.Noted(e)].Client == int(client)
}

// unread is the test for the notes in which a server cannot read what a client has sent.
func (w *world) unread(past *lab.Past, client sim.NodeID) func(*sim.Event) bool {
	is := lab.Noted(w.serverFor(client), noteRejected, notePuzzled)
	return func(e *sim.Event) bool { return is(e) && past.Step(e).Peer == client }
}

func (w *world) work(past *lab.Past, n int) lab.Causes {
	if w.plan.slow > 0 && w.became[n].nth == 3 {
		return past.Setting("slow")
	}
	return past.Setting("work")
}

func (w *world) whyNote(past *lab.Past, e *sim.Event, n int) lab.Causes {
	switch e.Code {
	case noteCalls:
		return orders.Next(past, e)
	case noteTimeout:
		return w.call(past, n, e.At).TimedOut("timeout")
	case noteWrong:
		return lab.At(0, "the connection is used again though an answer is still to come: from then on the answers are behind", "还有应答没到，连接就被继续使用：从此应答和调用错了位").
			OnlyBecause(past.Event(past.Last(e, lab.Noted(e.Node, noteTimeout))), past.Setting("after"))
	case noteReceipt, noteToldSoldOut, noteFailed:
		if wrong := past.Last(e, orders.About(e.Node, n, noteWrong)); wrong != nil {
			return lab.All(past.Event(wrong), past.Setting("match"))
		}
		if e.Code == noteFailed {
			return w.failure(past, e, w.book.All[n].Begun)
		}
	case noteLost:
		if called := past.Last(e, lab.Noted(e.Node, noteCalls)); called != nil && !w.plan.rate {
			return w.failure(past, e, called.At)
		}
		return w.failure(past, e, 0)
	case noteStarts:
		if past.Step(e).Kind == sim.KindWake {
			return lab.At(e.At, "the connection's one thread is done with the call before", "这条连接唯一的线程刚做完前一次调用")
		}
	case noteExecutes:
		return orders.Executed(past, e, w.work(past, n))
	case noteBug:
		return lab.At(0, "its program has a bug that shows at one call in %d", "它的程序有错，每 %d 次调用出错一次", w.plan.bugs).Because(past.Setting("bugs"))
	case noteSoldOut:
		return lab.At(0, "%s asks for what the shop does not have", "%s 要的东西店里没有", orders.Name(n)).Because(past.Setting("sold-out"))
	case noteRejected, notePuzzled:
		return w.misread(past, e)
	}
	return nil
}

// failure is what has gone wrong at a client's server or with its connection, since an instant.
func (w *world) failure(past *lab.Past, e *sim.Event, since sim.Time) lab.Causes {
	server := w.serverFor(e.Node)
	unread, bug := w.unread(past, e.Node), lab.Noted(server, noteBug)
	fault := past.Last(e, func(f *sim.Event) bool { return f.At >= since && (unread(f) || bug(f) && w.ordered(e.Node, f)) })
	switch {
	case fault == nil || past.Crashes(server, fault.At, e.At-w.plan.link.Delay) != nil:
		return lab.At(e.At, "the connection is broken", "连接已经断了").OnlyBecause(orders.Broken(past, e.Node, server, e))
	case fault.Code == noteBug:
		return lab.All(past.Event(fault), past.Setting("undeclared"))
	}
	return past.Event(fault)
}

// misread is why a server cannot read what has come.
func (w *world) misread(past *lab.Past, e *sim.Event) lab.Causes {
	p := &w.plan
	// A server that answers with an exception has found the message, if not all its fields.
	answers := past.First(e, func(s *sim.Event) bool {
		return s.Cause == e.Cause && s.Kind == sim.KindSend && uint8(s.Code) == kindError
	})
	switch {
	case e.Code == noteRejected && p.newer && !p.rate && (p.serverTransport == p.transport || answers != nil):
		return lab.At(0, "its Order requires a customer, and the client's Order has none any more", "它的 Order 要求必须有 customer，客户端的 Order 却已经没有这个字段").Because(past.Setting("schema"))
	case p.serverTransport == thrift.Header && (p.transport == thrift.Framed || p.transport == thrift.Buffered) && p.protocol(int(e.Node-w.server(0))) == wire.JSON:
		return lab.At(0, "the call is in JSON and has no header: without one, the server recognises only binary and compact", "这次调用用的是 JSON，又没有 Header：没有 Header 时，服务器只认得出二进制协议和紧凑协议").
			Because(past.Setting("protocol"), past.Setting("transport"), past.Setting("server"))
	case p.serverTransport != p.transport:
		return lab.At(0, "the two ends use different transports, and nothing in the bytes says so", "两端的传输层不一样，而数据里并不说明用的是哪一种").Because(past.Setting("transport"), past.Setting("server"))
	}
	return nil
}

func (w *world) whyMessage(past *lab.Past, number int) lab.Causes {
	n := w.book.Find(int64(number))
	if n < 0 {
		return nil
	}
	c, o := w.call(past, n, past.Now()), &w.book.All[n]
	switch {
	case w.plan.rate && o.Fate == orders.Placed:
		there := past.Event(c.Done)
		if there == nil {
			there = c.Unanswered()
		}
		return lab.All(lab.At(o.Begun, "a oneway call gets no answer: %s takes %s for done once it is sent", "单向调用没有应答：%s 一发出 %s，就当它办成了", w.net.Name(c.Client), orders.Name(n)).
			Because(past.Setting("function")), there)
	case w.plan.rate:
		return lab.At(o.Begun, "the connection has ended when it is to be sent", "要发出它的时候，连接已经断了")
	case o.Fate == orders.Open || o.Fate == orders.Gone:
		return c.Unanswered()
	}
	told := past.Event(past.Last(nil, orders.About(c.Client, n, noteReceipt, noteToldSoldOut, noteFailed, noteTimeout)))
	if o.Fate == orders.Failed && o.Executed > 0 {
		return lab.All(told, past.Told(c.Done))
	}
	return told
}

func (w *world) whyNode(past *lab.Past, node sim.NodeID, since *sim.Event) lab.Causes {
	client, server := w.split(node)
	switch state := w.state(node); {
	case state == orders.Waits:
		return orders.Awaits(client.order, w.book.All[client.order].Begun, w.call(past, client.order, past.Now()).Unanswered())
	case state == orders.Apart:
		causes := orders.Unconnected(past, node, w.serverFor(node), since)
		if since.Kind == sim.KindDeliver && (w.plan.serverTransport != w.plan.transport || w.plan.hangUp) && !causes.Explained() {
			causes[0].Causes = w.failure(past, since, 0)
		}
		return causes
	case client != nil:
		return orders.Rests(past, !w.hasMore(client.member))
	case server == nil:
		return nil
	}
	for _, t := range server.threads {
		if t.works {
			return past.Event(past.Last(nil, orders.About(node, t.order, noteStarts)))
		}
	}
	for _, t := range server.threads {
		if t.puzzled && !t.gone {
			return past.Event(past.Last(nil, lab.Noted(node, notePuzzled)))
		}
	}
	return orders.Unasked()
}

// whyCheck knows all checks but "known". That one names an order, whose fate lab.Past explains.
func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	switch name {
	case "own-answer":
		return past.Event(past.First(nil, lab.Noted(sim.Nobody, noteWrong)))
	case "understood":
		return past.Event(past.First(nil, lab.Noted(sim.Nobody, noteRejected, notePuzzled)))
	case "connected":
		return past.Event(past.First(nil, lab.Noted(sim.Nobody, noteLost)))
	case "answered":
		if _, n := orders.FirstOverdue(past.Now(), &w.book); n >= 0 {
			c := w.call(past, n, w.book.All[n].Begun+orders.MaxWait)
			return lab.All(c.Overdue(),
				lab.At(0, "the client does not give up within ten seconds", "客户端等了十秒也不放弃").Because(c.Patience(past.Setting("timeout"))))
		}
	}
	return nil
}
