package grpc

import (
	"bytes"
	"testing"
)

// Up to 15 calls that are held leave some of the connection's window. A long message gets through that.
func TestHeldCallsDoNotStopAnother(t *testing.T) {
	for held := range 16 {
		p := newPair(t, Config{}, Config{})
		came := false
		p.handle = func(e Event) {
			if e.Kind == Start && e.Call.Method == "/s/Held" {
				e.Call.Hold()
			}
			came = came || e.Kind == Received
		}
		send := func(method string, bytes int) {
			call, err := p.client.Call(0, method, Options{})
			if err != nil {
				t.Fatal(err)
			}
			call.SendLast(make(Raw, bytes))
			p.run()
		}
		for range held {
			send("/s/Held", 100_000)
		}
		if send("/s/Read", 2<<20); !came {
			t.Errorf("beside %d held calls, a message never comes", held)
		}
	}
}

// A sender that stays ahead of its reader never empties its queue.
func TestQueueForgetsWhatWasSent(t *testing.T) {
	const limit = 200_000
	p := newPair(t, Config{MaxQueuedBytes: limit}, Config{})
	call, err := p.client.Call(0, "/s/Read", Options{})
	if err != nil {
		t.Fatal(err)
	}
	message := func(n int) Raw { return bytes.Repeat([]byte{byte(n)}, 1000) }
	sent, came, most := 0, 0, 0
	p.handle = func(e Event) {
		if e.Kind == Received {
			if !bytes.Equal(e.Message, message(came)) {
				t.Fatalf("message %d has other bytes", came)
			}
			came++
		}
		for sent < 5000 && call.Send(message(sent)) == nil {
			sent++
		}
		most = max(most, len(call.queue))
	}
	if p.run(); came != 5000 || most > 3*limit {
		t.Errorf("%d of 5000 messages came; the queue held %d bytes, with a limit of %d", came, most, limit)
	}
}
