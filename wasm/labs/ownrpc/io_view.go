package ownrpc

import (
	"grapevine/protocols/field"
	"grapevine/protocols/rpc"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The notes of servers; the value is a connection's number there.
const (
	noteIOTakes uint16 = iota
	noteIOAnswers
	noteIOStalls
	noteIORefuses // no value
)

// The kinds of packets.
const (
	kindIORequest uint8 = iota
	kindIOReply
	kindIOStream
	kindIORefusal
	kindIOAgain
)

var ioKinds = []lab.Kind{
	kindIORequest: {ID: "request", Name: lab.Text{En: "request", Zh: "请求"}, Label: lab.Text{En: "a request, or half of one", Zh: "一个请求，或者半个"}, Mark: "Q", Color: lab.Orange},
	kindIOReply:   {ID: "reply", Name: lab.Text{En: "reply", Zh: "应答"}, Label: lab.Text{En: "the answer", Zh: "应答"}, Mark: "R", Color: lab.Green},
	kindIOStream:  {ID: "stream", Name: lab.Text{En: "stream", Zh: "流"}, Label: lab.Text{En: "TCP's own: handshake, acknowledgement, end", Zh: "TCP 自身的包：握手、确认、结束"}, Mark: "S", Color: lab.Yellow},
	kindIORefusal: {ID: "reset", Name: lab.Text{En: "reset", Zh: "重置"}, Label: lab.Text{En: "the connection is turned away", Zh: "连接被拒"}, Mark: "X", Color: lab.Pink},
	kindIOAgain:   {ID: "again", Name: lab.Text{En: "repetition", Zh: "重传"}, Label: lab.Text{En: "the same bytes once more", Zh: "同样的字节再发一次"}, Mark: "A", Color: lab.Blue},
}

// The states of nodes.
const (
	ioStateIdle uint8 = iota
	ioStateBusy
	ioStateWaiting
	ioStateLate
)

var ioStates = []lab.State{
	ioStateIdle:    {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	ioStateBusy:    {ID: "busy", Label: lab.Text{En: "computes", Zh: "正在计算"}, Shape: "disc", Color: lab.Orange},
	ioStateWaiting: {ID: "waiting", Label: lab.Text{En: "waits", Zh: "等待"}, Shape: "bar", Color: lab.Blue},
	ioStateLate:    {ID: "late", Label: lab.Text{En: "an answer is overdue", Zh: "应答超时"}, Shape: "ring", Color: lab.Pink},
}

func (w *ioWorld) world() *lab.World {
	w.net.Finished = w.over
	world := &lab.World{
		Net: w.net,
		// The last answers may come late, and the network may be slow.
		End:      w.plan.stop + w.plan.limit + ioPatience + 20*(w.link.Delay+w.link.Jitter),
		State:    w.state,
		Inspect:  w.inspect,
		Card:     w.card,
		Talk:     talkIO,
		Say:      w.say,
		Quiet:    w.quiet,
		Why:      w.reasons(),
		Metrics:  w.metrics,
		Curves:   w.curves(),
		CurveMax: ioCurveMax,
		Checks:   []lab.Check{w.checkAnswered(), w.checkAccepted()},
	}
	if w.plan.tells {
		world.Trace, world.Doing = w.trace, w.book.doings.Of
	}
	return world
}

func (w *ioWorld) state(node sim.NodeID) uint8 {
	if int(node) < w.count {
		return w.clientState(w.clients.Member(int(node)))
	}
	s, _ := w.server(node)
	if s == nil {
		return ioStateIdle
	}
	state := ioStateIdle
	for i := range s.cpu.cores {
		if s.cpu.cores[i].thread != nobody {
			return ioStateBusy
		}
	}
	for i := range s.workers {
		if s.cpu.threads[i].state == threadBlocked && s.workers[i].wait == ioForDatabase {
			state = ioStateWaiting
		}
	}
	return state
}

func (w *ioWorld) clientState(c *ioClient) uint8 {
	state := ioStateIdle
	if c != nil {
		for i := range c.calls {
			switch a := &c.calls[i]; {
			case a.state == ioAwaiting && a.late:
				return ioStateLate
			case a.state == ioAwaiting:
				state = ioStateWaiting
			}
		}
	}
	return state
}

func talkIO(t lab.Talk) lab.Dissect {
	if t.Port != ioPort || t.Datagram {
		return nil
	}
	return func(said []byte) []field.Field { return rpc.DissectStream(rpc.OverStream, said) }
}

// quiet is for the packets that come where no connection waits for a thread of the pool.
func (w *ioWorld) quiet(e *sim.Event) bool {
	if e.Kind != sim.KindDeliver {
		return false
	}
	s, _ := w.server(e.Node)
	return s == nil || s.queue.len() == 0
}

func (w *ioWorld) say(e *sim.Event) lab.Text {
	number := w.book.said.about(e)
	switch e.Code {
	case noteIOTakes:
		return lab.Say("takes #%d, on connection %d", "接到 #%d，来自连接 %d", number, e.Value)
	case noteIOAnswers:
		return lab.Say("answers #%d, on connection %d", "应答 #%d，来自连接 %d", number, e.Value)
	case noteIOStalls:
		if w.plan.loops > 1 {
			return lab.Say("has a loop that stands still: it waits for the database on behalf of #%d", "有一个事件循环停住了：它在替 #%d 等数据库", number)
		}
		return lab.Say("stands still: its loop waits for the database on behalf of #%d", "整个停住：事件循环在替 #%d 等数据库", number)
	}
	return lab.Text{En: "turns a connection away: there is no room", Zh: "拒绝一个连接：没有余地了"}
}
