// Package zmtp speaks ZMTP, the wire protocol of ZeroMQ: versions 3.1 and 3.0, and
// 2.0 and 1.0 with peers that know no later one. It is one end of one connection. What a
// socket does with several, its queues and its rules, is protocols/zeromq.
//
// Both ends talk alike, whoever dialled. Each begins with a greeting of 64 bytes,
// and learns on the way what the other speaks:
//
//	bytes   what                             said when
//	10      FF, eight bytes, 7F              at once
//	1       the major version, 3             the peer's first 10 have come
//	1       the minor version, 1             the peer's major version has come;
//	20      the mechanism: NULL or PLAIN     to a peer of 2.0 its number as a
//	1       whether this end is the server   socket follows instead, and
//	31      zeros                            nothing else
//
// Then come frames, each with a byte of flags, its length in 1 or 8 bytes, and a
// body. The flags say whether the message has more parts (1), whether the length is
// long (2), and whether the frame is a command (4): a name, and what belongs to it.
// The first commands make the handshake, by the table in states.go:
//
//	NULL    both say READY
//	PLAIN   client HELLO, server WELCOME, client INITIATE, server READY; or ERROR
//
// READY and INITIATE tell the socket's type and identity. Types that do not belong
// together part here. Afterwards these may come between frames of messages:
//
//	SUBSCRIBE, CANCEL   what a publisher is to send. Before 3.1 they are messages
//	                    that begin with 1 or 0; a publisher takes both forms
//	PING                its TTL says after how much silence the sender may be given up
//	PONG                answers it, with the context that came
//
// Unknown commands are passed over, as libzmq does.
//
// Duties of a Conn's caller are those of protocols/machine, with one liberty: who has
// no room for another message says Hold, reads no more from the transport while
// Missing is 0, and so holds up the peer.
//
// The other files:
//
//	conn.go, config.go, event.go  the machine
//	greeting.go, oldest.go        the greeting of 3 and 2.0; where 1.0 differs
//	frame.go, heartbeat.go        frames and commands; PING and PONG
//	types.go                      which sockets can talk to each other
//	dissect.go                    the bytes by their names
//
// Left out: CURVE and GSSAPI, an identity told to a peer of 1.0, and properties beyond
// Socket-Type and Identity. Any byte counts as a sign of life, where libzmq waits for a whole
// frame and cuts a peer in the middle of a long one.
package zmtp
