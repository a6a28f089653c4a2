package broker_test

import (
	"slices"
	"testing"

	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// A leader has deleted its records up to an offset that its unclean successor never had.
// When it is back it follows all the same, and its log begins earlier again.
func TestLogsPartBeforeTheStart(t *testing.T) {
	s := quick
	s.UncleanElection = true
	c := start(t, kafkatest.Config{Brokers: 3, Voters: 1, Settings: s})
	createOn(t, c, 0, "t", 1, 2)
	inSync := func(want ...int32) func() bool {
		return func() bool { return slices.Equal(c.Broker(0).Image().Topic("t").Partitions[0].ISR, want) }
	}
	produced2(t, c, 1, "a")
	c.Kill(2)
	await(t, c, "the leader is alone", inSync(1))
	produced2(t, c, 1, "b")
	produced2(t, c, 1, "c")
	r := kmsg.NewPtrDeleteRecordsRequest()
	r.Topics = []kmsg.DeleteRecordsRequestTopic{{Topic: "t", Partitions: []kmsg.DeleteRecordsRequestTopicPartition{{Offset: 2}}}}
	if answer, err := c.Ask(1, r); err != nil || answer.(*kmsg.DeleteRecordsResponse).Topics[0].Partitions[0].LowWatermark != 2 {
		t.Fatal(answer, err)
	}
	c.Kill(1)
	if err := c.Restart(2); err != nil {
		t.Fatal(err)
	}
	await(t, c, "the other leads", inSync(2))
	c.Run(second)
	produced2(t, c, 2, "d")
	if err := c.Restart(1); err != nil {
		t.Fatal(err)
	}
	await(t, c, "both are in sync", inSync(2, 1))
	batches, err := c.Broker(1).Log("t", 0).Peek(1, 1<<20)
	if got := values(t, batches); err != nil || !slices.Equal(got, []read{{1, "d"}}) {
		t.Errorf("the former leader has %v, %v; expected d at offset 1", got, err)
	}
}
