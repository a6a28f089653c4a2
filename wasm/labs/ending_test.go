package labs

import (
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// A run does not end, and call messages lost, while TCP pauses before its next try.
func TestQueuesWaitForWhatIsUnderWay(t *testing.T) {
	for _, c := range []struct{ run, check, want string }{
		{"queue/activemq\n2s cut broker consumer\n6s heal", "worked-on", "all 14 messages were worked on"},
		{"queue/activemq to=topic\n2s cut broker subscriber/0\n10s heal", "worked-on", "every subscriber got all 14 messages"},
		{"queue/activemq to=topic durable=false heartbeat=0s\n2s cut broker subscriber/0\n9s heal", "worked-on", "every subscriber got all 14 messages"},
		{"queue/patterns\n2s cut broker consumer\n12s heal", "a-copy-each", "every subscriber got all 10 messages"},
		{"queue/rabbitmq ack=false heartbeat=0s\n2s cut broker consumer\n9s heal", "kept", "12 of 12 messages were worked on"},
		{"queue/zeromq\n1s cut push pull\n5s heal", "read", "all 12 messages were read"},
		{"queue/zeromq delay=1s", "read", "all 12 messages were read"},
		{"queue/zeromq loss=20% seed=9", "read", "all 12 messages were read"},
		{"queue/compare\n3s cut activemq-broker activemq-consumer\n12s heal", "kept", "all that was sent was worked on"},
		{"queue/compare\n3s cut rabbitmq-broker rabbitmq-consumer\n14s heal", "kept", "all that was sent was worked on"},
	} {
		p := openText(t, c.run, c.run)
		for p.Advance(sim.Forever, 1<<20) == sim.Budget {
		}
		var got lab.Standing
		for _, s := range p.Checks() {
			if s.Check.Name == c.check {
				got = s
			}
		}
		if got.State != lab.Held || got.Detail.En != c.want {
			t.Errorf("%q ends at %v with %q, expected %q", c.run, p.Now(), got.Detail.En, c.want)
		}
	}
}
