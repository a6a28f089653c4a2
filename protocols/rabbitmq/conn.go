package rabbitmq

import (
	"errors"
	"math"

	"grapevine/protocols/amqp"
	"grapevine/protocols/machine"
)

// Conn names a connection. No name is used twice.
type Conn uint64

// conn is one client's connection.
type conn struct {
	id     Conn
	broker *Broker
	phase  phase
	in     amqp.Reader
	pulse  machine.Pulse
	vhost  *vhost

	old        bool // it speaks AMQP 0-8
	canClose   bool // it wants connection.close when it may not log in
	canBlocked bool // it wants connection.blocked
	canCancel  bool // it wants basic.cancel when a queue is no more
	user       string
	frameMax   int
	channelMax int
	channels   map[uint16]*channel
	opened     uint32 // how many channels it has opened, ever

	out       line[byte]
	offered   int               // bytes of out that are messages for which there was room; what is sent counts as the others first
	unsent    line[delivery]    // messages for its consumers, to be written when there is room
	relieved  bool              // unsent was full, and its queues have not heard yet that it has room
	lastTurn  uint16            // the channel that has put a message there last
	told      bool              // that there is Output
	full      bool              // more came than is read; Room is owed
	dirty     bool              // among Broker.dirty
	noted     []*channel        // that have something to report
	recent    *channel          // the last one that was spoken on
	publishes bool              // it has published something
	overfills bool              // it has begun a message during the present alarm
	ended     bool              // while it was blocked: its last frames are being read
	blocked   bool              // it was told that it is blocked
	waiting   int               // channels that wait for an answer
	deliverer amqp.BasicDeliver // these two are used again and again
	acker     amqp.BasicAck
}

// delivery is a message on its way to a consumer.
type delivery struct {
	channel *channel
	tag     string
	number  uint64 // its delivery tag
	again   bool
	reply   bool     // an answer by direct reply-to
	msg     *message // nil: the consumer is cancelled
}

// written says that a delivery waits no more.
func (c *conn) written(d *delivery) {
	if d.reply {
		c.broker.free(d.msg.size())
	}
}

// Accept takes a new connection and names it.
func (b *Broker) Accept(now int64) Conn {
	b.lastConn++
	c := &conn{id: b.lastConn, broker: b, channels: map[uint16]*channel{}}
	c.in.MaxFrame = b.config.Limits.FrameMax
	b.conns[c.id] = c
	if b.standing != running || len(b.conns) > b.config.Limits.MaxConns {
		c.part(now)
	}
	c.patience(now, handshakeMicros)
	b.settle(now)
	return c.id
}

// handshakeMicros is how long a client may take for each step up to
// connection.open, as with RabbitMQ.
const handshakeMicros = 10_000_000

// closingMicros is how long a client may take to answer connection.close, or to
// hang up after it.
const closingMicros = 30_000_000

// patience gives a connection so much time to say something.
func (c *conn) patience(now, micros int64) {
	c.pulse = machine.Pulse{LostMicros: micros}
	c.pulse.Begin(now)
	c.broker.wake = min(c.broker.wake, c.pulse.Deadline())
}

// Window is how many bytes Receive takes of a connection at this time. Who has
// more leaves them where they are until Room: that is how a broker whose memory is
// full holds up a publisher. What is given beyond the window ends the connection.
func (b *Broker) Window(id Conn) int {
	c := b.conns[id]
	if c == nil || c.phase == over {
		return math.MaxInt32 // whatever comes is passed over
	}
	window := max(b.config.Limits.MaxInputBytes-c.in.Waiting(), 0)
	if window == 0 {
		c.full = true
	}
	return window
}

// Receive takes bytes of a connection. They are the caller's again afterwards.
func (b *Broker) Receive(now int64, id Conn, bytes []byte) {
	if l := b.links[id]; l != nil {
		b.now = now
		l.receive(now, bytes)
		b.settle(now)
		return
	}
	c := b.conns[id]
	if c == nil || c.phase == over {
		return
	}
	c.pulse.Heard(now)
	c.in.Receive(bytes)
	c.ready()
	b.settle(now)
	if c.phase != over && c.in.Waiting() > b.config.Limits.MaxInputBytes {
		c.part(now)
		b.settle(now)
	}
}

// Closed says that a connection is no more. A name that the broker does not know
// (any more) is passed over.
func (b *Broker) Closed(now int64, id Conn) {
	if l := b.links[id]; l != nil {
		b.now = now
		l.closed(now)
		b.settle(now)
		return
	}
	if c := b.conns[id]; c != nil {
		if c.overfills {
			c.ended = true
			c.ready()
			b.settle(now)
		}
		c.part(now)
		c.out = line[byte]{}
		delete(b.conns, id)
		b.settle(now)
	}
}

// Output is what is to be sent on a connection; Sent says how much of it the
// transport took.
func (b *Broker) Output(id Conn) []byte {
	if l := b.links[id]; l != nil {
		return l.out.all()
	}
	if c := b.conns[id]; c != nil {
		return c.out.all()
	}
	return nil
}

// Sent makes room for more, which Poll then tells of.
func (b *Broker) Sent(id Conn, n int) {
	if l := b.links[id]; l != nil {
		l.sent(n)
		return
	}
	c := b.conns[id]
	if c == nil || n == 0 {
		return
	}
	c.out.drop(n)
	if c.offered = min(c.offered, c.out.len()); c.out.len() == 0 {
		c.told = false
		if c.phase == over {
			delete(b.conns, id)
			return
		}
	}
	c.ready()
	b.settle(b.now)
}

// ready remembers that a connection has something to do.
func (c *conn) ready() {
	if !c.dirty {
		c.dirty = true
		c.broker.dirty.push(c)
	}
}

func (c *conn) say(channel uint16, m amqp.Method) {
	if c.old {
		c.out.items = amqp.AppendOldMethod(c.out.items, channel, m)
	} else {
		c.out.items = amqp.AppendMethod(c.out.items, channel, m)
	}
	c.pulse.Sent(c.broker.now)
}

func (c *conn) beat(now int64) {
	c.out.items = amqp.AppendHeartbeat(c.out.items)
	c.pulse.Sent(now)
	c.ready()
}

// unsend forgets what waits for the consumers of a channel.
func (c *conn) unsend(ch *channel) {
	left := 0
	all := c.unsent.all()
	for i := range all {
		if d := &all[i]; d.channel == ch {
			c.written(d)
		} else {
			all[left] = *d
			left++
		}
	}
	c.relieved = c.relieved || len(all) >= maxUnsent
	c.unsent.cut(left, len(all))
}

// crowded says whether so much waits to be sent that nothing is to be added.
func (c *conn) crowded() bool { return c.out.len() >= c.broker.config.Limits.MaxOutputBytes }

// isUnread says whether the client has left so many answers unread that it gets no more. Messages
// do not count: a consumer acknowledges and publishes while its backlog is on the way.
func (c *conn) isUnread() bool {
	return c.out.len()-c.offered >= c.broker.config.Limits.MaxOutputBytes
}

// held says whether a connection is not read from.
func (c *conn) held() bool {
	return c.broker.now < c.broker.readyAt || c.isUnread() || c.waiting > 0 || c.waitsForMemory() || c.publishes && c.broker.behind > 0
}

// sayMessage says a method that carries a message.
func (c *conn) sayMessage(channel uint16, m amqp.Method, msg *amqp.Message) {
	c.out.items = amqp.AppendMessage(c.out.items, channel, m, msg, c.frameMax)
	c.pulse.Sent(c.broker.now)
}

// serve writes what is to be written to a connection and reads what comes next.
func (c *conn) serve(now int64) {
	c.deliver()
	for i := 0; i < len(c.noted); i++ { // a report may delete a queue, and so add to them
		ch := c.noted[i]
		ch.noted = false
		ch.report()
	}
	c.noted = c.noted[:0]
	if c.phase != over {
		c.read(now)
	}
	if c.out.len() > 0 && !c.told {
		c.told = true
		c.broker.tell(Event{Kind: Send, Conn: c.id})
	}
}

func (c *conn) read(now int64) {
	if c.held() {
		c.block()
		return
	}
	if c.phase == greeting {
		c.greet(now)
		return
	}
	for more := true; more; {
		f, ok, err := c.in.Next()
		if err != nil {
			c.fail(now, err)
			return
		}
		if more = ok; ok && c.frame(now, f) {
			c.ready()
			break
		}
	}
	if c.full && c.in.Waiting() < c.broker.config.Limits.MaxInputBytes {
		c.full = false
		c.broker.tell(Event{Kind: Room, Conn: c.id})
	}
}

// frame takes one frame, and says whether something may follow from it: from the first
// ones of a message nothing does, unless memory is short.
func (c *conn) frame(now int64, f amqp.Frame) bool {
	switch f.Type {
	case amqp.MethodFrame, amqp.HeaderFrame, amqp.BodyFrame:
	case amqp.HeartbeatFrame:
		if f.Channel != 0 {
			c.fail(now, amqp.Errorf(amqp.UnexpectedFrame, "a heartbeat came on channel %d", f.Channel))
		}
		return true
	default:
		c.fail(now, amqp.Errorf(amqp.FrameError, "there are no frames of type %d", f.Type))
		return true
	}
	ch := c.channel(f.Channel)
	if ch == nil {
		ch = &channel{conn: c, number: f.Channel, in: amqp.Assembler{Old: c.old}}
	}
	m, msg, err := ch.in.Next(f)
	switch {
	case m == nil && err == nil && c.phase == open && ch.life > 0:
		// Only a method that a message follows is incomplete. That message waits for the alarm's end.
		c.overfills = f.Type == amqp.MethodFrame && c.broker.config.Guests && c.broker.isAlarmed()
		return c.overfills
	case err != nil:
		c.fail(now, err)
	case f.Channel == 0:
		if m != nil {
			c.method(now, m)
		}
	case c.phase == closing || c.phase == over:
	case c.phase != open:
		c.fail(now, amqp.Errorf(amqp.UnexpectedFrame, "channel %d is used before the connection is open", f.Channel).Of(idOf(m)))
	default:
		c.onChannel(now, ch, m, msg)
	}
	return true
}

// channel is an open one; nil: it is not.
func (c *conn) channel(number uint16) *channel {
	if c.recent == nil || c.recent.number != number {
		c.recent = c.channels[number]
	}
	return c.recent
}

// forget takes away a channel that is closed.
func (c *conn) forget(ch *channel) {
	delete(c.channels, ch.number)
	c.recent = nil
}

// onChannel gives a method to its channel.
func (c *conn) onChannel(now int64, ch *channel, m amqp.Method, msg *amqp.Message) {
	isOpen := ch.life > 0
	if _, opens := m.(*amqp.ChannelOpen); opens {
		switch {
		case isOpen:
			c.fail(now, amqp.Errorf(amqp.ChannelError, "channel %d is opened a second time", ch.number).Of(idOf(m)))
		case len(c.channels) >= c.channelMax:
			c.fail(now, amqp.Errorf(amqp.NotAllowed, "%d channels are open, and no more were agreed on", c.channelMax))
		default:
			c.opened++
			ch.life = c.opened
			ch.in.MaxBody = uint64(c.broker.config.Limits.MaxMessageBytes)
			c.channels[ch.number] = ch
			c.say(ch.number, &amqp.ChannelOpenOk{})
		}
		return
	}
	if !isOpen {
		c.fail(now, amqp.Errorf(amqp.ChannelError, "channel %d is not open", ch.number).Of(idOf(m)))
		return
	}
	if m == nil {
		return // the message is not all here yet
	}
	ch.receive(now, m, msg)
}

// fail closes the connection for an error: with a word, if it is one for the peer.
func (c *conn) fail(now int64, err error) {
	if c.phase == closing || c.phase == over {
		return
	}
	var e *amqp.Error
	if !errors.As(err, &e) {
		c.part(now)
		return
	}
	c.leaveAll(now)
	c.say(0, &amqp.ConnectionClose{Closing: closingFor(e)})
	c.phase = closing
	c.patience(now, closingMicros)
	c.ready()
}

func idOf(m amqp.Method) amqp.ID {
	if m == nil {
		return 0
	}
	return m.ID()
}

// leaveAll closes all channels, and has the connection's exclusive queues deleted. It
// returns the last of these; nil: it had none.
func (c *conn) leaveAll(now int64) (last *queue) {
	numbers := sorted(c.channels)
	for _, n := range numbers[min(1, len(numbers)):] { // these are not to get what the ones before them give back
		ch := c.channels[n]
		for _, q := range ch.queues {
			c.broker.send(now, q, &command{op: pause, from: ch.ref()})
		}
	}
	for _, n := range numbers {
		c.channels[n].leave(now)
	}
	clear(c.channels)
	c.recent, c.waiting = nil, 0
	if c.vhost == nil {
		return nil
	}
	for _, name := range sorted(c.vhost.queues) {
		if q := c.vhost.queues[name]; q != nil && q.exclusive && q.owner == c.ref() {
			c.broker.deleteQueue(now, q)
			last = q
		}
	}
	c.vhost = nil
	return last
}

// close answers connection.close. A guest hears it when its exclusive queues are gone at
// all nodes, as it may want their names again at another one.
func (c *conn) close(now int64) {
	last := c.leaveAll(now)
	c.phase = closing // the client is to hang up
	c.patience(now, closingMicros)
	if last == nil || !c.broker.config.Guests {
		c.say(0, &amqp.ConnectionCloseOk{})
		return
	}
	c.broker.change(now, &queueGone{last.number}, func() { // a second time, to hear when all know it
		if c.phase == closing {
			c.say(0, &amqp.ConnectionCloseOk{})
			c.ready()
		}
	})
}

// part ends a connection; it is hung up on when its output is sent.
func (c *conn) part(now int64) {
	if c.phase == over {
		return
	}
	c.leaveAll(now)
	c.phase = over
	c.pulse = machine.Pulse{}
	c.in = amqp.Reader{}
	c.broker.tell(Event{Kind: Hangup, Conn: c.id})
	if c.out.len() == 0 {
		delete(c.broker.conns, c.id)
		return
	}
	c.ready()
}

func (c *conn) ref() ref { return ref{node: c.broker.self, conn: c.id} }

// block tells a publisher that it is not read from.
func (c *conn) block() {
	if c.blocked || !c.waitsForMemory() {
		return
	}
	c.blocked = true
	c.broker.tell(Event{Kind: Blocked, Conn: c.id})
	if c.canBlocked {
		c.say(0, &amqp.ConnectionBlocked{Reason: "low on memory"})
	}
}

// unblock lets publishers go on when there is memory again.
func (b *Broker) unblock() {
	for _, id := range sorted(b.conns) {
		c := b.conns[id]
		if c.overfills = false; c.blocked {
			c.blocked = false
			b.tell(Event{Kind: Unblocked, Conn: c.id})
			if c.canBlocked && c.phase == open {
				c.say(0, &amqp.ConnectionUnblocked{})
			}
			c.ready()
		}
	}
}
