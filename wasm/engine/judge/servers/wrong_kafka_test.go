package servers

import (
	"encoding/binary"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/protocols/kafka/wire"
	"grapevine/wasm/engine/labtest"
)

// answers changes a Kafka's answers to one kind of request.
func answers[R kmsg.Response](change func(R)) relay {
	asked := map[int32]kmsg.Request{}
	return relay{
		asks: func(b []byte) []byte {
			if r, err := wire.ParseRequest(b[4:]); err == nil {
				asked[r.Correlation] = r.Body
			}
			return b
		},
		says: func(b []byte) []byte {
			id, _ := wire.Correlation(b[4:])
			if asked[id] == nil {
				return b
			}
			_, a, err := wire.ParseResponse(b[4:], asked[id])
			if r, ok := a.(R); ok && err == nil {
				change(r)
				return wire.AppendResponse(nil, id, r)
			}
			return b
		},
	}
}

// requests changes what a Kafka is asked, of one kind.
func requests[R kmsg.Request](change func(R)) relay {
	return relay{asks: func(b []byte) []byte {
		if r, err := wire.ParseRequest(b[4:]); err == nil {
			if body, ok := r.Body.(R); ok {
				change(body)
				return wire.AppendRequest(nil, r.Correlation, r.ClientID, body)
			}
		}
		return b
	}}
}

// oneLog is a Kafka that counts the records of all topics together.
func oneLog() relay {
	var last int64
	return answers(func(r *kmsg.ProduceResponse) {
		p := &r.Topics[0].Partitions[0]
		if p.BaseOffset < last {
			p.BaseOffset = last + 1
		}
		last = p.BaseOffset
	})
}

// makesNoTopic is a Kafka without CreateTopics, whose Metadata knows no topic.
func makesNoTopic() relay {
	return answers(func(r kmsg.Response) {
		switch r := r.(type) {
		case *kmsg.ApiVersionsResponse:
			r.ApiKeys = slices.DeleteFunc(r.ApiKeys, func(a kmsg.ApiVersionsResponseApiKey) bool { return a.ApiKey == kmsg.CreateTopics.Int16() })
		case *kmsg.MetadataResponse:
			r.Topics = nil
		}
	})
}

func resized(by int) relay {
	return relay{says: func(b []byte) []byte {
		binary.BigEndian.PutUint32(b, uint32(len(b)-4+by))
		return b
	}}
}

// swapped has each second answer overtake the one before.
func swapped() relay {
	var held []byte
	return relay{says: func(b []byte) []byte {
		if held == nil {
			held = b
			return nil
		}
		b, held = append(b, held...), nil
		return b
	}}
}

func TestWrongKafka(t *testing.T) {
	judged(t, "kafka", kafkaSize, "queue/kafka", []string{"brokers=1", "records=1", "delay=0s"}, []wrong{
		{name: "correlation id", stage: "api-versions",
			relay: relay{says: func(b []byte) []byte { b[7]++; return b }},
			words: []string{"The answer to ApiVersions has the correlation id 2, expected 1", "> 4 00 00 00 02 correlation_id 2 1"}},
		{name: "too long a size", silent: true, stage: "api-versions", relay: resized(1),
			words: []string{"bytes, and it has", "The size counts what follows its own 4 bytes, and all of it", "> 0 00 00"}},
		{name: "too short a size", stage: "api-versions", relay: resized(-1),
			words: []string{"bytes, and it has", "The size counts what follows its own 4 bytes, and all of it", "> 0 00 00"}},
		{name: "silence", silent: true, stage: "api-versions",
			relay: relay{says: func([]byte) []byte { return nil }},
			words: []string{"Nothing came within 5s, expected the answer to ApiVersions", "The server had been sent these 19 bytes", "00 00 00 0f 00 12 00 00 00 00 00 01 00 05 6a 75"}},
		{name: "a field too many", stage: "api-versions",
			relay: relay{says: func(b []byte) []byte { return resized(0).says(append(b, 0, 0, 0, 0)) }},
			words: []string{"The answer to ApiVersions has more bytes than the fields of version 0 take"}},
		{name: "no error", stage: "too-new",
			relay: relay{says: replaced("\x00\x23", "\x00\x00")},
			words: []string{"is answered with error 0, expected 35 (UNSUPPORTED_VERSION)", "error_code 0 (none) 35 (UNSUPPORTED_VERSION)"}},
		{name: "no tags", stage: "flexible",
			relay: relay{says: func(b []byte) []byte {
				if b[10] == 0 { // version 0 has a count of 4 bytes there
					return b
				}
				binary.BigEndian.PutUint32(b, uint32(len(b)-5))
				return b[:len(b)-1]
			}},
			words: []string{"The answer to ApiVersions cannot be read as one of version 4, in which it was asked: it ends too early", "- tagged fields nothing none"}},
		{name: "one version for all", stage: "api-versions",
			relay: relay{asks: func(b []byte) []byte {
				r := apiVersions(4)
				return wire.AppendRequest(nil, 1, "judge", r)
			}},
			words: []string{"cannot be read as one of version 0, in which it was asked", "It has the fields of version 4: look at the request's api_version", "api_keys count nothing 1"}},
		{name: "an error for the whole Fetch", stage: "fetch", relay: answers(func(r *kmsg.FetchResponse) { r.ErrorCode = 70 }),
			words: []string{"Fetch is answered with error 70, expected 0"}},
		{name: "an error for the whole empty Fetch", stage: "long-poll", relay: answers(func(r *kmsg.FetchResponse) {
			if len(r.Topics[0].Partitions[0].RecordBatches) == 0 {
				r.ErrorCode, r.Topics = 7, nil
			}
		}), words: []string{"no record is written: it is answered with error 7, expected 0"}},
		{name: "an error for the whole OffsetFetch", stage: "commit", relay: answers(func(r *kmsg.OffsetFetchResponse) { r.ErrorCode = 69 }),
			words: []string{"OffsetFetch says offset 1 with error 69"}},
		{name: "order", stage: "pipeline", relay: swapped(),
			words: []string{"has the correlation id 2, expected 1", "answers come in the order of the requests"}},
		{name: "another port", stage: "metadata", // the relay's own fault
			words: []string{"Metadata names port", "clients go where Metadata sends them"}},
		{name: "changed records", stage: "fetch",
			relay: relay{says: replaced("two teas", "two Teas")},
			words: []string{"CRC-32C is not that of its bytes", "> 93 ", "two Teas two teas"}},
		{name: "one offset for all", stage: "offsets",
			relay: answers(func(r *kmsg.ProduceResponse) { r.Topics[0].Partitions[0].BaseOffset = 0 }),
			words: []string{"The batch got the offset 0, expected 1", "base_offset 0 1"}},
		{name: "no base offset", stage: "offsets",
			relay: answers(func(r *kmsg.FetchResponse) { clear(r.Topics[0].Partitions[0].RecordBatches[:8]) }),
			words: []string{"Fetch begins with a batch whose base offset is 0, expected 3", "base_offset 0 3"}},
		{name: "one base offset for all batches", stage: "offsets",
			relay: answers(func(r *kmsg.FetchResponse) {
				b := r.Topics[0].Partitions[0].RecordBatches
				if next := 12 + int(binary.BigEndian.Uint32(b[8:])); next < len(b) {
					clear(b[next:][:8])
				}
			}),
			words: []string{"behind its first batch Fetch returns something else than the batches that follow it", "base_offset 0 3"}},
		{name: "one log for all topics", stage: "offsets", relay: oneLog(),
			words: []string{"Another topic has a log of its own: the batch got the offset 4, expected 0"}},
		{name: "no topic is made", silent: true, stage: "topic", relay: makesNoTopic(),
			words: []string{"still shows no partition", "Offer CreateTopics, or create a topic when Metadata asks for it"}},
		{name: "forgotten records", stage: "lost",
			relay: answers(func(r *kmsg.FetchResponse) { r.Topics[0].Partitions[0].RecordBatches = nil }),
			words: []string{"Fetch returns nothing, expected the batch of"}},
		{name: "no long poll", stage: "long-poll",
			relay: requests(func(r *kmsg.FetchRequest) { r.MaxWaitMillis = 0 }),
			words: []string{"is answered at once, expected it to wait"}},
		{name: "a long poll without an end", silent: true, stage: "long-poll",
			relay: requests(func(r *kmsg.FetchRequest) { r.MaxWaitMillis = 3_600_000 }),
			words: []string{"A Fetch allows 100ms, and no record is written: nothing came within 5s"}},
		{name: "no host", stage: "metadata",
			relay: answers(func(r *kmsg.MetadataResponse) { r.Brokers[0].Host = "" }),
			words: []string{"Metadata names no host"}},
		{name: "a leader that is no broker", silent: true, stage: "topic",
			relay: answers(func(r *kmsg.MetadataResponse) { r.Brokers[0].NodeID = 7 }),
			words: []string{"still shows no partition 0 whose leader is one of its brokers", "leader 0 7"}},
		{name: "Metadata of another topic", silent: true, stage: "topic",
			relay: answers(func(r *kmsg.MetadataResponse) { r.Topics[0].Topic = kmsg.StringPtr("tea") }),
			words: []string{"topic tea judge-"}},
		{name: "partitions counted from 1", silent: true, stage: "topic",
			relay: answers(func(r *kmsg.MetadataResponse) {
				for _, topic := range r.Topics {
					for i := range topic.Partitions {
						topic.Partitions[i].Partition++
					}
				}
			}),
			words: []string{"still shows no partition 0"}},
		{name: "CreateTopics of another topic", stage: "topic",
			relay: answers(func(r *kmsg.CreateTopicsResponse) { r.Topics[0].Topic = "tea" }),
			words: []string{"CreateTopics of one topic is not answered with that topic", "topic tea judge-"}},
		{name: "Produce to another topic", stage: "produce",
			relay: answers(func(r *kmsg.ProduceResponse) { r.Topics[0].Topic = "tea" }),
			words: []string{"The answer to Produce does not name the topic and the partition of its request", "topic tea judge-"}},
		{name: "Fetch of another partition", stage: "fetch",
			relay: answers(func(r *kmsg.FetchResponse) { r.Topics[0].Partitions[0].Partition = 1 }),
			words: []string{"The answer to Fetch does not name the topic and the partition of its request", "partition 1 0"}},
		{name: "ListOffsets of another topic", stage: "list-offsets",
			relay: answers(func(r *kmsg.ListOffsetsResponse) { r.Topics[0].Topic = "tea" }),
			words: []string{"The answer to ListOffsets does not name the topic", "topic tea judge-"}},
		{name: "OffsetCommit of another topic", stage: "commit",
			relay: answers(func(r *kmsg.OffsetCommitResponse) { r.Topics[0].Topic = "tea" }),
			words: []string{"The answer to OffsetCommit does not name the topic"}},
		{name: "OffsetFetch of another topic", stage: "commit",
			relay: answers(func(r *kmsg.OffsetFetchResponse) { r.Topics[0].Topic = "tea" }),
			words: []string{"The answer to OffsetFetch does not name the topic"}},
		{name: "no high watermark", stage: "fetch",
			relay: answers(func(r *kmsg.FetchResponse) { r.Topics[0].Partitions[0].HighWatermark = 0 }),
			words: []string{"Fetch says that the high watermark is 0, expected 1", "high_watermark 0 1"}},
		{name: "the batch that begins at or after the offset", stage: "offsets",
			relay: requests(func(r *kmsg.FetchRequest) { r.Topics[0].Partitions[0].FetchOffset |= 1 }),
			words: []string{"Offset 2 is in the midst of the batch that begins at 1"}},
		{name: "a coordinator elsewhere", stage: "coordinator", // the relay's own fault
			words: []string{"FindCoordinator names port"}},
		{name: "only the first commit counts", stage: "commit",
			relay: requests(func(r *kmsg.OffsetCommitRequest) { r.Topics[0].Partitions[0].Offset = 1 }),
			words: []string{"OffsetFetch says offset 1 with error 0, expected offset 3, which the group has committed last"}},
		{name: "offset 0 for a new group", stage: "commit",
			relay: answers(func(r *kmsg.OffsetFetchResponse) {
				p := &r.Topics[0].Partitions[0]
				p.Offset = max(p.Offset, 0)
			}),
			words: []string{"OffsetFetch says offset 0 for a group that has committed nothing, expected -1"}},
	})
}

// TestBeginning: a server that answers ApiVersions and offers nothing else is right so
// far, and hears what to build next.
func TestBeginning(t *testing.T) {
	r := answers(func(r *kmsg.ApiVersionsResponse) {
		r.ApiKeys = []kmsg.ApiVersionsResponseApiKey{{ApiKey: apiVersionsKey, MaxVersion: 4}}
	})
	r.size = kafkaSize
	address := r.listen(t, labtest.Start(t, "queue/kafka", "brokers=1", "records=1", "delay=0s").Addr)
	if status, said := run(t, "kafka", address, "-stage", "produce", "-json"); status != failed || !strings.Contains(said, `"passed": false`) {
		t.Errorf("a stage that it has not built, asked for alone: status %d:\n%s", status, said)
	}
	status, said := run(t, "kafka", address)
	for _, words := range []string{
		" ok  two-clients ", "  -  metadata ", "ApiVersions does not offer Metadata (key 3).", "7 of 21 stages passed. All that your server offers is right; what to build next: metadata.",
	} {
		if status != passed || !strings.Contains(said, words) {
			t.Errorf("status %d, expected 0 and %q:\n%s", status, words, said)
		}
	}
}

// TestTopicIDs: a server that knows only the versions in which topics have ids and no
// names is asked by these.
func TestTopicIDs(t *testing.T) {
	const since = 13
	r := answers(func(r *kmsg.ApiVersionsResponse) {
		for i := range r.ApiKeys {
			if a := &r.ApiKeys[i]; a.ApiKey == 1 {
				a.MinVersion = since
			}
		}
	})
	r.size = kafkaSize
	at := r.listen(t, labtest.Start(t, "queue/kafka", "brokers=1", "records=1", "delay=0s").Addr)
	for _, stage := range []string{"fetch", "unknown-topic", "long-poll"} {
		if status, said := run(t, "kafka", at, "-stage", stage, "-wait", "30s"); status != passed || !strings.Contains(said, " ok  "+stage) {
			t.Errorf("status %d: %s", status, said)
		}
	}
}

// TestLeaderNotReady: Metadata may name a new topic's leader before that has opened the log.
func TestLeaderNotReady(t *testing.T) {
	r := answers(func(r *kmsg.ProduceResponse) {
		if p := &r.Topics[0].Partitions[0]; p.ErrorCode != 0 {
			p.ErrorCode, r.Topics[0].Topic = errNotLeader, strings.TrimSuffix(r.Topics[0].Topic, "?")
		}
	})
	r.size = kafkaSize
	first, noted := true, r.asks
	astray := requests(func(r *kmsg.ProduceRequest) {
		if first { // so that it is not written
			first, r.Topics[0].Topic = false, r.Topics[0].Topic+"?"
		}
	})
	r.asks = func(b []byte) []byte { return noted(astray.asks(b)) }
	at := r.listen(t, labtest.Start(t, "queue/kafka", "brokers=1", "records=1", "delay=0s").Addr)
	if status, said := run(t, "kafka", at, "-stage", "fetch", "-wait", "30s"); status != passed || !strings.Contains(said, " ok  fetch") {
		t.Errorf("status %d: %s", status, said)
	}
}
