package zeromq

import "errors"

// Message is a whole message: one part, or several.
type Message = [][]byte

// Kind says what an Event tells.
type Kind uint8

const (
	_        Kind = iota
	Readable      // Take may have something
	Writable      // Send may go again, after ErrAgain
	Output        // there is something to send on Pipe
	Room          // Window has opened: Pipe may be read from again
	Dial          // connect to Endpoint now, for Pipe. Say Connected, or Closed if it fails
	Hangup        // close Pipe's connection when Output is all sent. Err says what is wrong with the peer, if that is why
	Dropped       // Message was thrown away, and Reason says why. Pipe is 0 if it belonged to none
	Gone          // after Close: nothing is left to send
	Left          // Pipe's peer has hung up in the greeting, as libzmq does at a socket of the wrong type or, if Err says so, of another mechanism
	Ignored       // Pipe's peer has the identity of another one: a ROUTER or REP leaves it connected, and never hears it
)

// Event is what Poll gives. Fields that a kind does not name are zero.
type Event struct {
	Kind     Kind
	Pipe     PipeID
	Endpoint int
	Message  Message
	Reason   Reason
	Err      error
}

// Reason is why a message was thrown away.
type Reason uint8

const (
	_         Reason = iota
	Full             // its pipe is at the mark: PUB, XPUB, ROUTER and REP drop then
	Unwanted         // PUB and XPUB: nobody has subscribed to it. SUB: it has unsubscribed since
	Unknown          // ROUTER: no peer has this identity. REP: who asked has gone
	Replaced         // Conflate: a newer one came
	Late             // REQ: it answers an older request, or comes from somebody else
	Malformed        // it has not the envelope that the socket's type needs
	Cut              // its pipe has ended before it was sent
	Lingered         // Close did not wait for it any longer
	reasons
)

var reasonNames = [reasons]string{"", "full", "unwanted", "unknown", "replaced", "late", "malformed", "cut", "lingered"}

func (r Reason) String() string { return reasonNames[r] }

// What Send says. libzmq's names for these are EAGAIN, EFSM, EHOSTUNREACH, ENOTSUP
// and ENOTSOCK.
var (
	ErrAgain       = errors.New("zeromq: no pipe has room; send again when the socket is Writable")
	ErrState       = errors.New("zeromq: not its turn: a REQ sends, then takes the answer; a REP takes a request, then answers it")
	ErrUnreachable = errors.New("zeromq: no peer of this ROUTER has the identity in the first part")
	ErrUnsupported = errors.New("zeromq: sockets of this type cannot do that: SUB and PULL only take, PUB and PUSH only send")
	ErrClosed      = errors.New("zeromq: the socket is closed")
)
