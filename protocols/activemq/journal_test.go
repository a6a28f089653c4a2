package activemq

import (
	"testing"

	"grapevine/protocols/prototest"
)

// That a durable subscriber comes or goes outlasts the broker, also if that very record
// has the journal begun anew.
func TestDurableInANewJournal(t *testing.T) {
	const subscribe = "SUBSCRIBE\nid:1\ndestination:/topic/t\nactivemq.subscriptionName:s\n\n\x00UNSUBSCRIBE\nid:1\n\n\x00"
	v := &virtual{now: 1, disk: &prototest.Disk{}}
	v.start()
	for _, step := range []struct {
		said string
		want int
	}{{subscribe, 1}, {"UNSUBSCRIBE\nid:1\nactivemq.subscriptionName:s\n\n\x00", 0}} {
		v.Do("wait 10")
		v.broker.journal.slack = 0
		v.Open("a")
		v.Write("a", []byte("CONNECT\naccept-version:1.2\nclient-id:c\n\n\x00"+step.said))
		v.Do("wait 10000")
		v.Do("restart")
		if n := len(v.broker.durables); n != step.want {
			t.Errorf("after %q and a restart there are %d durable subscribers, expected %d", step.said, n, step.want)
		}
	}
}
