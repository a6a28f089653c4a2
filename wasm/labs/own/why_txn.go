package own

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (t *transactions) why(w *world, past *lab.Past, check string) lab.Causes {
	if m := t.near.missed; check == "kept" {
		if o := t.neverCommitted(); o != nil {
			return w.request(past, o)
		}
		return lab.All(w.whyRequest(past, m.writer), w.whyRequest(past, m.reader))
	}
	if t.misread != 0 {
		return w.whyRead(past, t.wrong.clue.shownBy, t.misread)
	}
	return w.follow(past, t.wrong.clue)
}

// whyRead is by which packets a value came to a transaction that should not have seen it.
func (w *world) whyRead(past *lab.Past, reader *op, value int) lab.Causes {
	i := slices.IndexFunc(w.ops, func(o op) bool {
		return slices.ContainsFunc(o.asked.(txn).Txn, func(m micro) bool { return m.value != nil && *m.value == value })
	})
	answer := w.answerTo(past, reader)
	if i < 0 || answer == nil {
		return w.whyRequest(past, reader)
	}
	writer := &w.ops[i]
	has := func(e *sim.Event) bool {
		return e.Kind == sim.KindSend && uint8(e.Code) >= kindBetween && e.At >= writer.began && w.carries(e, value)
	}
	// Later packets may have the value, too, as a cas has what was read.
	var brought *sim.Event
	for _, step := range w.before(past, answer) {
		if has(step) {
			brought = step
		}
	}
	if brought == nil { // it was there before the reader asked
		brought = past.First(nil, func(e *sim.Event) bool { return e.ID < answer.ID && e.Peer == w.nodeID(reader.node) && has(e) })
	}
	causes := w.sends(w.asking(past, writer))
	if brought == nil {
		return lab.All(causes, w.whyRequest(past, reader))
	}
	if wrote := past.First(nil, has); wrote != nil && wrote.ID < brought.ID {
		causes = w.sends(wrote).Because(causes)
	}
	early := lab.If(writer.fate == open || writer.ended > brought.At, lab.At(0, "#%d is not over by then", "这时 #%d 还没有结束", writer.number))
	if causes = w.sends(brought).Because(causes, early); writer.fate == refused {
		return lab.All(causes, w.whyRequest(past, writer))
	}
	return causes
}
