package kafka

import (
	"slices"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/meta"
	"grapevine/wasm/lab"
)

// Who leads a partition now, judged from all brokers at once.

// leader is the broker that is up and leads a partition in the highest epoch;
// nil if there is none. The state then says only where the log begins: what is deleted stays so.
func (w *cluster) leader(topic string, part int32) (best *brokerNode, state broker.PartitionState) {
	for i := range w.plan.brokers {
		b := w.brokers.Member(i)
		if b == nil || b.broker == nil || !w.net.Up(w.brokerID(i)) {
			continue
		}
		if s, ok := b.broker.Partition(topic, part); ok && s.Leads && (best == nil || s.LeaderEpoch > state.LeaderEpoch) {
			best, state = b, s
		}
	}
	if at := w.topic(topic); best == nil && at >= 0 {
		state.Start = w.history.partition(at, part).start
	}
	return best, state
}

// led says whether a partition has a leader that runs.
func (w *cluster) led(topic string, part int32) bool {
	leader, state := w.leader(topic, part)
	return leader != nil && !w.net.Paused(w.brokerID(leader.member)) && !w.deposed(leader, &state)
}

// deposed says whether the controller has taken a partition's lead from a broker. One that is
// paused or cut off still takes itself for the leader then.
func (w *cluster) deposed(leader *brokerNode, state *broker.PartitionState) bool {
	_, deposed := w.successor(leader, state)
	return deposed
}

// successor is the broker that was last elected in the place of a deposed one, or meta.NoLeader.
func (w *cluster) successor(leader *brokerNode, state *broker.PartitionState) (member int32, deposed bool) {
	member, epoch := meta.NoLeader, state.LeaderEpoch
	for i := range w.plan.brokers {
		b := w.brokers.Member(i)
		if b == nil || b.broker == nil || w.down(b) || lab.Reaches(w.net, w.brokerID(i), w.brokerID(leader.member)) {
			continue
		}
		if t := b.broker.Image().Topic(state.Topic); t != nil && int(state.Part) < len(t.Partitions) {
			if p := &t.Partitions[state.Part]; p.LeaderEpoch > epoch && int(p.Leader) != leader.member {
				member, epoch = p.Leader, p.LeaderEpoch
			}
		}
	}
	return member, epoch > state.LeaderEpoch
}

// made says whether a topic has had a leader, or some broker knows of it.
func (w *cluster) made(topic int) bool {
	for part := range w.plan.settings.Partitions {
		if w.history.partition(topic, part).terms > 0 {
			return true
		}
	}
	return slices.ContainsFunc(w.lives, func(b *brokerNode) bool {
		return b != nil && b.broker != nil && b.broker.Image().Topic(w.plan.topics[topic]) != nil
	})
}

// mostInTouch is how many brokers the best connected one reaches, itself included.
func (w *cluster) mostInTouch() (most int) {
	for i := range w.plan.brokers {
		reached := 1
		for other := range w.plan.brokers {
			if other != i && lab.Reaches(w.net, w.brokerID(i), w.brokerID(other)) {
				reached++
			}
		}
		most = max(most, reached)
	}
	return most
}

// allLed says whether every partition has a leader.
func (w *cluster) allLed() bool {
	for _, topic := range w.plan.topics {
		if w.plan.table && topic == w.plan.topics[len(w.plan.topics)-1] {
			continue // the table's
		}
		for part := range w.plan.settings.Partitions {
			b, state := w.leader(topic, part)
			if b == nil {
				return false
			}
			if w.plan.losses && w.awaitsSuccessor(b, &state) {
				return false
			}
		}
	}
	return true
}

// awaitsSuccessor says whether another may yet be elected for a paused leader, or one that runs
// is elected and has not heard of it.
func (w *cluster) awaitsSuccessor(leader *brokerNode, state *broker.PartitionState) bool {
	next, deposed := w.successor(leader, state)
	if !deposed {
		return w.net.Paused(w.brokerID(leader.member))
	}
	return next != meta.NoLeader && w.net.Up(w.brokerID(int(next))) && !w.net.Paused(w.brokerID(int(next)))
}
