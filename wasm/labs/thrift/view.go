package thrift

import (
	"errors"
	"strings"

	"grapevine/protocols/field"
	"grapevine/protocols/thrift"
	"grapevine/protocols/thrift/services"
	"grapevine/protocols/thrift/wire"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/orders"
	"grapevine/wasm/sim"
)

// The notes of rpc/thrift; unless said otherwise, the value is the order's place in the book
// at a client, and an orders.Note at a server.
const (
	noteCalls uint16 = iota
	noteReceipt
	noteToldSoldOut
	noteFailed
	noteTimeout
	noteWrong
	noteLost     // no value
	noteStarts   // server
	noteExecutes // server
	noteBug      // server
	noteSoldOut  // server
	noteRejected // server; no value
	notePuzzled  // server: so many bytes make no message
)

// The kinds of packets, as the stage draws them.
const (
	kindCall uint8 = iota
	kindOneway
	kindReply
	kindError
	kindTransport
)

var kinds = []lab.Kind{
	kindCall:      {ID: "call", Name: lab.Text{En: "call", Zh: "调用"}, Label: lab.Text{En: "a call: a function's name and its arguments", Zh: "调用：函数名和参数"}, Mark: "C", Color: lab.Orange},
	kindOneway:    {ID: "oneway", Name: lab.Text{En: "oneway call", Zh: "单向调用"}, Label: lab.Text{En: "a oneway call: nothing will come back", Zh: "单向调用（oneway）：不会有应答"}, Mark: "O", Color: lab.Blue},
	kindReply:     {ID: "reply", Name: lab.Text{En: "reply", Zh: "应答"}, Label: lab.Text{En: "a reply: the result, or an exception that the interface declares", Zh: "应答：结果，或者接口声明过的异常"}, Mark: "R", Color: lab.Green},
	kindError:     {ID: "exception", Name: lab.Text{En: "exception", Zh: "异常"}, Label: lab.Text{En: "an exception that is Thrift's own", Zh: "Thrift 自己的异常（TApplicationException）"}, Mark: "X", Color: lab.Pink},
	kindTransport: lab.TransportKind,
}

var states = orders.States(lab.Text{En: "works on a call", Zh: "正在处理调用"}, lab.Text{En: "suspended until the answer comes", Zh: "挂起，等待应答"},
	lab.Text{En: "has no connection", Zh: "没有连接"})

func (w *world) world() *lab.World {
	w.net.Overtime = sim.Overtime{Orders: []string{orderCall}, Each: max(w.plan.perCall(), w.plan.withRedials()/sim.Time(w.plan.calls))}
	world := &lab.World{
		Net: w.net, End: w.length(), Why: w.reasons(),
		State: w.state, Inspect: w.inspect, Card: w.card, Talk: w.talk, Doing: w.doing, Say: w.say, Trace: w.trace, Metrics: w.metrics,
		Checks: w.checks(),
	}
	colors := map[wire.Protocol]string{wire.Binary: lab.Orange, wire.Compact: lab.Blue, wire.JSON: lab.Green}
	for _, p := range w.plan.protocols {
		words := protocolNames[p]
		world.Curves = append(world.Curves, lab.Curve{ID: p.String(), Label: lab.Say("%s: bytes so far", "%s：累计字节", words), Color: colors[p],
			Measure: func() int64 { return int64(w.tally.sent[p]) }})
	}
	const longest = 260 // bytes of a call and its answer, in JSON
	world.CurveMax = int64(w.plan.calls * (w.plan.clients + len(w.plan.protocols) - 1) / len(w.plan.protocols) * longest)
	if w.plan.clients == w.plan.servers {
		world.Layout = "pairs"
	}
	for i := range w.plan.servers {
		world.Listeners = append(world.Listeners, lab.Listener{Node: w.server(i), Port: w.plan.port(i), Web: w.plan.serverTransport != thrift.HTTP,
			Name: "Thrift, " + w.plan.protocol(i).String() + ", " + w.plan.serverTransport.String()})
	}
	w.tell, world.Outside = world, orders.Widens(&w.servers.Limits)
	return world
}

// trace corrects the book, which takes a program's word for it that an order has a receipt
// or was refused: a oneway call has no answer, and an answer may be another call's.
func (w *world) trace(number int) lab.Trace {
	n := w.book.Find(int64(number))
	if n < 0 {
		return lab.Trace{}
	}
	o := &w.book.All[n]
	oneway := w.plan.rate && o.Fate == orders.Placed
	misled := o.Fate != orders.Failed && w.became[n].wrong
	switch {
	case oneway && o.Executed > 0:
		return lab.Trace{Fate: lab.Text{En: "executed once, without a receipt", Zh: "执行了一次，但没有回执"}}
	case oneway:
		return lab.Trace{Fate: lab.Text{En: "not executed, and its program takes it for done", Zh: "没有执行，客户端却当它办成了"}}
	case misled && o.Executed > 0:
		return lab.Trace{Fate: lab.Text{En: "executed once, and its program has the answer to another call", Zh: "执行了一次，客户端拿到的却是别的调用的应答"}}
	case misled:
		return lab.Trace{Fate: lab.Text{En: "not executed, and its program has the answer to another call", Zh: "没有执行，客户端拿到的是别的调用的应答"}}
	}
	return w.book.Trace(number)
}

func (w *world) state(node sim.NodeID) uint8 {
	client, server := w.split(node)
	switch {
	case client != nil && client.order >= 0:
		return orders.Waits
	case client != nil && !client.connected():
		return orders.Apart
	case server != nil && server.working() > 0:
		return orders.Works
	}
	return orders.Idle
}

// everything is what the servers offer, for the dissector.
var everything = offered(nil)

func (w *world) talk(t lab.Talk) lab.Dissect {
	if t.Port < thriftPort || t.Port > thriftPort+uint16(wire.JSON) {
		return nil
	}
	d := thrift.Dissector{Protocol: wire.Protocol(t.Port - thriftPort), Transport: w.plan.transport, Describe: everything.Describe}
	if int(t.Client) >= w.plan.clients || !t.FromClient {
		d.Transport = w.plan.serverTransport
	}
	return func(said []byte) []field.Field { return d.Dissect(said, t.FromClient) }
}

// doing says what a note means for the line of its node in the sequence view.
func (w *world) doing(e *sim.Event) lab.Doing {
	switch e.Code {
	case noteCalls:
		if w.plan.rate {
			return lab.Resting
		}
		return lab.Waiting
	case noteReceipt, noteFailed, noteTimeout, noteToldSoldOut:
		return lab.Resting
	case noteStarts, noteExecutes, noteSoldOut, noteBug:
		return orders.Doing(e)
	}
	return lab.Unsaid
}

func (w *world) say(e *sim.Event) lab.Text {
	switch {
	case e.Code == noteLost:
		return lab.Text{En: "finds its connection closed by the server", Zh: "发现连接被服务器关闭了"}
	case e.Code == noteRejected:
		return lab.Text{En: "cannot read what came", Zh: "收到的内容无法解析"}
	case e.Code == notePuzzled:
		return lab.Say("has %d bytes that make no message, and waits for more", "有 %d 字节凑不成消息，继续等后面的", e.Value)
	case orders.Noted(e) < 0:
		return orders.Outside
	}
	n := orders.Noted(e)
	order := orders.Name(n)
	switch e.Code {
	case noteCalls:
		if w.plan.rate {
			return lab.Say("calls rate for %s, and does not wait", "为 %s 调用 rate，不等结果", order)
		}
		return lab.Say("places order %s", "下订单 %s", order)
	case noteReceipt:
		if b := w.became[n]; b.answer >= 0 && int(b.answer) != n {
			return lab.Say("takes the receipt of %[2]s for that of %[1]s", "把 %[2]s 的回执当成了 %[1]s 的", order, orders.Name(int(b.answer)))
		}
		return lab.Say("has the receipt of %s", "拿到了 %s 的回执", order)
	case noteSoldOut:
		return lab.Say("cannot do %s: it is sold out", "办不到 %s：缺货", order)
	case noteToldSoldOut:
		return lab.Say("is told that %s is sold out: an exception that the interface declares", "得知 %s 缺货：接口声明过的异常 SoldOut", order)
	case noteTimeout:
		return lab.Say("waits no longer for the answer to %s", "不再等 %s 的应答", order)
	case noteWrong:
		return lab.Say("asked about %s, and reads the answer to an earlier question", "问的是 %s，读到的却是之前问题的应答", order)
	case noteStarts:
		return lab.Say("works on %s of %s", "处理 %[2]s 的 %[1]s", order, w.net.Name(sim.NodeID(w.book.All[n].Client)))
	case noteExecutes:
		return lab.Say("has done %s", "完成了 %s", order)
	case noteBug:
		return lab.Say("fails at %s: %s", "处理 %s 时出错：%s", order, errBug)
	}
	return lab.Say("learns that %s has failed: %s", "得知 %s 失败：%s", order, w.told[w.became[n].why])
}

// whyText is what a client is told when it gets no receipt.
func whyText(err error) lab.Text {
	soldOut := (*services.SoldOut)(nil)
	switch {
	case errors.Is(err, thrift.ErrLost):
		return lab.Text{En: "the connection ended before the answer came", Zh: "应答还没到，连接就断了"}
	case errors.Is(err, thrift.ErrTimeout):
		return lab.Text{En: "no answer in time", Zh: "没有及时应答"}
	case errors.As(err, &soldOut):
		return lab.Plain("SoldOut(" + soldOut.Name + ")")
	}
	return lab.Plain(strings.TrimPrefix(err.Error(), "thrift: "))
}
