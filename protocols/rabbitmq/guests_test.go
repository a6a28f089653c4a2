package rabbitmq

import (
	"testing"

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
