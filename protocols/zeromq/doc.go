// Package zeromq has ZeroMQ's sockets: queues on both ends of each connection, and
// no broker between them. They behave as those of libzmq 4.3.4, which the scripts in
// testdata are played to as well. What goes over the wire is protocols/zmtp.
//
// A socket has a pipe for each peer: a queue of messages to send, a connection, and a
// queue of messages that came. Its type says who gets a message, who is heard next,
// and what happens when a queue is at its mark:
//
//	type     Send goes to                      no room         Take comes from
//	PUSH     the next pipe in turn             ErrAgain        -
//	PULL     -                                                 all in turn
//	DEALER   the next pipe in turn             ErrAgain        all in turn
//	PAIR     its one peer                      ErrAgain        its one peer
//	REQ      the next pipe in turn             ErrAgain        whom it asked
//	REP      who asked                         dropped         all in turn
//	ROUTER   the peer that the first part      dropped, or     all in turn, with the peer's
//	         names                             ErrAgain (1)    name as the first part
//	PUB      each who has subscribed           dropped         -
//	XPUB     each who has subscribed           dropped         what the peers subscribe to
//	SUB      -                                                 all in turn, if it is wanted
//	XSUB     all: subscriptions, or messages   dropped         all in turn
//
//	(1) with RouterMandatory, which also gives ErrUnreachable for an unknown name
//
// Rules that surprise:
//
//   - A pipe that was full takes nothing until half of its mark was read.
//   - Connect makes a pipe at once, and it queues for a peer that may never come.
//     Accept makes one that counts when the peers have greeted. Immediate has both
//     do the latter; what a lost connection has brought is then forgotten, too.
//   - What was encoded when a connection is lost, up to 8 KiB, is lost with it, and
//     nobody is told. What waits in a pipe that dialled goes over its next connection;
//     with one that was accepted it is dropped. A SUB or XSUB drops it too, and subscribes anew.
//   - A REQ says an empty part before its question, and a REP gives all up to that
//     part back. A REQ that has lost its answer waits for ever. ReqRelaxed lets it ask
//     again, and then it may take the answer to the older question, unless
//     ReqCorrelate numbers them.
//   - A ROUTER that got ErrAgain is not told Writable when that peer goes: a program that
//     only waits to send waits for ever, as with libzmq.
//   - A SUB's subscriptions stand in the queue with its mark: beyond it they are lost.
//     A publisher throws away what nobody has subscribed to yet.
//   - A second peer of a PAIR, or of one name at a ROUTER, is connected and never heard.
//     So is one that comes to a PAIR before all that the last one sent was taken.
//   - A peer that breaks the protocol, has the wrong type or the wrong password is not
//     dialled again.
//
// Duties of a Socket's caller are those of protocols/machine. To these come:
//
//	for e, ok := s.Poll(); ok; e, ok = s.Poll() {
//		switch e.Kind {
//		case zeromq.Dial: // connect to e.Endpoint, then say s.Connected(now, e.Pipe), or s.Closed
//		case zeromq.Output: // send s.Output(e.Pipe), and say s.Sent
//		case zeromq.Room: // read again what s.Window held up
//		case zeromq.Hangup: // close the connection when s.Output(e.Pipe) is empty
//		case zeromq.Readable: // s.Take, until it has nothing
//		case zeromq.Writable: // s.Send what got ErrAgain
//		}
//	}
//
// A pipe keeps its ID when it is dialled again. Whoever hangs up must not pass on what
// the old connection says or wants after that.
//
// The files:
//
//	socket.go, options.go, event.go, look.go  what the caller sees
//	type.go, send.go, take.go                 the types' rules; name.go how a ROUTER names its peers
//	pipe.go, states.go, queue.go              a pipe's life, its marks, and whose turn it is
//	subscribe.go, topics.go                   subscriptions
//
// Left out: STREAM and the draft types, CURVE, options that no lesson needs, and one
// oddity: a part behind one that is no subscription is never taken for one here.
//
// A pipe whose peer has gone is removed as soon as it is empty; libzmq keeps it until the
// program tries to read from it. So the turns among the other pipes may differ from then on, a
// PAIR takes a new peer sooner, and a REQ whose peer has gone takes another's answer sooner.
package zeromq
