package driver

import (
	"grapevine/protocols/machine"
	"grapevine/wasm/sim"
)

// Conn joins the machine of one connection to a stream, or to datagrams.
type Conn struct {
	Machine machine.Conn
	Stream  *sim.Stream // nil: over datagrams, and each Output is one
	To      Address     // of datagrams
	Marks   Marks       // nil: all packets are of kind 0
	// Drain takes the machine's events out of Poll, each time that it was given
	// something; nil: the app does that after Read and before Flush.
	Drain func(h *sim.Host)
	// Window is how many bytes the machine takes now; nil: any. Read leaves the rest in
	// the stream, and the app calls Resume after it has polled.
	Window func() int

	kind    uint8 // of the bytes being written
	left    int   // how many of them are still to come
	full    bool  // the stream did not take all: Writable will tell
	closing bool  // to be closed when all is sent
}

// Address is where datagrams go, and the port they come from.
type Address struct {
	Node     sim.NodeID
	Port     uint16
	FromPort uint16
}

// Marks say what kind of packet bytes make, for the eye.
type Marks interface {
	// Mark tells the kind of what b, the next output, begins with, and how many
	// bytes are of that kind: they may be more than there are yet.
	Mark(b []byte) (kind uint8, bytes int)
	// Heard sees what the peer sent: an answer may look like what it answers.
	Heard(b []byte)
}

// MarkFunc is a Marks that needs to see the output only.
type MarkFunc func(b []byte) (kind uint8, bytes int)

// Mark calls the function.
func (f MarkFunc) Mark(b []byte) (kind uint8, bytes int) { return f(b) }

// Heard does nothing.
func (MarkFunc) Heard([]byte) {}

// maxReadBytes is how much is taken out of a stream at once.
const maxReadBytes = 64 << 10

// Read gives the machine what has arrived, and tells it the end.
func (c *Conn) Read(h *sim.Host) {
	for c.readPart(h, c.room()) {
		c.drain(h)
	}
	if c.Stream.EOF() {
		c.Machine.Closed(int64(h.Now()))
	}
}

// Resume reads what the Window has held back; true: the machine is to be polled again.
func (c *Conn) Resume(h *sim.Host) bool {
	if c.Window == nil || c.Stream.Unread() == 0 || c.Window() <= 0 {
		return false
	}
	c.Read(h)
	return true
}

// room is how much is read at once now.
func (c *Conn) room() int {
	if c.Window == nil {
		return maxReadBytes
	}
	return min(c.Window(), maxReadBytes)
}

// readPart gives the machine up to so many bytes; false: none are there.
func (c *Conn) readPart(h *sim.Host, most int) bool {
	b := c.Stream.Read(most)
	if b == nil {
		return false
	}
	if c.Marks != nil {
		c.Marks.Heard(b)
	}
	c.Machine.Receive(int64(h.Now()), b)
	return true
}

func (c *Conn) drain(h *sim.Host) {
	if c.Drain != nil {
		c.Drain(h)
	}
}

// Flush sends what the machine has for its peer. If the stream has no room for
// all of it, the app calls Flush again when it is Writable.
func (c *Conn) Flush(h *sim.Host) {
	c.full = false
	c.drain(h)
	for b := c.Machine.Output(); len(b) > 0; b = c.Machine.Output() {
		taken := c.write(h, b)
		c.full = taken < len(b)
		c.Machine.Sent(taken)
		c.drain(h) // there may be room now for what had to wait
		if c.full {
			return
		}
	}
	if c.closing {
		c.Stream.CloseWrite()
	}
}

// write hands bytes on, each stretch with its mark.
func (c *Conn) write(h *sim.Host, b []byte) (taken int) {
	if c.Stream == nil {
		kind, _ := c.mark(b)
		h.SendTo(c.To.Node, c.To.FromPort, c.To.Port, kind, b)
		return len(b)
	}
	for taken < len(b) {
		if c.left == 0 {
			c.kind, c.left = c.mark(b[taken:])
		}
		n := c.Stream.Write(c.kind, b[taken:min(taken+c.left, len(b))])
		taken, c.left = taken+n, c.left-n
		if n == 0 {
			break
		}
	}
	return taken
}

func (c *Conn) mark(b []byte) (kind uint8, bytes int) {
	if c.Marks == nil {
		return 0, len(b)
	}
	return c.Marks.Mark(b)
}

// Close closes this side of the stream when all is sent.
func (c *Conn) Close() {
	if c.closing = true; !c.full && len(c.Machine.Output()) == 0 {
		c.Stream.CloseWrite()
	}
}
