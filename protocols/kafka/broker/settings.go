package broker

import (
	"math"
	"slices"
	"strconv"

	"grapevine/protocols/kafka/batch"
	"grapevine/protocols/kafka/log"
	"grapevine/protocols/kafka/meta"
)

// logConfig is what a topic's configuration means to its logs. The last result is cached:
// all partitions of a topic ask in a row.
func (b *Broker) logConfig(topic string) log.Config {
	if c := &b.configured; c.topic != topic || c.end != b.image.End() {
		*c = configured{topic, b.image.End(), b.readConfig(topic)}
	}
	return b.configured.config
}

// configured is a topic's configuration at an offset of the metadata.
type configured struct {
	topic  string
	end    int64
	config log.Config
}

// codecs are the values of compression.type; what is not here leaves batches as
// their producers made them.
var codecs = map[string]batch.Codec{"uncompressed": batch.None, "gzip": batch.Gzip, "snappy": batch.Snappy, "lz4": batch.LZ4, "zstd": batch.Zstd}

// requestBytes is Kafka's socket.request.max.bytes. No batch is larger, whatever its topic
// allows: it must fit into an answer to a follower.
const requestBytes = 100 << 20

func (b *Broker) readConfig(topic string) log.Config {
	setting := func(name string) string { return b.node.TopicSetting(topic, name) }
	number := func(name string) int64 {
		n, _ := strconv.ParseInt(setting(name), 10, 64)
		return n
	}
	span := func(name string) int64 { return limit(micros(number(name))) } // 0 is -1, and "never" is math.MaxInt64

	policy := b.cleanupPolicy(topic)
	c := log.Config{
		SegmentBytes:       number("segment.bytes"),
		SegmentMicros:      span("segment.ms"),
		JitterMicros:       span("segment.jitter.ms"),
		IndexIntervalBytes: max(number("index.interval.bytes"), 1),
		IndexBytes:         number("segment.index.bytes"),
		MaxBatchBytes:      min(max(int(number("max.message.bytes")), 1), requestBytes),

		RetentionBytes:  limit(number("retention.bytes")),
		RetentionMicros: span("retention.ms"),
		Compact:         slices.Contains(policy, "compact"),
		DeleteToo:       slices.Contains(policy, "delete"),
		MinLagMicros:    span("min.compaction.lag.ms"),
		MaxLagMicros:    span("max.compaction.lag.ms"),
		TombstoneMicros: span("delete.retention.ms"),

		FlushRecords: number("flush.messages"),
		FlushMicros:  max(span("flush.ms"), 1),

		AppendTime:   setting("message.timestamp.type") == "LogAppendTime",
		PastMicros:   span("message.timestamp.before.max.ms"),
		FutureMicros: span("message.timestamp.after.max.ms"),
		Wall:         b.config.Wall,
	}
	c.Codec, c.Recompress = codecs[setting("compression.type")]
	if c.FlushRecords == 1 {
		c.Flush = log.FlushEach
	}
	if c.Compact {
		c.SegmentMicros = min(c.SegmentMicros, c.MaxLagMicros) // only what is sealed is compacted
	}
	switch c.DirtyMillionths = meta.Millionths(setting("min.cleanable.dirty.ratio")); c.DirtyMillionths {
	case 0:
		c.DirtyMillionths = -1
	case 1_000_000:
		c.DirtyMillionths++ // more than all: Kafka compacts above the ratio
	}
	return c
}

func (b *Broker) cleanupPolicy(topic string) []string {
	return meta.SplitList(b.node.TopicSetting(topic, "cleanup.policy"))
}

// micros turns a setting in milliseconds into microseconds; -1 stays.
func micros(ms int64) int64 {
	if ms < 0 || ms > 1<<53 {
		return -1
	}
	return ms * 1000
}

// limit translates a limit from Kafka's convention (-1: none; 0: zero) to that of
// log.Config (math.MaxInt64: none; -1: zero, since 0 is the default).
func limit(n int64) int64 {
	switch {
	case n < 0:
		return math.MaxInt64
	case n == 0:
		return -1
	}
	return n
}

// configurePartition takes over the topic's configuration.
func (b *Broker) configurePartition(p *partition) {
	if p.log == nil {
		return
	}
	config := b.logConfig(p.topic)
	p.log.Configure(config)
	p.maxBatchBytes = config.MaxBatchBytes
	p.minInsync = b.node.MinInsync(p.id)
	b.touch(p)
}
