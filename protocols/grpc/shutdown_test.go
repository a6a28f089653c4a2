package grpc

import "testing"

// An answer that has come with its status counts, though the connection ends before a slow
// reader has got to it.
func TestAHeldAnswerOutlastsItsConnection(t *testing.T) {
	for name, end := range map[string]func(*pair){
		"shut down": func(p *pair) { p.server.Shutdown() },
		"broken":    func(p *pair) { p.client.Disconnected() },
	} {
		t.Run(name, func(t *testing.T) {
			p := newPair(t, Config{}, Config{})
			all := p.tell(echo)
			call := p.call(Options{})
			call.Hold()
			call.SendLast(Raw("a"))
			p.run()
			end(p)
			p.run()
			all.client, all.server = nil, nil
			call.Resume()
			p.run()
			all.expect(t, "received 1 a, finished OK t=1, closed", "")
		})
	}
}

// A server that finishes before the request has ended resets the stream behind its status.
// The answer counts all the same (RFC 9113 section 8.1).
func TestAHeldAnswerOutlastsItsStream(t *testing.T) {
	p := newPair(t, Config{}, Config{})
	all := p.tell(func(e Event) {
		if e.Kind == Received {
			e.Call.Send(Raw(e.Message))
			e.Call.Finish(Status{}, Metadata{{"t", "1"}})
		}
	})
	call := p.call(Options{})
	call.Hold()
	call.Send(Raw("a"))
	p.run()
	if err := call.Send(Raw("b")); err != ErrOver {
		t.Errorf("sending on: %v, expected ErrOver", err)
	}
	all.client = append(all.client, "resumed")
	call.Resume()
	p.run()
	all.expect(t, "header, resumed, received 1 a, finished OK t=1", "start /s/m, received 1 a")
}
