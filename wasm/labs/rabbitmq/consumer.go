package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
	"grapevine/wasm/driver"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// consumer is a program that works on the messages of one queue, one at a time.
type consumer struct {
	client
	member int
	wanted string // the queue that a visitor has it consume; "": the lab's choice
	ready  bool   // the broker knows it
	asking int    // how many of its basic.consume are not answered yet
	inbox  []delivery
	jobs   []job             // one, or none
	done   messages.Received // since it turned to its present queue

	requeued   int      // how many messages it has put back in one instant
	requeuedAt sim.Time // that instant
}

// delivery is a message that has come; number -1: from outside.
type delivery struct {
	by     *amqp.Client // the connection, on which alone its tag means it
	tag    uint64
	queue  string
	number int
	again  bool
}

// job is a message that is being worked on.
type job = messages.Job[delivery]

func (c *consumer) Start(h *sim.Host) {
	c.hears = c.heard
	c.at = (c.member + 1) % c.w.plan.brokers // not the master's: it is forwarded
	if from := c.w.plan.arrives(c.member); from > h.Now() {
		h.After(from-h.Now(), timerDial)
		return
	}
	c.dialWhenReady(h)
}

// queue is the one it consumes.
func (c *consumer) queue() string {
	if c.wanted != "" {
		return c.wanted
	}
	return c.w.queueFor(c.member)
}

func (c *consumer) heard(h *sim.Host, e *amqp.Event) {
	now := int64(h.Now())
	switch e.Kind {
	case amqp.Opened:
		if !c.closed {
			c.subscribe(now)
		} else { // its queue may be there later
			c.closed = false
			h.After(redialAfter, timerOwn)
		}
	case amqp.Answered:
		if _, ok := e.Method.(*amqp.BasicConsumeOk); ok {
			c.ready, c.asking = true, c.asking-1
			c.noteVhost(h)
		}
	case amqp.Cancelled: // the queue has no master for a while
		c.ready = false
		h.After(redialAfter, timerOwn)
	case amqp.Delivered:
		number, _ := c.w.Number(e.Message.Body)
		c.w.served[c.member] = true
		c.step(h, messages.Gets, number, e.Consumer)
		c.noteIfBehind(h, number)
		c.inbox = append(c.inbox, delivery{c.amqp, e.Tag, e.Consumer, number, e.Again})
		c.begin(h)
	case amqp.Closed, amqp.Over:
		c.inbox, c.ready, c.asking = nil, false, 0 // the broker gives them to others
	}
}

func (c *consumer) step(h *sim.Host, is messages.Turn, number int, queue string) {
	if w := c.w; w.push.On() {
		w.push.Add(is, h.Self(), w.broker(c.at), number, slices.Index(w.queues, queue))
	}
}

func (c *consumer) subscribe(now int64) {
	consume := &amqp.BasicConsume{Queue: c.queue(), ConsumerTag: c.queue(), NoAck: c.w.plan.noAck}
	if c.amqp.Do(now, &amqp.BasicQos{PrefetchCount: uint16(c.w.plan.prefetch)}, consume) == nil {
		c.asking++
	}
}

// hasSubscribed says whether the broker knows it, or is about to. Who uses a tag twice loses the connection.
func (c *consumer) hasSubscribed() bool { return c.ready || c.asking > 0 }

// begin works on the next message, if it has one and nothing to do.
func (c *consumer) begin(h *sim.Host) {
	for len(c.inbox) > 0 && len(c.jobs) == 0 {
		d := c.inbox[0]
		c.inbox = slices.Delete(c.inbox, 0, 1)
		c.countOvertaking(&d)
		work := messages.WorkOf(c.w.plan.work, c.w.plan.slow, c.member)
		if work == 0 && c.w.spins {
			work = spinningWork
		}
		if work == 0 {
			c.answer(h, &d)
			continue
		}
		c.jobs = append(c.jobs, job{Work: messages.Work{Number: d.number, Since: h.Now(), Until: h.Now() + work}, Delivery: d})
		h.Note(noteBegins, int64(d.number))
		h.After(work, timerOwn)
	}
}

// finish ends the work that is due.
func (c *consumer) finish(h *sim.Host) {
	if len(c.jobs) > 0 && c.jobs[0].Until <= h.Now() {
		j := c.jobs[0]
		c.jobs = nil
		c.answer(h, &j.Delivery)
	}
	c.begin(h)
	if c.isOpen() && !c.hasSubscribed() {
		c.subscribe(int64(h.Now()))
	}
}

// answer acknowledges a message, or says that it cannot be worked on.
func (c *consumer) answer(h *sim.Host, j *delivery) {
	w, now := c.w, int64(h.Now())
	answers := !w.plan.noAck && c.isOpen() && j.by == c.amqp
	if bad := w.plan.bad; bad > 0 && j.number >= 0 && j.number%bad == bad-1 {
		w.countRefusal(j.number, j.queue)
		h.Note(noteCannot, int64(j.number))
		if answers && w.plan.requeue {
			c.countRequeue(h.Now())
		}
		if answers && w.plan.basicReject {
			c.amqp.Reject(now, j.tag, w.plan.requeue)
		} else if answers {
			c.amqp.Nack(now, j.tag, false, w.plan.requeue)
		}
		return
	}
	if j.number >= 0 {
		group, bit := w.Group(j.queue), uint64(1)<<w.queue(j.queue)
		again := w.became[j.number].read&bit != 0
		w.became[j.number].read |= bit
		if again && w.twice < 0 {
			w.twice = j.number
		}
		if j.queue == c.queue() {
			c.done.Add(&w.History, j.number, group)
		}
		w.Read(h.Now(), j.number, group, 0, again)
		w.found(j.number)
		c.step(h, messages.Finishes, j.number, j.queue)
	}
	h.Note(noteDone, int64(j.number))
	if answers {
		c.amqp.Ack(now, j.tag, false)
	}
}

const (
	maxRequeues  = 10_000 // in one instant, beyond one for each message
	spinningWork = 10 * sim.Millisecond
)

// countRequeue notices a bad message that would go round for ever in one instant, as it does
// without work and without a delay. All consumers then take spinningWork for each message.
func (c *consumer) countRequeue(now sim.Time) {
	if now != c.requeuedAt {
		c.requeued, c.requeuedAt = 0, now
	}
	c.requeued++
	c.w.spins = c.w.spins || c.requeued > maxRequeues+len(c.w.All)
}

func (c *consumer) Wake(h *sim.Host, t sim.Timer) {
	switch t {
	case driver.TimerMachine:
		c.tick(h)
	case timerDial:
		c.dial(h)
	case timerReopen:
		c.amqp.OpenChannel(int64(h.Now()))
	case timerOwn:
		c.finish(h)
	}
	c.flush(h)
}

func (*consumer) Accepts(args []string) error {
	if len(args) == 2 && args[0] == orderConsume {
		return nil
	}
	return errOrder("consumers", "消费者", orderConsume+" QUEUE")
}

// Order has it consume another queue. What it has of the old one it still works on.
func (c *consumer) Order(h *sim.Host, args []string) {
	old := c.queue()
	if c.wanted = named(args[1:])[0]; c.queue() != old {
		c.done = messages.Received{}
	}
	if c.isOpen() {
		now := int64(h.Now())
		if c.hasSubscribed() {
			c.amqp.Do(now, &amqp.BasicCancel{ConsumerTag: old})
		}
		c.ready = false
		c.subscribe(now)
		c.flush(h)
	}
}
