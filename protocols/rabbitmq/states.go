package rabbitmq

import "grapevine/protocols/amqp"

// Theory of operation. A message that was published is in as many queues as it was
// routed to, and has a life of its own in each:
//
//	          ┌──────────────── requeue, its channel closes ───────────────┐
//	          ▼                                                            │
//	publish ─▶ ready ──deliver──▶ unacknowledged ──acknowledge, reject──▶ gone
//	          │
//	          └─ too old, too many, purged, its queue is deleted ────────▶ gone
//
// With no-ack it is gone as soon as it was delivered. What was rejected, was too
// old or too many is published once more, to the queue's dead letter exchange, if
// it has one.
//
// The table below is a connection's life: what a client is to say in each phase.

// phase is where a connection is in its life.
type phase uint8

const (
	greeting phase = iota // the protocol's header is to come
	starting              // connection.start was sent
	tuning                // connection.tune was sent
	opening
	open
	closing // connection.close was sent: nothing counts but its answer
	over    // it is hung up on when its output is sent
	phases
)

// expected is the method that a client is to say; 0: the handshake waits for none.
var expected = [phases]amqp.ID{
	starting: new(amqp.ConnectionStartOk).ID(),
	tuning:   new(amqp.ConnectionTuneOk).ID(),
	opening:  new(amqp.ConnectionOpen).ID(),
}
