package kafka

import (
	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/wasm/sim"
)

// Kafka's own timeouts are made for machines that run for years. A lab tells
// its story within a minute, so here everyone is less patient.

// quickIdle is how long nothing may happen before a story is over: more than it
// takes a group to find out that a member is dead, and to share anew. quickEnd
// is enough if nothing is left to be read: for the last commits. Work of up to
// quickWork on a record ends within either.
const (
	quickIdle = 7 * sim.Second
	quickEnd  = 1500 * sim.Millisecond
	quickWork = sim.Second
)

// quickPatience is a client's request timeout: how long it takes to give up a
// broker that says nothing, not even that it is gone.
const quickPatience = 3 * sim.Second

// quickFirstJoin is how long a new group waits for further members.
const quickFirstJoin = 500 * sim.Millisecond

func quickBroker(s broker.Settings) broker.Settings {
	s.ElectionMicros = int64(300 * sim.Millisecond)
	s.QuorumFetchMicros = int64(sim.Second)
	s.SessionMicros = int64(2 * sim.Second)
	s.HeartbeatMicros = int64(500 * sim.Millisecond)
	s.ReplicaLagMicros = int64(3 * sim.Second)
	s.GroupInitialDelayMicros = int64(quickFirstJoin)
	s.GroupMinSessionMicros = int64(sim.Second)
	s.FlushEach = true
	return s
}

func quickConsumer(link sim.Link) client.ConsumerConfig {
	return client.ConsumerConfig{Reset: client.ResetEarliest, SessionMicros: quickSession(link), HeartbeatMicros: int64(700 * sim.Millisecond), RebalanceMicros: int64(5 * sim.Second)}
}

// awaitMembers has a rebalance wait for the slowest member: that hears of it with its next
// heartbeat, finishes its record, and needs a few packets to commit it and to join again.
func (p *plan) awaitMembers() {
	const packets = 6 * nearClients
	if c := &p.consume; c.RebalanceMicros > 0 {
		for i := range p.consumers {
			c.RebalanceMicros = max(c.RebalanceMicros, c.HeartbeatMicros+int64(p.work(i)+packets))
		}
	}
}

// kafkaPatience is the request timeout of clients whose plan has none.
const kafkaPatience = 30 * sim.Second
