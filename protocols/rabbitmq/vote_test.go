package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
	"grapevine/protocols/rabbitmq/raft"
)

// A quorum queue's first leader is elected while one disk is slow. Whichever of two members
// that is, the candidate or the voter: it has the vote after a crash.
func TestVoteOutlastsCrash(t *testing.T) {
	for slow := range 2 {
		w := newWorld(t, Config{}, 2)
		w.run(1_000_000)
		w.nodes[slow].disk.SyncMicros = 10_000
		w.client(0).say(1, declareQuorum(false))
		w.run(delayMicros * 2)
		member := func(node int) *raft.Node { return w.nodes[node].broker.queues[1].quorum.node }
		for member(0).Role() != raft.Leader && member(1).Role() != raft.Leader {
			w.run(delayMicros / 2)
		}
		was := member(slow).Saved
		w.crash(slow)
		w.start(slow)
		if kept := w.nodes[slow].broker.queues[1].kept; kept == nil || kept.Term != was.Term || kept.Vote != was.Vote {
			t.Errorf("node %d has voted for %d in term %d, and its disk has %+v", slow, was.Vote, was.Term, kept)
		}
	}
}

// Two of five members are cut off, the leader among them. They find only one of the others again,
// which deposes it. The three are a majority, if the leader's follower no longer counts on it.
func TestFollowerOfADeposedLeaderVotes(t *testing.T) {
	w := newWorld(t, Config{Guests: true, TickMicros: 2_000_000}, 5)
	w.run(1_000_000)
	declare := declaration("q")
	declare.Declared = declare.Declared.Set("x-quorum-initial-group-size", int64(5))
	w.client(0).ask(declare)
	w.run(1_000_000)
	for i := range 6 {
		w.cut(i%2, 2+i/2, true)
	}
	w.run(5_000_000)
	leader := w.nodes[2].broker.queues[1].quorum.node.Leader()
	w.crash(leader)
	w.crash(2 + (leader-1)%3)
	w.run(5_000_000)
	w.heal()
	w.run(5_000_000)
	c := w.client(0)
	c.ask(&amqp.ConfirmSelect{})
	c.publish("q", "one")
	c.expect("basic.ack")
}
