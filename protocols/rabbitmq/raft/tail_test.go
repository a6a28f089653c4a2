package raft

import "testing"

// A former leader that comes back with entries which nobody else has does not count as
// having the new leader's entries in those places.
func TestStaleTailIsNoCopy(t *testing.T) {
	g := newGroup(t, func(int) int { return 0 })
	cut := func(i, j int, is bool) {
		g.cuts[[2]int{max(i, j), min(i, j)}] = is
		g.link(max(i, j), min(i, j))
		g.drain(i)
		g.drain(j)
	}
	wait := func() { g.agenda.Run(g.agenda.Now + 500_000) }
	wait()
	old := g.members[0].Leader()
	cut(old, (old+1)%3, true)
	cut(old, (old+2)%3, true)
	for range 5 {
		g.members[old].Propose([]byte("never decided"))
	}
	g.drain(old)
	wait()
	leader := g.members[(old+1)%3].Leader()
	cut(old, leader, false)
	wait()

	cut(leader, old, true)
	cut(leader, 3-old-leader, true)
	index, _ := g.members[leader].Propose([]byte("at the leader alone"))
	g.drain(leader)
	wait()
	if decided := g.members[leader].Decided(); decided >= index {
		t.Errorf("a leader that reaches nobody has decided up to %d, expected %d", decided, index-1)
	}
}
