package sim

import (
	"slices"
	"testing"
)

// levels has a test run with every event kept, and with those of one node.
func levels(t *testing.T, test func(t *testing.T, build func(script string) *Network)) {
	for name, level := range map[string]Level{"all": All, "follow": Follow} {
		t.Run(name, func(t *testing.T) {
			test(t, func(script string) *Network {
				n := newChatter(t, 9, script)
				n.Journal.Keep(level, 2)
				return n
			})
		})
	}
}

// sameJournal holds every way of reading a journal against one of a run that never jumped.
func sameJournal(t *testing.T, when string, got, want *Network) {
	t.Helper()
	var forward []Event
	got.Journal.WalkOn(0, func(e *Event) { forward = append(forward, *e) })
	if all := events(want); !slices.Equal(events(got), all) || !slices.Equal(forward, all) || len(all) == 0 {
		t.Fatalf("%s: %d events are kept, %d when walking on, expected %d", when, len(events(got)), len(forward), len(all))
	}
	for id := range EventID(want.Journal.Total() + 100) {
		a, found := got.Journal.Payload(id)
		if b, is := want.Journal.Payload(id); found != is || string(a) != string(b) {
			t.Fatalf("%s: event %d of %d is found: %v, with % x; expected % x", when, id, want.Journal.Total(), found, a, b)
		}
	}
}

// Jumps to and fro leave no gap, and show nothing that is yet to come.
func TestJournalKeepsWhatLiesAhead(t *testing.T) {
	levels(t, func(t *testing.T, build func(string) *Network) {
		n := build(trouble)
		var frames []*Snapshot
		for at := range Time(4) {
			frames = append(frames, play(n, (at*40+10)*Millisecond).Save())
		}
		for _, i := range []int{0, 3, 1, 2, 0, 3} {
			n.Load(frames[i])
			sameJournal(t, "after a jump", n, play(build(trouble), n.Now()))
			play(n, n.Now()+5*Millisecond)
			sameJournal(t, "played on", n, play(build(trouble), n.Now()))
		}
	})
}

// What lay ahead is forgotten when something else happens, also to a node that is not followed.
func TestJournalForks(t *testing.T) {
	levels(t, func(t *testing.T, build func(string) *Network) {
		n := build("")
		early := play(n, 20*Millisecond).Save()
		play(n, 100*Millisecond).Load(early)
		schedule(t, n, "30ms crash b/0")
		sameJournal(t, "after the fork", play(n, 100*Millisecond), play(build("30ms crash b/0"), 100*Millisecond))
	})
}

// A journal that begins late is given the rest, and nobody else notices.
func TestRefill(t *testing.T) {
	levels(t, func(t *testing.T, build func(string) *Network) {
		n, whole := build(trouble), play(build(trouble), 100*Millisecond)
		n.Journal.Keep(Follow, 5)
		n.Advance(0, 0)
		frames := []*Snapshot{n.Save(), play(n, 30*Millisecond).Save()}
		play(n, 70*Millisecond).Journal.Keep(whole.Journal.Level(), 2)
		play(n, 100*Millisecond)
		heard := 0
		n.AfterEvent, n.Journal.OnEvent = func() { heard++ }, func(*Event) { heard++ }
		for _, from := range slices.Backward(frames) {
			n.Refill(from, n.Save())
			if after, _ := n.Journal.Begins(); uint64(after) != from.Events() {
				t.Fatalf("the journal begins after event %d, expected %d", after, from.Events())
			}
		}
		n.RefillStart(build(trouble))
		sameJournal(t, "refilled", n, whole)
		if heard > 0 || n.AfterEvent == nil || n.Journal.OnEvent == nil {
			t.Errorf("%d events were told again, or none will be", heard)
		}
		if play(n, 150*Millisecond).Journal.Digest() != play(whole, 150*Millisecond).Journal.Digest() {
			t.Error("the run goes on differently")
		}
	})
}
