package rabbitmq

import "grapevine/protocols/amqp"

// ref names a channel, wherever in the cluster it is; channel 0 is the connection. A
// client may open a channel again: then it is another one, by its life.
type ref struct {
	node    int
	conn    Conn
	channel uint16
	life    uint32
}

// op is what a channel wants of a queue.
type op uint8

const (
	publish     op = iota
	acknowledge    // ids; to a stream, with their consumer's tag
	reject         // ids: they are ended
	requeue        // ids: they go back
	consume        // answered
	cancel
	get       // answered, with a message if there is one
	look      // answered by how many messages and consumers there are
	purge     // answered by how many messages there were
	resume    // the channel wants more messages
	leave     // the channel is closed
	pause     // the channel has more than it wants now
	end       // as cancel; answered, after the last message for the consumer
	reconsume // as consume, at a new master; not answered
)

// command is what a channel says to a queue's process.
type command struct {
	op           op
	from         ref
	seq          uint64 // of publish: by which the channel is told of the message; 0: it need not
	msg          *message
	origin       origin   // of publish, if it comes from an outbox
	again        bool     // of publish: it may have been delivered
	ids          []uint64 // of consume: where to begin in a stream, and queue.moves; to a classic queue, also of resume: the channel's limit
	tag          string
	noAck, alone bool
	prefetch     int
	priority     int64
	declares     amqp.Method // of look and end: the declare or delete that begins anew if the queue goes before it answers
}

// asks says whether the command is answered.
func (c *command) asks() bool {
	return c.op == consume || c.op == get || c.op == look || c.op == purge || c.op == end
}

// noticeKind is what a process tells.
type noticeKind uint8

const (
	answer    noticeKind = iota // to the command that waits for one
	deliver                     // msg, to the consumer tag
	replied                     // msg, to the address tag: see reply.go
	confirmed                   // seq is safe
	refused                     // seq was not taken
	reminded                    // the master at node id misses a request, with tag: see remind.go
)

// notice is what a queue's process tells a channel.
type notice struct {
	kind                noticeKind
	queue               *queue
	seq, id             uint64
	tag                 string
	msg                 *message
	again, noAck        bool
	count               uint32 // how often it was delivered before. From a stream: see isBeforeMove
	messages, consumers int
	err                 *amqp.Error
}
