package stompclient

import "testing"

// A wrong length may colour a packet wrongly, but must stay within the output.
func TestMarkStaysWithinOutput(t *testing.T) {
	for _, length := range []string{"-999", "x:y", "999", "9223372036854775807"} {
		b := []byte("MESSAGE\ncontent-length:" + length + "\n\nbody\x00\n")
		if _, n := (Kinds{}).Mark(b); n != len(b) {
			t.Errorf("content-length %s: %d bytes, expected %d", length, n, len(b))
		}
	}
}
