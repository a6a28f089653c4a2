// Package rabbitmq is a message broker that behaves as RabbitMQ 3.10 does to clients
// who speak AMQP 0-9-1: alone, or as a node of a cluster. Bytes of connections and time
// go in; bytes and what happened come out. Stock clients can talk to it. Where the real
// broker does something else than the specification, so does this one: testdata holds
// what the real one answered. Its errors begin with the real one's words where people
// look for these.
//
// Duties of the caller:
//
//  1. A connection that a client opened is told by Accept; its bytes by Receive, in
//     any split, and never more than Window says; its end by Closed.
//  2. After each call that takes the time, and after Sent, take everything out of Poll.
//  3. At Send, a connection has Output: pass it on, and say with Sent how much of it the
//     transport took, until there is none. At Room, its Window is open again. At
//     Hangup, close it when its Output is sent; it needs no Closed.
//  4. Call Tick when the Deadline is due. Ask for the Deadline after each drain. Time
//     never goes back. It is in microseconds.
//  5. A crash is forgetting the Broker; a restart is New on the same disk. Shutdown ends
//     it in order: it is over at Stopped. At Restart the broker asks for its own.
//  6. In a cluster, Dial asks for a connection to another node, where AcceptNode takes
//     it. It is then used as a client's is, without a Window. If it cannot be opened, say
//     Closed.
//
// The loop:
//
//	b, err := rabbitmq.New(now, rabbitmq.Config{Name: "rabbit@mq1"}, disk)
//	for ; ; drain() {
//		// wait for b.Deadline(), or for something to happen at a connection
//		b.Tick(now)
//		b.Receive(now, conn, bytes)
//	}
//	drain: for e, ok := b.Poll(); ok; e, ok = b.Poll() {
//		switch e.Kind {
//		case rabbitmq.Send:   b.Sent(e.Conn, write(e.Conn, b.Output(e.Conn)))
//		case rabbitmq.Hangup: hangUp(e.Conn)
//		default:              // what happened, for checks and the stage
//		}
//	}
//
// One message's journey: a basic.publish is read from its connection's bytes (conn.go) and
// given to its channel (channel.go, publish.go). Its exchange finds the queues that get it
// (route.go). Each of them is a process (process.go), at one of the nodes: channels speak to
// it by commands and hear from it by notices (command.go), across nodes as well (link.go).
// If the queue may get another leader, the channel's node keeps the message meanwhile
// (outbox.go). The process has the message written down (journal.go) and copied to mirrors
// (mirrors.go), after which its publisher hears a confirm; it gives it to the consumer whose
// turn it is (consumers.go, consume.go), and forgets it when that has acknowledged it. What
// is refused, too old or too much becomes a dead letter (dead.go). states.go has the picture
// of all this.
//
// What is declared is the same at all nodes: declare.go and bind.go propose changes, changes.go makes
// them, metadata.go puts them in order, and cluster.go knows who belongs to the cluster.
// placement.go says where queues are, and policies.go what else they have. The members
// of a quorum queue agree by Raft on what it has (quorum.go, raft) and what it gives out
// (handover.go). A stream keeps what was read, in such a log too (stream.go).
//
// The other files:
//
//	for the caller       broker.go, config.go, event.go, look.go, shutdown.go
//	what is declared     topology.go, queue.go, arguments.go; values.go compares arguments and headers;
//	                     expiry.go (x-expires during a declare), numbers.go (a new queue of an old name)
//	clients              handshake.go, message.go, transaction.go, reply.go (direct reply-to),
//	                     late.go (deliveries that find their channel full)
//	the disk             store.go (when a message is safe), recover.go (reading the journal),
//	                     bodies.go (one body for many queues), repeated.go (who repeats a change waits too)
//	between nodes        records.go (all that they say), hear.go (where it arrives), forward.go (commands
//	                     and notices), unlinked.go (before a link stands), briefing.go (joining),
//	                     alarm.go (memory is short), remind.go (what a new master has missed)
//	partitions           partition.go, apart.go, disbanded.go (queues that another side lacks)
//	quorum queues        quorum_members.go, quorum_process.go, quorum_records.go
//	streams              stream_log.go
//	definitions in JSON  definitions.go, definitions_display.go, json.go, validate.go, import.go, export.go,
//	                     operator.go (operator policies)
//	containers           line.go, fifo.go
//
// Left out, of what RabbitMQ does: the protocol that streams have of their own, users
// other than one and their permissions, limits of rates, the time limit for an
// acknowledgement, and moving messages to the disk when memory is short: all are in memory
// as well.
//
// Nodes do not wait for their disks when a node goes or a mirror is synchronised. If all nodes of a
// mirrored queue stop before the disks have caught up, it may begin from a copy that lacks confirmed
// messages, as in RabbitMQ 3.10: see "RabbitMQ's cluster" in docs/commands.md.
//
// Declares and joins wait for a disk only with Config.Guests or Broker.WaitForDisk. Otherwise a new
// queue may be gone after a crash of all nodes. And a node that crashes just after another has joined
// it may begin alone, which undoes what the other has declared and confirmed since.
//
// A stream from a journal that kept it without a log has as members the copies that were whole at the
// end, and gets no others. So it has only one if the nodes were shut down one after another. To keep
// all, let the cluster become idle and end its nodes at the same moment, without Shutdown.
//
// Without Config.Guests, a quorum queue or a stream may get the number of a namesake that only another side
// of a partition has had. The two then count as one queue, and either log may replace the other.
//
// Without Config.Guests or Broker.HandOverSafely, nodes that go within a round trip of one another
// may lose confirmed messages, or never finish their shutdown.
package rabbitmq
