package plain

import (
	"strings"
	"testing"

	"grapevine/protocols/dubbo"
)

// Within the Window any number of lines is answered. One that is too long still ends the connection.
func TestWindow(t *testing.T) {
	c := NewTelnet(dubbo.NewServer(dubbo.Config{}), offer)
	line := `invoke place("` + strings.Repeat("x", 700_000) + "\")\n"
	rest := []byte(strings.Repeat(line, 4) + strings.Repeat("x", 2<<20))
	calls := 0
	for range 100 {
		for n := min(len(rest), c.Window()); n > 0; n = min(len(rest), c.Window()) {
			c.Receive(0, rest[:n])
			rest = rest[n:]
		}
		if e, ok := c.Poll(); ok && e.Kind == dubbo.Called {
			calls++
			c.Reply(0, e.ID, dubbo.Result{})
		}
	}
	if calls != 4 || c.why == nil {
		t.Errorf("%d calls of 4, and the connection ends with: %v", calls, c.why)
	}
}
