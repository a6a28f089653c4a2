package zmtp

import (
	"errors"
	"fmt"

	"grapevine/protocols/machine"
)

// Conn is one end of a connection.
type Conn struct {
	config  Config
	state   State
	peer    Peer
	now     int64
	in      []byte // what came and was not read. Parts of messages lie in it, so it is never written over
	out     []byte
	greeted int      // bytes of our greeting that are said
	parts   [][]byte // of the message that is coming
	size    int64    // their bytes
	early   []Event  // what was to be sent before the peers had met
	beat    heartbeat
	err     error // why it is over
	closed  bool  // the transport has ended: what it brought is still read
	told    bool  // Ended was polled
	held    bool  // messages are left where they are
}

// New begins a connection: what greets the peer waits in Output.
func New(config Config) *Conn {
	if config.MaxMessageBytes == 0 {
		config.MaxMessageBytes = 1 << 30
	}
	return &Conn{config: config, out: append([]byte(nil), signature...), greeted: signatureBytes}
}

// State tells where the connection is.
func (c *Conn) State() State { return c.state }

// Send sends a whole message.
func (c *Conn) Send(parts [][]byte) {
	if c.state < Open {
		c.early = append(c.early, Event{Kind: Message, Parts: parts})
		return
	}
	for i, part := range parts {
		flags := byte(flagMore)
		if i == len(parts)-1 {
			flags = 0
		}
		c.frame(flags, part)
	}
}

// Subscribe asks the peer for what begins with prefix, Cancel takes that back.
func (c *Conn) Subscribe(prefix []byte) { c.subscribe(Subscribe, prefix) }
func (c *Conn) Cancel(prefix []byte)    { c.subscribe(Cancel, prefix) }

func (c *Conn) subscribe(kind EventKind, prefix []byte) {
	name, letter := "SUBSCRIBE", byte(1)
	if kind == Cancel {
		name, letter = "CANCEL", 0
	}
	switch {
	case c.state < Open:
		c.early = append(c.early, Event{Kind: kind, Prefix: prefix})
	case c.peer.Minor > 0:
		c.out = appendCommand(c.out, name, prefix)
	default:
		c.frame(0, []byte{letter}, prefix)
	}
}

// open goes on to messages.
func (c *Conn) open() Event {
	c.beginHeartbeat()
	for _, e := range c.early {
		if e.Kind == Message {
			c.Send(e.Parts)
		} else {
			c.subscribe(e.Kind, e.Prefix)
		}
	}
	c.early = nil
	return Event{Kind: Ready, Peer: c.peer}
}

// Receive takes bytes of the transport. They are the caller's again afterwards.
func (c *Conn) Receive(now int64, b []byte) {
	if c.now = now; c.state != Over {
		c.in = append(c.in, b...)
		c.beat.heard()
	}
}

// Missing is how many bytes are still to come, at least, before Poll has something
// to read. 0: a frame is there.
func (c *Conn) Missing() int {
	if c.state == Greeting {
		return 1
	}
	_, size, n := c.header()
	if n == 0 {
		return 1
	}
	if have := uint64(len(c.in) - n); size > have && size <= uint64(c.config.MaxMessageBytes) {
		return int(size - have)
	}
	return 0
}

// Hold has Poll leave messages and subscriptions, and read only what comes before
// them, such as a PING, until it is told otherwise.
func (c *Conn) Hold(on bool) { c.held = on }

// Poll reads on to the next event, until there is none.
func (c *Conn) Poll() (Event, bool) {
	for c.state != Over {
		if c.state == Greeting {
			done, err := c.greet()
			if c.fail(err); !done {
				break
			}
			continue
		}
		f, size := c.next()
		if size == 0 {
			break
		}
		if c.held && c.state == Open && !f.isControl() {
			return Event{}, false
		}
		c.in = c.in[size:]
		c.beat.next = 0 // the PING before it may have come in the same read
		if e, ok := c.take(f); ok {
			return e, true
		}
	}
	if c.closed {
		c.fail(ErrClosed)
	}
	if c.state == Over && !c.told {
		c.told = true
		return Event{Kind: Ended, Err: c.err}, true
	}
	return Event{}, false
}

// next looks at the next frame, and how many bytes it takes; 0: it is not all there.
func (c *Conn) next() (f frame, bytes int) {
	flags, size, n := c.header()
	if n == 0 {
		return frame{}, 0
	}
	if most := uint64(c.config.MaxMessageBytes - c.size); size > most {
		c.fail(fmt.Errorf("zmtp: the peer sends a message of more than %d bytes", c.config.MaxMessageBytes))
		return frame{}, 0
	}
	end := n + int(size)
	if len(c.in) < end {
		return frame{}, 0
	}
	return frame{flags, c.in[n:end:end]}, end
}

// maxParts is how many parts a message may have.
const maxParts = 1 << 16

// take does what a frame says, and tells if there is something to tell.
func (c *Conn) take(f frame) (Event, bool) {
	switch {
	case c.state == Identity:
		c.peer.Identity, c.state = f.body, Open
		c.subscribeOldest()
		return c.open(), true
	case c.state != Open:
		if c.fail(c.shake(f)); c.state == Open {
			return c.open(), true
		}
		return Event{}, false
	case f.flags&flagCommand != 0:
		return c.obey(f.body)
	}
	c.parts, c.size = append(c.parts, f.body), c.size+int64(len(f.body))
	if f.flags&flagMore != 0 {
		if len(c.parts) == maxParts {
			c.fail(fmt.Errorf("zmtp: the peer sends a message of more than %d parts", maxParts))
		}
		return Event{}, false
	}
	parts := c.parts
	c.parts, c.size = nil, 0
	if first := parts[0]; publishes(c.config.SocketType) && len(parts) == 1 && len(first) > 0 {
		switch first[0] {
		case 0:
			return Event{Kind: Cancel, Prefix: first[1:]}, true
		case 1:
			return Event{Kind: Subscribe, Prefix: first[1:]}, true
		}
	}
	return Event{Kind: Message, Parts: parts}, true
}

// obey takes a command that comes between messages.
func (c *Conn) obey(b []byte) (Event, bool) {
	name, body, _ := command(b)
	switch {
	case name == "PING":
		c.getPing(body)
	case name == "SUBSCRIBE" && publishes(c.config.SocketType):
		return Event{Kind: Subscribe, Prefix: body}, true
	case name == "CANCEL" && publishes(c.config.SocketType):
		return Event{Kind: Cancel, Prefix: body}, true
	}
	return Event{}, false
}

// ErrClosed is the Err of Ended when the transport has ended, ErrSilent when the
// peer was not heard of for too long. After these another connection may do better.
// All others mean that the peer cannot be talked to.
var (
	ErrClosed = errors.New("zmtp: the connection ended")
	ErrSilent = errors.New("zmtp: the peer said nothing for longer than the heartbeats allow")
)

func (c *Conn) fail(err error) {
	if err != nil && c.state != Over {
		if c.state >= Open {
			c.out = nil // before that the peer is to learn why
		}
		c.state, c.err = Over, err
		c.in, c.parts, c.early = nil, nil, nil
	}
}

// Closed says that the transport is no more.
func (c *Conn) Closed(now int64) { c.now, c.closed, c.out = now, true, nil }

// Output is what is to be sent; Sent says how much of it the transport took.
func (c *Conn) Output() []byte { return c.out }
func (c *Conn) Sent(n int) {
	if c.out = c.out[n:]; len(c.out) == 0 {
		c.out = nil
	}
}

// Deadline is when Tick is to be called; machine.Never: there is nothing to wait for.
func (c *Conn) Deadline() int64 {
	if c.state == Over || c.closed {
		return machine.Never
	}
	return soonest(c.beat.ping, c.beat.answer, c.beat.next)
}

// Tick does what is due: it sends a PING, or gives the peer up.
func (c *Conn) Tick(now int64) {
	c.now = now
	if now < c.Deadline() {
		return
	}
	if c.Missing() == 0 {
		c.beat.heard() // who is not listened to is not silent
	}
	if now >= soonest(c.beat.answer, c.beat.next) {
		c.fail(ErrSilent)
	} else if now >= soonest(c.beat.ping) {
		c.sendPing()
	}
}
