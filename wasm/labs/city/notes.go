package city

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// The notes. Up to noteBroken their value is a node, or nothing; from notePlaces on, an order and a node (see about).
const (
	noteFinds uint16 = iota
	noteAvoids
	noteParts
	noteCloses
	noteOpens
	noteGone
	noteBroken
	notePlaces // customer, as the next three
	noteAgain
	noteReceipt
	noteFailed
	noteTakes // shop, as the next two
	noteStops
	noteWrites
	noteKeeps // queue, as the next
	noteReturns
	notePacks // warehouse, as the rest
	notePacked
	noteTwice
	noteKnows
)

// about is the value of a note about an order, -1 for one from outside, and a node.
func about(order int, node sim.NodeID) int64 { return int64(node)<<32 | int64(uint32(order)) }

// notedNode is the node in such a value; orders.Noted is the order.
func notedNode(e *sim.Event) sim.NodeID { return sim.NodeID(e.Value >> 32) }

// doing says what a note means for the line of its node in the sequence view.
func (w *world) doing(e *sim.Event) lab.Doing {
	switch e.Code {
	case notePlaces:
		return lab.Waiting
	case noteTakes, notePacks:
		return lab.Working
	case noteReceipt, noteFailed, notePacked, noteTwice:
		return lab.Resting
	}
	return w.doings.Of(e)
}

func (w *world) say(e *sim.Event) lab.Text {
	if e.Code < notePlaces {
		who := ""
		if w.has(sim.NodeID(e.Value)) {
			who = w.net.Name(sim.NodeID(e.Value))
		}
		switch e.Code {
		case noteFinds:
			return lab.Say("hears by gossip of %s", "通过 Gossip 得知 %s", who)
		case noteAvoids:
			return lab.Say("hears that %s does not answer, and counts on it no more", "得知 %s 没有应答，不再找它", who)
		case noteParts:
			return lab.Say("hears that %s has closed", "得知 %s 已经停业", who)
		case noteCloses:
			return lab.Text{En: "closes, and tells the others", Zh: "停业，并告诉大家"}
		case noteOpens:
			return lab.Text{En: "opens again", Zh: "重新开业"}
		case noteGone:
			return lab.Text{En: "has said goodbye, and has left", Zh: "告别完毕，已经离开"}
		}
		return lab.Text{En: "cannot use its disk", Zh: "无法使用磁盘"}
	}
	order, who := lab.Text{En: "an order from outside", Zh: "来自外部的订单"}, w.net.Name(notedNode(e))
	if n := orders.Noted(e); n >= 0 {
		order = lab.Plain(orders.Name(n))
	}
	switch e.Code {
	case notePlaces:
		return lab.Say("calls %[2]s: order %[1]s", "调用 %[2]s：下订单 %[1]s", order.En, who)
	case noteAgain:
		return lab.Say("has no answer for %s, and asks %s", "没有等到 %s 的应答，改找 %s", order.En, who)
	case noteReceipt:
		return lab.Say("has the receipt of %s", "拿到了 %s 的回执", order)
	case noteFailed:
		return lab.Say("gives up on %s: no answer has come", "放弃了 %s：一直没有等到应答", order)
	case noteTakes:
		return lab.Say("takes %s", "接下 %s", order)
	case noteStops:
		return lab.Say("drops %s: nobody waits for it any more", "不再处理 %s：已经没人在等了", order)
	case noteWrites:
		return lab.Say("writes %s into the queue", "把 %s 写进队列", order)
	case noteKeeps:
		return lab.Say("keeps %s on its disk", "把 %s 保存到磁盘", order)
	case noteReturns:
		return lab.Say("has no ACK for %s, and will deliver it again", "没有收到 %s 的确认，准备重新投递", order)
	case notePacks:
		return lab.Say("packs %s", "开始打包 %s", order)
	case notePacked:
		return lab.Say("has packed %s", "打包好了 %s", order)
	case noteTwice:
		return lab.Say("has packed %s again", "又打包了一次 %s", order)
	}
	return lab.Say("has packed %s before, and leaves it", "%s 已经打包过，不再重复", order)
}

// adds says of a shop that crashes which orders nobody else has.
func (w *world) adds(e *sim.Event) lab.Text {
	if e.Kind != sim.KindCrash || !w.has(e.Node) || w.roleOf(e.Node) != roleShop {
		return lab.Text{}
	}
	s, _ := w.trade(e.Node).(*shop)
	if s == nil {
		return lab.Text{}
	}
	for _, j := range s.jobs {
		switch {
		case j.place < 0 || j.written:
		case w.book.All[j.place].Fate == orders.Placed && w.book.All[j.place].Sent == 1:
			return lab.Say("Its customer has the receipt of %[1]s, but %[1]s was nowhere else.", "顾客已经拿到 %[1]s 的回执，可 %[1]s 别处都没有。", orders.Name(j.place))
		default:
			return lab.Say("It had %s in hand.", "它正在处理 %s。", orders.Name(j.place))
		}
	}
	return lab.Text{}
}
