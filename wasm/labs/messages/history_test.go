package messages

import (
	"math"
	"strings"
	"testing"

	"grapevine/wasm/lab"
)

// What went in by value comes out by number, and nothing else does.
func TestValues(t *testing.T) {
	l := New(1, 10, lab.Text{}, lab.Text{})
	for i := range 1200 {
		l.Begin(0, 0, -1, 0)
		for _, l.size = range []int{1, 40, 10} {
			if got, ok := l.Number(l.Value(nil, i)); !ok || got != i {
				t.Fatalf("message %d came back as %d, %v", i, got, ok)
			}
		}
	}
	for _, text := range []string{"", "#", "#x", "17", "#1200", "#99999999999999999999", "#1 7", "#5", "#5. Buy tea", "#5. Buy it", "#05.......", "#.........", "#5..."} {
		if n, ok := l.Number([]byte(text)); ok {
			t.Errorf("%q is message %d", text, n)
		}
	}
}

// A transaction that is taken back leaves no message owed to anybody.
func TestAbort(t *testing.T) {
	h := New(1, 10, lab.Text{}, lab.Text{})
	g := h.Group("g")
	for range 3 {
		h.Begin(0, 0, -1, 0)
	}
	h.Settle(1, 0, Acked, 0, 0)
	h.Settle(1, 1, Failed, 0, -1)
	h.Read(2, 0, g, 0, false)
	for n := range h.All {
		h.Abort(3, n)
	}
	if h.Acked+h.Failed+h.Unread+h.Waiting[0] != 0 || h.Aborted != 3 || h.Withdrawn != 1 || h.Dirty != 1 {
		t.Errorf("%+v", h)
	}
}

// Where nothing is acknowledged, no acknowledgement has taken 0 s.
func TestNoAcknowledgementHasNoTime(t *testing.T) {
	h := New(1, 10, lab.Text{}, lab.Text{})
	h.Settle(5, h.Begin(0, 0, -1, 0), Failed, -1, -1)
	h.Assume(5, h.Begin(5, 0, -1, 0))
	for _, m := range h.Waits() {
		if !math.IsNaN(m.Value) {
			t.Errorf("%s is %v", m.Name, m.Value)
		}
	}
}

func TestChecksCountMessagesAndNotReads(t *testing.T) {
	h := New(1, 10, lab.Text{En: "record"}, lab.Text{En: "partition"})
	first, second := h.Begin(0, 0, 0, 0), h.Begin(0, 0, 0, 0)
	for _, group := range []string{"a", "b"} {
		for _, number := range []int{second, first, first, first} {
			h.Read(1, number, h.Group(group), 0, false)
		}
	}
	for _, c := range []lab.Check{h.CheckCopies(), h.CheckOrder(), h.CheckKeyOrder()} {
		if found := c.Detail().En; !strings.HasSuffix(found, ": 1 (#0)") {
			t.Errorf("%s finds %q, expected one record, #0", c.Name, found)
		}
	}
}
