//go:build !js

package main

import (
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"testing"
)

// Short links outlive the program, and a machine that stopped while it wrote one.
func TestLinksFile(t *testing.T) {
	name := filepath.Join(t.TempDir(), "links")
	open := func() *links {
		l, err := openLinks(name)
		if err != nil {
			t.Fatal(err)
		}
		return l
	}
	if err := open().Put("aaaa", "gossip/rumor?seed=1"); err != nil {
		t.Fatal(err)
	}
	whole, _ := os.ReadFile(name)
	os.WriteFile(name, append(whole, "bbbb gossip/rumor?seed=2&do=1s+crash+gossiper/1"...), 0o600)
	l := open()
	if err := l.Put("cccc", "gossip/rumor?seed=3"); err != nil {
		t.Fatal(err)
	}
	l = open()
	for short, want := range map[string]string{"aaaa": "gossip/rumor?seed=1", "bbbb": "", "cccc": "gossip/rumor?seed=3"} {
		if link, err := l.Get(short); link != want || err != nil {
			t.Errorf("%s leads to %q, %v, expected %q", short, link, err, want)
		}
	}
	os.WriteFile(name, []byte("nonsense\n"), 0o600)
	if _, err := openLinks(name); err == nil {
		t.Error("another file is taken for a store")
	}
}

func TestRate(t *testing.T) {
	count := new(rate)
	ask := func(from string) bool {
		r := httptest.NewRequest("PUT", "/api/links", nil)
		r.Header.Set("X-Forwarded-For", from)
		return count.allows(r)
	}
	kept := 0
	for range 2*linksPerMinute + 1 { // the minute may end once meanwhile
		if !ask("192.0.2.9, 192.0.2.1") {
			kept++
		}
	}
	if kept == 0 || !ask("192.0.2.1, 192.0.2.2") {
		t.Errorf("%d were kept out, and then another visitor", kept)
	}
}

// A proxy may name its visitor in a line of its own, behind what that visitor has sent.
func TestRateGoesByTheLastLine(t *testing.T) {
	count := new(rate)
	for i := range 2*linksPerMinute + 1 { // the minute may end once meanwhile
		r := httptest.NewRequest("PUT", "/api/links", nil)
		r.Header["X-Forwarded-For"] = []string{"198.51.100." + strconv.Itoa(i), "192.0.2.1"}
		if !count.allows(r) {
			return
		}
	}
	t.Error("one visitor was never kept out")
}

// The site is there with its headers, and nothing beside it.
func TestSite(t *testing.T) {
	dir := t.TempDir()
	for name, content := range map[string]string{"site/index.html": "page", "site/_headers": "/*\n  X-All: yes\n", "secret.js": "secret"} {
		os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o700)
		os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600)
	}
	os.Symlink("../secret.js", filepath.Join(dir, "site/link.js"))
	h := edge("", nil, filepath.Join(dir, "site"))
	for path, want := range map[string]int{"/": 200, "/..%2fsecret.js": 404, "/link.js": 404} {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest("GET", path, nil))
		if w.Code != want || want == 200 && (w.Body.String() != "page" || w.Header().Get("X-All") == "") {
			t.Errorf("%s: %d %q with %v, expected %d", path, w.Code, w.Body, w.Header(), want)
		}
	}
}

// While one server takes over from another, both have the file open.
func TestTwoServersOnOneFile(t *testing.T) {
	name := filepath.Join(t.TempDir(), "links")
	old, _ := openLinks(name)
	next, _ := openLinks(name)
	old.Put("aaaa", "gossip/rumor?seed=1")
	next.Put("bbbb", "gossip/rumor?seed=2")
	later, _ := openLinks(name)
	for i, l := range []*links{old, next, later} {
		a, _ := l.Get("aaaa")
		b, _ := l.Get("bbbb")
		if a != "gossip/rumor?seed=1" || b != "gossip/rumor?seed=2" {
			t.Errorf("server %d has %q and %q", i, a, b)
		}
	}
}

// An update may put another folder in the site's place.
func TestSiteIsReplaced(t *testing.T) {
	dir := t.TempDir()
	h, w := edge("", nil, dir), httptest.NewRecorder()
	os.Remove(dir)
	os.Mkdir(dir, 0o700)
	os.WriteFile(filepath.Join(dir, "index.html"), []byte("new"), 0o600)
	if h.ServeHTTP(w, httptest.NewRequest("GET", "/", nil)); w.Body.String() != "new" {
		t.Errorf("%d %q, expected the new page", w.Code, w.Body)
	}
}
