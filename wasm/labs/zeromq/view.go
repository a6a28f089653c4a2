package zeromq

import (
	"grapevine/protocols/field"
	"grapevine/protocols/zeromq"
	"grapevine/protocols/zmtp"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// The notes of queue/zeromq; the value is the message's number unless said otherwise.
const (
	noteSends uint16 = iota
	noteBlocks
	noteDrops // see packDrop
	noteUnknown
	noteUnreachable
	noteReads
	noteAnswered
	noteGivesUp
	noteStuck
	noteWrong // the question<<32 | the one that the answer is for
	noteExits // no value
)

// The kinds of packets, for the eye.
const (
	kindMessage uint8 = iota
	kindControl
	kindTransport
)

var kinds = []lab.Kind{
	kindMessage:   {ID: "message", Name: lab.Text{En: "message", Zh: "消息"}, Label: lab.Text{En: "a message; also a subscription, in ZMTP 3.0", Zh: "消息；在 ZMTP 3.0 里，订阅也是一条消息"}, Mark: "M", Color: lab.Orange},
	kindControl:   {ID: "control", Name: lab.Text{En: "command", Zh: "命令"}, Label: lab.Text{En: "greeting, READY, subscription, heartbeat", Zh: "问候、READY、订阅、心跳"}, Mark: "C", Color: lab.Blue},
	kindTransport: lab.TransportKind,
}

// The states of nodes.
const (
	stateIdle uint8 = iota
	stateWorks
	stateWaits
	stateOver
)

var states = []lab.State{
	stateIdle:  {ID: "idle", Label: lab.Text{En: "has nothing to do just now", Zh: "暂时空闲"}, Shape: "ring", Color: lab.Grey},
	stateWorks: {ID: "works", Label: lab.Text{En: "works on a message", Zh: "正在处理消息"}, Shape: "disc", Color: lab.Orange},
	stateWaits: {ID: "waits", Label: lab.Text{En: "waits: for room in its socket, for an answer, or to exit", Zh: "在等：等套接字腾出空间、等应答，或者等着退出"}, Shape: "bar", Color: lab.Pink},
	stateOver:  {ID: "over", Label: lab.Text{En: "has closed its socket, and exited", Zh: "已关闭套接字并退出"}, Shape: "ring", Color: lab.Blue},
}

func (w *world) world() *lab.World {
	curves := w.Curves()
	curves[1].Label = taken
	world := &lab.World{
		Net: w.net, End: w.length(),
		State: w.state, Inspect: w.inspect, Card: w.card, Say: w.say, Trace: w.trace, Metrics: w.metrics, Checks: w.checks(), Why: w.reasons(),
		Talk: func(t lab.Talk) lab.Dissect {
			if t.Port < zeromqPort || t.Port >= absentPort {
				return nil
			}
			return func(said []byte) []field.Field { return zmtp.Dissector{}.Dissect(said) }
		},
		Curves: curves, CurveMax: int64(w.plan.messages * w.plan.senders * max(len(w.Groups), 1)),
	}
	w.tell = world
	add := func(id sim.NodeID, port uint16, t zeromq.Type) {
		world.Listeners = append(world.Listeners, lab.Listener{Node: id, Port: port, Name: "ZeroMQ " + t.String()})
	}
	switch p := &w.plan; {
	case p.pattern == proxied:
		add(w.proxyID(), zeromqPort, zeromq.XSub)
		add(w.proxyID(), backPort, zeromq.XPub)
	case p.pattern.senderBinds():
		for i := range p.senders {
			add(w.senderID(i), zeromqPort, sends[p.pattern])
		}
	default:
		for i := range p.receivers {
			add(w.receiverID(i), zeromqPort, receives[p.pattern])
		}
	}
	return world
}

func (w *world) state(id sim.NodeID) uint8 {
	switch n := w.node(id); {
	case n == nil:
	case n.closed && w.exited[n.member]:
		return stateOver
	case n.closed || n.blocked || n.place == sender && w.plan.pattern == reqRep && n.ends[0].socket.MayTake() == nil:
		return stateWaits
	case n.works:
		return stateWorks
	}
	return stateIdle
}

// reasons are why a socket throws a message away.
var reasons = [...]lab.Text{
	zeromq.Full:      {En: "the queue is full", Zh: "队列满了"},
	zeromq.Unwanted:  {En: "nobody has subscribed to it", Zh: "没有人订阅"},
	zeromq.Unknown:   {En: "nobody has this name", Zh: "收件人不存在"},
	zeromq.Replaced:  {En: "a newer one has come", Zh: "来了更新的一条"},
	zeromq.Late:      {En: "it answers an earlier question", Zh: "它是之前问题的应答"},
	zeromq.Malformed: {En: "its envelope is not right", Zh: "信封格式不对"},
	zeromq.Cut:       {En: "its peer has gone", Zh: "对端已经离开"},
	zeromq.Lingered:  {En: "the socket is closed", Zh: "套接字已经关闭"},
}

func (w *world) say(e *sim.Event) lab.Text {
	switch e.Code {
	case noteSends:
		return lab.Say("gives #%d to its socket", "把 #%d 交给套接字", e.Value)
	case noteBlocks:
		if w.plan.pattern == routerDealer {
			return lab.Say("has to wait with #%d: the queue for %s is full", "手里的 #%d 只能等着：给 %s 的队列满了", e.Value, w.net.Name(w.dealerOf(int(e.Value))))
		}
		return lab.Say("has to wait with #%d: every queue is full, or nobody is there", "手里的 #%d 只能等着：队列都满了，或者没有对端", e.Value)
	case noteDrops:
		peer, reason := dropped(e)
		number, why := e.Value&0xffffffff, reasons[reason]
		if reason == zeromq.Unknown && w.plan.pattern == reqRep { // a REP is told no names
			why = reasons[zeromq.Cut]
		}
		if w.plan.absent > 0 && peer == w.receiverID(0) { // or an address on its machine at which nobody listens
			peer = sim.Nobody
		}
		if peer != sim.Nobody && reason != zeromq.Late { // a late answer comes from that peer
			return lab.Say("throws #%d for %s away: %s", "丢掉给 %[2]s 的 #%[1]d：%[3]s", number, w.net.Name(peer), why)
		}
		return lab.Say("throws #%d away: %s", "丢掉 #%d：%s", number, why)
	case noteUnknown:
		return lab.Say("sends #%d to a name that nobody has", "把 #%d 发给了一个不存在的名字", e.Value)
	case noteUnreachable:
		return lab.Say("is told that #%d cannot be delivered", "得知 #%d 送不到", e.Value)
	case noteReads:
		return lab.Say("has worked on #%d", "处理完 #%d", e.Value)
	case noteAnswered:
		return lab.Say("has the answer to #%d", "得到了 #%d 的应答", e.Value)
	case noteGivesUp:
		return lab.Say("waits no longer for the answer to #%d", "不再等 #%d 的应答", e.Value)
	case noteStuck:
		return lab.Say("may not ask #%d: its socket still waits for the answer before", "不能问 #%d：套接字还在等上一个应答", e.Value)
	case noteWrong:
		return lab.Say("takes the answer to #%[2]d for that to #%[1]d", "把 #%[2]d 的应答当成了 #%[1]d 的", e.Value>>32, e.Value&0xffffffff)
	}
	return lab.Text{En: "exits", Zh: "退出"}
}

// standing says where a peer's connection is.
var standing = [...]lab.Text{
	zeromq.Dialling: {En: "connecting", Zh: "正在连接"},
	zeromq.Greeting: {En: "greeting", Zh: "正在握手"},
	zeromq.Up:       {En: "connected", Zh: "已连接"},
	zeromq.Waiting:  {En: "will be tried again", Zh: "稍后重连"},
	zeromq.Over:     {En: "disconnected for good", Zh: "已断开，不再重连"},
}

func (w *world) inspect(id sim.NodeID) (facts []lab.Fact) {
	n := w.node(id)
	if n == nil {
		return nil
	}
	subscriptions := lab.Text{En: "subscriptions", Zh: "订阅"}
	for _, e := range n.ends {
		pipes, t := e.socket.Look(), e.socket.Type()
		fact := lab.Fact{Label: lab.Text{En: "socket", Zh: "套接字"}, Value: lab.Plain(t.String()),
			Parts: []lab.Fact{lab.NumberFact(lab.Text{En: "peers", Zh: "对端"}, len(pipes))}}
		if t == zeromq.Sub || t == zeromq.XSub {
			fact.Parts = append(fact.Parts, lab.NumberFact(subscriptions, len(e.socket.Subscriptions())))
		}
		for _, p := range pipes {
			peer := lab.Fact{Label: lab.Plain(w.peer(e, p)), Value: standing[p.State],
				Parts: []lab.Fact{
					lab.NumberFact(lab.Text{En: "messages that wait to be sent", Zh: "等待发送的消息"}, len(p.Out)),
					lab.NumberFact(lab.Text{En: "messages that wait to be read", Zh: "等待读取的消息"}, len(p.In)),
					lab.NumberFact(lab.Text{En: "thrown away", Zh: "丢掉的消息"}, p.Dropped),
				}}
			if t == zeromq.Pub || t == zeromq.XPub {
				peer.Parts = append(peer.Parts, lab.NumberFact(subscriptions, len(p.Subscriptions)))
			}
			fact.Parts = append(fact.Parts, peer)
		}
		facts = append(facts, fact)
	}
	return facts
}

// peer names whom a socket has a queue for.
func (w *world) peer(e *end, p zeromq.Pipe) string {
	if p.Accepted {
		if s := e.Stream(p.ID); s != nil {
			return w.net.Name(s.Peer())
		}
	} else if to := e.to[p.Endpoint]; to.port < absentPort {
		return w.net.Name(to.node)
	}
	return "?"
}
