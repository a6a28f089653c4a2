package sim

import "testing"

// "one" has come at 6 s and "two" is due at 9 s.
func TestComingBytesAreNewAndInTime(t *testing.T) {
	p := newPair(Link{Delay: 2 * Second})
	p.client.opened = func(_ *Host, s *Stream) { s.Write(0, []byte("one")); s.host.After(3*Second, 0) }
	p.client.wake = func(*Host, Timer) { p.dialled.Write(0, []byte("two")) }
	p.net.Advance(8*Second, 1000)
	p.net.Coming(2, 1, 0, func([]byte) { t.Error("the stream of another peer is visited") })
	for patience, want := range map[Time]string{0: "two", 3 * Second: "two", 2 * Second: ""} {
		got := "no stream"
		p.net.Coming(0, 1, patience, func(b []byte) { got = string(b) })
		if got != want {
			t.Errorf("with a patience of %v: %q, expected %q", patience, got, want)
		}
	}
}
