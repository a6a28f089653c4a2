package cmdline

import "testing"

func TestCommentLinesOnTheCommandLine(t *testing.T) {
	var r Request
	err := r.Parse([]string{"gossip/rumor", "-script", "# faults\n1s crash gossiper/3\n# 2s cut gossiper/4; 3s heal\n# 4s cut gossiper/4; 5s heal"})
	if err != nil || len(r.Run.Script) != 1 {
		t.Errorf("got %v, %v; expected the crash alone", r.Run.Script, err)
	}
}
