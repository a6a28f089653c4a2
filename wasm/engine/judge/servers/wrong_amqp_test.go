package servers

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/amqp"
	"grapevine/wasm/engine/labtest"
)

// withProperties is a server that delivers other properties than it has got.
func withProperties(change func(p *amqp.Properties)) relay {
	const before = 7 + 12 // the frame's head; class, weight and size
	return relay{size: amqpSize, says: func(b []byte) []byte {
		if b[0] != 2 { // a content header
			return b
		}
		p, _ := amqp.ReadProperties(b[before : len(b)-1])
		change(&p)
		b = slices.Concat(b[:before], p.Encode(), b[len(b)-1:])
		binary.BigEndian.PutUint32(b[3:], uint32(len(b)-8))
		return b
	}}
}

// onChannel1 moves frames of channel 2 there.
func onChannel1(which func(frame []byte) bool) func([]byte) []byte {
	return func(b []byte) []byte {
		if b[2] == 2 && which(b) {
			b[2] = 1
		}
		return b
	}
}

// oneMessageAtATime is a server that gives the parts of a message to the basic.publish that came last, on whichever channel.
func oneMessageAtATime() relay {
	var last byte
	return relay{asks: func(b []byte) []byte {
		if isMethod(b, publish) {
			last = b[2]
		} else if b[0] == 2 || b[0] == 3 {
			b[2] = last
		}
		return b
	}}
}

const publish, channelClose, connectionClose = "\x00\x3c\x00\x28", "\x00\x14\x00\x28", "\x00\x0a\x00\x32"

func TestWrongPropertiesAndChannels(t *testing.T) {
	var headers amqp.Table
	var replyTo string
	judged(t, "amqp", amqpSize, "queue/rabbitmq", []string{"messages=1", "delay=0s"}, []wrong{
		{name: "no properties", stage: "properties", relay: withProperties(func(p *amqp.Properties) { *p = amqp.Properties{} }),
			words: []string{`Message 1 of 3 comes with no content-type, and was published with content-type "text/plain"`}},
		{name: "no headers", stage: "properties", relay: withProperties(func(p *amqp.Properties) { p.Headers = nil }),
			words: []string{`comes with no header cups, and was published with header cups "2"`}},
		{name: "those of the message before", stage: "properties", relay: withProperties(func(p *amqp.Properties) { replyTo = max(replyTo, p.ReplyTo); p.ReplyTo = replyTo }),
			words: []string{`Message 2 of 3 comes with reply-to "the-counter", and was published with no reply-to`}},
		{name: "the headers of the message before", stage: "properties", relay: withProperties(func(p *amqp.Properties) { headers = append(headers, p.Headers...); p.Headers = headers }),
			words: []string{`Message 2 of 3 comes with header cups "2", and was published with no header cups`}},
		{name: "answers on channel 1", stage: "two-channels", relay: relay{says: onChannel1(func([]byte) bool { return true })},
			words: []string{"A second channel is opened: channel.open-ok came on channel 1, expected channel.open-ok on channel 2"}},
		{name: "delivers on channel 1", stage: "two-channels", relay: relay{says: onChannel1(func(b []byte) bool { return b[0] != 1 || isMethod(b, deliver) })},
			words: []string{"a message each: basic.deliver came on channel 1, expected basic.deliver on channel 2"}},
		{name: "one message at a time", stage: "two-channels", relay: oneMessageAtATime(),
			words: []string{"with their frames in turns: "}},
		{name: "acknowledges for channel 1", silent: true, stage: "channel-close", relay: relay{asks: onChannel1(func(b []byte) bool { return isMethod(b, ack) })},
			words: []string{"consumes from that one's queue: nothing came within 5s, expected basic.deliver"}},
		{name: "closes both", silent: true, stage: "channel-close", relay: relay{
			asks: func(b []byte) []byte {
				if isMethod(b, channelClose) {
					return amqp.AppendMethod(bytes.Clone(b), 2, &amqp.BasicCancel{ConsumerTag: "judge", NoWait: true})
				}
				return b
			}},
			words: []string{"Channel 1 was closed, and channel 2 still consumes: nothing came within 5s"}},
	})
}

// A server may add headers and sort them, and may allow one channel only.
func TestRightPropertiesAndChannels(t *testing.T) {
	t.Parallel()
	to := labtest.Start(t, "queue/rabbitmq", "messages=1", "delay=0s").Addr
	r := withProperties(func(p *amqp.Properties) {
		p.Headers = p.Headers.Set("x-seen", true)
		slices.Reverse(p.Headers)
	})
	if status, said := run(t, "amqp", r.listen(t, to), "-stage", "properties", "-wait", "1m"); status != passed {
		t.Errorf("status %d: %s", status, said)
	}
	one := relay{size: amqpSize, says: changed(tune, func(b []byte) { binary.BigEndian.PutUint16(b[11:], 1) })}
	if _, said := run(t, "amqp", one.listen(t, to), "-stage", "two-channels", "-wait", "1m"); !strings.Contains(said, "allows only one channel") {
		t.Error(said)
	}
}

// asText is a server that keeps bodies as strings of Unicode.
func asText(b []byte) []byte {
	if b[0] == 3 { // a body frame
		for i := 7; i < len(b)-1; i++ {
			if b[i] >= 0x80 {
				b[i] = '?'
			}
		}
	}
	return b
}

func TestWrongTagsAndBodies(t *testing.T) {
	const tag, multiple = 18, 19 // in basic.ack: the tag's last byte, and the bit
	judged(t, "amqp", amqpSize, "queue/rabbitmq", []string{"messages=1", "delay=0s"}, []wrong{
		{name: "acknowledges the oldest", stage: "lost", relay: relay{asks: changed(ack, func(b []byte) { b[tag] = 1 })},
			words: []string{`only the second, and closed its connection: "a black tea" came, expected "a green tea" or "a white tea"`}},
		{name: "acknowledges all up to the tag", silent: true, stage: "lost", relay: relay{asks: changed(ack, func(b []byte) { b[multiple] = 1 })},
			words: []string{"only the second, and closed its connection: nothing came within 5s"}},
		{name: "confirms another consumer", stage: "deliver", relay: relay{says: replaced("\x00\x3c\x00\x15\x05judge", "\x00\x3c\x00\x15\x05ctag1")},
			words: []string{`basic.consume-ok names the consumer "ctag1", expected "judge"`}},
		{name: "bodies as text", stage: "sizes", relay: relay{asks: asText},
			words: []string{`has the body "\x00???", expected "\x00\xce\xff\x80"`}},
		{name: "for neither consumer", silent: true, stage: "deliver", relay: relay{asks: forNobody()},
			words: []string{"Neither of two consumers of a queue got its message within 5s"}},
	})
}

// forNobody is a server that drops what is published once a queue has a second consumer.
func forNobody() func([]byte) []byte {
	consumers := 0
	return func(b []byte) []byte {
		if isMethod(b, consume) {
			consumers++
		}
		if consumers > 1 && (isMethod(b, publish) || b[0] == 2 || b[0] == 3) {
			return nil
		}
		return b
	}
}

func TestWrongUnknownQueuesAndClosings(t *testing.T) {
	judged(t, "amqp", amqpSize, "queue/rabbitmq", []string{"messages=1", "delay=0s"}, []wrong{
		{name: "makes the queue that is consumed", stage: "not-found", relay: relay{asks: func(b []byte) []byte {
			if isMethod(b, consume) {
				const name = 7 + 4 + 2 // behind the frame's head, the method and the ticket
				declare := &amqp.QueueDeclare{Queue: string(b[name+1:][:b[name]]), Durable: true, NoWait: true}
				return append(amqp.AppendMethod(nil, 1, declare), b...)
			}
			return b
		}},
			words: []string{"A queue that is none was consumed: basic.consume-ok came on channel 1, expected channel.close"}},
		{name: "gives back what the other channel has", stage: "channel-close", relay: relay{asks: func(b []byte) []byte {
			if isMethod(b, channelClose) {
				return amqp.AppendMethod(bytes.Clone(b), 2, &amqp.BasicNack{Multiple: true, Requeue: true})
			}
			return b
		}},
			words: []string{`still consumes: the message has the body "a second coffee", expected "a third coffee"`}},
		{name: "gives back what another consumer has", stage: "lost", relay: relay{asks: givesAllBack()},
			words: []string{`another consumer of the queue came and went: "a green tea" came, expected "a black tea"`}},
	})
}

// givesAllBack is a server that, once a connection is closed, has taken back what any consumer has not acknowledged.
func givesAllBack() func([]byte) []byte {
	closed := false
	return func(b []byte) []byte {
		closed = closed || isMethod(b, connectionClose)
		if closed && isMethod(b, publish) {
			return append(amqp.AppendMethod(nil, 1, &amqp.BasicNack{Multiple: true, Requeue: true}), b...)
		}
		return b
	}
}

// A server may answer connection.close, and tidy up only when the client has hung up, as all clients do.
func TestRightToWaitForTheHangUp(t *testing.T) {
	t.Parallel()
	const spare = 3 // a channel that is opened in place of the closing, so that there is an answer
	to := labtest.Start(t, "queue/rabbitmq", "messages=1", "delay=0s").Addr
	r := relay{size: amqpSize,
		asks: func(b []byte) []byte {
			if isMethod(b, connectionClose) {
				return amqp.AppendMethod(nil, spare, &amqp.ChannelOpen{})
			}
			return b
		},
		says: func(b []byte) []byte {
			if b[2] == spare {
				return amqp.AppendMethod(nil, 0, &amqp.ConnectionCloseOk{})
			}
			return b
		}}
	for _, stage := range []string{"ack", "lost"} {
		if status, said := run(t, "amqp", r.listen(t, to), "-stage", stage, "-wait", "20s"); status != passed {
			t.Errorf("status %d: %s", status, said)
		}
	}
}

// A server may send less in advance than a consumer allows, and so one message at a time.
func TestRightToSendNothingInAdvance(t *testing.T) {
	t.Parallel()
	const qosOk = "\x00\x3c\x00\x0b"
	to := labtest.Start(t, "queue/rabbitmq", "messages=1", "delay=0s").Addr
	r := relay{size: amqpSize, says: withoutWords(qosOk + "\xce"), asks: func(b []byte) []byte {
		if isMethod(b, consume) {
			return append(amqp.AppendMethod(nil, uint16(b[2]), &amqp.BasicQos{PrefetchCount: 1}), b...)
		}
		return b
	}}
	if status, said := run(t, "amqp", r.listen(t, to), "-wait", "10s"); status != passed {
		t.Errorf("status %d: %s", status, said)
	}
}

// A server may answer queue.declare before the queue has taken what was published.
func TestRightToCountLate(t *testing.T) {
	t.Parallel()
	to := labtest.Start(t, "queue/rabbitmq", "messages=1", "delay=0s").Addr
	answers := 0
	r := relay{size: amqpSize, says: changed(declareOk, func(b []byte) {
		if answers++; answers <= 4 {
			clear(b[len(b)-9:][:4])
		}
	})}
	if status, said := run(t, "amqp", r.listen(t, to), "-stage", "count", "-wait", "1m"); status != passed {
		t.Errorf("status %d: %s", status, said)
	}
}
