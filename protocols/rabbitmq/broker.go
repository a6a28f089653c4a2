package rabbitmq

import (
	"cmp"
	"encoding/base64"
	"encoding/binary"
	"maps"
	"slices"

	"grapevine/protocols/amqp"
	"grapevine/protocols/machine"
	"grapevine/protocols/splitmix"
)

// Broker is one RabbitMQ.
type Broker struct {
	config Config
	now    int64 // of the latest call
	events line[Event]

	conns    map[Conn]*conn
	lastConn Conn
	dirty    line[*conn] // that have something to do
	wake     int64       // no connection's pulse is due before

	vhosts    map[string]*vhost
	queues    map[uint64]*queue // by number
	lastQueue uint64
	deleted   bool           // some node has deleted a quorum queue or a stream: see numbers.go
	names     uint64         // made so far, of queues and consumers
	processes []*process     // in the order in which they were made
	due       int64          // no process, and no member of a quorum queue, has something to do before
	marked    line[*process] // of whose entries the disk and the mirrors are to hear
	proposed  line[*quorum]  // members that have something to say
	used      int64          // bytes of messages
	letters   line[letter]   // to be published when what goes on is done
	arriving  map[uint64]*arriving
	sent      uint64 // letters that are to be confirmed
	posted    uint64 // the number of the latest message in an outbox
	alarms    int    // links whose nodes are short of memory
	excess    int64  // bytes taken from ended connections during the present alarm
	behind    int    // links that have too much to send
	imports   int    // that are under way
	gathers   bool   // some link has something gathered

	cluster

	disk    Disk // nil: nothing is kept
	journal journal
	readyAt int64 // when the disk has given all that was on it
	failed  error

	// These are used again and again.
	notice     notice
	record     []byte
	logReader  amqp.Reader // of quorum queues
	logRecords amqp.Assembler
}

// New makes a broker of what is on its disk. With a nil disk it keeps nothing over
// a restart. The error is the disk's.
func New(now int64, config Config, disk Disk) (*Broker, error) {
	config.fill()
	b := &Broker{
		config: config, now: now, wake: machine.Never, due: machine.Never,
		posted: uint64(now) << 16, // queues may remember messages of former lives
		conns:  map[Conn]*conn{}, vhosts: map[string]*vhost{}, queues: map[uint64]*queue{}, arriving: map[uint64]*arriving{},
		logReader: amqp.Reader{MaxFrame: 1 << 40}, logRecords: amqp.Assembler{Other: records},
		cluster: cluster{
			self: config.Node, life: uint64(now), nodes: make([]peer, max(len(config.Nodes), 1)), links: map[Conn]*link{}, redialAt: machine.Never,
			proposals: map[uint64]proposal{}, orders: map[uint64]*ordered{}, diskFirst: config.Guests, safeHandover: config.Guests,
		},
	}
	if config.Partitions != PauseMinority { // there it begins only with a majority, so the rest cannot be running
		b.listensUntil = now + redialMicros + min(config.TickMicros, listenMicros)
	}
	b.before = only(len(b.nodes)) - 1
	if len(b.nodes) > 1 {
		b.lastConn = Conn(now) << 16 // others may remember connections of former lives
	}
	if config.Guests { // other runs keep their digests
		b.sent, b.tokens = b.posted, b.posted // others may still answer dead letters and proposals of former lives
	}
	for _, name := range config.VirtualHosts {
		b.vhosts[name] = newVhost(name)
	}
	if disk != nil {
		b.disk, b.journal = disk, journal{disk: disk, slack: slackBytes, shares: config.Guests}
		if err := b.recover(now); err != nil {
			return nil, err
		}
	}
	if len(b.nodes) == 1 {
		b.running, b.present, b.senior = only(b.self), only(b.self), b.self
		b.begin(now)
	}
	if b.dial(now); b.standing == waking {
		b.wakeUp(now) // it may be the one that has stopped last
	}
	return b, nil
}

func (b *Broker) size() int { return len(b.nodes) }

// Err is why nothing can be written to the disk any more; nil: it can. With Config.Guests the
// broker keeps trying, and goes on when there is room for what is still needed beside the old journal.
// Confirms and durable changes wait for that, except the deletion of a queue.
func (b *Broker) Err() error { return b.failed }

// Poll returns the next event, until there is none.
func (b *Broker) Poll() (Event, bool) {
	if b.events.len() == 0 {
		return Event{}, false
	}
	return b.events.next(), true
}

func (b *Broker) tell(e Event) { b.events.push(e) }

// news is a new event, to be filled in.
func (b *Broker) news(kind Kind) *Event {
	b.events.push(Event{Kind: kind})
	return &b.events.items[len(b.events.items)-1]
}

// Deadline is when Tick is to be called; machine.Never: there is nothing to wait for.
func (b *Broker) Deadline() int64 {
	next := min(b.wake, b.redialAt, b.journal.deadline(), b.due)
	if b.readyAt > b.now {
		next = min(next, b.readyAt)
	}
	return next
}

// soon says that a queue has something to do at some time.
func (b *Broker) soon(at int64) { b.due = min(b.due, max(at, b.now+1)) }

// Tick does what is due.
func (b *Broker) Tick(now int64) {
	if b.readyAt > b.now && now >= b.readyAt {
		for _, id := range sorted(b.conns) {
			b.conns[id].ready()
		}
	}
	b.now = now
	b.synced(now)
	if now >= b.redialAt {
		b.dial(now)
	}
	if now >= b.wake {
		b.wake = machine.Never
		b.checkLinks(now)
		b.compareApart(now)
		b.remind(now)
		b.checkConns(now)
		if b.standing == waking {
			b.wakeUp(now)
		}
	}
	if now >= b.due {
		b.due = machine.Never
		b.eachQuorum(func(m *quorum) {
			if now >= m.node.Deadline() {
				m.node.Tick(now)
				m.settle(now)
			}
			b.soon(m.node.Deadline())
		})
		isShort := b.config.Guests && b.isAlarmed()
		for _, p := range slices.Clone(b.processes) {
			if isShort && p.queue.isStream() {
				p.trim(now, true)
			}
			if now >= p.deadline() {
				p.tick(now)
			}
			b.soon(p.deadline())
		}
	}
	b.settle(now)
}

// settle does all that follows from what has changed. A frame is read after
// everything that the one before it caused, as clients can tell.
func (b *Broker) settle(now int64) {
	b.now = now
	for {
		switch {
		case b.linkTo(b.senior) != nil && len(b.linkTo(b.senior).changes) > 0:
			b.obeyChanges(now, b.linkTo(b.senior), false)
		case b.letters.len() > 0 && b.marked.len() > 0:
			b.noteMarks(now, b.marked.next()) // a crash may lose a dead letter, rather than have it twice
		case b.letters.len() > 0:
			b.deliverLetter(now, b.letters.next())
		case b.dirty.len() > 0:
			c := b.dirty.next()
			c.dirty = false
			c.serve(now)
		case b.proposed.len() > 0:
			m := b.proposed.next()
			if m.dirty = false; b.queues[m.queue.number] == m.queue && m.queue.quorum == m {
				m.settle(now)
			}
		case b.marked.len() > 0:
			b.noteMarks(now, b.marked.next())
		default:
			b.tellHeld()
			b.tellClients()
			if b.gathers {
				b.sayGathered()
			}
			if b.config.Guests {
				if b.tellAlarm(); b.isAlarmed() {
					b.soon(now + trimMicros)
				} else {
					b.excess = 0
				}
			}
			b.keep(now)
			return
		}
	}
}

// checkConns sends heart-beats, and parts from who has not sent any.
func (b *Broker) checkConns(now int64) {
	for _, id := range sorted(b.conns) {
		c := b.conns[id]
		if c.phase == over {
			continue
		}
		if c.waiting > 0 {
			for _, number := range sorted(c.channels) {
				c.channels[number].checkStream(now)
			}
		}
		if c.held() {
			c.pulse.Heard(now) // who is not read from is not silent
		}
		if c.pulse.Lost(now) {
			c.part(now)
			continue
		}
		if c.pulse.Beat(now) {
			c.beat(now)
		}
		b.wake = min(b.wake, c.pulse.Deadline())
	}
}

func sorted[K cmp.Ordered, V any](m map[K]V) []K { return slices.Sorted(maps.Keys(m)) }

// madeUp makes a name that nobody else has, at another node or before a restart:
// "amq.gen-" and 22 letters, as RabbitMQ's. They are the node, a count and the time.
func (b *Broker) madeUp(kind string) string {
	const stir = splitmix.Golden // odd, so what differs stays different
	b.names++
	id := binary.BigEndian.AppendUint64(nil, (b.names<<8|uint64(b.self))*stir)
	id = binary.BigEndian.AppendUint64(id, uint64(b.config.Wall(b.now))*stir)
	return "amq." + kind + "-" + base64.RawURLEncoding.EncodeToString(id)
}
