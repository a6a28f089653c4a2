package quorum

import (
	"sort"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Behaviour: DescribeQuorum as in KIP-595. The leader tells how far each voter and
// observer has fetched; other nodes answer NOT_LEADER_OR_FOLLOWER.

func (n *Node) handleDescribe(token uint64, r *kmsg.DescribeQuorumRequest) {
	resp := r.ResponseKind().(*kmsg.DescribeQuorumResponse)
	resp.ErrorCode = n.clusterError(nil)
	for _, t := range r.Topics {
		topic := kmsg.DescribeQuorumResponseTopic{Topic: t.Topic}
		for _, p := range t.Partitions {
			out := kmsg.NewDescribeQuorumResponseTopicPartition()
			out.Partition = p.Partition
			switch {
			case t.Topic != Topic || p.Partition != 0:
				out.ErrorCode = kerr.UnknownTopicOrPartition.Code
			case n.state != Leader:
				out.ErrorCode = kerr.NotLeaderForPartition.Code
			default:
				n.describe(&out)
			}
			topic.Partitions = append(topic.Partitions, out)
		}
		resp.Topics = append(resp.Topics, topic)
	}
	n.emit(Event{Kind: Reply, Token: token, Response: resp}, 0)
}

func (n *Node) describe(out *kmsg.DescribeQuorumResponseTopicPartition) {
	out.LeaderID, out.LeaderEpoch, out.HighWatermark = n.leader, n.epoch, n.highWatermark
	self := kmsg.NewDescribeQuorumResponseTopicPartitionReplicaState()
	self.ReplicaID, self.LogEndOffset = n.c.Self, n.log.End()
	self.LastFetchTimestamp = n.c.Wall(n.now)
	self.LastCaughtUpTimestamp = self.LastFetchTimestamp
	out.CurrentVoters = append(out.CurrentVoters, self)
	for i := range n.lead.replicas {
		r := &n.lead.replicas[i]
		s := kmsg.NewDescribeQuorumResponseTopicPartitionReplicaState()
		s.ReplicaID, s.LogEndOffset = r.id, r.end
		if r.end >= 0 {
			s.LastFetchTimestamp = n.c.Wall(r.fetchedAt)
		}
		if r.caughtUp >= 0 {
			s.LastCaughtUpTimestamp = n.c.Wall(r.caughtUp)
		}
		if r.voter {
			out.CurrentVoters = append(out.CurrentVoters, s)
		} else {
			out.Observers = append(out.Observers, s)
		}
	}
	voters := out.CurrentVoters
	sort.Slice(voters, func(i, j int) bool { return voters[i].ReplicaID < voters[j].ReplicaID })
}
