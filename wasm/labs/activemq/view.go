package activemq

import (
	"slices"

	"grapevine/protocols/stomp"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// The states of nodes.
const (
	stateIdle uint8 = iota
	stateBusy
	stateStuck
	stateApart
)

var nodeStates = []lab.State{
	stateIdle:  {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	stateBusy:  {ID: "busy", Label: lab.Text{En: "holds messages, or works on one", Zh: "手上有消息，或正在处理"}, Shape: "disc", Color: lab.Orange},
	stateStuck: {ID: "stuck", Label: lab.Text{En: "waits for room at the broker", Zh: "等代理腾出空间"}, Shape: "bar", Color: lab.Pink},
	stateApart: {ID: "apart", Label: lab.Text{En: "has no connection", Zh: "没有连接"}, Shape: "ring", Color: lab.Pink},
}

func (w *world) state(node sim.NodeID) uint8 {
	p, s, c := w.split(node)
	switch {
	case p != nil:
		switch {
		case !p.IsOpen():
			return stateApart
		case w.stuck > 0 && w.Waiting[p.member] > 0: // without receipts it waits for nothing
			return stateStuck
		case w.Made[p.member] < w.plan.messages:
			return stateBusy
		}
	case s != nil && s.broker != nil:
		if used, _ := s.broker.Memory(); used > 0 {
			return stateBusy
		}
	case c != nil:
		if !c.IsOpen() {
			return stateApart
		}
		if len(c.jobs)+len(c.inbox) > 0 {
			return stateBusy
		}
	}
	return stateIdle
}

func talk(t lab.Talk) lab.Dissect {
	if t.Port != stompclient.Port || t.Datagram {
		return nil
	}
	return stomp.Dissect
}

func (w *world) world(checks ...lab.Check) *lab.World {
	if w.plan.lane == "" {
		w.net.Overtime = sim.Overtime{Orders: []string{orderMore}, Each: w.plan.perMessage() + carrying(w.plan.link, w.plan.size), Grace: messages.Grace}
	}
	all := &lab.World{
		Net: w.net, End: w.length(), State: w.state, Inspect: w.inspect, Card: w.card, Remains: w.remains, Talk: talk, Doing: w.doings.Of, Say: w.say, Trace: w.trace, Adds: w.adds, Why: w.reasons(),
		Metrics: w.metrics, Checks: checks, CurveMax: int64(w.plan.messages * w.plan.producers * len(w.Groups)), Kinds: w.kinds(),
		Curves:    w.Curves(),
		Listeners: []lab.Listener{{Node: w.broker(), Port: stompclient.Port, Name: "STOMP", Web: true}},
	}
	w.tell, all.Outside = all, w.bridged
	return all
}

// trace knows the fates that only a broker can give.
func (w *world) trace(number int) lab.Trace {
	t := w.Trace(number)
	if t.Fate.En == "" || w.Missing(&w.All[number]) == 0 {
		return t
	}
	switch m, b := &w.All[number], &w.became[number]; {
	case b.mistake:
		t.Fate = lab.Text{En: "goes nowhere: it names no destination", Zh: "哪儿也去不了：它没有写目的地"}
	case w.isBuried(number):
		t.Fate = lab.Text{En: "among the dead letters", Zh: "成了死信"}
	case b.discarded:
		t.Fate = lab.Text{En: "thrown away by the broker", Zh: "被代理丢掉"}
	case m.Fate == messages.Waiting && m.Done == 0: // "acknowledged" is what consumers do
		t.Fate = lab.Text{En: "on its way: its producer has no receipt yet", Zh: "在途：生产者还没有收到回执"}
	case m.Fate != messages.Acked:
	case w.over() && !slices.Contains(w.holds(w.holder()), number):
		t.Fate = lab.Text{En: "lost: the broker does not have it", Zh: "丢失了：代理那里没有它"}
		if m.Done > 0 {
			t.Fate = lab.Text{En: "worked on by some, and lost for others", Zh: "有的接收者处理了，有的没收到"}
		}
	case m.Again:
		t.Fate = lab.Text{En: "worked on more than once by some, others have yet to", Zh: "有的消费者处理了不止一次，还有的没有处理"}
	case m.Done == 0 && !w.plan.receipts:
		t.Fate = lab.Text{En: "sent without a receipt, and not worked on yet", Zh: "已发送，不等回执，还没有处理"}
	case m.Done == 0:
		t.Fate = lab.Text{En: "confirmed by a receipt, and not worked on yet", Zh: "已收到回执，还没有处理"}
	}
	return t
}
