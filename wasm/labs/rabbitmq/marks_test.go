package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// Programs outside send bodies that are shorter than any method. 8 is also the type of a heartbeat's frame.
func TestShortBodyIsMarkedWithItsMessage(t *testing.T) {
	for _, body := range []string{"", "1", "hi", "\x00\x08", "\x00\x08\x00", "four"} {
		b := amqp.AppendMessage(nil, 1, &amqp.BasicDeliver{}, &amqp.Message{Body: []byte(body)}, 0)
		if kind, bytes := marksOf(nil).Mark(b); kind != kindDeliver || bytes != len(b) {
			t.Errorf("body %q: %d bytes of kind %d, expected %d of kind %d", body, bytes, kind, len(b), kindDeliver)
		}
	}
}
