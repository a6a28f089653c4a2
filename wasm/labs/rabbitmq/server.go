package rabbitmq

import (
	"strings"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/driver"
	"grapevine/wasm/sim"
)

// server is a node with a broker.
type server struct {
	driver.Process[rabbitmq.Conn]
	w      *world
	member int
	broker *rabbitmq.Broker // nil: its disk cannot be used, or it is about to begin anew
	next   *rabbitmq.Broker // see heir
	stops  bool             // it was told to shut down
	ended  bool             // it has shut down
	starts bool             // it was told to start again
	orders [][]string       // those that wait until it serves, or for an earlier import
	inlets []inlet
}

// timerAgain has a broker begin anew that has asked for it.
const timerAgain = driver.TimersOwn

// againAfter is how long that takes.
const againAfter = 300 * sim.Millisecond

func (s *server) Start(h *sim.Host) {
	b, err := rabbitmq.New(int64(h.Now()), s.w.config(s.member), driver.Disk{Disk: s.w.disks.Member(s.member), Host: h})
	if err != nil {
		h.Note(noteBroken, 0)
		s.tellDisk(err)
		return
	}
	b.WaitForDisk(s.w.plan.diskFirst || s.w.outside)
	b.HandOverSafely(s.w.plan.safeHandover || s.w.outside)
	b.SetStreamDelay(int64(s.w.plan.link.Delay + s.w.plan.link.Jitter))
	s.broker = b
	accept := func(h *sim.Host, from *sim.Stream) rabbitmq.Conn {
		if from.LocalPort() == nodePort {
			return b.AcceptNode(int64(h.Now()))
		}
		return b.Accept(int64(h.Now()))
	}
	s.Process = driver.Process[rabbitmq.Conn]{Machine: b, Settle: s.settle, Accept: accept, Window: b.Window, MarksOf: marksOf}
	s.watchUnconfirmed()
	h.Listen(amqpPort)
	h.Listen(nodePort)
	if s.stops { // it was told so while it began anew
		b.Shutdown(int64(h.Now()))
	}
	s.settle(h)
}

func (w *world) config(member int) rabbitmq.Config {
	c := w.plan.cluster
	c.Node, c.Trace = member, w.plan.brokers == 1
	c.Wall, c.Guests = w.date.Wall, w.outside
	if c.Guests && c.TickMicros > 0 {
		c.TickMicros = max(c.TickMicros, tickDelays*c.DelayMicros)
	}
	return c
}

func (s *server) Wake(h *sim.Host, t sim.Timer) {
	switch t {
	case driver.TimerMachine:
		s.Tick(h)
	case timerAgain:
		s.Start(h)
		return
	}
	s.settle(h)
}

func (s *server) settle(h *sim.Host) {
	if s.broker == nil {
		return
	}
	promoted := false
	for e, ok := s.broker.Poll(); ok; e, ok = s.broker.Poll() {
		promoted = promoted || e.Kind == rabbitmq.Promoted && e.Node == s.member
		switch e.Kind {
		case rabbitmq.Dial:
			s.Dial(h, e.Conn, s.w.broker(e.Node), nodePort)
		case rabbitmq.Send:
			s.Send(h, e.Conn)
		case rabbitmq.Hangup:
			s.Hangup(h, e.Conn)
		case rabbitmq.Room:
			s.Resume(h, e.Conn)
		case rabbitmq.Restart:
			s.again(h)
			return
		case rabbitmq.Stopped:
			s.happened(h, &e)
			if s.ended = true; s.starts {
				s.startAgain(h)
				return
			}
		case rabbitmq.Partitioned:
			s.w.tellApart()
			s.happened(h, &e)
		default:
			s.happened(h, &e)
		}
	}
	if promoted && s.w.plan.brokers > 1 { // only now is it known what it has thrown away for the outboxes' messages
		s.w.findLosses(h, noteLostMirror)
	}
	s.tellDisk(s.broker.Err())
	s.Arm(h)
	if len(s.orders) > 0 && s.serves() && !s.broker.Importing() {
		next := s.orders[0]
		s.orders = s.orders[1:]
		s.obey(h, next)
	}
}

func (s *server) serves() bool { return s.broker != nil && s.broker.Serves() }

// again ends the broker, which begins anew after a while. Its disk keeps all.
func (s *server) again(h *sim.Host) {
	h.Note(noteAgain, 0)
	s.w.findLosses(h, noteSurrendered)
	s.replace(h)
}

// startAgain replaces a broker that has stopped in order.
func (s *server) startAgain(h *sim.Host) {
	h.Note(noteStarts, 0)
	s.stops, s.ended, s.starts = false, false, false
	s.replace(h)
}

// replace forgets the broker and its connections, and has another one begin after a while.
func (s *server) replace(h *sim.Host) {
	s.broker = nil
	h.Unlisten(amqpPort)
	h.Unlisten(nodePort)
	h.Streams(func(stream *sim.Stream) bool {
		stream.User = nil
		stream.Abort()
		return true
	})
	h.After(againAfter, timerAgain)
}

// orderStop has a broker end in order, orderStart has it begin again after that, and orderSync has it
// bring its mirrors up to date.
const (
	orderStop  = "stop"
	orderStart = "start"
	orderSync  = "sync"
)

func (*server) Accepts(args []string) error {
	if len(args) == 1 && (args[0] == orderStop || args[0] == orderStart || args[0] == orderSync) {
		return nil
	}
	if len(args) > 1 && args[0] == orderImport {
		if _, err := rabbitmq.ReadDefinitions([]byte(strings.Join(args[1:], " "))); err != nil {
			return explained(err)
		}
		return nil
	}
	return errOrder("brokers", "代理", orderStop, orderStart, orderSync, orderImport+" DEFINITIONS")
}

func (s *server) Order(h *sim.Host, args []string) {
	if (args[0] == orderSync || args[0] == orderImport) && (!s.serves() || len(s.orders) > 0) {
		if !s.stops || s.starts {
			s.orders = append(s.orders, args)
		}
		return
	}
	if s.broker == nil && s.w.plan.brokers > 1 && !s.w.plan.safeHandover { // see oldHandover
		return
	}
	s.obey(h, args)
}

func (s *server) obey(h *sim.Host, args []string) {
	switch args[0] {
	case orderStop:
		s.stops, s.starts = true, false
		h.Note(noteStops, 0)
		if s.broker != nil {
			s.broker.Shutdown(int64(h.Now()))
		}
	case orderStart:
		if s.starts = s.stops; s.ended {
			s.startAgain(h)
		}
	case orderSync:
		for _, q := range s.broker.Queues("/") {
			s.broker.Synchronise(int64(h.Now()), "/", q.Name)
		}
	case orderImport:
		s.importAll(h, args)
	}
	s.settle(h)
}
