package activemq

import (
	"grapevine/protocols/stomp"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Join puts ActiveMQ on a network with other systems, for queue/compare.
func Join(net *sim.Network, l *messages.Load) *messages.Lane {
	p := plan{
		producers: 1, consumers: l.Consumers, messages: l.Messages, size: l.Size, starts: l.From, every: l.Every, work: l.Work, slow: l.Slow,
		heartbeat: messages.Heartbeat(l.Link), ack: stomp.AckAuto, prefetch: 1000, workers: 1, store: true, memory: laneMemory, version: "1.2",
		link: l.Link, lane: "activemq-", kinds: laneKinds[:],
	}
	if l.Safe {
		p.ack, p.prefetch, p.persistent, p.receipts, p.insists = stomp.AckIndividual, 1, true, true, true
	}
	first := sim.RoleID(net.Roles())
	w := join(net, p)
	world := w.world()
	world.State = func(node sim.NodeID) uint8 { return laneStates[w.state(node)] }
	return &messages.Lane{History: &w.History, World: world, Roles: []sim.RoleID{first, first + 1, first + 2}, Over: w.over, Holds: w.waitAt,
		Works: messages.WorksOn(w.consumers.Member, func(c *consumer) []job { return c.jobs }),
		Sent:  func() (packets, bytes int) { return messages.Sum(w.producers.Sent, w.servers.Sent, w.consumers.Sent) }}
}

var laneKinds = [...]uint8{
	kindSend: messages.LaneMessage, kindMessage: messages.LaneMessage, kindAck: messages.LaneAck, kindNack: messages.LaneAck, kindReceipt: messages.LaneConfirm,
	kindError: messages.LaneConfirm, kindControl: messages.LaneControl, kindBeat: messages.LaneControl, kindTransport: messages.LaneTransport, kindTransaction: messages.LaneControl,
}

var laneStates = [...]uint8{stateIdle: messages.LaneIdle, stateBusy: messages.LaneBusy, stateStuck: messages.LaneBusy, stateApart: messages.LaneApart}

// waitAt are the messages that a node has for others, or for its own work.
func (w *world) waitAt(node sim.NodeID) (numbers []int) {
	_, s, c := w.split(node)
	switch {
	case s != nil:
		return w.holds(w.holder())
	case c != nil && w.net.Up(node):
		for i := range c.inbox {
			numbers = append(numbers, c.inbox[i].number)
		}
	}
	return numbers
}
