package broker_test

import (
	"testing"

	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// An administrator unregisters a broker that lives. The producer ids that it needs while it
// registers again are asked for afterwards.
func TestProducerIDsAfterRegisteringAgain(t *testing.T) {
	c := start(t, kafkatest.Config{DelayMicros: 60_000})
	controller, _ := c.Broker(0).Controller()
	other := (controller + 1) % 3
	if _, err := c.Ask(int(controller), &kmsg.UnregisterBrokerRequest{BrokerID: other}); err != nil {
		t.Fatal(err)
	}
	answer, err := c.Ask(int(other), kmsg.NewPtrInitProducerIDRequest())
	if err != nil || answer.(*kmsg.InitProducerIDResponse).ErrorCode != 0 {
		t.Errorf("InitProducerId: %+v, %v", answer, err)
	}
}
