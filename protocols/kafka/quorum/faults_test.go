package quorum

import (
	"flag"
	"fmt"
	"strings"
	"testing"
)

var seeds = flag.Int("seeds", 300, "how many runs of random faults")

// Random faults: whatever happens, an epoch has one leader, and what any node
// called committed stays; any majority goes on, and so do all when the faults are over.
func TestRandomFaults(t *testing.T) {
	for seed := range uint64(*seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { randomFaults(t, seed) })
	}
}

func randomFaults(t *testing.T, seed uint64) {
	voters := []int{3, 3, 5, 1, 2, 4}[seed%6]
	w := newWorld(t, seed, voters, int(seed/6%3))
	w.fragile = true
	w.lossPpm = []int{0, 10_000, 100_000}[seed%3]
	for w.Now < 60_000_000 {
		w.After(int64(w.luck.Below(2_000_000)), func() { w.fault(voters) })
		for range w.luck.Below(4) {
			w.After(int64(w.luck.Below(1_000_000)), w.propose)
		}
		w.Run(w.Now + 1_000_000)
	}
	w.Run(w.Now + 2_000_000) // the last faults
	w.fragile = false
	w.leaveBareMajority()
	w.decidesWithin(30_000_000)
	for _, m := range w.nodes {
		if m.node == nil {
			w.start(m, voters)
		}
	}
	w.settles()
}

func (w *world) fault(voters int) {
	m := w.nodes[w.luck.Below(len(w.nodes))]
	o := w.nodes[w.luck.Below(len(w.nodes))]
	switch w.luck.Below(8) {
	case 0, 1:
		if m.node != nil {
			w.crash(m)
		}
	case 2, 3, 4:
		if m.node == nil {
			w.start(m, voters)
		}
	case 5:
		w.cut[[2]int32{m.id, o.id}] = true // one way
	case 6:
		w.cut[[2]int32{m.id, o.id}], w.cut[[2]int32{o.id, m.id}] = true, true
	case 7:
		clear(w.cut)
	}
}

// leaveBareMajority mends the network, and lets just enough voters run, whichever.
func (w *world) leaveBareMajority() {
	w.cut, w.lossPpm = map[[2]int32]bool{}, 0
	first := w.luck.Below(w.voters)
	for i := range w.voters {
		switch m, runs := w.nodes[(first+i)%w.voters], i <= w.voters/2; {
		case runs && m.node == nil:
			w.start(m, w.voters)
		case !runs && m.node != nil:
			w.crash(m)
		}
	}
}

// decidesWithin asks that a value which is proposed from now on is committed in time.
func (w *world) decidesWithin(micros int64) {
	old, end := w.values, w.Now+micros
	for w.Now < end {
		w.propose()
		w.Run(w.Now + 1_000_000)
		for value := old + 1; value <= w.values && len(w.committed) > 0; value++ {
			if strings.Contains(w.committed[len(w.committed)-1], fmt.Sprintf("value %d", value)) {
				return
			}
		}
	}
	w.t.Fatalf("nothing is decided in %d s", micros/1_000_000)
}

// The two that are left elect a leader, though a vote takes longer to write than an election lasts.
func TestSlowDisksElect(t *testing.T) {
	for seed := range uint64(40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := newWorld(t, seed, 3, 0)
			w.Run(10_000_000)
			leader := w.leader()
			for i := range int32(1 + seed%2) {
				w.nodes[(leader.id+i)%3].disk.syncMicros = 2_000_000
			}
			w.crash(leader)
			w.decidesWithin(90_000_000)
		})
	}
}

// A voter does not give its disk more work than that can do: it would be deaf long after the disk is well.
func TestSlowDiskGetsNoBacklog(t *testing.T) {
	w, leader := elected(t, 3, 0)
	slow := w.nodes[leader.id%3].disk
	slow.syncMicros = 10_000_000
	w.crash(leader)
	w.start(leader, 3)
	w.Run(w.Now + 120_000_000)
	if left := slow.busyUntil - w.Now; left > slow.syncMicros {
		t.Errorf("the disk has work for %d s", left/1_000_000)
	}
}
