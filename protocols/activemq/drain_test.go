package activemq

import (
	"strings"
	"testing"
)

// As with ActiveMQ 5.17.2, a client that closes its side behind DISCONNECT gets the receipt.
func TestDrainAtAFullBroker(t *testing.T) {
	for _, beat := range []string{"0,0", "0,1000"} {
		b, _ := New(1, Config{MemoryBytes: 1}, nil)
		c := b.Accept(1, "producer")
		b.Receive(1, c, []byte("CONNECT\naccept-version:1.2\nheart-beat:"+beat+"\n\n\x00"+
			strings.Repeat("SEND\ndestination:/queue/q\n\ntea\x00", 3)+"DISCONNECT\nreceipt:bye\n\n\x00"))
		if !b.Drain(1, c) {
			b.Closed(1, c)
		}
		if n, got := len(b.Queue("/queue/q")), string(b.Output(c)); n != 3 || !strings.Contains(got, "receipt-id:bye") {
			t.Errorf("heart-beat:%s: %d messages are taken and the answers are %q, expected 3 and a receipt", beat, n, got)
		}
	}
}

// Producers that have come and gone at a full broker leave a connection for the consumer who makes room.
func TestDrainFreesTheConnection(t *testing.T) {
	b, _ := New(1, Config{MemoryBytes: 1, Limits: Limits{MaxConns: 2}}, nil)
	for range 5 {
		c := b.Accept(1, "producer")
		b.Receive(1, c, []byte("CONNECT\n\n\x00SEND\ndestination:/queue/q\n\ntea\x00"))
		b.Drain(1, c)
		b.Closed(1, c)
	}
	c := b.Accept(1, "consumer")
	b.Receive(1, c, []byte("CONNECT\n\n\x00SUBSCRIBE\ndestination:/queue/q\n\n\x00"))
	if n := strings.Count(string(b.Output(c)), "tea"); n != 5 {
		t.Errorf("the consumer gets %d messages, expected 5", n)
	}
}
