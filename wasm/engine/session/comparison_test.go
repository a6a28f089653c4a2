package session_test

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
)

// The run before may have been of a million nodes: it could not be played to its end
// beside this one, and figures from its middle would pass for its result.
func TestOnlySmallRunsAreCompared(t *testing.T) {
	for other, compared := range map[string]bool{"gossip/rumor?n=30": true, "gossip/rumor?n=2001": false} {
		s, latest := visit(t, "gossip/rumor?n=20")
		link, err := api.ParseLink(other)
		if err != nil {
			t.Fatal(err)
		}
		s.Command(api.Command{Verb: api.Compare, Run: &link.Run})
		rest(s)
		answer, _ := latest["compared"].(api.Compared)
		problem, _ := latest["problem"].(api.Problem)
		if answer.Over != compared || strings.Contains(problem.Text.En, "2000 nodes") == compared {
			t.Errorf("%s: compared: %v, and the page hears %q", other, answer.Over, problem.Text.En)
		}
	}
}
