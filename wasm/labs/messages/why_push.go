package messages

import (
	"slices"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Push answers "why?" for brokers that push messages to consumers over lasting connections,
// and keep them until they are acknowledged.
type Push struct {
	Trail
	Link      sim.Link
	Heartbeat sim.Time // 0: there are none
	AutoAck   bool     // a message counts as consumed when it is sent
	Quorum    bool     // only one broker at a time can give a queue's messages out
	Topic     bool     // the trail's queues from 1 on are subscriptions
	// Client is what a producer or a consumer has now.
	Client func(node sim.NodeID) Client
	// Shut, if set, is why a broker that runs takes no clients at an instant; nil if it does.
	Shut func(past *lab.Past, broker sim.NodeID, at sim.Time) lab.Causes
	// Shutdown, if set, is the last that any broker has begun from one instant until another; nil if none has.
	Shutdown func(past *lab.Past, from, until sim.Time) lab.Causes
	// ChannelClosed, if set, is the first time from one instant until another that a broker has closed a client's channel; nil if none has.
	ChannelClosed func(past *lab.Past, client sim.NodeID, from, until sim.Time) lab.Causes
	// Uncopied, if set, is what has kept a broker from copying a message in time, as it must before it confirms; nil if nothing has.
	Uncopied func(past *lab.Past, kept *Step, until sim.Time) lab.Causes
}

// Client is what a producer or a consumer has.
type Client struct {
	Open         bool
	Resigned     bool       // it has hung up, and does not connect again
	Broker       sim.NodeID // that it is connected to, or tries to be
	Comes        sim.Time   // when it connects first
	Works, Waits []int      // the messages that it has begun, and those that it has not
	Pace         func(*lab.Past) lab.Causes
}

// Queue is what a broker has for some consumers, who share it.
type Queue struct {
	ID          int // as in the steps
	Broker      sim.NodeID
	Consumers   []sim.NodeID
	Held, Given bool // it has the message asked about, and a consumer has to acknowledge it
	Ahead       int  // messages that wait before it
}

// Locate sets Held, Given and Ahead if the queue has the message asked about. It has so
// many; at says of each, from the front on, whether it is that one and whether it is given out.
func (q *Queue) Locate(count int, at func(i int) (is, given bool)) {
	ahead := 0
	for i := range count {
		switch is, given := at(i); {
		case is:
			q.Held, q.Given, q.Ahead = true, given, ahead
			return
		case !given:
			ahead++
		}
	}
}

// Kept is the last time until an instant that any queue took a message; nil if none has.
func (p *Push) Kept(number int, until sim.Time) *Step {
	return p.Latest(until, func(s *Step) bool { return s.Is == Keeps && s.Number == number })
}

// Queued puts such a step into words.
func (p *Push) Queued(kept *Step) lab.Causes {
	return lab.At(kept.At, "%s puts #%d into its queue", "%s 把 #%d 放进队列", p.Net.Name(kept.Node), kept.Number)
}

// Hindered is what has stood between a client and a broker from one instant until another,
// by way of the broker to which it was connected.
func (p *Push) Hindered(past *lab.Past, client, broker sim.NodeID, from, until sim.Time) lab.Causes {
	if causes := p.between(past, client, broker, from, until); causes != nil || until-from <= p.AnswerTime() {
		return causes
	}
	// It is overdue: a connection may have been dead or stalled since a fault that is over.
	since := p.Unnoticed(from)
	if own := p.Connection(client, from); own != nil && own.Is == Opens && own.Peer == broker {
		since = max(since, own.At) // but not one that was opened after it
	}
	return p.between(past, client, broker, since, until)
}

// between is Hindered without the faults that were over before.
func (p *Push) between(past *lab.Past, client, broker sim.NodeID, from, until sim.Time) lab.Causes {
	if via := p.Connection(client, from); via != nil && via.Is == Opens && via.Peer != broker {
		return lab.All(past.Between(client, via.Peer, from, until), past.Between(via.Peer, broker, from, until))
	}
	return past.Between(client, broker, from, until)
}

// AnswerTime is how long an answer takes at most, also by way of a second broker.
func (p *Push) AnswerTime() sim.Time { return 4*(p.Link.Delay+p.Link.Jitter) + 50*sim.Millisecond }

// unanswered is what has kept a confirm or an acknowledgement from passing between a client and a broker.
// None can once the broker has shut the client out or closed its channel: later faults are not to blame.
func (p *Push) unanswered(past *lab.Past, client, broker sim.NodeID, from, until sim.Time) (ended lab.Causes) {
	if closed := p.Latest(until, func(s *Step) bool {
		return s.Is == Closes && s.Node == client && s.At >= from && p.shut(past, s.Peer, s.At) != nil
	}); closed != nil {
		ended = p.Closed(past, closed)
	} else {
		ended = p.channelClosed(past, client, from, until)
	}
	if ended == nil {
		return p.Hindered(past, client, broker, from, until)
	}
	return lab.Or(p.between(past, client, broker, from, ended[0].At), ended)
}

// Unnoticed is since when a fault may have been there that is noticed at an instant.
func (p *Push) Unnoticed(at sim.Time) sim.Time {
	if p.Heartbeat == 0 {
		return 0
	}
	return max(0, at-3*p.Heartbeat-sim.Second)
}

func (p *Push) shut(past *lab.Past, broker sim.NodeID, at sim.Time) lab.Causes {
	if p.Shut == nil {
		return nil
	}
	return p.Shut(past, broker, at)
}

func (p *Push) channelClosed(past *lab.Past, client sim.NodeID, from, until sim.Time) lab.Causes {
	if p.ChannelClosed == nil {
		return nil
	}
	return p.ChannelClosed(past, client, from, until)
}

// orShutdown explains by a shutdown what has gone wrong between two instants, if no fault does.
func (p *Push) orShutdown(past *lab.Past, wrong lab.Causes, from, until sim.Time) lab.Causes {
	if p.Shutdown == nil || wrong.Explained() {
		return wrong
	}
	return wrong.Because(p.Shutdown(past, p.Unnoticed(from), until))
}

// Closed says that a client has lost its connection, and why.
func (p *Push) Closed(past *lab.Past, s *Step) lab.Causes {
	from := p.Unnoticed(s.At)
	if opened := p.Connection(s.Node, s.At-1); opened != nil {
		from = max(from, opened.At)
	}
	return lab.At(s.At, "the connection of %s to %s ends", "%s 与 %s 的连接断开", p.Net.Name(s.Node), p.Net.Name(s.Peer)).
		Because(lab.Or(p.shut(past, s.Peer, s.At), p.orGoodbye(past, past.Between(s.Node, s.Peer, from, s.At), s.Node, s.At, s.At), left(past, s.Node, from, s.At)))
}

// orGoodbye is the order that made a client end the connection that it had just before at, if it did
// so by the later instant. The faults are added if they may have broken that connection. Without such an order, it is the faults.
func (p *Push) orGoodbye(past *lab.Past, faults lab.Causes, client sim.NodeID, at, until sim.Time) lab.Causes {
	opened := p.Connection(client, at-1)
	leaves := p.Latest(until, func(s *Step) bool {
		return s.Is == Leaves && s.Node == client && p.Connection(client, s.At-1) == opened
	})
	if leaves == nil {
		return faults
	}
	return lab.All(left(past, client, leaves.At, leaves.At), lab.If(lab.Severed(p.Net, client, leaves.Peer, p.Unnoticed(at), until), faults))
}

// left is an order that has made a client say good-bye.
func left(past *lab.Past, client sim.NodeID, from, until sim.Time) lab.Causes {
	return past.Told(past.Last(nil, lab.During(from, until, past.OrderTo(client))))
}

// Apart is why a client has no connection now, or no channel on it; nil if it has.
func (p *Push) Apart(past *lab.Past, node sim.NodeID) lab.Causes {
	c, now, name := p.Client(node), past.Now(), p.Net.Name(node)
	if stopped := past.StoppedNow(node); stopped != nil || c.Open {
		return stopped
	}
	if c.Comes > now {
		return lab.At(0, "%s comes only at %v", "%s 要到 %v 才来", name, c.Comes).Because(past.Setting("late"), past.Setting("from"))
	}
	born, broker := Started(past, node, now), p.Net.Name(c.Broker)
	bars := lab.Or(p.shut(past, c.Broker, now), past.Between(node, c.Broker, now, now))
	resigned := lab.If(c.Resigned, lab.At(0, "%s does not connect again", "%s 不会重新连接", name).Because(past.Setting("recovery")))
	if last := p.Connection(node, now); last != nil && last.At >= born && last.Is == Closes {
		closed := p.Closed(past, last)
		if why := closed[0].Causes; c.Resigned || bars != nil && why != nil && bars[0].Text == why[0].Text {
			return lab.All(closed, resigned)
		}
		return lab.All(closed, lab.At(0, "%s does not get through to %s", "%s 连不上 %s", name, broker).OnlyBecause(bars))
	}
	if closed := p.channelClosed(past, node, now-p.AnswerTime(), now); closed != nil { // it is opening another
		return closed
	}
	return lab.At(max(born, c.Comes), "%s has not been greeted by %s yet", "%s 还没有与 %s 完成握手", name, broker).Because(lab.Or(bars, p.Hindered(past, node, c.Broker, max(born, c.Comes), now)), resigned)
}

// Unreached is why a message that was sent at an instant has not come into a broker's queue until another.
func (p *Push) Unreached(past *lab.Past, number int, sender, broker sim.NodeID, sent, until sim.Time) lab.Causes {
	causes := p.Hindered(past, sender, broker, sent, until)
	if Crash(past, sender, sent, until) == nil && until == past.Now() {
		causes = lab.Or(causes, p.Apart(past, sender), p.shut(past, broker, until))
	}
	if causes == nil {
		return OnItsWay(sent, number, p.Net.Name(broker))
	}
	return lab.At(sent, "#%d does not get from %s to %s", "#%d 没能从 %s 送到 %s", number, p.Net.Name(sender), p.Net.Name(broker)).Because(causes)
}

// Unworked is why no consumer of a queue has worked on a message; nil if the queue does not
// have it, and has not taken it for consumed.
func (p *Push) Unworked(past *lab.Past, number int, q Queue) lab.Causes {
	now, broker := past.Now(), p.Net.Name(q.Broker)
	for _, node := range q.Consumers {
		if causes := p.inHand(past, node, number); causes != nil {
			return causes
		}
	}
	give := p.Step(Gives, number, q.ID, now)
	switch freed := p.Step(Frees, number, q.ID, now); {
	case q.Held && !q.Given:
		waits := lab.At(0, "#%d waits at %s", "#%d 在 %s 排队", number, broker)
		if q.Ahead > 0 {
			waits = lab.At(0, "#%d waits at %s, behind %d more", "#%d 在 %s 排队，前面还有 %d 条", number, broker, q.Ahead)
		}
		return waits.Because(lab.Or(past.StoppedNow(q.Broker), p.shut(past, q.Broker, now), p.Untaken(past, q)))
	case give == nil || !q.Held && freed == nil:
		return nil
	}
	undone, broken := p.Undone(past, give, q.Consumers, now)
	switch {
	case !broken:
		return undone
	case q.Held && past.StoppedNow(q.Broker) != nil:
		return lab.All(undone, past.StoppedNow(q.Broker))
	case q.Held && p.Heartbeat == 0:
		return lab.All(undone, lab.At(0, "%s waits for the acknowledgement: without heartbeats it misses nobody", "%s 一直在等确认：没有心跳，它发现不了对方已经不在", broker).Because(past.Setting("heartbeat")))
	case q.Held && !slices.ContainsFunc(q.Consumers, func(node sim.NodeID) bool { return lab.Severed(p.Net, node, q.Broker, give.At, now) }):
		return undone
	case q.Held:
		return lab.All(undone, lab.At(0, "%s takes #%d back only when it has missed that consumer's heartbeats for a while", "%s 要有一阵收不到那个消费者的心跳，才会收回 #%d", broker, number).Because(past.Setting("heartbeat")))
	}
	return lab.All(undone, lab.If(p.AutoAck, p.Forgets(past, give)))
}

// Forgets is why a broker that expects no acknowledgements no longer has what it has given.
func (p *Push) Forgets(past *lab.Past, give *Step) lab.Causes {
	return lab.At(give.At, "%s forgets #%d as soon as it has sent it", "%s 一发出 #%d 就把它删了", p.Net.Name(give.Node), give.Number).Because(Setting(past, "ack"))
}

// inHand says what a consumer that runs does with a message that it has; nil if it does not have it.
func (p *Push) inHand(past *lab.Past, node sim.NodeID, number int) lab.Causes {
	c := p.Client(node)
	switch {
	case !p.Net.Up(node):
	case slices.Contains(c.Works, number):
		return p.atWork(past, node, number)
	case slices.Contains(c.Waits, number) && len(c.Works) > 0:
		return lab.At(0, "#%d waits at %s", "#%d 在 %s 排队", number, p.Net.Name(node)).Because(p.atWork(past, node, c.Works[0]), lab.If(!p.AutoAck, Setting(past, "prefetch")))
	}
	return nil
}

func (p *Push) atWork(past *lab.Past, node sim.NodeID, number int) lab.Causes {
	return AtWork(0, p.Net.Name(node), number).Because(lab.Or(past.StoppedNow(node), p.Client(node).Pace(past)))
}

// Untaken is why a queue's consumers take nothing from it now.
func (p *Push) Untaken(past *lab.Past, q Queue) (causes lab.Causes) {
	if len(q.Consumers) == 0 {
		return lab.At(0, "nobody consumes its queue", "这个队列没有消费者")
	}
	const most = 3
	for _, node := range q.Consumers[:min(len(q.Consumers), most)] {
		c, busy := p.Client(node), lab.Causes(nil)
		switch last := p.Latest(past.Now(), func(s *Step) bool { return s.Node == node }); {
		case p.AutoAck:
		case len(c.Works) == 0 && last != nil && last.Is == Finishes:
			busy = lab.At(last.At, "%s is done with #%d, and its acknowledgement or the next message is still under way", "%s 处理完了 #%d，它的确认或者下一条消息还在路上", p.Net.Name(node), last.Number).
				Because(past.Between(node, q.Broker, last.At, past.Now()))
		case len(c.Works) > 0:
			busy = lab.At(0, "%s is still at work on #%d, and gets more only when it acknowledges", "%s 还在处理 #%d，确认之后才会收到新的", p.Net.Name(node), c.Works[0]).Because(Setting(past, "prefetch"))
		}
		causes = lab.All(causes, lab.Or(p.Apart(past, node), p.deaf(past, node, q.Broker), busy))
	}
	return causes
}

// deaf says that nothing gets through between a client and a broker now; nil if it does.
func (p *Push) deaf(past *lab.Past, client, broker sim.NodeID) lab.Causes {
	return lab.At(0, "%s and %s do not hear each other in time", "%s 和 %s 不能及时收到对方的消息", p.Net.Name(client), p.Net.Name(broker)).
		OnlyBecause(p.Hindered(past, client, broker, past.Now(), past.Now()))
}

// Undone is why, until an instant, a broker has no acknowledgement of a message that it has
// given to one of some consumers. broken says that a fault is to blame, and not only time.
func (p *Push) Undone(past *lab.Past, give *Step, consumers []sim.NodeID, until sim.Time) (_ lab.Causes, broken bool) {
	number, broker := give.Number, p.Net.Name(give.Node)
	if give.Peer != sim.Nobody {
		consumers = []sim.NodeID{give.Peer}
	}
	if got := p.Step(Gets, number, give.Queue, until); got != nil && got.At >= give.At && slices.Contains(consumers, got.Node) {
		causes := p.unacknowledged(past, got, give.Node, until)
		return causes, causes.Explained()
	}
	var causes lab.Causes
	for _, node := range consumers {
		causes = lab.All(causes, p.Hindered(past, node, give.Node, give.At, until))
	}
	whom := lab.Text{En: "a consumer", Zh: "一个消费者"}
	if len(consumers) == 1 {
		whom = lab.Text{En: p.Net.Name(consumers[0]), Zh: " " + p.Net.Name(consumers[0])}
	}
	if causes == nil {
		return lab.At(give.At, "%s sends #%d to %s, where it has not arrived yet", "%s 把 #%d 发给%s，还没有送到", broker, number, whom), false
	}
	return lab.At(give.At, "%s sends #%d to %s, and it does not get there", "%s 把 #%d 发给%s，却没有送到", broker, number, whom).Because(causes), true
}

// unacknowledged is why a broker has no acknowledgement, until an instant, of what a consumer has got.
func (p *Push) unacknowledged(past *lab.Past, got *Step, broker sim.NodeID, until sim.Time) lab.Causes {
	name, number := p.Net.Name(got.Node), got.Number
	done := p.Latest(until, func(s *Step) bool {
		return s.Is == Finishes && s.Node == got.Node && s.Number == number && s.Queue == got.Queue && s.At >= got.At
	})
	crash := Crash(past, got.Node, got.At, until)
	causes := p.unanswered(past, got.Node, broker, got.At, until)
	if closed := p.Latest(until, func(s *Step) bool { return s.Is == Closes && s.Node == got.Node && s.At >= got.At }); closed != nil && (causes == nil || done == nil) {
		causes = p.Closed(past, closed)
	} else {
		causes = p.orGoodbye(past, causes, got.Node, got.At, until)
	}
	switch {
	case done != nil:
		return lab.At(done.At, "%s is done with #%d, but its acknowledgement does not reach %s", "%s 处理完了 #%d，确认却没有到达 %s", name, number, p.Net.Name(broker)).Because(lab.Or(causes, left(past, got.Node, got.At, until)))
	case crash != nil:
		return Unfinished(past, got.At, number, crash)
	}
	late := lab.At(got.At, "%s gets #%d, and does not acknowledge it in time", "%s 收到 #%d，却没有及时确认", name, number)
	if p.AutoAck {
		late = lab.At(got.At, "%s gets #%d, and does not come to work on it", "%s 收到 #%d，却没来得及处理", name, number)
	}
	return late.Because(lab.Or(causes, left(past, got.Node, got.At, until)))
}

// Returned is why a broker takes a message back from one of some consumers at an instant.
func (p *Push) Returned(past *lab.Past, number, queue int, consumers []sim.NodeID, at sim.Time) lab.Causes {
	give := p.Step(Gives, number, queue, at-1)
	if give == nil {
		return nil
	}
	undone, _ := p.Undone(past, give, consumers, at)
	return lab.All(undone, lab.At(at, "the broker counts that consumer as gone, and what it had as not done", "代理认为那个消费者已经离开，它没确认的消息都算没处理"))
}

// Delivered is why a consumer has got a message: for the first time, or once more.
// sender is who has sent it to the broker.
func (p *Push) Delivered(past *lab.Past, got *Step, sender sim.NodeID) lab.Causes {
	if got == nil {
		return nil
	}
	number, name := got.Number, p.Net.Name(got.Node)
	gets, keeps := p.Steps(Gets, number, got.Queue, got.At), p.Steps(Keeps, number, got.Queue, got.At)
	if len(gets) < 2 {
		var kept lab.Causes
		if len(keeps) > 0 {
			kept = p.Queued(keeps[0])
			if p.Topic && got.Queue > 0 {
				kept = lab.At(keeps[0].At, "%s keeps a copy of #%d for %s", "%[1]s 替 %[3]s 留下一份 #%[2]d", p.Net.Name(keeps[0].Node), number, name)
			}
		}
		return lab.At(got.At, "%s gets #%d from %s", "%[1]s 收到 %[3]s 推送的 #%[2]d", name, number, p.Net.Name(got.Peer)).Because(kept)
	}
	again, before := lab.At(got.At, "%s gets #%d, which was delivered before", "%s 收到 #%d，它之前已经投递过", name, number), gets[len(gets)-2]
	freed := p.Step(Frees, number, got.Queue, got.At)
	acked := freed != nil && freed.At >= before.At
	if len(keeps) >= len(gets) || len(keeps) > 1 && acked && Crash(past, freed.Node, freed.At, got.At) == nil {
		return again.Because(p.resent(past, keeps[len(keeps)-2], keeps[len(keeps)-1], sender))
	}
	broker, given := before.Peer, before.At
	other := p.Step(Gives, number, got.Queue, got.At)
	if give := p.Latest(before.At, func(s *Step) bool { // both may have been given out before either has arrived
		return s.Is == Gives && s.Number == number && s.Queue == got.Queue && s != other
	}); give != nil {
		broker, given = give.Node, give.At
	}
	if other != nil && other.Node != broker && Crash(past, broker, given, got.At) == nil && p.shut(past, broker, other.At) == nil {
		first, second := p.Net.Name(broker), p.Net.Name(other.Node)
		both := lab.At(other.At, "both %s and %s give it out, each as the queue's master", "%s 和 %s 都以主队列的身份投递了它", first, second)
		if p.Quorum {
			both = lab.At(other.At, "%s gave it out, and %s, which leads the queue after it, knows of no acknowledgement", "%s 投递过它，而接手队列的 %s 没有见到确认", first, second)
		}
		return again.Because(both.Because(past.Between(broker, other.Node, 0, got.At)))
	}
	if own := p.overtaken(got, before, other, acked); own != nil {
		return again.Because(lab.At(own.At, "%s sends #%d to %s, and gives it to %s as well before it has arrived", "%s 把 #%d 发给 %s，还没送到，又把它交给了 %s",
			p.Net.Name(own.Node), number, name, p.Net.Name(before.Node)).Because(p.Hindered(past, got.Node, own.Node, own.At, got.At)))
	}
	if crash := Crash(past, broker, given, got.At); p.AutoAck && crash != nil {
		return again.Because(lab.At(given, "%s counts #%d as consumed when it sends it, but only in its memory", "%s 一发出 #%d 就算它已消费，但只记在内存里", p.Net.Name(broker), number).
			Because(past.Told(crash)))
	}
	if acked && Crash(past, freed.Node, freed.At, got.At) != nil {
		return again.Because(lab.At(freed.At, "%s has the acknowledgement of #%d, but only in its memory", "%s 收到了 #%d 的确认，但只记在内存里", p.Net.Name(freed.Node), number).
			Because(past.Told(Crash(past, freed.Node, freed.At, got.At))))
	}
	return again.Because(p.orShutdown(past, p.unacknowledged(past, before, broker, got.At), before.At, got.At))
}

// overtaken is when a broker gave out what a consumer got only after another had got the last
// delivery; nil if that was not so. Where a broker does not tell to whom it gives, the acknowledgement does.
func (p *Push) overtaken(got, before, last *Step, acked bool) *Step {
	if last == nil || last.Peer != before.Node && (last.Peer != sim.Nobody || !acked || last.At > before.At) || before.Node == got.Node {
		return nil
	}
	return p.Latest(got.At, func(s *Step) bool {
		return s.Is == Gives && s.Number == got.Number && s.Queue == got.Queue && s != last && (s.Peer == got.Node || s.Peer == sim.Nobody)
	})
}

// Twice is why the consumers of one of so many queues have worked on a message twice; nil if none have.
func (p *Push) Twice(past *lab.Past, number, queues int, sender sim.NodeID) lab.Causes {
	for queue := range queues {
		if done := p.Steps(Finishes, number, queue, past.Now()); len(done) > 1 {
			gets := p.Steps(Gets, number, queue, done[1].At)
			// Others may have had it in between: then the first of them tells why the first work did not count.
			var between lab.Causes
			for i := range len(gets) - 1 {
				if gets[i].Node == done[0].Node && gets[i].At <= done[0].At {
					between = lab.If(i+2 < len(gets), p.Delivered(past, gets[i+1], sender))
				}
			}
			return lab.All(between, p.Delivered(past, p.Step(Gets, number, queue, done[1].At), sender))
		}
	}
	return nil
}

// resent is why a queue has taken a message a second time.
func (p *Push) resent(past *lab.Past, first, second *Step, sender sim.NodeID) lab.Causes {
	hindered := p.unanswered(past, sender, first.Node, first.At, second.At)
	if due := first.At + p.AnswerTime(); p.Uncopied != nil && p.between(past, sender, first.Node, first.At, due) == nil {
		hindered = lab.All(p.Uncopied(past, first, due), hindered)
	}
	unheard := lab.At(first.At, "%s has #%d, but %s does not hear that in time", "%s 收到了 #%d，%s 却没有及时得到确认", p.Net.Name(first.Node), first.Number, p.Net.Name(sender)).
		Because(hindered)
	return lab.At(second.At, "%s sends #%d again, and the queue takes it for a new message", "%s 重发了 #%d，队列把它当成一条新消息", p.Net.Name(sender), first.Number).
		Because(p.orShutdown(past, unheard, first.At, second.At))
}

// Consumer is why a consumer is in its state: without a connection, at work, or idle.
func (p *Push) Consumer(past *lab.Past, node, broker sim.NodeID, begun *sim.Event) lab.Causes {
	switch c := p.Client(node); {
	case !c.Open:
		return p.Apart(past, node)
	case len(c.Works) > 0:
		return past.Event(begun)
	case p.Latest(past.Now(), func(s *Step) bool { return s.Is == Gets && s.Node == node }) == nil:
		return lab.At(0, "no message has come to it so far", "到现在还没有消息送到它这里").Because(p.deaf(past, node, broker))
	}
	return lab.At(0, "it has no message left, and the next has not come", "它手里没有消息了，下一条还没来").Because(p.deaf(past, node, broker))
}

// Hoarded is why messages have waited at a consumer at an instant, while another had none.
func (p *Push) Hoarded(past *lab.Past, full, idle sim.NodeID, at sim.Time) lab.Causes {
	gets := func(s *Step) bool { return s.Is == Gets && s.Node == full }
	got := p.Latest(at, gets)
	if got == nil {
		return nil
	}
	causes := lab.At(got.At, "the broker pushes messages to %s before it can work on them, and does not take them back for another", "代理不等 %s 有空就把消息推给它，也不会收回来给别人", p.Net.Name(full)).
		Because(lab.Or(lab.If(p.AutoAck, Setting(past, "ack")), Setting(past, "prefetch")))
	opened := p.Connection(idle, at)
	switch {
	case opened == nil:
		return lab.All(causes, past.Stopped(full, at, at))
	case opened.At > got.At:
		causes = lab.All(causes, lab.At(opened.At, "%s connects only after that", "%s 在那之后才连上", p.Net.Name(idle)).
			Because(lab.Or(lab.If(p.Client(idle).Comes > got.At, past.Setting("late")), past.Between(idle, opened.Peer, got.At, opened.At), p.away(past, opened))))
	case p.Connection(idle, opened.At-1) == nil && p.Latest(opened.At, gets) != nil:
		causes = lab.All(causes, lab.At(opened.At, "%s connects only now", "%s 这时才连上", p.Net.Name(idle)).
			OnlyBecause(lab.If(p.Client(idle).Comes > p.Client(full).Comes, past.Setting("late")), past.Stopped(idle, 0, opened.At)))
	default:
		causes = lab.All(causes, lab.At(opened.At, "%s was away, and gets messages again only now", "%s 离开过一阵，这时才又能分到消息", p.Net.Name(idle)).OnlyBecause(p.away(past, opened)))
	}
	unreached := lab.At(at, "nothing reaches %s in time", "消息不能及时送到 %s", p.Net.Name(idle)).OnlyBecause(past.Between(idle, opened.Peer, at, at))
	return lab.All(causes, unreached, past.Stopped(full, at, at))
}

// away is why a client has had to connect anew; nil if this is its first connection.
func (p *Push) away(past *lab.Past, opened *Step) lab.Causes {
	switch before := p.Connection(opened.Node, opened.At-1); {
	case before == nil:
		return nil
	case before.Is == Closes:
		return p.Closed(past, before)
	}
	return past.LastCrash(opened.Node, opened.At)
}
