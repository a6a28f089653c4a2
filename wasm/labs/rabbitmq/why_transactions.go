package rabbitmq

import (
	"slices"

	"grapevine/wasm/lab"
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
