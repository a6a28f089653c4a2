package activemq

import (
	"slices"
	"strconv"

	"grapevine/protocols/stomp"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// consumer is a program that takes messages of the queue, or of the topic, and
// works on some at a time.
type consumer struct {
	client
	member int
	topic  bool
	born   sim.Time
	ready  bool     // it has subscribed
	since  sim.Time // when it last did
	inbox  []delivery
	jobs   []job
	done   messages.Received
	turns  int
}

// delivery is a message that has come. turn counts a consumer's deliveries; number is -1 for one from outside.
type delivery struct {
	by     *stomp.Client // the connection
	frame  stomp.Frame
	number int
	turn   int

	answered bool
}

// job is a message that is being worked on.
type job = messages.Job[delivery]

func (c *consumer) Start(h *sim.Host) {
	c.Hears, c.born = c.heard, h.Now()
	if late := c.w.plan.late * sim.Time(c.member); late > h.Now() {
		h.After(late-h.Now(), stompclient.TimerDial)
		return
	}
	c.dial(h, c.id())
}

// id names a durable subscriber to the broker.
func (c *consumer) id() string {
	if c.topic && c.w.plan.durable {
		return subscriberName(c.member)
	}
	return ""
}

// durableName is what a durable subscriber calls its subscription.
const durableName = "orders"

func (c *consumer) heard(h *sim.Host, e *stomp.Event) {
	switch c.follow(h, e); e.Kind {
	case stomp.Connected:
		destination := queueName
		headers := []stomp.Header{{Name: "activemq.prefetchSize", Value: strconv.Itoa(c.w.plan.prefetch)}, {Name: "receipt", Value: "subscribed"}}
		if c.topic {
			destination = topicName
			if c.w.plan.durable {
				headers = append(headers, stomp.Header{Name: "activemq.subscriptionName", Value: durableName})
			}
		}
		c.Machine.Subscribe(int64(h.Now()), "0", destination, c.w.plan.ack, headers...)
	case stomp.Receipt:
		c.ready, c.since = true, h.Now()
	case stomp.Message:
		number, _ := c.w.Number(e.Frame.Body)
		c.w.push.Add(messages.Gets, h.Self(), c.w.broker(), number, c.queue())
		c.turns++
		c.inbox = append(c.inbox, delivery{by: c.Machine, frame: e.Frame, number: number, turn: c.turns})
		c.begin(h)
	case stomp.Over:
		c.inbox, c.ready = nil, false // the broker gives them to others
	}
}

// has says whether a message has come to it, in this life.
func (c *consumer) has(number int) bool {
	return c.done.Has(number) || slices.ContainsFunc(c.inbox, func(d delivery) bool { return d.number == number }) ||
		slices.ContainsFunc(c.jobs, func(j job) bool { return j.Number == number })
}

// begin works on what has come, as far as there is somebody to do it.
func (c *consumer) begin(h *sim.Host) {
	for len(c.inbox) > 0 && len(c.jobs) < c.w.plan.workers {
		d := c.inbox[0]
		c.inbox = slices.Delete(c.inbox, 0, 1)
		work := messages.WorkOf(c.w.plan.work, c.w.plan.slow, c.member)
		if c.w.plan.workers > 1 { // some are quicker than others
			work = work/2 + sim.Time(h.Ctx().Intn(int(work)+1))
		}
		work = max(work, sim.Microsecond)
		c.jobs = append(c.jobs, job{Work: messages.Work{Number: d.number, Since: h.Now(), Until: h.Now() + work}, Delivery: d})
		c.w.doings.Next(c.w.net, lab.Working)
		h.Note(noteBegins, int64(d.number))
		if c.owes(&d) {
			h.After(work/2, timerOwn)
		}
		h.After(work, timerOwn)
	}
}

// finish ends the work that is due.
func (c *consumer) finish(h *sim.Host) {
	for i := 0; i < len(c.jobs); {
		if d := &c.jobs[i].Delivery; c.owes(d) && c.jobs[i].Since+(c.jobs[i].Until-c.jobs[i].Since)/2 <= h.Now() {
			c.reply(h, d)
		}
		j := c.jobs[i]
		if j.Until > h.Now() {
			i++
			continue
		}
		c.jobs = slices.Delete(c.jobs, i, i+1)
		c.answer(h, &j.Delivery)
	}
	c.begin(h)
}

// noteEnd writes down how a job has ended, and whether the consumer's work ends with it.
func (c *consumer) noteEnd(h *sim.Host, code uint16, j *delivery) {
	if len(c.jobs) == 0 {
		c.w.doings.Next(c.w.net, lab.Resting)
	}
	h.Note(code, int64(j.number))
}

// answer acknowledges a message, or says that it cannot be worked on.
func (c *consumer) answer(h *sim.Host, j *delivery) {
	w, now := c.w, int64(h.Now())
	answers := w.plan.ack != stomp.AckAuto && c.IsOpen()
	if refuse := w.plan.refuse; refuse > 0 && j.number >= 0 && j.number%refuse == refuse-1 {
		w.became[j.number].bad = true
		c.noteEnd(h, noteCannot, j)
		c.takeBack(h, j)
		if answers {
			c.Machine.Nack(now, &j.frame)
		}
		return
	}
	if j.number >= 0 {
		group := c.group()
		c.done.Add(&w.History, j.number, group)
		again := w.All[j.number].ReadBy[group] > 0
		if again && !c.topic && w.twice < 0 {
			w.twice = j.number
		}
		w.Read(h.Now(), j.number, group, 0, again)
		w.push.Add(messages.Finishes, h.Self(), w.broker(), j.number, c.queue())
	}
	c.noteEnd(h, noteDone, j)
	if c.IsOpen() {
		c.acknowledge(h, j)
	}
	if !answers {
		return
	}
	if w.plan.ack == stomp.AckClient {
		swept := 0
		for i := range c.jobs {
			if c.jobs[i].Delivery.turn < j.turn {
				swept++
			}
		}
		if swept > 0 {
			h.Note(noteSweeps, int64(swept)<<32|int64(uint32(j.number)))
		}
	}
}

func (c *consumer) Wake(h *sim.Host, t sim.Timer) {
	switch t {
	case driver.TimerMachine:
		c.Tick(h)
	case stompclient.TimerDial:
		c.dial(h, c.id())
	case timerOwn:
		c.finish(h)
	}
	c.Flush(h)
}

// orderLeave is what a visitor may order of a consumer: to say good-bye. It comes
// back by itself.
const orderLeave = "leave"

func (*consumer) Accepts(args []string) error {
	if len(args) == 1 && args[0] == orderLeave {
		return nil
	}
	return lab.Say("consumers take the order %q", "消费者只接受命令 %q", orderLeave)
}

func (c *consumer) Order(h *sim.Host, _ []string) {
	if c.IsOpen() {
		c.w.push.Add(messages.Leaves, h.Self(), c.w.broker(), 0, 0)
		c.Machine.Disconnect(int64(h.Now()))
		c.Flush(h)
	}
}
