package grpc

import "testing"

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
