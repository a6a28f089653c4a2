// Package thrift speaks Apache Thrift: calls of functions, by text or binary, over
// one connection. Client and Server are its two ends. The package wire beneath
// writes values; stubs above it, which idl generates from .thrift files, write structs.
// Those that labs and tests use are in services.
//
// # Theory of operation
//
// A message has a type, the method's name, a sequence ID and one struct:
//
//	call       place  7   {order}       the arguments
//	reply      place  7   {receipt}     field 0 is the result, others are declared exceptions
//	exception  place  7   {text, code}  an ApplicationError: Thrift's own, never declared
//	oneway     rate   8   {id, stars}   nobody answers
//
// How values are written is the Protocol, how messages lie in the connection the
// Transport. No byte says which they are, so both ends must have been told the same;
// one that was told otherwise waits, or closes the connection. Only the header
// transport tells, and finds out about peers that do not use it. The transports are in
// carrier.go, framed.go, http.go and header.go.
//
//	c := thrift.NewClient(thrift.Config{Transport: thrift.Framed})
//	seq, err := c.Call(now, "place", arguments, thrift.Options{TimeoutMicros: 1e6})
//	...
//	for e, ok := c.Poll(); ok; e, ok = c.Poll() { // after each Receive, Tick and Call
//		if e.Kind == thrift.Returned && e.Err == nil {
//			err = e.Read(result)
//		}
//	}
//
// A server tells of one call at a time, and of the next when Reply or Fail has ended
// it, as a server with a thread for each connection.
//
// A client may have one call that waits, or many, by its Match. When a call's time is
// over, its answer may still come: it stays in the connection, and the next call
// finds it. What then happens is the difference between Checked, InOrder and
// BySequence.
//
// # What ends a connection
//
// Bytes that are no message, a message that is too long, more than a server's Window,
// CloseOnFailure, or the peer.
// Calls that wait then return with what was wrong, or ErrLost; Ended comes last.
//
// # Left out
//
// SASL and the zlib transport. A frame of the header transport holds one whole message,
// and what follows that in the frame is dropped.
package thrift
