package servers

import (
	"bytes"
	"encoding/binary"
	"slices"
	"testing"

	"grapevine/wasm/engine/labtest"
)

// nth changes the nth of the frames in which these words stand.
func nth(n int, words string, change func([]byte) []byte) relay {
	return relay{says: func(b []byte) []byte {
		if bytes.Contains(b, []byte(words)) {
			if n--; n == 0 {
				return change(b)
			}
		}
		return b
	}}
}

func twice(b []byte) []byte { return bytes.Repeat(b, 2) }

func TestEverySTOMPMessageIsChecked(t *testing.T) {
	judged(t, "stomp", stompSize, "queue/activemq", []string{"messages=1", "delay=0s"}, []wrong{
		{name: "a late one twice", stage: "subscribe", relay: nth(1, "a late tea", twice), words: []string{`has the body "a late tea", expected "a tea for one"`}},
		{name: "another's subscription", stage: "subscribe", relay: nth(1, forOne, replaced(":mine", ":yours")), words: []string{"has subscription:yours"}},
		{name: "given back without ack", stage: "lost", relay: nth(2, "two teas", replaced("\nack:", "\nx:")), words: []string{"lacks the header ack"}},
		{name: "the last one twice", stage: "lost", relay: repeats("four teas"), words: []string{"a further message came"}},
	})
}

func TestEveryAMQPDeliveryIsChecked(t *testing.T) {
	const tag = 11 + len("\x05judge") + 7 // its lowest byte; redelivered follows
	judged(t, "amqp", amqpSize, "queue/rabbitmq", []string{"messages=1", "delay=0s"}, []wrong{
		{name: "tags 1, 2, 1", stage: "deliver", relay: nth(3, deliver, changed(deliver, func(b []byte) { b[tag] = 1 })), words: []string{"delivery-tag 1, expected 3"}},
		{name: "the last one twice", stage: "deliver", relay: nth(5, deliver, twice), words: []string{"one more message is sent"}},
		{name: "not marked after a closing", stage: "lost", relay: nth(8, deliver, changed(deliver, func(b []byte) { b[tag+1] = 0 })), words: []string{"closed its connection: the message came again, and basic.deliver does not say"}},
	})
}

func TestRightToSplitShortBodies(t *testing.T) {
	t.Parallel()
	r := nth(1, forOne, func(b []byte) (frames []byte) {
		for piece := range slices.Chunk(b[7:len(b)-1], 4) {
			frames = slices.Concat(frames, b[:3], binary.BigEndian.AppendUint32(nil, uint32(len(piece))), piece, []byte{0xCE})
		}
		return frames
	})
	r.size = amqpSize
	at := r.listen(t, labtest.Start(t, "queue/rabbitmq", "messages=1", "delay=0s").Addr)
	if status, said := run(t, "amqp", at, "-stage", "deliver", "-wait", "20s"); status != passed {
		t.Errorf("status %d: %s", status, said)
	}
}
