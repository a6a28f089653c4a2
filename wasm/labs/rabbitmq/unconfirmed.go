package rabbitmq

import (
	"slices"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Without confirms no producer waits for a message. One that has left its producer's stream and
// has reached no queue is looked for here, before it counts as lost.

// inlet is a client's connection at a broker.
type inlet struct {
	conn   rabbitmq.Conn
	from   sim.NodeID
	since  sim.Time
	window int // with nothing unread; it is larger once the connection is over
}

// watchUnconfirmed has a broker note where messages come in, and where it forwards them.
func (s *server) watchUnconfirmed() {
	w, b, accept := s.w, s.broker, s.Accept
	if w.plan.confirms && w.plan.together <= 1 || w.plan.brokers == 1 && w.outside {
		return
	}
	s.inlets = nil
	s.Accept = func(h *sim.Host, from *sim.Stream) rabbitmq.Conn {
		conn := accept(h, from)
		if from.LocalPort() == amqpPort && b.Serves() {
			s.inlets = slices.DeleteFunc(s.inlets, func(in inlet) bool { return b.Window(in.conn) > in.window })
			s.inlets = append(s.inlets, inlet{conn, from.Peer(), h.Now(), b.Window(conn)})
		}
		return conn
	}
	s.MarksOf = func(via *sim.Stream) driver.Marks {
		return &frameMarks{broker: true, forwards: func(body []byte) {
			if number, ok := w.Number(body); ok {
				w.became[number].via = via
			}
		}}
	}
}

// firstPending is the first message that a broker has yet to read, behind a declare, or to get across
// to another broker; len(w.All) if there is none. Later ones may wait behind it.
func (w *world) firstPending() int {
	first := len(w.All)
	find := func(is func(number int) bool) {
		for number := 0; number < first; number++ {
			if is(number) && w.fateSoFar(number) == onItsWay {
				first = number
			}
		}
	}
	w.eachBroker(func(member int, b *rabbitmq.Broker) {
		for _, in := range w.servers.Member(member).inlets {
			if w.plan.brokers > 1 && b.Window(in.conn) < in.window && (w.runsWithMost(member, b) || lab.Reaches(w.net, in.from, w.broker(member))) {
				find(func(number int) bool { return w.producerOf(number) == in.from && w.All[number].Sent >= in.since })
			}
		}
		w.servers.Host(member).Streams(func(s *sim.Stream) bool {
			if s.Unacknowledged() > frameOverhead && lab.Reaches(w.net, w.broker(member), s.Peer()) {
				find(func(number int) bool { return w.became[number].via == s })
			}
			return true
		})
	})
	return first
}

// runsWithMost says whether a broker is at work on the majority's side of a cluster.
func (w *world) runsWithMost(member int, b *rabbitmq.Broker) bool {
	return w.plan.brokers > 1 && 2*len(b.Runs()) > w.plan.brokers && !w.net.Paused(w.broker(member))
}

// forwards says whether messages without confirms may yet reach their queue: they are pending, in
// an outbox on the majority's side, or in packets, which outlast their sender and its stream.
func (w *world) forwards() (some bool) {
	if w.plan.confirms || w.plan.lane != "" {
		return false
	}
	w.eachBroker(func(member int, b *rabbitmq.Broker) {
		some = some || w.runsWithMost(member, b) && len(w.outboxOf(b)) > 0
	})
	w.net.Flights(func(f sim.Flight) bool {
		some = some || f.Kind == kindForward && lab.Arrives(w.net, f)
		return !some
	})
	for i := range w.plan.producers {
		some = some || w.expectsFrom(i)
	}
	for number := range w.All {
		if w.fateSoFar(number) == onItsWay {
			return some || w.firstPending() < len(w.All)
		}
	}
	return false
}

// expectsFrom says whether packets in flight will bring some broker a message of a producer, or
// a lone broker has yet to read what they brought: it waits for its disk after a declare.
func (w *world) expectsFrom(producer int) (some bool) {
	from, lone := w.first+sim.NodeID(producer), w.broker(0)
	if s := w.servers.Member(0); w.plan.brokers == 1 && w.net.Up(lone) && !w.net.Paused(lone) && w.disks.Member(0).BusyUntil() >= w.net.Now() {
		some = s.serves() && slices.ContainsFunc(s.inlets, func(in inlet) bool { return in.from == from && s.broker.Window(in.conn) < in.window })
	}
	for member := range w.plan.brokers {
		some = some || w.expects(from, w.broker(member))
	}
	return some
}
