package ownrpc

import (
	"cmp"
	"slices"

	"grapevine/protocols/rpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// The labs about calls have different parameters: Past.Setting passes over those that one lacks.

func (w *calls) reasons() lab.Reasons {
	return lab.Reasons{Event: w.whyEvent, Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

// attempt is the last one of a call before an event, or of all, as it stands at an instant.
func (w *calls) attempt(past *lab.Past, place int, before *sim.Event, until sim.Time) *orders.Call {
	p, o := &w.plan, &w.history[place]
	c := &orders.Call{Way: orders.Way{Past: past, Link: p.link, Datagrams: p.transport == rpc.OverDatagram}, Order: place,
		Client: sim.NodeID(o.caller), Server: w.server(o.caller % p.callees), Sent: o.begun, Until: until, Slack: p.stub, Work: w.work(past, o)}
	if sent := past.Last(before, orders.About(c.Client, place, noteSuspended, noteResends)); sent != nil {
		c.Sent = sent.At
	}
	// What the server takes up before this connection is open is an earlier attempt, of another connection.
	dial, takes := w.progress[o.caller].dialled(c.Sent), orders.About(c.Server, place, noteRuns, noteIgnores, noteRepeats, noteRefuses, noteTells)
	c.Port = dial.port
	if c.Began = c.First(func(e *sim.Event) bool { return e.At-p.link.Delay >= dial.opened && takes(e) }); c.Began != nil {
		answers := orders.About(c.Server, place, noteReplies, noteRepeats, noteRefuses, noteTells)
		c.Done = c.First(func(e *sim.Event) bool { return e.ID >= c.Began.ID && answers(e) })
	}
	came, closed := c.Sent+p.link.Delay+p.link.Jitter, past.Last(before, lab.Noted(c.Client, noteClosed))
	switch ahead, forgotten, anew := w.behind(past, place, c.Sent), w.forgotten(past, c, closed, c.Sent), w.dialledAnew(past, c.Client, c.Sent); {
	case closed != nil && closed.At <= until && closed.At+redialAfter > c.Sent:
		c.Queued = past.Event(closed)
	case forgotten != nil && ahead != nil:
		c.Queued = forgotten
	case ahead != nil || anew != nil:
		c.Queued = lab.All(anew, ahead, past.Between(c.Client, c.Server, c.Sent, until))
	case until > came && until <= came+p.stub:
		c.Queued = stubWorks(past, place)
	}
	if c.Began == nil && w.behind(past, place, until) != nil { // it has not left its client
		c.Kept = lab.Or(w.forgotten(past, c, closed, until), c.Queued)
	}
	return c
}

func (w *calls) work(past *lab.Past, o *outcome) lab.Causes {
	if _, slow := w.plan.slow[o.call.function]; slow {
		return past.Setting("slow")
	}
	return past.Setting("execute")
}

func stubWorks(past *lab.Past, place int) lab.Causes {
	return lab.At(0, "a stub is serializing or deserializing %s", "存根正在为 %s 做序列化或反序列化", orders.Name(place)).Because(past.Setting("stub"))
}

// behind is why HTTP/1.1 lets a request wait that is handed to it at an instant; nil if it does not.
func (w *calls) behind(past *lab.Past, place int, at sim.Time) lab.Causes {
	if w.plan.transport != rpc.OverHTTP1 {
		return nil
	}
	own, ahead, slow := &w.history[place], 0, lab.Causes(nil)
	for i := range place {
		o := &w.history[i]
		if o.caller != own.caller || o.over && o.ended-w.plan.stub <= at || past.Crashes(sim.NodeID(o.caller), o.begun, at) != nil {
			continue
		}
		if ahead++; w.plan.slow[o.call.function] > w.plan.execute {
			slow = lab.At(0, "%s, one of them, is slow", "其中的 %s 很慢", orders.Name(i)).Because(past.Setting("slow"))
		}
	}
	if ahead == 0 {
		return nil
	}
	return lab.All(lab.At(at, "calls are ahead of %s on the connection: %d", "同一条连接上，%s 前面还有 %d 个调用", orders.Name(place), ahead), slow,
		lab.At(0, "HTTP/1.1 sends the next request only when the last has its reply", "HTTP/1.1 要等上一个请求有了应答，才发下一个").Because(past.Setting("transport")))
}

// forgotten is why HTTP/1.1 sends nothing at an instant on a connection that its server has lost in a crash,
// if a reply is still due there; nil if there was no crash since the client's last one ended.
func (w *calls) forgotten(past *lab.Past, c *orders.Call, closed *sim.Event, at sim.Time) lab.Causes {
	crash := past.LastCrash(c.Server, at)
	if w.plan.transport != rpc.OverHTTP1 || crash == nil || crash[0].At < w.history[0].begun ||
		closed != nil && closed.At >= crash[0].At || past.Crashes(c.Client, crash[0].At, at) != nil ||
		past.Last(nil, lab.During(crash[0].At, at, lab.Noted(c.Client, noteHangsUp))) != nil {
		return nil
	}
	return lab.All(lab.At(0, "the reply to an earlier request will never come", "之前一个请求的应答永远不会来了").Because(crash),
		lab.At(0, "HTTP/1.1 sends nothing until then, so its client does not learn that the connection is gone",
			"HTTP/1.1 在等到它之前什么也不发，客户端也就无从得知连接已经断了").Because(past.Setting("transport")))
}

// dialledAnew is why a request waits that is handed over when its client has hung up and is not
// connected again; nil at other instants.
func (w *calls) dialledAnew(past *lab.Past, client sim.NodeID, at sim.Time) lab.Causes {
	dial := w.progress[client].dialled(at)
	if dial.opened <= at {
		return nil
	}
	return awaitsHandshake(at, past.Told(past.Last(nil, lab.During(dial.at, dial.at, lab.Noted(client, noteHangsUp)))))
}

func (w *calls) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	if e.Kind != sim.KindNote || e.Code == noteUpgrades || e.Value < 0 {
		return nil
	}
	if e.Code == noteClosed {
		return orders.Broken(past, e.Node, w.server(int(e.Node)%w.plan.callees), e)
	}
	place := int(e.Value)
	last := func(codes ...uint16) *sim.Event { return past.Last(e, orders.About(sim.Nobody, place, codes...)) }
	switch e.Code {
	case noteCalls:
		return orders.Next(past, e)
	case noteSuspended:
		return lab.At(e.At, "a caller waits for a remote function as for one at home", "远程调用和本地调用一样，调用者要等它返回").Because(past.Event(last(noteCalls)))
	case noteResends:
		return w.whyResends(past, e, place)
	case noteHangsUp:
		return w.whyHangsUp(past, e)
	case noteReturns:
		return past.Event(last(noteReplies, noteRepeats))
	case noteFails:
		return w.whyFails(past, e, place)
	case noteRuns:
		return past.Event(past.Find(past.Step(e).Cause))
	case noteRan:
		if o := &w.history[place]; slices.Contains(o.insteadAt, e.At) {
			return lab.All(w.tables(past, e, o), lab.At(0, "the server goes by the Call ID alone", "服务器只看 Call ID").Because(past.Setting("check")))
		}
		if before := last(noteRan); before != nil {
			return w.whyTwice(past, before, e, place)
		}
		return orders.Executed(past, e, w.work(past, &w.history[place]))
	case noteReplies:
		return past.Event(last(noteRan))
	case noteRepeats, noteIgnores:
		return lab.All(past.Journalled(e), lab.At(0, "its duplicate table has %s", "它的去重表里有 %s", orders.Name(place)).Because(past.Setting("semantics")))
	case noteTells:
		return lifeUnnamed(past)
	case noteRefuses:
		return w.whyRefuses(past, e, place)
	}
	return nil
}

// timedOut is why a client gives an attempt up, and why it has not waited just as long as the setting says.
func (w *calls) timedOut(c *orders.Call) lab.Causes {
	causes, waited, timeout := c.TimedOut("timeout"), c.Until-c.Sent, sim.Time(w.plan.client.TimeoutMicros)
	switch {
	case waited == timeout || c.Past.Setting("timeout") == nil:
	case waited <= timeout+timeout/10:
		return causes.Because(lab.At(0, "each wait varies by up to a tenth, by chance", "每次等的时间会随机上下浮动，最多一成"))
	case c.Past.Stopped(c.Client, c.Sent, c.Until) == nil:
		return causes.Because(lab.At(0, "the wait doubles with each attempt, up to 8 s, give or take a tenth", "每重发一次，等的时间翻倍，翻到 8 秒为止，上下浮动一成"))
	}
	return causes
}

func (w *calls) whyHangsUp(past *lab.Past, e *sim.Event) lab.Causes {
	return lab.All(w.timedOut(w.attempt(past, int(e.Value), e, e.At)),
		lab.At(0, "HTTP/1.1 can give a request up only with its connection", "HTTP/1.1 要放弃一个请求，只能关闭连接").Because(past.Setting("transport")))
}

func (w *calls) whyResends(past *lab.Past, e *sim.Event, place int) lab.Causes {
	c, step := w.attempt(past, place, e, e.At), past.Step(e)
	switch hungUp := past.Last(e, lab.During(e.At, e.At, lab.Noted(e.Node, noteHangsUp))); {
	case hungUp != nil:
		return past.Event(hungUp)
	case step.Kind == sim.KindWake && step.Value == int64(timerRedial):
		return past.Event(past.Last(e, lab.Noted(e.Node, noteClosed)))
	case step.Kind == sim.KindDeliver:
		return past.Event(past.Last(e, orders.About(c.Server, place, noteTells, noteRefuses)))
	case c.Done != nil && c.Done.Code == noteRefuses && c.Held(c.Server, c.Client, c.Done.At, e.At) == nil:
		return past.Event(c.Done)
	}
	return w.timedOut(c)
}

func (w *calls) whyFails(past *lab.Past, e *sim.Event, place int) lab.Causes {
	if code := w.history[place].err.Code; code != rpc.Unanswered && code != rpc.Expired {
		return past.Event(past.Last(e, orders.About(sim.Nobody, place, noteRefuses, noteTells)))
	}
	// It was given up before the stub had its time.
	causes := w.timedOut(w.attempt(past, place, e, orders.Begun(past, e).At))
	if w.plan.client.Semantics == rpc.Maybe {
		return lab.All(causes, lab.At(0, "it asks only once", "它只发一次，不重发").Because(past.Setting("semantics")))
	}
	if w.history[place].noRoom { // earlier attempts were spent on that
		causes = lab.All(causes, past.Event(past.Last(e, orders.About(sim.Nobody, place, noteRefuses))))
	}
	return lab.All(causes, lab.At(0, "that was its last attempt", "这已经是最后一次尝试").Because(past.Setting("attempts")))
}

func (w *calls) whyRefuses(past *lab.Past, e *sim.Event, place int) lab.Causes {
	o := &w.history[place]
	switch rpc.Code(w.refusals.about(e)) {
	case rpc.Unknown:
		return lab.At(e.At, "its table does not have the Call ID of %s", "它的表里没有 %s 的 Call ID", o.call.function).Because(past.Setting("tables"))
	case rpc.Disagree:
		return lab.All(w.tables(past, e, o), lab.At(0, "the server notices that by the signature", "服务器从函数签名看出了这一点").Because(past.Setting("check")))
	case rpc.Restarted:
		if past.LastCrash(e.Node, e.At) == nil { // a later attempt of a client that has not been told yet
			return lifeUnnamed(past)
		}
		return lab.At(e.At, "it has started again without its duplicate table, and cannot know whether it has run %s", "它重启后没有了去重表，无从知道 %s 执行过没有", orders.Name(place)).
			OnlyBecause(past.LastCrash(e.Node, e.At)).Because(past.Setting("semantics"))
	case rpc.Busy:
		if w.plan.server.Duplicates.WhenFull == rpc.FullForgets {
			return lab.At(e.At, "its duplicate table is full of calls that are still under way: it has no reply to forget", "它的去重表被还在处理的调用占满了，没有应答可以忘掉").
				Because(past.Setting("entries"), past.Setting("execute"))
		}
		if w.plan.shows.replies {
			return lab.At(e.At, "its duplicate table is full", "它的去重表满了").Because(past.Setting("entries"), past.Setting("expiry"), past.Setting("full"))
		}
	}
	return nil
}

// lifeUnnamed is why a server that executes at most once turns a client's first requests down.
func lifeUnnamed(past *lab.Past) lab.Causes {
	return lab.At(0, "the request does not name the server's present life, so it might have been executed in another", "请求里没有写明服务器现在是第几次启动，说不定重启前已经执行过").Because(past.Setting("semantics"))
}

// tables is why a call's Call ID leads to another function at a server's event.
func (w *calls) tables(past *lab.Past, e *sim.Event, o *outcome) lab.Causes {
	differ := lab.At(0, "the client's Call ID for %s stands for another function in the server's table", "客户端给 %s 用的 Call ID，在服务器的表里是另一个函数", o.call.function)
	asked, _ := w.plan.callerTable.Function(o.call.function)
	if was, lookup := w.plan.calleeTable.ID(asked.ID); lookup.Found && was.Function != o.call.function {
		return differ.Because(past.Setting("tables"))
	}
	// Only the first upgrade changes the table.
	upgrade := past.First(nil, lab.Noted(e.Node, noteUpgrades))
	return differ.Because(past.Event(upgrade),
		lab.At(0, "the new table numbers the functions anew", "新表给函数重新编了号").Because(past.Setting("ids")))
}

// whyTwice is why a server that has run a call at one event runs it again at another.
func (w *calls) whyTwice(past *lab.Past, ran, e *sim.Event, place int) lab.Causes {
	// Back over the timers of the function and the stub to the request's arrival, and its sending.
	request := func(ran *sim.Event) (came, sent *sim.Event) {
		came = past.Step(orders.Begun(past, ran))
		if sent = past.Step(came); sent.Kind == sim.KindCopy {
			sent = past.Step(sent)
		}
		return came, sent
	}
	_, first := request(ran)
	came, sent := request(e)
	// It is the timeout of the earlier request that doubles a call, not those of requests that nobody ran.
	resends := orders.About(sim.Nobody, place, noteResends)
	again := past.Event(cmp.Or(past.First(nil, lab.During(min(first.At, sent.At)+1, came.At, resends)), past.Last(came, resends)))
	if first.ID == sent.ID && w.plan.transport == rpc.OverDatagram {
		again = past.Event(past.First(sent, func(c *sim.Event) bool { return c.Kind == sim.KindCopy && c.Cause == sent.ID }))
	}
	table, crashed := &w.plan.server.Duplicates, past.Crashes(e.Node, ran.At, came.At)
	var forgot lab.Causes
	switch {
	case !w.plan.shows.replies:
		return lab.All(again, lab.At(0, "the server keeps no duplicate table, and runs every request that it gets", "服务器没有去重表，收到请求就执行").Because(past.Setting("semantics")))
	case crashed != nil && !w.plan.durable:
		forgot = crashed[:1]
	case came.At-ran.At >= sim.Time(table.ExpiryMicros):
		forgot = lab.Or(past.Setting("expiry"), lab.At(0, "the server keeps a reply for %v only", "服务器只把应答保留 %v", sim.Time(table.ExpiryMicros)))
	case table.WhenFull == rpc.FullForgets:
		forgot = lab.All(past.Setting("entries"), past.Setting("full"))
	}
	return lab.All(again, lab.At(came.At, "the duplicate table no longer has %s, %v after it was run", "%s 执行完 %v 之后，去重表里已经没有它了", orders.Name(place), came.At-ran.At).Because(forgot))
}

func (w *calls) whyMessage(past *lab.Past, number int) lab.Causes {
	if number < 1 || number > len(w.history) {
		return nil
	}
	place := number - 1
	o, ran := &w.history[place], past.Last(nil, orders.About(sim.Nobody, place, noteRan))
	switch {
	case o.executed > 1 || o.instead != "":
		return past.Event(ran)
	case o.err != nil:
		return lab.All(past.Told(ran), w.unreturned(past, place))
	}
	return w.unreturned(past, place)
}

// unreturned is how a call has ended for its caller, or why it has not.
func (w *calls) unreturned(past *lab.Past, place int) lab.Causes {
	o, now := &w.history[place], past.Now()
	client := sim.NodeID(o.caller)
	if o.over {
		return past.Event(past.Last(nil, orders.About(client, place, noteReturns, noteFails)))
	}
	c := w.attempt(past, place, nil, now)
	if past.Crashes(client, o.begun, now) != nil {
		c.Sent = o.begun
		return c.Unanswered()
	}
	// The call that is under way at the end may have met none of the faults that used the time up.
	late := lab.At(0, "time was lost before %s began", "%s 开始之前已经耽误了时间", orders.Name(place)).
		OnlyBecause(lab.All(w.refusedBefore(past, place), past.Between(client, c.Server, 0, o.begun)))
	timeUp := lab.If(now >= past.World().End, lab.At(now, "the run's time is up", "运行的时间用完了").Because(late))
	if w.callers.Member(o.caller).tasks[o.task].step != suspended {
		return lab.All(stubWorks(past, place), past.StoppedNow(client), timeUp)
	}
	causes := c.Unanswered()
	if d := c.Done; o.noRoom && d != nil && d.Code == noteRefuses && now > d.At+lab.Longest(c.Link) && c.Held(c.Server, client, d.At, now) == nil {
		causes = lab.At(0, "after a refusal its client waits a while before it asks again", "被拒绝后，客户端要等一会儿才重发").Because(past.Event(d))
	}
	forever := w.plan.client.TimeoutMicros == w.plan.client.MaxTimeoutMicros
	if past.StoppedNow(client) != nil || forever && past.Between(client, c.Server, c.Sent, now) != nil {
		return lab.All(causes, lab.At(0, "its client neither asks again nor gives up", "客户端既不重发，也不放弃").Because(c.Patience(past.Setting("wait"))))
	}
	return lab.All(causes, timeUp)
}

// refusedBefore is the last time that a full duplicate table kept the client of a call waiting
// before that call began; nil if it never did.
func (w *calls) refusedBefore(past *lab.Past, place int) lab.Causes {
	own := &w.history[place]
	for i := place - 1; i >= 0; i-- {
		if o := &w.history[i]; o.caller == own.caller && o.noRoom {
			return past.Event(past.Last(nil, lab.During(o.begun, own.begun, orders.About(sim.Nobody, i, noteRefuses))))
		}
	}
	return nil
}

func (w *calls) whyNode(past *lab.Past, node sim.NodeID, since *sim.Event) lab.Causes {
	client, server := w.split(node)
	state := w.state(node)
	if server != nil {
		for i := range server.running {
			switch place := int(w.place(server.running[i].event.Call)); {
			case server.running[i].step == idle:
			case place < 0:
				return nil
			case server.running[i].step == executing:
				return past.Event(past.Last(nil, orders.About(node, place, noteRuns)))
			default:
				return stubWorks(past, place)
			}
		}
		return orders.Unasked()
	}
	if client == nil {
		return nil
	}
	for _, t := range client.tasks {
		switch {
		case state == stateBusy && (t.step == marshalling || t.step == unmarshalling):
			return stubWorks(past, t.place)
		case state == stateSuspended && t.step == suspended:
			return orders.Awaits(t.place, w.history[t.place].begun, w.unreturned(past, t.place))
		case state == stateFailed && t.done.err != nil:
			return w.unreturned(past, t.place)
		}
	}
	if !client.runs {
		return orders.Dialling(past, node, w.server(client.member%w.plan.callees), since)
	}
	return orders.Rests(past, w.progress[client.member].calls == w.plan.each*w.plan.tasks)
}

// redialled is why a request waits that is handed over between the end of a connection
// and the next dial; nil at other instants.
func redialled(past *lab.Past, client sim.NodeID, at sim.Time) lab.Causes {
	closed := past.Last(nil, lab.During(at-redialAfter, at, lab.Noted(client, noteClosed)))
	return awaitsHandshake(at, past.Event(closed))
}

func awaitsHandshake(at sim.Time, ended lab.Causes) lab.Causes {
	return lab.At(at, "it waits for the handshake of a new connection", "它在等新连接握手完成").OnlyBecause(ended)
}

// whyCheck knows two checks. The others name a call, whose fate lab.Past explains.
func (w *calls) whyCheck(past *lab.Past, name string) lab.Causes {
	switch name {
	case "returns":
		if w.tally.begun == 0 {
			return lab.At(0, "no call has begun", "还没有发起过调用").Because(past.Between(0, w.server(0), 0, past.Now()))
		}
		for place := range w.history {
			if w.history[place].lacks() {
				return w.unreturned(past, place)
			}
		}
	case "nobody-waits":
		t := &w.tally
		c := w.attempt(past, t.heldWho-1, nil, past.Now())
		what, from, to := lab.Text{En: "request", Zh: "请求"}, c.Client, c.Server
		if t.heldReply {
			what, from, to = lab.Text{En: "reply", Zh: "应答"}, to, from
		}
		causes := c.Held(from, to, t.heldSince, t.heldSince+w.plan.link.Delay+t.heldWorst)
		if lost, _ := c.Lost(from, to, t.heldSince, t.heldSince+t.heldWorst); lost != nil && !c.Datagrams {
			causes = lab.All(causes, lab.At(0, "a stream delivers in order: all that follows a lost packet waits until that is sent again", "流必须按顺序交付：丢了一个包，后面的都要等它重传").Because(past.Setting("transport")))
		}
		if !t.heldReply {
			causes = lab.All(causes, w.behind(past, c.Order, t.heldSince), redialled(past, c.Client, t.heldSince), w.dialledAnew(past, c.Client, t.heldSince))
		}
		if causes == nil {
			causes = past.Reordering(from, to, t.heldSince, t.heldSince+t.heldWorst)
		}
		return lab.At(t.heldSince, "the %s of #%d takes %v longer than the link does", "#%[2]d 的%[1]s比链路所需多用了 %[3]v", what, t.heldWho, t.heldWorst).Because(causes)
	}
	return nil
}
