package rabbitmq

import (
	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Join puts RabbitMQ on a network with other systems, for queue/compare.
func Join(net *sim.Network, l *messages.Load) *messages.Lane {
	p := plan{
		producers: 1, brokers: 1, consumers: l.Consumers, messages: l.Messages, size: l.Size, starts: l.From, every: l.Every, work: l.Work, slow: l.Slow,
		heartbeat: messages.Heartbeat(l.Link), noAck: true, recovers: true, topology: topologyOf("default", nil), cluster: rabbitmq.Config{Name: "rabbit@broker-0"},
		diskFirst: l.DiskFirst, link: l.Link, beatBytes: laneBeatBytes(l.Link), lane: "rabbitmq-", kinds: laneKinds[:],
	}
	if l.Safe {
		p.noAck, p.prefetch, p.confirms, p.persistent = false, 1, true, true
	}
	first := sim.RoleID(net.Roles())
	w := join(net, p)
	world := w.world()
	world.State = func(node sim.NodeID) uint8 { return laneStates[w.state(node)] }
	return &messages.Lane{History: &w.History, World: world, Roles: []sim.RoleID{first, first + 1, first + 2}, Over: w.over, Holds: w.waitAt,
		Works:  messages.WorksOn(w.consumers.Member, func(c *consumer) []job { return c.jobs }),
		TooFar: messages.TooFar(l.Link, 4, greetsWithin, lab.Text{En: "RabbitMQ's clients", Zh: "RabbitMQ 的客户端"}),
		Sent:   func() (packets, bytes int) { return messages.Sum(w.producers.Sent, w.servers.Sent, w.consumers.Sent) }}
}

// laneBeatBytes is what a lane's heartbeats, two a period, come to before the first is acknowledged.
func laneBeatBytes(link sim.Link) int {
	const size = 8
	every := messages.Heartbeat(link) / 2
	return size * int(1+2*(link.Delay+link.Jitter)/every)
}

var laneKinds = [...]uint8{
	kindPublish: messages.LaneMessage, kindDeliver: messages.LaneMessage, kindAck: messages.LaneAck, kindNack: messages.LaneAck, kindConfirm: messages.LaneConfirm,
	kindReturn: messages.LaneConfirm, kindControl: messages.LaneControl, kindBeat: messages.LaneControl, kindForward: messages.LaneMessage,
	kindCopy: messages.LaneControl, kindCluster: messages.LaneControl, kindTransport: messages.LaneTransport, kindCommit: messages.LaneControl,
	kindReject: messages.LaneAck,
}

var laneStates = [...]uint8{stateIdle: messages.LaneIdle, stateBusy: messages.LaneBusy, stateShut: messages.LaneApart, stateApart: messages.LaneApart,
	stateQueueless: messages.LaneIdle}

// waitAt are the messages that a node has for others, or for its own work.
func (w *world) waitAt(node sim.NodeID) (numbers []int) {
	_, s, c := w.split(node)
	switch {
	case s != nil:
		b := w.holder(s.member)
		if b == nil {
			return nil
		}
		for _, m := range b.Queue("/", w.plan.topology.last()) {
			if number, ok := w.Number(m.Body); ok {
				numbers = append(numbers, number)
			}
		}
	case c != nil && w.net.Up(node):
		for i := range c.inbox {
			numbers = append(numbers, c.inbox[i].number)
		}
	}
	return numbers
}
