package city

import (
	"grapevine/protocols/field"
	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/protobuf"
	"grapevine/protocols/stomp"
	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// The notes. Up to noteBroken their value is a node, or nothing; then as about has it.
const (
	noteFinds uint16 = iota
	noteAvoids
	noteParts
	noteCloses
	noteOpens
	noteGone
	noteBroken
	notePlaces // customer, as the next three
	noteAgain
	noteReceipt
	noteFailed
	noteTakes // shop, as the next two
	noteStops
	noteWrites
	noteKeeps // queue, as the next
	noteReturns
	notePacks // warehouse, as the rest
	notePacked
	noteTwice
	noteKnows
)

// about is the value of a note about an order, -1 for one from outside, and a node.
func about(order int, node sim.NodeID) int64 { return int64(node)<<32 | int64(uint32(order)) }

// notedNode is the node in such a value; orders.Noted is the order.
func notedNode(e *sim.Event) sim.NodeID { return sim.NodeID(e.Value >> 32) }

// The kinds of packets, for the eye: gossip, calls, the queue's.
const (
	kindGossip uint8 = iota
	kindCall
	kindAnswer
	kindMessage
	kindConfirm
	kindControl
	kindTransport
)

var kinds = []lab.Kind{
	kindGossip:    {ID: "gossip", Name: lab.Text{En: "gossip", Zh: "Gossip"}, Label: lab.Text{En: "gossip: who is there, and what they offer", Zh: "Gossip：谁在，提供什么服务"}, Mark: "G", Color: lab.Yellow},
	kindCall:      {ID: "call", Name: lab.Text{En: "call", Zh: "调用"}, Label: lab.Text{En: "a remote call: a customer places an order", Zh: "远程调用：顾客下订单"}, Mark: "C", Color: lab.Orange},
	kindAnswer:    {ID: "answer", Name: lab.Text{En: "answer", Zh: "应答"}, Label: lab.Text{En: "its answer: the receipt", Zh: "调用的应答：回执"}, Mark: "A", Color: lab.Green},
	kindMessage:   {ID: "message", Name: lab.Text{En: "message", Zh: "消息"}, Label: lab.Text{En: "an order, into the queue or out of it", Zh: "进出队列的订单"}, Mark: "M", Color: lab.Blue},
	kindConfirm:   {ID: "confirm", Name: lab.Text{En: "confirmation", Zh: "确认"}, Label: lab.Text{En: "the queue has it, or may forget it", Zh: "确认：队列收到了，或者可以删除了"}, Mark: "R", Color: lab.Pink},
	kindControl:   {ID: "control", Name: lab.Text{En: "control", Zh: "控制"}, Label: lab.Text{En: "greetings, settings, heart-beats", Zh: "握手、设置、心跳"}, Mark: "W", Color: lab.Grey},
	kindTransport: lab.TransportKind,
}

var frameKinds = stompclient.Kinds{"SEND": kindMessage, "MESSAGE": kindMessage, "ACK": kindConfirm, "RECEIPT": kindConfirm, "CONNECT": kindControl, "": kindControl}

var states = orders.States(lab.Text{En: "has orders in hand", Zh: "手上有订单"}, lab.Text{En: "waits for its receipt", Zh: "在等回执"},
	lab.Text{En: "knows nobody who has what it needs", Zh: "找不到需要的服务"})

func (w *world) world() *lab.World {
	world := &lab.World{
		Net: w.net, End: w.length(), State: w.state, Inspect: w.inspect, Card: w.card, Talk: talk, Doing: w.doing, Say: w.say, Adds: w.adds, Trace: w.trace, Why: w.reasons(),
		Metrics: w.metrics, Checks: w.checks(), CurveMax: int64(w.plan.customers * w.plan.orders),
		Curves: []lab.Curve{
			{ID: "receipts", Label: lab.Text{En: "receipts", Zh: "回执"}, Color: lab.Green, Measure: func() int64 { return int64(w.book.Fates[orders.Placed]) }},
			{ID: "packed", Label: lab.Text{En: "packed", Zh: "已打包"}, Color: lab.Orange, Measure: func() int64 { return int64(w.book.Executed) }},
		},
	}
	// The queue needs nobody: what it hears of others changes nothing.
	world.Quiet = lab.Noted(w.queue(), noteFinds, noteAvoids)
	for i := range w.plan.shops {
		world.Listeners = append(world.Listeners, lab.Listener{Node: w.shop(i), Port: grpcPort, Name: "gRPC"})
	}
	world.Listeners = append(world.Listeners, lab.Listener{Node: w.queue(), Port: stompclient.Port, Name: "STOMP", Web: true})
	w.tell, world.Outside = world, orders.Widens(&w.hosts[roleShop].Limits)
	return world
}

func (w *world) state(node sim.NodeID) uint8 {
	n := w.node(node)
	if n == nil {
		return orders.Idle
	}
	switch t := n.trade.(type) {
	case *customer:
		if t.order >= 0 {
			return orders.Waits
		}
	case *shop:
		if len(t.jobs) > 0 {
			return orders.Works
		}
	case *queue:
		if len(t.holds()) > 0 {
			return orders.Works
		}
	case *warehouse:
		if t.parcel != nil {
			return orders.Works
		}
	}
	if need := needs[w.roleOf(node)]; need != "" && n.agent != nil && len(n.find(need)) == 0 {
		return orders.Apart
	}
	return orders.Idle
}

var registry = func() *protobuf.Registry {
	r, err := protobuf.NewRegistry(pb.OrdersProto)
	if err != nil {
		panic("city: " + err.Error()) // it is a constant of ours
	}
	return r
}()

func talk(t lab.Talk) lab.Dissect {
	switch t.Port {
	case gossipPort:
		return swim.Dissect
	case stompclient.Port:
		return stomp.Dissect
	case grpcPort:
		return func(said []byte) []field.Field {
			return grpc.Dissector{Registry: registry, Method: func(uint32) string { return pb.OrdersPlace }}.Dissect(said, t.FromClient)
		}
	}
	return nil
}

// doing says what a note means for the line of its node in the sequence view.
func (w *world) doing(e *sim.Event) lab.Doing {
	switch e.Code {
	case notePlaces:
		return lab.Waiting
	case noteTakes, notePacks:
		return lab.Working
	case noteReceipt, noteFailed, notePacked, noteTwice:
		return lab.Resting
	}
	return w.doings.Of(e)
}

func (w *world) say(e *sim.Event) lab.Text {
	if e.Code < notePlaces {
		who := ""
		if w.has(sim.NodeID(e.Value)) {
			who = w.net.Name(sim.NodeID(e.Value))
		}
		switch e.Code {
		case noteFinds:
			return lab.Say("hears by gossip of %s", "通过 Gossip 得知 %s", who)
		case noteAvoids:
			return lab.Say("hears that %s does not answer, and counts on it no more", "得知 %s 没有应答，不再找它", who)
		case noteParts:
			return lab.Say("hears that %s has closed", "得知 %s 已经停业", who)
		case noteCloses:
			return lab.Text{En: "closes, and tells the others", Zh: "停业，并告诉大家"}
		case noteOpens:
			return lab.Text{En: "opens again", Zh: "重新开业"}
		case noteGone:
			return lab.Text{En: "has said goodbye, and has left", Zh: "告别完毕，已经离开"}
		}
		return lab.Text{En: "cannot use its disk", Zh: "无法使用磁盘"}
	}
	order, who := lab.Text{En: "an order from outside", Zh: "来自外部的订单"}, w.net.Name(notedNode(e))
	if n := orders.Noted(e); n >= 0 {
		order = lab.Plain(orders.Name(n))
	}
	switch e.Code {
	case notePlaces:
		return lab.Say("calls %[2]s: order %[1]s", "调用 %[2]s：下订单 %[1]s", order.En, who)
	case noteAgain:
		return lab.Say("has no answer for %s, and asks %s", "没有等到 %s 的应答，改找 %s", order.En, who)
	case noteReceipt:
		return lab.Say("has the receipt of %s", "拿到了 %s 的回执", order)
	case noteFailed:
		return lab.Say("gives up on %s: no answer has come", "放弃了 %s：一直没有等到应答", order)
	case noteTakes:
		return lab.Say("takes %s", "接下 %s", order)
	case noteStops:
		return lab.Say("drops %s: nobody waits for it any more", "不再处理 %s：已经没人在等了", order)
	case noteWrites:
		return lab.Say("writes %s into the queue", "把 %s 写进队列", order)
	case noteKeeps:
		return lab.Say("keeps %s on its disk", "把 %s 保存到磁盘", order)
	case noteReturns:
		return lab.Say("has no ACK for %s, and will deliver it again", "没有收到 %s 的确认，准备重新投递", order)
	case notePacks:
		return lab.Say("packs %s", "开始打包 %s", order)
	case notePacked:
		return lab.Say("has packed %s", "打包好了 %s", order)
	case noteTwice:
		return lab.Say("has packed %s again", "又打包了一次 %s", order)
	}
	return lab.Say("has packed %s before, and leaves it", "%s 已经打包过，不再重复", order)
}

// adds says of a shop that crashes which orders nobody else has.
func (w *world) adds(e *sim.Event) lab.Text {
	if e.Kind != sim.KindCrash || !w.has(e.Node) || w.roleOf(e.Node) != roleShop {
		return lab.Text{}
	}
	s, _ := w.trade(e.Node).(*shop)
	if s == nil {
		return lab.Text{}
	}
	for _, j := range s.jobs {
		switch {
		case j.number < 0 || j.written:
		case w.book.All[j.number].Fate == orders.Placed && w.book.All[j.number].Sent == 1:
			return lab.Say("Its customer has the receipt of %[1]s, but %[1]s was nowhere else.", "顾客已经拿到 %[1]s 的回执，可 %[1]s 别处都没有。", orders.Name(j.number))
		default:
			return lab.Say("It had %s in hand.", "它正在处理 %s。", orders.Name(j.number))
		}
	}
	return lab.Text{}
}

var statesInChinese = [...]string{swim.Alive: "存活", swim.Suspect: "疑似故障", swim.Faulty: "已确认故障", swim.Left: "已离开"}

func (w *world) inspect(node sim.NodeID) []lab.Fact {
	n := w.node(node)
	if n == nil || n.agent == nil {
		return nil
	}
	facts := []lab.Fact{lab.NumberFact(lab.Text{En: "members that it knows of", Zh: "它知道的成员数"}, n.agent.Members())}
	var parts []lab.Fact
	n.agent.Changes(func(e swim.Entry) {
		value := lab.Text{En: e.State.String(), Zh: statesInChinese[e.State]}
		if e.Meta != "" {
			value = lab.Say("%s, offers: %s", "%s，提供：%s", value, string(e.Meta))
		}
		parts = append(parts, lab.Fact{Label: lab.Plain(e.Name), Value: value})
	})
	facts[0].Parts = parts
	return facts
}
