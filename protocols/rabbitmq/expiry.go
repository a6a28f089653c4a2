package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// A declare waits for the disk and the other nodes, perhaps for longer than the queue's x-expires.
// If the channel then found the queue gone and made it again, it would never answer. So with Guests or WaitForDisk
// a queue that is led at the channel's node stays until the answer, and any other is made only once.

// expiring is a queue with x-expires that a channel has made, and not yet answered for.
type expiring struct {
	name string // "": there is none
	from int64  // when it can expire at the earliest
}

func (ch *channel) noteExpiring(now int64, name string, declared amqp.Table) {
	b := ch.conn.broker
	if !b.changesMayWait() {
		return
	}
	q := queue{vhost: ch.conn.vhost, name: name, declared: declared}
	if b.govern(&q); q.settings.expires >= 0 { // a policy may set it
		ch.expiring = expiring{name, now + q.settings.expires}
	}
}

// isBeingDeclared says whether a queue is expiring at one of this node's channels.
func (b *Broker) isBeingDeclared(q *queue) bool {
	return slices.ContainsFunc(sorted(b.conns), func(id Conn) bool {
		c := b.conns[id]
		return c.waiting > 0 && c.vhost == q.vhost &&
			slices.ContainsFunc(sorted(c.channels), func(n uint16) bool { return c.channels[n].expiring.name == q.name })
	})
}
