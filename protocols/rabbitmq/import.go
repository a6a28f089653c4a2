package rabbitmq

import "grapevine/protocols/amqp"

// Import makes what the virtual host "/" lacks, as `rabbitmqctl import_definitions`
// does: an exchange or a queue that is there stays as it is, a policy is replaced.
// An error comes before anything is changed.
func (b *Broker) Import(now int64, d *Definitions) error {
	return b.ImportSetup(now, &Setup{Definitions: d})
}

// ImportSetup is Import with the operator policies, but for what s.PassedOver names.
func (b *Broker) ImportSetup(now int64, s *Setup) error {
	changes, err := b.changesOf(s.Definitions)
	if b.now = now; err == nil {
		limits, _ := s.operatorChanges()
		b.imports++
		b.makeAll(now, append(limits, changes...))
		b.settle(now)
	}
	return err
}

// Importing says whether an import is under way. In a cluster each of its changes takes a round
// trip, and another import is refused if it needs what is not made yet.
func (b *Broker) Importing() bool { return b.imports > 0 }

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
	exchanges, queues := map[string]bool{}, map[string]bool{} // the new ones
	for _, p := range d.Policies {
		all = append(all, &policyMade{vhost, p.Name, amqp.LongString(p.Pattern), p.ApplyTo, uint64(p.Priority), amqp.Table(p.Definition), false})
	}
	for _, x := range d.Exchanges {
		if v.exchanges[x.Name] == nil {
			exchanges[x.Name] = true
			all = append(all, &exchangeMade{vhost, amqp.ExchangeDeclare{Exchange: x.Name, Type: x.Type, Durable: x.Durable, AutoDelete: x.AutoDelete, Internal: x.Internal, Declared: amqp.Table(x.Arguments)}})
		}
	}
	for _, q := range d.Queues {
		if v.queues[q.Name] == nil {
			queues[q.Name] = true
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
		b.imports--
		return
	}
	if m, ok := all[0].(*queueMade); ok {
		s, _ := readSettings(m.Declared)
		m.Leader = uint8(b.place(s.place, false))
	}
	b.change(now, all[0], func() { b.makeAll(b.now, all[1:]) })
}
