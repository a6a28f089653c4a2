package orders

import (
	"testing"

	"grapevine/wasm/sim"
)

// What the book counts of a slow server whose client asks three times and gives up.
func TestBook(t *testing.T) {
	b := &Book{}
	n := b.Begin(0, 0)
	for range 3 {
		b.Send(n)
	}
	b.Execute(n)
	b.End(3*sim.Second, n, Failed)
	b.Execute(n)
	b.Execute(n)
	b.End(4*sim.Second, n, Placed) // too late
	if o := b.All[n]; o.Fate != Failed || o.Executed != 3 || b.Twice != 1 || b.Unjust != 1 || b.Ended != 1 || b.ExecutedMost != 3 {
		t.Errorf("%+v", b)
	}
	open := b.Begin(5*sim.Second, 1)
	if got, who := b.Longest(20 * sim.Second); got != 15*sim.Second || who != open {
		t.Errorf("the open order waits for %v, expected 15 s", got)
	}
	b.Abandon(20*sim.Second, 1)
	if got, who := b.Longest(20 * sim.Second); got != 3*sim.Second || who != n || b.All[open].Fate != Gone {
		t.Errorf("after its client's crash: %v, %+v", got, b.All[open])
	}
}

// Clients that never get a connection wait all the time, though for no answer.
func TestAnsweredSaysThatNoCallHasBegun(t *testing.T) {
	check := CheckAnswered(func() sim.Time { return sim.Second }, Only, &Book{}, &Book{})
	if got := check.Detail().En; got != "no call has begun" {
		t.Errorf("the detail is %q", got)
	}
}
