package bridge

import (
	"bytes"
	"io"
	"net"
	"testing"
	"time"
)

// leap plays a span of time at once.
func leap(b *Bridge, span time.Duration) {
	l := b.live
	l.mu.Lock()
	defer l.mu.Unlock()
	l.zero = l.zero.Add(-span)
	for now := l.now(); l.advance(now); {
	}
	l.settle(false)
}

// deliver writes to a connection, and returns once the bridge has read it all.
func deliver(t *testing.T, b *Bridge, c net.Conn, data []byte) {
	t.Helper()
	received := func() int64 {
		b.live.mu.Lock()
		defer b.live.mu.Unlock()
		return b.live.received
	}
	want, deadline := received()+int64(len(data)), time.Now().Add(time.Minute)
	c.SetDeadline(deadline)
	for c.Write(data); received() < want; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the bridge does not read")
		}
	}
}

// What programs send to a paused node waits, on old connections and on new ones.
func TestLongPause(t *testing.T) {
	b, want := start(t), pattern(100_000)
	old := dial(t, b, 0)
	deliver(t, b, old, want[:1])
	mustDo(t, b, "pause server/0")
	deliver(t, b, old, want[1:])
	fresh := dial(t, b, 0)
	deliver(t, b, fresh, want)
	leap(b, 10*time.Minute)
	mustDo(t, b, "resume server/0")
	for i, c := range []*net.TCPConn{old, fresh} {
		c.CloseWrite()
		if got, err := io.ReadAll(c); err != nil || !bytes.Equal(got, want) {
			t.Errorf("connection %d: %d of %d bytes came back; %v", i, len(got), len(want), err)
		}
	}
}

// In a crowded bridge, only connections that a node has left unaccepted for long give way.
func TestLongPauseCrowded(t *testing.T) {
	b := start(t)
	b.live.alive.Add(maxConnections / 2)
	connect := func() net.Conn {
		c := dial(t, b, 0)
		deliver(t, b, c, []byte("x"))
		return c
	}
	accepted := connect()
	mustDo(t, b, "pause server/0")
	deliver(t, b, accepted, []byte("x"))
	stale := connect()
	leap(b, time.Minute)
	recent := connect()
	connect()
	mustDo(t, b, "resume server/0")
	for c, want := range map[net.Conn]string{accepted: "xx", stale: "", recent: "x"} {
		c.(*net.TCPConn).CloseWrite()
		if got, err := io.ReadAll(c); string(got) != want {
			t.Errorf("%q came back, expected %q; %v", got, want, err)
		}
	}
}
