package city

import (
	"bytes"
	"fmt"
	"strconv"

	"grapevine/protocols/activemq"
	"grapevine/protocols/stomp"
	"grapevine/wasm/driver"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

const queueName = "/queue/orders"

// queue is the node of the broker: ActiveMQ, which keeps what it has on its disk.
type queue struct {
	driver.Process[activemq.Conn]
	w      *world
	broker *activemq.Broker // nil: its disk cannot be used
	begun  bool             // what it has found on its disk is told
}

func (q *queue) Start(h *sim.Host) {
	b, err := activemq.New(int64(h.Now()), activemq.Config{Name: "queue"}, driver.Disk{Disk: q.w.disks.Member(0), Host: h})
	if err != nil {
		h.Note(noteBroken, 0)
		return
	}
	q.broker = b
	q.Process = driver.Process[activemq.Conn]{Machine: b, Settle: q.settle, Window: b.Window,
		Accept:  func(h *sim.Host, from *sim.Stream) activemq.Conn { return b.Accept(int64(h.Now()), from.From()) },
		MarksOf: func(*sim.Stream) driver.Marks { return frameKinds }}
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
			q.w.step(turn, q.w.written(e.Body))
		}
		switch e.Kind {
		case activemq.Send:
			q.Send(h, e.Conn)
		case activemq.Hangup:
			q.Hangup(h, e.Conn)
		case activemq.Room:
			q.Resume(h, e.Conn)
		case activemq.Enqueued:
			h.Note(noteKeeps, about(q.w.written(e.Body), h.Self()))
		case activemq.Returned:
			h.Note(noteReturns, about(q.w.written(e.Body), h.Self()))
		}
	}
	q.Arm(h)
}

// written is the place in the book of an order that a message is about; -1: it is from
// outside.
func (w *world) written(body []byte) int {
	_, rest, _ := bytes.Cut(body, []byte(`"order":`))
	digits, _, _ := bytes.Cut(rest, []byte{','})
	number, err := strconv.ParseInt(string(digits), 10, 64)
	if err != nil {
		return -1
	}
	order := w.book.Find(number)
	if order >= 0 && !bytes.Contains(rest, fmt.Appendf(nil, `"customer":%q`, w.net.Name(sim.NodeID(w.book.All[order].Client)))) {
		return -1 // somebody else counts, too
	}
	return order
}

// mailer is the part of a trade that has to do with the queue: it finds it by its agent.
type mailer struct {
	stompclient.Client
	node      *node
	w         *world
	connected bool // as the trail has it
}

const heartBeatMillis = 1000

func (m *mailer) connect(h *sim.Host) {
	found := m.node.find(serviceQueue)
	if len(found) == 0 {
		h.After(askAgainAfter, stompclient.TimerDial)
		return
	}
	m.Net, m.Link, m.Marks = m.w.net, m.w.plan.link, frameKinds
	m.Dial(h, found[0], stomp.ClientConfig{Host: "queue", HeartBeat: stomp.HeartBeat{SendMillis: heartBeatMillis, WantMillis: heartBeatMillis}})
}

// follow writes into the trail when a connection opens or ends.
func (m *mailer) follow(h *sim.Host, e *stomp.Event) {
	if e.Kind == stomp.Connected || e.Kind == stomp.Over {
		m.w.push.Connected(h.Self(), m.w.queue(), &m.connected, e.Kind == stomp.Connected)
	}
}

// holds are the orders that are in the queue, the oldest first; -1: from outside.
func (q *queue) holds() (numbers []int) {
	if q.broker != nil {
		for _, held := range q.broker.Queue(queueName) {
			numbers = append(numbers, q.w.written(held.Body))
		}
	}
	return numbers
}
