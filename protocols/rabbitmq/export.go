package rabbitmq

import (
	"slices"

	"grapevine/protocols/amqp"
)

// Import makes what the virtual host "/" lacks, as `rabbitmqctl import_definitions`
// does: an exchange or a queue that is there stays as it is, a policy is replaced.
// An error comes before anything is changed.
func (b *Broker) Import(now int64, d *Definitions) error {
	changes, err := b.changesOf(d)
	if b.now = now; err == nil {
		b.makeAll(now, changes)
		b.settle(now)
	}
	return err
}

// Lacks is the error that Import would give.
func (b *Broker) Lacks(d *Definitions) error {
	_, err := b.changesOf(d)
	return err
}

func (b *Broker) changesOf(d *Definitions) (all []change, err error) {
	const vhost = "/"
	v := b.vhosts[vhost]
	if v == nil {
		return nil, &DefinitionError{"virtual host", vhost, "it is not there"}
	}
	exchanges, queues := map[string]bool{}, map[string]bool{}
	for _, p := range d.Policies {
		all = append(all, &policyMade{vhost, p.Name, amqp.LongString(p.Pattern), p.ApplyTo, uint64(p.Priority), amqp.Table(p.Definition)})
	}
	for _, x := range d.Exchanges {
		if exchanges[x.Name] = true; v.exchanges[x.Name] == nil {
			all = append(all, &exchangeMade{vhost, amqp.ExchangeDeclare{Exchange: x.Name, Type: x.Type, Durable: x.Durable, AutoDelete: x.AutoDelete, Internal: x.Internal, Declared: amqp.Table(x.Arguments)}})
		}
	}
	for _, q := range d.Queues {
		if queues[q.Name] = true; v.queues[q.Name] == nil {
			all = append(all, &queueMade{VHost: vhost, QueueDeclare: amqp.QueueDeclare{Queue: q.Name, Durable: q.Durable, AutoDelete: q.AutoDelete, Declared: amqp.Table(q.Arguments)}})
		}
	}
	if limit := b.config.Limits.MaxQueues; len(v.exchanges)+len(exchanges) > limit || len(v.queues)+len(queues) > limit {
		return nil, amqp.Errorf(amqp.PreconditionFailed, "at most %d exchanges and as many queues are allowed", limit)
	}
	for _, n := range d.Bindings {
		toExchange := n.DestinationType == "exchange"
		missing := ""
		switch {
		case !exchanges[n.Source] && v.exchanges[n.Source] == nil:
			missing = "exchange " + n.Source
		case toExchange && !exchanges[n.Destination] && v.exchanges[n.Destination] == nil:
			missing = "exchange " + n.Destination
		case !toExchange && !queues[n.Destination] && v.queues[n.Destination] == nil:
			missing = "queue " + n.Destination
		}
		if missing != "" {
			return nil, &DefinitionError{"binding", n.Source + " → " + n.Destination, "there is no " + missing}
		}
		all = append(all, &bindingMade{VHost: vhost, From: n.Source, To: n.Destination, ToExchange: toExchange, Key: n.RoutingKey, Match: amqp.Table(n.Arguments)})
	}
	return all, nil
}

// makeAll makes one change after the other.
func (b *Broker) makeAll(now int64, all []change) {
	if len(all) == 0 {
		return
	}
	if m, ok := all[0].(*queueMade); ok {
		s, _ := readSettings(m.Declared)
		m.Leader = uint8(b.place(s.place, false))
	}
	b.change(now, all[0], func() { b.makeAll(b.now, all[1:]) })
}

// Export returns what the virtual host "/" has, so that a real RabbitMQ takes it: all
// but what goes with a connection, or with the broker. RabbitMQ 4 refuses a policy for mirrors.
func (b *Broker) Export() *Definitions {
	const vhost = "/"
	d := &Definitions{VirtualHosts: []VirtualHostDefinition{{vhost}}}
	b.eachChange(func(c change) {
		switch m := c.(type) {
		case *policyMade:
			if m.VHost == vhost {
				d.Policies = append(d.Policies, PolicyDefinition{vhost, m.Name, string(m.Pattern), m.ApplyTo, Arguments(m.Definition), int64(m.Priority)})
			}
		case *exchangeMade:
			if m.VHost == vhost && m.Durable {
				d.Exchanges = append(d.Exchanges, ExchangeDefinition{m.Exchange, vhost, m.Type, m.Durable, m.AutoDelete, m.Internal, Arguments(m.Declared)})
			}
		case *queueMade:
			if m.VHost == vhost && m.durable(b) {
				s, _ := readSettings(m.Declared)
				d.Queues = append(d.Queues, QueueDefinition{m.Queue, vhost, s.kind, m.Durable, m.AutoDelete, Arguments(m.Declared)})
			}
		case *bindingMade:
			if m.VHost == vhost && m.durable(b) {
				to := "queue"
				if m.ToExchange {
					to = "exchange"
				}
				d.Bindings = append(d.Bindings, BindingDefinition{m.From, vhost, m.To, to, m.Key, Arguments(m.Match)})
			}
		}
	})
	if mirrored := b.config.Policy.definition(); mirrored != nil && !slices.ContainsFunc(d.Policies, func(p PolicyDefinition) bool { return p.Name == "mirrors" }) {
		d.Policies = append(d.Policies, PolicyDefinition{vhost, "mirrors", ".*", "queues", Arguments(mirrored), lowestPriority})
	}
	return d
}

// lowestPriority is that of the policy which a broker is configured with: any other goes before.
const lowestPriority = -1
