// Package http1 finds the messages in one direction of an HTTP/1.1 connection
// (RFC 9112), for protocols whose messages are the bodies.
//
//	r := http1.Reader{Methods: []string{"POST"}, MaxBodyBytes: 1 << 20}
//	m, n, err := r.Next(b) // n is how much of b the message was; 0: it is not all there
//
// An error is a *Refused: the peer is told its Answer, and the connection is over.
// Response and Preflight write a server's other answers.
//
// Left out, and refused: folded lines, lines without a carriage return, bodies that
// are coded otherwise than in chunks, or whose length is said twice. A proxy that reads
// them otherwise could be made to see other messages than we see.
// Responses with a status below 200 are refused too.
package http1
