package http2

import (
	"bytes"

	"golang.org/x/net/http2/hpack"

	"grapevine/protocols/http1"
)

// Conn is one end of a connection. Make one with NewClient or NewServer.
type Conn struct {
	config Config
	server bool
	now    int64

	in       []byte // came and is not worked on yet: in[inStart:]
	inStart  int
	out      []byte // waits to be sent: out[outStart:]
	outStart int
	event    Event   // what the frame being handled gives
	pending  []Event // what goes out before the next frame is looked at
	closed   bool

	prefaced bool // the client's preface came

	// Streams. live has those of the map in a fixed order.
	streams   map[uint32]*stream
	live      []*stream
	free      []*stream
	lastLocal uint32 // the highest that we opened, and that the peer did
	lastPeer  uint32
	openLocal int
	openPeer  int
	ended     memory // over by END_STREAM, or reset by the peer
	reset     memory // reset by us
	underWay  int    // bytes of DATA that the peer may have sent before it heard of our Resets

	// Flow control of the connection; flow.go.
	sendWindow, receiveWindow, credit int
	blocked                           []uint32 // streams that want Writable, first come first served
	unblocked                         bool     // a window or Output has grown: look through blocked

	// Header compression, and the block being collected.
	encoder   *hpack.Encoder
	decoder   *hpack.Decoder
	fields    []HeaderField
	listBytes int
	block     []byte
	blockOn   frame // its HEADERS frame; stream 0: no block is open
	blockSelf bool  // it depends on itself
	conts     int   // its CONTINUATION frames so far

	// The peer's settings, and its acknowledgement of ours.
	peerSettled   bool // its first SETTINGS came
	peerStreams   int
	peerWindow    int
	peerListBytes int
	settled       bool // it acknowledged ours

	// Endings.
	goingAway   bool // we sent GOAWAY
	peerLeaving bool
	peerGoodbye *Error // its GOAWAY, when it was not NO_ERROR

	// Clocks and budgets.
	started    bool
	settingsAt int64
	heardAt    int64
	askedAt    int64 // when the PING went out that asks whether the peer is there
	asking     bool
	// Of the peer's PINGs: when the next one may come, and how many came sooner.
	pingFrom    int64
	pingStrikes int
	pings       []uint64
	pingNumber  uint64
	resets      budget
	idle        budget
}

// NewClient returns the end that opens streams.
func NewClient(config Config) *Conn { return newConn(config, false) }

// NewServer returns the end that answers them.
func NewServer(config Config) *Conn { return newConn(config, true) }

// silentListBytes is the longest header list that is sent to a client that announces no
// limit. By RFC 9113 it takes any. But Node's takes no more than this, and after a
// longer one none of its requests on the connection is answered any more.
const silentListBytes = 65_535

func newConn(config Config, server bool) *Conn {
	config = config.withDefaults()
	c := &Conn{
		config:        config,
		server:        server,
		streams:       map[uint32]*stream{},
		sendWindow:    defaultWindowBytes,
		receiveWindow: config.ConnWindowBytes,
		peerStreams:   config.MaxStreams,
		peerWindow:    defaultWindowBytes,
		peerListBytes: maxWindowBytes,
		resets:        newBudget(config.MaxResets, config.ResetsPerSecond),
		idle:          newBudget(config.MaxIdleFrames, config.IdleFramesPerSecond),
	}
	if server {
		c.peerListBytes = silentListBytes
	}
	c.decoder = hpack.NewDecoder(4096, c.collect)
	c.decoder.SetAllowedMaxDynamicTableSize(uint32(max(config.HeaderTableBytes, 4096)))
	c.encoder = hpack.NewEncoder((*outWriter)(c))
	c.encoder.SetMaxDynamicTableSizeLimit(uint32(config.HeaderTableBytes))
	if !server {
		c.out = append(c.out, preface...)
	}
	c.writeSettings()
	if grow := config.ConnWindowBytes - defaultWindowBytes; grow > 0 {
		c.writeWindowUpdate(0, grow)
	}
	return c
}

// maxIdleBufferBytes is how large an empty buffer may be and be kept.
const maxIdleBufferBytes = 1 << 18

// Receive takes bytes that came from the peer. They are copied. What they
// mean comes out of Poll.
func (c *Conn) Receive(now int64, b []byte) {
	c.pass(now)
	if c.closed || len(b) == 0 {
		return
	}
	c.heardAt, c.asking = c.now, false
	if c.inStart > 0 {
		c.in = c.in[:copy(c.in, c.in[c.inStart:])]
		c.inStart = 0
	}
	if len(c.in) == 0 && cap(c.in) > maxIdleBufferBytes && len(b) < maxIdleBufferBytes {
		c.in = nil
	}
	c.in = append(c.in, b...)
}

// Poll returns the next event. Without one there is nothing more to do but to
// send Output.
func (c *Conn) Poll() (Event, bool) {
	for len(c.pending) == 0 {
		if c.finish(); c.closed {
			break
		}
		f, ok, fault := c.nextFrame()
		if fault == nil && !ok {
			if e, ok := c.nextWritable(); ok {
				return e, true
			}
			break
		}
		c.event.Kind = 0
		if fault == nil {
			fault = c.handle(&f)
		}
		if fault != nil {
			c.answerFault(fault)
		} else if c.event.Kind != 0 {
			return c.event, true
		}
	}
	if len(c.pending) == 0 {
		return Event{}, false
	}
	e := c.pending[0]
	c.pending = c.pending[:copy(c.pending, c.pending[1:])]
	return e, true
}

// nextFrame takes the next whole frame out of what came in.
func (c *Conn) nextFrame() (f frame, ok bool, fault *Error) {
	b := c.in[c.inStart:]
	if c.server && !c.prefaced {
		for i := range min(len(b), len(preface)) {
			if b[i] != preface[i] {
				fault = connError(ProtocolError, "the connection does not begin with HTTP/2's preface: byte %d is %q, not %q", i, b[i], preface[i])
				if c.holds() {
					fault = c.answerHTTP1(b, fault)
				}
				return f, false, fault
			}
		}
		if len(b) < len(preface) {
			return f, false, nil
		}
		c.prefaced = true
		c.inStart += len(preface)
		b = b[len(preface):]
	}
	if len(b) < frameHeaderBytes {
		return f, false, nil
	}
	f, n := readFrameHeader(b)
	if !c.peerSettled && (f.kind != frameSettings || f.has(flagAck)) {
		return f, false, connError(ProtocolError, "the first frame is %s; SETTINGS must come first (RFC 9113 section 3.4)", f.kind)
	}
	if n > c.config.MaxFrameBytes {
		return f, false, connError(FrameSizeError, "%s of %d bytes; MAX_FRAME_SIZE is %d", f.kind, n, c.config.MaxFrameBytes)
	}
	if len(b) < frameHeaderBytes+n {
		return f, false, nil
	}
	f.payload = b[frameHeaderBytes : frameHeaderBytes+n]
	c.inStart += frameHeaderBytes + n
	return f, true, nil
}

// Output returns the bytes for the peer that the transport has not taken yet.
// They are valid until the next call of any other method.
func (c *Conn) Output() []byte {
	if c.holds() {
		return nil
	}
	return c.out[c.outStart:]
}

// maxLineBytes is how long the first line of HTTP/1.1 may be that is answered.
const maxLineBytes = 8 << 10

// answerHTTP1 answers a request of HTTP/1.1, when its first line is there, and returns what
// else is wrong with the preface.
func (c *Conn) answerHTTP1(b []byte, fault *Error) *Error {
	line, _, whole := bytes.Cut(b, []byte("\r\n"))
	switch isMethod := b[0] >= 'A' && b[0] <= 'Z'; {
	case isMethod && !whole && len(b) < maxLineBytes:
		return nil
	case isMethod && bytes.Contains(line, []byte(" HTTP/1.")):
		c.out = append(c.out[:0], (&http1.Refused{Status: 505, Text: c.config.HTTP1Answer}).Answer()...)
		c.close(fault)
		return nil
	}
	return fault
}

// holds says whether a server waits to hear what its client speaks.
func (c *Conn) holds() bool {
	return c.server && !c.prefaced && !c.closed && c.config.HTTP1Answer != ""
}

// Sent says that the transport took the first n bytes of Output.
func (c *Conn) Sent(n int) {
	c.outStart = min(c.outStart+max(n, 0), len(c.out))
	switch {
	case c.outStart == len(c.out):
		c.out, c.outStart = c.out[:0], 0
		if cap(c.out) > maxIdleBufferBytes {
			c.out = nil
		}
	case c.outStart > len(c.out)/2:
		c.out = c.out[:copy(c.out, c.out[c.outStart:])]
		c.outStart = 0
	}
	c.unblocked = true
}

// outputBytes is how much waits to be sent.
func (c *Conn) outputBytes() int { return len(c.out) - c.outStart }

// Closed reports whether the connection is over. The Closed event says why.
func (c *Conn) Closed() bool { return c.closed }

// Disconnected says that the transport has ended: nothing will come any more.
func (c *Conn) Disconnected() {
	if c.closed {
		return
	}
	var err error = ErrDisconnected
	if c.peerGoodbye != nil {
		err = c.peerGoodbye
	} else if c.peerLeaving && len(c.streams) == 0 {
		err = nil
	}
	c.close(err)
}

// GoAway ends the connection: with NoError in good order, so that no new
// streams are taken, those there are may finish, and then Closed comes; with
// any other code at once.
func (c *Conn) GoAway(code Code) {
	switch {
	case c.closed:
	case code != NoError:
		c.writeGoAway(code, "")
		c.close(nil)
	case !c.goingAway:
		c.goingAway = true
		c.writeGoAway(code, "")
	}
}

// finish closes a connection that was leaving and has nothing left to do.
func (c *Conn) finish() {
	if c.closed || len(c.streams) > 0 || !c.goingAway && (c.server || !c.peerLeaving) {
		return
	}
	if c.peerGoodbye != nil {
		c.close(c.peerGoodbye)
	} else {
		c.close(nil)
	}
}

func (c *Conn) close(err error) {
	c.closed = true
	c.in, c.inStart, c.block = nil, 0, nil
	clear(c.streams)
	c.live, c.free, c.blocked = nil, nil, nil
	c.openLocal, c.openPeer = 0, 0
	c.pending = append(c.pending, Event{Kind: Closed, Err: err})
}
