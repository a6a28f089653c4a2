package broker_test

import (
	"strings"
	"testing"

	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/kafkatest"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// Who sends a hundred records of which ten are at fault learns which ten, and why.
func TestRefusedRecordsAreNamed(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 1, Settings: quick})
	create(t, c, 1, "keys", 1, 1, "cleanup.policy", "compact")
	create(t, c, 1, "times", 1, 1, "message.timestamp.before.max.ms", "60000", "message.timestamp.after.max.ms", "60000")
	for _, x := range []struct {
		topic string
		code  *kerr.Error
		why   string
		add   func(b *batch.Builder, bad bool)
	}{
		{"keys", kerr.InvalidRecord, "without key", func(b *batch.Builder, bad bool) {
			key := []byte("k")
			if bad {
				key = nil
			}
			b.Add(kafkatest.Wall(c.Now), key, []byte("v"), nil)
		}},
		{"times", kerr.InvalidTimestamp, "Timestamp 5 is out of range", func(b *batch.Builder, bad bool) {
			at := kafkatest.Wall(c.Now)
			if bad {
				at = 5
			}
			b.Add(at, nil, []byte("v"), nil)
		}},
	} {
		for _, codec := range []batch.Codec{batch.None, batch.Zstd} {
			var b batch.Builder
			for i := range 100 {
				x.add(&b, i%10 == 3)
			}
			o := batch.NoProducer
			o.Codec = codec
			answer, err := c.Ask(0, produceTo(x.topic, 0, 1, b.Append(nil, o)))
			p := produced(t, answer, err)
			if p.ErrorCode != x.code.Code || len(p.ErrorRecords) != 10 || p.ErrorMessage == nil || !strings.Contains(*p.ErrorMessage, x.why) {
				t.Fatalf("%s: %v, %d records named, %v", x.topic, kerr.ErrorForCode(p.ErrorCode), len(p.ErrorRecords), p.ErrorMessage)
			}
			for i, r := range p.ErrorRecords {
				if r.RelativeOffset != int32(10*i+3) || !strings.Contains(*r.ErrorMessage, x.why) {
					t.Errorf("%s: record %d is named, because %q", x.topic, r.RelativeOffset, *r.ErrorMessage)
				}
			}
		}
	}
}

// With message.timestamp.type=LogAppendTime it is the broker's time that counts:
// for the producer, for who reads or looks for a time, and for retention.
func TestLogAppendTime(t *testing.T) {
	s := quick
	s.RetentionCheckMicros = 5 * second
	c := start(t, kafkatest.Config{Settings: s})
	create(t, c, 3, "t", 1, 3, "message.timestamp.type", "LogAppendTime", "segment.bytes", "100", "retention.ms", "60000")
	node := leader(c, 3, "t", 0)
	var b batch.Builder
	b.Add(5, nil, []byte("old"), nil)
	b.Add(9, nil, []byte("old, too"), nil)
	o := batch.NoProducer
	o.ProducerID, o.ProducerEpoch, o.BaseSequence = 7, 0, 0
	bytes := b.Append(nil, o)
	put := func() int64 {
		t.Helper()
		answer, err := c.Ask(node, produceTo("t", 0, -1, bytes))
		p := produced(t, answer, err)
		if p.ErrorCode != 0 || p.BaseOffset != 0 {
			t.Fatal(p)
		}
		return p.LogAppendTime
	}
	before := kafkatest.Wall(c.Now)
	at := put()
	if at < before || at > kafkatest.Wall(c.Now) {
		t.Fatalf("the producer is told %d, it was %d", at, before)
	}
	c.Run(10 * second)
	if again := put(); again != at {
		t.Errorf("who sends a batch again is told %d, expected %d as before", again, at)
	}
	answer, err := c.Dial(node).AskAs(fetchFrom("t", 0, 0, 0), 12)
	if err != nil {
		t.Fatal(err)
	}
	h, _, err := batch.Parse(answer.(*kmsg.FetchResponse).Topics[0].Partitions[0].RecordBatches)
	if err != nil || !h.LogAppendTime() || h.MaxTimestamp != at {
		t.Errorf("consumers read %+v, %v", h, err)
	}
	if o := listOffsets(t, c, node, at); o.Offset != 0 || o.Timestamp != at {
		t.Errorf("at that time there is %+v", o)
	}
	if o := listOffsets(t, c, node, at+1); o.Offset != -1 {
		t.Errorf("after that time there is %+v", o)
	}
	for i := range 3 {
		if log := c.Broker(i).Log("t", 0); log.Start() != 0 || log.Segments()[0].MaxTimestamp != at {
			t.Errorf("broker %d has it from %d on, as of %d", i, log.Start(), log.Segments()[0].MaxTimestamp)
		}
	}
	bytes = records("new")
	if answer, err := c.Ask(node, produceTo("t", 0, -1, bytes)); produced(t, answer, err).ErrorCode != 0 {
		t.Fatal(answer)
	}
	c.Run(60 * second)
	if log := c.Broker(node).Log("t", 0); log.Start() != 2 && log.Start() != 3 {
		t.Errorf("after its retention it is still there: %d", log.Start())
	}
}

// To wait for no more members is 0 in Kafka's words, and not its default.
func TestNoInitialDelayIsDescribed(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 1, Settings: quick})
	r := kmsg.NewPtrDescribeConfigsRequest()
	r.Resources = []kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeBroker, ResourceName: "0", ConfigNames: []string{"group.initial.rebalance.delay.ms"}}}
	answer, err := c.Ask(0, r)
	if err != nil {
		t.Fatal(err)
	}
	if got := *answer.(*kmsg.DescribeConfigsResponse).Resources[0].Configs[0].Value; got != "0" {
		t.Errorf("described as %s, expected 0", got)
	}
}

// Values are taken as Apache Kafka takes them, and described as it does; what
// cannot be done here is refused with the reason.
func TestSettingsAsKafkaTakesThem(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 1, Settings: quick})
	create(t, c, 1, "t", 1, 1, "preallocate", " True", "min.cleanable.dirty.ratio", "1e-1", "retention.ms", " 5 ")
	r := kmsg.NewPtrDescribeConfigsRequest()
	r.Resources = []kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: "t", ConfigNames: []string{"preallocate", "min.cleanable.dirty.ratio", "retention.ms"}}}
	answer, err := c.Ask(0, r)
	if err != nil {
		t.Fatal(err)
	}
	got := ""
	for _, config := range answer.(*kmsg.DescribeConfigsResponse).Resources[0].Configs {
		got += config.Name + "=" + *config.Value + " "
	}
	if want := "min.cleanable.dirty.ratio=0.1 preallocate=true retention.ms=5 "; got != want {
		t.Errorf("described as %s, expected %s", got, want)
	}
	ask := kmsg.NewPtrCreateTopicsRequest()
	topic := kmsg.NewCreateTopicsRequestTopic()
	yes := "TRUE"
	topic.Topic, topic.NumPartitions, topic.ReplicationFactor = "tiered", 1, 1
	topic.Configs = []kmsg.CreateTopicsRequestTopicConfig{{Name: "remote.storage.enable", Value: &yes}}
	ask.Topics = append(ask.Topics, topic)
	answer, err = c.Ask(0, ask)
	if err != nil {
		t.Fatal(err)
	}
	if o := answer.(*kmsg.CreateTopicsResponse).Topics[0]; o.ErrorCode != kerr.InvalidConfig.Code || !strings.Contains(*o.ErrorMessage, "tiered storage") {
		t.Errorf("%v, %v", kerr.ErrorForCode(o.ErrorCode), o.ErrorMessage)
	}
}

// Kafka takes an empty list of names for null: all are described.
func TestNoNamesAskForAllSettings(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 1, Settings: quick})
	create(t, c, 1, "t", 1, 1)
	described := func(names []string) int {
		r := kmsg.NewPtrDescribeConfigsRequest()
		r.Resources = []kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: "t", ConfigNames: names}}
		answer, err := c.Ask(0, r)
		if err != nil {
			t.Fatal(err)
		}
		return len(answer.(*kmsg.DescribeConfigsResponse).Resources[0].Configs)
	}
	if got, all := described([]string{}), described(nil); got != all || all == 0 {
		t.Errorf("%d settings are described, expected all %d", got, all)
	}
}

// A batch that is small enough as it came is told which size was too large.
func TestWhyABatchIsTooLarge(t *testing.T) {
	c := start(t, kafkatest.Config{Brokers: 1, Settings: quick})
	create(t, c, 1, "t", 1, 1, "compression.type", "uncompressed")
	for _, x := range []struct {
		codec batch.Codec
		bytes int
		want  string
	}{
		{batch.None, 2 << 20, "came, and topic t takes up to 1048588"},
		{batch.Snappy, 2 << 20, "1048588 in its compression.type"},
		{batch.Snappy, 17 << 20, "16777216 once decompressed"},
	} {
		var b batch.Builder
		b.Add(kafkatest.Wall(c.Now), nil, make([]byte, x.bytes), nil)
		o := batch.NoProducer
		o.Codec = x.codec
		answer, err := c.Ask(0, produceTo("t", 0, 1, b.Append(nil, o)))
		why := produced(t, answer, err).ErrorMessage
		if why == nil {
			t.Fatalf("%d bytes, %v: no reason came", x.bytes, x.codec)
		}
		if !strings.Contains(*why, x.want) {
			t.Errorf("%q, expected %q in it", *why, x.want)
		}
	}
}
