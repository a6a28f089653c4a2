package activemq

import (
	"bytes"
	"strings"
	"testing"

	"grapevine/protocols/prototest"
)

// A message that a consumer has left expires in its queue, though nobody asks for it again.
func TestWhatComesBackExpires(t *testing.T) {
	v := &virtual{now: 1}
	v.start()
	v.Open("a")
	v.Write("a", []byte("CONNECT\naccept-version:1.2\n\n\x00SUBSCRIBE\nid:1\nack:client\ndestination:/queue/q\n\n\x00"+
		"SEND\ndestination:/queue/q\npersistent:true\nexpires:5000\n\nx\x00"))
	v.Do("wait 32000")
	v.Close("a")
	v.Do("wait 32000")
	if left, dead := len(v.broker.Queue("/queue/q")), len(v.broker.Queue("/queue/ActiveMQ.DLQ")); left != 0 || dead != 1 {
		t.Errorf("%d messages wait and %d are dead letters, expected 0 and 1", left, dead)
	}
}

// A browser is not shown what has expired before any consumer came; it is a dead letter then.
// The real broker does the same. No script says so: a script's times of expiry are fixed, and its clock is not.
func TestABrowserIsNotShownWhatHasExpired(t *testing.T) {
	v := &virtual{now: 1}
	v.start()
	v.Open("a")
	v.Write("a", []byte("CONNECT\naccept-version:1.2\n\n\x00"+
		"SEND\ndestination:/queue/q\npersistent:true\nexpires:1000\n\nstale\x00"+
		"SEND\ndestination:/queue/q\nexpires:1000\n\nstale\x00"+
		"SEND\ndestination:/queue/q\nexpires:5000\n\nfresh\x00"))
	v.Do("wait 2000")
	v.Write("a", []byte("SUBSCRIBE\nid:1\nbrowser:true\ndestination:/queue/q\n\n\x00"))
	if got, _ := v.Read("a", 0); bytes.Contains(got, []byte("stale")) || !bytes.Contains(got, []byte("fresh")) {
		t.Errorf("the browser is shown %q, expected the fresh message alone", got)
	}
	if dead := len(v.broker.Queue("/queue/ActiveMQ.DLQ")); dead != 1 {
		t.Errorf("%d dead letters, expected 1", dead)
	}
	v.Do("wait 32000")
	if left := len(v.broker.Queue("/queue/q")); left != 0 {
		t.Errorf("%d messages wait when all have expired", left)
	}
}

// What expires while it waits for a topic's subscriber makes room, so producers go on. The real broker
// looks there too, unless the subscriber is durable and connected.
func TestBacklogOfATopicExpires(t *testing.T) {
	const durable, leave = "activemq.subscriptionName:s\n", "UNSUBSCRIBE\nid:1\n\n\x00"
	for _, c := range []struct {
		name, header, before, later string
		restart                     bool
		dead                        int
	}{
		{name: "slow", dead: 1},
		{name: "durable and slow", header: durable},
		{name: "away", header: durable, before: leave, dead: 2},
		{name: "leaves later", header: durable, later: leave, dead: 2},
		{name: "away over a restart", header: durable, before: leave, restart: true, dead: 2},
	} {
		v := &virtual{now: 1, disk: &prototest.Disk{}}
		v.start()
		v.Open("a")
		v.Write("a", []byte("CONNECT\naccept-version:1.2\nclient-id:c\n\n\x00"+
			"SUBSCRIBE\nid:1\nack:client\nactivemq.prefetchSize:1\ndestination:/topic/t\n"+c.header+"\n\x00"+c.before+
			strings.Repeat("SEND\ndestination:/topic/t\npersistent:true\nexpires:40000\n\nstale\x00", 2)+
			"SEND\ndestination:/topic/t\npersistent:true\n\nfresh\x00"))
		v.Do("wait 32000")
		v.Write("a", []byte(c.later))
		if c.restart {
			v.Do("restart")
		}
		v.Do("wait 32000")
		used, _ := v.broker.Memory()
		if dead := len(v.broker.Queue("/queue/ActiveMQ.DLQ")); dead != c.dead || used != 3*(5+overheadBytes) {
			t.Errorf("%s: %d dead letters and %d bytes, expected %d and those of three messages", c.name, dead, used, c.dead)
		}
	}
}
