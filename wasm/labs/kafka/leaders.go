package kafka

import (
	"grapevine/protocols/kafka/broker"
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
	for i := range w.plan.brokers {
		b := w.brokers.Member(i)
		if b == nil || b.broker == nil || w.down(b) || lab.Reaches(w.net, w.brokerID(i), w.brokerID(leader.member)) {
			continue
		}
		if t := b.broker.Image().Topic(state.Topic); t != nil && int(state.Part) < len(t.Partitions) {
			if p := &t.Partitions[state.Part]; p.LeaderEpoch > state.LeaderEpoch && int(p.Leader) != leader.member {
				return true
			}
		}
	}
	return false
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
			if w.plan.losses && w.net.Paused(w.brokerID(b.member)) && !w.deposed(b, &state) { // another may yet be elected
				return false
			}
		}
	}
	return true
}
