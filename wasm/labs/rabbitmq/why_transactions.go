package rabbitmq

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
)

// A broker may have a message long before any queue does: until its transaction is committed.

func (t transaction) has(number int) bool {
	return slices.ContainsFunc(t.parts, func(m part) bool { return m.number == number })
}

// uncommitted is why no queue has a message of a transaction; nil if it belongs to none that is open or ending.
func (w *world) uncommitted(past *lab.Past, number int) lab.Causes {
	node := w.producerOf(number)
	p, _, _ := w.split(node)
	if p.open.has(number) {
		return lab.At(w.All[number].Sent, "#%d belongs to a transaction that its producer has not committed yet", "#%d 所在的事务，生产者还没有提交", number).
			Because(lab.Or(w.push.Apart(past, node), past.Setting("together")))
	}
	i := slices.IndexFunc(p.ending, func(t transaction) bool { return t.has(number) })
	if i < 0 {
		return nil
	}
	asked := w.All[number].Sent
	if e := past.Last(nil, lab.Noted(node, noteCommits, noteRollsBack)); e != nil {
		asked = e.At
	}
	method := "tx.commit"
	if p.ending[i].rollsBack {
		method = "tx.rollback"
	}
	return lab.At(asked, "#%d belongs to a transaction whose %s has had no answer", "#%d 所在的事务，%s 还没有得到应答", number, method).
		Because(lab.Or(w.tooSlow(past), w.push.Apart(past, node), w.push.Hindered(past, node, w.broker(p.at), asked, past.Now())))
}

// whyTorn is why queues have a part of an order only.
func (w *world) whyTorn(past *lab.Past) lab.Causes {
	order, came := w.torn()
	if order == 0 {
		return nil
	}
	last, producer := came[len(came)-1], w.producerOf(came[0])
	causes := lab.At(0, "%s has not published the rest of the order yet", "%s 还没有发布订单的其余部分", w.net.Name(producer)).Because(w.push.Apart(past, producer))
	if crash := messages.Crash(past, producer, w.All[last].Sent, past.Now()); crash != nil {
		causes = lab.At(w.All[last].Sent, "%s publishes #%d, and never the rest of the order", "%s 发布了 #%d，订单的其余部分再也没有发布", w.net.Name(producer), last).Because(past.Told(crash))
	}
	if missing := slices.IndexFunc(w.became, func(b became) bool { return b.order == order && b.queues == 0 }); missing >= 0 {
		causes = w.whyMessage(past, missing)
		if w.became[missing].unroutable || w.fate(missing) == refused && w.about(past, nil, missing, noteRefused) != nil {
			return causes // of a transaction, too, queues take what they can
		}
	}
	return lab.All(causes, lab.If(int(producer-w.first) >= w.plan.transacting,
		lab.At(0, "without a transaction, queues get each message as it comes", "不用事务时，消息来一条，队列就收一条").Because(past.Setting("transactions"))))
}
