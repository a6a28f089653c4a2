package client_test

import (
	"testing"

	"grapevine/protocols/kafka/broker"
	"grapevine/protocols/kafka/client"
	"grapevine/protocols/kafka/kafkatest"
)

// A topic's first records wait for its metadata, and are in no batch yet.
func TestFlushBeforeTheMetadata(t *testing.T) {
	w := newWorld(t, 1, broker.Settings{Partitions: 1})
	p := w.producer(client.ProducerConfig{Acks: client.AcksAll, LingerMicros: 30 * kafkatest.Second})
	p.send(0, 1)
	p.p.Flush(w.Now)
	w.Drain(p.number)
	if w.Run(5 * kafkatest.Second); len(p.acked) != 1 {
		t.Fatal("the record lingers after Flush")
	}
	p.send(1, 2)
	if w.Run(5 * kafkatest.Second); len(p.acked) != 1 {
		t.Error("the next record does not linger")
	}
}
