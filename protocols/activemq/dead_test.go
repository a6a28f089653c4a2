package activemq

import "testing"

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
