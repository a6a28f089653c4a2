package activemq

import (
	"slices"
	"strconv"

	"grapevine/protocols/activemq"
	"grapevine/protocols/stomp"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Answers: halfway through its work, a consumer sends an answer to another queue. Whoever
// crashes then has answered, and not acknowledged; unless both belong to a transaction.

const answersName = "/queue/answers"

// answering is how consumers answer.
type answering uint8

const (
	never answering = iota
	alone
	inTransaction
)

func answersParam() lab.Param {
	return lab.Param{Name: "answers", Kind: lab.Choice, Label: lab.Text{En: "Answers", Zh: "应答"},
		Help: lab.Text{En: "Whether the queue's consumers answer, halfway through their work: by a SEND alone, or by a SEND and the ACK in one transaction.", Zh: "队列的消费者处理到一半时是否发出应答：单独用一个 SEND，或者让 SEND 和 ACK 在同一个事务里。"},
		Choices: []lab.Option{
			never:         {Value: "none", Label: lab.Text{En: "none", Zh: "不应答"}},
			alone:         {Value: "alone", Label: lab.Text{En: "a SEND alone", Zh: "单独 SEND"}},
			inTransaction: {Value: "transaction", Label: lab.Text{En: "in a transaction with the ACK", Zh: "与 ACK 同一事务"}},
		}}
}

// owes says whether a consumer has a message to answer: the queue's do.
func (c *consumer) owes(d *delivery) bool {
	return c.w.plan.answers != never && !c.topic && d.number >= 0 && !d.answered && !c.isVoid(d)
}

// isVoid says that a message's transaction cannot be committed, as the connection by which it
// came has ended: on another the broker would take the answer, and refuse the ACK.
func (c *consumer) isVoid(d *delivery) bool {
	return c.w.plan.answers == inTransaction && !c.topic && d.by != c.Machine
}

// reply answers a message.
func (c *consumer) reply(h *sim.Host, d *delivery) {
	d.answered, c.w.became[d.number].answerBy = true, c.Machine
	f := stomp.Frame{Command: "SEND", Body: c.w.Value(nil, d.number)}
	f.Add("destination", answersName)
	if c.w.plan.persistent {
		f.Add("persistent", "true")
	}
	if c.w.plan.answers == inTransaction {
		_ = c.Machine.Begin(int64(h.Now()), d.transaction())
		f.Add("transaction", d.transaction())
	}
	c.w.doings.Next(c.w.net, lab.Working) // still: a crash now belongs to the story of this message
	h.Note(noteAnswers, int64(d.number))
	_ = c.Machine.Do(int64(h.Now()), &f) // without a connection the message comes again, and is answered then
}

// transaction is the name of that in which a message is answered.
func (d *delivery) transaction() string { return "t" + strconv.Itoa(d.number) }

// acknowledge says that a message is done.
func (c *consumer) acknowledge(h *sim.Host, d *delivery) {
	now, acks := int64(h.Now()), c.w.plan.ack != stomp.AckAuto
	if c.isVoid(d) {
		return
	}
	if !d.answered || c.w.plan.answers != inTransaction {
		if acks {
			c.Machine.Ack(now, &d.frame)
		}
		return
	}
	if acks {
		c.Machine.Ack(now, &d.frame, stomp.Header{Name: "transaction", Value: d.transaction()})
	}
	h.Note(noteCommits, int64(d.number))
	_ = c.Machine.Commit(now, d.transaction())
}

// takeBack undoes the answer to a message that cannot be worked on after all.
func (c *consumer) takeBack(h *sim.Host, d *delivery) {
	if d.answered && c.w.plan.answers == inTransaction && !c.isVoid(d) {
		h.Note(noteAborts, int64(d.number))
		_ = c.Machine.Abort(int64(h.Now()), d.transaction())
	}
}

// answerRows show what was answered, and what is not committed yet.
func (w *world) answerRows(b *activemq.Broker) []lab.Row {
	rows := []lab.Row{w.strip(lab.Plain(answersName), b.Queue(answersName))}
	rows[0].Room = messages.Shown
	for i, cell := range rows[0].Cells {
		sign := signDone
		if slices.ContainsFunc(rows[0].Cells[:i], func(other lab.Cell) bool { return other.Text == cell.Text }) {
			sign = signAgain
		}
		rows[0].Cells[i].Color, rows[0].Cells[i].Look = sign.Cell.Color, sign.Cell.Look
	}
	if w.plan.answers == inTransaction {
		rows = append(rows, w.strip(lab.Text{En: "not committed", Zh: "还没提交"}, b.Gathered()))
		rows[1].Room = 4
		for i := range rows[1].Cells {
			rows[1].Cells[i].Look = lab.Hatched
		}
	}
	return rows
}

// leftUndone says of a consumer that crashes what it had answered and not acknowledged.
func (w *world) leftUndone(c *consumer) lab.Text {
	for _, j := range c.jobs {
		if !j.Delivery.answered {
			continue
		}
		if w.plan.answers == inTransaction {
			return lab.Say("Its answer to #%d was not committed: the broker takes it back.", "它对 #%d 的应答还没提交：代理会中止这个事务。", j.Number)
		}
		if w.push.AutoAck {
			return lab.Say("It had answered #%d.", "它已经应答了 #%d。", j.Number)
		}
		return lab.Say("It had answered #%d, and not acknowledged it yet.", "它已经应答了 #%d，却还没确认。", j.Number)
	}
	return lab.Text{}
}

// answers is how many answers to each message the broker has queued or, if it is down, its disk has kept.
func (w *world) answers() []int {
	counts := make([]int, len(w.All))
	if w.net.Up(w.broker()) { // those count too that a program outside has consumed
		for number := range counts {
			counts[number] = w.became[number].answers
		}
	} else if b := w.holder(); b != nil {
		for _, m := range b.Queue(answersName) {
			if number, ok := w.Number(m.Body); ok {
				counts[number]++
			}
		}
	}
	return counts
}

// misanswered are the messages with several answers, with one though they are not done, and with none though they are.
func (w *world) misanswered() (twice, refused, missing []int) {
	for number, n := range w.answers() {
		switch done := w.Missing(&w.All[number]) == 0; {
		case n > 1:
			twice = append(twice, number)
		case n == 1 && !done:
			refused = append(refused, number)
		case n == 0 && done:
			missing = append(missing, number)
		}
	}
	return twice, refused, missing
}

// sayOf says what was done to one message, or to several.
func sayOf(numbers []int, en, zh string) lab.Text {
	names, was := lab.Numbers(numbers), lab.Plural(len(numbers), " was ", " were ")
	return lab.Text{En: names + was + en, Zh: names + " " + zh}
}

// checkAnswered: whoever has asked gets one answer.
func (w *world) checkAnswered() lab.Check {
	return lab.Check{Name: "answered", Kind: lab.Finally,
		Claim: lab.Text{En: "Every message that is done is answered once, and no other.", Zh: "处理完的每条消息恰好应答一次，其他消息不应答。"},
		Holds: func() bool { a, b, c := w.misanswered(); return len(a)+len(b)+len(c) == 0 },
		Detail: func() lab.Text {
			switch twice, refused, missing := w.misanswered(); {
			case len(twice) > 0:
				often := lab.Text{En: "twice", Zh: "两次"}
				if slices.Max(w.answers()) > 2 {
					often = lab.Text{En: "more than once", Zh: "不止一次"}
				}
				return sayOf(twice, "answered "+often.En+": the broker kept the first answer, but without an ACK it delivered again", "应答了"+often.Zh+"：第一次的应答已经生效，确认却没有，代理于是重新投递")
			case slices.ContainsFunc(refused, func(number int) bool { return !w.became[number].bad }):
				return sayOf(refused, "answered, and never finished", "已经应答，却始终没有处理完")
			case len(refused) > 0:
				return sayOf(refused, "answered, and could not be worked on after all", "已经应答，结果却无法处理")
			case len(missing) > 0:
				return sayOf(missing, "worked on, and the broker has no answer", "处理完了，代理那里却没有应答")
			}
			return lab.Say(lab.Plural(w.done(), "%d message was answered, once", "%d messages were answered, each once"),
				"%d 条消息，每条恰好应答一次", lab.Count(w.done()))
		}}
}
