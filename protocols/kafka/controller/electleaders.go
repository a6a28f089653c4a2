package controller

import (
	"grapevine/protocols/kafka/meta"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Behaviour: ElectLeaders (KIP-183, KIP-460): the preferred leader, if it is
// in sync, or, unclean, any replica that lives of a partition without a
// leader. Without topics: all partitions, and only those are named where
// something was done or wrong. Versions: all.

func (a *active) electLeaders(r *kmsg.ElectLeadersRequest) kmsg.Response {
	resp := r.ResponseKind().(*kmsg.ElectLeadersResponse)
	resp.Topics = []kmsg.ElectLeadersResponseTopic{}
	if r.ElectionType != 0 && r.ElectionType != 1 {
		resp.ErrorCode = kerr.InvalidRequest.Code
		return resp
	}
	asked, all := r.Topics, r.Topics == nil
	if all {
		for _, t := range a.image.Topics() {
			topic := kmsg.ElectLeadersRequestTopic{Topic: t.Name}
			for i := range t.Partitions {
				topic.Partitions = append(topic.Partitions, int32(i))
			}
			asked = append(asked, topic)
		}
	}
	for _, in := range asked {
		out := kmsg.ElectLeadersResponseTopic{Topic: in.Topic}
		for _, p := range in.Partitions {
			one := kmsg.NewElectLeadersResponseTopicPartition()
			one.Partition = p
			if bad := a.electLeader(a.image.Topic(in.Topic), p, r.ElectionType == 1); bad != nil {
				one.ErrorCode, one.ErrorMessage = bad.code, bad.message
			}
			if !all || one.ErrorCode != kerr.ElectionNotNeeded.Code {
				out.Partitions = append(out.Partitions, one)
			}
		}
		if len(out.Partitions) > 0 {
			resp.Topics = append(resp.Topics, out)
		}
	}
	return resp
}

func (a *active) electLeader(t *meta.Topic, partition int32, unclean bool) *refusal {
	if t == nil || partition < 0 || int(partition) >= len(t.Partitions) {
		return refusef(kerr.UnknownTopicOrPartition, notHosted)
	}
	p := &t.Partitions[partition]
	wish, wants := preferred, p.Replicas[0]
	if unclean {
		wish, wants = anyReplica, p.Leader
	}
	if p.Leader == wants && wants != nobody {
		return refusef(kerr.ElectionNotNeeded, "Leader election not needed for topic partition.")
	}
	a.change(t, int(partition), change{lost: nobody, elect: wish})
	p = &t.Partitions[partition]
	switch {
	case unclean && p.Leader == nobody:
		return refusef(kerr.EligibleLeadersNotAvailable, "No replica of the partition is alive.")
	case !unclean && p.Leader != wants:
		return refusef(kerr.PreferredLeaderNotAvailable, "Broker %d is not alive, or not in sync.", wants)
	}
	return nil
}
