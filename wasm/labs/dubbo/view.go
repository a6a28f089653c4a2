package dubbo

import (
	"slices"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/triple"
	"grapevine/protocols/field"
	"grapevine/protocols/rpc/registry"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// The notes of rpc/dubbo; the value is the order's place in the book, -1 for a
// call from outside, unless said otherwise.
const (
	noteOrders    uint16 = iota // a consumer's program places an order
	noteElsewhere               // packNote: the provider that is asked now, and the attempt, from 0
	noteRefused                 // likewise, after a refusal
	noteStray                   // packNote: the provider, which has left
	noteReceipt
	noteIgnored
	noteFailed
	noteNobody
	noteKnows    // how many providers
	noteListed   // the registry: the provider
	noteUnlisted // likewise
	noteStarts   // a provider
	noteExecutes // likewise
	noteTwice    // likewise: it was executed before
	noteRefuses  // likewise
)

func packNote(order, provider, attempt int) int64 {
	return int64(order) | int64(provider)<<32 | int64(attempt)<<48
}

// The kinds of packets, as the stage draws them.
const (
	kindRequest uint8 = iota
	kindResponse
	kindRefusal
	kindHeartbeat
	kindRegistry
	kindList
	kindTransport
)

var kinds = []lab.Kind{
	kindRequest:   {ID: "request", Name: lab.Text{En: "request", Zh: "请求"}, Label: lab.Text{En: "a request: place this order", Zh: "请求：下这份订单"}, Mark: "Q", Color: lab.Orange},
	kindResponse:  {ID: "response", Name: lab.Text{En: "response", Zh: "应答"}, Label: lab.Text{En: "a response: the receipt", Zh: "应答：回执"}, Mark: "R", Color: lab.Green},
	kindRefusal:   {ID: "refusal", Name: lab.Text{En: "refusal", Zh: "拒绝"}, Label: lab.Text{En: "a response that refuses: no thread is free", Zh: "拒绝的应答：没有空闲线程"}, Mark: "X", Color: lab.Pink},
	kindHeartbeat: {ID: "control", Name: lab.Text{En: "control", Zh: "控制"}, Label: lab.Text{En: "heartbeats, and Triple's control frames", Zh: "心跳，以及 Triple 的控制帧"}, Mark: "H", Color: lab.Blue},
	kindRegistry:  {ID: "registry", Name: lab.Text{En: "registry message", Zh: "注册中心消息"}, Label: lab.Text{En: "to and from the registry: I am here; who is there?", Zh: "与注册中心往来：我在；有谁在？"}, Mark: "N", Color: lab.Grey},
	kindList:      {ID: "list", Name: lab.Text{En: "list", Zh: "列表"}, Label: lab.Text{En: "the registry's list, or a change of it", Zh: "注册中心的列表，或它的变化"}, Mark: "L", Color: lab.Yellow},
	kindTransport: lab.TransportKind,
}

var states = orders.States(lab.Text{En: "works on orders", Zh: "正在处理订单"}, lab.Text{En: "waits for answers", Zh: "在等应答"},
	lab.Text{En: "knows no provider, or is not listed", Zh: "不知道任何服务提供者，或者没有注册"})

// trace knows of an order, beside its notes, which provider crashed while at work on it.
func (w *world) trace(number int) lab.Trace {
	t := w.book.Trace(number)
	working := map[sim.NodeID]bool{}
	t.Has = func(e *sim.Event) bool {
		switch {
		case e.Kind == sim.KindCrash && working[e.Node]:
			delete(working, e.Node)
			return true
		case e.Kind == sim.KindNote && e.Code >= noteStarts && e.Code <= noteTwice && int(e.Value) == number-1:
			working[e.Node] = e.Code == noteStarts
		}
		return false
	}
	return t
}

func (w *world) world() *lab.World {
	w.net.Overtime = sim.Overtime{Orders: []string{orderPlace}}
	world := &lab.World{
		Net: w.net, End: w.length(), Why: w.reasons(),
		State: w.state, Inspect: w.inspect, Card: w.card, Talk: w.talk, Say: w.say, Trace: w.trace, Metrics: w.metrics, Checks: w.checks(),
		Curves: []lab.Curve{
			{ID: "orders", Label: lab.Text{En: "orders", Zh: "订单"}, Color: lab.Grey, Measure: func() int64 { return int64(len(w.book.All)) }},
			{ID: "placed", Label: lab.Text{En: "with a receipt", Zh: "拿到回执的"}, Color: lab.Blue, Measure: func() int64 { return int64(w.book.Fates[orders.Placed] - w.tally.ignored) }},
			{ID: "executed", Label: lab.Text{En: "executions by providers", Zh: "服务提供者执行的次数"}, Color: lab.Orange, Measure: func() int64 { return int64(w.book.Executed) }},
		},
		CurveMax: int64(w.plan.calls*w.plan.consumers) * 3 / 2,
	}
	for i := range w.plan.providers {
		name := "Dubbo"
		if w.plan.triple {
			name = "Triple"
		}
		world.Listeners = append(world.Listeners, lab.Listener{Node: w.provider(i), Port: w.plan.port(), Name: name})
	}
	w.tell, world.Outside = world, orders.Widens(&w.providers.Limits)
	return world
}

func (w *world) state(node sim.NodeID) uint8 {
	c, _, p := w.split(node)
	switch {
	case c != nil && len(c.cluster.Providers()) == 0, p != nil && p.listing.Standing() != registry.Listed:
		return orders.Apart
	case c != nil && slices.ContainsFunc(c.open, c.awaits):
		return orders.Waits
	case p != nil && p.busy > 0:
		return orders.Works
	}
	return orders.Idle
}

func (w *world) talk(t lab.Talk) lab.Dissect {
	switch t.Port {
	case registryPort:
		return func(said []byte) []field.Field { return []field.Field{registry.Dissect(said)} }
	case dubboPort:
		return func(said []byte) []field.Field { return dubbo.Dissector{}.Dissect(said, t.FromClient) }
	case triplePort:
		return func(said []byte) []field.Field { return triple.Dissector{}.Dissect(said, t.FromClient) }
	}
	return nil
}

func (w *world) say(e *sim.Event) lab.Text {
	provider, attempt := int(e.Value>>32&0xffff), int(e.Value>>48)
	switch e.Code {
	case noteKnows:
		return lab.Say("knows of providers: %d", "知道的服务提供者：%d 个", e.Value)
	case noteListed:
		return lab.Say("lists provider/%d", "把 provider/%d 加入列表", e.Value)
	case noteUnlisted:
		return lab.Say("takes provider/%d off the list", "把 provider/%d 移出列表", e.Value)
	}
	n := orders.Noted(e)
	if n < 0 {
		return orders.Outside
	}
	order := orders.Name(n)
	switch e.Code {
	case noteOrders:
		return lab.Say("places order %s", "下订单 %s", order)
	case noteElsewhere:
		if w.unsent(n, attempt-1) {
			return lab.Say("has no connection for %s, and tries provider/%d: attempt %d", "没有连接可以发送 %s，改试 provider/%d（第 %d 次）", order, provider, attempt+1)
		}
		return lab.Say("has no answer for %s, and asks provider/%d: attempt %d", "没有收到 %s 的应答，改为调用 provider/%d（第 %d 次）", order, provider, attempt+1)
	case noteRefused:
		return lab.Say("was refused %s, and asks provider/%d: attempt %d", "得知 %s 被拒绝，改为调用 provider/%d（第 %d 次）", order, provider, attempt+1)
	case noteStray:
		return lab.Say("calls provider/%[2]d with %[1]s, although that has left the registry", "拿 %[1]s 去调用 provider/%[2]d，它其实早已注销", order, provider)
	case noteReceipt:
		return lab.Say("has the receipt of %s", "拿到了 %s 的回执", order)
	case noteIgnored:
		return lab.Say("passes over the failure of %s: the program hears nothing of it", "忽略 %s 的失败，程序并不知道", order)
	case noteFailed:
		if w.book.All[n].Executed > 0 {
			return lab.Say("reports %s as failed, although it is executed", "报告 %s 失败，其实它被执行了", order)
		}
		return lab.Say("reports %s as failed", "报告 %s 失败", order)
	case noteNobody:
		return lab.Say("has nobody to ask for %s: its list is empty", "找不到能处理 %s 的服务提供者：列表是空的", order)
	case noteStarts:
		return lab.Say("works on %s", "开始处理 %s", order)
	case noteExecutes:
		return lab.Say("has executed %s", "执行了 %s", order)
	case noteTwice:
		return lab.Say("executes %s once more: it had been done already", "又执行了一次 %s：这份订单早已执行过", order)
	}
	return lab.Say("refuses %s: all its threads are busy", "拒绝 %s：线程都在忙", order)
}
