package activemq

import (
	"slices"

	"grapevine/wasm/lab"
)

// whyAnswered is why a message has not as many answers as it should.
func (w *world) whyAnswered(past *lab.Past) lab.Causes {
	twice, refused, missing := w.misanswered()
	number := slices.Concat(twice, refused, missing)[0]
	last := w.about(past, nil, number, noteAnswers)
	if last == nil {
		return nil
	}
	counts := lab.If(w.plan.answers == alone, lab.At(0, "an answer that is sent alone counts at once, with or without the ACK", "单独发出的应答立即生效，不管有没有确认").Because(past.Setting("answers")))
	switch {
	case len(twice) > 0:
		return lab.All(past.Told(w.about(past, last, number, noteAnswers)), counts, w.push.Delivered(past, w.push.Got(last.Node, number, last.At), w.producerOf(number)))
	case len(refused) > 0:
		return lab.All(counts, w.whyMessage(past, number))
	}
	return lab.At(last.At, "the answer of %s to #%d is not in its queue", "%s 对 #%d 的应答不在队列里", w.net.Name(last.Node), number).
		Because(w.push.Hindered(past, last.Node, w.broker(), last.At, past.Now()),
			lab.If(lab.CrashedSince(w.net, w.broker(), last.At), lab.If(!w.plan.persistent, past.Setting("persistent")), lab.If(!w.plan.store, past.Setting("store")), w.unsynced(past)),
			lab.If(w.push.AutoAck, lab.At(0, "#%d counts as consumed when it is sent, and does not come again", "#%d 一发出就算已消费，不会再投递", number).Because(past.Setting("ack"))),
			lab.If(w.stuck > 0, past.Event(past.Last(nil, lab.Noted(w.broker(), noteWaits)))))
}

// heldUp says that a consumer's ACKs wait behind an answer for which the broker has no room; nil if none do.
func (w *world) heldUp(past *lab.Past) lab.Causes {
	if w.stuck == 0 || w.plan.answers == never || w.push.AutoAck {
		return nil
	}
	_, _, missing := w.misanswered()
	if len(missing) == 0 {
		return nil
	}
	waits := w.about(past, nil, missing[0], noteWaits, noteGoesOn)
	if waits == nil || waits.Code != noteWaits {
		return nil
	}
	return lab.At(waits.At, "the answer to #%d waits for room, and until then the broker reads no ACK of that consumer",
		"#%d 的应答在等代理腾出空间，在这之前代理不读那个消费者的 ACK", missing[0]).Because(w.whyFull(past, waits, waits.At, waits.At))
}
