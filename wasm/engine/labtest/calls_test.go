package labtest_test

import (
	"encoding/binary"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"grapevine/wasm/engine/labtest"
)

// exchange sends all that a program has, says so, and returns all that it hears.
func exchange(t *testing.T, addr string, sent []byte) string {
	t.Helper()
	c, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	c.SetDeadline(time.Now().Add(time.Minute))
	if _, err = c.Write(sent); err != nil {
		t.Fatal(err)
	}
	c.(*net.TCPConn).CloseWrite()
	heard, err := io.ReadAll(c)
	if err != nil {
		t.Fatal(err)
	}
	return string(heard)
}

// Node's client sends calls without waiting for answers. Long ones hold the next back, but not for ever.
func TestThriftCallsBehindLongAnswers(t *testing.T) {
	const calls, size = 3, 2 << 20
	call := binary.BigEndian.AppendUint32([]byte("\x80\x01\x00\x01\x00\x00\x00\x0atestString\x00\x00\x00\x01\x0b\x00\x01"), size)
	call = append(append(call, strings.Repeat("x", size)...), 0)
	addr := labtest.Start(t, "rpc/thrift", "protocol=binary", "transport=buffered", "work=20ms").Addr
	if got := strings.Count(exchange(t, addr, []byte(strings.Repeat(string(call), calls))), "testString"); got != calls {
		t.Errorf("%d answers, expected %d", got, calls)
	}
}

// A script's next line is taken when the last is answered, not when the provider next wakes.
func TestDubboLinesInARow(t *testing.T) {
	const lines = 100 // more than it wakes in a minute
	addr := labtest.Start(t, "rpc/dubbo", "work=0s", "calls=1").Addr
	if got := strings.Count(exchange(t, addr, []byte(strings.Repeat("invoke place({id: 7})\n", lines))), "result:"); got != lines {
		t.Errorf("%d results, expected %d", got, lines)
	}
}
