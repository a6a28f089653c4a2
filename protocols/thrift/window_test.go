package thrift

import (
	"runtime"
	"strings"
	"testing"
	"weak"
)

// Within the Window any number of calls is answered. One that is too long still ends the connection.
func TestWindow(t *testing.T) {
	const call = "POST / HTTP/1.1\r\nContent-Length: 14\r\n\r\n\x80\x01\x00\x01\x00\x00\x00\x01f\x00\x00\x00\x01\x00"
	s := NewServer(Config{Transport: HTTP, MaxMessageBytes: 50})
	rest := []byte(strings.Repeat(call, 30) + "POST /" + strings.Repeat("x", 300))
	calls := 0
	for range 100 {
		for n := min(len(rest), s.Window()); n > 0; n = min(len(rest), s.Window()) {
			s.Receive(0, rest[:n])
			rest = rest[n:]
		}
		if e, ok := s.Poll(); ok && e.Kind == Called {
			calls++
			s.Reply(0, nil)
		}
	}
	if calls != 30 || s.last.Err == nil {
		t.Errorf("%d calls of 30, and the connection ends with: %v", calls, s.last.Err)
	}
}

// A lab keeps the machine of an ended connection until another takes its thread.
func TestAClosedServerKeepsNoBuffers(t *testing.T) {
	const call = "\x80\x01\x00\x01\x00\x00\x00\x01f\x00\x00\x00\x01\x00"
	s := NewServer(Config{Transport: Buffered})
	s.Receive(0, []byte(strings.Repeat(call, 100)))
	s.Poll()
	s.Fail(0, ErrLost)
	in, out := weak.Make(&s.in.bytes[0]), weak.Make(&s.Output()[0])
	s.Closed(0)
	runtime.GC()
	if in.Value() != nil || out.Value() != nil {
		t.Errorf("it keeps its input: %v, its output: %v", in.Value() != nil, out.Value() != nil)
	}
	runtime.KeepAlive(s)
}
