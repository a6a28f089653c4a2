package zeromq

import (
	"grapevine/protocols/zeromq"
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

// packDrop is the value of noteDrops: why a socket threw a message away, for which
// peer, if for one, and which message.
func packDrop(why zeromq.Reason, to *sim.Stream, number int) int64 {
	peer := int64(0)
	if to != nil {
		peer = int64(to.Peer()) + 1
	}
	return int64(why)<<56 | peer<<32 | int64(number)
}

// unpackDrop is what a noteDrops says beside the message's number: for whom it was, and why it went.
func unpackDrop(note *sim.Event) (peer sim.NodeID, reason zeromq.Reason) {
	return sim.NodeID(note.Value>>32&0xffffff) - 1, zeromq.Reason(note.Value >> 56)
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
		peer, reason := unpackDrop(e)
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
