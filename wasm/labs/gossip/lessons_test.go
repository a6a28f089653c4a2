package gossip

import (
	"os"
	"strings"
	"testing"

	"grapevine/wasm/lab"
	"grapevine/wasm/sim"
)

// mustLink fails unless a lesson has a link in both languages.
func mustLink(t *testing.T, name, link string) {
	t.Helper()
	for _, lang := range []string{"en", "zh"} {
		lesson, err := os.ReadFile("../../../public/lessons/" + lang + "/" + name + ".md")
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(lesson), "]("+link+")") {
			t.Errorf("the %s lesson %s has no link %s", lang, name, link)
		}
	}
}

// The step before sets a connection limit. With it the first packet is only a knock, and the rumour dies with its origin.
func TestRumorLessonLiftsTheLimitBeforeTheCrash(t *testing.T) {
	mustLink(t, "gossip-rumor", "?limit=0")
	for limit, want := range map[string]lab.CheckState{"0": lab.Held, "1": lab.Failed} {
		p := playOut(t, &Rumor, 1, []lab.Action{{At: sim.Microsecond, Do: "crash gossiper/0"}}, "limit="+limit)
		if standing(t, p, "hears") != want {
			t.Errorf("limit=%s: %s", limit, describe(p))
		}
	}
}

// The first packet leaves before the cut, and may be for the other half.
func TestFaultsLessonShowsAPacketAheadOfTheCut(t *testing.T) {
	mustLink(t, "gossip-faults", "?heal=0s&seed=2")
	for seed, want := range map[uint64]lab.CheckState{1: lab.Failed, 2: lab.Held} {
		if p := playOut(t, &Faults, seed, nil, "heal=0s"); standing(t, p, "all") != want {
			t.Errorf("seed %d: %s", seed, describe(p))
		}
	}
}
