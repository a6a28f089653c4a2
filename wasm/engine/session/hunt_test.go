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
