package frameworks

import (
	"grapevine/protocols/field"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// The notes of rpc/frameworks; the value is the order's place in its lane's book, -1
// for a call from outside, and of a server's notes as orders.Note has it.
const (
	noteOrders uint16 = iota
	noteAgain         // a client asks again
	noteReceipt
	noteFailed
	noteStarts   // a server
	noteExecutes // likewise
	noteTwice    // likewise: it was executed before
	noteStops    // likewise
)

// The kinds of packets, as the stage draws them.
const (
	kindCall uint8 = iota
	kindAnswer
	kindControl
	kindTransport
)

var kinds = []lab.Kind{
	kindCall:      {ID: "call", Name: lab.Text{En: "call", Zh: "调用"}, Label: lab.Text{En: "a call: place this order", Zh: "调用：下这份订单"}, Mark: "C", Color: lab.Orange},
	kindAnswer:    {ID: "answer", Name: lab.Text{En: "answer", Zh: "应答"}, Label: lab.Text{En: "the answer: a receipt", Zh: "应答：回执"}, Mark: "R", Color: lab.Green},
	kindControl:   {ID: "control", Name: lab.Text{En: "control", Zh: "控制"}, Label: lab.Text{En: "what the framework itself has to say: settings, windows, an end", Zh: "框架自己的消息：设置、窗口、取消"}, Mark: "W", Color: lab.Blue},
	kindTransport: lab.TransportKind,
}

var states = orders.States(lab.Text{En: "works on an order", Zh: "正在处理订单"}, lab.Text{En: "waits for the answer", Zh: "在等应答"},
	lab.Text{En: "has no connection", Zh: "没有连接"})

func (w *world) world() *lab.World {
	w.net.Overtime = sim.Overtime{Orders: []string{orderPlace}, Each: w.plan.perOrder()}
	world := &lab.World{
		Net: w.net, End: w.length(), Why: w.reasons(),
		State: w.state, Inspect: w.inspect, Card: w.card, Talk: w.talk, Doing: doing, Say: w.say, Trace: w.trace, Metrics: w.metrics, Checks: w.checks(),
		CurveMax: int64(w.plan.calls) * 3,
	}
	for i, f := range frameworks {
		world.Curves = append(world.Curves, lab.Curve{ID: f.id, Label: lab.Say("%s: executions", "%s：执行次数", f.name), Color: f.color,
			Measure: func() int64 { return int64(w.lanes[i].book.Executed) }})
		world.Listeners = append(world.Listeners, lab.Listener{Node: w.server(i), Port: f.port, Name: f.name + f.speaks})
	}
	w.tell, world.Outside = world, orders.Widens(&w.servers.Limits)
	return world
}

func (w *world) state(node sim.NodeID) uint8 {
	client, server := w.split(node)
	switch {
	case client != nil && client.order >= 0:
		return orders.Waits
	case client != nil && !client.open:
		return orders.Apart
	case server != nil && server.working > 0:
		return orders.Works
	}
	return orders.Idle
}

func (w *world) talk(t lab.Talk) lab.Dissect {
	for _, f := range frameworks {
		if f.port == t.Port {
			return func(said []byte) []field.Field { return f.dissect(said, t.FromClient) }
		}
	}
	return nil
}

// doing says what a note means for the line of its node in the sequence view.
func doing(e *sim.Event) lab.Doing {
	switch e.Code {
	case noteOrders:
		return lab.Waiting
	case noteReceipt, noteFailed:
		return lab.Resting
	case noteStarts, noteExecutes, noteTwice, noteStops:
		return orders.Doing(e)
	}
	return lab.Unsaid
}

func (w *world) say(e *sim.Event) lab.Text {
	if orders.Noted(e) < 0 {
		return orders.Outside
	}
	n, l := orders.Noted(e), &w.lanes[int(e.Node)%len(frameworks)]
	order, framework := orders.Name(n), frameworks[int(e.Node)%len(frameworks)].name
	switch e.Code {
	case noteOrders:
		return lab.Say("places order %s by %s", "用 %[2]s 下订单 %[1]s", order, framework)
	case noteAgain:
		return lab.Say("has no answer for %s in time, so %s asks again", "没有及时收到 %s 的应答，%s 再发一次", order, framework)
	case noteReceipt:
		return lab.Say("has the receipt of %s", "拿到了 %s 的回执", order)
	case noteFailed:
		failed := lab.Say("is told by %s that %s has failed: %s", "%s 报告 %s 失败：%s", framework, order, l.why[n])
		if l.book.All[n].Executed > 0 {
			return lab.Say("%s; it is executed all the same", "%s；其实它被执行了", failed)
		}
		return failed
	case noteStarts:
		return lab.Say("works on %s", "开始处理 %s", order)
	case noteExecutes:
		return lab.Say("has executed %s", "执行了 %s", order)
	case noteTwice:
		return lab.Say("has executed %s again", "又执行了一次 %s", order)
	}
	return lab.Say("stops its work on %s: %s has told it that nobody waits any more", "停止处理 %s：%s 告诉它，已经没人在等了", order, framework)
}

// trace tells what became of an order in each framework.
func (w *world) trace(number int) lab.Trace {
	var names []string
	var traces []lab.Trace
	for i := range w.lanes {
		names, traces = append(names, frameworks[i].name), append(traces, w.lanes[i].book.Trace(number))
	}
	return lab.Beside(names, traces)
}
