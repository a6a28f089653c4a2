package rabbitmq

import (
	"strings"
	"testing"

	"grapevine/protocols/amqp"
	"grapevine/protocols/prototest"
	"grapevine/protocols/rabbitmq/rabbitmqtest"
)

// A message expires when it is the first of its queue, and not of its priority.
func TestExpiryBehindHigherPriority(t *testing.T) {
	const script = `a.1> queue.declare queue=q arguments={x-max-priority=5}
a.1< queue.declare-ok queue=q
a.1> basic.publish routing-key=q | priority=5 | high
a.1> basic.publish routing-key=q | priority=1 expiration=100 | dead behind it
! wait 300
a.1> queue.declare queue=q passive
a.1< queue.declare-ok queue=q message-count=2
a.1> basic.get queue=q no-ack
a.1< basic.get-ok delivery-tag=1 routing-key=q | priority=5 | high
a.1> basic.get queue=q no-ack
a.1< basic.get-empty
`
	if difference := prototest.Difference(rabbitmqtest.Play(script, newVirtual(Config{Guests: true}), false), script); difference != "" {
		t.Error(difference)
	}
}

// Consumers that wait for their turn count at a classic queue, and not at a quorum queue.
func TestSingleActiveCount(t *testing.T) {
	for kind, count := range map[string]string{"classic": "2", "quorum": "1"} {
		script := `a.1> queue.declare queue=q durable arguments={x-queue-type=` + kind + ` x-single-active-consumer=true}
a.1< queue.declare-ok queue=q
a.1> basic.consume queue=q consumer-tag=a
a.1< basic.consume-ok consumer-tag=a
a.1> basic.consume queue=q consumer-tag=b
a.1< basic.consume-ok consumer-tag=b
a.1> queue.declare queue=q passive
a.1< queue.declare-ok queue=q consumer-count=` + count + "\n"
		if difference := prototest.Difference(rabbitmqtest.Play(script, newVirtual(Config{Guests: true}), false), script); difference != "" {
			t.Error(difference)
		}
	}
}

// Who is not let in hears RabbitMQ's words, and then what there is. Of a user that was
// set, nothing is given away.
func TestRefusalsAtTheDoor(t *testing.T) {
	const refused = "ACCESS_REFUSED - Login was refused using authentication mechanism PLAIN: "
	for _, c := range []struct {
		config             Config
		login, vhost, want string
	}{
		{Config{}, "admin", "/", refused + `user "admin"; the one user here is guest, with the password guest`},
		{Config{User: "guest", Password: "secret"}, "admin", "/", refused + `user "admin"`},
		{Config{VirtualHosts: []string{"/", "demo"}}, "guest", "test", `NOT_ALLOWED - vhost test not found: the virtual hosts here are ["/" "demo"]`},
	} {
		v := newVirtual(c.config)
		v.Open("a")
		b := []byte(amqp.Header)
		for _, m := range []amqp.Method{
			&amqp.ConnectionStartOk{Mechanism: "PLAIN", Response: amqp.LongString("\x00" + c.login + "\x00" + c.login),
				ClientProperties: amqp.Table{{Name: "capabilities", Value: amqp.Table{{Name: "authentication_failure_close", Value: true}}}}},
			&amqp.ConnectionTuneOk{ConnectionTune: amqp.ConnectionTune{ChannelMax: 9, FrameMax: 4096}},
			&amqp.ConnectionOpen{VirtualHost: c.vhost},
		} {
			b = amqp.AppendMethod(b, 0, m)
		}
		v.Write("a", b)
		if got, _ := v.Read("a", false); !strings.Contains(string(got), c.want+"\x00") {
			t.Errorf("the answers are %q, expected %q", got, c.want)
		}
	}
}
