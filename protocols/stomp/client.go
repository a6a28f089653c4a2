package stomp

import (
	"cmp"
	"errors"
	"fmt"
	"strconv"

	"grapevine/protocols/machine"
)

// ClientConfig says who connects to what. Fields left empty are not sent.
type ClientConfig struct {
	Host            string // of 1.1 and later: the virtual host; "" is sent as "/"
	Login, Passcode string
	// ClientID names a durable subscriber's client to ActiveMQ.
	ClientID  string
	Accept    string // versions; "": "1.0,1.1,1.2"
	HeartBeat HeartBeat
	Headers   []Header // further ones of CONNECT
	Limits    Limits
}

// AckMode says when a message counts as consumed.
type AckMode string

const (
	AckAuto       AckMode = "auto"              // as soon as it was sent
	AckClient     AckMode = "client"            // at an ACK of it or of a later one
	AckIndividual AckMode = "client-individual" // at its own ACK
)

// EventKind says what an Event tells.
type EventKind uint8

const (
	_         EventKind = iota
	Connected           // Frame is the broker's greeting; Client.Version is known
	Message             // Frame is a MESSAGE
	Receipt             // ID: the broker has done what asked for it
	Refused             // Frame is an ERROR; ID is the receipt that was asked for, if any
	Over                // nothing more comes; Err says why, nil: Disconnect was asked for
)

// Event is what Poll gives. Fields that a kind does not name are zero.
type Event struct {
	Kind  EventKind
	Frame Frame
	ID    string
	Err   error
}

// Client is a client's end of one connection.
type Client struct {
	config  ClientConfig
	state   State
	version Version
	in      Reader
	out     []byte
	events  []Event
	pulse   Pulse
}

// farewell is the receipt of our DISCONNECT.
const farewell = "disconnect"

// NewClient begins a connection: its CONNECT waits in Output.
func NewClient(now int64, config ClientConfig) *Client {
	c := &Client{config: config, in: Reader{Limits: config.Limits}}
	f := Frame{Command: "CONNECT"}
	f.Add("accept-version", cmp.Or(config.Accept, "1.0,1.1,1.2"))
	f.Add("host", cmp.Or(config.Host, "/"))
	for _, h := range [...]Header{{"login", config.Login}, {"passcode", config.Passcode}, {"client-id", config.ClientID}} {
		if h.Value != "" {
			f.Headers = append(f.Headers, h)
		}
	}
	if config.HeartBeat != (HeartBeat{}) {
		f.Add("heart-beat", config.HeartBeat.String())
	}
	f.Headers = append(f.Headers, config.Headers...)
	c.write(now, &f)
	return c
}

// State and Version tell where the client is. The version is known from Connected on.
func (c *Client) State() State     { return c.state }
func (c *Client) Version() Version { return c.version }

func (c *Client) write(now int64, f *Frame) {
	c.out = Append(c.out, c.version, f)
	c.pulse.Sent(now)
}

// Do sends any frame but CONNECT and DISCONNECT. A header receipt of it is
// answered by the event Receipt, or by Refused.
func (c *Client) Do(now int64, f *Frame) error {
	if !moves[c.state][sendFrame].ok {
		return fmt.Errorf("stomp: the client is %v; it can send when Connected has come and before Disconnect", c.state)
	}
	c.write(now, f)
	return nil
}

// Send sends a message to a destination, with further headers.
func (c *Client) Send(now int64, destination string, body []byte, headers ...Header) error {
	f := Frame{Command: "SEND", Headers: append([]Header{{"destination", destination}}, headers...), Body: body}
	return c.Do(now, &f)
}

// Subscribe asks for the messages of a destination. The id, which is the
// caller's choice, comes back with each as the header subscription.
func (c *Client) Subscribe(now int64, id, destination string, mode AckMode, headers ...Header) error {
	f := Frame{Command: "SUBSCRIBE", Headers: append([]Header{{"id", id}, {"destination", destination}, {"ack", string(mode)}}, headers...)}
	return c.Do(now, &f)
}

// Unsubscribe ends a subscription.
func (c *Client) Unsubscribe(now int64, id string, headers ...Header) error {
	f := Frame{Command: "UNSUBSCRIBE", Headers: append([]Header{{"id", id}}, headers...)}
	return c.Do(now, &f)
}

// Ack says that a message was consumed, by the headers of the version at hand.
// A further header may name a transaction, or ask for a receipt.
func (c *Client) Ack(now int64, message *Frame, headers ...Header) error {
	return c.answer(now, "ACK", message, headers)
}

// ErrNoNack is returned where the version has no NACK.
var ErrNoNack = errors.New("stomp: version 1.0 has no NACK; accept a later one, or end the subscription")

// Nack says that a message cannot be consumed.
func (c *Client) Nack(now int64, message *Frame, headers ...Header) error {
	if c.version == V10 {
		return ErrNoNack
	}
	return c.answer(now, "NACK", message, headers)
}

func (c *Client) answer(now int64, command string, message *Frame, headers []Header) error {
	f := Frame{Command: command}
	if c.version == V12 {
		f.Add("id", message.Get("ack"))
	} else {
		f.Add("message-id", message.Get("message-id"))
		if id, ok := message.Look("subscription"); ok {
			f.Add("subscription", id)
		}
	}
	f.Headers = append(f.Headers, headers...)
	return c.Do(now, &f)
}

// Begin, Commit and Abort are a transaction's life. Its name stands in the
// header transaction of what belongs to it.
func (c *Client) Begin(now int64, name string) error  { return c.transact(now, "BEGIN", name) }
func (c *Client) Commit(now int64, name string) error { return c.transact(now, "COMMIT", name) }
func (c *Client) Abort(now int64, name string) error  { return c.transact(now, "ABORT", name) }

func (c *Client) transact(now int64, command, name string) error {
	return c.Do(now, &Frame{Command: command, Headers: []Header{{"transaction", name}}})
}

// Disconnect ends the connection when the broker has all that was sent: Over
// comes then.
func (c *Client) Disconnect(now int64) error {
	m := moves[c.state][sendDisconnect]
	if !m.ok {
		return fmt.Errorf("stomp: the client is %v; only one that is open can disconnect", c.state)
	}
	c.write(now, &Frame{Command: "DISCONNECT", Headers: []Header{{"receipt", farewell}}})
	c.state = m.to
	return nil
}

// Receive takes bytes of the transport. They are the caller's again afterwards.
func (c *Client) Receive(now int64, b []byte) {
	if c.state == Ended {
		return
	}
	c.pulse.Heard(now)
	c.in.Receive(b)
	for c.state != Ended {
		f, ok, err := c.in.Next()
		if err != nil {
			c.finish(err)
		}
		if !ok {
			return
		}
		c.take(now, f)
	}
}

func (c *Client) take(now int64, f Frame) {
	e := Event{Frame: f}
	var s step
	switch f.Command {
	case "CONNECTED":
		e.Kind, s = Connected, getConnected
	case "MESSAGE":
		e.Kind, s = Message, getMessage
	case "RECEIPT":
		e.Kind, s, e.ID = Receipt, getReceipt, f.Get("receipt-id")
		if c.state == Leaving && e.ID == farewell {
			s = getFarewell
		}
	case "ERROR":
		e.Kind, s, e.ID = Refused, getError, f.Get("receipt-id")
	default:
		c.finish(fmt.Errorf("stomp: the broker sent a frame %s, which no broker sends", strconv.Quote(f.Command)))
		return
	}
	m := moves[c.state][s]
	if !m.ok {
		c.finish(fmt.Errorf("stomp: the broker sent %v to a client that is %v", s, c.state))
		return
	}
	if s == getConnected {
		if err := c.agree(now, &f); err != nil {
			c.finish(err)
			return
		}
	}
	if s != getFarewell {
		c.events = append(c.events, e)
	}
	if c.state = m.to; m.to == Ended {
		var err error
		if s == getError {
			err = fmt.Errorf("stomp: the broker refused CONNECT: %s", f.Get("message"))
		}
		c.events = append(c.events, Event{Kind: Over, Err: err})
	}
}

func (c *Client) agree(now int64, greeting *Frame) error {
	v, ok := ParseVersion(greeting.Get("version"))
	if !ok {
		return fmt.Errorf("stomp: the broker wants to speak version %q, which was not offered", greeting.Get("version"))
	}
	beat, err := ParseHeartBeat(greeting.Get("heart-beat"))
	if err != nil {
		return err
	}
	c.version, c.in.Version = v, v
	c.pulse.Agree(now, c.config.HeartBeat, beat)
	return nil
}

// ErrClosed is the Err of Over when the transport ended by itself, ErrSilent
// when the broker was not heard of for too long.
var (
	ErrClosed = errors.New("stomp: the connection ended before a DISCONNECT was answered")
	ErrSilent = errors.New("stomp: nothing came from the broker for twice the heart-beat's time")
)

func (c *Client) finish(err error) {
	if c.state != Ended {
		c.state = moves[c.state][end].to
		c.events = append(c.events, Event{Kind: Over, Err: err})
	}
}

// Closed says that the transport is no more.
func (c *Client) Closed(now int64) {
	c.out = nil
	c.finish(ErrClosed)
}

// Poll returns the next event, until there is none.
func (c *Client) Poll() (Event, bool) {
	if len(c.events) == 0 {
		return Event{}, false
	}
	e := c.events[0]
	if c.events = c.events[1:]; len(c.events) == 0 {
		c.events = nil
	}
	return e, true
}

// Output is what is to be sent; Sent says how much of it the transport took.
func (c *Client) Output() []byte { return c.out }
func (c *Client) Sent(n int) {
	if c.out = c.out[n:]; len(c.out) == 0 {
		c.out = nil
	}
}

// Deadline is when Tick is to be called; machine.Never: there is nothing to wait for.
func (c *Client) Deadline() int64 {
	if c.state == Ended {
		return machine.Never
	}
	return c.pulse.Deadline()
}

// Tick does what is due: it sends a heart-beat, or gives the broker up.
func (c *Client) Tick(now int64) {
	switch {
	case c.state == Ended:
	case c.pulse.Lost(now):
		c.finish(ErrSilent)
	case c.pulse.Beat(now):
		c.out = append(c.out, '\n')
		c.pulse.Sent(now)
	}
}
