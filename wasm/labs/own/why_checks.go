package own

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"grapevine/protocols/maelstrom"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Which requests, answers and lost packets broke a task's rule. Each answer begins with the
// clue that the check has kept of its first fault.

func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	switch name {
	case "no-mistake":
		return w.whyMistake(past)
	case "answered":
		return w.request(past, w.clients.silent.clue.shownBy)
	case "available":
		if w.availability.judged == 0 {
			return w.whyCheck(past, "served")
		}
		return w.request(past, w.availability.missed.clue.shownBy)
	case "budget":
		return w.whyMany(past)
	case medianLatency, maxLatency:
		b := &w.plan.bounds[slices.IndexFunc(w.plan.bounds, func(b bound) bool { return b.name == name })]
		if o := b.unread; o != nil {
			return past.Stopped(sim.NodeID(o.client), o.began, o.began+b.within)
		}
		return w.whyLate(past, w.late(b)[0])
	case "served":
		if len(w.ops) == 0 {
			return lab.Or(past.StoppedNow(0), lab.At(0, "the clients have yet to begin", "客户端还没有开始发请求"))
		}
		return w.request(past, w.unserved())
	}
	if name == "read" || w.unasked != nil && w.unasked() && name == past.World().Checks[0].Name {
		stopped := past.StoppedNow(0)
		switch now := past.Now(); {
		case name == "read" && w.clients.final != nil && stopped == nil:
			return w.request(past, w.clients.final)
		case w.clients.done:
			return lab.At(0, "at the end each node is down or times out", "最后每个节点不是已停机，就是超时").Because(w.hindrance(past, now-w.plan.timeout, now))
		case w.clients.waited > 0 && w.ends == nil && stopped == nil:
			return w.whyWaits(past, now)
		}
		if other := w.clients.stuck(); other > 0 {
			stopped = lab.All(stopped, past.StoppedNow(sim.NodeID(other)))
		}
		return lab.All(lab.At(0, "c/0 asks every node when all %d requests are over, and %d have been made", "%d 个请求都结束以后，c/0 才去问每个节点；现在发了 %d 个", w.plan.ops, len(w.ops)), stopped)
	}
	return w.task.why(w, past, name)
}

func (e *echo) why(w *world, past *lab.Past, _ string) lab.Causes {
	return w.follow(past, e.wrong.clue)
}

func (t *ids) why(w *world, past *lab.Past, _ string) lab.Causes {
	return lab.All(w.follow(past, t.twice.clue), w.forgotten(past, t.twice.clue.shownBy))
}

// askedEarly says that a node was asked at the end while a fault stood.
func (w *world) askedEarly(past *lab.Past, o *op) lab.Causes {
	return lab.If(w.clients.gaveUp,
		lab.At(o.began, "c/0 asks n/%d what it has, and does not wait more than %v for a fault to end: what comes later does not count",
			"c/0 去问 n/%d 有什么；等故障结束最多等 %v，之后才到的不算", o.node, patience).Because(w.hindrance(past, o.began, o.began)))
}

// follow is how the requests that a fault names came to their answers; if it names none,
// how the one did that has shown it.
func (w *world) follow(past *lab.Past, c clue) (causes lab.Causes) {
	for _, number := range c.messages {
		causes = lab.All(causes, w.whyMessage(past, number))
	}
	if causes != nil {
		return causes
	}
	atEnd := c.shownBy.number == 0
	return lab.All(w.whyRequest(past, c.shownBy), lab.If(atEnd, w.forgets(past, w.nodeID(c.shownBy.node), 0)))
}

// request says that a request was not done, and why.
func (w *world) request(past *lab.Past, o *op) lab.Causes {
	if o.answer != nil {
		return w.whyRequest(past, o)
	}
	return lab.All(w.sends(w.asking(past, o)), w.whyRequest(past, o))
}

// whyMistake is what the code was at when it first threw, or answered in a wrong form.
func (w *world) whyMistake(past *lab.Past) lab.Causes {
	first := past.First(nil, lab.Noted(sim.Nobody, noteMistake))
	for _, o := range slices.Concat(w.ops, w.ends) {
		if first != nil && o.began > first.At {
			break
		}
		answer := w.answerTo(past, &o)
		if answer != nil && (first == nil || answer.ID < first.ID) && string(w.part(answer, "type")) != `"error"` && w.misfit(kindOf(&o), w.body(answer)).En != "" {
			first = answer
		}
	}
	if first != nil && first.Kind == sim.KindDeliver {
		return w.ledTo(past, first)
	}
	return past.Event(first)
}

// forgets is the latest crash or change of code that has emptied a node since an event.
func (w *world) forgets(past *lab.Past, node sim.NodeID, since sim.EventID) lab.Causes {
	return w.forgetsBefore(past, node, since, nil)
}

func (w *world) forgetsBefore(past *lab.Past, node sim.NodeID, since sim.EventID, before *sim.Event) lab.Causes {
	anew := lab.Noted(node, noteProgram)
	return lab.At(0, "%s has lost what its code held", "%s 的代码保存的内容没有了", w.net.Name(node)).OnlyBecause(past.Told(past.Last(before, func(e *sim.Event) bool {
		return e.ID > since && e.At > starts && (anew(e) || e.Kind == sim.KindCrash && e.Node == node)
	})))
}

// forgotten is the same for a node that a request's answer has come through, if one was emptied before.
func (w *world) forgotten(past *lab.Past, o *op) lab.Causes {
	steps := w.before(past, w.answerTo(past, o))
	var found lab.Causes
	for _, step := range steps {
		if i := int(step.Node) - w.plan.clients; i >= 0 && i < w.plan.nodes {
			found = lab.Or(w.forgetsBefore(past, step.Node, 0, step), found)
		}
	}
	return found
}

// carries reports whether a number stands in a packet's body, wherever the code has put it.
func (w *world) carries(e *sim.Event, value int) (found bool) {
	maelstrom.Fields(w.body(e), func(name, field []byte) {
		if string(name) != "msg_id" && string(name) != "in_reply_to" {
			numbers := strings.FieldsFunc(string(field), func(r rune) bool { return r < '0' || r > '9' })
			found = found || slices.Contains(numbers, strconv.Itoa(value))
		}
	})
	return found
}

// requestBehind is the request on account of which something happened; nil if there is none.
func (w *world) requestBehind(past *lab.Past, e *sim.Event) *op {
	if steps := w.before(past, e); steps != nil {
		return w.requestIn(steps[len(steps)-1])
	}
	return nil
}

// overwritten tells of the first lost update at a service: a node writes over a value that
// its read before had not given it. The value that is lost was written for one of the
// requests with these numbers, or for any if there are none. It is nil if no update was lost.
func (w *world) overwritten(past *lab.Past, victims []int) (causes lab.Causes) {
	writes := map[string][]*sim.Event{} // by key: as they came to the service; only looked up
	is := func(e *sim.Event, kind string) bool { return string(w.part(e, "type")) == `"`+kind+`"` }
	w.net.Journal.WalkOn(0, func(e *sim.Event) {
		if causes != nil || e.Kind != sim.KindDeliver || int(e.Node) < w.plan.clients+w.plan.nodes || !is(e, "write") {
			return
		}
		key := w.part(e, "key")
		earlier, steps := writes[string(key)], w.before(past, e)
		writes[string(key)] = append(earlier, e)
		i := slices.IndexFunc(steps, func(s *sim.Event) bool {
			return s.Peer == e.Node && is(s, "read") && bytes.Equal(w.part(s, "key"), key)
		})
		if i < 1 {
			return
		}
		read, by := steps[i-1], w.requestBehind(past, e) // the service's answer
		for _, lost := range slices.Backward(earlier) {
			stale := lost.ID < read.ID // seq-kv may answer from the past
			if stale && bytes.Equal(w.part(lost, "value"), w.part(read, "value")) {
				return
			}
			if o := w.requestBehind(past, lost); o != nil && by != nil && o != by && (victims == nil || slices.Contains(victims, o.number)) {
				name, service := w.net.Name(e.Peer), w.net.Name(e.Node)
				writes := lab.At(lost.At, "for #%d, %s changes it at %s: %s", "为了 #%d，%s 修改了 %s 里的值：%s", o.number, w.net.Name(lost.Peer), service, w.gist(lost))
				if stale {
					causes = lab.All(writes, lab.At(read.At, "for #%d, %s reads it, and %s gives an older value, as it may: %s", "为了 #%d，%s 去读，%s 给的却是旧值（这是允许的）：%s", by.number, name, service, w.gist(read)))
				} else {
					causes = lab.All(lab.At(read.At, "for #%d, %s reads a value from %s: %s", "为了 #%d，%s 从 %s 读到：%s", by.number, name, service, w.gist(read)), writes)
				}
				causes = lab.All(causes, lab.At(e.At, "for #%d, %s writes over what it has not seen: %s", "为了 #%d，%s 覆盖了自己没见过的值：%s", by.number, name, w.gist(e)))
				return
			}
			if stale {
				return
			}
		}
	})
	return causes
}
