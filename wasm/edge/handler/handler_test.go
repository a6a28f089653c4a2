package handler

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

// shelf is a Store in memory.
type shelf map[string]string

func (s shelf) Get(name string) (string, error) { return s[name], nil }
func (s shelf) Put(name, link string) error     { s[name] = link; return nil }

func ask(h http.Handler, method, path, body string) *httptest.ResponseRecorder {
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest(method, path, strings.NewReader(body)))
	return w
}

func shorten(t *testing.T, h http.Handler, link string) string {
	t.Helper()
	w := ask(h, "PUT", "http://edge.example/api/links", link)
	var got struct{ Name, Link string }
	if err := json.Unmarshal(w.Body.Bytes(), &got); err != nil || w.Code != 200 || got.Link != "http://edge.example/r/"+got.Name {
		t.Fatalf("%s: %d %s", link, w.Code, w.Body)
	}
	return got.Name
}

func TestShortLinks(t *testing.T) {
	links := shelf{}
	h := New(Config{Links: links})
	name := shorten(t, h, "gossip/rumor?k=1&n=20&seed=3&v=1")
	for _, same := range []string{"gossip/rumor?seed=3&n=20&k=1", " https://example.org/x/#gossip/rumor?n=20&k=1&seed=3&v=1\n"} {
		if other := shorten(t, h, same); other != name || len(links) != 1 {
			t.Errorf("%q is %s, and the same run was %s", same, other, name)
		}
	}
	if other := shorten(t, h, "gossip/rumor?k=1&n=20&seed=4&v=1"); other == name {
		t.Error("two runs have one name")
	}
	if w := ask(h, "GET", "/r/"+name, ""); w.Code != 200 || !strings.Contains(w.Body.String(), `content="0; url=/#gossip/rumor?k=1&amp;n=20&amp;seed=3&amp;v=1"`) {
		t.Errorf("looked at: %d %s", w.Code, w.Body)
	}
	visit := httptest.NewRequest("GET", "/r/"+name, nil)
	visit.Header.Set("Sec-Fetch-Dest", "document")
	followed := httptest.NewRecorder()
	if h.ServeHTTP(followed, visit); followed.Code != 302 || followed.Header().Get("Location") != "/#gossip/rumor?k=1&n=20&seed=3&v=1" {
		t.Errorf("followed: %d %v", followed.Code, followed.Header())
	}

	r := httptest.NewRequest("PUT", "/api/links", strings.NewReader("gossip/rumor?seed=5"))
	r.Header.Set("X-Forwarded-Proto", "https, http") // two proxies
	w := httptest.NewRecorder()
	if h.ServeHTTP(w, r); !strings.Contains(w.Body.String(), `"https://example.com/r/`) {
		t.Errorf("behind a proxy with https: %s", w.Body)
	}

	// A name that another link has is left to it.
	links[name] = "gossip/rumor?seed=99&v=1"
	if longer := shorten(t, h, "gossip/rumor?k=1&n=20&seed=3"); len(longer) != len(name)+1 || !strings.HasPrefix(longer, name) {
		t.Errorf("%s is taken, and the new name is %s", name, longer)
	}
}

func TestRefusals(t *testing.T) {
	for _, c := range []struct {
		config             Config
		method, path, body string
		status             int
		want               string
	}{
		{Config{Links: shelf{}}, "PUT", "/api/links", "gossip/rumor", 400, "the link has no seed"},
		{Config{Links: shelf{}}, "PUT", "/api/links", " ", 400, "the body is empty"},
		{Config{Links: shelf{}}, "PUT", "/api/links", "nonsense", 400, "expected a lab such as gossip/rumor"},
		{Config{Links: shelf{}}, "PUT", "/api/links", "gossip/rumor?x=" + strings.Repeat("|", MaxLinkBytes/2) + "&seed=1", 413, "written out"},
		{Config{}, "PUT", "/api/links", "gossip/rumor?seed=1", 403, "no short links here"},
		{Config{}, "POST", "/api/links", "", 405, "/api/links takes PUT, not POST"},
		{Config{}, "GET", "/api/what", "", 404, "there is no /api/what"},
		{Config{}, "GET", "/r/abcdefgh", "", 404, "nothing at this address"},
		{Config{Links: shelf{}}, "GET", "/r/abcdefgh", "", 404, "nothing at this address"},
		{Config{Links: shelf{"short": "x"}}, "GET", "/r/short", "", 404, "nothing at this address"},
	} {
		if w := ask(New(c.config), c.method, c.path, c.body); w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
			t.Errorf("%s %s: %d %s, expected %d %s", c.method, c.path, w.Code, w.Body, c.status, c.want)
		}
	}
}

// A body that is too long is not read to its end, and one that says so not at all.
func TestLongBody(t *testing.T) {
	for length, most := range map[int64]int{1 << 40: 0, -1: 2 * MaxLinkBytes} {
		endless := &endless{}
		r := httptest.NewRequest("PUT", "/api/links", endless)
		r.ContentLength = length
		w := httptest.NewRecorder()
		New(Config{Links: shelf{}}).ServeHTTP(w, r)
		if w.Code != 413 || endless.read > most {
			t.Errorf("%d bytes announced: %d, %d bytes read", length, w.Code, endless.read)
		}
	}
}

type endless struct{ read int }

func (e *endless) Read(b []byte) (int, error) {
	e.read += len(b)
	if e.read > 1<<24 {
		return 0, errors.New("somebody reads it all")
	}
	return len(b), nil
}

func TestShortLinkInASentence(t *testing.T) {
	h := New(Config{Links: shelf{"abcdefgh": "gossip/rumor?seed=3&v=1"}})
	for _, name := range []string{"abcdefgh.", "abcdefgh),", "abcdefgh。请看", "ABCDEFGH", "abcdefgh/", "abcdefgh/)."} {
		if w := ask(h, "GET", "/r/"+name, ""); w.Code != 200 || !strings.Contains(w.Body.String(), "#gossip/rumor?seed=3") {
			t.Errorf("%s: %d, expected the run", name, w.Code)
		}
	}
	if w := ask(h, "GET", "/r/abcdefgho", ""); w.Code != 404 {
		t.Errorf("another name: %d, expected 404", w.Code)
	}
}
