package ui

import (
	"testing"

	"grapevine/wasm/api"
)

func TestPresentationGoesOnAfterAnAnswer(t *testing.T) {
	why := AskWhy{api.Question{About: api.AboutCheck}}
	for name, c := range map[string]struct {
		then    []Msg
		present bool
		panel   Panel
	}{
		"the answer is open":          {[]Msg{why}, false, Inspect},
		"the answer is closed":        {[]Msg{why, CloseWhy{}}, true, Sharing},
		"by Escape":                   {[]Msg{why, Escape{}}, true, Sharing},
		"with its panel":              {[]Msg{why, ShowPanel{Inspect}}, true, Sharing},
		"after a second question":     {[]Msg{why, AskOdds{}, ShowPanel{Measures}}, true, Sharing},
		"a story is closed":           {[]Msg{Trace{3}, ShowPanel{Inspect}}, true, Sharing},
		"another tab was chosen":      {[]Msg{why, ShowPanel{Measures}, CloseWhy{}}, false, Measures},
		"another lab was opened":      {[]Msg{why, api.Opened{Lab: "gossip/spread"}, ShowPanel{Inspect}}, false, Folded},
		"it was taken up, then ended": {[]Msg{why, Presented{}, Presented{}, CloseWhy{}}, false, Inspect},
	} {
		b := newBrowser(t)
		b.send(ShowPanel{Sharing}, Presented{})
		b.send(c.then...)
		if b.m.Present != c.present || b.m.Panel != c.panel {
			t.Errorf("%s: presenting is %v and the panel %q, expected %v and %q", name, b.m.Present, b.m.Panel, c.present, c.panel)
		}
	}
}
