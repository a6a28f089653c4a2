package session

import (
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/labs"
	"grapevine/wasm/sim"
)

func TestAFaultIsLeftOutWithWhatMendsItAndNoMore(t *testing.T) {
	for script, want := range map[string]string{
		"crash n/0; crash n/1; restart n/1; restart n/0": "crash n/1; restart n/1",
		"cut n/0; heal n/0; cut n/0; heal n/0":           "cut n/0; heal n/0",
		"pause n/0; crash n/1; resume n/0":               "crash n/1",
		"slow n/0 500ms; slow n/0 500ms; heal":           "slow n/0 500ms; heal",
		"lose n/0 5%; crash n/1; heal n/0":               "crash n/1",
		"cut udp n/0 n/1; heal n/0 n/1":                  "",
		"crash n/0; crash n/0; restart n/0":              "crash n/0; restart n/0",
		"cut n/0; lose n/0 n/1 100%; heal n/0":           "lose n/0 n/1 100%; heal n/0",
		"cut n/0; cut n/1; heal n/0; heal":               "cut n/1; heal",
		"cut n/0; cut n/0; heal n/0; heal n/0":           "cut n/0; heal n/0",
	} {
		var actions []lab.Action
		for do := range strings.SplitSeq(script, "; ") {
			actions = append(actions, lab.Action{Do: do})
		}
		var left []string
		for _, a := range without(actions, 0) {
			left = append(left, a.Do)
		}
		if got := strings.Join(left, "; "); got != want {
			t.Errorf("%q without its first fault is %q, expected %q", script, got, want)
		}
	}
}

// A node whose restart comes after the time limit never comes back, which no network has to live with.
func TestAFaultThatIsMendedTooLateIsNoFinding(t *testing.T) {
	h := &hunt{base: lab.Run{Lab: labs.Find("rpc/thrift")}, nodes: []string{"server/0"}, end: 100_000 * sim.Second, tried: plainHunted}
	if h.judge(true, 0) {
		t.Errorf("it finds %v", h.found.run.Script)
	}
}
