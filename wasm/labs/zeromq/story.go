package zeromq

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// trace tells of a message. Nobody acknowledges it and no broker speaks of it: between the
// programs' notes its story is that of the packets that carry it.
func (w *world) trace(number int) lab.Trace {
	if number < 0 || number >= len(w.All) {
		return lab.Trace{}
	}
	holds := map[sim.NodeID]bool{}                        // it has come there, and is not worked on; only looked up
	came := map[sim.NodeID]bool{w.senderOf(number): true} // it was there before: another packet is a copy, or the answer
	return lab.Trace{Fate: w.fate(number), Tell: func(e *sim.Event) lab.Text {
		switch {
		case !w.has(e.Node):
		case e.Kind == sim.KindNote:
			if said := w.say(e); lab.Names(said.En, number) {
				holds[e.Node] = holds[e.Node] && e.Code != noteReads && e.Code != noteDrops
				return said
			}
		case e.Kind == sim.KindCrash && holds[e.Node]:
			holds[e.Node] = false
			return lab.Say("crashes, and #%d is gone with its memory", "崩溃，#%d 随内存一起没了", number)
		case !messages.Carries(w.net, e, number):
		case e.Kind == sim.KindSend:
			holds[e.Node] = false
		case e.Kind == sim.KindDeliver:
			holds[e.Node] = holds[e.Node] || !came[e.Node]
			came[e.Node] = true
			return lab.Say("gets a packet with #%d from %s", "收到 %[2]s 发来的、带着 #%[1]d 的数据包", number, w.net.Name(e.Peer))
		case e.Kind == sim.KindDrop:
			return lab.Say("does not get the packet with #%d that %s has sent", "没有收到 %[2]s 发来的、带着 #%[1]d 的数据包", number, w.net.Name(e.Peer))
		}
		return lab.Text{}
	}}
}

// fate is where a message is, or how it ended.
func (w *world) fate(number int) lab.Text {
	m := &w.All[number]
	dropped := number < len(w.dropped) && w.dropped[number]
	switch {
	case m.Fate == messages.Waiting && !w.net.Up(w.senderOf(number)):
		return lab.Text{En: "never sent: its program has crashed", Zh: "没能发出：程序崩溃了"}
	case m.Fate == messages.Waiting:
		return lab.Text{En: "not sent yet: its program waits until the socket takes it", Zh: "还没发出：程序在等套接字收下它"}
	case m.Fate != messages.Acked || w.Missing(m) == 0:
		return w.Became(number)
	case m.Done > 0 && (dropped || w.over()):
		return lab.Text{En: "worked on by some, and lost for others", Zh: "有的接收者处理了，有的没收到"}
	case m.Done > 0:
		return w.Became(number)
	case dropped:
		return lab.Text{En: "thrown away by a socket", Zh: "被套接字丢掉"}
	case w.arriving(): // it may yet come
	case w.over() && w.plan.pattern == reqRep:
		return lab.Text{En: "never worked on, and never answered", Zh: "始终没人处理，也没有应答"}
	case w.over():
		return lab.Text{En: "never worked on, and its sender does not know", Zh: "始终没人处理，发送者并不知道"}
	}
	return lab.Text{En: "given to a socket, and not worked on so far", Zh: "已交给套接字，还没有处理"}
}

// drop writes down that a socket has thrown a message away.
func (w *world) drop(number int) {
	for len(w.dropped) <= number {
		w.dropped = append(w.dropped, false)
	}
	w.dropped[number] = true
}
