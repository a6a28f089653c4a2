package codec

import (
	"grapevine/protocols/rpc/codec"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The notes of rpc/codec.
const (
	noteWrites     uint16 = iota // a client: how many bytes, if not as many as before
	noteReads                    // a server: codec.Result, if not as before
	noteUpdated                  // no value
	noteUnanswered               // no value
)

var kinds = []lab.Kind{
	kindOrder:   {ID: "order", Name: lab.Text{En: "order", Zh: "订单"}, Label: lab.Text{En: "the call's argument: an order", Zh: "调用的参数：一份订单"}, Mark: "O", Color: lab.Orange},
	kindReceipt: {ID: "receipt", Name: lab.Text{En: "receipt", Zh: "回执"}, Label: lab.Text{En: "the call's result: a receipt", Zh: "调用的结果：一张回执"}, Mark: "R", Color: lab.Green},
	kindRefusal: {ID: "refusal", Name: lab.Text{En: "refusal", Zh: "拒绝"}, Label: lab.Text{En: "the order could not be read", Zh: "订单无法解析"}, Mark: "X", Color: lab.Pink},
}

// The states of nodes.
const (
	stateIdle uint8 = iota
	stateWaits
	stateReadAll
	stateReadLess
	stateReadWrong
)

var states = []lab.State{
	stateIdle:      {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	stateWaits:     {ID: "waits", Label: lab.Text{En: "suspended until the receipt comes", Zh: "挂起，等待回执"}, Shape: "bar", Color: lab.Blue},
	stateReadAll:   {ID: "all", Label: lab.Text{En: "read everything it has a field for", Zh: "该读的都读到了"}, Shape: "disc", Color: lab.Orange},
	stateReadLess:  {ID: "less", Label: lab.Text{En: "takes defaults for what is missing", Zh: "缺的字段用默认值"}, Shape: "disc", Color: lab.Blue},
	stateReadWrong: {ID: "wrong", Label: lab.Text{En: "refused the order, or read something wrong", Zh: "拒收，或者读错了"}, Shape: "ring", Color: lab.Pink},
}

// resultWords say what became of a field; resultColors and resultLooks show it.
var (
	resultWords = [...]lab.Text{
		codec.Kept: {En: "kept", Zh: "一致"}, codec.Missing: {En: "default", Zh: "默认值"}, codec.Defaulted: {En: "lost", Zh: "值丢了"},
		codec.Wrong: {En: "wrong", Zh: "读错"}, codec.Denied: {En: "refused", Zh: "拒收"},
	}
	resultColors = [...]string{codec.Kept: lab.Orange, codec.Missing: lab.Grey, codec.Defaulted: lab.Blue, codec.Wrong: lab.Pink, codec.Denied: lab.Pink}
	resultLooks  = [...]lab.Look{codec.Missing: lab.Faded, codec.Defaulted: lab.Hatched, codec.Wrong: lab.Lit, codec.Denied: lab.Crossed}
)

func (w *world) split(node sim.NodeID) (*writer, *reader) {
	if n := len(w.pairs); int(node) >= n {
		return nil, w.readers.Member(int(node) - n)
	}
	return w.writers.Member(int(node)), nil
}

func (w *world) state(node sim.NodeID) uint8 {
	switch c, r := w.split(node); {
	case c != nil && c.waits:
		return stateWaits
	case r != nil && r.knows:
		return [...]uint8{codec.Kept: stateReadAll, codec.Missing: stateReadLess, codec.Defaulted: stateReadLess,
			codec.Wrong: stateReadWrong, codec.Denied: stateReadWrong}[r.worst]
	}
	return stateIdle
}

func (w *world) say(e *sim.Event) lab.Text {
	switch e.Code {
	case noteWrites:
		return lab.Say("writes #%d, an order of %d bytes", "写出订单 #%d，有 %d 字节", w.about(e), e.Value)
	case noteUpdated:
		return lab.Text{En: "has the new version of the structure from now on", Zh: "从现在起使用新版结构定义"}
	case noteUnanswered:
		return lab.Say("has waited long enough for the answer to #%d, and goes on", "不再等 #%d 的应答，继续下一次", w.about(e))
	}
	said := [...]lab.Text{
		codec.Kept:      {En: "reads #%d as it was meant", Zh: "读到的订单 #%d 与所写一致"},
		codec.Missing:   {En: "reads #%d, and a default for what the client has no field for", Zh: "读懂了订单 #%d；客户端没有的字段用默认值"},
		codec.Defaulted: {En: "reads #%d, but a value is lost", Zh: "读懂了订单 #%d，但丢了一个值"},
		codec.Wrong:     {En: "reads #%d, but a value is wrong, and does not notice", Zh: "读懂了订单 #%d，但有个值错了，自己却不知道"},
		codec.Denied:    {En: "refuses #%d", Zh: "拒收订单 #%d"},
	}[e.Value]
	return lab.Say(said.En, said.Zh, w.about(e))
}

// short cuts a value to what a cell can show.
func short(s string) string {
	const most = 18
	if runes := []rune(s); len(runes) > most {
		return string(runes[:most-1]) + "…"
	}
	return s
}
