package runs

import (
	"context"
	"encoding/json"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"grapevine/wasm/labs"
)

func TestKey(t *testing.T) {
	for _, c := range []struct {
		key, header string
		status      int
	}{
		{"", "Bearer ", 403},
		{"word", "", 401},
		{"word", "word", 401},
		{"word", "Bearer words", 401},
		{"word", "Bearer word", 200},
		{"with, comma", "Bearer with, comma", 200},
	} {
		r := httptest.NewRequest("POST", "/api/run?until=1ms", strings.NewReader("gossip/rumor"))
		if c.header != "" {
			r.Header.Set("Authorization", c.header)
		}
		w := httptest.NewRecorder()
		New(c.key, 0).ServeHTTP(w, r)
		if w.Code != c.status {
			t.Errorf("key %q, header %q: %d %s, expected %d", c.key, c.header, w.Code, w.Body, c.status)
		}
	}
}

// A client that is made from the description has to read the line of a run that needs too much, too.
func TestUnfinishedIsDescribed(t *testing.T) {
	r := httptest.NewRequest("POST", "/api/run", strings.NewReader("gossip/rumor?n=2000"))
	r.Header.Set("Authorization", "Bearer word")
	w := httptest.NewRecorder()
	New("word", 1).ServeHTTP(w, r)
	var line object
	if err := json.Unmarshal(w.Body.Bytes(), &line); err != nil || w.Code != 200 {
		t.Fatalf("%d %s", w.Code, w.Body)
	}
	schema, _ := describe(nil)["components"].(object)["schemas"].(object)["Unfinished"].(object)
	required, _ := schema["required"].([]string)
	if keys := slices.Sorted(maps.Keys(line)); !slices.Equal(keys, required) {
		t.Errorf("the line has %v, its description %v", keys, required)
	}
}

// Every lab is described with all its parameters, and every default lies in its range.
func TestCatalogue(t *testing.T) {
	w := httptest.NewRecorder()
	New("", 0).ServeHTTP(w, httptest.NewRequest("GET", "/api/labs", nil))
	var got struct {
		OpenAPI    string
		Components struct {
			Schemas map[string]struct {
				Title      string
				Properties map[string]struct {
					Type, Description string
					Default           any
					Minimum, Maximum  *float64
					Enum              []any
				}
			}
		}
	}
	if err := json.Unmarshal(w.Body.Bytes(), &got); err != nil || got.OpenAPI != "3.1.0" {
		t.Fatalf("%v: OpenAPI %q", err, got.OpenAPI)
	}
	for _, l := range labs.All {
		schema := got.Components.Schemas[strings.ReplaceAll(l.ID, "/", "-")]
		if schema.Title != l.ID || len(schema.Properties) != len(l.Params) {
			t.Errorf("%s: described as %q with %d of %d parameters", l.ID, schema.Title, len(schema.Properties), len(l.Params))
		}
		for name, p := range schema.Properties {
			number, isNumber := p.Default.(float64)
			if p.Type == "" || p.Description == "" || p.Default == nil ||
				isNumber && (p.Minimum == nil || p.Maximum == nil || number < *p.Minimum || number > *p.Maximum) {
				t.Errorf("%s: %s is described as %+v", l.ID, name, p)
			}
		}
	}
}

func TestCatalogueHasTheAnswersAboutLinks(t *testing.T) {
	get := func(path string) object { return describe(nil)["paths"].(object)[path].(object)["get"].(object) }
	for path, want := range map[string][]string{
		"/r/{name}": {"200", "302", "404", "503"},
		"/oembed":   {"200", "404", "501"},
	} {
		if got := slices.Sorted(maps.Keys(get(path)["responses"].(object))); !slices.Equal(got, want) {
			t.Errorf("%s is described with the statuses %v, expected %v", path, got, want)
		}
	}
	if !slices.ContainsFunc(get("/oembed")["parameters"].([]object), func(p object) bool { return p["name"] == "format" }) {
		t.Error("/oembed is described without its parameter format")
	}
}

// Go's server cancels the request of a client that closes its side, though that may still read.
func TestAHalfClosedClientGetsAllLines(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	w := httptest.NewRecorder()
	New("word", 0).ServeHTTP(w, threeSeeds(ctx))
	if n := strings.Count(w.Body.String(), `"digest"`); n != 3 {
		t.Errorf("status %d with %d lines, expected 3", w.Code, n)
	}
}

func TestRunsEndWhenTheClientHasGone(t *testing.T) {
	w := gone{httptest.NewRecorder()}
	New("word", 0).ServeHTTP(w, threeSeeds(t.Context()))
	if n := strings.Count(w.Body.String(), `"digest"`); n != 1 {
		t.Errorf("%d runs were played, expected 1", n)
	}
}

type gone struct{ *httptest.ResponseRecorder }

func (gone) FlushError() error { return io.ErrClosedPipe }

func threeSeeds(ctx context.Context) *http.Request {
	r := httptest.NewRequestWithContext(ctx, "POST", "/api/run?seeds=1..3&until=1ms", strings.NewReader("gossip/rumor"))
	r.Header.Set("Authorization", "Bearer word")
	return r
}

// Without its until, a run stops at the link's instant, where wrong code has not failed yet.
func TestNoPartOfAQueryIsDropped(t *testing.T) {
	ask := func(query string) string {
		r, w := threeSeeds(t.Context()), httptest.NewRecorder()
		r.URL.RawQuery = query
		New("word", 0).ServeHTTP(w, r)
		return w.Body.String()
	}
	right := ask("seeds=1..2&until=1ms")
	for query, want := range map[string]string{
		"seeds=1..2&amp;until=1ms": right, "seeds=1..2;until=1ms;": right,
		"seeds=1..2&until=1ms&note=50%": right, "seeds=1..2&until=1ms&note=a;b": right, "until=2ms;&seeds=1..2&until=1ms": right,
		"until=1ms%": "1ms%", "loss=3%": "stand in the link",
	} {
		if got := ask(query); !strings.Contains(got, want) {
			t.Errorf("%s: %s, expected %s", query, got, want)
		}
	}
}
