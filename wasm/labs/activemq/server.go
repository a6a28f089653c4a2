package activemq

import (
	"strconv"
	"strings"

	"grapevine/protocols/activemq"
	"grapevine/wasm/driver"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/labs/stompclient"
	"grapevine/wasm/sim"
)

// server is the node with the broker.
type server struct {
	driver.Process[activemq.Conn]
	w       *world
	broker  *activemq.Broker // nil: its disk cannot be used
	next    *activemq.Broker // see heir
	buried  []int            // see buriedOnDisk
	readers []reader
	born    sim.Time
	begun   bool // Start has returned: events no longer come from reading the disk
}

func (s *server) Start(h *sim.Host) {
	w := s.w
	w.tooLong, w.longest = w.fullSince(), w.fullFor()
	w.stuck, s.born = 0, h.Now()
	for i := range w.became {
		w.became[i].answers = 0 // those that its disk has kept are counted anew
	}
	var disk activemq.Disk
	if w.plan.store {
		disk = driver.Disk{Disk: w.disks.Member(0), Host: h}
	}
	b, err := activemq.New(int64(h.Now()), w.config(), disk)
	if err != nil {
		h.Note(noteBroken, 0)
		s.advise(h, " cannot start ("+err.Error()+"): start the bridge again")
		return
	}
	s.broker = b
	accept := func(h *sim.Host, from *sim.Stream) activemq.Conn { return b.Accept(int64(h.Now()), from.From()) }
	s.Process = driver.Process[activemq.Conn]{Machine: b, Settle: s.settle, Accept: accept, Window: b.Window, MarksOf: marksOf}
	if w.outside {
		s.Ending = b.Drain
		b.KeepParked()
	}
	h.Listen(stompclient.Port)
	s.settle(h)
	s.begun = true
}

func (w *world) config() activemq.Config {
	memory := w.plan.memory
	if w.outside && (memory == usualMemory || memory == laneMemory) {
		memory = messages.OutsideMemory
	}
	config := activemq.Config{Name: "mq", MemoryBytes: memory, Wall: w.date.Wall}
	if w.outside {
		config.HandoverMicros = int64(outsideHandover)
		// As in ActiveMQ, IDs bear the time of the start: the disk may not tell of a former life.
		config.Name += "-" + strconv.FormatInt(w.date.Wall(int64(w.net.Now())), 10)
	}
	return config
}

const (
	// usualMemory is the default of queue/activemq. laneMemory is the limit in queue/patterns and
	// queue/compare, which have no parameter for it.
	usualMemory = 1 << 20
	laneMemory  = 64 << 20
	// outsideHandover makes up for the bridge, which may read a new connection before the end of an older one.
	outsideHandover = 100 * sim.Millisecond
)

func (s *server) Wake(h *sim.Host, t sim.Timer) {
	if t == driver.TimerMachine {
		s.Tick(h)
	}
	s.settle(h)
}

func (s *server) settle(h *sim.Host) {
	s.w.tooLong, s.w.longest = s.w.fullSince(), s.w.fullFor()
	for e, ok := s.broker.Poll(); ok; e, ok = s.broker.Poll() {
		switch e.Kind {
		case activemq.Send:
			s.Send(h, e.Conn)
		case activemq.Hangup:
			if stream := s.Stream(e.Conn); stream != nil {
				s.w.push.Add(messages.HangsUp, h.Self(), stream.Peer(), int(stream.PeerPort()), 0)
			}
			s.Hangup(h, e.Conn)
		case activemq.Room:
			s.Resume(h, e.Conn)
		case activemq.Unheeded:
			s.advise(h, " passes over "+e.Err.Error())
		default:
			s.happened(h, &e)
		}
	}
	waiting := s.broker.Waiting()
	if waiting > 0 && s.w.stuck == 0 {
		s.w.since = h.Now()
	}
	s.w.stuck = waiting
	s.Arm(h)
}

// happened notes what became of a message.
func (s *server) happened(h *sim.Host, e *activemq.Event) {
	if e.Kind == activemq.Waits {
		messages.TellFull(s.w.tell, s.w.net.Name(h.Self()))
	}
	if e.Kind == activemq.Subscribed && strings.HasPrefix(e.Destination, advisories) {
		s.advise(h, " sends no advisory messages, as ActiveMQ with advisorySupport=false: nothing comes of a subscription to "+advisories+">")
	}
	number, ok := s.w.Number(e.Body)
	if e.Kind == activemq.Refused {
		if ok && s.w.became[number].mistake {
			s.w.became[number].refused = true
		}
		return
	}
	if s.begun && s.w.push.On() {
		s.step(h, e, number)
	}
	if s.follow(e, number); !ok {
		return
	}
	w, m := s.w, &s.w.became[number]
	w.Changed = h.Now()
	switch e.Kind {
	case activemq.Enqueued:
		m.taken = true
		if e.Destination == deadLetters {
			m.buried = h.Now()
		}
		if e.Destination == answersName {
			m.answers++
			m.answerBy = nil
		}
	case activemq.Returned:
		h.Note(noteReturned, int64(number))
	case activemq.DeadLettered:
		h.Note(noteBuried, int64(number))
	case activemq.Discarded:
		m.discarded = !w.plan.persistent // or else this is one more copy of a dead letter
		h.Note(noteDiscarded, int64(number))
	case activemq.Waits:
		h.Note(noteWaits, int64(number))
	case activemq.GoesOn:
		w.since = h.Now()
		h.Note(noteGoesOn, int64(number))
	}
}

// Where messages go.
const (
	queueName   = "/queue/orders"
	topicName   = "/topic/orders"
	deadLetters = "/queue/ActiveMQ.DLQ"
	advisories  = "/topic/ActiveMQ.Advisory." // the prefix of the real broker's advisory topics
)
