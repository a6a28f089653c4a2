package assign

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// librdkafka's user data name its last assignment even when it has lost that. It has nothing to
// give back, so no second rebalance would hand out what was withheld.
func TestLostPartitionsAreNotWithheld(t *testing.T) {
	meta := kmsg.ConsumerMemberMetadata{Version: 1, Topics: []string{"t"}, UserData: AppendOwned(nil, []Partition{{"t", 0}, {"t", 1}}, 1)}
	fresh := kmsg.ConsumerMemberMetadata{Version: 1, Topics: []string{"t"}}
	joined := []kmsg.JoinGroupResponseMember{{MemberID: "new", ProtocolMetadata: fresh.AppendTo(nil)}, {MemberID: "back", ProtocolMetadata: meta.AppendTo(nil)}}
	if _, plan := Lead(CooperativeSticky, joined, []Topic{{"t", 2}}); len(plan[0]) != 1 || len(plan[1]) != 1 {
		t.Errorf("the plan is %v, expected a partition for each", plan)
	}
}

func TestASubscriptionOfKafkaGoGetsItsShare(t *testing.T) {
	whole := kmsg.ConsumerMemberMetadata{Version: 2, Topics: []string{"t"}}
	short := []byte{0, 1, 0, 0, 0, 1, 0, 1, 't', 0xff, 0xff, 0xff, 0xff} // version 1, without owned partitions
	joined := []kmsg.JoinGroupResponseMember{
		{MemberID: "ours", ProtocolMetadata: whole.AppendTo(nil)},
		{MemberID: "kafka-go", ProtocolMetadata: short},
		{MemberID: "broken", ProtocolMetadata: short[:8]},
		{MemberID: "empty"},
	}
	if _, plan := Lead(Range, joined, []Topic{{"t", 4}}); len(plan[0]) != 2 || len(plan[1]) != 2 {
		t.Errorf("the plan is %v, expected two partitions for each of the first two", plan)
	}
}
