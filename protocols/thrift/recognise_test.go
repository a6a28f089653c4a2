package thrift

import (
	"testing"

	"grapevine/protocols/thrift/wire"
)

// Every client is known by its first bytes, but for those that say no version.
func TestRecognise(t *testing.T) {
	all(t, func(t *testing.T, c Config) {
		client := NewClient(c)
		if _, err := client.Call(0, "place", say("tea"), Options{}); err != nil {
			t.Fatal(err)
		}
		b := client.Output()
		by, p, ok := Recognise(b)
		switch {
		case c.Protocol == wire.OldBinary && c.Transport < HTTP:
			if ok {
				t.Errorf("%q is taken for %v, %v", b, p, by)
			}
		case !ok || by != c.Transport || by < HTTP && p != c.Protocol:
			t.Errorf("%q is taken for %v, %v: %v", b, p, by, ok)
		}
		if _, _, ok := Recognise(b[:7]); ok {
			t.Error("7 bytes are enough")
		}
	})
}
