package kafka

import (
	"slices"

	"grapevine/protocols/kafka/client"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Why groups share their partitions out anew: who has come, and who has gone.

// whyRebalanced is who has come or gone since a group's last generation.
func (w *cluster) whyRebalanced(past *lab.Past, e *sim.Event, group int) (causes lab.Causes) {
	memberships := w.membershipsOf(group, e)
	if len(memberships) < 2 {
		return lab.At(e.At, "the group's first members have joined", "组里的第一批成员加入了")
	}
	before, now := memberships[len(memberships)-2], memberships[len(memberships)-1]
	for _, m := range before.members {
		if !slices.Contains(now.members, m) {
			causes = lab.All(causes, w.whyOut(past, m.node, before, now))
		}
	}
	for _, m := range now.members {
		if !slices.Contains(before.members, m) {
			causes = lab.All(causes, lab.At(e.At, "%s joins the group", "%s 加入消费者组", w.net.Name(m.node)).Because(w.dropped(past, m.node, memberships[:len(memberships)-1])))
		}
	}
	if causes == nil && slices.Contains(w.plan.consume.Assignors, client.CooperativeSticky) {
		moved := w.noted(sim.Nobody, noteRevoked)
		if revoked := past.Last(e, lab.During(before.at, e.At, moved)); revoked != nil {
			return lab.At(revoked.At, "members have given up partitions, which a second round gives to others", "有成员交出了分区，要再分一轮才能交给别人").Because(past.Setting("assignor"))
		}
	}
	if causes != nil {
		return causes
	}
	for _, m := range now.members {
		causes = lab.All(causes, w.silenced(past, m.node, before.at, now.at))
	}
	return lab.At(e.At, "the same members have joined anew", "还是那些成员，重新加入了一次").Because(causes)
}

// dropped is why a consumer is not in the last of some generations; nil if it is, or never was in one.
func (w *cluster) dropped(past *lab.Past, node sim.NodeID, memberships []membership) lab.Causes {
	for i := len(memberships) - 1; i > 0 && !memberships[i].has(node); i-- {
		if memberships[i-1].has(node) {
			return w.whyOut(past, node, memberships[i-1], memberships[i])
		}
	}
	return nil
}

// whyOut is why a member of one generation is not in the next.
func (w *cluster) whyOut(past *lab.Past, node sim.NodeID, before, next membership) lab.Causes {
	if left := w.left(past, node, next.at); left != nil {
		return left
	}
	return lab.Or(w.outwaited(past, node, before, next),
		lab.At(next.at, "the coordinator has missed the heartbeats of %s", "协调者收不到 %s 的心跳", w.net.Name(node)).
			Because(w.silenced(past, node, before.at, next.at), w.shortSession(past)))
}

// outwaited says that a rebalance has waited in vain for a member of one generation, and begun the
// next without it; nil if not.
func (w *cluster) outwaited(past *lab.Past, node sim.NodeID, before, next membership) lab.Causes {
	if !slices.ContainsFunc(before.members, func(m groupMember) bool { return m.node == node && slices.Contains(next.late, m.id) }) {
		return nil
	}
	return lab.At(next.at, "a rebalance waits only %v for a member, however long its session, and then ends the old membership of %s", "重平衡最多只等一个成员 %v，不管会话超时有多长，到时就把 %s 原来的成员身份作废",
		sim.Time(w.plan.consume.RebalanceMicros), w.net.Name(node)).Because(w.silenced(past, node, before.at, next.at))
}

// silenced is what has kept a member from its coordinator for as long as that waits for one: since
// the generation before, or else earlier, for a generation may begin with one who is gone.
func (w *cluster) silenced(past *lab.Past, node sim.NodeID, before, at sim.Time) lab.Causes {
	from := at - sim.Time(w.plan.consume.SessionMicros+w.plan.consume.RebalanceMicros)
	return lab.Or(w.apart(past, node, max(before, from), at), w.apart(past, node, from, at), w.slowDisks(past, from, at))
}

// shortSession says that the network is too slow for the session; nil if it is not.
func (w *cluster) shortSession(past *lab.Past) lab.Causes {
	link := &w.plan.link
	takes := 6 * (link.Delay + link.Jitter) // to connect, to agree on versions, and to ask
	return lab.If(takes > sim.Time(w.plan.consume.SessionMicros) && past.Setting("session") != nil,
		lab.At(0, "a heartbeat that needs a new connection takes up to %v, longer than a session lasts", "心跳要是得新建连接，最多要 %v，比会话超时还长", takes).
			Because(past.Setting("session"), past.Setting("delay"), lab.If(link.Jitter > 0, past.Setting("jitter"))))
}

// left says that a consumer has left by an instant, as it was told to; nil if not, or if it is back.
func (w *cluster) left(past *lab.Past, node sim.NodeID, until sim.Time) lab.Causes {
	for _, l := range slices.Backward(w.history.leaves) {
		if l.node != node || l.at > until {
			continue
		}
		alone := w.plan.group(int(node-w.consumerID(0))) == ""
		if alone && 0 < l.back && l.back < until || past.Last(nil, lab.During(l.at, until, lab.Noted(node, noteJoined))) != nil {
			return nil
		}
		return lab.At(l.at, "%s leaves", "%s 离开", w.net.Name(node)).Because(past.Told(w.order(past, node, 0, l.at, orderClose, orderLeave)))
	}
	return nil
}

// leftRejoining says that a consumer has left between two generations, from one instant until
// another; nil if not.
func (w *cluster) leftRejoining(node sim.NodeID, from, until sim.Time) lab.Causes {
	for _, l := range w.history.leaves {
		if l.node == node && l.rejoining && from <= l.at && l.at <= until {
			return lab.At(l.at, "%s leaves in the midst of a rebalance, and its last commit names a generation that is over", "%s 在重平衡途中离开，它最后的提交带的是已经过去的代次", w.net.Name(node))
		}
	}
	return nil
}

// order is the last of these orders that a node has had from one instant until another; nil if none.
func (w *cluster) order(past *lab.Past, node sim.NodeID, from, until sim.Time, orders ...string) *sim.Event {
	return past.Last(nil, lab.During(from, until, isOrder(past, node, orders...)))
}

// isOrder is the test for a node's orders of these kinds.
func isOrder(past *lab.Past, node sim.NodeID, orders ...string) func(*sim.Event) bool {
	is := past.OrderTo(node)
	return func(e *sim.Event) bool {
		if !is(e) {
			return false
		}
		args := past.Action(e).Args()
		return slices.Contains(orders, args[len(args)-1])
	}
}

// isReturn is the test for what makes a consumer begin anew: a start, or the order to join after it has left.
func (w *cluster) isReturn(past *lab.Past, node sim.NodeID) func(*sim.Event) bool {
	starts, joins := lab.OfKind(node, sim.KindStart), isOrder(past, node, orderJoin)
	return func(e *sim.Event) bool {
		return starts(e) || joins(e) && slices.ContainsFunc(w.history.leaves, func(l leave) bool { return l.node == node && l.at <= e.At && e.At <= l.back })
	}
}

// absent is what keeps a consumer from reading now: a fault, or that it has left.
func (w *cluster) absent(past *lab.Past, node sim.NodeID, fault lab.Causes) lab.Causes {
	_, member := w.split(node)
	if r := w.consumers.Member(member); r != nil && r.consumer == nil {
		return lab.All(w.left(past, node, past.Now()), fault)
	}
	return fault
}

// returned says that a static member has come back into the generation that it was in; nil if a
// note of its own is not about that.
func (w *cluster) returned(past *lab.Past, e *sim.Event) lab.Causes {
	is, joined := lab.Noted(e.Node, noteJoined), e
	if !is(e) {
		joined = past.Last(e, is)
	}
	if joined == nil || !w.plan.static {
		return nil
	}
	before := past.Last(joined, is)
	if before == nil || before.Value != joined.Value {
		return nil
	}
	return lab.At(joined.At, "%s is back within its session, and gets what it had without a rebalance", "%s 在会话超时之前回来了，不用重平衡就拿回原来的分区", w.net.Name(e.Node)).
		Because(past.Crashes(e.Node, before.At, joined.At), w.left(past, e.Node, joined.At-1), past.Setting("static"))
}
