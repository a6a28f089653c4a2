package bridge

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"grapevine/wasm/engine/labtest"

	"github.com/go-stomp/stomp/v3"
)

// TestActiveMQ: a stock STOMP client talks to the virtual broker before and after
// it restarts, and finds what it has kept there.
func TestActiveMQ(t *testing.T) {
	t.Parallel()
	script := filepath.Join(t.TempDir(), "restart.txt")
	if err := os.WriteFile(script, []byte("3s crash broker/0\n4s restart broker/0\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	addr := Play(t, "queue/activemq", "messages=1", "delay=0s", "-script", script)[0]
	dial := func() (c *stomp.Conn, err error) {
		for range 200 {
			if c, err = stomp.Dial("tcp", addr, stomp.ConnOpt.HeartBeat(0, 0)); err == nil {
				return c, nil
			}
			time.Sleep(100 * time.Millisecond) // it is down
		}
		return nil, err
	}
	c, err := dial()
	if err != nil {
		t.Fatal(err)
	}
	for i := range 10 {
		if err := c.Send("/queue/mine", "text/plain", fmt.Appendf(nil, "%d", i), stomp.SendOpt.Receipt, stomp.SendOpt.Header("persistent", "true")); err != nil {
			t.Fatal(err)
		}
	}
	// The crash ends this subscription.
	s, err := c.Subscribe("/queue/none", stomp.AckAuto)
	if err != nil {
		t.Fatal(err)
	}
	select {
	case <-s.C:
	case <-time.After(time.Minute):
		t.Fatal("the broker did not crash")
	}
	if c, err = dial(); err != nil {
		t.Fatal(err)
	}
	if s, err = c.Subscribe("/queue/mine", stomp.AckClient); err != nil {
		t.Fatal(err)
	}
	for i := range 10 {
		select {
		case m := <-s.C:
			if m.Err != nil || string(m.Body) != fmt.Sprint(i) {
				t.Fatalf("message %d after the restart: %q, %v", i, m.Body, m.Err)
			}
		case <-time.After(time.Minute):
			t.Fatalf("message %d did not outlast the restart", i)
		}
	}
}

// TestActiveMQPython: so does Debian's python3-stomp, in every version.
func TestActiveMQPython(t *testing.T) {
	t.Parallel()
	if err := exec.Command("/usr/bin/python3", "-c", "import stomp").Run(); err != nil {
		t.Skip("no python3-stomp here (on Debian: apt-get install python3-stomp)")
	}
	addr := Play(t, "queue/activemq", "messages=1", "delay=0s", "-script", os.DevNull)[0]
	for _, version := range []string{"10", "11", "12"} {
		if out, err := exec.Command("/usr/bin/python3", "../activemq/testdata/talk.py", addr, version).CombinedOutput(); err != nil {
			t.Errorf("version %s: %v\n%s", version, err, out)
		}
	}
}

// TestActiveMQTakesAll: programs may send far more than the lab's own do before anybody
// consumes it.
func TestActiveMQTakesAll(t *testing.T) {
	t.Parallel()
	addr := Play(t, "queue/activemq", "messages=1", "delay=0s", "-script", os.DevNull)[0]
	c, err := stomp.Dial("tcp", addr, stomp.ConnOpt.HeartBeat(0, 0))
	if err != nil {
		t.Fatal(err)
	}
	const messages = 100
	for range messages {
		if err := c.Send("/queue/mine", "text/plain", make([]byte, 100_000)); err != nil {
			t.Fatal(err)
		}
	}
	s, err := c.Subscribe("/queue/mine", stomp.AckAuto)
	if err != nil {
		t.Fatal(err)
	}
	for i := range messages {
		select {
		case m := <-s.C:
			if m.Err != nil {
				t.Fatal(m.Err)
			}
		case <-time.After(20 * time.Second):
			t.Fatalf("%d of %d messages came", i, messages)
		}
	}
}

// TestActiveMQAdvisories: a program that listens for advisory messages waits in vain, and
// whoever runs the bridge is told why.
func TestActiveMQAdvisories(t *testing.T) {
	t.Parallel()
	cluster := labtest.Start(t, "queue/activemq")
	c, err := stomp.Dial("tcp", cluster.Addr, stomp.ConnOpt.HeartBeat(0, 0))
	if err != nil {
		t.Fatal(err)
	}
	defer c.MustDisconnect()
	for i, to := range []string{"/topic/news", "/topic/ActiveMQ.Advisory.Connection"} {
		if _, err := c.Subscribe(to, stomp.AckAuto); err != nil {
			t.Fatal(err)
		}
		if err := c.Send("/topic/nobody", "text/plain", nil, stomp.SendOpt.Receipt); err != nil { // so the subscription has arrived
			t.Fatal(err)
		}
		if told := cluster.Told(); strings.Count(told, "broker/0 sends no advisory messages") != i {
			t.Errorf("after a subscription to %s the bridge has said %q", to, told)
		}
	}
}
