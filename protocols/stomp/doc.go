// Package stomp speaks STOMP 1.0, 1.1 and 1.2, the text protocol of message
// brokers: frames to and from bytes, what both ends agree on when they meet, a
// client, and a dissector. What a broker does with the frames is not here:
// protocols/activemq is one.
//
// A frame is a command, headers, an empty line, a body and a NUL:
//
//	SEND
//	destination:/queue/orders
//	receipt:17
//
//	two teas^@
//
// The versions differ in few things, which reader.go and write.go keep together:
//
//	                        1.0              1.1              1.2
//	escapes in headers      none             \n \c \\         \n \c \\ \r
//	a line may end by CR LF (taken)          no               yes
//	heart-beats             none             yes              yes
//	SUBSCRIBE needs an id   no               yes              yes
//	ACK names a message by  message-id       message-id and   the ack header
//	                                         subscription     of the MESSAGE
//	NACK                    none             yes              yes
//
// CONNECT and CONNECTED are never escaped, as both ends do not know yet which
// version they speak. Of a header that is repeated the first counts. Empty
// lines between frames are heart-beats; they mean nothing else.
//
// The other files:
//
//	frame.go                     a frame and its headers
//	version.go, heartbeat.go     what both ends agree on
//	client.go, client_states.go  the client, and its table of states
//	dissect.go                   the bytes by their names
//
// Duties of a Client's caller:
//
//  1. Make a Client for each connection. Its CONNECT waits in Output at once.
//  2. Give Receive all bytes that arrive, in order, in any pieces.
//  3. After each call that takes the time, take everything out of Poll, then
//     pass Output on and say with Sent how much of it the transport took.
//  4. Call Tick when the Deadline is due; machine.Never: there is none. Time
//     never goes back. It is in microseconds.
//  5. At the event Over, send what Output still holds and close the transport.
//     Say Closed when the transport ended by itself.
//
// The loop:
//
//	c := stomp.NewClient(now, stomp.ClientConfig{Host: "shop"})
//	c.Receive(now, bytes)
//	for e, ok := c.Poll(); ok; e, ok = c.Poll() {
//		switch e.Kind {
//		case stomp.Connected:
//			c.Subscribe(now, "0", "/queue/orders", stomp.AckClient)
//		case stomp.Message:
//			c.Ack(now, &e.Frame)
//		}
//	}
//	c.Sent(write(c.Output()))
//
// Errors are of two kinds. What this end's own caller did wrong is returned to
// it, and nothing was sent. What the peer did wrong ends the connection: the
// event Over tells why.
//
// Left out: TLS and login schemes beyond login and passcode, which are passed on.
package stomp
