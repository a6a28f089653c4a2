package grpc

import (
	"strings"
	"testing"

	"grapevine/protocols/http2"
)

// What stock clients do in ordinary use does not cost them their connection, and with it
// the call that they began first.
func TestTolerant(t *testing.T) {
	call := func(p *pair) *Call {
		call, err := p.client.Call(0, "/s/m", Options{})
		if err != nil {
			p.t.Fatalf("after %d calls that are open: %v", p.client.Calls(), err)
		}
		return call
	}
	for name, do := range map[string]func(p *pair){
		"streams that stay open": func(p *pair) {
			for range 500 {
				call(p)
			}
		},
		"calls that are given up": func(p *pair) {
			for range 2000 {
				call(p).Cancel()
				p.run()
			}
		},
		"long statuses that are read late": func(p *pair) {
			for range 900 {
				call(p)
			}
			p.handle = func(e Event) {
				if e.Kind == Start {
					e.Call.Finish(Errorf(NotFound, "%s", strings.Repeat("X", 5000)), nil)
				}
			}
			p.log = func(e Event) {
				if e.Kind == Finished && e.Status.Code != NotFound {
					p.t.Fatalf("a call ends with %v", e.Status)
				}
			}
		},
		"messages that cross an error": func(p *pair) {
			p.handle = func(e Event) {
				if e.Kind == Received {
					e.Call.Finish(Errorf(NotFound, "no such tea"), nil)
				}
			}
			stream := call(p)
			for range 4000 {
				stream.Send(Raw("tea"))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPair(t, Config{HTTP2: http2.Config{MaxStreams: 1 << 20}}, Config{}.Tolerant())
			first := call(p)
			p.run()
			do(p)
			if p.run(); first.State() == Over || p.server.Closed() {
				t.Errorf("the first call is %v, and the server has closed the connection: %v", first.State(), p.server.Closed())
			}
		})
	}
}

// A server holds the calls whose client does not read their answers. Each then fills its
// own window, and together they must not fill the connection's.
func TestTolerantBesideHeldCalls(t *testing.T) {
	p := newPair(t, Config{}, Config{}.Tolerant())
	arrived := false
	p.handle = func(e Event) {
		switch {
		case e.Kind != Received:
		case e.Call.Method == "/s/held":
			e.Call.Hold()
		default:
			arrived = true
		}
	}
	send := func(method string, messages ...Raw) {
		call, err := p.client.Call(0, method, Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range messages {
			call.Send(m)
			p.run()
		}
	}
	for range 40 {
		send("/s/held", Raw("tea"), make(Raw, 1<<20))
	}
	if send("/s/other", Raw("tea")); !arrived {
		t.Error("a message does not arrive beside 40 calls that are held")
	}
}
