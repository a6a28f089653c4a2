package rabbitmq

import (
	"cmp"
	"math"
	"slices"
)

// What a broker holds, to look at: for checks, cards and people.

// QueueState is a queue as this node sees it.
type QueueState struct {
	Name, Kind string // Kind: "classic", "quorum" or "stream"
	Leader     int    // the node with its master
	Mirrors    []int  // the oldest first; of a quorum queue or a stream its other members
	Synced     []int  // those that have all that the master has, and the master
	// Serves says whether the master can be used; its own node alone knows the rest.
	Serves                    bool
	Ready, Unacked, Consumers int
	// DeadLetters is the exchange that gets what leaves the queue unwanted; "": none, or
	// the default one.
	DeadLetters string
	// Unread says that a quorum queue's or a stream's messages are still in the log with which this node has
	// begun: they are not counted until a leader says what is decided.
	Unread bool
}

// Queues returns the queues of a virtual host, by name.
func (b *Broker) Queues(vhost string) (all []QueueState) {
	v := b.vhosts[vhost]
	if v == nil {
		return nil
	}
	for _, name := range sorted(v.queues) {
		q := v.queues[name]
		s := QueueState{Name: name, Kind: q.settings.kind, Leader: q.leader, Mirrors: slices.Clone(q.mirrors), Serves: b.running.has(q.leader), DeadLetters: q.settings.deadExchange}
		s.Unread = q.kept != nil && b.standing != stopped || q.quorum != nil && q.quorum.unread
		q.synced.each(func(node int) { s.Synced = append(s.Synced, node) })
		if p := q.process; p != nil && q.leader == b.self {
			s.Serves = b.standing == running && p.leading
			s.Ready, s.Unacked, s.Consumers = p.count, p.taken.len(), len(p.consumers)
		}
		all = append(all, s)
	}
	return all
}

// Held is a message that a node has in a queue.
type Held struct {
	Body  []byte // not to be changed
	Given bool   // to a consumer that has not acknowledged it
	Again bool   // it was delivered before
}

// Queue returns what this node has of a queue, its master's or its mirror's, in order.
func (b *Broker) Queue(vhost, name string) []Held {
	all, _ := b.look(vhost, name, math.MaxInt, (*process).byPlace)
	return all
}

// Front returns the first messages of Queue, and how many more there are. In a queue
// with priorities those come first that were delivered, in that order, and then the most
// urgent ones.
func (b *Broker) Front(vhost, name string, most int) (front []Held, more int) {
	return b.look(vhost, name, most, (*process).byTurn)
}

func (b *Broker) look(vhost, name string, most int, compare func(p *process, a, b *entry) int) (front []Held, more int) {
	v := b.vhosts[vhost]
	if v == nil || v.queues[name] == nil || v.queues[name].process == nil {
		return nil, 0
	}
	p := v.queues[name].process
	var entries []*entry
	add := func(f *fifo, most int) {
		entries = append(entries, f.all()[:min(most, f.len())]...)
		more += f.len()
	}
	for i := range p.ready {
		add(&p.ready[i], most)
	}
	if p.queue.settings.maxPriority > 0 {
		add(&p.taken, math.MaxInt) // they are kept by their place, which is not their turn
	} else {
		add(&p.taken, most)
	}
	slices.SortFunc(entries, func(a, b *entry) int { return compare(p, a, b) })
	for _, e := range entries[:min(most, len(entries))] {
		front = append(front, Held{e.msg.Body, p.isTaken(e), e.again})
	}
	return front, more - len(front)
}

// isTaken says whether a message was delivered, and is not acknowledged.
func (p *process) isTaken(e *entry) bool { return p.taken.get(e.id) != nil }

func (p *process) byPlace(a, b *entry) int {
	if p.queue.isQuorum() && a.priority != b.priority {
		return int(b.priority) - int(a.priority) // what came back is first
	}
	return cmp.Compare(a.id, b.id)
}

func (p *process) byTurn(a, b *entry) int {
	if p.queue.settings.maxPriority <= 0 {
		return p.byPlace(a, b)
	}
	switch given, other := p.isTaken(a), p.isTaken(b); {
	case given && other:
		return cmp.Compare(a.turn, b.turn)
	case given:
		return -1
	case other:
		return 1
	}
	return cmp.Or(cmp.Compare(b.priority, a.priority), cmp.Compare(a.id, b.id))
}

// Gathered returns the bodies of messages that were published in transactions which are
// not committed: no queue has them.
func (b *Broker) Gathered() (bodies [][]byte) {
	for _, id := range sorted(b.conns) {
		c := b.conns[id]
		for _, number := range sorted(c.channels) {
			for _, p := range c.channels[number].tx.published {
				bodies = append(bodies, p.msg.Body)
			}
		}
	}
	return bodies
}

// ExchangeState is an exchange with its bindings.
type ExchangeState struct {
	Name, Type string
	Bindings   []BindingState
}

// BindingState leads to a queue, or to another exchange.
type BindingState struct {
	To, Key    string
	ToExchange bool
}

// Exchanges returns those that were declared, and of the broker's own those that
// have bindings; by name.
func (b *Broker) Exchanges(vhost string) (all []ExchangeState) {
	v := b.vhosts[vhost]
	if v == nil {
		return nil
	}
	for _, name := range sorted(v.exchanges) {
		x := v.exchanges[name]
		if len(x.bindings) == 0 && (name == "" || reserved(name)) {
			continue
		}
		s := ExchangeState{Name: name, Type: kindNames[x.kind]}
		for _, other := range x.bindings {
			if other.to != nil {
				s.Bindings = append(s.Bindings, BindingState{other.to.name, other.key, true})
			} else {
				s.Bindings = append(s.Bindings, BindingState{other.queue.name, other.key, false})
			}
		}
		all = append(all, s)
	}
	return all
}

// Serves says whether clients are served.
func (b *Broker) Serves() bool { return b.standing == running }

// Runs are the nodes with which this one runs.
func (b *Broker) Runs() (nodes []int) {
	b.running.each(func(node int) { nodes = append(nodes, node) })
	return nodes
}
