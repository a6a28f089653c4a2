package rabbitmq

import (
	"slices"
	"strings"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// checkKept: what was confirmed is not lost.
func (w *world) checkKept() lab.Check {
	gone := func() (numbers []int, allDropped bool) {
		fateOf, allDropped := w.fates(), true
		for number := range w.All {
			f := fateOf(number)
			if w.All[number].Fate == messages.Acked && (f == lost || f == vanished || f == dropped && !w.isPutAside(number)) {
				numbers, allDropped = append(numbers, number), allDropped && f == dropped
			}
		}
		return numbers, allDropped
	}
	claim := lab.Text{En: "Every message that was confirmed is worked on, or lies in a queue.", Zh: "确认过的每条消息，要么被处理了，要么还在队列里。"}
	unconfirmed := !w.plan.confirms && w.plan.transacting == 0
	mixed := !w.plan.confirms && w.plan.races()
	if mixed {
		claim = lab.Text{En: "Every message that was committed, or published outside a transaction, is worked on, or lies in a queue.", Zh: "提交过的和不用事务发布的每条消息，要么被处理了，要么还在队列里。"}
	} else if unconfirmed {
		claim = lab.Text{En: "Every message that was published is worked on, or lies in a queue.", Zh: "发布的每条消息，要么被处理了，要么还在队列里。"}
	}
	if w.plan.unroutable > 0 {
		claim = lab.Say("%s Those that fit no binding do not count.", "%s不符合任何绑定的消息不算在内。", claim)
	}
	if w.plan.bad > 0 {
		claim = lab.Say("%s Those that are thrown away as bad ones do not count.", "%s作为坏消息丢弃的不算在内。", claim)
	}
	return lab.Check{Name: "kept", Kind: lab.Finally, Claim: claim,
		Holds: func() bool { numbers, _ := gone(); return len(numbers) == 0 },
		Detail: func() lab.Text {
			numbers, allDropped := gone()
			n, list := len(numbers), lab.Numbers(numbers)
			them, were, are := lab.Plural(n, "it", "them"), lab.Plural(n, "was", "were"), lab.Plural(n, "is", "are")
			all := func(is func(*became) bool) bool {
				return !slices.ContainsFunc(numbers, func(number int) bool { return !is(&w.became[number]) })
			}
			switch {
			case n == 0:
				return w.ended()
			case allDropped && (unconfirmed || mixed):
				return lab.Say("the broker had taken %s and then threw "+them+" away: %d of %s (#%d: %s)", "代理收下了 %s，后来又把它们丢掉：%[3]s 条消息里有 %[2]d 条（#%[4]d：%[5]s）",
					list, lab.Count(n), lab.Counted(len(w.All), "message"), numbers[n-1], whyDropped[w.became[numbers[n-1]].droppedFor])
			case allDropped && all(func(b *became) bool { return b.droppedFor == dropCodes[rabbitmq.TooMany] }):
				return lab.Say("the broker had confirmed %s and then threw "+them+" away, as the queue was full: %d of %s", "代理确认了 %s，后来因为队列满了又把它们丢掉：%[3]s 条消息里有 %[2]d 条", list, lab.Count(n), lab.Counted(len(w.All), "message"))
			case allDropped:
				return lab.Say("the broker had confirmed %s and then threw "+them+" away: %d of %s (#%d: %s)", "代理确认了 %s，后来又把它们丢掉：%[3]s 条消息里有 %[2]d 条（#%[4]d：%[5]s）",
					list, lab.Count(n), lab.Counted(len(w.All), "message"), numbers[n-1], whyDropped[w.became[numbers[n-1]].droppedFor])
			case !w.plan.confirms && all(func(b *became) bool { return b.left != 0 }):
				return lab.Say("%d of %s "+were+" delivered without an acknowledgement and "+are+" gone: %s", "%[2]s 条消息有 %[1]d 条不等消费者确认就投递，结果丢了：%[3]s", lab.Count(n), lab.Counted(len(w.All), "message"), list)
			case mixed:
				return lab.Say("%d of %s "+are+" gone: %s", "%[2]s 条消息丢了 %[1]d 条：%[3]s", lab.Count(n), lab.Counted(len(w.All), "message"), list)
			case unconfirmed:
				return lab.Say("%d of %s "+were+" published without a confirm and "+are+" gone: %s", "%[2]s 条消息有 %[1]d 条没等确认就发布，结果丢了：%[3]s", lab.Count(n), lab.Counted(len(w.All), "message"), list)
			}
			return lab.Say("%d of %s "+were+" confirmed and "+are+" gone: %s", "%[2]s 条消息有 %[1]d 条确认过却丢了：%[3]s", lab.Count(n), lab.Counted(len(w.All), "message"), list)
		}}
}

// isPutAside says whether a message was dropped because it is a bad one, and not for want of room or time.
func (w *world) isPutAside(number int) bool {
	reason := w.became[number].droppedFor
	return w.plan.bad > 0 && (reason == dropCodes[rabbitmq.Rejected] || reason == dropCodes[rabbitmq.DeliveryLimit])
}

// ended says what became of the messages of a run that has lost none.
func (w *world) ended() lab.Text {
	done := w.count(workedOn)
	text := lab.Say("%d of %s "+lab.Plural(done, "was", "were")+" worked on%s", "%[2]s 条消息处理了 %[1]d 条%[3]s", lab.Count(done), lab.Counted(len(w.All), "message"), w.fromEveryQueue(done))
	failed := lab.Text{En: "refused", Zh: "被拒绝"}
	for i := range w.plan.producers {
		if lab.CrashedSince(w.net, w.first+sim.NodeID(i), 0) {
			failed = lab.Text{En: "refused, or forgotten by a producer that crashed", Zh: "被拒绝，或被崩溃的生产者忘掉"}
		}
	}
	for _, other := range [...]struct {
		is            fate
		one, many, zh string
	}{
		{inQueue, "lies in a queue", "lie in a queue", "在队列里"},
		{dead, "is among the dead letters", "are among the dead letters", "成了死信"},
		{returned, "came back", "came back", "被退回"},
		{returning, "is to come back", "are to come back", "即将退回"},
		{unroutable, "reached no queue", "reached no queue", "没有进任何队列"},
		{dropped, "was thrown away", "were thrown away", "被丢掉"},
		{refused, "was " + failed.En, "were " + failed.En, failed.Zh},
		{rolledBack, "was rolled back", "were rolled back", "被回滚"},
		{onItsWay, "has not arrived", "have not arrived", "没有送到"},
	} {
		if n := w.count(other.is); n > 0 {
			text = lab.Say("%s, %d %s", "%s，%d 条%s", text, lab.Count(n), lab.Text{En: lab.Plural(n, other.one, other.many), Zh: other.zh})
		}
	}
	if why, _ := w.impatience(); why.En != "" && w.count(onItsWay) > 0 {
		text = lab.Text{En: text.En + ": " + why.En, Zh: text.Zh + "：" + why.Zh}
	}
	return text
}

// fromEveryQueue qualifies the count of messages that were worked on, if that leaves out some which
// were worked on from one queue and not from another.
func (w *world) fromEveryQueue(done int) lab.Text {
	if !slices.ContainsFunc(w.became, func(b became) bool { return b.read != 0 && b.queues&^b.read != 0 }) {
		return lab.Text{}
	}
	return lab.Text{En: " from every queue that got " + lab.Plural(done, "it", "them"), Zh: "（每个队列里的那一份都处理了才算）"}
}

// checkRouted: no message vanishes unnoticed for want of a binding. Other losses are for checkKept.
func (w *world) checkRouted() lab.Check {
	nowhere := func() (numbers []int) {
		for _, number := range w.of(unroutable) {
			if w.All[number].Fate == messages.Acked {
				numbers = append(numbers, number)
			}
		}
		return numbers
	}
	return lab.Check{Name: "routed", Kind: lab.Finally,
		Claim: lab.Text{En: "If a message fits no binding, its producer hears of that.", Zh: "消息不符合任何绑定时，生产者会知道。"},
		Holds: func() bool { return len(nowhere()) == 0 },
		Detail: func() lab.Text {
			if numbers := nowhere(); len(numbers) > 0 {
				return lab.Say("%s fitted no binding: "+lab.Plural(len(numbers), "it is gone, and its", "they are gone, and their")+" producer believes that all is well",
					"%s 不符合任何绑定：消息没了，生产者却以为一切正常", lab.Numbers(numbers))
			}
			if numbers := w.of(unroutable); len(numbers) > 0 {
				return lab.Say("%s fitted no binding and "+lab.Plural(len(numbers), "does not count: its", "do not count: their")+" producer has had no confirm",
					"%s 不符合任何绑定，但不算在内：生产者没有收到确认", lab.Numbers(numbers))
			}
			if n := w.count(returned); n > 0 {
				return lab.Say(lab.Plural(n, "%d message fitted no binding, and came back to its producer", "%d messages fitted no binding, and came back to their producer"),
					"%d 条消息不符合任何绑定，被退回给生产者", lab.Count(n))
			}
			if !w.anyQueued() {
				return lab.Text{En: "no message has reached a queue", Zh: "还没有消息进入队列"}
			}
			if slices.ContainsFunc(w.troubles, func(why string) bool { return strings.Contains(why, "no exchange") }) {
				return lab.Text{En: "every message that found its exchange fitted a binding", Zh: "到达交换器的消息都符合某个绑定"}
			}
			return lab.Text{En: "every message fitted a binding", Zh: "每条消息都符合某个绑定"}
		}}
}

// checkOnce: no queue's consumers work on a message twice.
func (w *world) checkOnce() lab.Check {
	return lab.Check{Name: "once", Kind: lab.Always,
		Claim: lab.Text{En: "No message is worked on twice.", Zh: "没有消息被处理两次。"},
		Holds: func() bool { return w.twice < 0 },
		Detail: func() lab.Text {
			if w.twice >= 0 {
				return lab.Say("#%d was worked on again, though a consumer was done with it", "#%d 已经处理完，却又被处理了一次", w.twice)
			}
			return lab.Text{En: "no message was worked on twice", Zh: "没有消息被处理两次"}
		}}
}

// maxRounds is how often a message may come back before it counts as going round.
const maxRounds = 25

// copyIn is a message as one queue has it.
type copyIn struct {
	number int
	queue  string
}

// countRefusal counts that a queue's copy of a message could not be worked on.
func (w *world) countRefusal(number int, queue string) {
	b, it := &w.became[number], copyIn{number, queue}
	w.rounds[it]++
	b.rounds = max(b.rounds, w.rounds[it])
	if b.rounds > w.mostRounds || b.rounds == w.mostRounds && number < w.mostRefused {
		w.mostRefused, w.mostRounds = number, b.rounds
	}
}

// checkEnds: what nobody can work on is put aside.
func (w *world) checkEnds() lab.Check {
	return lab.Check{Name: "ends", Kind: lab.Always,
		Claim: lab.Say("A message that cannot be worked on is put aside after %d times at the latest.", "无法处理的消息，最多重来 %d 次就会被放到一边。", maxRounds),
		Holds: func() bool { return w.mostRounds <= maxRounds },
		Detail: func() lab.Text {
			number, rounds := w.mostRefused, w.mostRounds
			switch {
			case rounds > maxRounds:
				return lab.Say("#%d was delivered over %d times, and still goes round", "#%d 已经投递了 %d 次以上，还在打转", number, maxRounds)
			case rounds > 0 && w.fate(number) == inQueue && w.became[number].buried != 0:
				return lab.Say("#%d was delivered %d "+lab.Plural(rounds, "time", "times")+", and then sent to a dead letter exchange", "#%d 投递了 %d 次，然后被送到死信交换器", number, lab.Count(rounds))
			case rounds > 0 && w.fate(number) == inQueue:
				return lab.Say("#%d was delivered %d "+lab.Plural(rounds, "time", "times")+", and has not been put aside", "#%d 投递了 %d 次，还没有被放到一边", number, lab.Count(rounds))
			case rounds > 0 && w.fate(number) == lost && w.became[number].dead == 0:
				return lab.Say("#%d was lost before it was put aside", "#%d 还没被放到一边就丢失了", number)
			case rounds == 1:
				return lab.Say("#%d was delivered once, and then put aside", "#%d 投递了一次，就被放到一边", number)
			case rounds > 0:
				return lab.Say("#%d was delivered %d times, and then put aside", "#%d 投递了 %d 次，然后被放到一边", number, lab.Count(rounds))
			case w.count(workedOn) == 0 || w.plan.bad > 0:
				return lab.Text{En: "no consumer has met a message that cannot be worked on", Zh: "消费者没有遇到无法处理的消息"}
			}
			return lab.Text{En: "every message could be worked on", Zh: "每条消息都能处理"}
		}}
}

// checkShared: the consumers of a queue all have work, or none has any to spare. Those of
// several queues have different work, and are not compared.
func (w *world) checkShared() lab.Check {
	var hoarder *consumer
	check := w.sharing.Check(w.net, w.plan.consumers, func(i int) (working, waiting int, ok bool) {
		if c := w.taker(i); c != nil && hoarder != nil && c.sharesWith(hoarder) {
			return len(c.jobs), len(c.inbox), true
		}
		return 0, 0, false
	})
	holds := check.Holds
	check.Holds = func() bool { hoarder = w.hoarder(); return holds() }
	if len(w.plan.topology.consumed()) > 1 || len(w.plan.vhosts) > 1 {
		check.Claim = lab.Text{En: "No consumer stands idle for long while messages wait at another one of the same queue.", Zh: "没有消费者长时间闲着，而消息却在同一队列的另一个消费者那里排队。"}
	}
	return check
}

// taker is a consumer that is up, and that the broker knows; nil: it is not.
func (w *world) taker(member int) *consumer {
	if c := w.consumers.Member(member); c != nil && c.ready && w.net.Up(w.consumerID(member)) {
		return c
	}
	return nil
}

// hoarder is the first consumer at which messages wait while another one of its queue is idle; nil: there is none.
func (w *world) hoarder() *consumer {
	for i := range w.plan.consumers {
		if c := w.taker(i); c != nil && len(c.inbox) > 0 {
			for j := range w.plan.consumers {
				if other := w.taker(j); other != nil && len(other.jobs)+len(other.inbox) == 0 && other.sharesWith(c) {
					return c
				}
			}
		}
	}
	return nil
}

func (c *consumer) sharesWith(other *consumer) bool {
	return c.vhost == other.vhost && c.queue() == other.queue()
}

// checkServes: there is always a node that takes clients.
func (w *world) checkServes() lab.Check {
	return lab.Check{Name: "serves", Kind: lab.Always,
		Claim: lab.Say("There is always a broker that serves clients; at most %v without one.", "总有一个代理在为客户端服务，最多中断 %v。", messages.Tolerated),
		Holds: func() bool {
			serves := false
			w.eachBroker(func(i int, b *rabbitmq.Broker) { serves = serves || b.Serves() && !w.net.Paused(w.broker(i)) })
			if w.everUp = w.everUp || serves; !w.everUp { // to begin they have all the time of the run
				return !w.hasEnded()
			}
			if w.apart = max(w.apart, w.net.Now()-w.apartAt); w.apart > messages.Tolerated { // also if this event ends it
				return false
			}
			if serves {
				w.apartAt = sim.Forever
				return true
			}
			w.apartAt = min(w.apartAt, w.net.Now())
			return !w.hasEnded() // then nobody will serve again
		},
		Detail: func() lab.Text {
			if !w.everUp && sim.Time(w.plan.cluster.TickMicros) < 2*w.plan.link.Delay {
				return lab.Text{En: "no broker has begun to serve: they give one another up before an answer can come", Zh: "没有一个代理开始提供服务：应答还没到，它们就判定对方失联了"}
			}
			if !w.everUp {
				return lab.Text{En: "no broker has begun to serve: they have not all found one another", Zh: "没有一个代理开始提供服务：它们没能全部互相连上"}
			}
			up, due := false, min(w.apartAt, w.net.Now())+messages.Tolerated
			for i := range w.plan.brokers {
				up = up || lab.LivesUntil(w.net, w.broker(i), due) > due
			}
			if w.apart > messages.Tolerated && !up {
				return lab.Say("for over %v no broker served anybody: all had crashed", "有 %v 以上，没有一个代理提供服务：它们全都崩溃了", messages.Tolerated)
			}
			if w.apart > messages.Tolerated {
				return lab.Say("for over %v no broker served anybody, though not all had crashed", "有 %v 以上，没有一个代理提供服务，尽管并非全部崩溃", messages.Tolerated)
			}
			if w.apartAt != sim.Forever && w.hasEnded() {
				return lab.Text{En: "in the end no broker serves anybody", Zh: "到最后，没有一个代理提供服务"}
			}
			if w.apart > 0 {
				return lab.Say("at times no broker served anybody, but never for over %v", "有时没有一个代理提供服务，但都没有超过 %v", messages.Tolerated)
			}
			return lab.Text{En: "there was always a broker that served", Zh: "一直有代理在提供服务"}
		}}
}
