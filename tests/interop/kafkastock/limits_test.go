package kafkastock_test

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"grapevine/tests/interop/bridge"
	"grapevine/tests/interop/kafkastock"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
	"github.com/twmb/franz-go/pkg/sasl/plain"
)

// What stock clients meet at the limits of a broker, and at what it lacks.
func TestAtTheLimits(t *testing.T) {
	brokers := bridge.Play(t, "queue/kafka-replicas", "brokers=3", "faults=none", "records=1", "delay=0s")
	ctx, stop := context.WithTimeout(t.Context(), 2*time.Minute)
	defer stop()
	client := func(opts ...kgo.Opt) *kgo.Client {
		c, err := kgo.NewClient(append([]kgo.Opt{kgo.SeedBrokers(brokers...)}, opts...)...)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(c.Close)
		return c
	}

	// librdkafka hangs up on an answer that is larger than it has room for, and
	// asks again, for ever.
	t.Run("a consumer with room for one record", func(t *testing.T) {
		topic := kafkastock.Topic(t, brokers, 2, 3, nil)
		producer := client(kgo.RecordPartitioner(kgo.ManualPartitioner()))
		for i := range 10 {
			if err := producer.ProduceSync(ctx, &kgo.Record{Topic: topic, Partition: int32(i % 2), Value: make([]byte, 900_000)}).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
		out, err := exec.CommandContext(ctx, "kcat", "-b", brokers[0], "-C", "-t", topic, "-o", "beginning", "-e", "-q", "-f", "%p:%S\n",
			"-X", "fetch.max.bytes=1000000", "-X", "message.max.bytes=1000000", "-X", "receive.message.max.bytes=1000512").Output()
		if err != nil || strings.Count(string(out), "0:900000\n") != 5 || strings.Count(string(out), "1:900000\n") != 5 {
			t.Errorf("expected five records of each partition, got %q, %v", out, err)
		}
	})

	t.Run("a record of 20 MB", func(t *testing.T) {
		most := "30000000"
		topic := kafkastock.Topic(t, brokers, 1, 3, map[string]*string{"max.message.bytes": &most})
		value := []byte(strings.Repeat("grape", 4_000_000))
		producer := client(kgo.ProducerBatchMaxBytes(30_000_000), kgo.ProducerBatchCompression(kgo.NoCompression()))
		if err := producer.ProduceSync(ctx, &kgo.Record{Topic: topic, Value: value}).FirstErr(); err != nil {
			t.Fatal(err)
		}
		consumer := client(kgo.ConsumeTopics(topic), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart()))
		if got := consumer.PollFetches(ctx); got.Err() != nil || got.NumRecords() != 1 || string(got.Records()[0].Value) != string(value) {
			t.Errorf("%d records came, %v", got.NumRecords(), got.Err())
		}
		file := filepath.Join(t.TempDir(), "large")
		if err := os.WriteFile(file, value, 0o600); err != nil {
			t.Fatal(err)
		}
		if out, err := exec.CommandContext(ctx, "kcat", "-b", brokers[0], "-P", "-t", topic, "-X", "message.max.bytes=30000000", file).CombinedOutput(); err != nil {
			t.Errorf("kcat: %v\n%s", err, out)
		}
	})

	t.Run("a client with a password", func(t *testing.T) {
		c := client(kgo.SASL(plain.Auth{User: "me", Pass: "secret"}.AsMechanism()), kgo.RequestRetries(0))
		if err := c.Ping(ctx); !errors.Is(err, kerr.IllegalSaslState) {
			t.Errorf("expected %v, got %v", kerr.IllegalSaslState, err)
		}
		out, _ := exec.CommandContext(ctx, "kcat", "-b", brokers[0], "-L", "-m", "5", "-X", "security.protocol=SASL_PLAINTEXT",
			"-X", "sasl.mechanism=PLAIN", "-X", "sasl.username=me", "-X", "sasl.password=secret").CombinedOutput()
		if !strings.Contains(string(out), "Request not valid in current SASL state") {
			t.Errorf("librdkafka says %s", out)
		}
	})
}

// Deleting a topic is itself a write, to the metadata log on the same disk.
func TestATopicThatFillsTheDiskCanBeDeleted(t *testing.T) {
	brokers := bridge.Play(t, "queue/kafka", "brokers=1", "records=1", "delay=0s")
	ctx, stop := context.WithTimeout(t.Context(), 2*time.Minute)
	defer stop()
	c, err := kgo.NewClient(kgo.SeedBrokers(brokers...), kgo.DisableIdempotentWrite(), kgo.RecordRetries(0), kgo.ProducerLinger(0),
		kgo.MetadataMinAge(10*time.Millisecond), kgo.ProducerBatchCompression(kgo.NoCompression()))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	produce := func(topic string, size int) error {
		return c.ProduceSync(ctx, &kgo.Record{Topic: topic, Value: make([]byte, size)}).FirstErr()
	}
	segment := "1000000000"
	topic := kafkastock.Topic(t, brokers, 1, 1, map[string]*string{"segment.bytes": &segment})
	for size := 900_000; size > 0; size /= 10 {
		for err = nil; err == nil; {
			err = produce(topic, size)
		}
		if !errors.Is(err, kerr.KafkaStorageError) {
			t.Fatalf("expected %v, got %v", kerr.KafkaStorageError, err)
		}
	}
	request := kmsg.DeleteTopicsRequest{Topics: []kmsg.DeleteTopicsRequestTopic{{Topic: &topic}}, TimeoutMillis: 20_000}
	if answer, err := request.RequestWith(ctx, c); err != nil || answer.Topics[0].ErrorCode != 0 {
		t.Fatalf("the topic is not deleted: %+v, %v", answer, err)
	}
	if err := produce(kafkastock.Topic(t, brokers, 1, 1, nil), 900_000); err != nil {
		t.Errorf("after the deletion: %v", err)
	}
}
