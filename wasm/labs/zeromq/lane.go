package zeromq

import (
	"grapevine/protocols/zeromq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Join puts ZeroMQ on a network with other systems, for queue/compare: a PUSH and its
// PULLs. To be safe it can only find out soon that a PULL is gone, and send it no more.
func Join(net *sim.Network, l *messages.Load) *messages.Lane {
	p := plan{
		pattern: pushPull, senders: 1, receivers: l.Consumers, messages: l.Messages, size: l.Size, hwm: 1000, wait: l.From, every: l.Every, work: l.Work, slow: l.Slow,
		options: zeromq.Options{LingerMicros: -1, SendHWM: 1000, RecvHWM: 1000}, link: l.Link, lane: "zeromq-", kinds: laneKinds[:],
	}
	if l.Safe {
		p.options.Immediate, p.options.HeartbeatMicros = true, int64(messages.Heartbeat(l.Link))
		if lull := Patience(l.Link, l.Messages, l.Size); lull > messages.Heartbeat(l.Link) {
			p.lull = lull
		}
	}
	first := sim.RoleID(net.Roles())
	w := join(net, p)
	world := w.world()
	world.State = func(node sim.NodeID) uint8 { return laneStates[w.state(node)] }
	return &messages.Lane{History: &w.History, World: world, Roles: []sim.RoleID{first, first + 1}, Over: w.over, Holds: w.waitAt, Works: w.worksOn,
		TooFar: messages.TooFar(l.Link, 4, greetsWithin, lab.Text{En: "ZeroMQ's sockets", Zh: "ZeroMQ 的套接字"}),
		Sent:   func() (packets, bytes int) { return messages.Sum(w.senders.Sent, w.receivers.Sent) }}
}

// Patience is how long a lane's socket may wait for a frame after its PING. Where messages can fill a
// stream, the next one may need a round trip for each half window.
func Patience(link sim.Link, count, size int) sim.Time {
	limits, beat := sim.DefaultLimits(), messages.Heartbeat(link)
	half := limits.SendBytes / 2
	if count*size < half {
		return beat
	}
	return max(beat, sim.Time(size/half+2)*(2*lab.Longest(link)+limits.AckDelay))
}

// excuse keeps a socket from giving up a peer that is silent only because messages fill the stream.
// A longer timeout would also find a dead peer later.
func (n *node) excuse(h *sim.Host, e *end) {
	const pingsBytes = 64 // more than the PINGs and PONGs of a round trip
	w, now := n.w, h.Now()
	beat := sim.Time(w.plan.options.HeartbeatMicros)
	for _, pipe := range e.socket.Look() {
		s := e.Stream(pipe.ID)
		if s == nil {
			continue
		}
		heard := n.heard[s.ID()]
		if now-heard < beat || now-heard >= beat+w.plan.lull || lab.Severed(w.net, h.Self(), s.Peer(), heard, now) {
			continue
		}
		// A PUSH would lose what its stream has yet to take, a PULL what is on its way.
		if len(e.socket.Output(pipe.ID)) > 0 || lab.UnderWay(w.net, w.first, w.senders.Host(0), func(out *sim.Stream) bool {
			return out.Peer() == h.Self() && out.Unacknowledged() > pingsBytes
		}) {
			e.socket.Receive(int64(now), pipe.ID, nil) // counts as a sign of life
		}
	}
}

var laneKinds = [...]uint8{kindMessage: messages.LaneMessage, kindControl: messages.LaneControl, kindTransport: messages.LaneTransport}

var laneStates = [...]uint8{stateIdle: messages.LaneIdle, stateWorks: messages.LaneBusy, stateWaits: messages.LaneBusy, stateOver: messages.LaneIdle}

// waitAt are the messages that wait in a node's socket.
func (w *world) waitAt(node sim.NodeID) (numbers []int) {
	n := w.node(node)
	if n == nil || !w.net.Up(node) {
		return nil
	}
	for _, e := range n.ends {
		for _, p := range e.socket.Look() {
			numbers = append(numbers, w.numbers(p.Out)...)
			numbers = append(numbers, w.numbers(p.In)...)
		}
	}
	return numbers
}

func (w *world) worksOn(member int) (messages.Work, bool) {
	n := w.receivers.Member(member)
	if n == nil || !n.works {
		return messages.Work{}, false
	}
	number, _ := w.Number(n.job)
	return messages.Work{Number: number, Since: n.since, Until: n.since + messages.WorkOf(w.plan.work, w.plan.slow, member)}, true
}
