package activemq

import (
	"maps"
	"slices"
)

// What a broker holds, to look at: for checks, cards and people.

// QueueState is a queue in numbers.
type QueueState struct {
	Name           string
	Waiting, Given int // to no consumer yet; to one that has not acknowledged
	Consumers      int
}

// Queues returns the state of all queues, in the order in which they were made.
func (b *Broker) Queues() []QueueState {
	states := make([]QueueState, len(b.inOrder))
	for i, q := range b.inOrder {
		states[i] = QueueState{Name: q.is.String(), Waiting: q.waiting(), Given: q.given, Consumers: len(q.subs)}
	}
	return states
}

// Held is a message that waits, or was given to a consumer that has not
// acknowledged it.
type Held struct {
	Message string // its message-id
	Body    []byte // not to be changed
	Given   bool
	Again   bool // it was given before
}

// Queue returns what is in a queue, "/queue/orders": first what consumers have.
func (b *Broker) Queue(name string) (all []Held) {
	for _, q := range b.inOrder {
		if q.is.String() != name {
			continue
		}
		for _, s := range b.subs {
			for _, e := range s.taken {
				if e.queue == q {
					all = append(all, e.held())
				}
			}
		}
		for _, list := range [...][]*entry{q.again, q.page, q.rows[0], q.rows[1]} {
			for _, e := range list {
				all = append(all, e.held())
			}
		}
	}
	return all
}

// Subscriber returns what is kept for a durable subscriber.
func (b *Broker) Subscriber(client, name string) (all []Held) {
	d := b.durable(client, name)
	if d == nil {
		return nil
	}
	if d.sub != nil {
		for _, e := range d.sub.taken {
			all = append(all, e.held())
		}
	}
	for _, e := range d.backlog {
		all = append(all, e.held())
	}
	return all
}

// Gathered returns what was sent in transactions that are not committed: nobody gets it.
func (b *Broker) Gathered() (all []Held) {
	for _, id := range slices.Sorted(maps.Keys(b.conns)) {
		txs := b.conns[id].txs
		for _, name := range slices.Sorted(maps.Keys(txs)) {
			for _, s := range txs[name].sends {
				all = append(all, Held{Message: s.id, Body: s.body})
			}
		}
	}
	return all
}

func (e *entry) held() Held { return Held{e.id, e.body, e.state != waiting, e.returns > 0} }

// Memory returns how many bytes messages take up, and Config.MemoryBytes.
func (b *Broker) Memory() (used, limit int64) { return b.used, b.config.MemoryBytes }

// Waiting is how many SENDs wait for room.
func (b *Broker) Waiting() int { return len(b.blocked) + len(b.parked) }
