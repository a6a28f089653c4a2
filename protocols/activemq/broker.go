package activemq

import (
	"maps"
	"slices"
	"strconv"

	"grapevine/protocols/machine"
)

// Broker is one ActiveMQ.
type Broker struct {
	config Config
	now    int64 // of the latest call
	events []Event

	conns    map[Conn]*conn
	clients  map[string]*conn // by client-id
	lastConn Conn
	wake     int64   // no connection's pulse is due before
	owing    []*conn // those with answers that wait for the disk
	awaiting []*conn // those whose CONNECT waits for its client-id

	queues     map[destination]*queue
	inOrder    []*queue             // as they were made
	temporary  map[destination]bool // those whose connections are there
	subs       []*subscription      // all but browsers
	durables   []*durable
	used       int64 // bytes of messages
	blocked    []*conn
	parked     []*sending
	keepParked bool  // see KeepParked
	sweep      int64 // when queues and backlogs are searched for what is too old
	journal    journal
	ready      int64 // when the disk has given all that was on it
	dirtyConns []*conn
	dirtyQueue []*queue
	dirtySubs  []*subscription
}

// New makes a broker of what is on its disk. With a nil disk it keeps nothing
// over a restart (persistent="false" in ActiveMQ's configuration), and its limit
// is memory. The error is the disk's.
func New(now int64, config Config, disk Disk) (*Broker, error) {
	config.fill()
	b := &Broker{
		config: config, now: now, conns: map[Conn]*conn{}, clients: map[string]*conn{}, wake: machine.Never, sweep: machine.Never,
		queues: map[destination]*queue{}, temporary: map[destination]bool{}, journal: journal{disk: disk, life: 1, slack: slackBytes},
	}
	if disk != nil {
		if err := b.recover(now); err != nil {
			return nil, err
		}
	}
	return b, nil
}

// Poll returns the next event, until there is none.
func (b *Broker) Poll() (Event, bool) {
	if len(b.events) == 0 {
		b.events = nil
		return Event{}, false
	}
	e := b.events[0]
	b.events = b.events[1:]
	return e, true
}

func (b *Broker) tell(e Event) { b.events = append(b.events, e) }

// Deadline is when Tick is to be called; machine.Never: there is nothing to wait for.
func (b *Broker) Deadline() int64 {
	next := min(b.wake, b.sweep, b.journal.deadline())
	if b.ready > b.now {
		next = min(next, b.ready)
	}
	for _, c := range b.owing {
		next = min(next, c.owes())
	}
	return next
}

// sweepMicros is how often queues and subscribers' backlogs are searched for messages that are too old;
// those whose turn comes are found without it.
const sweepMicros = 30_000_000

// Tick does what is due.
func (b *Broker) Tick(now int64) {
	if b.ready > b.now && now >= b.ready {
		for _, id := range slices.Sorted(maps.Keys(b.conns)) {
			b.markReady(b.conns[id])
		}
	}
	b.now = now
	b.owing = slices.DeleteFunc(b.owing, func(c *conn) bool {
		if c.owes() <= now {
			b.markReady(c)
		}
		return len(c.owed) == 0
	})
	if now >= b.wake {
		b.checkConns(now)
	}
	if now >= b.sweep {
		b.sweep = machine.Never
		for _, q := range b.inOrder {
			b.sweepQueue(now, q)
		}
		b.sweepTopics(now)
	}
	b.journal.tick(now)
	b.settle(now)
}

// settle does all that follows from what has changed. A frame is read after
// everything that the one before it caused, as clients can tell.
func (b *Broker) settle(now int64) {
	b.now = now
	for {
		switch {
		case len(b.dirtyQueue) > 0:
			q := shift(&b.dirtyQueue)
			q.dirty = false
			b.dispatchQueue(now, q)
		case len(b.dirtySubs) > 0:
			s := shift(&b.dirtySubs)
			s.dirty = false
			b.dispatchTopic(now, s)
		case (len(b.blocked) > 0 || len(b.parked) > 0) && !b.full():
			b.resume(now)
		case len(b.dirtyConns) > 0:
			c := shift(&b.dirtyConns)
			c.dirty = false
			b.serve(now, c)
		default:
			b.keep(now, false)
			return
		}
	}
}

// shift takes the first of a list. The memory of those that were taken is let go
// when the list grows again.
func shift[T any](list *[]T) T {
	var none T
	first := (*list)[0]
	(*list)[0] = none
	if *list = (*list)[1:]; len(*list) == 0 {
		*list = nil
	}
	return first
}

// unique makes a name that no other message or connection has had, in this life
// of the broker or another that its disk tells of.
func (c *conn) unique(parts ...int) string {
	s := "ID:" + c.broker.config.Name + "-" + strconv.FormatUint(c.broker.journal.life, 10) + ":" + strconv.FormatUint(uint64(c.id), 10)
	for _, p := range parts {
		s += ":" + strconv.Itoa(p)
	}
	return s
}
