package broker_test

import (
	"strconv"
	"testing"

	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kerr"
)

// A producer's first batch is refused while its coordinator cannot be asked. Were the
// second taken, librdkafka would count both as written, and commit without the first.
func TestSecondBatchWaitsForTheFirst(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 4, Voters: 1, Settings: quick})
	id, at := coordinatedApart(t, c)
	createOn(t, c, 0, "t", 1)
	producer := beginTxn(t, c, at, id)
	send := func(sequence int32, want *kerr.Error) {
		t.Helper()
		answer, err := c.Ask(1, inTxn(&id, producer.ProducerID, producer.ProducerEpoch, 0, sequence, "a"))
		if got := kerr.TypedErrorForCode(produced(t, answer, err).ErrorCode); got != want {
			t.Fatalf("sequence %d: %v, expected %v", sequence, got, want)
		}
	}
	c.Cut(1, at)
	send(0, kerr.NotEnoughReplicas)
	c.Heal()
	send(1, kerr.OutOfOrderSequenceNumber)
	send(2, kerr.OutOfOrderSequenceNumber)
	for sequence := range int32(3) {
		send(sequence, nil)
	}
}

// coordinatedApart is a transactional ID whose coordinator is neither broker 0, the controller, nor broker 1, the leader.
func coordinatedApart(t *testing.T, c *kafkatest.Cluster) (id string, at int) {
	t.Helper()
	for i := 0; at == 0 || at == 1; i++ {
		id = strconv.Itoa(i)
		at = findCoordinator(t, c, 0, 1, id)
	}
	return id, at
}
