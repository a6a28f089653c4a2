package zeromq

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"grapevine/protocols/zeromq"
	"grapevine/wasm/sim"
)

// Programs outside that come late find a sender's socket still open, and whoever runs the
// bridge is told why it sends no more. Without a bridge the sender has closed it.
func TestSenderStaysForProgramsOutside(t *testing.T) {
	for _, bridged := range []bool{true, false} {
		w := newWorld(plan{pattern: routerDealer, senders: 1, receivers: 1, messages: 2, size: 10, every: sim.Millisecond}, 1)
		told := ""
		if world := w.world(); bridged {
			world.Tell = func(text string) { told += text }
		}
		w.net.Advance(sim.Second, 1<<20)
		if closed := errors.Is(w.senders.Member(0).ends[0].socket.MayTake(), zeromq.ErrClosed); closed == bridged {
			t.Errorf("with a bridge: %v; the socket is closed: %v", bridged, closed)
		}
		if strings.Contains(told, "router/0 has sent its messages, 2,") != bridged {
			t.Errorf("with a bridge: %v; told: %q", bridged, told)
		}
	}
}

// Programs outside send in bursts: many more messages than its mark reach a proxy or a ROUTER
// at once, and more bytes than a lab's connection holds. Who keeps reading misses none.
func TestBurstIsPassedOn(t *testing.T) {
	for _, p := range []pattern{proxied, routerDealer} {
		w := newWorld(plan{pattern: p, senders: 1, receivers: 1, messages: 2, size: 10, wait: sim.Second, every: sim.Second}, 1)
		w.world().Outside(nil)
		w.net.Advance(1500*sim.Millisecond, 1<<20)
		between := w.senders
		if p == proxied {
			between = w.proxies
		}
		socket, frame := between.Member(0).ends[0].socket, append([]byte{0, 10}, w.Value(nil, 0)...)
		socket.Receive(int64(w.net.Now()), socket.Look()[0].ID, bytes.Repeat(frame, 10_000))
		w.net.Advance(3*sim.Second, 1<<20) // the lab's second message wakes the program
		if w.tally.dropped > 0 || w.Made[0] != 2 {
			t.Errorf("%s: %d messages were dropped and %d of the lab's sent, expected 0 and 2", patternNames[p], w.tally.dropped, w.Made[0])
		}
	}
}

// A peer that comes back while its old connection still has its identity is never heard, as
// at libzmq. It gets no error, so whoever runs the bridge is told.
func TestTakenIdentityIsTold(t *testing.T) {
	w := newWorld(plan{pattern: routerDealer, senders: 1, receivers: 1, messages: 1, size: 10, wait: 60 * sim.Second}, 1)
	told := ""
	w.world().Tell = func(text string) { told += text }
	for _, action := range []string{"cut router dealer", "crash dealer", "heal", "restart dealer"} {
		w.net.Advance(w.net.Now()+sim.Second, 1<<20)
		if _, err := w.net.Insert(action); err != nil || told != "" {
			t.Fatalf("%s: %v; told before it: %q", action, err, told)
		}
	}
	w.net.Advance(w.net.Now()+sim.Second, 1<<20)
	if want := "router/0 ignores a peer whose identity another connection has"; !strings.Contains(told, want) {
		t.Errorf("told %q, expected %q", told, want)
	}
}
