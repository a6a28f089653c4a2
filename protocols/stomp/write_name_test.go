package stomp

import "testing"

// A sender of 1.2 may have a colon in a name. ActiveMQ 5.17 leaves it escaped for 1.0.
func TestColonInNameMakesNoOtherHeader(t *testing.T) {
	f := &Frame{Command: "MESSAGE"}
	f.Add("content-length:x", "y:z")
	if got, want := string(Append(nil, V10, f)), "MESSAGE\ncontent-length\\cx:y:z\n\n\x00\n"; got != want {
		t.Errorf("got %q, expected %q", got, want)
	}
}
