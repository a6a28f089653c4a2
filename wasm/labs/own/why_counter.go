package own

import (
	"cmp"
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

func (t *counter) why(w *world, past *lab.Past, _ string) lab.Causes {
	c := t.wrong.clue
	if !t.short {
		return lab.Or(lab.If(t.over, t.tooOften(past)), w.follow(past, c))
	}
	c.messages = t.overwrites.lost
	var crashed lab.Causes // follow tells of the node that was asked
	for node := range w.plan.nodes {
		if crashed == nil && node != c.shownBy.node {
			crashed = w.forgets(past, w.nodeID(node), 0)
		}
	}
	tooSlow := lab.If(w.between > 0 && w.plan.link.Delay >= w.plan.calm, past.Setting("delay"))
	return lab.Or(w.overwritten(past, c.messages), lab.All(lab.Or(t.missed(past), w.follow(past, c)), crashed, w.askedEarly(past, c.shownBy), tooSlow))
}

// missed is the last packet from another node that was lost for the one which says too little.
func (t *counter) missed(past *lab.Past) lab.Causes {
	o := t.wrong.clue.shownBy
	if t.w.crashes[o.node] > 0 {
		return nil
	}
	return t.w.lost(past, past.Last(nil, func(e *sim.Event) bool {
		return e.Kind == sim.KindDrop && e.Node == t.w.nodeID(o.node) && uint8(e.Code) == kindBetween && e.At <= o.ended
	}))
}

// tooOften tells of the first addition that a service has done although it was refused, or that was
// repeated: by a second cas, or by the same message to a node. It is nil if there is none.
func (t *counter) tooOften(past *lab.Past) (causes lab.Causes) {
	type deed struct {
		number int
		node   sim.NodeID
		gist   string
	}
	w, says := t.w, t.w.nodeID(t.wrong.clue.shownBy.node)
	behind, first := map[sim.EventID]*op{}, map[deed]*sim.Event{} // only looked up
	w.net.Journal.WalkOn(0, func(e *sim.Event) {
		o := cmp.Or(w.requestIn(e), behind[e.Cause])
		if causes != nil || o == nil || o.asked == (onlyType{"read"}) || e.Kind == sim.KindDeliver && int(e.Node) < w.plan.clients {
			return
		}
		behind[e.ID] = o
		done := e.Kind == sim.KindSend && uint8(e.Code) == kindService && string(w.part(e, "type")) == `"cas_ok"`
		gets := e.Kind == sim.KindDeliver && (uint8(e.Code) == kindAsk || e.Node == says && w.part(e, "in_reply_to") == nil)
		if !done && !gets {
			return
		}
		d, name := deed{o.number, e.Node, w.gist(e)}, w.net.Name(e.Node)
		switch before := first[d]; {
		case done && o.fate == refused:
			causes = lab.All(lab.At(e.At, "for #%d, %s does a cas, but the client is told that nothing was done", "为了 #%d，%s 执行了 cas，客户端得到的应答却说什么也没做", o.number, name), w.whyRequest(past, o))
		case before == nil:
			first[d] = e
		case done:
			causes = lab.At(e.At, "for #%d, %s does a second cas", "为了 #%d，%s 第二次执行了 cas", o.number, name).OnlyBecause(w.repeats(past, past.Step(before), e))
		default:
			causes = lab.At(e.At, "for #%d, %s gets this a second time: %s", "为了 #%d，%s 第二次收到：%s", o.number, name, d.gist).Because(w.repeats(past, before, e))
		}
	})
	return causes
}

// repeats is why something was done again after a packet had arrived: the network
// has made a copy, that packet's answer was lost, or the code has not waited for it.
func (w *world) repeats(past *lab.Past, arrived, again *sim.Event) lab.Causes {
	sent := past.Find(arrived.Cause)
	if sent != nil && sent.Kind != sim.KindCopy {
		sent = past.First(sent, func(e *sim.Event) bool { return e.Kind == sim.KindCopy && e.Cause == arrived.Cause })
	}
	if sent != nil {
		return past.Event(sent)
	}
	answer := past.First(arrived, func(e *sim.Event) bool {
		return e.Kind == sim.KindSend && e.Cause == arrived.ID && e.Peer == arrived.Peer
	})
	if answer != nil {
		if fate := past.Fate(answer); fate != nil && fate.Kind == sim.KindDrop {
			return w.lost(past, fate)
		}
	}
	steps := w.before(past, again)
	if i := slices.IndexFunc(steps, func(step *sim.Event) bool { return step.Kind == sim.KindWake }); i >= 0 {
		return past.Told(steps[i])
	}
	return nil
}
