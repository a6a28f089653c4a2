package rabbitmq

import (
	"slices"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// What becomes of messages. Each ends in one of these ways, and the step that ended
// it is in the journal.

// fate is where a message is, or how it ended.
type fate uint8

const (
	onItsWay   fate = iota
	inQueue         // it waits, or a consumer has it
	workedOn        // by a consumer of every queue that got it
	dead            // it is among the dead letters
	returned        // no queue got it, and its producer knows
	returning       // no queue got it, and its producer may yet be told
	unroutable      // no queue got it, and nobody knows
	dropped         // by a limit of its queue, or a consumer that refused it
	lost            // with a broker, or with a mirror that lacked it
	vanished        // on a way for which nobody kept a copy: without acknowledgements, or without confirms
	refused         // no broker has taken it, and its producer waits for that no more
	rolledBack      // with its transaction
	numFates
)

// became is what a lab's nodes did to a message, beside what the History says.
type became struct {
	queues     uint64   // those that got it and have not passed it on, by their numbers
	read       uint64   // those of whose consumers one has worked on it
	left       uint64   // those that have forgotten it as they delivered it
	dropped    uint64   // those that have thrown it away
	metFull    uint64   // those that were full, and did not take it
	buried     uint64   // those that have sent it to a dead letter exchange
	expired    uint64   // those that have done either as its time was over
	given      sim.Time // when it was last delivered; 0: never
	dead       sim.Time // when it came among the dead letters; 0: never
	inherited  sim.Time // when a queue's new master was found to have it; 0: never
	givenUp    sim.Time // when its producer took a refusal for good; 0: never
	stray      bool     // its routing key is one that no binding is meant for
	returned   bool
	unroutable bool
	loss       *sim.Event  // the note that says that it is lost, or would; nil: it is not
	buriedIn   string      // the exchange that it was last sent to as a dead letter
	buriedFor  int64       // why it is dead, as in whyDropped
	droppedFor int64       // why it was dropped, likewise
	rounds     int         // how often it could not be worked on, from one queue
	via        *sim.Stream // on which a broker has last forwarded it, if it has no confirm
	order      int         // which of world.orders it belongs to, from 1 on; 0: it is for itself
}

// begin writes down a new message and returns its number.
func (w *world) begin(now sim.Time, producer int) int {
	w.became = lab.Append(w.became, became{})
	return w.Begin(now, producer, -1, 0)
}

func (w *world) fate(number int) fate { return w.fates()(number) }

// fates says the fate of any message, now. What is gone without a step that says so is found
// when the run has ended, by looking who still has it: once, for all of them.
func (w *world) fates() func(number int) fate {
	ended := w.hasEnded()
	if !ended && !w.net.TimeIsUp(w.length()) {
		return w.fatesMeanwhile()
	}
	after := w.aftermath()
	if p := &w.plan; !p.noAck && p.confirms && p.persistent || !ended {
		return after.fate
	}
	inHands, inQueues := after.inHands, after.inQueues
	if after.queues == nil {
		inHands, inQueues = w.whereabouts()
	}
	pending := w.firstPending()
	return func(number int) fate {
		f, b, acked := after.fate(number), &w.became[number], w.All[number].Fate == messages.Acked
		switch {
		case inHands[number], f == onItsWay && number >= pending:
		case f == inQueue && b.left&^b.read&^after.holders(number) != 0, f == onItsWay && acked && !w.plan.confirms:
			return vanished
		case f == inQueue && acked && !(w.plan.persistent && w.plan.confirms) && !inQueues[number]:
			return lost
		}
		return f
	}
}

// fatesMeanwhile calls no message gone that may yet come back to its producer, or that a consumer may yet finish.
func (w *world) fatesMeanwhile() func(number int) fate {
	var inHands []bool // looked for only once a message is lost: cards ask for every picture
	return func(number int) fate {
		f := w.fateSoFar(number)
		if f == unroutable && w.plan.mandatory {
			return returning
		}
		mayFinish := f == lost || f == dropped && w.became[number].droppedFor == dropCodes[rabbitmq.Deleted]
		if mayFinish && inHands == nil {
			inHands = make([]bool, len(w.All))
			w.eachInHands(func(number int) { inHands[number] = true })
		}
		if mayFinish && inHands[number] {
			return inQueue
		}
		return f
	}
}

// whereabouts says of each message whether a consumer or an outbox has it, and whether a queue does or,
// if its broker is down, the disk.
func (w *world) whereabouts() (inHands, inQueues []bool) {
	inHands, inQueues = make([]bool, len(w.All)), make([]bool, len(w.All))
	w.eachInHands(func(number int) { inHands[number] = true })
	for _, number := range w.inOutboxes() {
		inHands[number] = true
	}
	for i := range w.plan.brokers {
		b := w.holder(i)
		if b == nil {
			continue
		}
		w.eachQueue(b, func(vhost string, q *rabbitmq.QueueState) {
			for _, m := range b.Queue(vhost, q.Name) {
				if number, ok := w.Number(m.Body); ok {
					inQueues[number] = true
				}
			}
			if id := slices.Index(w.queues, q.Name); id >= 0 && q.Kind != "classic" { // its log has all, and is read only when it serves
				for number := range w.became {
					inQueues[number] = inQueues[number] || w.became[number].queues>>id&1 != 0
				}
			}
		})
	}
	return inHands, inQueues
}

// eachInHands visits the lab's messages that consumers have.
func (w *world) eachInHands(visit func(number int)) {
	hand := func(d delivery) {
		if d.number >= 0 {
			visit(d.number)
		}
	}
	w.eachConsumer(func(_ int, c *consumer) {
		for _, d := range c.inbox {
			hand(d)
		}
		for _, j := range c.jobs {
			hand(j.Delivery)
		}
	})
}

// inOutboxes are the messages that brokers will send again unless a queue confirms them.
func (w *world) inOutboxes() (numbers []int) {
	w.eachBroker(func(_ int, b *rabbitmq.Broker) { numbers = append(numbers, w.outboxOf(b)...) })
	return numbers
}

// outboxOf are those of one broker.
func (w *world) outboxOf(b *rabbitmq.Broker) (numbers []int) {
	w.eachQueue(b, func(vhost string, q *rabbitmq.QueueState) {
		for _, body := range b.Outbox(vhost, q.Name) {
			if number, ok := w.Number(body); ok && b.Serves() { // one that has stopped or paused begins anew
				numbers = append(numbers, number)
			}
		}
	})
	return numbers
}

// isGivenAway reports whether each of a message's queues has sent it and forgotten it.
func (w *world) isGivenAway(number int) bool {
	b := &w.became[number]
	return w.plan.noAck && b.queues&^b.left == 0
}

// fateSoFar is what the steps say that a message has taken.
func (w *world) fateSoFar(number int) fate { return w.fateBy(&w.All[number], &w.became[number]) }

func (w *world) fateBy(m *messages.Message, b *became) fate {
	switch {
	case b.loss != nil:
		return lost
	case b.dead > 0 && !w.plan.persistent && w.metCrash(b):
		return lost
	case b.dead > 0 && !b.isDroppedUnread():
		return dead
	case b.isDroppedUnread(), w.plan.noAck && b.rounds > 0:
		return dropped
	case b.returned:
		return returned
	case b.queues != 0 && b.read&b.queues == b.queues:
		return workedOn
	case b.queues != 0:
		return inQueue
	case b.unroutable:
		return unroutable
	case m.Fate == messages.Failed:
		return refused
	case m.Fate == messages.Aborted:
		return rolledBack
	}
	return onItsWay
}

// enters writes down that a queue has a message. One that comes as a dead letter is no longer to be
// looked for in the queues that it has left.
func (b *became) enters(queue uint64, again bool) {
	if !again {
		b.queues, b.buried = b.queues&^b.buried, b.buried&^queue
	}
	b.queues |= queue
}

// isDroppedUnread says whether a queue has thrown a message away that none of its consumers has worked on.
// One that has missed an acknowledgement may do so with a message that is done.
func (b *became) isDroppedUnread() bool { return b.dropped&^b.read != 0 }

// metCrash says whether a broker that has no mirror has crashed while it had a dead letter.
func (w *world) metCrash(b *became) bool {
	taken := b.dropped != 0 || b.read&^b.queues != 0 // a visitor has had the dead letters deleted, or consumed
	return w.plan.brokers == 1 && !taken && lab.CrashedSince(w.net, w.broker(0), b.dead)
}

// anyQueued says whether a queue has ever got a message.
func (w *world) anyQueued() bool {
	return slices.ContainsFunc(w.became, func(b became) bool { return b.queues != 0 })
}

// count is how many messages have a fate.
func (w *world) count(is fate) int { return w.counts()[is] }

// counts is that for each fate.
func (w *world) counts() (n [numFates]int) {
	fateOf := w.fates()
	for number := range w.All {
		n[fateOf(number)]++
	}
	return n
}

// of are the messages with a fate.
func (w *world) of(is fate) (numbers []int) {
	fateOf := w.fates()
	for number := range w.All {
		if fateOf(number) == is {
			numbers = append(numbers, number)
		}
	}
	return numbers
}

// found takes back that a message was lost: a consumer had it.
func (w *world) found(number int) { w.became[number].loss = nil }

var fateNames = [...]lab.Text{
	onItsWay:   {En: "on its way", Zh: "在途"},
	inQueue:    {En: "in its queue, or in a consumer's hands", Zh: "在队列里，或在消费者手里"},
	workedOn:   {En: "worked on", Zh: "已处理"},
	dead:       {En: "among the dead letters", Zh: "成了死信"},
	returned:   {En: "returned to its producer: no queue wanted it", Zh: "退回给生产者：没有队列要它"},
	returning:  {En: "no queue wanted it, and its producer has yet to hear that", Zh: "没有队列要它，生产者还不知道"},
	unroutable: {En: "gone: no queue wanted it, and nobody was told", Zh: "没了：没有队列要它，也没人知道"},
	dropped:    {En: "thrown away by its queue", Zh: "被队列丢掉"},
	lost:       {En: "lost with a broker", Zh: "随代理一起丢失"},
	vanished:   {En: "lost on its way: nobody kept a copy", Zh: "在途中丢失：没有谁留着副本"},
	refused:    {En: "given up by its producer: no broker has taken it", Zh: "生产者已放弃：没有代理收下它"},
	rolledBack: {En: "rolled back with its transaction", Zh: "随事务回滚了"},
}

func (w *world) trace(number int) lab.Trace {
	if number < 0 || number >= len(w.All) {
		return lab.Trace{}
	}
	f, b := w.fate(number), &w.became[number]
	switch {
	case f == workedOn && slices.Max(w.All[number].ReadBy[:]) > 1:
		return lab.Trace{Fate: lab.Text{En: "worked on more than once", Zh: "被处理了不止一次"}}
	case f == dropped && !b.isDroppedUnread():
		return lab.Trace{Fate: lab.Text{En: "thrown away by a consumer that cannot work on it", Zh: "消费者无法处理，把它丢掉了"}}
	case f == vanished && b.metFull != 0 && b.queues == 0:
		return lab.Trace{Fate: lab.Text{En: "gone: a full queue has refused it, and nobody was told", Zh: "没了：队列满了，拒绝了它，也没人知道"}}
	}
	return lab.Trace{Fate: fateNames[f]}
}
