package session_test

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// The run before may have been of a million nodes: it could not be played to its end
// beside this one, and figures from its middle would pass for its result.
func TestOnlySmallRunsAreCompared(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes seconds")
	}
	for _, c := range []struct{ run, other, refusal string }{
		{"gossip/rumor?n=20", "gossip/rumor?n=30", ""},
		{"gossip/rumor?n=20", "gossip/rumor?n=2001", "2000 nodes"},
		{"rpc/thrift", "rpc/thrift?calls=60000", "a million steps"},
	} {
		s, latest := visit(t, c.run)
		link, err := api.ParseLink(c.other)
		if err != nil {
			t.Fatal(err)
		}
		s.Command(api.Command{Verb: api.Compare, Run: &link.Run})
		rest(s)
		answer, _ := latest["compared"].(api.Compared)
		problem, _ := latest["problem"].(api.Problem)
		if answer.Over != (c.refusal == "") || !strings.Contains(problem.Text.En, c.refusal) {
			t.Errorf("%s: compared: %v, and the page hears %q", c.other, answer.Over, problem.Text.En)
		}
	}
}
