package activemq

import (
	"slices"
	"strings"

	"grapevine/protocols/activemq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// What a crash leaves, and what it takes.

// heir is the broker that a dead one's disk is going to make; nil: it cannot.
func (s *server) heir() *activemq.Broker {
	if s.next == nil {
		var disk activemq.Disk
		if s.w.plan.store {
			disk = messages.Glance{Disk: s.w.disks.Member(0)}
		}
		s.next, _ = activemq.New(int64(s.w.net.Now()), s.w.config(), disk)
	}
	return s.next
}

// buriedOnDisk are the numbers of the heir's dead letters, in order.
func (s *server) buriedOnDisk() []int {
	if s.buried == nil && s.heir() != nil {
		s.buried = s.w.numbers(s.heir().Queue(deadLetters))
	}
	return s.buried
}

// holder is the broker whose messages are still there: the one that is up, or what
// the disk will make of it.
func (w *world) holder() *activemq.Broker {
	switch s := w.servers.Member(0); {
	case s == nil:
		return nil
	case w.net.Up(w.broker()):
		return s.broker
	default:
		return s.heir()
	}
}

// keptAt are the numbers of the messages that are still there in the queue, or else for the
// topic's durable subscribers, in order.
func (w *world) keptAt(topic bool) []int {
	b := w.holder()
	switch {
	case b == nil:
		return nil
	case !topic:
		return w.numbers(b.Queue(queueName))
	}
	var all []activemq.Held
	for i := range w.plan.subscribers {
		all = append(all, b.Subscriber(subscriberName(i), durableName)...)
	}
	return w.numbers(all)
}

// holds are the numbers of the messages that a broker has for anybody, in order.
func (w *world) holds(b *activemq.Broker) (numbers []int) {
	if b == nil {
		return nil
	}
	all := slices.Concat(b.Queue(queueName), b.Queue(deadLetters))
	for i := range w.plan.subscribers {
		all = append(all, b.Subscriber(subscriberName(i), durableName)...)
	}
	return w.numbers(all)
}

func (w *world) numbers(all []activemq.Held) (numbers []int) {
	for _, m := range all {
		if number, ok := w.Number(m.Body); ok {
			numbers = append(numbers, number)
		}
	}
	slices.Sort(numbers)
	return slices.Compact(numbers)
}

// without are the numbers that are not among others; both are in order.
func without(numbers, others []int) (rest []int) {
	for _, number := range numbers {
		if _, is := slices.BinarySearch(others, number); !is {
			rest = append(rest, number)
		}
	}
	return rest
}

// remains is the card of a node that is down.
func (w *world) remains(node sim.NodeID) lab.Card {
	if _, s, _ := w.split(node); s != nil && s.heir() != nil {
		return lab.Card{Rows: w.brokerRows(s.heir(), nil)}
	}
	return w.card(node)
}

// adds says what a node finds when it is back, and of a message that somebody has
// worked on who else got it.
func (w *world) adds(e *sim.Event) lab.Text {
	switch _, s, c := w.split(e.Node); {
	case e.Kind == sim.KindCrash && c != nil:
		return w.leftUndone(c)
	case e.Kind == sim.KindStart && s != nil:
		return w.outlived(s)
	case e.Kind == sim.KindStart && c != nil:
		return w.keptFor(c)
	case e.Kind == sim.KindNote && e.Code == noteDone && e.Value >= 0 && w.plan.both():
		return w.whoGot(int(e.Value))
	}
	return lab.Text{}
}

// outlived says what a broker that is back still has, and what not. The machine of
// its former life is still there to tell what it held.
func (w *world) outlived(s *server) (text lab.Text) {
	before, now := w.holds(s.broker), w.holds(s.heir())
	var copies []int // that no subscriber had got yet
	for _, r := range s.readers {
		for _, c := range r.copies {
			if !c.given {
				copies = append(copies, c.number)
			}
		}
	}
	slices.Sort(copies)
	add := func(numbers []int, en, zh string) {
		if len(numbers) > 0 {
			text = more(text, en, zh, lab.Numbers(numbers))
		}
	}
	forgotten := without(before, now)
	again := without(now, before)
	add(without(now, again), "Its disk has kept %s.", "磁盘上还留着 %s。")
	if w.push.AutoAck {
		add(again, "It has %s as well, whose delivery was not on the disk yet.", "%s 也回来了：磁盘上还没记下它已经投递。")
	} else {
		add(again, "It has %s as well, whose ACK was not on the disk yet.", "%s 也回来了：它的确认还没写进磁盘。")
	}
	add(forgotten, "It has forgotten %s, which it had in its memory only.", "%s 只在内存里，已经丢了。")
	add(slices.Compact(copies), "The topic has lost the copies of %s that it was still to send.", "主题里还没发出去的 %s 丢了。")
	return text
}

// keptFor says what has come for subscribers while they were away: for one that is
// back, and for those who came back just before it, at the same instant.
func (w *world) keptFor(back *consumer) (text lab.Text) {
	for i := range w.plan.subscribers {
		c := w.subscribers.Member(i)
		if c != back && c.born < w.net.Now() {
			continue
		}
		kept, missed := w.awaiting(c)
		switch {
		case len(missed) > 0:
			text = more(text, "Nobody has kept %s for subscriber/%d.", "没有谁替 subscriber/%[2]d 留着 %[1]s。", lab.Numbers(missed), i)
		case len(kept) > 0:
			text = more(text, "The broker has kept %s for subscriber/%d.", "代理替 subscriber/%[2]d 留着 %[1]s。", lab.Numbers(kept), i)
		}
	}
	return text
}

// awaiting are the messages that a subscriber has not done, and that the broker has
// for it, or has not.
func (w *world) awaiting(c *consumer) (kept, missed []int) {
	group := c.group()
	if b := w.holder(); b != nil {
		kept = w.numbers(b.Subscriber(subscriberName(c.member), durableName))
	}
	for number := range w.All {
		m, b := &w.All[number], &w.became[number]
		came := m.Fate != messages.Failed && m.Sent+w.plan.link.Delay <= w.net.Now() && !b.mistake
		if w.plan.durable { // what is late, or waits for room, is going to be kept
			came = b.taken
		}
		if came && m.ReadBy[group] == 0 && !w.isBuried(number) {
			missed = append(missed, number)
		}
	}
	return kept, without(missed, kept)
}

// more appends a sentence.
func more(text lab.Text, en, zh string, args ...any) lab.Text {
	next := lab.Say(en, zh, args...)
	return lab.Text{En: strings.TrimSpace(text.En + " " + next.En), Zh: text.Zh + next.Zh}
}
