package bridge

import (
	"encoding/binary"
	"io"
	"net"
	"strings"
	"testing"
	"time"
)

// A program that sends far more calls than a server keeps is slowed down, and gets all answers.
func TestCallsSentAhead(t *testing.T) {
	t.Parallel()
	sized := func(s string) string { return string(binary.BigEndian.AppendUint32(nil, uint32(len(s)))) + s }
	order := func(noteBytes int) string { // place(Order{id, customer, item, note})
		return sized("\x80\x01\x00\x01" + sized("place") + "\x00\x00\x00\x01\x0c\x00\x01" + "\x0a\x00\x01\x00\x00\x00\x00\x00\x00\x00\x07" +
			"\x0b\x00\x02" + sized("Ada") + "\x0c\x00\x03\x0b\x00\x01" + sized("tea") + "\x00\x0b\x00\x04" + sized(strings.Repeat("x", noteBytes)) + "\x00\x00")
	}
	const calls, receipt = 10, "place\x00\x00\x00\x01\x0c\x00\x00"
	long, line := order(14<<20), `invoke place({"id": 7})`+strings.Repeat(" ", 300_000)+"\n"
	for _, c := range []struct {
		lab          string
		node         int
		call, answer string
	}{
		{"rpc/thrift work=1s", 0, long, receipt},
		{"rpc/frameworks work=1s", 1, long, receipt},
		{"rpc/dubbo work=500ms", 0, line, `"cents":120`},
		{"rpc/frameworks work=500ms", 2, line, `"cents":120`},
	} {
		t.Run(c.lab, func(t *testing.T) {
			t.Parallel()
			conn, err := net.Dial("tcp", Play(t, strings.Fields(c.lab)...)[c.node])
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			conn.SetDeadline(time.Now().Add(3 * time.Minute))
			for range calls {
				io.WriteString(conn, c.call)
			}
			conn.(*net.TCPConn).CloseWrite()
			got, err := io.ReadAll(conn)
			if n := strings.Count(string(got), c.answer); n != calls || err != nil {
				t.Errorf("%d answers of %d, %v", n, calls, err)
			}
		})
	}
}
