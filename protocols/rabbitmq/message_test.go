package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// A property that is there and empty is not one that is left out.
func TestEmptyProperties(t *testing.T) {
	ch := &channel{conn: &conn{user: "guest"}}
	for name, c := range map[string]struct {
		set     uint16
		refused bool
	}{
		"expiration": {expirationFlag, true},
		"user-id":    {userIDFlag, true},
		"reply-to":   {replyToFlag, false},
	} {
		p := amqp.Properties{Set: c.set}
		_, err := ch.take(&amqp.Message{Properties: p.Encode()}, "", "q")
		if (err != nil) != c.refused || err != nil && err.Code != amqp.PreconditionFailed {
			t.Errorf("an empty %s: the error is %v; expected a 406: %v", name, err, c.refused)
		}
	}
}
