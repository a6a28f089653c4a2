package dubbo

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"

	"grapevine/protocols/dubbo/hessian"
	"grapevine/protocols/machine"
)

// Config says how a Conn behaves. A zero field stands for its default.
type Config struct {
	// HeartbeatMicros is after how much silence of either end a heartbeat is sent;
	// three times as much of the peer's ends the connection. Default a minute; less
	// than 0: never.
	HeartbeatMicros int64
	// MaxBodyBytes is the longest message, without its header. Default 8 MiB.
	MaxBodyBytes int

	_ struct{}
}

// WithDefaults fills in what is zero.
func (c Config) WithDefaults() Config {
	c.HeartbeatMicros = cmp.Or(c.HeartbeatMicros, 60_000_000)
	if c.MaxBodyBytes <= 0 {
		c.MaxBodyBytes = 8 << 20
	}
	return c
}

// Conn is one end of a connection. Make one with NewClient or NewServer. In Dubbo
// both ends may call each other, and so they can here.
type Conn struct {
	config Config
	ended  bool

	in    []byte
	skip  int // so much of what comes is the rest of a body that is too long
	out   []byte
	taken int   // how much of out was sent
	wrote int64 // how many bytes were ever written

	events []Event
	polled int

	last       uint64 // ID that this end gave
	calls      map[uint64]call
	due        []due               // the calls' timeouts, in order; those of answered calls stay until they are first
	asked      map[uint64]requests // the peer's that have no answer
	unanswered int                 // how many they are

	pulse pulse
}

// call waits for its answer.
type call struct {
	method    string
	begun, at int64 // when it was made, and when it is given up
	end       int64 // of its bytes in all that was written
}

// requests are those with one ID. A program that replays a message has several.
type requests struct {
	count  int
	attach bool // their answers may have attachments
}

type due struct {
	at int64
	id uint64
}

// NewClient is a consumer's end, NewServer a provider's. They differ in name alone.
func NewClient(config Config) *Conn { return newConn(config) }
func NewServer(config Config) *Conn { return newConn(config) }

func newConn(config Config) *Conn {
	config = config.WithDefaults()
	return &Conn{config: config, calls: map[uint64]call{}, asked: map[uint64]requests{}, pulse: pulse{micros: config.HeartbeatMicros}}
}

// Why a connection ended.
var (
	ErrClosed = errors.New("dubbo: the connection was closed before all calls had an answer")
	ErrSilent = errors.New("dubbo: nothing came from the peer for three heartbeats")
)

// TooLong is a body that is longer than MaxBodyBytes.
type TooLong struct{ Bytes, Max int }

func (e *TooLong) Error() string {
	return fmt.Sprintf("Data length too large: %d, max payload: %d", e.Bytes, e.Max)
}

// write sends a message whose body is what fill appends.
func (c *Conn) write(now int64, h header, fill func(b []byte) []byte) error {
	c.pulse.begin(now)
	start := len(c.out)
	c.out = fill(h.append(c.out))
	length := len(c.out) - start - headerBytes
	if length > c.config.MaxBodyBytes {
		c.out = c.out[:start]
		return &TooLong{length, c.config.MaxBodyBytes}
	}
	binary.BigEndian.PutUint32(c.out[start+headerBytes-4:], uint32(length))
	c.wrote += int64(headerBytes + length)
	c.pulse.said = now
	return nil
}

// Call sends a request. Many may wait at once; Returned tells of each, but for a
// oneway one. Errors: ErrClosed, *TooLong. Nothing was sent then.
func (c *Conn) Call(now int64, i Invocation, o Options) (id uint64, err error) {
	if c.ended {
		return 0, ErrClosed
	}
	timeout := o.Timeout()
	h := header{flags: isRequest | twoWay | inHessian, id: c.last + 1}
	if o.Oneway {
		h.flags = isRequest | inHessian
	}
	err = c.write(now, h, func(b []byte) []byte { return appendInvocation(b, &i, timeout) })
	if err != nil {
		return 0, err
	}
	c.last++
	if o.Oneway {
		return c.last, nil
	}
	waits := call{method: i.Method, begun: now, end: c.wrote}
	if timeout > 0 {
		waits.at = now + min(timeout, machine.Never-now)
		at := len(c.due) // nearly always
		for at > 0 && c.due[at-1].at > waits.at {
			at--
		}
		c.due = slices.Insert(c.due, at, due{waits.at, c.last})
	}
	c.calls[c.last] = waits
	return c.last, nil
}

// Reply answers a call. One that was answered, or wants no answer, is left alone. A
// result that is too long is refused with BadResponse, as in Dubbo.
func (c *Conn) Reply(now int64, id uint64, r Result) {
	attach, waits := c.takeRequest(id)
	if !waits {
		return
	}
	err := c.write(now, header{flags: inHessian, status: OK, id: id}, func(b []byte) []byte { return appendResult(b, &r, attach) })
	if err != nil {
		c.refuse(now, id, BadResponse, err.Error())
	}
}

// Refuse answers a call that did not come as far as its method.
func (c *Conn) Refuse(now int64, id uint64, s Status, text string) {
	if _, waits := c.takeRequest(id); waits {
		c.refuse(now, id, s, text)
	}
}

// takeRequest removes one request from those that wait for an answer.
func (c *Conn) takeRequest(id uint64) (attach, waits bool) {
	r, waits := c.asked[id]
	if !waits {
		return false, false
	}
	c.unanswered--
	if r.count--; r.count == 0 {
		delete(c.asked, id)
	} else {
		c.asked[id] = r
	}
	return r.attach, true
}

func (c *Conn) refuse(now int64, id uint64, s Status, text string) {
	text = text[:min(len(text), c.config.MaxBodyBytes/4)] // a character may take more in Hessian
	c.write(now, header{flags: inHessian, status: s, id: id}, func(b []byte) []byte { return hessian.Append(b, hessian.Text(text)) })
}

// SetReadOnly tells the peer that this end is about to stop, so that it calls
// others, or that it is not, after all. Calls are answered as before.
func (c *Conn) SetReadOnly(now int64, is bool) {
	if word := "R"; !c.ended {
		if !is {
			word = "W"
		}
		c.last++
		c.event(now, header{flags: isRequest | isEvent | inHessian, id: c.last}, hessian.Text(word))
	}
}

// event sends a heartbeat, its answer, or a change of ReadOnly.
func (c *Conn) event(now int64, h header, v hessian.Value) {
	c.write(now, h, func(b []byte) []byte { return hessian.Append(b, v) })
}

// Poll returns the next event, until there is none.
func (c *Conn) Poll() (Event, bool) {
	if c.polled == len(c.events) {
		c.events, c.polled = c.events[:0], 0
		return Event{}, false
	}
	e := c.events[c.polled]
	c.events[c.polled] = Event{}
	c.polled++
	return e, true
}

func (c *Conn) tell(e Event) { c.events = append(c.events, e) }

// Output is what is to be sent; Sent says how much of it the transport took.
func (c *Conn) Output() []byte { return c.out[c.taken:] }
func (c *Conn) Sent(n int) {
	if c.taken += n; c.taken > len(c.out)/2 || c.taken == len(c.out) {
		c.out, c.taken = c.out[:copy(c.out, c.out[c.taken:])], 0
	}
}

// Closed says that the transport is no more.
func (c *Conn) Closed(now int64) {
	c.out, c.taken = nil, 0
	var err error
	if len(c.calls) > 0 {
		err = ErrClosed
	}
	c.end(err)
}

// end tells all calls that wait, and then that it is over. What was answered before
// can still be sent.
func (c *Conn) end(err error) {
	if c.ended {
		return
	}
	c.ended = true
	c.in, c.due, c.asked, c.unanswered = nil, nil, nil, 0
	for _, id := range slices.Sorted(maps.Keys(c.calls)) {
		c.tell(Event{Kind: Returned, ID: id, Status: ChannelInactive,
			Text: "Channel is inactive. Directly return the unFinished request : " + c.calls[id].method})
	}
	c.calls = nil
	c.tell(Event{Kind: Ended, Err: err})
}
