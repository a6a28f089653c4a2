package kafka

import (
	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Join puts Kafka on a network with other systems, for queue/compare: a broker, and a
// topic with a partition for each consumer.
func Join(net *sim.Network, l *messages.Load) *messages.Lane {
	settings := quickBroker(broker.Settings{Partitions: int32(l.Consumers)})
	settings.GroupInitialDelayMicros = int64(100 * sim.Millisecond)
	p := plan{
		brokers: 1, producers: 1, consumers: l.Consumers, topics: []string{"orders"}, records: l.Messages, size: l.Size, keys: l.Keys, inTurn: true,
		starts: l.From, every: l.Every, work: l.WorkOf, group: func(int) string { return "workers" }, patience: 2 * sim.Second, idle: quickIdle, repeats: true,
		consume: quickConsumer(l.Link),
		end:     120*sim.Second + sim.Time(l.Messages)*(l.Every+l.WorkOf(0)),
		link:    l.Link, disk: messages.BrokerDisk(), lane: "kafka-", kinds: laneKinds[:],
	}
	if l.Safe {
		p.produce = client.ProducerConfig{Acks: client.AcksAll, Idempotent: true}
	} else {
		p.produce, p.commit = client.ProducerConfig{Acks: client.AcksNone}, commitAuto
		settings.FlushEach = false
	}
	p.settings = settings
	first := sim.RoleID(net.Roles())
	w := join(net, p)
	world := w.world()
	world.State = func(node sim.NodeID) uint8 {
		state := w.state(node)
		if state == stateLeads && len(w.waitAt(node)) == 0 {
			state = stateIdle
		}
		return laneStates[state]
	}
	return &messages.Lane{History: &w.history.History, World: world, Roles: []sim.RoleID{first, first + 1, first + 2}, Over: w.over, Holds: w.waitAt, Works: w.worksOn,
		TooFar: tooFar(l.Link),
		Sent:   func() (packets, bytes int) { return messages.Sum(w.producers.Sent, w.brokers.Sent, w.consumers.Sent) }}
}

var laneKinds = [...]uint8{
	kindProduce: messages.LaneMessage, kindAck: messages.LaneConfirm, kindFetch: messages.LaneAsk, kindRecords: messages.LaneMessage, kindCopy: messages.LaneControl,
	kindGroup: messages.LaneAck, kindControl: messages.LaneControl, kindTxn: messages.LaneControl, kindOther: messages.LaneControl, kindTransport: messages.LaneTransport,
}

var laneStates = [...]uint8{stateIdle: messages.LaneIdle, stateBusy: messages.LaneBusy, stateLeads: messages.LaneBusy, stateApart: messages.LaneApart, stateFollows: messages.LaneIdle}

// waitAt are the records that a broker has and the group has not committed.
func (w *cluster) waitAt(node sim.NodeID) (numbers []int) {
	role, member := w.split(node)
	if role != roleBroker {
		return nil
	}
	b := w.brokers.Member(member)
	if b == nil || b.broker == nil {
		return nil
	}
	b = b.keeper()
	for part := range w.plan.settings.Partitions {
		p, ok := b.broker.Partition(w.plan.topics[0], part)
		if !ok {
			continue
		}
		b.look(&p, max(0, b.broker.Committed(w.plan.group(0), p.Topic, part)), b.end(&p), func(r logRecord) {
			if r.number >= 0 {
				numbers = append(numbers, r.number)
			}
		})
	}
	return numbers
}
