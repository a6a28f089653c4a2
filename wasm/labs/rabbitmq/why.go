package rabbitmq

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Why messages have their fates, and clients do what they do. What brokers do among
// themselves is in why_cluster.go, why queues get rid of messages in why_dropped.go, which
// order is to blame in why_orders.go, and what transactions hold back in why_transactions.go.

func (w *world) reasons() lab.Reasons {
	return lab.Reasons{Begin: w.push.Begin, Event: w.whyEvent, Node: w.whyNode, Message: w.whyMessage, Check: w.whyCheck}
}

// client is what messages.Push asks of a node.
func (w *world) client(node sim.NodeID) (is messages.Client) {
	switch p, _, c := w.split(node); {
	case p != nil:
		is.Open, is.Resigned, is.Broker = p.isOpen(), p.resigned(), w.broker(p.at)
	case c != nil:
		is = messages.Client{Open: c.isOpen(), Resigned: c.resigned(), Broker: w.broker(c.at), Comes: w.plan.arrives(c.member), Waits: w.waitAt(node),
			Pace: func(past *lab.Past) lab.Causes { return messages.Pace(past, c.member == 0 && w.plan.slow > 1) }}
		for _, j := range c.jobs {
			is.Works = append(is.Works, j.Number)
		}
	}
	return is
}

// about is the last of these notes about a message before an event, or of all if that is nil.
func (w *world) about(past *lab.Past, before *sim.Event, number int, codes ...uint16) *sim.Event {
	return past.Last(before, messages.About(w.first, w.consumerID(w.plan.consumers), number, codes...))
}

// argument is what the lab's queues are declared with; nil if they have no such argument.
func (w *world) argument(name string) any { return w.plan.topology.queues[0].arguments.Get(name) }

// queueOf is a queue as it is now, in the virtual host of a message, and how it has that.
func (w *world) queueOf(number, id int) messages.Queue {
	vhost, name := w.vhostOf(int(w.All[number].Producer)), w.queues[id]
	q := messages.Queue{ID: id, Broker: w.master(id, w.net.Now())}
	for i := range w.plan.consumers {
		if c := w.consumers.Member(i); c != nil && c.vhost == vhost && c.queue() == name {
			q.Consumers = append(q.Consumers, w.consumerID(i))
		}
	}
	// The queue may have another master by now than the one that took the message, or two.
	latest := q.Broker
	w.eachBroker(func(member int, b *rabbitmq.Broker) {
		for _, state := range b.Queues(vhost) {
			if state.Name != name || state.Leader != member || !state.Serves {
				continue
			}
			here := messages.Queue{ID: id, Broker: w.broker(member), Consumers: q.Consumers}
			w.find(&here, b, vhost, name, number)
			if !q.Held || here.Held && w.reached(here) && (!w.reached(q) || here.Broker == latest) {
				q = here
			}
		}
	})
	if _, s, _ := w.split(q.Broker); !q.Held && s != nil {
		b := s.broker
		if !w.net.Up(q.Broker) {
			b = s.heir()
		}
		if b != nil {
			w.find(&q, b, vhost, name, number)
		}
	}
	return q
}

// find locates a message by its turn, which with priorities is not the order of arrival.
func (w *world) find(q *messages.Queue, b *rabbitmq.Broker, vhost, name string, number int) {
	all, _ := b.Front(vhost, name, math.MaxInt)
	q.Locate(len(all), func(i int) (is, given bool) {
		n, ok := w.Number(all[i].Body)
		return ok && n == number, all[i].Given
	})
}

// whyMessage is why a message has its fate.
func (w *world) whyMessage(past *lab.Past, number int) lab.Causes {
	if number < 0 || number >= len(w.All) {
		return nil
	}
	last := func(codes ...uint16) lab.Causes { return past.Event(w.about(past, nil, number, codes...)) }
	switch m := &w.All[number]; w.fate(number) {
	case workedOn:
		return lab.Or(lab.If(m.Again, w.whyTwice(past, number)), last(noteDone))
	case inQueue:
		return w.whyUnworked(past, number)
	case dead:
		return last(noteBuried)
	case dropped:
		if !w.became[number].isDroppedUnread() {
			return w.whyRounds(past, number)
		}
		return last(noteDropped)
	case onItsWay, vanished:
		if w.became[number].queues != 0 {
			return w.whyUnworked(past, number)
		}
	case lost:
		if w.became[number].loss == nil { // its broker has not come back to miss it
			return lab.Or(lab.All(last(noteBuried), w.whyForgotten(past, number, past.Now())), w.whyUnworked(past, number))
		}
		noted, causes := last(noteLostDown, noteLostMirror, noteSurrendered), w.whyLost(past, w.became[number].loss, number)
		if w.isGivenAway(number) { // it was lost at a consumer or on the way there, maybe after the note
			return lab.Or(causes, noted)
		}
		return lab.Or(noted, causes)
	case returned:
		return last(noteReturned)
	case returning, unroutable:
		return lab.Or(last(noteNowhere), lab.All(w.unbound(past, number, past.Now()), w.unreturned(past, number)))
	case rolledBack:
		return lab.At(m.Settled, "its producer rolls the transaction of #%d back", "生产者回滚了 #%d 所在的事务", number).Because(past.Setting("rollbacks"))
	case refused:
		if crash := messages.Crash(past, w.producerOf(number), m.Sent, m.Settled); crash != nil {
			return lab.At(crash.At, "its producer forgets #%d before any queue has it", "#%d 还没进队列，生产者就把它忘了", number).Because(past.Told(crash))
		}
		return lab.Or(last(noteRefused), past.Event(past.Last(nil, lab.During(m.Settled, m.Settled, lab.Noted(w.producerOf(number), noteTrouble)))))
	}
	return w.whyUnqueued(past, number)
}

// whyTwice is why a queue's consumers have worked on a message twice.
func (w *world) whyTwice(past *lab.Past, number int) lab.Causes {
	causes := w.push.Twice(past, number, len(w.queues), w.producerOf(number))
	if done := w.about(past, nil, number, noteDone); done != nil && causes.Explained() && !causes[0].Causes.Explained() {
		// Nothing stood in the message's own way, but the cluster also divides over a fault between other brokers.
		causes[0].Causes = causes[0].Causes.Because(w.parted(past, done.At))
	}
	return causes
}

// whyUnqueued is why no queue has a message yet.
func (w *world) whyUnqueued(past *lab.Past, number int) lab.Causes {
	m, producer, now := &w.All[number], w.producerOf(number), past.Now()
	master := w.master(0, now)
	if w.fate(number) == vanished { // it was published once, for the master of that time
		master = w.master(0, m.Sent)
	}
	if causes := lab.Or(w.uncommitted(past, number), w.tooSlow(past)); causes != nil {
		return causes
	}
	if refusal := w.about(past, nil, number, noteRefused); refusal != nil {
		return lab.At(0, "its producer has to publish #%d again", "生产者得重新发布 #%d", number).Because(past.Event(refusal))
	}
	if w.fate(number) == vanished && w.argument("x-overflow") == "reject-publish" && !lab.Severed(w.net, producer, master, m.Sent, now) {
		return lab.All(w.noRoom(past, number, m.Sent), unconfirmed(past, m.Sent))
	}
	if causes := w.withoutMajority(past, w.queues[0]); causes != nil && (w.plan.confirms || w.fate(number) != vanished) {
		return causes
	}
	causes := w.push.Unreached(past, number, producer, master, m.Sent, now)
	if w.fate(number) == vanished && w.push.Hindered(past, producer, master, m.Sent, now) == nil {
		causes = lab.Or(w.discarded(past, number), causes)
	}
	causes = lab.Or(lab.If(w.fate(number) == vanished, w.notSentAgain(past, number, master)), causes)
	// After a cut or a pause TCP may yet bring it, and in a cluster another broker may have it.
	gone := w.fate(number) == vanished || w.plan.brokers == 1 && lab.CrashedSince(w.net, master, m.Sent)
	return lab.All(causes, lab.If(m.Fate == messages.Acked && !w.plan.confirms && gone, unconfirmed(past, m.Sent)))
}

// discarded is why brokers did not take a message that the network brought them; nil if nothing shows that.
func (w *world) discarded(past *lab.Past, number int) lab.Causes {
	sent := w.All[number].Sent
	answered := sent + w.push.AnswerTime()
	closed := channelClosed(past, w.producerOf(number), sent, answered)
	return lab.At(sent, "no queue takes #%d", "没有队列收下 #%d", number).OnlyBecause(lab.Or(closed, w.shutdown(past, w.push.Unnoticed(sent), answered)))
}

// unconfirmed is why a producer does not make up for a message that was lost.
func unconfirmed(past *lab.Past, at sim.Time) lab.Causes {
	return lab.At(at, "its producer waits for no confirm, and publishes nothing again", "生产者不等确认，也就不会重发").Because(messages.Setting(past, "confirms"))
}

// whyUnworked is why a message that queues have got is not done in all of them.
func (w *world) whyUnworked(past *lab.Past, number int) lab.Causes {
	b := &w.became[number]
	if b.rounds > 0 {
		return w.whyRounds(past, number)
	}
	undone := b.queues &^ b.read
	if undone&b.left != 0 { // that other queues still have it is no loss
		undone &= b.left
	}
	for id := range w.queues {
		if undone>>id&1 == 0 {
			continue
		}
		q := w.queueOf(number, id)
		if !q.Held || q.Given {
			q.Consumers = append(q.Consumers, w.turnedFrom(past, number, id)...)
		}
		mayBeGone := !w.copies() && !w.plan.quorum // a quorum queue has all in its log, though that cannot be read while its broker is down
		return lab.Or(w.withoutMajority(past, w.queues[id]), w.beyond(past, number, q), w.push.Unworked(past, number, q), lab.If(mayBeGone, w.whyForgotten(past, number, past.Now())),
			lab.At(0, "its queue is out of service", "它所在的队列现在不可用").OnlyBecause(past.StoppedNow(q.Broker), w.shut(past, q.Broker, past.Now())))
	}
	return nil
}

// turnedFrom are the consumers that have got messages from a message's queue, and have another queue now.
func (w *world) turnedFrom(past *lab.Past, number, id int) (nodes []sim.NodeID) {
	for i := range w.plan.consumers {
		c, node := w.consumers.Member(i), w.consumerID(i)
		got := func(s *messages.Step) bool { return s.Is == messages.Gets && s.Node == node && s.Queue == id }
		if c != nil && c.vhost == w.vhostOf(int(w.All[number].Producer)) && c.queue() != w.queues[id] && w.push.Latest(past.Now(), got) != nil {
			nodes = append(nodes, node)
		}
	}
	return nodes
}

// whyRounds is why a message that nobody can work on has not been put aside.
func (w *world) whyRounds(past *lab.Past, number int) lab.Causes {
	cannot := past.Event(w.about(past, nil, number, noteCannot))
	switch {
	case w.plan.noAck:
		return lab.All(cannot, lab.At(0, "the broker has forgotten #%d, and hears of no refusal", "代理已经删了 #%d，也不会得知它被拒绝", number).Because(past.Setting("ack")))
	case !w.plan.requeue:
		return cannot
	}
	limit := lab.At(0, "its queue sets no limit to deliveries", "队列不限制投递次数")
	if most := w.argument("x-delivery-limit"); most != nil {
		limit = lab.At(0, "its queue gives up only after %d times", "队列要重来 %d 次才放弃", most)
	}
	return lab.All(cannot, lab.At(0, "each time it is put back into its queue", "每次它都被放回队列").Because(past.Setting("refusal")), limit.Because(past.Setting("type")))
}

// whyForgotten is why a crash has cost a message; nil if its broker has had none since it took it.
func (w *world) whyForgotten(past *lab.Past, number int, until sim.Time) lab.Causes {
	unread := func(s *messages.Step) bool {
		return s.Is == messages.Keeps && s.Number == number && s.Queue >= 0 && w.became[number].read>>s.Queue&1 == 0
	}
	kept := cmp.Or(w.push.Latest(until, unread), w.push.Kept(number, until))
	if kept == nil {
		return nil
	}
	crash := messages.Crash(past, kept.Node, kept.At, until)
	if give := w.push.Step(messages.Gives, number, kept.Queue, until); give != nil && w.plan.noAck {
		return w.push.Unworked(past, number, messages.Queue{ID: kept.Queue, Broker: give.Node, Consumers: w.queueOf(number, kept.Queue).Consumers})
	}
	if away := past.Last(nil, lab.During(kept.At, until, lab.Noted(kept.Node, noteStops, noteStarts))); away != nil && crash == nil && !w.plan.persistent {
		return lab.All(w.inMemory(past, kept), past.Event(away))
	}
	if crash == nil || w.plan.persistent && w.plan.confirms && w.All[number].Fate == messages.Acked || w.argument("x-queue-type") != nil && w.plan.brokers > 1 {
		return nil
	}
	if w.plan.persistent {
		return lab.All(lab.At(kept.At, "%s takes #%d, and does not get it onto its disk in time", "%s 收下 #%d，却没来得及落盘", w.net.Name(kept.Node), number), past.Told(crash),
			lab.If(!w.plan.confirms && w.All[number].Fate == messages.Acked, unconfirmed(past, kept.At)))
	}
	return lab.All(w.inMemory(past, kept), past.Told(crash))
}

func (w *world) inMemory(past *lab.Past, kept *messages.Step) lab.Causes {
	return lab.At(kept.At, "%s keeps #%d in its memory only", "%s 只把 #%d 放在内存里", w.net.Name(kept.Node), kept.Number).Because(messages.Setting(past, "persistent"))
}

// unbound is why no binding fits a message.
func (w *world) unbound(past *lab.Past, number int, at sim.Time) lab.Causes {
	if w.became[number].stray {
		return lab.At(w.All[number].Sent, "#%d has the routing key “%s”, and fits no binding", "#%d 的路由键是“%s”，不符合任何绑定", number, w.plan.topology.lost).Because(past.Setting("strays"))
	}
	causes := lab.All(w.orderFor(past, number), w.removals(past, at))
	return lab.At(0, "#%d fits no binding", "#%d 不符合任何绑定", number).Because(causes)
}

// unreturned is why a producer has not got a message back that it has asked for; nil if nothing stood in the way.
func (w *world) unreturned(past *lab.Past, number int) lab.Causes {
	sent := w.All[number].Sent
	hindered := w.push.Hindered(past, w.producerOf(number), w.master(0, sent), sent, min(sent+w.push.AnswerTime(), past.Now()))
	return lab.If(w.plan.mandatory && w.fate(number) == unroutable,
		lab.At(sent, "#%d is sent back, and does not reach its producer", "#%d 被退回，却没能送到生产者", number).OnlyBecause(hindered))
}

// whyEvent knows the causes of the notes that do not simply follow from the packet before them.
func (w *world) whyEvent(past *lab.Past, e *sim.Event) lab.Causes {
	if e.Kind != sim.KindNote {
		return nil
	}
	if causes := w.whyClusterNote(past, e); causes != nil {
		return causes
	}
	switch e.Code {
	case noteCommits:
		return lab.At(e.At, "it has published all messages of the order", "这份订单的消息都发布了").Because(past.Setting("together"))
	case noteCommitted:
		return past.Event(past.Last(e, lab.Noted(e.Node, noteCommits)))
	case noteRollsBack:
		return past.Setting("rollbacks")
	case noteUnanswered:
		return w.whyUnanswered(past, e)
	case noteTrouble:
		if strings.Contains(w.troubles[e.Value], "has refused a message") && w.argument("x-overflow") == "reject-publish" {
			return w.noRoomForOrder(past, e)
		}
		missing := byOrder(past, e.At, w.misses(w.troubles[e.Value]))
		if w.plan.brokers == 1 {
			return lab.Or(missing, byOrder(past, e.At, func(*sim.Action) bool { return true }))
		}
		return lab.Or(missing, w.masterless(past, e.Node, e.At))
	}
	if number := int(int32(e.Value)); number >= 0 && number < len(w.All) {
		return w.whyMessageNote(past, e, number)
	}
	return nil
}

func (w *world) whyMessageNote(past *lab.Past, e *sim.Event, number int) lab.Causes {
	kept := w.push.Kept(number, e.At)
	switch e.Code {
	case noteSent, noteUrgent, noteGathers:
		return lab.Or(w.orderFor(past, number), messages.Sends(past, e))
	case noteConfirmed:
		if kept == nil {
			return past.Event(w.about(past, e, number, noteNowhere))
		}
		return w.push.Queued(kept)
	case noteNowhere:
		return lab.All(w.unbound(past, number, e.At), lab.If(!w.plan.mandatory,
			lab.At(0, "its producer has not asked to get such messages back", "生产者没有要求退回这样的消息").Because(past.Setting("mandatory"))))
	case noteReturned:
		return lab.All(w.unbound(past, number, e.At), past.Setting("mandatory"))
	case noteRefused:
		if w.argument("x-overflow") == "reject-publish" {
			return w.noRoom(past, number, e.At)
		}
		return lab.Or(w.masterless(past, e.Node, e.At), w.removal(past, e.At, "delete-exchange"))
	case noteBegins, noteDone:
		if back := w.about(past, e, number, noteBack); back != nil && w.became[number].rounds > 0 {
			return past.Event(back)
		}
		return w.push.Delivered(past, w.push.Got(e.Node, number, e.At), w.producerOf(number))
	case noteCannot:
		return messages.Bad(past, number, "bad")
	case noteBack:
		give := w.push.Latest(e.At-1, func(s *messages.Step) bool { return s.Is == messages.Gives && s.Number == number })
		if give == nil {
			return nil
		}
		if cannot := w.about(past, e, number, noteCannot); cannot != nil && cannot.At >= give.At && w.plan.requeue {
			return lab.All(past.Event(cannot), past.Setting("refusal"))
		}
		for id := range w.queues { // it may be in several: the one whose consumer has gone
			if freed := w.push.Step(messages.Frees, number, id, e.At); freed == nil || w.plan.brokers > 1 {
				consumers := append(w.queueOf(number, id).Consumers, w.turnedFrom(past, number, id)...)
				if causes := w.push.Returned(past, number, id, consumers, e.At); causes.Explained() {
					return causes
				}
			}
		}
	case noteBuried:
		return lab.All(w.whyRid(past, e, number, w.became[number].buriedFor), lab.Or(w.importedWith(past, "x-dead-letter-exchange"), past.Setting("dead")))
	case noteDropped:
		return w.whyRid(past, e, number, e.Value>>32)
	case noteOvertakes:
		return lab.At(e.At, "its queue sorts what waits by priority", "队列按优先级排列等待的消息").Because(past.Setting("urgent"))
	case noteBehind:
		return lab.At(e.At, "the broker has pushed the others before, and a priority counts only in the queue", "那几条早已推送给消费者，而优先级只在队列里起作用").
			Because(lab.Or(lab.If(w.plan.noAck, past.Setting("ack")), past.Setting("prefetch")))
	case noteLostDown, noteLostMirror, noteSurrendered:
		if give := w.givenAway(number, e.At); give != nil { // a consumer may still finish it
			return w.push.Forgets(past, give)
		}
		return w.whyLost(past, e, number)
	}
	return nil
}

// givenAway is the step by which the last of a message's queues has sent and forgotten it; nil if one has not.
func (w *world) givenAway(number int, until sim.Time) *messages.Step {
	if !w.isGivenAway(number) {
		return nil
	}
	return w.push.Latest(until, func(s *messages.Step) bool { return s.Is == messages.Gives && s.Number == number })
}

// whyNode is why a node is in its state.
func (w *world) whyNode(past *lab.Past, node sim.NodeID, _ *sim.Event) lab.Causes {
	p, s, c := w.split(node)
	switch now := past.Now(); {
	case (p != nil || c != nil) && !w.client(node).Open && w.net.Up(node) && w.client(node).Comes <= now && w.tooSlow(past) != nil:
		return w.tooSlow(past)
	case p != nil && !p.isOpen():
		return w.push.Apart(past, node)
	case p != nil && w.Waiting[p.member] > 0:
		number := w.Unsettled(p.member)[0]
		waits := lab.At(w.All[number].Sent, "it waits to hear that #%d is safe", "它在等 #%d 的确认", number)
		if kept := w.push.Kept(number, now); kept != nil {
			return waits.Because(w.push.Hindered(past, node, kept.Node, kept.At, now), past.SlowDisk(kept.Node, kept.At, now), w.uncopied(past, kept))
		}
		return waits.Because(w.whyMessage(past, number))
	case p != nil:
		return messages.Progress(past, w.Made[p.member], w.plan.messages)
	case c != nil:
		return lab.All(w.push.Consumer(past, node, w.broker(c.at), past.Last(nil, lab.Noted(node, noteBegins))),
			lab.If(w.state(node) == stateIdle || w.state(node) == stateQueueless, w.elsewhere(past, c)), w.turnedAway(past, c))
	case s == nil:
		return nil
	case w.state(node) == stateShut:
		return w.shut(past, node, now)
	case w.state(node) == stateIdle:
		return lab.At(0, "no message waits in a queue of its own", "它自己的队列里没有等待的消息")
	}
	var held lab.Causes
	w.eachQueue(s.broker, func(vhost string, q *rabbitmq.QueueState) {
		if front, _ := s.broker.Front(vhost, q.Name, 1); len(front) > 0 && held == nil {
			held = lab.At(0, "its queue “%s” has messages that nobody has acknowledged yet", "它的队列“%s”里还有没被确认的消息", q.Name)
			if number, ok := w.Number(front[0].Body); ok {
				held = held.Because(lab.Or(w.deposed(past, node, q, number), lab.If(w.fate(number) != workedOn, w.whyMessage(past, number))))
			}
		}
	})
	return lab.Or(held, lab.At(0, "it holds messages that are not committed or not acknowledged yet", "它手里有还没提交或还没被确认的消息"))
}

// turnedAway is why an idle consumer has to ask for its queue once more; nil if it has not.
func (w *world) turnedAway(past *lab.Past, c *consumer) lab.Causes {
	lastTry := past.Now() - redialAfter - 2*w.push.AnswerTime()
	return lab.If(c.isOpen() && !c.ready && len(c.jobs) == 0, channelClosed(past, w.consumerID(c.member), lastTry, past.Now()))
}

// elsewhere says that no producer is in a consumer's virtual host; nil if one is.
func (w *world) elsewhere(past *lab.Past, c *consumer) lab.Causes {
	return lab.If(slices.Index(w.plan.vhosts, c.vhost) >= w.plan.producers,
		lab.At(0, "consumer/%d is in the virtual host %s, where no producer is: a queue of the same name elsewhere is another queue", "consumer/%d 在虚拟主机 %s 里，那里没有生产者：别处同名的队列是另一个队列", c.member, c.vhost).
			Because(past.Setting("vhosts"), past.Setting("producers")))
}

// whyCheck is for the checks that are not about the fate of one message.
func (w *world) whyCheck(past *lab.Past, name string) lab.Causes {
	switch name {
	case "once":
		return w.whyTwice(past, w.twice)
	case "urgent":
		return past.Event(w.about(past, nil, w.delayedUrgent, noteBehind))
	case "shared":
		return w.push.Hoarded(past, w.consumerID(w.sharing.Full), w.consumerID(w.sharing.Idle), w.sharing.Since)
	case "served":
		i := slices.Index(w.served, false)
		if c := w.consumers.Member(i); c != nil {
			return lab.Or(w.elsewhere(past, c), w.tooSlow(past), w.push.Consumer(past, w.consumerID(i), w.broker(c.at), nil))
		}
	case "whole":
		return w.whyTorn(past)
	case "serves":
		var causes lab.Causes
		for i := range w.plan.brokers {
			at := min(w.apartAt, past.Now()-messages.Tolerated) + messages.Tolerated
			causes = lab.All(causes, lab.Or(past.Stopped(w.broker(i), at, at), w.shut(past, w.broker(i), at)))
		}
		told := causes.Clauses()
		return slices.DeleteFunc(causes, func(c lab.Cause) bool { // a crash may be told already, as why another broker pauses
			return slices.ContainsFunc(told, func(t lab.Clause) bool { return t.Depth > 0 && t.At == c.At && t.Text == c.Text })
		})
	}
	return nil
}
