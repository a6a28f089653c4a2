package activemq

import (
	"strconv"

	"grapevine/protocols/stomp"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// producer is a program that sends messages.
type producer struct {
	client
	member  int
	errors  int // ERROR frames without a receipt-id
	due     sim.Time
	starts  sim.Time   // when its first message is due
	owed    []int      // messages that are to be sent again
	ordered []sim.Time // when a visitor has ordered those that wait for a connection
}

func (p *producer) Start(h *sim.Host) {
	p.Hears = p.heard
	w := p.w
	w.Forget(h.Now(), p.member)
	if h.Now() == 0 { // so that the others are there
		link := &w.plan.link
		p.due = max(w.plan.starts, 6*(link.Delay+link.Jitter)+40*sim.Millisecond)
		p.starts = p.due
		h.After(p.due, timerOwn)
	}
	p.dial(h, "")
}

func (p *producer) heard(h *sim.Host, e *stomp.Event) {
	number, _ := strconv.Atoi(e.ID)
	switch p.follow(h, e); e.Kind {
	case stomp.Connected:
		for _, number := range p.owed {
			p.transmit(h, number)
		}
		p.owed = nil
		if h.Now() >= p.starts {
			p.sendOrdered(h)
		}
		p.next(h)
	case stomp.Receipt:
		p.w.Settle(h.Now(), number, messages.Acked, 0, -1)
		h.Note(noteReceipt, int64(number))
	case stomp.Refused:
		if e.ID == "" { // which message it speaks of nobody can tell
			p.errors++
			h.Note(noteBlank, 0)
			return
		}
		p.w.became[number].blamed = true
		p.w.Settle(h.Now(), number, messages.Failed, 0, -1)
		h.Note(noteRefused, int64(number))
	case stomp.Over:
		if p.w.plan.insists {
			p.owed = p.w.Unsettled(p.member)
		} else {
			for _, number := range p.w.Unsettled(p.member) {
				p.w.Settle(h.Now(), number, messages.Failed, -1, -1)
			}
		}
	}
}

// next sends a message, if it is time for one.
func (p *producer) next(h *sim.Host) {
	w := p.w
	if !p.IsOpen() || w.Made[p.member] >= w.plan.messages || h.Now() < p.due {
		return
	}
	mistake := w.plan.mistakes > 0 && w.Made[p.member]%w.plan.mistakes == w.plan.mistakes-1
	p.transmit(h, w.begin(h.Now(), p.member, mistake))
	pause := max(w.plan.every, sim.Microsecond)
	p.due = h.Now() + pause
	h.After(pause, timerOwn)
}

// transmit gives a message to the connection.
func (p *producer) transmit(h *sim.Host, number int) {
	w := p.w
	f := stomp.Frame{Command: "SEND", Body: w.Value(nil, number)}
	switch {
	case w.became[number].mistake:
	case w.plan.both():
		f.Add("destination", queueName+","+topicName)
	case w.plan.subscribers > 0:
		f.Add("destination", topicName)
	default:
		f.Add("destination", queueName)
	}
	if w.plan.persistent {
		f.Add("persistent", "true")
	}
	w.became[number].port = p.Conn.Stream.LocalPort()
	h.Note(noteSent, int64(number))
	if w.plan.receipts {
		f.Add("receipt", strconv.Itoa(number))
	} else {
		w.Assume(h.Now(), number)
	}
	if p.Machine.Do(int64(h.Now()), &f) != nil {
		w.Settle(h.Now(), number, messages.Failed, 0, -1)
	}
}

func (p *producer) Wake(h *sim.Host, t sim.Timer) {
	switch t {
	case driver.TimerMachine:
		p.Tick(h)
	case stompclient.TimerDial:
		p.dial(h, "")
	case timerOwn:
		p.sendOrdered(h)
		p.next(h)
	}
	p.Flush(h)
}

// orderMore is what a visitor may order of a producer.
const orderMore = "message"

func (*producer) Accepts(args []string) error {
	if len(args) == 1 && args[0] == orderMore {
		return nil
	}
	return lab.Say("producers take the order %q", "生产者只接受命令 %q", orderMore)
}

// maxMessages bounds what a visitor can order.
const maxMessages = 2_000_000

// Order sends one more message, as soon as there is a connection.
func (p *producer) Order(h *sim.Host, _ []string) {
	if p.ordered = append(p.ordered, h.Now()); p.IsOpen() {
		p.sendOrdered(h)
		p.Flush(h)
	}
}

func (p *producer) sendOrdered(h *sim.Host) {
	for ; len(p.ordered) > 0 && p.IsOpen(); p.ordered = p.ordered[1:] {
		if len(p.w.All) < maxMessages {
			p.w.Unplanned(p.member)
			if p.w.push.On() {
				p.w.byHand = append(p.w.byHand, orderedMessage{len(p.w.All), p.ordered[0]})
			}
			p.transmit(h, p.w.begin(h.Now(), p.member, false))
		}
	}
}

// orderedMessage is a message with the instant at which a visitor has asked for it.
type orderedMessage struct {
	number int
	at     sim.Time
}

// orderFor is the order that asked a producer for a message; nil if none did.
func (w *world) orderFor(past *lab.Past, producer sim.NodeID, number int) lab.Causes {
	for _, m := range w.byHand {
		if m.number == number {
			return past.Told(past.Last(nil, lab.During(m.at, m.at, past.OrderTo(producer))))
		}
	}
	return nil
}
