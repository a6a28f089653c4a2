// Package raft keeps a log the same at several nodes, as long as a majority of them
// lives: Diego Ongaro's and John Ousterhout's Raft (2014), with the
// pre-vote of Ongaro's thesis, 9.6, by which a node that was cut off does not disturb
// the others when it is back. It is made for many small groups on the same nodes,
// such as RabbitMQ's quorum queues: nobody sends heart-beats, as the caller knows
// anyhow which nodes can be reached.
//
// Duties of the caller:
//
//  1. Make a Node with New, on what its disk has of its former lives.
//  2. Say Reached and Lost when another member can be reached, or cannot any more.
//  3. Give Receive what Send has brought from other members, in order.
//  4. After each call take all out of Poll: messages to send, what is to be written
//     down, and what was decided. Hold a message back if it AwaitsDisk.
//  5. Note Last when you write, and give it to Synced when the disk has all that.
//  6. Call Tick when the Deadline is due. Time is in microseconds.
//  7. Now and then, give Compact what the log so far has come to.
//
// One entry's journey: Propose appends it at the leader, which sends it to the
// others. When a majority has it on disk, the leader among them or not, it is
// decided, and every member hears so by Decided, in the order of the log.
package raft
