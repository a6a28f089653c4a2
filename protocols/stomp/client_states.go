package stomp

// Theory of operation. A client says CONNECT and nothing more until the broker
// has answered CONNECTED, as it does not know the version before. Then both
// say what they like, in any order. DISCONNECT asks for a receipt: when it is
// there, the broker has all that was sent before it. An ERROR speaks of one of
// our frames or of the whole connection; the broker that means the latter closes
// it, and so the client goes on after an ERROR, but for one that answers CONNECT.

// State is where a client is in the life of its connection.
type State uint8

const (
	Opening State = iota // CONNECT is on its way
	Open
	Leaving // DISCONNECT is on its way
	Ended
	states
)

var stateNames = [states]string{"opening", "open", "leaving", "ended"}

func (s State) String() string { return stateNames[s] }

// step is what moves a client.
type step uint8

const (
	sendFrame step = iota
	sendDisconnect
	getConnected
	getMessage
	getReceipt
	getFarewell // the receipt of our DISCONNECT
	getError
	end // by the transport, silence, or bytes that are no frame
	steps
)

var stepNames = [steps]string{"a frame", "DISCONNECT", "CONNECTED", "MESSAGE", "RECEIPT", "the last RECEIPT", "ERROR", "the end"}

func (s step) String() string { return stepNames[s] }

// move is an entry of the table. The zero move is not allowed: our caller's
// fault for what we send, the broker's for what we get.
type move struct {
	to State
	ok bool
}

var moves = [states][steps]move{
	Opening: {getConnected: {Open, true}, getError: {Ended, true}, end: {Ended, true}},
	Open: {
		sendFrame: {Open, true}, sendDisconnect: {Leaving, true},
		getMessage: {Open, true}, getReceipt: {Open, true}, getError: {Open, true}, end: {Ended, true},
	},
	Leaving: {getMessage: {Leaving, true}, getReceipt: {Leaving, true}, getFarewell: {Ended, true}, getError: {Leaving, true}, end: {Ended, true}},
	Ended:   {end: {Ended, true}},
}
