package plain

import (
	"strings"
	"testing"

	"grapevine/protocols/dubbo"
	"grapevine/protocols/dubbo/hessian"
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

var unread [256 << 20]byte // never touched, so it takes no time and no memory

// A peer is not read while its answers pile up. Nor is it taken for silent then.
func TestUnreadAnswersShutTheWindow(t *testing.T) {
	c := called(t)
	c.out = unread[:]
	if n := c.Window(); n != 0 {
		t.Errorf("with 256 MiB unsent, %d more bytes are taken", n)
	}
	outlasts(t, c)
	if c.Sent(1 << 10); c.Window() == 0 {
		t.Error("the window stays shut when the peer reads")
	}
}

// A peer that has closed its side cannot answer heartbeats.
func TestAHalfClosedPeerIsNotSilent(t *testing.T) {
	c := called(t)
	c.Closed(0)
	outlasts(t, c)
}

// called is a provider's end that works on a program's call.
func called(t *testing.T) *Conn {
	c, client := NewTelnet(dubbo.NewServer(dubbo.Config{}), offer), dubbo.NewClient(dubbo.Config{})
	client.Call(0, dubbo.Invocation{Service: offer.Service, Method: "place"}, dubbo.Options{})
	c.Receive(0, client.Output())
	if e, _ := c.Poll(); e.Kind != dubbo.Called {
		t.Fatalf("got %+v, expected the call", e)
	}
	return c
}

// outlasts lets five heartbeats go unanswered.
func outlasts(t *testing.T, c *Conn) {
	t.Helper()
	for range 5 {
		c.Tick(c.Deadline())
		if e, ok := c.Poll(); ok {
			t.Fatalf("%v: %v", e.Kind, e.Err)
		}
	}
}

// A oneway call does not take the answer of another call with its ID.
func TestAOnewayCallAnswersNoOther(t *testing.T) {
	for _, method := range []string{"sayHello", "unknown"} {
		c, client := called(t), dubbo.NewClient(dubbo.Config{})
		client.Call(0, dubbo.Invocation{Service: "a.DemoService", Method: method, Types: "Ljava/lang/String;",
			Arguments: []hessian.Value{hessian.Text("you")}}, dubbo.Options{Oneway: true})
		c.Receive(0, client.Output())
		if c.Poll(); len(c.Output()) > 0 {
			t.Errorf("%s is answered: %q", method, c.Output())
		}
	}
}
