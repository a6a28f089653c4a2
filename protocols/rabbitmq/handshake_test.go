package rabbitmq

import (
	"testing"

	"grapevine/protocols/amqp"
)

// An open connection cannot log in again, nor take its channels to another virtual host.
func TestNoSecondHandshake(t *testing.T) {
	for _, m := range []amqp.Method{
		&amqp.ConnectionStartOk{Mechanism: "PLAIN", Response: "\x00guest\x00guest"},
		&amqp.ConnectionTuneOk{ConnectionTune: amqp.ConnectionTune{ChannelMax: 10, FrameMax: 131072}},
		&amqp.ConnectionOpen{VirtualHost: "other"},
	} {
		w := newWorld(t, Config{VirtualHosts: []string{"/", "other"}}, 1)
		w.run(1_000_000)
		c := w.client(0)
		if c.say(0, m); c.life.conns[c.conn].phase != closing {
			t.Errorf("a second %v does not close the connection", m.ID())
		}
	}
}
