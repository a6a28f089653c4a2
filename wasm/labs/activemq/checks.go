package activemq

import (
	"slices"

	"grapevine/protocols/activemq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// isLost says whether a message was sent, and neither worked on by all who should
// nor put into the dead letter queue.
func (w *world) isLost(number int) bool {
	m, b := &w.All[number], &w.became[number]
	return m.Fate == messages.Acked && !b.mistake && !w.isBuried(number) && w.Missing(m) > 0
}

// isBuried says whether a message lies in the dead letter queue. A crash leaves only those that the disk has.
func (w *world) isBuried(number int) bool {
	s, at := w.servers.Member(0), w.became[number].buried
	switch {
	case at == 0:
		return false
	case w.net.Up(w.broker()):
		return at >= s.born
	}
	_, kept := slices.BinarySearch(s.buriedOnDisk(), number)
	return kept
}

// buried is how many messages lie there.
func (w *world) buried() (n int) {
	for number := range w.became {
		if w.isBuried(number) {
			n++
		}
	}
	return n
}

// lost are the numbers of the messages for which isLost holds.
func (w *world) lost() (numbers []int) {
	for i := range w.All {
		if w.isLost(i) {
			numbers = append(numbers, i)
		}
	}
	return numbers
}

// uncopied are those of them that a subscriber has missed.
func (w *world) uncopied() []int {
	return slices.DeleteFunc(w.lost(), func(number int) bool {
		return !slices.Contains(w.All[number].ReadBy[len(w.Groups)-w.plan.subscribers:len(w.Groups)], 0)
	})
}

// checkLost is a check that holds if find returns no message.
func (w *world) checkLost(name string, claim lab.Text, find func() []int) lab.Check {
	return lab.Check{Name: name, Kind: lab.Finally, Claim: claim,
		Holds: func() bool { return len(find()) == 0 },
		Detail: func() lab.Text {
			switch lost := find(); {
			case len(lost) > 0:
				return w.andHangsUp(and(w.whoMissed(lost), w.unheard(), "; %d more got no receipt", "；另有 %d 条没有收到回执"))
			case len(w.lost()) > 0: // only the queue's consumers lack some
				return lab.Text{En: "no subscriber missed a message", Zh: "没有订阅者漏掉消息"}
			}
			return w.andHangsUp(w.ended())
		}}
}

// andHangsUp appends a clause if no connection can last: the broker waits two heart-beats for
// a client's first frame, which takes a round trip.
func (w *world) andHangsUp(text lab.Text) lab.Text {
	if beat := w.plan.heartbeat; beat < sim.Millisecond || beat >= w.plan.link.Delay {
		return text
	}
	return lab.Text{En: text.En + "; the delay is longer than the heart-beats allow, so the broker hangs up on everybody", Zh: text.Zh + "；延迟超过了心跳允许的时间，代理会断开每个连接"}
}

// whoMissed says what became of lost messages, and who never finished them.
func (w *world) whoMissed(lost []int) lab.Text {
	numbers, n, sent := lab.Numbers(lost), len(lost), len(w.All)
	missedBy := func(group string) bool {
		g := w.Group(group)
		return slices.ContainsFunc(lost, func(number int) bool { return w.All[number].ReadBy[g] == 0 })
	}
	if w.plan.subscribers == 0 {
		switch {
		case !slices.ContainsFunc(lost, func(number int) bool { return !w.became[number].discarded }):
			return lab.Say("the broker threw away %d of %s, which a consumer had refused: %s", "%[2]s 条消息有 %[1]d 条被消费者拒绝，代理就把它们丢掉了：%[3]s", lab.Count(n), lab.Counted(sent, "message"), numbers)
		case len(without(lost, w.given())) == 0:
			return lab.Say("the broker gave %s to a consumer, and still waits for an answer", "代理把 %s 交给了消费者，至今没有等到确认", numbers)
		}
		return lab.Say("nobody ever finished %d of %s: %s", "%[2]s 条消息有 %[1]d 条始终没有处理完：%[3]s", lab.Count(n), lab.Counted(sent, "message"), numbers)
	}
	if !slices.ContainsFunc(lost, func(number int) bool { return !w.became[number].bad }) {
		return lab.Say("%d of %s could not be worked on, and "+lab.Plural(n, "is", "are")+" not in the dead letter queue: %s", "%[2]s 条消息有 %[1]d 条无法处理，也不在死信队列里：%[3]s", lab.Count(n), lab.Counted(sent, "message"), numbers)
	}
	var who []int
	for i := range w.plan.subscribers {
		if missedBy(subscriberName(i)) {
			who = append(who, i)
		}
	}
	if len(who) == 1 {
		return lab.Say("subscriber/%d never finished %d of %s: %s", "%[3]s 条消息里，subscriber/%[1]d 有 %[2]d 条始终没有处理完：%[4]s", who[0], lab.Count(n), lab.Counted(sent, "message"), numbers)
	}
	return lab.Say("%d of %s "+lab.Plural(n, "was", "were")+" not finished by every subscriber: %s", "%[2]s 条消息有 %[1]d 条不是每个订阅者都处理完了：%[3]s", lab.Count(n), lab.Counted(sent, "message"), numbers)
}

// given are the queue's messages that consumers have and have not acknowledged.
func (w *world) given() []int {
	b := w.holder()
	if b == nil {
		return nil
	}
	return w.numbers(slices.DeleteFunc(b.Queue(queueName), func(m activemq.Held) bool { return !m.Given }))
}

// ended says what became of the messages of a run that has lost none.
func (w *world) ended() lab.Text {
	done := w.done()
	text := lab.Say(lab.Plural(done, "%d message was worked on", "all %d messages were worked on"),
		"%d 条消息全部处理完", lab.Count(done))
	switch {
	case len(w.All) == 0:
		text = lab.Text{En: "no message was sent", Zh: "没有发出任何消息"}
	case done < len(w.All):
		text = lab.Say("%d of %s "+lab.Plural(done, "was", "were")+" worked on", "%[2]s 条消息处理了 %[1]d 条", lab.Count(done), lab.Counted(len(w.All), "message"))
	case w.plan.subscribers > 0:
		text = lab.Say(lab.Plural(done, "every subscriber got %d message", "every subscriber got all %d messages"),
			"每个订阅者都收到全部 %d 条消息", lab.Count(done))
	}
	text = and(text, w.buried(), ", %d went to the dead letter queue", "，%d 条进了死信队列")
	text = and(text, w.count(func(b *became) bool { return b.refused }), ", the broker refused %d", "，%d 条被拒绝")
	return and(text, w.unheard(), ", %d got no receipt", "，%d 条没有收到回执")
}

// done is how many messages all who should have worked on.
func (w *world) done() (n int) {
	for i := range w.All {
		if w.Missing(&w.All[i]) == 0 {
			n++
		}
	}
	return n
}

// unheard is how many messages were lost on their way to the broker, as their
// producer knows.
func (w *world) unheard() (n int) {
	for i := range w.All {
		if m := &w.All[i]; m.Fate != messages.Acked && !w.became[i].refused && !w.isBuried(i) && w.Missing(m) > 0 {
			n++
		}
	}
	return n
}

// and appends a clause with a count to a sentence, unless the count is 0.
func and(text lab.Text, n int, en, zh string) lab.Text {
	if n == 0 {
		return text
	}
	more := lab.Say(en, zh, lab.Count(n))
	return lab.Text{En: text.En + more.En, Zh: text.Zh + more.Zh}
}

// checkWorked: nothing gets lost on its way.
func (w *world) checkWorked() lab.Check {
	claim := lab.Text{En: "Every message that was sent is worked on, or lies in the dead letter queue.", Zh: "发出的每条消息，要么被处理了，要么在死信队列里。"}
	if w.plan.receipts {
		claim = lab.Text{En: "Every message that got a receipt is worked on, or lies in the dead letter queue.", Zh: "收到回执的每条消息，要么被处理了，要么在死信队列里。"}
	}
	return w.checkLost("worked-on", claim, w.lost)
}

// checkOnce: competing consumers share the messages out among them.
func (w *world) checkOnce() lab.Check {
	return lab.Check{Name: "one-taker", Kind: lab.Always,
		Claim: lab.Text{En: "No message of the queue is worked on twice.", Zh: "队列里的消息不会被处理两次。"},
		Holds: func() bool { return w.twice < 0 },
		Detail: func() lab.Text {
			switch {
			case w.twice >= 0:
				return lab.Say("the queue's consumers worked on #%d twice", "队列里的 #%d 被处理了两次", w.twice)
			case len(w.lost()) > 0:
				return and(lab.Text{En: "no message of the queue was worked on twice", Zh: "队列里没有消息被处理两次"}, len(w.keptAt(false)), "; the queue still has %d for a consumer", "；还有 %d 条在等消费者")
			}
			return lab.Say(lab.Plural(w.done(), "one consumer finished the queue's %d message, the topic gave every subscriber a copy", "one consumer finished each of the queue's %d messages, the topic gave every subscriber a copy"),
				"%d 条消息，队列里的每条只由一个消费者处理完，主题给每个订阅者都发了一份", lab.Count(w.done()))
		}}
}

// checkCopies: every subscriber gets all that the broker has confirmed.
func (w *world) checkCopies() lab.Check {
	return w.checkLost("a-copy-each", lab.Text{En: "Every subscriber of the topic gets every message that got a receipt.", Zh: "收到回执的每条消息，主题的每个订阅者都能收到。"}, w.uncopied)
}

// checkKnown: who sends hears what became of it.
func (w *world) checkKnown() lab.Check {
	unknown := func() (numbers []int) {
		for i := range w.became {
			if b := &w.became[i]; b.refused && !b.blamed {
				numbers = append(numbers, i)
			}
		}
		return numbers
	}
	return lab.Check{Name: "known", Kind: lab.Finally,
		Claim: lab.Text{En: "A producer knows which of its messages were refused.", Zh: "生产者知道自己的哪些消息被拒绝了。"},
		Holds: func() bool { return len(unknown()) == 0 },
		Detail: func() lab.Text {
			if numbers := unknown(); len(numbers) > 0 {
				return lab.Say("the broker refused %d of %s, and their producer cannot tell which: %s", "%[2]s 条消息有 %[1]d 条被代理拒绝，生产者却不知道是哪几条：%[3]s", lab.Count(len(numbers)), lab.Counted(len(w.All), "message"), lab.Numbers(numbers))
			}
			if n := w.count(func(b *became) bool { return b.refused }); n > 0 {
				return lab.Say("the broker refused %d of %s, and their producer knows which", "%[2]s 条消息有 %[1]d 条被代理拒绝，生产者知道是哪几条", lab.Count(n), lab.Counted(len(w.All), "message"))
			}
			return lab.Text{En: "the broker refused no message", Zh: "代理没有拒绝任何消息"}
		}}
}

func (w *world) count(is func(b *became) bool) (n int) {
	for i := range w.became {
		if is(&w.became[i]) {
			n++
		}
	}
	return n
}

// fullFor is the longest time in which messages have waited for room, and the broker has taken none.
func (w *world) fullFor() sim.Time {
	if w.stuck > 0 {
		return max(w.longest, min(w.net.Now(), lab.LivesUntil(w.net, w.broker(), w.since))-w.since)
	}
	return w.longest
}

// fullSince is when the first such time began that was too long, or else the latest.
func (w *world) fullSince() sim.Time {
	if w.longest > messages.Tolerated {
		return w.tooLong
	}
	return w.since
}

// checkPrompt: a broker that is full soon has room again. Who waits behind others waits longer.
func (w *world) checkPrompt() lab.Check {
	return lab.Check{Name: "room", Kind: lab.Always,
		Claim: lab.Text{En: "A broker that is full has room again within 1.5 seconds.", Zh: "代理满了，1.5 秒内就能腾出空间。"},
		Holds: func() bool { return w.fullFor() <= messages.Tolerated },
		Detail: func() lab.Text {
			switch t := messages.Rounded(w.fullFor()); {
			case w.fullFor() > messages.Tolerated:
				return lab.Say("for over %v the broker's %s was full: it took no message, and told no producer why", "代理的%[2]s满了 %[1]v 以上：它不再接收消息，也没有告诉生产者原因", messages.Tolerated, w.plan.space())
			case t > 0:
				return lab.Say("the broker's %s was full for %v at a stretch at most", "代理的%s每次最多满 %v", w.plan.space(), t)
			}
			return lab.Text{En: "the broker had room for every message at once", Zh: "代理一直有空间放新消息"}
		}}
}

// checkShared: the queue's consumers all have work, or none has any to spare.
func (w *world) checkShared() lab.Check {
	return w.sharing.Check(w.net, w.plan.consumers, func(i int) (working, waiting int, ok bool) {
		c := w.consumers.Member(i)
		if c == nil || !c.ready || !w.net.Up(w.consumerID(i)) {
			return 0, 0, false
		}
		return len(c.jobs), len(c.inbox), true
	})
}
