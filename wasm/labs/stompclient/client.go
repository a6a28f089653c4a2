package stompclient

import (
	"slices"

	"grapevine/protocols/stomp"
	"grapevine/wasm/driver"
	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// Port is where brokers listen for STOMP.
const Port = 61613

// TimerDial wakes the app to dial again. Its own timers begin at TimersOwn.
const (
	TimerDial = driver.TimersOwn + iota
	TimersOwn
)

// redialAfter is how long a program waits before it dials again.
const redialAfter = 500 * sim.Millisecond

// linger is how long it waits for the broker to close a connection that is over.
const linger = 10 * sim.Second

// greetWithin is how long it waits for CONNECTED, unless TCP is still sending CONNECT.
const greetWithin = 3 * sim.Second

// Client is a program's connection to its broker.
type Client struct {
	sim.Idle
	Machine *stomp.Client // that of the latest connection
	Conn    *driver.Conn  // nil: there is none

	// The app sets these before it dials.
	Net   *sim.Network
	Link  sim.Link // from the broker
	Marks driver.Marks
	Hears func(h *sim.Host, e *stomp.Event)

	timer   driver.Timer
	greetBy sim.Time // when CONNECTED has to be there; 0: at any time
	resetAt sim.Time // of a connection that is over; 0: it is not
}

// Dial connects to a broker.
func (c *Client) Dial(h *sim.Host, broker sim.NodeID, config stomp.ClientConfig) {
	c.Machine, c.greetBy, c.resetAt = stomp.NewClient(int64(h.Now()), config), 0, 0
	c.Conn = &driver.Conn{Machine: c.Machine, Stream: h.Dial(broker, Port), Marks: c.Marks, Drain: c.drain}
	c.Flush(h)
}

// Opened sets the time within which CONNECTED has to come. Heart-beats cannot find out that it
// is lost for good: they begin with it.
//
// There is such a time only where the broker's packets get lost by chance: a timer is an event, and
// would change the digests of all released runs. Elsewhere CONNECTED comes with TCP's acknowledgement of CONNECT.
func (c *Client) Opened(h *sim.Host, s *sim.Stream) {
	faults := c.Net.FaultsBetween(s.Peer(), h.Self(), h.Now(), h.Now())
	if c.Link.Loss > 0 || slices.ContainsFunc(faults, func(a sim.Action) bool { return a.Verb() == "lose" }) {
		c.greetBy = h.Now() + greetWithin
		c.timer.Set(h, int64(c.greetBy))
	}
}

// MayLoseGreeting is the Touches of the labs' versions since which CONNECTED has to come in time.
func MayLoseGreeting(v lab.Values, script []lab.Action) bool {
	return lab.Physics(v).Loss > 0 || lab.Mentions("lose")(v, script)
}

func (c *Client) drain(h *sim.Host) {
	for e, ok := c.Machine.Poll(); ok; e, ok = c.Machine.Poll() {
		c.Hears(h, &e)
	}
}

// Flush sends what there is, and has the node woken for the next heart-beat.
func (c *Client) Flush(h *sim.Host) {
	if c.Conn != nil {
		c.Conn.Flush(h)
		c.timer.Set(h, c.Conn.Machine.Deadline())
	}
}

// IsOpen says whether the broker has greeted.
func (c *Client) IsOpen() bool { return c.Conn != nil && c.Machine.State() == stomp.Open }

// Data reads what has arrived. On a broker that speaks after the machine has ended, it hangs up.
func (c *Client) Data(h *sim.Host, s *sim.Stream) {
	if c.Conn == nil || c.Conn.Stream != s {
		return
	}
	if c.Machine.State() == stomp.Ended {
		c.Conn.Close()
	}
	c.Conn.Read(h)
	c.Flush(h)
	if s.EOF() {
		s.CloseWrite()
	}
}

// Writable goes on with what the stream had no room for.
func (c *Client) Writable(h *sim.Host, _ *sim.Stream) { c.Flush(h) }

// Closed has the app woken by TimerDial a little later.
func (c *Client) Closed(h *sim.Host, s *sim.Stream) {
	if c.Conn == nil || c.Conn.Stream != s {
		return
	}
	c.Machine.Closed(int64(h.Now()))
	c.drain(h)
	c.Conn = nil
	h.After(redialAfter, TimerDial)
}

// Tick tells the machine the time, when the node was woken by driver.TimerMachine.
func (c *Client) Tick(h *sim.Host) {
	c.timer.Fired(h)
	if c.Conn != nil {
		c.Machine.Tick(int64(h.Now()))
	}
	c.Flush(h)
	if c.Conn != nil && c.Machine.State() == stomp.Ended {
		c.hangUp(h)
	}
	if c.Conn != nil && c.Machine.State() == stomp.Opening && c.greetBy != 0 {
		c.awaitGreeting(h)
	}
}

// awaitGreeting resets the connection if the broker has CONNECT, and its time to answer is up.
func (c *Client) awaitGreeting(h *sim.Host) {
	if h.Now() >= c.greetBy {
		if s := c.Conn.Stream; s.Unacknowledged() == 0 {
			s.Abort()
			c.Closed(h, s)
			return
		}
		c.greetBy = h.Now() + greetWithin
	}
	c.timer.Set(h, int64(c.greetBy))
}

// hangUp ends the connection to a broker that was given up for its silence. What TCP sends finds
// out whether the other end is gone; a broker may also die after it has acknowledged all.
func (c *Client) hangUp(h *sim.Host) {
	if c.resetAt == 0 {
		c.resetAt = h.Now() + linger
	}
	s := c.Conn.Stream
	if h.Now() >= c.resetAt {
		s.Abort()
		c.Closed(h, s)
		return
	}
	if s.Unacknowledged() == 0 {
		c.Conn.Close()
	}
	c.timer.Set(h, int64(c.resetAt))
}
