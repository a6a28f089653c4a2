package activemq

import (
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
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
	noteSweeps   // a cumulative ACK: how many unfinished messages it covers<<32 | the number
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
