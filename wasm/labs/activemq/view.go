package activemq

import (
	"slices"

	"grapevine/protocols/stomp"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// The notes; the value is a message's number, -1: it is from outside.
const (
	noteSent uint16 = iota
	noteReceipt
	noteRefused
	noteBlank // an ERROR that does not say what it speaks of
	noteBegins
	noteDone
	noteCannot
	noteSweeps   // an ACK that speaks of others too: above the number, of how many it still works on
	noteReturned // broker, as the others below
	noteBuried
	noteDiscarded
	noteWaits
	noteGoesOn
	noteBroken
	noteAnswers // consumer, as the others below
	noteCommits
	noteAborts
)

// back is for a node that has crashed; World.Adds says what it finds.
var back = lab.Moment{Kind: sim.KindStart, Every: true, Crashed: true, Slower: 2, Words: lab.Text{En: "{node} is back.", Zh: "{node} 恢复运行。"}}

var moments = []lab.Moment{
	{Note: noteBegins},
	{Note: noteAnswers, Slower: 2},
	{Note: noteCommits, Slower: 2},
	{Note: noteAborts, Every: true, Slower: 2},
	back,
	{Note: noteSweeps, Slower: 2},
	{Note: noteReturned, Every: true, Slower: 2},
	{Note: noteBuried, Every: true},
	{Note: noteDiscarded, Every: true, Slower: 2},
	{Note: noteWaits, Slower: 2},
	{Note: noteGoesOn},
	{Note: noteRefused},
	{Note: noteBlank, Slower: 2},
}

// patternMoments are those of each message that goes to two places; World.Adds says
// who got it.
var patternMoments = []lab.Moment{
	{Note: noteSent, Words: lab.Text{En: "{node} sends each message to two places: to a queue, and to a topic.", Zh: "{node} 把每条消息同时发到两个地方：一个队列，一个主题。"}},
	{Note: noteDone, Slower: 2},
	{Note: noteReturned, Every: true, Slower: 2},
	back,
}

func (w *world) say(e *sim.Event) lab.Text {
	n := messages.Name(int(int32(e.Value))).En
	text := func(en, zh string) lab.Text { return lab.Say(en, zh, n) }
	switch e.Code {
	case noteSent:
		return text("sends %s", "发送 %s")
	case noteReceipt:
		return text("has the receipt for %s", "收到 %s 的回执")
	case noteRefused:
		return text("is told that %s was refused", "得知 %s 被拒绝")
	case noteBlank:
		return lab.Text{En: "hears of an error, and not for which message", Zh: "收到一个错误，却不知道是哪条消息"}
	case noteBegins:
		return text("begins to work on %s", "开始处理 %s")
	case noteDone:
		return text("is done with %s", "处理完 %s")
	case noteCannot:
		return text("cannot work on %s", "无法处理 %s")
	case noteSweeps:
		return lab.Say("acknowledges %s, and with it earlier ones that it still works on: %d", "确认 %s，同时也确认了它还在处理的 %d 条更早的消息", n, e.Value>>32)
	case noteReturned:
		return text("takes %s back, to deliver it again", "收回 %s，准备重新投递")
	case noteBuried:
		return text("puts %s into ActiveMQ.DLQ", "把 %s 放进死信队列 ActiveMQ.DLQ")
	case noteDiscarded:
		if w.plan.persistent {
			return text("throws a copy of %s away: a message goes to ActiveMQ.DLQ only once", "丢掉这一份 %s：同一条消息只进一次 ActiveMQ.DLQ")
		}
		return text("throws %s away: it is not persistent", "丢掉 %s：它不是持久消息")
	case noteWaits:
		return text("has no room for %s, and tells nobody", "没有空间放 %s，也不告诉任何人")
	case noteAnswers:
		if w.plan.answers == inTransaction {
			return text("answers %s in a transaction: nobody gets it yet", "在事务里应答 %s：还没有谁能收到")
		}
		if w.push.AutoAck {
			return text("answers %s", "应答了 %s")
		}
		return text("answers %s, and has not acknowledged it yet", "应答了 %s，还没确认")
	case noteCommits:
		if w.push.AutoAck {
			return text("commits: the answer to %s counts from now on", "提交事务：对 %s 的应答从此生效")
		}
		return text("commits: the answer to %s and its ACK count from the same moment", "提交事务：对 %s 的应答和确认同时生效")
	case noteAborts:
		return text("aborts: nobody gets its answer to %s", "中止事务：谁也收不到它对 %s 的应答")
	case noteGoesOn:
		return text("has room for %s now", "现在有空间放 %s 了")
	}
	return lab.Text{En: "cannot use its disk", Zh: "无法使用磁盘"}
}

// The states of nodes.
const (
	stateIdle uint8 = iota
	stateBusy
	stateStuck
	stateApart
)

var nodeStates = []lab.State{
	stateIdle:  {ID: "idle", Label: lab.Text{En: "has nothing to do", Zh: "空闲"}, Shape: "ring", Color: lab.Grey},
	stateBusy:  {ID: "busy", Label: lab.Text{En: "holds messages, or works on one", Zh: "手上有消息，或正在处理"}, Shape: "disc", Color: lab.Orange},
	stateStuck: {ID: "stuck", Label: lab.Text{En: "waits for room at the broker", Zh: "等代理腾出空间"}, Shape: "bar", Color: lab.Pink},
	stateApart: {ID: "apart", Label: lab.Text{En: "has no connection", Zh: "没有连接"}, Shape: "ring", Color: lab.Pink},
}

func (w *world) state(node sim.NodeID) uint8 {
	p, s, c := w.split(node)
	switch {
	case p != nil:
		switch {
		case !p.IsOpen():
			return stateApart
		case p.stuck() > 0:
			return stateStuck
		case w.Made[p.member] < w.plan.messages:
			return stateBusy
		}
	case s != nil && s.broker != nil:
		if used, _ := s.broker.Memory(); used > 0 {
			return stateBusy
		}
	case c != nil:
		if !c.IsOpen() {
			return stateApart
		}
		if len(c.jobs)+len(c.inbox) > 0 {
			return stateBusy
		}
	}
	return stateIdle
}

// stuck is how many of a producer's messages the broker has not taken yet,
// though they should be there by now.
func (p *producer) stuck() int {
	w := p.w
	if w.stuck == 0 {
		return 0
	}
	return max(w.Waiting[p.member], p.Conn.Stream.Stuck())
}

var packetKinds = []lab.Kind{
	kindSend:        {ID: "send", Name: lab.Text{En: "SEND", Zh: "SEND"}, Label: lab.Text{En: "SEND: a message to the broker", Zh: "SEND：把消息发给代理"}, Mark: "S", Color: lab.Orange},
	kindMessage:     {ID: "message", Name: lab.Text{En: "MESSAGE", Zh: "MESSAGE"}, Label: lab.Text{En: "MESSAGE: the broker pushes it to a consumer", Zh: "MESSAGE：代理把消息推送给消费者"}, Mark: "M", Color: lab.Yellow},
	kindAck:         {ID: "ack", Name: lab.Text{En: "ACK", Zh: "ACK"}, Label: lab.Text{En: "ACK: the consumer is done with it", Zh: "ACK：消费者处理完了"}, Mark: "A", Color: lab.Blue},
	kindNack:        {ID: "nack", Name: lab.Text{En: "NACK", Zh: "NACK"}, Label: lab.Text{En: "NACK: it cannot work on it", Zh: "NACK：消费者无法处理"}, Mark: "N", Color: lab.Pink},
	kindReceipt:     {ID: "receipt", Name: lab.Text{En: "RECEIPT", Zh: "RECEIPT"}, Label: lab.Text{En: "RECEIPT: the broker has done what was asked", Zh: "RECEIPT：代理已经办完"}, Mark: "R", Color: lab.Green},
	kindError:       {ID: "error", Name: lab.Text{En: "ERROR", Zh: "ERROR"}, Label: lab.Text{En: "ERROR: the broker refuses", Zh: "ERROR：代理拒绝"}, Mark: "E", Color: lab.Pink},
	kindControl:     {ID: "control", Name: lab.Text{En: "connection", Zh: "连接"}, Label: lab.Text{En: "CONNECT, SUBSCRIBE and the like", Zh: "CONNECT、SUBSCRIBE 等"}, Mark: "C", Color: lab.Orange},
	kindBeat:        {ID: "beat", Name: lab.Text{En: "heart-beat", Zh: "心跳"}, Label: lab.Text{En: "heart-beat: I am still here", Zh: "心跳：我还在"}, Mark: "H", Color: lab.Grey},
	kindTransaction: {ID: "transaction", Name: lab.Text{En: "transaction", Zh: "事务"}, Label: lab.Text{En: "BEGIN, COMMIT and ABORT of a transaction", Zh: "事务的 BEGIN、COMMIT、ABORT"}, Mark: "X", Color: lab.Green},
	kindTransport:   lab.TransportKind,
}

// kinds are those that this run may have.
func (w *world) kinds() (kinds []uint8) {
	p := &w.plan
	for k := range uint8(len(packetKinds)) {
		if k == kindNack && p.refuse == 0 || k == kindBeat && p.heartbeat == 0 || k == kindTransaction && p.answers != inTransaction {
			continue
		}
		kinds = append(kinds, k)
	}
	return kinds
}

func talk(t lab.Talk) lab.Dissect {
	if t.Port != stompclient.Port || t.Datagram {
		return nil
	}
	return stomp.Dissect
}

func (w *world) world(checks ...lab.Check) *lab.World {
	all := &lab.World{
		Net: w.net, End: w.length(), State: w.state, Inspect: w.inspect, Card: w.card, Remains: w.remains, Talk: talk, Doing: w.doings.Of, Say: w.say, Trace: w.trace, Adds: w.adds, Why: w.reasons(),
		Metrics: w.metrics, Checks: checks, CurveMax: int64(w.plan.messages * w.plan.producers * len(w.Groups)), Kinds: w.kinds(),
		Curves:    w.Curves(),
		Listeners: []lab.Listener{{Node: w.broker(), Port: stompclient.Port, Name: "STOMP", Web: true}},
	}
	w.tell, all.Outside = all, w.bridged
	return all
}

// trace knows the fates that only a broker can give.
func (w *world) trace(number int) lab.Trace {
	t := w.Trace(number)
	if t.Fate.En == "" || w.Missing(&w.All[number]) == 0 {
		return t
	}
	switch m, b := &w.All[number], &w.became[number]; {
	case b.mistake:
		t.Fate = lab.Text{En: "goes nowhere: it names no destination", Zh: "哪儿也去不了：它没有写目的地"}
	case w.isBuried(b):
		t.Fate = lab.Text{En: "among the dead letters", Zh: "成了死信"}
	case b.discarded:
		t.Fate = lab.Text{En: "thrown away by the broker", Zh: "被代理丢掉"}
	case m.Fate == messages.Waiting && m.Done == 0: // "acknowledged" is what consumers do
		t.Fate = lab.Text{En: "on its way: its producer has no receipt yet", Zh: "在途：生产者还没有收到回执"}
	case m.Fate != messages.Acked:
	case w.over() && !slices.Contains(w.holds(w.holder()), number):
		t.Fate = lab.Text{En: "lost: the broker does not have it", Zh: "丢失了：代理那里没有它"}
		if m.Done > 0 {
			t.Fate = lab.Text{En: "worked on by some, and lost for others", Zh: "有的接收者处理了，有的没收到"}
		}
	case m.Again:
		t.Fate = lab.Text{En: "worked on more than once by some, others have yet to", Zh: "有的消费者处理了不止一次，还有的没有处理"}
	case m.Done == 0 && !w.plan.receipts:
		t.Fate = lab.Text{En: "sent without a receipt, and not worked on yet", Zh: "已发送，不等回执，还没有处理"}
	case m.Done == 0:
		t.Fate = lab.Text{En: "confirmed by a receipt, and not worked on yet", Zh: "已收到回执，还没有处理"}
	}
	return t
}
