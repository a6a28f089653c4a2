package broker_test

import (
	"fmt"
	"testing"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Whichever broker is asked to create a topic, all know it when the answer comes.
func TestAllKnowWhatWasAnswered(t *testing.T) {
	const delay = 60_000
	c := start(t, kafkatest.Config{Brokers: 5, DelayMicros: delay, Settings: broker.Settings{SpreadMicros: 3 * delay}})
	for asked := range 5 {
		name := fmt.Sprint("t", asked)
		r := kmsg.NewPtrCreateTopicsRequest()
		r.Topics = []kmsg.CreateTopicsRequestTopic{{Topic: name, NumPartitions: 1, ReplicationFactor: 1}}
		if _, err := c.Ask(asked, r); err != nil {
			t.Fatal(err)
		}
		for other := range 5 {
			if c.Broker(other).Image().Topic(name) == nil {
				t.Errorf("broker %d has answered, and broker %d does not know the topic", asked, other)
			}
		}
	}
}
