package headless

import (
	"strings"
	"testing"

	"grapevine/wasm/api"
	"grapevine/wasm/engine/cmdline"
	"grapevine/wasm/engine/session"
	"grapevine/wasm/labs"
)

// Every link that the page offers opens whole: in the page, and on the command line.
func TestEveryOfferedLinkOpens(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes seconds")
	}
	frame, err := api.UnmarshalFrame(session.Catalogue(labs.All))
	if err != nil {
		t.Fatal(err)
	}
	for i, described := range frame.(api.Hello).Labs {
		runs := []api.Preset{{ID: "default", Run: api.Run{Lab: described.ID, Version: described.Version, Seed: 1}}}
		for _, p := range append(runs, described.Presets...) {
			opensWhole(t, p.Run.Link())
		}
		// What the link format or the command line means by a name, no lab may mean otherwise.
		for _, p := range described.Params {
			link, err := api.ParseLink(described.ID + "?" + p.Name + "=1")
			if err != nil || len(link.Run.Params) != 1 || link.Run.Params[0].Name != p.Name {
				t.Errorf("%s: a link does not carry the parameter %s: %+v, %v", labs.All[i].ID, p.Name, link, err)
			}
		}
	}
}

// The links that released versions offered open as well.
func TestReleasedLinkThatSetsANameTwice(t *testing.T) {
	const link = "gossip/faults?crash=0%25&loss=0%25&cut=0s&n=1000&crash=20%25&restart=0s&seed=1&v=1"
	_, want, _ := run(t, "gossip/faults loss=0% cut=0s n=1000 crash=20% restart=0s -digest")
	status, got, problems := run(t, "-digest -link "+link)
	if status != 0 || got != want || !strings.Contains(problems, "the link sets crash more than once: the last value counts") {
		t.Errorf("status %d, digest %s, expected %s; %s", status, got, want, problems)
	}
	if opened := open(link); len(opened.Notices) != 1 || !strings.Contains(opened.Notices[0].En, "sets crash more than once") || !strings.Contains(opened.Link, "crash=20%25") {
		t.Errorf("the page opens %s and says %v", opened.Link, opened.Notices)
	}
}

func opensWhole(t *testing.T, link string) {
	t.Helper()
	opened := open(link)
	if len(opened.Notices) > 0 {
		t.Errorf("%s: the page says %v", link, opened.Notices)
	}
	wanted, err := api.ParseLink(link)
	if err != nil {
		t.Errorf("%s: %v", link, err)
	}
	// A lab's own script is not the visitor's: it follows the parameters.
	if opened.Run.Scripted && !wanted.Run.Scripted {
		t.Errorf("%s is opened as %s", link, opened.Link)
	}
	var l cmdline.Request
	if err := l.Parse([]string{"-link", link}); err != nil {
		t.Errorf("run -link %s: %v", link, err)
		return
	}
	which, err := l.Find(labs.All)
	if err == nil {
		_, err = l.Open(which)
	}
	if err != nil || len(l.Notices) > 0 {
		t.Errorf("run -link %s: %v, %v", link, err, l.Notices)
	}
}

// open is what the page is told when it opens a link.
func open(link string) (opened api.Opened) {
	session.New(session.Config{
		Labs:  labs.All,
		Clock: func() int64 { return 0 },
		Send: func(message []byte) {
			if f, err := api.UnmarshalFrame(message); err == nil {
				if o, ok := f.(api.Opened); ok {
					opened = o
				}
			}
		},
	}).OpenLink(link)
	return opened
}
