package broker_test

import (
	"testing"

	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Clients may outlive a whole cluster. The next one, with the same seed, must not give their IDs to others.
func TestLaterClusterHasOtherIDs(t *testing.T) {
	ids := func(date int64) map[string]any {
		config := kafkatest.Config{Brokers: 1}
		config.Settings.OffsetsPartitions, config.Settings.OffsetsReplication = 1, 1
		c := start(t, config)
		c.Broker(0).DateIDs(date)
		ask := func(request kmsg.Request) kmsg.Response {
			answer, err := c.Ask(0, request)
			if err != nil {
				t.Fatal(err)
			}
			return answer
		}
		ask(&kmsg.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}})
		create(t, c, 1, "t", 1, 1)
		join := &kmsg.JoinGroupRequest{Group: "g", SessionTimeoutMillis: 10_000, ProtocolType: "consumer", Protocols: []kmsg.JoinGroupRequestProtocol{{Name: "range"}}}
		return map[string]any{
			"topic":    c.Broker(0).Image().Topic("t").ID,
			"producer": ask(kmsg.NewPtrInitProducerIDRequest()).(*kmsg.InitProducerIDResponse).ProducerID,
			"member":   ask(join).(*kmsg.JoinGroupResponse).MemberID,
		}
	}
	earlier := ids(kafkatest.Wall(0))
	for kind, id := range ids(kafkatest.Wall(1000)) {
		if id == earlier[kind] {
			t.Errorf("both clusters give out the %s ID %v", kind, id)
		}
	}
}
