// Package activemq is a message broker that behaves as ActiveMQ Classic 5.17 does
// to clients who speak STOMP. Bytes of connections and time go in; bytes and what
// happened come out. Stock clients can talk to it. Where the real broker does
// something else than the specification, so does this one: testdata holds what the
// real one answered.
//
// Duties of the caller:
//
//  1. A connection that a client opened is told by Accept; its bytes by Receive,
//     in any split, and never more than Window says; its end by Closed.
//  2. After each call that takes the time, and after Sent, take everything out of
//     Poll.
//  3. At Send, a connection has Output: pass it on, and say with Sent how much of
//     it the transport took, until there is none. At Room, its Window is open
//     again. At Hangup, close it when its Output is sent; it needs no Closed.
//  4. Call Tick when the Deadline is due. Ask for the Deadline after each drain.
//     Time never goes back. It is in microseconds.
//  5. A crash is forgetting the Broker; a restart is New on the same disk.
//
// The loop:
//
//	b, err := activemq.New(now, activemq.Config{Name: "mq1"}, disk)
//	for ; ; drain() {
//		// wait for b.Deadline(), or for something to happen at a connection
//		b.Tick(now)
//		b.Receive(now, conn, bytes)
//	}
//	drain: for e, ok := b.Poll(); ok; e, ok = b.Poll() {
//		switch e.Kind {
//		case activemq.Send:   b.Sent(e.Conn, write(e.Conn, b.Output(e.Conn)))
//		case activemq.Hangup: hangUp(e.Conn)
//		default:              // what happened, for checks and the stage
//		}
//	}
//
// One message's journey: a SEND is read from its connection's bytes (commands.go).
// If messages take up less than the limit, it goes to where it was sent (send.go),
// and, when it is persistent, into the journal first (journal.go). In a queue it
// waits for the consumer whose turn it is and who has room in its prefetch
// (queue.go); of a topic every subscriber gets an entry of its own (topic.go), and
// so do the queues that follow a virtual one (virtual.go). It is written to the
// consumer's connection, and counts as consumed when it is acknowledged (ack.go):
// with ack:auto at once. What is refused goes to ActiveMQ.DLQ, if it is persistent
// (dead.go). states.go has the table of all this.
//
// The other files:
//
//	broker.go, config.go, event.go, look.go   what the caller sees
//	conn.go, subscription.go, transaction.go  what a client has
//	handover.go                               a CONNECT that waits for its client-id
//	drain.go                                  the last frames of a client that writes no more
//	message.go, jms.go, destination.go        headers and names; unheeded.go those without effect
//	selector.go, selector_parse.go            which messages a consumer wants; selector_number.go reads their numbers
//	recover.go                                reading the journal after a restart
//
// Left out, of what ActiveMQ does over STOMP: advisory messages, transformations of
// JMS messages (JSON, XML), scheduled delivery, retroactive consumers, selectors in
// XPath, and a check of login and passcode.
//
// With a disk, ActiveMQ keeps there what its memory cannot hold: in its store what has
// to outlast it, the rest in its temp store. Producers wait when these are full, so
// that is the limit which MemoryBytes sets here. It is simpler than ActiveMQ's:
//
//   - It is one for both stores; in ActiveMQ a full one does not stop what goes to the other.
//   - There is room as soon as a message is consumed. ActiveMQ frees whole files, every 30 s.
//   - With a disk nobody waits for memory. In ActiveMQ an open transaction can fill it, and
//     so can a topic or a large prefetch where a destination has a memoryLimit of its own.
//   - A topic's message takes up room until it is acknowledged; for subscribers that are
//     not durable, ActiveMQ counts it only until it is sent.
//
// A broker that starts serves before its new journal is synced. If it crashes in that
// time, its next life may give out the same message IDs again. To rule that out, put the
// time of the start into Config.Name, as the bridge does.
package activemq
