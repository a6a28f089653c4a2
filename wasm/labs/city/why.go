package city

import (
	"cmp"
	"slices"

	"grapevine/protocols/activemq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// Why orders have their fates, and nodes do what they do. An order has its place in the book;
// in the trail and in words it has its number, which is one more.

func (w *world) reasons() lab.Reasons {
	return lab.Reasons{Begin: w.push.Begin, Event: w.whyEvent, Node: w.whyNode, Message: w.whyOrder, Check: w.whyCheck}
}

// step writes into the trail what the queue or the warehouse has done with an order.
func (w *world) step(is messages.Turn, order int) {
	node, peer := w.queue(), w.warehouse()
	if is >= messages.Gets {
		node, peer = peer, node
	}
	if order >= 0 {
		w.push.Add(is, node, peer, order+1, 0)
	}
}

var turns = map[activemq.Kind]messages.Turn{activemq.Enqueued: messages.Keeps, activemq.Dispatched: messages.Gives, activemq.Consumed: messages.Frees}

// client is what messages.Push asks of a node.
func (w *world) client(node sim.NodeID) messages.Client {
	is := messages.Client{Broker: w.queue(), Pace: func(past *lab.Past) lab.Causes { return past.Setting("pack") }}
	switch t := w.trade(node).(type) {
	case *shop:
		is.Open = t.IsOpen()
	case *warehouse:
		if is.Open = t.IsOpen(); t.parcel != nil {
			is.Works = []int{t.parcel.place + 1}
		}
		for _, f := range t.inbox {
			is.Waits = append(is.Waits, w.placeOf(f.Body)+1)
		}
	}
	return is
}

// last is the last of these notes about an order before an event, or of all if that is nil.
func last(past *lab.Past, before *sim.Event, order int, codes ...uint16) *sim.Event {
	return past.Last(before, orders.About(sim.Nobody, order, codes...))
}

// whyOrder is why the order with a number has its fate.
func (w *world) whyOrder(past *lab.Past, number int) lab.Causes {
	n := w.book.Find(int64(number))
	if n < 0 {
		return nil
	}
	switch o := &w.book.All[n]; {
	case o.Executed > 1:
		return past.Event(last(past, nil, n, noteTwice))
	case o.Fate == orders.Failed:
		return lab.All(past.Event(last(past, nil, n, noteFailed)), past.Told(last(past, nil, n, noteWrites)))
	case o.Fate == orders.Gone || o.Fate != orders.Placed && !w.net.Up(sim.NodeID(o.Client)):
		return past.Told(messages.Crash(past, sim.NodeID(o.Client), o.Begun, past.Now()))
	case o.Fate != orders.Placed:
		return w.whyWaits(past, n)
	case o.Executed == 1:
		return past.Event(last(past, nil, n, notePacked))
	}
	return w.whyUnpacked(past, n)
}

// whyWaits is why a customer has no receipt for an order yet.
func (w *world) whyWaits(past *lab.Past, n int) lab.Causes {
	o, now := &w.book.All[n], past.Now()
	customer, call := sim.NodeID(o.Client), last(past, nil, n, notePlaces, noteAgain)
	if call == nil || w.state(customer) == orders.Waits && len(w.node(customer).find(serviceShop)) == 0 {
		return lab.Or(w.unfound(past, customer, now), w.unfound(past, customer, o.Begun), past.StoppedNow(customer))
	}
	shop := notedNode(call)
	causes := lab.At(call.At, "%s calls %s, and has no answer yet", "%s 调用 %s，还没有得到应答", w.net.Name(customer), w.net.Name(shop)).
		Because(lab.Or(past.Between(customer, shop, call.At, now), w.atShop(past, shop, n)))
	return lab.All(causes, lab.If(call.Code == noteAgain, past.WhyEvent(call)))
}

// atShop is why a shop that runs still has an order; nil if it has not.
func (w *world) atShop(past *lab.Past, node sim.NodeID, n int) lab.Causes {
	s, _ := w.trade(node).(*shop)
	if s == nil || !w.net.Up(node) {
		return nil
	}
	i := slices.IndexFunc(s.jobs, func(j *job) bool { return j.place == n })
	if i < 0 {
		return nil
	}
	now, name := past.Now(), w.net.Name(node)
	if wrote := last(past, nil, n, noteWrites); s.jobs[i].written && wrote != nil {
		return lab.At(wrote.At, "%s has written #%d, and waits for the queue to confirm it", "%s 已经写出 #%d，在等队列确认", name, n+1).Because(w.push.Hindered(past, node, w.queue(), wrote.At, now))
	}
	if s.jobs[i].until > now || w.net.Paused(node) {
		return messages.AtWork(0, name, n+1).Because(lab.Or(past.StoppedNow(node), past.Setting("work")))
	}
	return lab.At(0, "%s cannot write #%d into the queue", "%s 没法把 #%d 写进队列", name, n+1).Because(w.push.Apart(past, node), w.misinformed(past, node))
}

// whyUnpacked is why an order is not packed whose customer has the receipt.
func (w *world) whyUnpacked(past *lab.Past, n int) lab.Causes {
	now := past.Now()
	if kept := w.push.Step(messages.Keeps, n+1, 0, now); kept != nil {
		q := messages.Queue{Broker: w.queue(), Consumers: []sim.NodeID{w.warehouse()}}
		if broker := w.trade(w.queue()).(*queue).broker; broker != nil {
			all := broker.Queue(queueName)
			q.Locate(len(all), func(i int) (is, given bool) { return w.placeOf(all[i].Body) == n, all[i].Given })
			q.Given = q.Given && w.net.Up(w.queue())
		}
		if causes := w.push.Unworked(past, n+1, q); causes != nil {
			return lab.All(causes, w.misinformed(past, w.warehouse()))
		}
	}
	takes := last(past, nil, n, noteTakes)
	if takes == nil {
		return nil
	}
	causes := w.atShop(past, takes.Node, n)
	if crash := messages.Crash(past, takes.Node, takes.At, now); crash != nil {
		causes = lab.At(takes.At, "%s takes #%d, and does not get it into the queue", "%s 接下 #%d，却没能把它写进队列", w.net.Name(takes.Node), n+1).Because(past.Told(crash))
	}
	return lab.All(causes, lab.If(w.plan.early,
		lab.At(takes.At, "the shop gives the receipt before the queue has the order, so the customer does not ask again", "队列还没收到订单，商店就给了回执，顾客也就不会再下单").Because(past.Setting("answer"))))
}

// misinformed says so if a node could reach the queue, and does not try. One that has missed the queue's
// objection learns better only when its agent reconnects, which is a matter of luck and can take long.
func (w *world) misinformed(past *lab.Past, node sim.NodeID) lab.Causes {
	if needs[w.roleOf(node)] != serviceQueue || !lab.Reaches(w.net, node, w.queue()) || w.client(node).Open || len(w.node(node).find(serviceQueue)) > 0 {
		return nil
	}
	return lab.At(0, "%s could reach the queue now, but no gossip has told it that", "%s 现在连得上队列，可 Gossip 还没有告诉它", w.net.Name(node)).
		Because(w.unfound(past, node, past.Now()), past.Setting("period"))
}

// unfound is why a node knows nobody at an instant who has what it needs; nil if it knows one.
func (w *world) unfound(past *lab.Past, node sim.NodeID, at sim.Time) (causes lab.Causes) {
	role, born := roleQueue, messages.Started(past, node, at)
	if w.roleOf(node) == roleCustomer {
		role = roleShop
	}
	pace := past.Setting("period")
	if link := w.plan.link; 4*(link.Delay+link.Jitter) > w.plan.period { // the ways until a list has come
		pace = orders.Way{Past: past, Link: link}.Length()
	}
	const most = 3
	for other := w.first[role]; other < min(w.first[role+1], w.first[role]+most); other++ {
		news := past.Last(nil, func(e *sim.Event) bool {
			return e.At >= born && e.At <= at && e.Value == int64(other) && lab.Noted(node, noteFinds, noteAvoids, noteParts)(e)
		})
		switch {
		case news == nil:
			causes = lab.All(causes, lab.At(born, "no gossip has told %s yet whom to turn to", "Gossip 还没有告诉 %s 该找谁", w.net.Name(node)).
				Because(lab.Or(past.Between(node, other, born, at), lab.If(at-born > min(w.plan.period, begins), pace))))
		case news.Code == noteFinds:
			return nil
		default:
			causes = lab.All(causes, past.Event(news))
		}
	}
	return causes
}

// whyEvent knows the causes of the notes that do not simply follow from the packet before them.
func (w *world) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	if e.Kind != sim.KindNote {
		return nil
	}
	switch other := sim.NodeID(e.Value); e.Code {
	case noteFinds:
		return lab.At(e.At, "members pass on who is there, and what each offers", "成员互相转告谁在、提供什么服务").
			Because(past.Told(past.Last(e, func(b *sim.Event) bool {
				return b.Node == other && (b.Kind == sim.KindStart || lab.Noted(other, noteOpens)(b))
			})))
	case noteAvoids:
		from := max(0, e.At-sim.Time(2*w.first[roles])*w.plan.period) // each is probed in turn
		causes := lab.Or(past.Between(e.Node, other, e.At, e.At), past.Between(e.Node, other, from, e.At))
		for prober := sim.NodeID(0); causes == nil && w.has(prober); prober++ {
			// One that crashes accuses nobody.
			causes = lab.If(prober != other && past.Crashes(prober, from, e.At) == nil, past.Between(prober, other, from, e.At))
		}
		if link := w.plan.link; causes == nil && 2*(link.Delay+link.Jitter) > w.plan.period/2 {
			causes = lab.At(0, "there and back can take longer than a probe waits", "一来一回的用时可能超过探测等待的时间").
				Because(orders.Way{Past: past, Link: link}.Length(), past.Setting("period"))
		}
		return lab.At(e.At, "a probe of %s has gone unanswered", "对 %s 的探测没有得到应答", w.net.Name(other)).Because(causes)
	case noteParts:
		return past.Event(past.Last(e, lab.Noted(other, noteCloses)))
	case noteGone:
		return past.Event(past.Last(e, lab.Noted(e.Node, noteCloses)))
	}
	if n := orders.Noted(e); e.Code >= notePlaces && n >= 0 {
		return w.whyOrderNote(past, e, n)
	}
	return nil
}

func (w *world) whyOrderNote(past *lab.Past, e *sim.Event, n int) lab.Causes {
	switch e.Code {
	case notePlaces:
		return lab.Or(messages.Ordered(past, e), lab.At(e.At, "it places one order after the other, at the shops that it knows in turn", "它一份接一份地下订单，轮流找它知道的商店"))
	case noteAgain:
		return w.unanswered(past, e, n)
	case noteFailed:
		return lab.All(w.unanswered(past, e, n), lab.At(0, "it asks no more shops", "它不再找别的商店").Because(past.Setting("retries")))
	case noteReceipt:
		return lab.All(past.Told(last(past, e, n, noteTakes)), lab.If(!w.plan.early, past.Told(last(past, e, n, noteKeeps))), past.Setting("answer"))
	case noteTakes:
		return past.Event(past.Last(e, func(b *sim.Event) bool {
			return lab.Noted(sim.Nobody, notePlaces, noteAgain)(b) && b.Value == about(n, e.Node)
		}))
	case noteStops:
		if takes := last(past, e, n, noteTakes); takes != nil {
			return lab.Or(past.Event(past.First(takes, func(b *sim.Event) bool {
				return b.ID < e.ID && lab.Noted(sim.Nobody, noteAgain, noteFailed)(b) && orders.Noted(b) == n
			})), lab.At(e.At, "the call is over before the order is in the queue", "订单还没写进队列，调用就结束了").Because(past.Setting("timeout")))
		}
	case noteWrites:
		if first := w.unconfirmed(past, e); first != nil {
			return lab.At(first.At, "%s writes #%d, and the queue does not confirm it", "%s 写出 #%d，队列却没有确认", w.net.Name(e.Node), n+1).Because(w.push.Hindered(past, e.Node, w.queue(), first.At, e.At))
		}
		return past.Event(past.Last(e, func(b *sim.Event) bool { return lab.Noted(e.Node, noteTakes)(b) && b.Value == e.Value }))
	case noteKeeps:
		if start := past.Step(e); start.Kind == sim.KindStart {
			return lab.At(e.At, "it finds it there, and no ACK for it", "它在磁盘上找到了这份订单，却没有对应的确认").Because(past.Told(start))
		}
		return past.Event(last(past, e, n, noteWrites))
	case noteReturns:
		return w.push.Returned(past, n+1, 0, nil, e.At)
	case notePacks, notePacked:
		return w.delivered(past, e, n)
	case noteKnows:
		return lab.All(w.delivered(past, e, n), past.Setting("remembers"))
	case noteTwice:
		forgets := past.Setting("remembers")
		if first := last(past, e, n, notePacked, noteTwice); w.plan.remembers && first != nil {
			forgets = past.Told(messages.Crash(past, e.Node, first.At, e.At))
		}
		return lab.All(w.delivered(past, e, n), lab.At(0, "the warehouse does not know that it has packed it", "仓库不知道自己已经打包过它").Because(forgets))
	}
	return nil
}

// unconfirmed is the writing of an order that a shop repeats over a new connection; nil if it repeats none.
func (w *world) unconfirmed(past *lab.Past, writes *sim.Event) *sim.Event {
	before := past.Last(writes, func(b *sim.Event) bool {
		return lab.Noted(writes.Node, noteTakes, noteWrites)(b) && b.Value == writes.Value
	})
	if opened := w.push.Connection(writes.Node, writes.At); before == nil || before.Code != noteWrites || opened == nil || opened.At <= before.At {
		return nil
	}
	return before
}

// delivered is why the warehouse has got the order of a note, for the first time or once more.
func (w *world) delivered(past *lab.Past, e *sim.Event, n int) lab.Causes {
	got := w.push.Got(e.Node, n+1, e.At)
	if got == nil {
		return nil
	}
	keeps := w.push.Steps(messages.Keeps, n+1, 0, got.At)
	if gets := w.push.Steps(messages.Gets, n+1, 0, got.At); len(gets) > 1 && len(keeps) >= len(gets) {
		kept := keeps[len(gets)-1]
		second := past.Last(e, lab.During(0, kept.At, orders.About(sim.Nobody, n, noteWrites)))
		if second == nil {
			return nil
		}
		causes := past.Event(second)
		// A writing that went unconfirmed may never have arrived: the first copy can be another shop's.
		first := past.Last(second, lab.During(0, keeps[len(gets)-2].At, orders.About(sim.Nobody, n, noteWrites)))
		if first != nil && (first.Node != second.Node || w.unconfirmed(past, second) == nil) {
			causes = lab.All(past.Told(first), past.Told(second), past.Event(askedAgain(past, first, second, n)))
		}
		return lab.At(kept.At, "the queue gets #%d once more, and takes it for a new message", "队列又收到一次 #%d，把它当成一条新消息", n+1).Because(causes)
	}
	return w.push.Delivered(past, got, sim.Nobody)
}

// askedAgain is the note with which a customer went on from the earlier of the calls that led to two
// writings of an order. Other calls may have failed before, between and after these.
func askedAgain(past *lab.Past, first, second *sim.Event, n int) *sim.Event {
	var earlier *sim.Event
	for _, writes := range []*sim.Event{first, second} {
		call := past.Last(writes, func(b *sim.Event) bool {
			return lab.Noted(sim.Nobody, notePlaces, noteAgain)(b) && b.Value == writes.Value
		})
		if call != nil && (earlier == nil || call.ID < earlier.ID) {
			earlier = call
		}
	}
	// A shop that is called again before it has written has both writings after the later call.
	return cmp.Or(past.First(earlier, orders.About(sim.Nobody, n, noteAgain)), last(past, second, n, noteAgain))
}

// unanswered is why the call before a note has ended without an answer.
func (w *world) unanswered(past *lab.Past, e *sim.Event, n int) lab.Causes {
	call := last(past, e, n, notePlaces, noteAgain)
	if call == nil {
		return nil
	}
	shop := notedNode(call)
	if avoids := past.Last(e, lab.Noted(e.Node, noteAvoids)); avoids != nil && avoids.Value == int64(shop) && avoids.At >= call.At && avoids.At < call.At+w.plan.timeout {
		return past.Event(avoids)
	}
	causes := past.Between(e.Node, shop, call.At, e.At)
	if takes := last(past, e, n, noteTakes); causes == nil && takes != nil && takes.At >= call.At && !w.plan.early {
		causes = lab.Or(lab.If(w.plan.work >= w.plan.timeout, past.Setting("work")),
			lab.At(0, "a shop answers only when the queue has confirmed the order", "商店要等队列确认了订单才应答").
				Because(lab.Or(w.push.Hindered(past, shop, w.queue(), takes.At, e.At), lab.All(w.tooLong(past), past.SlowDisk(w.queue(), takes.At, e.At)))))
	}
	if causes == nil {
		causes = w.push.Hindered(past, e.Node, shop, call.At, e.At)
	}
	if link := w.plan.link; causes == nil && 4*(link.Delay+link.Jitter) >= w.plan.timeout { // with a new connection
		causes = lab.At(0, "the ways to the shop and back can take longer than the customer waits", "往返商店的用时可能超过顾客等待的时间").
			Because(orders.Way{Past: past, Link: link}.Length())
	}
	if past.Stopped(shop, call.At, call.At) != nil {
		causes = lab.All(causes, lab.At(call.At, "no gossip has told it of that yet", "Gossip 还没有把这件事告诉它").Because(past.Setting("period")))
	}
	ended := min(e.At, call.At+w.plan.timeout) // the note comes later if no other shop is known
	return lab.At(ended, "its call of %s gets no answer in time", "它对 %s 的调用没有及时得到应答", w.net.Name(shop)).Because(causes, lab.If(e.At-call.At >= w.plan.timeout, past.Setting("timeout")))
}

// tooLong is for a call that nothing has hindered: its packets go there and back twice, and a
// new connection takes a third time.
func (w *world) tooLong(past *lab.Past) lab.Causes {
	p := &w.plan
	return lab.If(p.work+6*(p.link.Delay+p.link.Jitter) >= p.timeout,
		lab.At(0, "the work and the ways to the shop and to the queue can take longer than the customer waits", "处理订单，加上往返商店和队列，用时可能超过顾客等待的时间").
			Because(past.Setting("work"), orders.Way{Past: past, Link: p.link}.Length()))
}

// whyNode is why a node is in its state.
func (w *world) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	if w.state(node) == orders.Apart {
		return lab.Or(w.misinformed(past, node), w.unfound(past, node, past.Now()))
	}
	switch t := w.trade(node).(type) {
	case *customer:
		if t.order >= 0 {
			return w.whyWaits(past, t.order)
		}
		return lab.At(0, "it has placed %d of its %d orders, and none is under way", "它的 %[2]d 份订单下了 %[1]d 份，现在没有进行中的", w.made[t.member], w.plan.orders)
	case *shop:
		if len(t.jobs) > 0 && t.jobs[0].place >= 0 {
			return w.atShop(past, node, t.jobs[0].place)
		}
		if len(t.jobs) == 0 && t.node.away {
			return past.Event(past.Last(nil, lab.Noted(node, noteCloses)))
		}
		return lab.If(len(t.jobs) == 0, lab.At(0, "no call of a customer's is with it just now", "此刻没有顾客的调用在它这里"))
	case *queue:
		if held := t.holds(); len(held) > 0 && held[0] >= 0 {
			return lab.At(0, "it keeps #%d until the warehouse has acknowledged it", "它要把 #%d 留到仓库确认为止", held[0]+1).
				Because(w.push.Untaken(past, messages.Queue{Broker: node, Consumers: []sim.NodeID{w.warehouse()}}))
		}
		return lab.At(0, "no order waits for the warehouse", "没有订单在等仓库")
	case *warehouse:
		if t.parcel != nil { // also without a connection
			return past.Event(past.Last(nil, lab.Noted(node, notePacks)))
		}
		return w.push.Consumer(past, node, w.queue(), nil)
	}
	return nil
}

// whyCheck is for the check that is about how long an order took, and not about its fate.
func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	if name != "answered" {
		return nil
	}
	_, n := orders.FirstOverdue(past.Now(), &w.book)
	if n < 0 {
		return nil
	}
	o := &w.book.All[n]
	customer, at := sim.NodeID(o.Client), min(o.Begun+orders.MaxWait, past.Now())
	return lab.Or(past.Stopped(customer, o.Begun, at), w.unfound(past, customer, at),
		lab.All(w.unfound(past, customer, o.Begun), lab.Or(past.Event(last(past, nil, n, noteAgain, noteFailed)), w.overdue(past, n, at))))
}

// overdue is why the only call for an order had no answer at an instant, whatever came of it later.
func (w *world) overdue(past *lab.Past, n int, at sim.Time) lab.Causes {
	call := last(past, nil, n, notePlaces)
	if call == nil || call.At > at {
		return nil
	}
	p, shop := &w.plan, notedNode(call)
	causes := lab.Or(lab.If(!p.early && p.work >= at-call.At, past.Setting("work")), w.push.Hindered(past, call.Node, shop, call.At, at))
	if causes == nil && !p.early {
		causes = lab.At(0, "a shop answers only when the queue has confirmed the order", "商店要等队列确认了订单才应答").
			Because(lab.Or(w.push.Hindered(past, shop, w.queue(), call.At, at),
				lab.All(past.Setting("work"), orders.Way{Past: past, Link: p.link}.Length(), past.SlowDisk(w.queue(), call.At, at))))
	}
	return lab.All(lab.At(call.At, "%s calls %s, and the answer is long in coming", "%s 调用 %s，应答迟迟不来", w.net.Name(call.Node), w.net.Name(shop)).
		Because(lab.Or(causes, orders.Way{Past: past, Link: p.link}.Length())),
		lab.At(0, "the customer does not give up within ten seconds", "顾客等了十秒也不放弃").Because(past.Setting("timeout")))
}
