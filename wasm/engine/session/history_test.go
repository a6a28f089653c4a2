package session

import "testing"

func TestRepeats(t *testing.T) {
	for _, c := range []struct {
		a, b string
		want bool
	}{
		{"ping", "ping", true},
		{"\x00\x01\x00\x00\x00\x07fetch", "\x00\x01\x00\x00\x00\x08fetch", true},
		{"\x00\x00\x01\xfffetch", "\x00\x00\x02\x00fetch", true},
		{"\x00\x00\x00\x08fetch", "\x00\x00\x00\x07fetch", false},                               // an older one again
		{"\x00\x00\x00\x07from\x00\x00\x00\x01", "\x00\x00\x00\x08from\x00\x00\x00\x02", false}, // it asks for something else
		{"message #7", "message #8", false},
		{"message #7", "message #10", false},
		{"\x00\x04#7..", "\x00\x04#8..", false}, // in a frame of ZeroMQ
		{"", "", false},
	} {
		if got := repeats([]byte(c.a), []byte(c.b)); got != c.want {
			t.Errorf("%q after %q repeats it: %v", c.b, c.a, got)
		}
	}
}
