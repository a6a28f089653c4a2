package grpc

import (
	"grapevine/protocols/field"
	"grapevine/protocols/grpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// The notes of rpc/grpc; the value is orders.Note's unless said otherwise.
const (
	noteConnected uint16 = iota // to the server of that number
	noteClosed                  // likewise
	noteLeft                    // likewise
	noteCalls
	noteEnds
	noteCancels
	noteStalls
	noteFlows
	noteStarts // server
	noteServed // server, with the status code in the bits from 48 on
	noteStops  // server, likewise
	noteShuts  // server: how many calls are under way
	noteOpens  // server, no value
	noteWaits  // for a connection
)

// The states of nodes.
const (
	stateIdle uint8 = iota
	stateBusy
	stateWaits
	stateStalled
	stateApart
)

var states = []lab.State{
	stateIdle:    {ID: "idle", Label: lab.Text{En: "has no call under way", Zh: "没有进行中的调用"}, Shape: "ring", Color: lab.Grey},
	stateBusy:    {ID: "busy", Label: lab.Text{En: "works on a message", Zh: "正在处理或读取消息"}, Shape: "disc", Color: lab.Orange},
	stateWaits:   {ID: "waits", Label: lab.Text{En: "has calls under way, waits for messages", Zh: "有调用在进行，等待消息"}, Shape: "bar", Color: lab.Blue},
	stateStalled: {ID: "stalled", Label: lab.Text{En: "may not send: the window is empty", Zh: "窗口用完，暂时不能发送"}, Shape: "bar", Color: lab.Pink},
	stateApart:   {ID: "apart", Label: lab.Text{En: "has no connection, or takes none", Zh: "没有连接，或不再接受连接"}, Shape: "ring", Color: lab.Pink},
}

var kinds = []lab.Kind{
	kindHeaders:   {ID: "headers", Name: lab.Text{En: "HEADERS", Zh: "HEADERS"}, Label: lab.Text{En: "HEADERS: a call begins, or its answer", Zh: "HEADERS：调用开始，或应答开始"}, Mark: "H", Color: lab.Orange},
	kindMessage:   {ID: "message", Name: lab.Text{En: "DATA", Zh: "DATA"}, Label: lab.Text{En: "DATA: messages", Zh: "DATA：消息"}, Mark: "M", Color: lab.Green},
	kindStatus:    {ID: "status", Name: lab.Text{En: "trailers", Zh: "尾部"}, Label: lab.Text{En: "trailers: the status that ends a call", Zh: "尾部：结束调用的状态码"}, Mark: "S", Color: lab.Yellow},
	kindControl:   {ID: "control", Name: lab.Text{En: "control frame", Zh: "控制帧"}, Label: lab.Text{En: "SETTINGS, WINDOW_UPDATE, PING", Zh: "SETTINGS、WINDOW_UPDATE、PING"}, Mark: "W", Color: lab.Blue},
	kindGoodbye:   {ID: "goodbye", Name: lab.Text{En: "RST_STREAM or GOAWAY", Zh: "RST_STREAM 或 GOAWAY"}, Label: lab.Text{En: "RST_STREAM ends a call, GOAWAY a connection", Zh: "RST_STREAM 中止调用，GOAWAY 通知对方即将关闭连接"}, Mark: "X", Color: lab.Pink},
	kindTransport: lab.TransportKind,
}

func (w *world) world() *lab.World {
	w.net.Overtime = sim.Overtime{Orders: callOrders}
	world := &lab.World{
		Net: w.net, End: w.length(), Why: w.reasons(),
		State: w.state, Inspect: w.inspect, Card: w.card, Talk: w.talk, Doing: doing, Say: w.say, Trace: w.trace,
		Metrics: w.metrics,
		Curves: []lab.Curve{
			{ID: "ended", Label: lab.Text{En: "calls that ended", Zh: "已结束的调用"}, Color: lab.Blue, Measure: func() int64 { return int64(w.tally.ended) }},
			{ID: "ok", Label: lab.Text{En: "with OK", Zh: "其中状态为 OK 的"}, Color: lab.Orange, Measure: func() int64 { return int64(w.tally.codes[grpc.OK]) }},
		},
		CurveMax: int64(w.plan.clients * w.plan.each),
		Checks:   w.checks(),
	}
	for i := range w.plan.servers {
		world.Listeners = append(world.Listeners, lab.Listener{Node: w.server(i), Port: grpcPort, Name: "gRPC"})
	}
	w.tell, world.Outside = world, orders.Widens(&w.servers.Limits)
	return world
}

// split tells clients from servers; both are nil before the run begins.
func (w *world) split(node sim.NodeID) (*clientNode, *serverNode) {
	switch member := int(node) - w.plan.clients; {
	case member < 0:
		return w.clients.Member(int(node)), nil
	case member < w.plan.servers:
		return nil, w.servers.Member(member)
	}
	return nil, nil // the bridge's
}

func (w *world) state(node sim.NodeID) uint8 {
	state := stateIdle
	client, server := w.split(node)
	switch {
	case client != nil:
		if !client.ready {
			state = stateApart // unless calls go on over another connection
		}
		for _, t := range client.tasks {
			switch {
			case t.step != taskCalling:
			case t.call.Queued() > 0:
				return stateStalled
			case t.due[hasRead] != never:
				state = stateBusy
			case state != stateBusy:
				state = stateWaits
			}
		}
	case server != nil:
		if server.closing {
			return stateApart
		}
		for i := range server.jobs {
			switch j := &server.jobs[i]; {
			case j.call == nil:
			case j.call.Queued() > 0:
				return stateStalled
			case j.working:
				state = stateBusy
			case state == stateIdle:
				state = stateWaits
			}
		}
	}
	return state
}

func (w *world) talk(t lab.Talk) lab.Dissect {
	if t.Port != grpcPort {
		return nil
	}
	d := grpc.Dissector{Registry: w.registry, Method: func(stream uint32) string {
		place := w.callsOf(t.Client, t.ClientPort).place(stream)
		switch {
		case place < 0:
			return ""
		case w.history[place].mistake == noSuchMethod:
			return unknownMethod
		}
		return methods[w.history[place].kind]
	}}
	return func(said []byte) []field.Field { return d.Dissect(said, t.FromClient) }
}

// doing says what a note means for the line of its node in the sequence view.
func doing(e *sim.Event) lab.Doing {
	underWay := e.Value >> 32 & 0xffff
	switch e.Code {
	case noteWaits:
		return lab.Waiting
	case noteCalls, noteEnds, noteCancels:
		if underWay > 0 {
			return lab.Waiting
		}
		return lab.Resting
	case noteStarts, noteServed, noteStops:
		if underWay > 0 {
			return lab.Working
		}
		return lab.Resting
	}
	return lab.Unsaid
}
