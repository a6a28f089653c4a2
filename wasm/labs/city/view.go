package city

import (
	"grapevine/protocols/field"
	"grapevine/protocols/grpc"
	"grapevine/protocols/grpc/pb"
	"grapevine/protocols/grpc/protobuf"
	"grapevine/protocols/stomp"
	"grapevine/protocols/swim"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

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
	w.net.Overtime = sim.Overtime{Orders: []string{orderMore}, Each: w.plan.perOrder() + w.plan.packing(), Grace: messages.Grace}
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
	w.tell, world.Outside = world, w.bridged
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
