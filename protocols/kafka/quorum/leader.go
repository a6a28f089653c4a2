package quorum

import (
	"cmp"
	"slices"
	"sort"

	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/machine"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// maxObservers bounds whose fetches wait at a leader and are remembered.
const maxObservers = 1000

// leading is what a leader knows.
type leading struct {
	start    int64     // the offset of the LeaderChange that began the epoch
	replicas []replica // who fetches, by ID; all other voters are in it
}

// replica is one who fetches from the leader.
type replica struct {
	id        int32
	voter     bool
	end       int64 // it has all before this; -1: not known yet
	fetchedAt int64 // when it last fetched; of a voter that has not yet, when the epoch began
	caughtUp  int64 // when it last had all there was
	// Its fetch that waits for something new.
	waits   bool
	token   uint64
	request *kmsg.FetchRequest
	until   int64
}

// beginLeading is what a candidate does first when it has won.
func (n *Node) beginLeading(granting []int32) {
	n.lead.start = n.log.End()
	for i := range n.peers {
		n.peers[i].due = n.now
		n.lead.replicas = append(n.lead.replicas, replica{id: n.peers[i].id, voter: true, end: -1, fetchedAt: n.now, caughtUp: -1})
	}
	n.timer = n.checkAt()
	m := kmsg.LeaderChangeMessage{LeaderID: n.c.Self}
	for _, id := range n.c.Voters {
		m.Voters = append(m.Voters, kmsg.LeaderChangeMessageVoter{VoterID: id})
	}
	for _, id := range granting {
		m.GrantingVoters = append(m.GrantingVoters, kmsg.LeaderChangeMessageVoter{VoterID: id})
	}
	n.askPeers()
	_, _ = n.append(batch.AppendControl(nil, batch.ControlLeaderChange, m.AppendTo(nil), n.c.Wall(n.now), batch.NoProducer)) // an error has stopped the node
}

// append adds a batch to the leader's log and tells those who wait for it.
func (n *Node) append(b []byte) (last int64, err error) {
	first, last, err := n.log.Append(n.now, b, n.epoch)
	if err != nil {
		n.fail(err)
		return 0, kerr.KafkaStorageError
	}
	batch.SetOffset(b, first, n.epoch)
	n.tail.add(b)
	n.advanceHighWatermark()
	n.answerFetches()
	return last, nil
}

// advanceHighWatermark moves it over what a majority has, if the epoch's own
// beginning is among that.
func (n *Node) advanceHighWatermark() {
	ends := []int64{n.log.Durable(n.now)}
	for i := range n.lead.replicas {
		if r := &n.lead.replicas[i]; r.voter {
			ends = append(ends, r.end)
		}
	}
	slices.Sort(ends)
	end := ends[len(ends)-n.majority()]
	if end <= n.lead.start || end <= n.highWatermark {
		return
	}
	n.highWatermark = end
	n.answerFetches()
}

// Ready says whether this node leads and everything that was decided in
// earlier epochs has been handed out by Committed, so that it can decide more.
func (n *Node) Ready() bool {
	return n.state == Leader && n.highWatermark > n.lead.start && n.delivered == n.highWatermark
}

// checkAt is when the leader will resign if nobody fetches any more: one and a
// half fetch timeouts after a majority, with itself, was last there.
func (n *Node) checkAt() int64 {
	if len(n.peers) == 0 {
		return machine.Never
	}
	var times []int64
	for i := range n.lead.replicas {
		if r := &n.lead.replicas[i]; r.voter {
			times = append(times, r.fetchedAt)
		}
	}
	slices.Sort(times)
	return times[len(times)-(n.majority()-1)] + n.c.FetchMicros*3/2
}

// Resign gives up leadership, if this node has it, and asks the voter with
// the longest log to stand for election.
func (n *Node) Resign(now int64) {
	n.advance(now)
	var order []replica
	for _, r := range n.lead.replicas {
		if r.voter {
			order = append(order, r)
		}
	}
	sort.SliceStable(order, func(i, j int) bool { return order[i].end > order[j].end })
	if !n.become(resign, n.epoch, nobody) {
		return
	}
	n.successors = nil
	for _, r := range order {
		n.successors = append(n.successors, r.id)
	}
	n.beginAsking()
}

// waitingUntil is when the next fetch has waited long enough.
func (l *leading) waitingUntil() int64 {
	at := machine.Never
	for i := range l.replicas {
		if r := &l.replicas[i]; r.waits {
			at = min(at, r.until)
		}
	}
	return at
}

// replicaOf finds one who fetches, or makes it known; nil if there are too many.
func (n *Node) replicaOf(id int32) *replica {
	i, ok := slices.BinarySearchFunc(n.lead.replicas, id, func(r replica, id int32) int { return cmp.Compare(r.id, id) })
	if !ok {
		if len(n.lead.replicas) >= maxObservers {
			return nil
		}
		n.lead.replicas = slices.Insert(n.lead.replicas, i, replica{id: id, end: -1, caughtUp: -1})
	}
	return &n.lead.replicas[i]
}
