package ui

import (
	"testing"

	"grapevine/wasm/api"
)

func TestTimelineFoldsAQuietRest(t *testing.T) {
	b := newBrowser(t)
	b.act(3_000_000, "crash gossiper/3") // of 60 s, until the time is up
	b.shows("left:37.50%")
	b.shows(`class="mark fold" style="left:75.00%"`)
	for place, want := range map[string]int64{"0": 0, "22500000": 3_000_000, "52500000": 33_000_000, "60000000": 60_000_000} {
		if b.press("input", Event{Value: place}, byID("timeline")); b.last().At != want {
			t.Errorf("the place %s leads to %d, expected %d", place, b.last().At, want)
		}
		b.shows(`value="` + place + `"`)
	}
	b.send(ScrubBy{-100}, ScrubBy{75})
	if b.last().At != 6_000_000 {
		t.Errorf("keys lead to %d, expected the fold", b.last().At)
	}

	b.send(api.Moments{Moments: []api.Moment{{At: 30_000_000}}})
	b.lacks("mark fold")
	b.send(api.Moments{})
	for range 2 { // the first ends the dragging
		b.status(api.Status{End: 50_000_000, Link: b.m.Status.Link, Script: b.m.Status.Script}) // it ends by itself
	}
	b.lacks("mark fold")
}

func TestManyMomentsHideNoActionAndNoFailure(t *testing.T) {
	b := newBrowser(t)
	b.act(3_000_000, "crash gossiper/3")
	b.m.Status.Checks = []api.Check{{Name: "all", State: "failed"}}
	b.send(api.Moments{Moments: make([]api.Moment, 200)})
	b.shows("mark action")
	b.shows("mark failed")
}
