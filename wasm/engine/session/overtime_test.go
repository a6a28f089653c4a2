package session_test

import (
	"testing"

	"grapevine/wasm/api"
)

// In both runs the order at 50 s happens only because a harmless fault has moved the time limit.

func TestOddsKeepAnOrderInOvertime(t *testing.T) {
	s, latest := visit(t, "queue/activemq?do=20s+crash+consumer/0-1;40s+slow+producer/0+5ms;50s+send+producer/0+message&t=200s")
	s.Command(api.Command{Verb: api.AskOdds, Play: true})
	rest(s)
	for _, c := range latest["odds"].(api.Odds).Chances {
		if crashed := c.At >= 20_000_000; crashed != (c.Failed == c.Runs) {
			t.Errorf("from %d µs on, %d of %d runs fail", c.At, c.Failed, c.Runs)
		}
	}
}

func TestHuntKeepsAnOrderInOvertime(t *testing.T) {
	s, latest := visit(t, "queue/activemq?do=1s+crash+consumer/0-1;40s+slow+producer/0+5ms;50s+send+producer/0+message")
	s.Command(api.Command{Verb: api.AskHunt, Do: "worked-on"})
	rest(s)
	found := latest["hunt"].(api.Hunt).Link
	s.OpenLink(found)
	if notices := latest["opened"].(api.Opened).Notices; found == "" || len(notices) > 0 {
		t.Errorf("%q opens with %v", found, notices)
	}
}
