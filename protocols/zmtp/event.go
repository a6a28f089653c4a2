package zmtp

// EventKind says what an Event tells.
type EventKind uint8

const (
	_         EventKind = iota
	Ready               // both have greeted: Peer is known, and messages may come
	Message             // Parts is a whole message
	Subscribe           // the peer wants what begins with Prefix: told to a PUB or XPUB
	Cancel              // it no longer does
	Ended               // nothing more comes; Err says why
)

// Event is what Poll gives. Fields that a kind does not name are zero.
type Event struct {
	Kind   EventKind
	Peer   Peer
	Parts  [][]byte
	Prefix []byte
	Err    error
}

// Peer is what a peer says of itself.
type Peer struct {
	SocketType   string // "PUSH"; "": the peer has not told it, or by a number of 2.0 that is unknown
	Identity     []byte
	Major, Minor uint8 // of the version that both speak from now on
}
