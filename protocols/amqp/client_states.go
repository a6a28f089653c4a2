package amqp

// Theory of operation. A client says the header and waits. The broker asks who it
// is (start) and how they will speak (tune), and lets it into a virtual host
// (open-ok). Then the client opens its one channel, on which all else is said: it
// need not wait for an answer before it says more, as the broker takes things in
// order. What is wrong with one of them closes the channel, and the broker forgets
// its consumers and takes back what they had; the client can open it again. RabbitMQ
// may send behind its channel.close what was on its way then: that is passed over. What
// is wrong with the connection ends it. Whoever closes says so, and waits for close-ok.

// State is where a client is in the life of its connection.
type State uint8

const (
	Greeting State = iota // the header is on its way
	LoggingIn
	Entering // a virtual host
	Opening  // channel.open is on its way
	Open
	Shut // the broker has closed the channel
	Leaving
	Ended
	states
)

var stateNames = [states]string{"greeting", "logging in", "entering", "opening", "open", "shut", "leaving", "ended"}

func (s State) String() string { return stateNames[s] }

// step is what moves a client.
type step uint8

const (
	sendMethod step = iota
	sendOpen
	sendClose
	getStart
	getTune
	getEntered
	getOpened
	getNotice // that the connection is blocked, or unblocked
	getMethod // of the channel
	getShut
	getClose
	getCloseOk
	end // by the transport, silence, or what cannot be read
	steps
)

// move is an entry of the table. The zero move is not allowed: our caller's fault
// for what we send, the broker's for what we get.
type move struct {
	to State
	ok bool
}

var moves = [states][steps]move{
	Greeting:  {getStart: {LoggingIn, true}, getClose: {Ended, true}, end: {Ended, true}},
	LoggingIn: {getTune: {Entering, true}, getClose: {Ended, true}, end: {Ended, true}},
	Entering:  {getEntered: {Opening, true}, getClose: {Ended, true}, end: {Ended, true}},
	Opening: {
		sendClose: {Leaving, true},
		getOpened: {Open, true}, getNotice: {Opening, true}, getMethod: {Opening, true}, getClose: {Ended, true}, end: {Ended, true},
	},
	Open: {
		sendMethod: {Open, true}, sendClose: {Leaving, true},
		getNotice: {Open, true}, getMethod: {Open, true}, getShut: {Shut, true}, getClose: {Ended, true}, end: {Ended, true},
	},
	Shut: {
		sendOpen: {Opening, true}, sendClose: {Leaving, true},
		getNotice: {Shut, true}, getMethod: {Shut, true}, getClose: {Ended, true}, end: {Ended, true},
	},
	Leaving: {
		getNotice: {Leaving, true}, getOpened: {Leaving, true}, getMethod: {Leaving, true}, getShut: {Leaving, true},
		getClose: {Ended, true}, getCloseOk: {Ended, true}, end: {Ended, true},
	},
	Ended: {end: {Ended, true}},
}
