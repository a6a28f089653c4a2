package city

import (
	"bytes"
	"fmt"
	"strconv"

	"grapevine/protocols/activemq"
	"grapevine/wasm/driver"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

const (
	brokerName = "queue"
	queueName  = "/queue/orders"
)

// queue is the node of the broker: ActiveMQ, which keeps what it has on its disk.
type queue struct {
	driver.Process[activemq.Conn]
	w      *world
	broker *activemq.Broker // nil: its disk cannot be used
	begun  bool             // Start has returned: events no longer come from reading the disk
}

func (q *queue) Start(h *sim.Host) {
	b, err := activemq.New(int64(h.Now()), q.config(), driver.Disk{Disk: q.w.disks.Member(0), Host: h})
	if err != nil {
		h.Note(noteBroken, 0)
		return
	}
	q.broker = b
	q.Process = driver.Process[activemq.Conn]{Machine: b, Settle: q.settle, Window: b.Window,
		Accept:  func(h *sim.Host, from *sim.Stream) activemq.Conn { return b.Accept(int64(h.Now()), from.From()) },
		MarksOf: func(*sim.Stream) driver.Marks { return frameKinds }}
	if q.w.date != nil {
		q.Ending = b.Drain
	}
	h.Listen(stompclient.Port)
	q.settle(h)
	q.begun = true
}

func (q *queue) Wake(h *sim.Host, t sim.Timer) {
	if t == driver.TimerMachine && q.broker != nil {
		q.Tick(h)
		q.settle(h)
	}
}

func (q *queue) settle(h *sim.Host) {
	for e, ok := q.broker.Poll(); ok; e, ok = q.broker.Poll() {
		if turn, ok := turns[e.Kind]; ok && q.begun && q.w.push.On() {
			q.w.step(turn, q.w.placeOf(e.Body))
		}
		switch e.Kind {
		case activemq.Send:
			q.Send(h, e.Conn)
		case activemq.Hangup:
			q.Hangup(h, e.Conn)
		case activemq.Room:
			q.Resume(h, e.Conn)
		case activemq.Enqueued:
			h.Note(noteKeeps, about(q.w.placeOf(e.Body), h.Self()))
		case activemq.Returned:
			h.Note(noteReturns, about(q.w.placeOf(e.Body), h.Self()))
		default:
			q.advise(&e)
		}
	}
	q.Arm(h)
}

// placeOf is the place in the book of an order that a message is about; -1: it is from
// outside.
func (w *world) placeOf(body []byte) int {
	_, rest, _ := bytes.Cut(body, []byte(`"order":`))
	digits, _, _ := bytes.Cut(rest, []byte{','})
	number, err := strconv.ParseInt(string(digits), 10, 64)
	if err != nil {
		return -1
	}
	order := w.book.Find(number)
	if order >= 0 && !bytes.Contains(rest, fmt.Appendf(nil, `"customer":%q`, w.net.Name(sim.NodeID(w.book.All[order].Client)))) {
		return -1 // a program outside has used the same number
	}
	return order
}

// holds are the orders that are in the queue, the oldest first; -1: from outside.
func (q *queue) holds() (places []int) {
	if q.broker != nil {
		for _, held := range q.broker.Queue(queueName) {
			places = append(places, q.w.placeOf(held.Body))
		}
	}
	return places
}
