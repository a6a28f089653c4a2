package thrift

import "grapevine/protocols/thrift/wire"

// Transport is how messages lie in a connection's bytes.
type Transport uint8

// The transports.
const (
	Buffered Transport = iota // one behind the other: a message ends where its last value does
	Framed                    // each behind its length, in 4 bytes
	HTTP                      // each the body of a POST, or of its answer
	Header                    // framed, with a head that names the protocol
)

// String names the transport as Thrift's own programs do.
func (t Transport) String() string { return [...]string{"buffered", "framed", "http", "header"}[t] }

// Match is how a client finds the call that an answer is for.
type Match uint8

// The ways. The clients that Thrift generates differ in this.
const (
	// Checked: one call at a time. An answer with another sequence ID is the
	// error BadSequenceID: Java (TServiceClient.receiveBase), Go (TStandardClient.Recv).
	Checked Match = iota
	// InOrder: one call at a time. The next answer is taken for the call's,
	// whatever its ID: Python, and C++ but for its concurrent clients.
	InOrder
	// BySequence: many calls at once, each answer goes to the call with its ID:
	// C++'s concurrent clients (TConcurrentClientSyncInfo).
	BySequence
)

// Config says how one end of a connection speaks. Both ends must agree on
// Protocol and Transport: nothing on the wire tells them.
type Config struct {
	Protocol  wire.Protocol
	Transport Transport
	Match     Match // of a client
	// Host and Path are what a client over HTTP asks for: "thrift" and "/" if
	// they are empty.
	Host, Path string
	// MaxMessageBytes is the longest message that is taken: 16 MiB if it is 0. The
	// connection ends if a longer one is announced, or four times as much waits unread.
	MaxMessageBytes int
	// CloseOnFailure makes a server close the connection at an error that the
	// interface does not declare, where others answer with InternalError: stubs
	// that throw it on do that.
	CloseOnFailure bool
}

const defaultMaxMessageBytes = 16 << 20
