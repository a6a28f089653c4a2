package own

import (
	"bytes"
	"slices"
	"strconv"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (t *register) why(w *world, past *lab.Past, _ string) lab.Causes {
	o := t.wrong.clue.shownBy
	return lab.All(w.whyRequest(past, o), lab.Or(w.forgotten(past, o), w.untold(past, o)), w.doubled(past, o))
}

// doubled is the last change of a request's key that a service had got twice when it answered for that request.
func (w *world) doubled(past *lab.Past, o *op) lab.Causes {
	key, steps := []byte(strconv.Itoa(o.asked.(access).Key)), w.before(past, w.answerTo(past, o))
	i := slices.IndexFunc(steps, func(step *sim.Event) bool { return step.Node >= w.nodeID(w.plan.nodes) })
	if i < 0 {
		return nil
	}
	answers := steps[i]
	e := past.Last(answers, func(e *sim.Event) bool {
		return e.Kind == sim.KindCopy && e.Peer == answers.Node && sim.Time(e.Value) <= answers.At &&
			bytes.Equal(w.part(e, "key"), key) && string(w.part(e, "type")) != `"read"`
	})
	if e == nil {
		return nil
	}
	return lab.At(e.At, "%s cannot tell a copy from a new request, and the network sends it this twice: %s", "%s 分不清重复包和新请求，而网络把这条消息给它发了两次：%s", w.net.Name(e.Peer), w.gist(e)).
		Because(past.WhyEvent(e))
}

// untold is what other nodes had sent about a request's key when its node answered: the last
// that had not arrived, or else the last that had.
func (w *world) untold(past *lab.Past, o *op) lab.Causes {
	node, key := w.nodeID(o.node), []byte(strconv.Itoa(o.asked.(access).Key))
	steps := w.before(past, w.answerTo(past, o))
	if steps == nil {
		return nil
	}
	answers := steps[0]
	sent := past.Last(answers, func(e *sim.Event) bool {
		return e.Kind == sim.KindSend && e.Peer == node && uint8(e.Code) == kindBetween && bytes.Equal(w.part(e, "key"), key) && string(w.part(e, "type")) != `"read"`
	})
	if sent == nil {
		return nil
	}
	switch fate := past.Fate(sent); {
	case fate != nil && fate.Kind == sim.KindDrop:
		return w.lost(past, fate)
	case fate == nil || fate.ID > answers.ID:
		return lab.At(sent.At, "a message from %s about this key is still on its way then: %s", "这时 %s 发来的关于这个键的消息还在路上：%s", w.net.Name(sent.Node), w.gist(sent)).Because(w.ledTo(past, sent))
	default:
		return lab.At(fate.At, "the last that it has been told of this key is, by %s: %s", "关于这个键，它最后收到的是 %s 发来的：%s", w.net.Name(sent.Node), w.gist(sent)).Because(w.ledTo(past, sent))
	}
}
