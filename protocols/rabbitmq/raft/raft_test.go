package raft

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"grapevine/protocols/prototest"
)

// TestLog: whatever happens, all members hear the same entries in the same order, what was
// decided stays so, and any majority can go on.
func TestLog(t *testing.T) {
	prototest.PlayRandom(t, 1000, 150, func(t testing.TB, draw func(int) int) (step, finish func()) {
		size := []int{2, 3, 3, 3, 4, 5}[draw(6)]
		g := newGroup(t, size)
		number := 0
		step = func() {
			i := draw(size)
			switch m := g.members[i]; draw(12) {
			case 0:
				g.crash(i)
			case 1, 2, 3:
				g.start(i)
			case 4, 5, 6:
				g.cut(i, draw(size), draw(2) == 0)
			case 7:
				m.syncMicros = []int64{quickSyncMicros, quickSyncMicros, 10_000, 300_000}[draw(4)] // the last outlasts an election
			case 8:
				if m.Node != nil && m.Decided() > m.Index {
					m.Compact([]byte(strings.Join(m.heard, "\n")))
				}
			default:
				number++
				g.propose(fmt.Sprint(number))
			}
			g.wait(int64(draw(50_000)))
		}
		finish = func() {
			first := draw(size)
			g.mustGoOn(slices.Concat(g.numbers, g.numbers)[first : first+size/2+1])
			g.mustGoOn(g.numbers)
		}
		return step, finish
	})
}

// mustGoOn leaves only these members running, and expects all of them to hear a new entry.
func (g *group) mustGoOn(running []int) {
	for i := range g.members {
		if !slices.Contains(running, i) {
			g.crash(i)
		}
	}
	clear(g.cuts)
	g.relink()
	for _, i := range running {
		g.start(i)
	}
	entry := fmt.Sprint("among ", running)
	for range 3 { // a deposed leader may learn of it only when it proposes
		g.propose(entry)
		g.wait(600_000_000) // after many fruitless terms, members wait for minutes
	}
	for _, i := range running {
		if m := g.members[i]; len(m.heard) != len(g.log) || !slices.Contains(m.heard, entry) {
			g.t.Errorf("member %d has heard %d entries of %d, expected all, and %q: role %d, leader %d, term %d", i, len(m.heard), len(g.log), entry, m.role, m.leader, m.Term)
		}
	}
}

// A former leader that comes back with entries which nobody else has does not count as
// having the new leader's entries in those places.
func TestStaleTailIsNoCopy(t *testing.T) {
	g := newGroup(t, 3)
	g.wait(500_000)
	old := g.members[0].Leader()
	g.cut(old, (old+1)%3, true)
	g.cut(old, (old+2)%3, true)
	for range 5 {
		g.propose("never decided")
	}
	g.wait(500_000)
	leader := g.members[(old+1)%3].Leader()
	g.cut(old, leader, false)
	g.wait(500_000)

	g.cut(leader, old, true)
	g.cut(leader, 3-old-leader, true)
	index, _ := g.members[leader].Propose([]byte("at the leader alone"))
	g.drain(leader)
	g.wait(500_000)
	if decided := g.members[leader].Decided(); decided >= index {
		t.Errorf("a leader that reaches nobody has decided up to %d, expected %d", decided, index-1)
	}
}

// With these disks each leader is deposed before it has decided anything, until members wait longer.
func TestShortLivedLeaders(t *testing.T) {
	g := newGroup(t, 5)
	for i, micros := range []int64{30_000, 30_000, 50_000, 20_000, 25_000} {
		g.members[i].syncMicros = micros
	}
	if g.wait(10_000_000); g.members[0].Decided() == 0 {
		t.Errorf("nothing is decided in %d terms", g.members[0].Term)
	}
}
