package zeromq

import (
	"grapevine/protocols/zeromq"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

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

// standing says where a peer's connection is.
var standing = [...]lab.Text{
	zeromq.Dialling: {En: "connecting", Zh: "正在连接"},
	zeromq.Greeting: {En: "greeting", Zh: "正在握手"},
	zeromq.Up:       {En: "connected", Zh: "已连接"},
	zeromq.Waiting:  {En: "will be tried again", Zh: "稍后重连"},
	zeromq.Over:     {En: "disconnected for good", Zh: "已断开，不再重连"},
}
