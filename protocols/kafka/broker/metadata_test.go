package broker_test

import (
	"testing"

	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Beside a topic's id, Java's admin client sends an empty name, and others send null.
func TestMetadataByTopicID(t *testing.T) {
	c := start(t, kafkatest.Config{})
	create(t, c, 3, "t", 1, 1)
	for _, name := range []*string{nil, kmsg.StringPtr("")} {
		r := kmsg.NewPtrMetadataRequest()
		r.Topics = []kmsg.MetadataRequestTopic{{Topic: name, TopicID: c.Broker(0).Image().Topic("t").ID}, {Topic: name, TopicID: [16]byte{7}}}
		answer, err := c.Ask(0, r)
		if err != nil {
			t.Fatal(err)
		}
		got := answer.(*kmsg.MetadataResponse).Topics
		if len(got) != 2 || len(got[0].Partitions) != 1 || got[1].ErrorCode != kerr.UnknownTopicID.Code {
			t.Errorf("null name %v: %+v, expected the topic and UNKNOWN_TOPIC_ID", name == nil, got)
		}
	}
}
