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
