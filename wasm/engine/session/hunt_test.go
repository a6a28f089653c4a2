package session_test

import (
	"testing"

	"grapevine/wasm/api"
)

// What is found does not depend on whether the scout had come to the run's end when it was asked for.
func TestHuntDoesNotDependOnWhenItIsAskedFor(t *testing.T) {
	const link = "own/broadcast?nodes=2&ops=3"
	s, latest := visit(t, link)
	found := func() string {
		s.Command(api.Command{Verb: api.AskHunt, Do: "all"})
		rest(s)
		return latest["hunt"].(api.Hunt).Link
	}
	late := found()
	s.OpenLink(link)
	s.Command(api.Command{Verb: api.Pause})
	if early := found(); early != late || late == "" {
		t.Errorf("at once it finds %q, and at the end %q", early, late)
	}
}

// No answer is right if the nodes are asked what they have before the network is whole again.
func TestHuntLeavesTimeToRecover(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes seconds")
	}
	s, latest := visit(t, "own/broadcast?program=answer&nodes=2&clients=2&ops=3&every=9s")
	s.Command(api.Command{Verb: api.AskHunt, Do: "all"})
	rest(s)
	if found := latest["hunt"].(api.Hunt); !found.Over || found.Link != "" {
		t.Errorf("after %d runs the worked answer is broken by %q", found.Tried, found.Link)
	}
}
