package dubbo

import (
	"slices"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/cluster"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// miss is a call that has failed: no note says whom it had asked, or how it ended.
type miss struct {
	openCall
	step   sim.EventID  // in which its consumer found out
	status dubbo.Status // OK: it was not sent, for want of a connection
}

// listing is a list that a consumer has got from the registry: no note tells of an empty one
// that it passes over.
type listing struct {
	consumer sim.NodeID
	step     sim.EventID
	empty    bool
}

// protected reports whether the last list that a consumer had got by a note of its own was
// empty, and passed over.
func (w *world) protected(e *sim.Event) bool {
	for _, l := range slices.Backward(w.lists) {
		if l.consumer == e.Node && l.step <= e.Cause {
			return l.empty
		}
	}
	return false
}

// unsent reports whether an attempt at an order has failed for want of a connection.
func (w *world) unsent(order, attempt int) bool {
	for _, m := range slices.Backward(w.misses) {
		if m.order == order && m.attempt == attempt {
			return m.status == dubbo.OK
		}
	}
	return false
}

func (w *world) reasons() lab.Reasons {
	return lab.Reasons{Event: orders.OfNotes(w.whyNote), Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

// call is one that a consumer has made, as it stands at an instant.
func (w *world) call(past *lab.Past, o openCall, until sim.Time) *orders.Call {
	c := &orders.Call{Way: orders.Way{Past: past, Link: w.plan.link}, Order: o.order, Client: sim.NodeID(w.book.All[o.order].Client), Server: w.provider(o.provider),
		Sent: o.sent, Until: until}
	c.Work = w.work(past, c.Server)
	c.Follow(noteStarts, noteExecutes, noteTwice)
	if refused := c.First(orders.About(c.Server, o.order, noteRefuses)); refused != nil && c.Began == nil {
		c.Began, c.Done = refused, refused
	}
	if w.plan.queue > 0 && w.working(c.Server, min(o.sent+w.plan.link.Delay, until)) >= w.plan.threads {
		c.Queued = lab.At(0, "%s waits in the queue of %s, whose threads are all busy", "%s 在 %s 的等待队列里：线程都在忙", orders.Name(o.order), w.net.Name(c.Server)).
			Because(past.Setting("threads"), c.Work)
		if came := o.sent + w.plan.link.Delay; came <= until && c.Held(c.Client, c.Server, o.sent, came) == nil {
			c.Kept = lab.All(c.Queued, past.Stopped(c.Server, came, until))
		}
	}
	return c
}

// working is how many threads of a provider were at work at an instant.
func (w *world) working(provider sim.NodeID, at sim.Time) (n int) {
	w.net.Journal.Walk(func(e *sim.Event) bool {
		switch {
		case e.Node != provider || e.At > at:
		case e.Kind == sim.KindNote && e.Code == noteStarts:
			n++
		case e.Kind == sim.KindNote && e.Code != noteRefuses:
			n--
		case e.Kind == sim.KindStart:
			return false
		}
		return true
	})
	return n
}

func (w *world) work(past *lab.Past, provider sim.NodeID) lab.Causes {
	if provider < w.provider(w.plan.slow) {
		return past.Setting("slowly")
	}
	return past.Setting("work")
}

// missed is why an order's last call has failed by a step, or by now if that is 0.
func (w *world) missed(past *lab.Past, order int, by sim.EventID) (causes lab.Causes) {
	var m miss
	for _, one := range w.misses {
		if one.order == order && (by == 0 || one.step <= by) {
			m = one
		}
	}
	step := past.Find(m.step)
	if step == nil {
		return nil
	}
	provider := w.provider(m.provider)
	switch m.status {
	case dubbo.ClientTimeout:
		return w.call(past, m.openCall, step.At).TimedOut("timeout")
	case dubbo.ThreadPoolExhausted:
		return past.Event(past.Last(step, orders.About(provider, order, noteRefuses)))
	case dubbo.OK:
		causes = lab.At(step.At, "it has no connection to %s", "它与 %s 之间没有连接", w.net.Name(provider))
	default:
		causes = lab.At(step.At, "its call to %s ends with the status %s", "对 %s 的调用以状态 %s 结束", w.net.Name(provider), m.status)
	}
	return causes.Because(orders.Broken(past, step.Node, provider, step))
}

// strategy is what decides how a consumer goes on after a failure.
func (w *world) strategy(past *lab.Past) lab.Causes {
	switch c := &w.plan.cluster; {
	case c.Strategy != cluster.Failover:
		return past.Setting("cluster")
	case c.Retries == 0: // see planOf
		return lab.At(0, "the consumer retries twice, as by default: what providers say of retries does not count", "服务消费者按默认值重试两次：服务提供者那边设的重试次数不起作用").Because(past.Setting("set-at"))
	}
	return past.Setting("retries")
}

func (w *world) whyNote(past *lab.Past, e *sim.Event, n int) lab.Causes {
	switch e.Code {
	case noteOrders:
		return orders.Next(past, e)
	case noteElsewhere, noteRefused, noteFailed, noteIgnored:
		if causes := w.missed(past, n, e.Cause); causes != nil {
			return lab.All(causes, w.strategy(past))
		}
		if knows := past.LastInLife(e, e.Node, noteKnows); knows == nil || knows.Value == 0 {
			return lab.At(e.At, "it has no provider to ask", "它没有服务提供者可以调用").Because(w.alone(past, e.Node, e, e.At))
		}
	case noteNobody:
		return w.alone(past, e.Node, e, e.At)
	case noteStray:
		return w.stray(past, e, int(e.Value>>32))
	case noteKnows:
		if before := past.LastInLife(e, e.Node, noteKnows); before != nil && before.Value > e.Value {
			return w.shrunk(past, e)
		}
		return past.Event(past.Last(e, lab.Noted(sim.Nobody, noteListed)))
	case noteUnlisted:
		if step := past.Step(e); step.Kind != sim.KindDeliver || step.Peer != w.provider(n) {
			return lab.At(e.At, "its lease of %v ends without a heartbeat", "%v 的租约到期，一直没有心跳", w.plan.lease()).Because(past.Silence(e.Node, w.provider(n), e.At))
		}
	case noteStarts:
		if past.Step(e).Kind == sim.KindWake {
			return lab.At(e.At, "%s has waited in the queue, and a thread is free now", "%s 一直在排队，现在有线程空出来了", orders.Name(n)).Because(past.Setting("threads"))
		}
	case noteExecutes:
		return orders.Executed(past, e, w.work(past, e.Node))
	case noteTwice:
		if s := w.plan.cluster.Strategy; s == cluster.Forking || s == cluster.Broadcast {
			return lab.At(0, "the consumer sends each order to several providers, and none knows of the others", "服务消费者把每份订单发给多个服务提供者，而它们互不知情").Because(past.Setting("cluster"))
		}
		return orders.Twice(past.Event(past.First(w.givenUp(past, e, n), orders.About(sim.Nobody, n, noteElsewhere))))
	case noteRefuses:
		return lab.All(lab.At(e.At, "orders come faster than its threads finish them", "订单来得太快，线程做不完").Because(past.Setting("threads"), w.work(past, e.Node)),
			lab.At(e.At, "there is no room to wait", "没有位置可以排队").Because(past.Setting("queue")))
	}
	return nil
}

// givenUp is the step in which a consumer has given up the earlier of two attempts: that which is
// executed at a note, and that which was before. Attempts that nobody has executed double nothing.
func (w *world) givenUp(past *lab.Past, twice *sim.Event, order int) *sim.Event {
	before := past.Last(twice, orders.About(sim.Nobody, order, noteExecutes, noteTwice))
	for _, m := range w.misses {
		if m.order != order || m.status == dubbo.OK || before == nil {
			continue
		}
		c := w.call(past, m.openCall, twice.At)
		if c.Done != nil && (c.Done.ID == twice.ID || c.Done.ID == before.ID) && past.Crashes(c.Server, c.Sent, c.Began.At) == nil {
			return past.Find(m.step)
		}
	}
	return nil
}

// alone is why a consumer's list is empty.
func (w *world) alone(past *lab.Past, consumer sim.NodeID, before *sim.Event, at sim.Time) lab.Causes {
	if knows := past.LastInLife(before, consumer, noteKnows); knows != nil {
		return lab.All(past.Event(knows), lab.At(knows.At, "it believes an empty list", "它相信了空列表").Because(past.Setting("protect")))
	}
	causes := past.Silence(consumer, w.registryID(), at)
	if causes == nil && past.Last(before, lab.Noted(sim.Nobody, noteListed)) == nil {
		causes = past.Between(w.provider(0), w.registryID(), 0, at)
	}
	return lab.At(0, "the registry has not told it of any provider yet", "注册中心还没有告诉它任何服务提供者").Because(causes)
}

// shrunk is why the registry has told a consumer of fewer providers.
func (w *world) shrunk(past *lab.Past, e *sim.Event) lab.Causes {
	off := past.Last(e, lab.Noted(sim.Nobody, noteUnlisted))
	forgot := orders.Forgot(past, w.registryID(), off, e)
	if forgot == nil {
		return past.Event(off)
	}
	for i := range w.plan.providers {
		if listed := past.Last(e, orders.About(sim.Nobody, i, noteListed)); listed == nil || listed.At < forgot[0].At {
			return lab.All(forgot, lab.At(0, "%s has not registered again yet", "%s 还没有重新注册", providerName(i)).
				Because(past.Between(w.provider(i), w.registryID(), forgot[0].At, e.At)))
		}
	}
	return forgot
}

// stray is why a consumer calls a provider that has left.
func (w *world) stray(past *lab.Past, e *sim.Event, provider int) lab.Causes {
	left := orders.Left(past, w.provider(provider), e)
	if left == nil {
		return nil
	}
	off := past.Last(e, orders.About(sim.Nobody, provider, noteUnlisted))
	if off == nil || off.ID < left.ID {
		return lab.All(past.Told(left), lab.At(0, "the registry has not heard of it", "注册中心还不知道这件事").OnlyBecause(past.Between(w.provider(provider), w.registryID(), left.At, e.At)), w.unsubscribed(past, e))
	}
	causes := past.Between(e.Node, w.registryID(), off.At, e.At)
	if w.protected(e) {
		if listed := past.Last(e, lab.Noted(sim.Nobody, noteListed)); listed == nil || listed.ID < off.ID {
			causes = nil // nobody has joined since: the registry had no better list to send
		}
		causes = lab.All(causes, lab.At(0, "the registry has sent it an empty list, which it does not believe", "注册中心发来的是空列表，它没有采信").Because(past.Setting("protect")))
	} else if !w.plan.watch {
		causes = lab.All(causes, lab.At(0, "it learns of changes only when it asks", "它只有去查询时才得知变化").Because(past.Setting("follow"), past.Setting("refresh")))
	} else if causes == nil {
		causes = lab.All(overtaken(past, off, e.Node), w.unsubscribed(past, e))
	}
	late := lab.If(off.At-left.At > lab.Longest(w.plan.link), past.Between(w.provider(provider), w.registryID(), left.At, off.At))
	return lab.All(past.Told(off).Because(past.Told(left), late), lab.At(0, "%s still goes by its old list", "%s 用的还是旧列表", w.net.Name(e.Node)).Because(causes))
}

// unsubscribed is the restart by which the registry has forgotten a subscriber that has heard
// nothing from it since; nil if there was none before the subscriber's note.
func (w *world) unsubscribed(past *lab.Past, e *sim.Event) lab.Causes {
	if !w.plan.watch {
		return nil
	}
	heard := past.Last(e, func(d *sim.Event) bool {
		return d.Kind == sim.KindDeliver && d.Node == e.Node && d.Peer == w.registryID()
	})
	return lab.At(0, "the registry has forgotten the subscription of %s, and tells it nothing until that is renewed", "注册中心忘了 %s 的订阅，续订之前不会通知它", w.net.Name(e.Node)).
		OnlyBecause(orders.Forgot(past, w.registryID(), heard, e))
}

// overtaken is why a subscriber has passed over a change that the registry sent it; nil if it
// had a list by then.
func overtaken(past *lab.Past, change *sim.Event, consumer sim.NodeID) lab.Causes {
	came := past.First(change, func(e *sim.Event) bool {
		return e.Kind == sim.KindDeliver && e.Node == consumer && past.Step(e).Cause == change.Cause
	})
	if came == nil || past.LastInLife(came, consumer, noteKnows) != nil {
		return nil
	}
	return lab.All(lab.At(came.At, "the change arrives before its first list, which is older, and is passed over", "变更通知比第一份列表先到，被忽略了，而那份列表是变更之前的"),
		lab.At(0, "it finds out when it renews its subscription", "要等到续订时它才会发现").Because(past.Setting("refresh")))
}

func (w *world) whyMessage(past *lab.Past, number int) lab.Causes {
	n := w.book.Find(int64(number))
	if n < 0 {
		return nil
	}
	o := &w.book.All[n]
	said := func(codes ...uint16) *sim.Event { return past.First(nil, orders.About(sim.Nobody, n, codes...)) }
	switch ended := said(noteReceipt, noteFailed, noteIgnored); {
	case o.Executed > 1:
		return past.Event(said(noteTwice))
	case ended != nil && ended.Code != noteReceipt:
		return lab.All(past.Event(ended), past.Told(said(noteExecutes)))
	case ended != nil:
		return past.Event(ended)
	}
	if crashed := past.Crashes(sim.NodeID(o.Client), o.Begun, past.Now()); crashed != nil {
		return crashed[:1]
	}
	open := w.consumers.Member(o.Client).open
	if i := slices.IndexFunc(open, func(c openCall) bool { return c.order == n }); i >= 0 {
		return lab.All(w.call(past, open[i], past.Now()).Unanswered(), past.Event(past.Last(nil, orders.About(sim.Nobody, n, noteElsewhere, noteRefused))))
	}
	return lab.At(0, "it is put aside, to be tried again later", "它被先放在一边，稍后再试").Because(w.missed(past, n, 0), past.Setting("cluster"))
}

func (w *world) whyNode(past *lab.Past, node sim.NodeID, since *sim.Event) lab.Causes {
	c, _, p := w.split(node)
	switch state, now := w.state(node), past.Now(); {
	case state == orders.Waits:
		oldest := c.open[slices.IndexFunc(c.open, c.awaits)]
		return orders.Awaits(oldest.order, oldest.sent, w.call(past, oldest, now).Unanswered())
	case state == orders.Works:
		return past.Event(past.Last(nil, lab.Noted(node, noteStarts)))
	case state == orders.Apart && c != nil:
		return w.alone(past, node, nil, now)
	case state == orders.Apart && w.left[p.member] >= 0:
		return past.Told(orders.Left(past, node, nil))
	case state == orders.Apart:
		return lab.At(0, "the registry has not confirmed its registration", "注册中心还没有确认它的注册").Because(past.Silence(node, w.registryID(), now))
	case c != nil:
		return orders.Rests(past, !w.hasMore(c.member))
	case p != nil:
		return orders.Unasked()
	}
	return orders.KeepsList()
}

func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	switch name {
	case "room":
		return past.Event(past.First(nil, lab.Noted(sim.Nobody, noteRefuses)))
	case "found":
		return past.Event(past.First(nil, lab.Noted(sim.Nobody, noteNobody)))
	case "gone":
		return past.Event(past.Last(nil, orders.About(sim.Nobody, w.tally.strayWho, noteStray)))
	}
	return nil
}
