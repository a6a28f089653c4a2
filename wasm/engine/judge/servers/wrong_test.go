package servers

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"unicode"

	"github.com/twmb/franz-go/pkg/kmsg"

	"grapevine/protocols/kafka/wire"
	"grapevine/wasm/engine/labtest"
)

// wrong is a server with one fault, and what the judge has to say of it.
type wrong struct {
	name, stage string
	relay       relay
	args        []string
	words       []string
	silent      bool // the judge has to wait in vain
}

// judged expects that each fault is found and told.
func judged(t *testing.T, system string, size func([]byte) int, lab string, settings []string, faults []wrong) {
	t.Parallel()
	to := labtest.Start(t, lab, settings...).Addr
	for _, f := range faults {
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			f.relay.size = size
			args := append(f.args, "-stage", f.stage)
			if !f.silent { // a busy machine is no fault
				args = append(args, "-wait", "1m")
			}
			status, said := run(t, system, f.relay.listen(t, to), args...)
			if status != failed {
				t.Errorf("status %d, expected 1", status)
			}
			for _, words := range f.words {
				if !strings.Contains(strings.Join(strings.Fields(said), " "), words) {
					t.Errorf("it does not say %q", words)
				}
			}
			if i := strings.IndexFunc(said, func(r rune) bool { return unicode.IsControl(r) && r != '\n' }); i >= 0 {
				t.Errorf("it sends a terminal the sign %q", said[i])
			}
			if t.Failed() || testing.Verbose() {
				t.Log("\n" + said)
			}
		})
	}
}

// replaced changes bytes wherever they stand.
func replaced(old, new string) func([]byte) []byte {
	return func(b []byte) []byte { return bytes.ReplaceAll(b, []byte(old), []byte(new)) }
}

// withoutWords drops the messages in which they stand.
func withoutWords(words string) func([]byte) []byte {
	return func(b []byte) []byte {
		if bytes.Contains(b, []byte(words)) {
			return nil
		}
		return b
	}
}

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
			words: []string{"still shows no partition whose leader is one of its brokers", "leader 0 7"}},
		{name: "Metadata of another topic", silent: true, stage: "topic",
			relay: answers(func(r *kmsg.MetadataResponse) { r.Topics[0].Topic = kmsg.StringPtr("tea") }),
			words: []string{"topic tea judge-"}},
		{name: "Produce to another topic", stage: "produce",
			relay: answers(func(r *kmsg.ProduceResponse) { r.Topics[0].Topic = "tea" }),
			words: []string{"The answer to Produce does not name the topic and the partition of its request", "topic tea judge-"}},
		{name: "Fetch of another partition", stage: "fetch",
			relay: answers(func(r *kmsg.FetchResponse) { r.Topics[0].Partitions[0].Partition = 1 }),
			words: []string{"The answer to Fetch does not name the topic and the partition of its request", "partition 1 0"}},
		{name: "no high watermark", stage: "fetch",
			relay: answers(func(r *kmsg.FetchResponse) { r.Topics[0].Partitions[0].HighWatermark = 0 }),
			words: []string{"Fetch says that the high watermark is 0, expected 1", "high_watermark 0 1"}},
		{name: "the batch that begins at or after the offset", stage: "offsets",
			relay: requests(func(r *kmsg.FetchRequest) { r.Topics[0].Partitions[0].FetchOffset |= 1 }),
			words: []string{"Offset 2 is in the midst of the batch that begins at 1"}},
		{name: "a coordinator elsewhere", stage: "coordinator", // the relay's own fault
			words: []string{"FindCoordinator names port"}},
		{name: "offset 0 for a new group", stage: "commit",
			relay: answers(func(r *kmsg.OffsetFetchResponse) {
				p := &r.Topics[0].Partitions[0]
				p.Offset = max(p.Offset, 0)
			}),
			words: []string{"OffsetFetch says offset 0 for a group that has committed nothing, expected -1"}},
	})
}

func TestWrongSTOMP(t *testing.T) {
	judged(t, "stomp", stompSize, "queue/activemq", []string{"messages=1", "delay=0s"}, []wrong{
		{name: "version", stage: "connect", relay: relay{says: replaced("version:1.2", "version:1.9")},
			words: []string{"CONNECTED has version:1.9, expected one that the client offers: 1.0,1.1,1.2"}},
		{name: "receipt-id", stage: "receipt", relay: relay{says: replaced("judge-1", "judge-7")},
			words: []string{"RECEIPT has receipt-id:judge-7, expected judge-1", "receipt-id judge-7 judge-1"}},
		{name: "a sign that a terminal obeys", stage: "receipt", relay: relay{says: replaced("judge-1", "\x1b[7m")},
			words: []string{`RECEIPT has receipt-id:\x1b[7m, expected judge-1`, `receipt-id \x1b[7m judge-1`}},
		{name: "no receipt", stage: "receipt", relay: relay{says: replaced("RECEIPT", "MESSAGE")},
			words: []string{"MESSAGE came, expected RECEIPT with receipt-id:judge-1"}},
		{name: "order", stage: "subscribe", relay: relay{says: replaced("one tea", "two teas")},
			words: []string{`MESSAGE has the body "two teas", expected "one tea"`}},
		{name: "one id for all", stage: "subscribe", relay: relay{says: replaced("MESSAGE\n", "MESSAGE\nmessage-id:7\n")},
			words: []string{"MESSAGE has the message-id 7 of an earlier one"}},
		{name: "only what waits", silent: true, stage: "subscribe", relay: relay{says: withoutWords("a late tea")},
			words: []string{"A message was sent while a client was subscribed: nothing came within 5s"}},
		{name: "no acknowledgement", stage: "ack", relay: relay{asks: replaced("ACK\n", "SEND\ndestination:/queue/nowhere\n")},
			words: []string{`The first message was acknowledged, and its client is gone: MESSAGE has the body "the first tea", expected "the second tea"`}},
		{name: "forgotten message", silent: true, stage: "lost", relay: relay{asks: replaced("ack:client", "ack:auto")},
			words: []string{"A client got a message, and its connection broke before it acknowledged it: nothing came within 5s, expected MESSAGE with destination:/queue/judge-"}},
		{name: "slow heart-beats", silent: true, stage: "heart-beat",
			relay: relay{asks: replaced("heart-beat:0,500", "heart-beat:0,2000"), says: replaced("heart-beat:2000,", "heart-beat:500,")},
			words: []string{"expected a heart-beat, an empty line, every 500ms"}},
	})
}

// Classes and methods of AMQP.
const (
	tune, tuneOk, declareOk = "\x00\x0a\x00\x1e", "\x00\x0a\x00\x1f", "\x00\x32\x00\x0b"
	consume, deliver, ack   = "\x00\x3c\x00\x14", "\x00\x3c\x00\x3c", "\x00\x3c\x00\x50"
)

func isMethod(frame []byte, method string) bool {
	return len(frame) > 12 && string(frame[7:11]) == method
}

// changed changes the frames of one method.
func changed(method string, change func(frame []byte)) func([]byte) []byte {
	return func(b []byte) []byte {
		if isMethod(b, method) {
			change(b)
		}
		return b
	}
}

// without drops them.
func without(method string) func([]byte) []byte {
	return func(b []byte) []byte {
		if isMethod(b, method) {
			return nil
		}
		return b
	}
}

// muteAfter is a server that delivers nothing after the message with these words.
func muteAfter(words string) relay {
	mute := false
	return relay{says: func(b []byte) []byte {
		if mute && (b[0] != 1 || isMethod(b, deliver)) { // 1: a method, and no part of a message
			return nil
		}
		mute = mute || bytes.Contains(b, []byte(words))
		return b
	}}
}

// TestFrameMax: a server may allow no more than the protocol's least frame-max, and
// RabbitMQ, from 4.1 on, takes no less than twice that.
func TestFrameMax(t *testing.T) {
	t.Parallel()
	to := labtest.Start(t, "queue/rabbitmq", "messages=1", "delay=0s").Addr
	for allowed, want := range map[uint32]uint32{4096: 4096, 128 << 10: 8192, 0: 8192} {
		var chosen atomic.Uint32
		r := relay{size: amqpSize,
			says: changed(tune, func(b []byte) { binary.BigEndian.PutUint32(b[13:], allowed) }),
			asks: changed(tuneOk, func(b []byte) { chosen.Store(binary.BigEndian.Uint32(b[13:])) })}
		if status, said := run(t, "amqp", r.listen(t, to), "-stage", "sizes", "-wait", "1m"); status != passed || chosen.Load() != want {
			t.Errorf("%d bytes are allowed: the judge chose %d, expected %d; status %d: %s", allowed, chosen.Load(), want, status, said)
		}
	}
}

func TestWrongAMQP(t *testing.T) {
	judged(t, "amqp", amqpSize, "queue/rabbitmq", []string{"messages=1", "delay=0s"}, []wrong{
		{name: "frame-end", stage: "start", relay: relay{says: func(b []byte) []byte { b[len(b)-1] = 0; return b }},
			words: []string{"is followed by the octet 00, expected CE, the frame-end", "> 416 00 frame-end"}},
		{name: "too long a size", silent: true, stage: "start", relay: relay{says: func(b []byte) []byte { b[6]++; return b }},
			words: []string{"says that its payload has 410 bytes, and it has 409", "size 410 409"}},
		{name: "too short a size", stage: "start", relay: relay{says: func(b []byte) []byte { b[6]--; return b }},
			words: []string{"says that its payload has 408 bytes, and it has 409", "size 408 409"}},
		{name: "code", stage: "not-found", relay: relay{says: replaced("\x00\x14\x00\x28\x01\x94", "\x00\x14\x00\x28\x01\x93")},
			words: []string{"channel.close has the code 403, expected 404 (NOT_FOUND)", "reply-code 403"}},
		{name: "no acknowledgement", stage: "ack", relay: relay{asks: without(ack)},
			words: []string{"The only message was acknowledged, and its consumer is gone: queue.declare-ok speaks of the queue", "message-count 1 0"}},
		{name: "no acknowledgement, and no count", stage: "ack", relay: relay{asks: without(ack), says: changed(declareOk, func(b []byte) { clear(b[len(b)-9:][:4]) })},
			words: []string{`and its consumer is gone: the message has the body "the first tea", expected "the second tea"`}},
		{name: "no acknowledgement before the break", stage: "lost", relay: relay{asks: without(ack)},
			words: []string{`acknowledged the first: the message has the body "one tea", expected "two teas"`}},
		{name: "one tag for all", stage: "deliver", relay: relay{says: changed(deliver, func(b []byte) { b[12+int(b[11])+7] = 1 })},
			words: []string{"basic.deliver has the delivery-tag 1, expected 2", "delivery-tag 1 2"}},
		{name: "only what waits", silent: true, stage: "deliver", relay: muteAfter("three teas"),
			words: []string{"A message was published while a consumer waited: nothing came within 5s"}},
		{name: "no body", silent: true, stage: "deliver", relay: relay{says: withoutWords("three teas")},
			words: []string{"After 5s only a part has come, expected basic.deliver"}},
		{name: "always redelivered", stage: "deliver", relay: relay{says: changed(deliver, func(b []byte) { b[12+int(b[11])+8] = 1 })},
			words: []string{"says that it is redelivered, and nobody has had it before", "redelivered true false"}},
		{name: "not redelivered", stage: "lost", relay: relay{says: changed(deliver, func(b []byte) { b[12+int(b[11])+8] = 0 })},
			words: []string{"basic.deliver does not say that it is redelivered", "redelivered false true"}},
		{name: "forgotten message", silent: true, stage: "lost", relay: relay{asks: func(b []byte) []byte {
			return changed(consume, func(b []byte) { b[len(b)-6] |= 2 })(without(ack)(b)) // no-ack
		}}, words: []string{"A consumer got two messages, and its connection broke when it had only acknowledged the first: nothing came within 5s, expected basic.deliver on channel 1"}},
	})
}

// firstPiece is a server that takes a request's first DATA for all of it, and gives no credit.
func firstPiece() relay {
	answered := false
	return relay{
		asks: func(b []byte) []byte {
			if b[0] == 'P' || b[3] != 0 {
				return b
			}
			if answered {
				return nil
			}
			answered = true
			return append([]byte{0, 0, 5, 0, 1}, b[5], b[6], b[7], b[8], 0, 0, 0, 0, 0)
		},
		says: func(b []byte) []byte {
			if b[3] == frameWindowUpdate {
				return nil
			}
			return b
		},
	}
}

// impatient is a server for which the first call's grpc-timeout is over at once.
func impatient() relay {
	const name = "\x9a\xca\xc8\xb2\x4d\x49\x4f\x6a\x7f" // in Huffman's code; only the first HEADERS spell it, as their last field
	return relay{asks: func(b []byte) []byte {
		if before, _, found := bytes.Cut(b, []byte(name)); found {
			b = append(before, name+"\x021u"...)
			b[2] = byte(len(b) - frameHead)
		}
		return b
	}}
}

func TestWrongGRPC(t *testing.T) {
	judged(t, "grpc", http2Size, "rpc/grpc", []string{"servers=1", "delay=0s"}, []wrong{
		{name: "ping", stage: "ping", relay: relay{says: replaced("two teas", "two Teas")},
			words: []string{"The answer has other bytes than the question"}},
		{name: "no such method", stage: "call", args: []string{"-method", "/shop.Tea/Brew"},
			words: []string{"/shop.Tea/Brew ends with 12 (UNIMPLEMENTED)", "expected 0 (OK)", "grpc-status 12"}},
		{name: "window", stage: "small-window", relay: relay{asks: func(b []byte) []byte {
			return bytes.ReplaceAll(b, []byte("\x00\x04\x00\x00\x00\x04"), []byte("\x00\x04\x00\x00\xff\xff"))
		}}, words: []string{"The client's SETTINGS allow 4 bytes of DATA on a stream"}},
		{name: "no Protocol Buffers", stage: "call", relay: relay{says: replaced("\x00\x00\x00\x02\x08\x01", "\x00\x00\x00\x02OK")},
			words: []string{`is answered by the message "OK", which is none of Protocol Buffers`}},
		{name: "an answer to the first piece", stage: "long-request", relay: firstPiece(),
			words: []string{"the call is answered when only", "Read the whole message first"}},
		{name: "a deadline too early", stage: "deadline", relay: impatient(),
			words: []string{"Another call has an hour by grpc-timeout", "ends with 4 (DEADLINE_EXCEEDED)"}},
		{name: "silence", silent: true, stage: "call", relay: relay{says: func(b []byte) []byte {
			if b[3] <= 1 { // DATA and HEADERS
				return nil
			}
			return b
		}}, words: []string{"Nothing came within 5s, expected the answer to /grpc.health.v1.Health/Check"}},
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

// TestMethod: a student's own method does for all stages of gRPC.
func TestMethod(t *testing.T) {
	at := labtest.Start(t, "rpc/grpc", "servers=1", "delay=0s").Addr
	if status, said := run(t, "grpc", at, "-method", "/grpc.testing.TestService/EmptyCall", "-wait", "30s"); status != passed {
		t.Errorf("status %d: %s", status, said)
	}
}
