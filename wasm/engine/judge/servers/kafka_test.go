package servers

import (
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/wasm/engine/labtest"
)

// answersTwice is a Kafka that repeats its answers of one kind.
func answersTwice[R kmsg.Response]() relay {
	var found bool
	r := answers(func(R) { found = true })
	return relay{asks: r.asks, says: func(b []byte) []byte {
		found = false
		if b = r.says(b); found {
			return twice(b)
		}
		return b
	}}
}

func TestWhatKafkasClientsTripOver(t *testing.T) {
	type partition = kmsg.FetchResponseTopicPartition
	fetched := func(change func(*partition)) relay {
		return answers(func(r *kmsg.FetchResponse) { change(&r.Topics[0].Partitions[0]) })
	}
	judged(t, "kafka", kafkaSize, "queue/kafka", []string{"brokers=1", "records=1", "delay=0s"}, []wrong{
		{name: "replica 0", stage: "fetch", relay: fetched(func(p *partition) { p.PreferredReadReplica = 0 }), words: []string{"preferred read replica 0"}},
		{name: "nothing stable", stage: "fetch", relay: fetched(func(p *partition) { p.LastStableOffset = 0 }), words: []string{"last stable offset is 0"}},
		{name: "no watermark without records", stage: "long-poll", relay: fetched(func(p *partition) {
			if len(p.RecordBatches) == 0 {
				p.HighWatermark = 0
			}
		}), words: []string{"high watermark is 0"}},
		{name: "another partition's error", stage: "unknown-topic", relay: fetched(func(p *partition) { p.Partition = -1 }), words: []string{"does not name the topic and the partition"}},
		{name: "other offers", stage: "flexible", relay: answers(func(r *kmsg.ApiVersionsResponse) { r.ApiKeys[0].MaxVersion += r.Version }), words: []string{"the same offers"}},
		{name: "Produce twice", stage: "produce", relay: answersTwice[*kmsg.ProduceResponse](), words: []string{"Produce was answered, and another request follows"}},
		{name: "OffsetCommit twice", stage: "commit", relay: answersTwice[*kmsg.OffsetCommitResponse](), words: []string{"OffsetCommit was answered"}},
		{name: "no assignment", stage: "join", relay: answers(func(r *kmsg.JoinGroupResponse) { r.SkipAssignment = true }), words: []string{"skip the assignment"}},
		{name: "no protocol", stage: "sync", relay: answers(func(r *kmsg.SyncGroupResponse) { r.Protocol = new(string) }), words: []string{"another protocol"}},
	})
}

func TestRightKafkas(t *testing.T) {
	t.Parallel()
	to := labtest.Start(t, "queue/kafka", "brokers=1", "records=1", "delay=0s").Addr
	loading := int16(errLoading)
	for name, r := range map[string]relay{
		"loads offsets first": answers(func(r *kmsg.OffsetFetchResponse) { r.ErrorCode, loading = loading, 0 }),
		"reads subscriptions": requests(func(r *kmsg.JoinGroupRequest) {
			if new(kmsg.ConsumerMemberMetadata).ReadFrom(r.Protocols[0].Metadata) != nil {
				r.Protocols = nil
			}
		}),
		"reads assignments": requests(func(r *kmsg.SyncGroupRequest) {
			if new(kmsg.ConsumerMemberAssignment).ReadFrom(r.GroupAssignment[0].MemberAssignment) != nil {
				r.GroupAssignment = nil
			}
		}),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r.size = kafkaSize
			if status, said := run(t, "kafka", r.listen(t, to), "-stage", "commit", "-wait", "1m"); status != passed {
				t.Errorf("status %d: %s", status, said)
			}
		})
	}
}
