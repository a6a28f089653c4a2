package activemq

import (
	"errors"
	"io"
	"os"
	"time"

	"grapevine/protocols/activemq/activemqtest"
	"grapevine/protocols/stomp"
	"grapevine/tests/interop/serve"
)

// sockets play a script to a broker.
type sockets struct{ serve.Sockets }

const (
	quiet    = 200 * time.Millisecond // after which a broker has said all, while recording
	patience = 20 * time.Second       // for what it is known to say
)

// Read takes frame after frame, or what comes until it is quiet.
func (s *sockets) Read(conn string, want int) (b []byte, closed bool) {
	c := s.Conn(conn)
	// Whole frames are counted by a reader of its own; a part of the next one
	// cannot come, as a script waits for all answers.
	var frames stomp.Reader
	frames.Lenient = true
	buffer := make([]byte, 64<<10)
	for got := 0; want < 0 || got < want; {
		wait := patience
		if want < 0 {
			wait = quiet
			if want == activemqtest.AwaitAndFindOut && got == 0 {
				wait = 10 * quiet
			}
		}
		c.SetReadDeadline(time.Now().Add(wait))
		n, err := c.Read(buffer)
		b = append(b, buffer[:n]...)
		frames.Receive(buffer[:n])
		for {
			if _, ok, err := frames.Next(); !ok || err != nil {
				break
			}
			got++
		}
		if errors.Is(err, os.ErrDeadlineExceeded) {
			return b, false
		}
		if err != nil {
			if !errors.Is(err, io.EOF) {
				s.T.Logf("%s: %v", conn, err)
			}
			return b, true
		}
	}
	return b, false
}
