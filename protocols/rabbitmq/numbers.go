package rabbitmq

import "grapevine/protocols/amqp"

// A node that was down or apart may have the log of a queue that the others have dropped. A new queue of
// that name must get another number, or the old log would be taken for its own and replace its messages.
//
// So a node keeps the highest number on its disk, and tells it on each new link. That
// is enough: any majority of the same members has one that knew the old queue.

// queuesNumbered says up to which number queues have been made, including those that are gone.
type queuesNumbered struct{ Last uint64 }

func (*queuesNumbered) ID() amqp.ID                       { return ownClass | 29 }
func (m *queuesNumbered) Arguments(see func(string, any)) { see("last", &m.Last) }

// keepsNumbers says whether this node stores and tells the highest number. Without Guests it
// begins when a quorum queue or a stream is deleted, so that other runs keep their digests.
func (b *Broker) keepsNumbers() bool { return b.config.Guests || b.deleted }

func (b *Broker) noteNumbers(m *queuesNumbered) {
	b.lastQueue, b.deleted = max(b.lastQueue, m.Last), true
}
