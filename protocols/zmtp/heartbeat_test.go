package zmtp

import (
	"testing"

	"grapevine/protocols/machine"
)

// Any frame behind a PING ends its TTL, even in the same read, as with libzmq 4.3.4.
func TestFrameBehindPing(t *testing.T) {
	const ping = "\x04\x07\x04PING\x00"
	for behind, want := range map[string]int64{
		"":                 3 * tenth,
		"\x00\x02x":        3 * tenth, // not a whole frame
		"\x00\x01x":        machine.Never,
		"\x01\x01x":        machine.Never,
		"\x04\x05\x04PONG": machine.Never,
		ping + "\x00":      machine.Never,
		ping + "\x06":      6 * tenth,
	} {
		c := New(Config{SocketType: "PULL"})
		meet(c, New(Config{SocketType: "PUSH"}))
		c.Receive(0, []byte(ping+"\x03"+behind))
		hear(c)
		if got := c.Deadline(); got != want {
			t.Errorf("with %q behind it the deadline is %d, expected %d", behind, got, want)
		}
	}
}
