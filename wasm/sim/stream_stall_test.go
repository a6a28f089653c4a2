package sim

import (
	"bytes"
	"testing"
)

// lateReader writes at once, and begins to read after two minutes.
type lateReader struct {
	Idle
	stream    *Stream
	rest, got []byte
	reads     bool
}

func (r *lateReader) Start(h *Host) {
	h.Listen(80)
	if h.Member() == 1 {
		h.Dial(0, 80)
	}
	h.After(120*Second, 0)
}

func (r *lateReader) Opened(h *Host, s *Stream) {
	r.stream = s
	r.Writable(h, s)
}

func (r *lateReader) Writable(_ *Host, s *Stream) { r.rest = r.rest[s.Write(0, r.rest):] }

func (r *lateReader) Wake(h *Host, _ Timer) {
	r.reads = true
	r.Data(h, r.stream)
}

func (r *lateReader) Data(_ *Host, s *Stream) {
	if r.reads {
		r.got = append(r.got, s.Read(s.Unread())...)
	}
}

// Losses in both directions let a sender overrun the window. That must not end the stream.
func TestStreamOutlastsAnOverrunWindow(t *testing.T) {
	text := bytes.Repeat([]byte("grapevine"), 16_000)
	for seed := range uint64(40) {
		n := New(seed)
		hosts := NewHosts(2, func(int) *lateReader { return &lateReader{rest: text} })
		role := n.AddRole("host", 2, hosts)
		n.Connect(role, role, Link{Delay: 10 * Millisecond, Loss: 200_000})
		n.Advance(Second, 1<<20)
		n.Connect(role, role, Link{Delay: 10 * Millisecond})
		n.Advance(125*Second, 1<<20)
		for i := range 2 {
			if r := hosts.Member(i); !bytes.Equal(r.got, text) {
				t.Errorf("seed %d: host %d has read %d of %d bytes: %v", seed, i, len(r.got), len(text), r.stream.Err())
			}
		}
	}
}
