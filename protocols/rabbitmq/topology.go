package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// What is declared: exchanges, queues, and the bindings between them.

type vhost struct {
	name      string
	exchanges map[string]*exchange
	queues    map[string]*queue
	policies  []*policy // the highest priority first
}

// exchangeKind is how an exchange chooses among its bindings.
type exchangeKind uint8

const (
	direct  exchangeKind = iota // by an equal key
	fanout                      // all
	topic                       // by a pattern of words
	headers                     // by the message's headers
)

var exchangeKinds = map[string]exchangeKind{"direct": direct, "fanout": fanout, "topic": topic, "headers": headers}

type exchange struct {
	name                          string
	kind                          exchangeKind
	durable, autoDelete, internal bool
	declared                      amqp.Table
	bindings                      []*binding            // from here, in the order in which they were made
	chosen                        map[string][]*binding // by routing key, as found before; nil after a change
	safeFrom                      uint64                // see syncFor
}

var kindNames = [...]string{direct: "direct", fanout: "fanout", topic: "topic", headers: "headers"}

// binding leads from an exchange to a queue or to another exchange.
type binding struct {
	from  *exchange
	queue *queue
	to    *exchange
	key   string
	match amqp.Table

	safeFrom uint64 // see syncFor
}

// predeclared are the exchanges that each virtual host has.
var predeclared = []struct {
	name     string
	kind     exchangeKind
	internal bool
}{
	{"amq.direct", direct, false}, {"amq.fanout", fanout, false}, {"amq.topic", topic, false},
	{"amq.headers", headers, false}, {"amq.match", headers, false}, {"amq.rabbitmq.trace", topic, true},
}

func newVhost(name string) *vhost {
	v := &vhost{name: name, exchanges: map[string]*exchange{}, queues: map[string]*queue{}}
	// The default exchange has the name "". Each queue is bound to it by its own name;
	// route knows that.
	v.exchanges[""] = &exchange{durable: true}
	for _, x := range predeclared {
		v.exchanges[x.name] = &exchange{name: x.name, kind: x.kind, durable: true, internal: x.internal}
	}
	return v
}

// find returns a binding's place in its exchange; -1: there is none like it.
func (b *binding) find() int {
	return slices.IndexFunc(b.from.bindings, func(other *binding) bool {
		return other.queue == b.queue && other.to == b.to && other.key == b.key && sameTable(other.match, b.match)
	})
}

// bind adds a binding, unless there is one like it.
func (b *binding) bind() {
	if b.find() >= 0 {
		return
	}
	b.from.bindings = append(b.from.bindings, b)
	b.from.chosen = nil
}

// unbind takes away a binding like this one.
func (b *binding) unbind() bool {
	i := b.find()
	if i < 0 {
		return false
	}
	b.from.bindings = slices.Delete(b.from.bindings, i, i+1)
	b.from.chosen = nil
	return true
}
