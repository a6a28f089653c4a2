package kafka

import (
	"testing"

	"grapevine/wasm/labs/messages"
	"grapevine/wasm/sim"
)

// Notes keep what they are about.
func TestNotes(t *testing.T) {
	for _, x := range []struct {
		number    int
		partition int32
		offset    int64
	}{{0, 0, 0}, {1 << 30, 255, 1<<24 - 2}, {7, 3, 12}} {
		n, p, o := unpack(pack(x.number, x.partition, x.offset))
		if n != x.number || p != x.partition || o != x.offset {
			t.Errorf("%v came back as %d, %d, %d", x, n, p, o)
		}
	}
	if _, _, o := unpack(pack(1, 0, -1)); o != unknownOffset {
		t.Errorf("an unknown offset is %d", o)
	}
}

// The history tells a second reading from a second writing, and order from disorder.
func TestTake(t *testing.T) {
	l := newHistory(2, 10)
	for i := range 6 {
		n := l.Begin(0, i%2, i%3, 0)
		l.Settle(sim.Time(i), n, messages.Acked, 0, int64(n))
	}
	l.watermark(0, 0, 6)
	g := l.Group("g")
	for _, read := range []struct{ number, offset int }{{0, 0}, {2, 1}, {2, 1}, {2, 2}, {1, 3}, {4, 4}, {0, 5}} {
		l.read(1, read.number, g, 0, 0, int64(read.offset))
	}
	if l.Again != 1 || l.Copies != 2 || l.Disordered != 0 || l.beyond != 0 {
		t.Errorf("again %d, copies %d, disordered %d, beyond %d", l.Again, l.Copies, l.Disordered, l.beyond)
	}
	l.read(1, 5, g, 0, 0, 6)
	l.read(1, 3, g, 0, 0, 7)
	if l.Disordered != 1 || l.beyond != 2 || l.Scattered != 0 {
		t.Errorf("disordered %d, beyond %d, scattered %d", l.Disordered, l.beyond, l.Scattered)
	}
}

// A partition has two owners in one generation only if nobody gave it up.
func TestOwners(t *testing.T) {
	l := newHistory(1, 10)
	l.own(0, 0, 1, 0, 5)
	l.disown(0, 0, 1, 0)
	l.own(0, 0, 1, 1, 5)
	l.own(0, 0, 1, 2, 6) // the old owner has not heard of the new generation
	if l.shared != 0 {
		t.Errorf("shared %d times", l.shared)
	}
	l.own(0, 0, 1, 3, 6)
	if l.shared != 1 {
		t.Errorf("shared %d times, expected 1", l.shared)
	}
}
