package frameworks

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

func (w *world) reasons() lab.Reasons {
	return lab.Reasons{Event: orders.OfNotes(w.whyNote), Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

// call is a lane's last attempt at an order before an event, or of all, as it stands at an instant.
func (w *world) call(past *lab.Past, lane, order int, before *sim.Event, until sim.Time) *orders.Call {
	c := &orders.Call{Way: orders.Way{Past: past, Link: w.plan.link}, Order: order, Client: sim.NodeID(lane), Server: w.server(lane),
		Sent: w.lanes[lane].book.All[order].Begun, Until: until, Work: past.Setting("work")}
	if e := past.Last(before, lab.During(0, until, orders.About(c.Client, order, noteAgain))); e != nil {
		c.Sent = e.At
	}
	return c.Follow(noteStarts, noteExecutes, noteTwice)
}

func (w *world) whyNote(past *lab.Past, e *sim.Event, n int) lab.Causes {
	lane := int(e.Node) % len(frameworks)
	client, server := sim.NodeID(lane), w.server(lane)
	switch e.Code {
	case noteOrders:
		return orders.Next(past, e)
	case noteAgain:
		return lab.All(w.call(past, lane, n, e, e.At).TimedOut("timeout"), past.Setting("retries"))
	case noteFailed:
		if c := w.call(past, lane, n, e, e.At); e.At-c.Sent >= w.plan.timeout {
			return c.TimedOut("timeout")
		}
		return lab.At(e.At, "the connection ends before the answer comes", "应答还没到，连接就断了").OnlyBecause(orders.Broken(past, client, server, e))
	case noteExecutes:
		return orders.Executed(past, e, past.Setting("work"))
	case noteTwice:
		return orders.Twice(past.Event(past.Last(orders.Begun(past, e), orders.About(client, n, noteAgain))))
	case noteStops:
		return past.Event(past.Last(e, orders.About(client, n, noteFailed)))
	}
	return nil
}

func (w *world) whyMessage(past *lab.Past, number int) (causes lab.Causes) {
	for i := range w.lanes {
		if book := &w.lanes[i].book; book.Find(int64(number)) >= 0 {
			causes = lab.All(causes, lab.At(0, "with %s: %s", "用 %s 时：%s", frameworks[i].name, book.Became(number)).Because(w.whyOrder(past, i, number-1)))
		}
	}
	return causes
}

func (w *world) whyOrder(past *lab.Past, lane, n int) lab.Causes {
	said := func(node sim.NodeID, code uint16) *sim.Event { return past.First(nil, orders.About(node, n, code)) }
	switch o := &w.lanes[lane].book.All[n]; {
	case o.Executed > 1:
		return past.Event(past.Last(nil, orders.About(w.server(lane), n, noteTwice)))
	case o.Fate == orders.Failed:
		if failed := said(sim.NodeID(lane), noteFailed); failed != nil {
			return lab.All(past.WhyEvent(failed), past.Told(said(w.server(lane), noteExecutes)), past.Told(said(w.server(lane), noteStops)))
		}
		return nil
	case o.Fate == orders.Placed:
		return past.Told(said(w.server(lane), noteExecutes))
	}
	return w.call(past, lane, n, nil, past.Now()).Unanswered()
}

func (w *world) whyNode(past *lab.Past, node sim.NodeID, since *sim.Event) lab.Causes {
	client, _ := w.split(node)
	switch state := w.state(node); {
	case state == orders.Waits:
		return orders.Awaits(client.order, client.lane.book.All[client.order].Begun, w.call(past, client.member, client.order, nil, past.Now()).Unanswered())
	case state == orders.Apart:
		return orders.Unconnected(past, node, w.server(client.member), since)
	case state == orders.Works:
		return past.Event(past.Last(nil, lab.Noted(node, noteStarts)))
	case client == nil:
		return orders.Unasked()
	case client.wants:
		return lab.At(0, "it waits for the server's first words on the new connection", "它在等服务器在新连接上先发来设置").Because(past.Silence(node, w.server(client.member), past.Now()))
	}
	return orders.Rests(past, !w.hasMore(client.lane))
}

func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	var books []*orders.Book
	for i := range w.lanes {
		book := &w.lanes[i].book
		if name == "once" && book.ExecutedMost > 1 {
			return w.whyOrder(past, i, book.ExecutedWho)
		}
		books = append(books, book)
	}
	lane, n := orders.FirstOverdue(past.Now(), books...)
	if name != "answered" || n < 0 {
		return nil
	}
	c := w.call(past, lane, n, nil, books[lane].All[n].Begun+orders.MaxWait)
	overdue, patience := c.Overdue(), past.Setting("timeout")
	if again := c.First(orders.About(c.Client, n, noteAgain)); again != nil { // it may have only just begun
		overdue, patience = past.Event(again), lab.All(patience, past.Setting("retries"))
	}
	return lab.All(overdue,
		lab.At(0, "the client does not give up within ten seconds", "客户端等了十秒也不放弃").Because(c.Patience(patience)))
}
