package servers

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	"unicode"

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

// doubled is a queue that gives the message with these words to two consumers: the last so
// many frames, which end with the words, are sent again.
func doubled(words string, frames int) relay {
	var asked [][]byte
	return relay{asks: func(b []byte) []byte {
		if asked = append(asked, b); !bytes.Contains(b, []byte(words)) {
			return b
		}
		return slices.Concat(b, replaced("receipt:", "nothing:")(slices.Concat(asked[len(asked)-frames:]...)))
	}}
}

// slowBeats is a server that promises a heart-beat every 500 ms, and sends one every 1.6 s. After one
// that a busy machine has made late it leaves the next out: the two would seem to be in time.
func slowBeats() relay {
	var last time.Time
	promise := replaced("heart-beat:2000,", "heart-beat:500,")
	return relay{asks: replaced("heart-beat:0,500", "heart-beat:0,2000"), says: func(b []byte) []byte {
		if string(b) == "\n" {
			if time.Since(last) < 1500*time.Millisecond {
				return nil
			}
			last = time.Now()
		}
		return promise(b)
	}}
}

// onlyTwice is a server that delivers the message with these words no third time.
func onlyTwice(words string) relay {
	times := 0
	return relay{says: func(b []byte) []byte {
		if bytes.Contains(b, []byte(words)) {
			if times++; times > 2 {
				return nil
			}
		}
		return b
	}}
}

// acksAll is a STOMP server that does not look at an ACK's id: it counts for all that was delivered.
func acksAll() relay {
	header := func(frame []byte, name string) string {
		_, rest, _ := strings.Cut(string(frame), "\n"+name+":")
		value, _, _ := strings.Cut(rest, "\n")
		return value
	}
	var latest string
	return relay{says: func(b []byte) []byte {
		latest = cmp.Or(header(b, "ack"), latest)
		return b
	}, asks: func(b []byte) []byte { return replaced("ACK\n", "ACK\nid:"+latest+"\n")(b) }}
}

// repeats is a server that, when the message with these words comes again, sends it twice.
func repeats(words string) relay {
	times := 0
	return relay{says: func(b []byte) []byte {
		if !bytes.Contains(b, []byte(words)) {
			return b
		}
		times++
		return bytes.Repeat(b, times)
	}}
}

func TestWrongSTOMP(t *testing.T) {
	judged(t, "stomp", stompSize, "queue/activemq", []string{"messages=1", "delay=0s"}, []wrong{
		{name: "version", stage: "connect", relay: relay{says: replaced("version:1.2", "version:1.9")},
			words: []string{"CONNECTED has version:1.9, expected one that the client offers: 1.0,1.1,1.2"}},
		{name: "no NUL", silent: true, stage: "connect", relay: relay{says: replaced("\x00", "")},
			words: []string{"expected CONNECTED. A frame ends with the byte 00 (NUL), and none has come"}},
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
		{name: "forgotten message", silent: true, stage: "lost", relay: relay{asks: replaced("ack:client", "ack:auto"), says: replaced("MESSAGE\n", "MESSAGE\nack:1\n")},
			words: []string{"A client got a message, and its connection broke before it acknowledged it: nothing came within 5s, expected MESSAGE with destination:/queue/judge-"}},
		{name: "a queue as a topic", stage: "subscribe", relay: doubled("a tea for one", 1),
			words: []string{"Both consumers of a queue got the same message, expected only one of them to"}},
		{name: "nothing for two subscribers", silent: true, stage: "subscribe", relay: relay{says: withoutWords("a tea for one")},
			words: []string{"Neither of two consumers of a queue got its message within 5s"}},
		{name: "no acknowledgement of one of three", stage: "lost", relay: relay{asks: replaced("ACK\n", "SEND\ndestination:/queue/nowhere\n")},
			words: []string{"The message that was acknowledged came again"}},
		{name: "given back twice", stage: "lost", relay: repeats("three teas"),
			words: []string{`MESSAGE with the body "three teas" came, expected MESSAGE with the body "four teas"`}},
		{name: "no ack:auto", stage: "ack", relay: relay{asks: replaced("ack:auto", "ack:client")},
			words: []string{"A message that was sent to a subscriber with ack:auto came again"}},
		{name: "not again to one who waits", silent: true, stage: "lost", relay: onlyTwice("two teas"),
			words: []string{"A consumer waited while the connection of another broke, which had not acknowledged its message: nothing came within 5s"}},
		{name: "an ACK counts for later ones", silent: true, stage: "lost", relay: acksAll(),
			words: []string{"A client got three messages, and acknowledged only the first before its connection broke: nothing came within"}, args: []string{"-wait", "15s"}},
		{name: "only ASCII", stage: "length", relay: relay{says: replaced("茶", "???")},
			words: []string{"MESSAGE has the body"}},
		{name: "an empty line ends the body", stage: "length", relay: relay{says: replaced("\n\nb", "\n\n ")},
			words: []string{"MESSAGE has the body"}},
		{name: "slow heart-beats", silent: true, stage: "heart-beat", relay: slowBeats(),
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
			words: []string{`and its consumer is gone: "the first tea" came, expected "the second tea"`}},
		{name: "no count", silent: true, stage: "count", relay: relay{says: changed(declareOk, func(b []byte) { clear(b[len(b)-9:][:4]) })},
			words: []string{"queue.declare-ok still counts 0 messages, expected 2", "message-count 0 2"}},
		{name: "no acknowledgement before the break", stage: "lost", relay: relay{asks: without(ack)},
			words: []string{`acknowledged the first: the message has the body "one tea", expected "two teas"`}},
		{name: "one tag for all", stage: "deliver", relay: relay{says: changed(deliver, func(b []byte) { b[12+int(b[11])+7] = 1 })},
			words: []string{"basic.deliver has the delivery-tag 1, expected 2", "delivery-tag 1 2"}},
		{name: "only what waits", silent: true, stage: "deliver", relay: muteAfter("three teas"),
			words: []string{"A message was published while a consumer waited: nothing came within 5s"}},
		{name: "a queue as a topic", stage: "deliver", relay: doubled("a tea for one", 3),
			words: []string{"Both consumers of a queue got the same message, expected only one of them to"}},
		{name: "not again to one who waits", silent: true, stage: "lost", relay: onlyTwice("two teas"),
			words: []string{"A consumer waited while the connection of another broke, which had not acknowledged its message: after 5s only a part has come"}},
		{name: "a name for the default exchange", stage: "deliver",
			relay: relay{says: func(b []byte) []byte {
				if isMethod(b, deliver) {
					b[6]++
					return slices.Replace(b, 21+int(b[11]), 22+int(b[11]), 1, 'x')
				}
				return b
			}},
			words: []string{`basic.deliver names the exchange "x", expected ""`}},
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

// hasty is a server that cuts its answer to the size of a window of 4 bytes, and waits for no credit.
func hasty() relay {
	return relay{asks: replaced("\x00\x04\x00\x00\x00\x04", "\x00\x04\x00\x00\xff\xff"), says: func(b []byte) []byte {
		if b[3] != frameData {
			return b
		}
		var frames []byte
		for piece := range slices.Chunk(b[frameHead:], 4) {
			frames = slices.Concat(frames, []byte{0, 0, byte(len(piece))}, b[3:frameHead], piece)
		}
		return frames
	}}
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

// anyLength is a server that takes all behind a request's prefix for its message.
func anyLength(b []byte) []byte {
	const prefix = 5
	if b[0] != 'P' && b[3] == frameData && len(b) >= frameHead+prefix {
		binary.BigEndian.PutUint32(b[frameHead+1:], uint32(len(b)-frameHead-prefix))
	}
	return b
}

func TestWrongGRPC(t *testing.T) {
	judged(t, "grpc", http2Size, "rpc/grpc", []string{"servers=1", "delay=0s"}, []wrong{
		{name: "ping", stage: "ping", relay: relay{says: replaced("two teas", "two Teas")},
			words: []string{"The answer has other bytes than the question"}},
		{name: "an acknowledgement acknowledged", stage: "ping", relay: relay{says: func(b []byte) []byte {
			if b[3] == frameSettings && b[4] == flagAck {
				return append(b, b...)
			}
			return b
		}}, words: []string{"The server acknowledges SETTINGS twice"}},
		{name: "one stream", stage: "two-calls", relay: relay{says: replaced("\x00\x03\x00\x00\x03\xe8", "\x00\x03\x00\x00\x00\x01")},
			words: []string{"Its SETTINGS_MAX_CONCURRENT_STREAMS is 1, expected 2 at least"}},
		{name: "no such method", stage: "call", args: []string{"-method", "/shop.Tea/Brew"},
			words: []string{"/shop.Tea/Brew ends with 12 (UNIMPLEMENTED)", "expected 0 (OK)", "grpc-status 12"}},
		{name: "any length", stage: "length", relay: relay{asks: anyLength},
			words: []string{"says that its message has 4 bytes, and only 2 come"}},
		{name: "window", stage: "small-window", relay: relay{asks: func(b []byte) []byte {
			return bytes.ReplaceAll(b, []byte("\x00\x04\x00\x00\x00\x04"), []byte("\x00\x04\x00\x00\xff\xff"))
		}}, words: []string{"The client's SETTINGS allow 4 bytes of DATA on a stream"}},
		{name: "no wait for credit", stage: "small-window", relay: hasty(),
			words: []string{"7 bytes of DATA came before any credit was given"}},
		{name: "no Protocol Buffers", stage: "call", relay: relay{says: replaced("\x00\x00\x00\x02\x08\x01", "\x00\x00\x00\x02OK")},
			words: []string{`is answered by the message "OK", which is none of Protocol Buffers`}},
		{name: "a length with its lowest byte first", stage: "call", relay: relay{says: replaced("\x00\x00\x00\x02\x08\x01", "\x02\x00\x00\x00\x08\x01")},
			words: []string{"says that its message has 33554432 bytes, and 2 have come", "the highest byte first", "data length 33554432 2"}},
		{name: "a length that counts the prefix", stage: "call", relay: relay{says: replaced("\x00\x00\x00\x02\x08\x01", "\x00\x00\x00\x07\x08\x01")},
			words: []string{"says that its message has 7 bytes, and 2 have come", "data length 7 2"}},
		{name: "a length too small", stage: "call", relay: relay{says: replaced("\x00\x00\x00\x02\x08\x01", "\x00\x00\x00\x01\x08\x01")},
			words: []string{"says that its message has 1 bytes, and 2 have come", "data message length 1 2"}},
		{name: "a flag that is none", stage: "call", relay: relay{says: replaced("\x00\x00\x00\x00\x02\x08\x01", "\x02\x00\x00\x00\x02\x08\x01")},
			words: []string{"a message with flag 2", "02 data message flag 2: packed 0"}},
		{name: "another content-type", stage: "call", relay: webServer("\x88\x0f\x10\x0atext/plain"),
			words: []string{`content-type "text/plain", expected application/grpc`, "content-type text/plain application/grpc"}},
		{name: "no content-type", stage: "call", relay: webServer("\x88"),
			words: []string{"> - content-type nothing application/grpc"}},
		{name: "a page that is not found", stage: "call", relay: webServer("\x8d"),
			words: []string{"HTTP status 404", "add this service", "8d :status 404 200"}},
		{name: "an error of HTTP", stage: "call", relay: webServer("\x8e"),
			words: []string{"HTTP status 500, expected 200", "8e :status 500 200"}},
		{name: "no prefix", stage: "call", relay: relay{says: func(b []byte) []byte {
			if b[3] == frameData && len(b) == frameHead+7 {
				b[2] = 2
				return slices.Delete(b, frameHead, frameHead+5)
			}
			return b
		}}, words: []string{"has only 2 bytes of DATA", "2 of 5 bytes 5 bytes"}},
		{name: "an answer to the first piece", stage: "long-request", relay: firstPiece(),
			words: []string{"the call is answered when only", "Read the whole message first"}},
		{name: "no credit", silent: true, stage: "long-request", relay: relay{says: firstPiece().says},
			words: []string{"bytes of it wait for credit, which the stream and the connection each need"}},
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

// webServer answers the first call with these header fields, in HPACK, and a text.
func webServer(fields string) relay {
	const frameHeaders, endStream, endHeaders = 1, 1, 4
	head, body := http2Frame(frameHeaders, endHeaders, fields), http2Frame(frameData, endStream, "hello, world")
	head[frameHead-1], body[frameHead-1] = 1, 1
	return relay{says: func(b []byte) []byte {
		switch b[3] {
		case frameHeaders:
			return nil
		case frameData:
			return slices.Concat(head, body)
		}
		return b
	}}
}

// TestMethod: a student's own method does for all stages of gRPC.
func TestMethod(t *testing.T) {
	at := labtest.Start(t, "rpc/grpc", "servers=1", "delay=0s").Addr
	if status, said := run(t, "grpc", at, "-method", "/grpc.testing.TestService/EmptyCall", "-wait", "30s"); status != passed {
		t.Errorf("status %d: %s", status, said)
	}
}
