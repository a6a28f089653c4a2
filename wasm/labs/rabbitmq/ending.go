package rabbitmq

import (
	"slices"

	"grapevine/protocols/rabbitmq"
	"grapevine/wasm/lab"
	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// over says that the story is told: all messages are sent, and of those that are
// left in queues none can be worked on.
func (w *world) over() bool {
	last := max(w.Changed, messages.LastAction(w.net))
	if w.net.Now() < max(last, w.plan.arrives(w.plan.consumers-1))+messages.Quiet {
		return false
	}
	for i := range w.plan.producers {
		if w.net.Up(w.first+sim.NodeID(i)) && (w.Made[i] < w.plan.messages || w.Waiting[i] > 0 || len(w.producers.Member(i).ordered) > 0) {
			return false
		}
	}
	done := true
	w.eachBroker(func(_ int, b *rabbitmq.Broker) {
		w.eachQueue(b, func(_ string, q *rabbitmq.QueueState) {
			done = done && !(q.Serves && q.Consumers > 0 && q.Ready+q.Unacked > 0)
		})
	})
	w.eachConsumer(func(_ int, c *consumer) { done = done && len(c.jobs)+len(c.inbox) == 0 && !w.returns(c) })
	return done && !w.awaitsPromotion() && !w.regroups() && !w.mayBegin(last) && !w.awaitsTakers() && !w.awaitsConsumer() && !w.underWay() && !w.forwards() && !w.arriving() &&
		!w.awaitsReturn() && !w.awaitsParts()
}

// hasEnded says that the story is told, that its time is up, or that nothing is left to happen.
// Programs outside set no time, and may always come.
func (w *world) hasEnded() bool {
	return w.over() || !w.outside && (w.net.TimeIsUp(w.length()) && !w.mayArrive() || w.net.Next() > sim.Forever)
}

// awaitsPromotion says whether two brokers were parted so lately that they have yet to miss one
// another, to promote a mirror, and to hear from its consumers again.
func (w *world) awaitsPromotion() bool {
	before := max(0, w.net.Now()-sim.Time(w.plan.cluster.TickMicros)-messages.Quiet)
	for i := range w.plan.brokers {
		for j := range i {
			if a, b := w.broker(i), w.broker(j); !lab.Reaches(w.net, a, b) && !lab.Severed(w.net, a, b, before, before) {
				return true
			}
		}
	}
	return false
}

// regroups says whether the brokers, which all reach one another, have yet to serve again: with
// a leader for each quorum queue, and as one cluster, unless they ignore partitions.
func (w *world) regroups() (some bool) {
	for i := range w.plan.brokers {
		s := w.servers.Member(i)
		if s == nil || s.stops || w.plan.brokers == 1 {
			return false
		}
		for j := range i {
			if !lab.Reaches(w.net, w.broker(i), w.broker(j)) {
				return false
			}
		}
		some = some || !s.serves() || w.plan.cluster.Partitions != rabbitmq.Ignore && len(s.broker.Runs()) < w.plan.brokers
	}
	return some || w.elects()
}

// beginsWithin is how long brokers take to start anew, dial and listen for others, beside their links' delays.
const beginsWithin = 7 * sim.Second

// mayBegin says whether brokers that are out of service since an instant may yet serve without those that are away.
func (w *world) mayBegin(since sim.Time) bool {
	if link := &w.plan.link; w.plan.brokers == 1 || w.net.Now() >= since+beginsWithin+40*(link.Delay+link.Jitter) {
		return false
	}
	living, serving := 0, 0
	for i := range w.plan.brokers {
		if s := w.servers.Member(i); s != nil && w.net.Up(w.broker(i)) && !s.stops {
			if living++; s.serves() {
				serving++
			}
		}
	}
	if 2*living > w.plan.brokers {
		return serving == 0 || w.elects()
	}
	return living > 0 && serving == 0 && w.plan.cluster.Partitions != rabbitmq.PauseMinority
}

// elects says whether a quorum queue or a stream has no leader.
func (w *world) elects() bool {
	var all, led []string
	w.eachBroker(func(member int, b *rabbitmq.Broker) {
		w.eachQueue(b, func(_ string, q *rabbitmq.QueueState) {
			if q.Kind != "classic" {
				all = append(all, q.Name)
			}
			if q.Leader == member && q.Serves {
				led = append(led, q.Name)
			}
		})
	})
	return slices.ContainsFunc(all, func(name string) bool { return !slices.Contains(led, name) })
}

// awaitsTakers says whether messages wait, and the cluster has changed so lately that consumers
// may have yet to find their queue.
func (w *world) awaitsTakers() bool {
	if w.net.Now() < w.regrouped+messages.Quiet {
		for number := range w.All {
			if w.fateSoFar(number) == inQueue {
				return true
			}
		}
	}
	return false
}

// awaitsConsumer says whether a broker has messages for a consumer that it reaches. In a cluster,
// only one counts that has yet to subscribe: the others may be with the other side of a partition.
func (w *world) awaitsConsumer() (some bool) {
	w.eachBroker(func(self int, b *rabbitmq.Broker) {
		w.eachConsumer(func(member int, c *consumer) {
			waits := func(q rabbitmq.QueueState) bool { return q.Name == c.queue() && q.Ready > 0 }
			comes := !c.resigned() && (w.plan.brokers == 1 || !c.isOpen() || c.asking > 0)
			some = some || comes && b.Serves() && slices.ContainsFunc(b.Queues(c.vhost), waits) && lab.Reaches(w.net, w.consumerID(member), w.broker(self))
		})
	})
	return some
}

// underWay says whether a stream has messages of which nobody keeps a copy.
func (w *world) underWay() (some bool) {
	p := &w.plan
	sends := func(node sim.NodeID, h *sim.Host) bool {
		return messages.UnderWay(w.net, node, h) && lab.UnderWay(w.net, node, h, func(s *sim.Stream) bool { return s.Unacknowledged() > p.beatBytes })
	}
	for i := range p.producers {
		some = some || !p.confirms && sends(w.first+sim.NodeID(i), w.producers.Host(i))
	}
	return some || p.noAck && sends(w.broker(0), w.servers.Host(0))
}

// arriving says whether a slow packet may yet bring a message that would count as gone.
func (w *world) arriving() (some bool) {
	p := &w.plan
	some = p.lane != "" && w.expectsFrom(0) // forwards leaves lanes out
	w.eachConsumer(func(i int, _ *consumer) { some = some || w.expects(sim.Nobody, w.consumerID(i)) })
	if !some {
		return false
	}
	_, inQueues := w.whereabouts()
	for number := range w.All {
		f, b := w.fateSoFar(number), &w.became[number]
		if f == lost || f == onItsWay && p.lane != "" || f == inQueue && (b.left&^b.read != 0 || !inQueues[number]) {
			return true
		}
	}
	return false
}

// awaitsReturn says whether a mandatory message is on its way back to a producer that waits for no confirm.
func (w *world) awaitsReturn() bool {
	if !w.plan.mandatory || w.plan.confirms {
		return false
	}
	for i := range w.plan.producers {
		p, node := w.producers.Member(i), w.first+sim.NodeID(i)
		if !w.net.Up(node) || !p.isOpen() {
			continue
		}
		comes := w.expects(w.broker(0), node)
		if !comes && !w.Brings(w.net, w.broker(0), node, 0) { // none flies that is too late: it may be sent again
			comes = lab.UnderWay(w.net, w.broker(0), w.servers.Host(0), func(s *sim.Stream) bool { return s.Peer() == node && s.Unacknowledged() > w.plan.size })
		}
		for number := len(w.All) - 1; comes && number >= 0 && w.All[number].Sent >= p.openedAt; number-- {
			if w.producerOf(number) == node && w.fateSoFar(number) == unroutable {
				return true
			}
		}
	}
	return false
}

// awaitsParts says whether packets of a crashed producer may yet complete an order, or bring half of one.
func (w *world) awaitsParts() bool {
	for i := range w.plan.producers {
		p := w.producers.Member(i)
		if w.plan.together <= 1 || w.Waiting[i] == 0 || p.transacts() && len(p.ending) == 0 || !w.expectsFrom(i) {
			continue
		}
		if p.missing > 0 || w.plan.unroutable > 0 || w.plan.rejects || w.isMidOrder(i) {
			return true
		}
	}
	return false
}

// expects says whether packets in flight will bring a node a message before it misses two heartbeats.
func (w *world) expects(peer, node sim.NodeID) bool {
	beat := w.plan.heartbeat / sim.Second * sim.Second // as AMQP has it
	return w.Brings(w.net, peer, node, 2*beat)
}

// mayArrive says whether the bytes that underWay finds may still be messages. Long after the last
// message they are taken for other traffic, if there can be any: a consumer that keeps asking for a
// missing queue, or heartbeats, which would also have ended a connection on which a message is stuck.
func (w *world) mayArrive() bool {
	idle, beat := w.net.Now()-w.Changed, w.plan.heartbeat
	return w.underWay() && (idle < shortTick || len(w.troubles) == 0 && (beat == 0 || idle < 3*beat))
}

// returns says whether a consumer is on its way back to a broker that it can reach.
func (w *world) returns(c *consumer) bool {
	if !w.plan.recovers || w.plan.lane != "" || len(w.net.Rules()) > 0 {
		return false
	}
	served := false
	w.eachBroker(func(_ int, b *rabbitmq.Broker) { served = served || b.Serves() })
	return served && (!c.isOpen() || w.net.Now() < c.openedAt+messages.Quiet)
}

// length bounds how long a run goes on.
func (w *world) length() sim.Time {
	p := &w.plan
	return sim.Time(p.messages*p.producers)*(p.every+p.turn()) + p.arrives(p.consumers) + max(p.spare(), p.circling()+shortTick, p.relaying())
}

// overtime is what orders add to that. A consumer may find a backlog in its new queue.
func (p *plan) overtime() sim.Overtime {
	each := p.turn() + p.detour() + p.circling()/sim.Time(p.messages*p.producers)
	return sim.Overtime{Orders: []string{orderMore, orderPublish, orderConsume}, Each: each, Grace: p.grace()}
}

// grace is what a run has left after a fault. Nobody may notice it for a tick, or for two heartbeats.
func (p *plan) grace() sim.Time {
	return max(messages.Grace, max(sim.Time(p.cluster.TickMicros), 2*p.heartbeat)+shortTick)
}

// spare is the time that a run has for its faults.
func (p *plan) spare() sim.Time {
	return 20*sim.Second + max(sim.Time(p.cluster.TickMicros), shortTick)
}

// turn is how long a consumer takes for a message, with the ways there and back.
func (p *plan) turn() sim.Time { return p.work + 2*(p.link.Delay+p.link.Jitter) + 10*sim.Millisecond }

// detour is what a cluster adds to a turn: a round trip to the master, and in a quorum queue one to a majority.
func (p *plan) detour() sim.Time {
	trip := 2 * (p.link.Delay + p.link.Jitter)
	switch {
	case p.brokers == 1:
		return 0
	case p.quorum:
		return 2 * trip
	}
	return trip
}

// relaying takes the place of spare where detours would use up over shortTick of it.
func (p *plan) relaying() sim.Time {
	if p.prefetch == 0 {
		return 0
	}
	behind := (p.turn()+p.detour())/sim.Time(p.consumers*p.prefetch) - p.turn() - p.every
	return sim.Time(p.messages*p.producers)*behind + p.spare() - shortTick
}

// circling is how long bad messages take to go round maxRounds times. A classic queue gives the
// same ones again, as many as the prefetch allows; in a quorum queue they all have their rounds.
func (p *plan) circling() sim.Time {
	if p.bad == 0 || !p.requeue || p.noAck {
		return 0
	}
	bad := p.messages * p.producers / p.bad
	if p.prefetch > 0 && !p.quorum {
		bad = min(bad, p.prefetch)
	}
	return sim.Time(bad*maxRounds) * p.turn()
}

// shortTick is the longest net_ticktime for which a run needs no extra time.
const shortTick = 10 * sim.Second
