package bridge

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"io"
	"net"
	"testing"
	"time"
)

// A server of our own RPC answers every call of a program, and then closes as it was asked to.
func TestOwnRPCAnswersAll(t *testing.T) {
	t.Parallel()
	const client = "\x1bOUTSIDER" // in CBOR; every answer names it
	add := func(n int) []byte {   // add(2, 3)
		b := binary.BigEndian.AppendUint32([]byte("\x89\x00"+client+"\x1a"), uint32(1<<16+n))
		return append(b, "\x00\x01\x01\x1a\xc2\xc7\xb6\x35\x00\x43\x82\x02\x03"...)
	}
	for _, c := range []struct {
		name, transport string
		calls           int
		header          string // asks for the end; without one the program closes its side
		readsAfter      time.Duration
	}{
		{"half closed", "stream", 3, "", 0},
		{"half closed", "http1", 3, "", 0},
		{"connection close", "http1", 1, "connection: close\r\n", 0},
		{"ahead", "http1", 500, "", 0},
		{"reads late", "http1", 80_000, "", 3 * time.Second},
		{"reads late", "stream", 400_000, "", 3 * time.Second},
	} {
		t.Run(c.transport+" "+c.name, func(t *testing.T) {
			t.Parallel()
			var calls []byte
			for n := range c.calls {
				if frame := add(n); c.transport == "stream" {
					calls = append(binary.BigEndian.AppendUint32(calls, uint32(len(frame))), frame...)
				} else {
					calls = fmt.Appendf(calls, "POST /rpc HTTP/1.1\r\nhost: a\r\n%scontent-length: %d\r\n\r\n%s", c.header, len(frame), frame)
				}
			}
			conn, err := net.Dial("tcp", Play(t, "rpc/transport", "transport="+c.transport, "stub=0s", "execute=2ms")[0])
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			conn.SetDeadline(time.Now().Add(time.Minute))
			go func() {
				if conn.Write(calls); c.header == "" {
					conn.(*net.TCPConn).CloseWrite()
				}
			}()
			time.Sleep(c.readsAfter)
			got, err := io.ReadAll(conn)
			if n := bytes.Count(got, []byte(client)); n != c.calls || err != nil {
				t.Errorf("%d answers of %d, %v", n, c.calls, err)
			}
		})
	}
}
