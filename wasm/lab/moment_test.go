package lab

import (
	"testing"

	"grapevine/wasm/sim"
)

// Who goes back and acts between two events of one microsecond is told of each of them once.
func TestMomentsAfterAForkWithinAnInstant(t *testing.T) {
	const at = 100 * sim.Millisecond
	p, _, _ := Open(Run{Lab: &crowded, Seed: 1, Script: []Action{{at, "crash node/1"}, {at, "crash node/2"}}})
	advance(p, 2*at)
	if err := p.SeekFrom(at - 1); err != nil {
		t.Fatal(err)
	}
	advance(p, at-1).Step()
	if err := p.Insert("heal"); err != nil {
		t.Fatal(err)
	}
	if got := advance(p, 2*at).Moments(); len(got) != 2 {
		t.Errorf("two nodes crash, and the moments are %v", got)
	}
}

// However many nodes crash at once, all are known, and so is what comes later.
func TestMomentsOfManyCrashes(t *testing.T) {
	const at = 100 * sim.Millisecond
	p, _, _ := Open(Run{Lab: &crowded, Seed: 1, Settings: Settings("n", "300"), Script: []Action{{at, "crash node/1-250"}, {2 * at, "crash node/0"}}})
	if got := advance(p, 2*at).Moments(); len(got) != 251 {
		t.Errorf("250 nodes crash and then one more, and there are %d moments", len(got))
	}
}

// In a large network the crashes of an instant are counted: once, however the run is cut or forked.
func TestMomentsOfALargeNetwork(t *testing.T) {
	const at = 10 * sim.Millisecond
	p, _, _ := Open(Run{Lab: &crowded, Seed: 1, Settings: Settings("n", "2001"),
		Script: []Action{{0, "crash node/1-1000"}, {0, "crash node/1-1200"}, {at, "crash node/1"}, {2 * at, "crash node/0-1300"}}})
	expect := func(want string) {
		t.Helper()
		got := ""
		for _, m := range advance(p, 3*at).Moments() {
			got += m.At.String() + " " + m.Text.En + " "
		}
		if got != want {
			t.Errorf("the moments are %q, expected %q", got, want)
		}
		if err := p.SeekFrom(at); err != nil {
			t.Fatal(err)
		}
	}
	p.Step()
	for range 2 {
		expect("0s 2,001 nodes start. 0s 1,200 nodes crash. 20ms 101 nodes crash: 1,301 crashes so far. ")
	}
	if err := advance(p, at).Act("crash node/2000"); err != nil {
		t.Fatal(err)
	}
	expect("0s 2,001 nodes start. 0s 1,200 nodes crash. 10.001ms 1 node crashes: 1,201 crashes so far. ")
}

// A fork that takes all crashes away leaves no caption that its link would not have.
func TestMomentsOfALargeNetworkWithoutCrashes(t *testing.T) {
	const at = 10 * sim.Millisecond
	p, _, _ := Open(Run{Lab: &crowded, Seed: 1, Settings: Settings("n", "2001"), Script: []Action{{2 * at, "crash node/1"}}})
	if err := advance(p, 3*at).SeekFrom(at); err != nil {
		t.Fatal(err)
	}
	if err := advance(p, at).Act("heal"); err != nil {
		t.Fatal(err)
	}
	if got := advance(p, 3*at).Moments(); len(got) != 0 {
		t.Errorf("no node crashes, and the moments are %v", got)
	}
}
