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

// Producers that come and go may keep a broker above its limit for ever. One that stays still has its turns.
func TestDrainOvertakesNobody(t *testing.T) {
	b, _ := New(1, Config{MemoryBytes: 1}, nil)
	producer := func(bodies ...string) Conn {
		c := b.Accept(1, "producer")
		b.Receive(1, c, []byte("CONNECT\n\n\x00"))
		for _, body := range bodies {
			b.Receive(1, c, []byte("SEND\ndestination:/queue/q\n\n"+body+"\x00"))
		}
		return c
	}
	producer("a", "b", "c", "d")
	b.Drain(1, producer("1", "2"))
	b.Drain(1, producer("3"))
	b.Drain(1, producer()) // with nothing to send, it lets nobody pass
	got := ""
	for e, ok := b.Poll(); ok; e, ok = b.Poll() {
		if e.Kind == GoesOn {
			got += string(e.Body)
		}
	}
	if got != "b1c3" || b.Waiting() != 1 {
		t.Errorf("%q went on after waiting and %d wait, expected \"b1c3\" and 1", got, b.Waiting())
	}
}
