package quorum

import "testing"

// The first batch that a follower gets after a restart is larger than all that its tail keeps.
func TestALargeBatchAfterARestart(t *testing.T) {
	w, m := elected(t, 3, 0)
	follower := w.nodes[m.id%3]
	w.crash(follower)
	w.start(follower, 3)
	if _, err := m.node.Propose(w.Now, [][]byte{make([]byte, 3*maxTailBytes)}); err != nil {
		t.Fatal(err)
	}
	w.drain(m)
	w.Run(w.Now + 5_000_000)
	if follower.next != 2 { // the LeaderChange and the value
		t.Errorf("the follower knows %d batches, expected 2", follower.next)
	}
}
