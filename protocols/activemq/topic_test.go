package activemq

import (
	"bytes"
	"testing"
)

// A durable subscriber that has subscribed again gets what an ABORT gives back of its former subscription.
func TestAbortReachesTheNextSubscription(t *testing.T) {
	const subscribe = "SUBSCRIBE\nid:1\nack:client\nactivemq.subscriptionName:d\ndestination:/topic/t\n\n\x00"
	v := &virtual{now: 1}
	v.start()
	v.Open("a")
	v.Write("a", []byte("CONNECT\naccept-version:1.1\nclient-id:ann\n\n\x00"+subscribe+"SEND\ndestination:/topic/t\n\nnews\x00"))
	got, _ := v.Read("a", 0)
	_, id, _ := bytes.Cut(got, []byte("message-id:"))
	id, _, _ = bytes.Cut(id, []byte("\n"))
	v.Write("a", []byte("BEGIN\ntransaction:t\n\n\x00ACK\ntransaction:t\nsubscription:1\nmessage-id:"+string(id)+"\n\n\x00"+
		"UNSUBSCRIBE\nid:1\n\n\x00"+subscribe+"ABORT\ntransaction:t\n\n\x00"))
	if got, _ := v.Read("a", 0); !bytes.Contains(got, []byte("news")) {
		t.Errorf("the subscriber gets %q, expected the message", got)
	}
}

// A SUBSCRIBE that is refused leaves no durable subscriber in use.
func TestRefusedBrowserTakesNoName(t *testing.T) {
	const subscribe = "SUBSCRIBE\nactivemq.subscriptionName:d\ndestination:/topic/t\n"
	v := &virtual{now: 1}
	v.start()
	v.Open("a")
	v.Write("a", []byte("CONNECT\nclient-id:d\n\n\x00"+subscribe+"browser:true\n\n\x00"))
	v.Read("a", 0)
	v.Write("a", []byte(subscribe+"receipt:1\n\n\x00"))
	if got, _ := v.Read("a", 0); !bytes.HasPrefix(got, []byte("RECEIPT")) {
		t.Errorf("the subscriber gets %q, expected a RECEIPT", got)
	}
}
