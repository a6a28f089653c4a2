package runs

import (
	"context"
	"crypto/sha256"
	"crypto/subtle"
	"errors"
	"net/http"
	"net/url"
	"strings"

	"grapevine/wasm/edge/handler"
	"grapevine/wasm/engine/headless"
	"grapevine/wasm/sim"
)

// New makes the handler of POST /api/run and GET /api/labs. Runs cost the owner
// money: without a key there are none. memory is how many bytes the program may
// take, 0 for any; see headless.Limits.
func New(key string, memory uint64) http.Handler {
	limits := headless.Limits{Seeds: handler.MaxSeeds, Events: handler.MaxEvents, Nodes: handler.MaxNodes, Time: handler.MaxSeconds * sim.Second, Bytes: memory}
	return handler.Routes(
		handler.Route{Method: http.MethodGet, Path: "/api/labs", Serve: catalogue},
		handler.Route{Method: http.MethodPost, Path: "/api/run", Serve: func(w http.ResponseWriter, r *http.Request) {
			switch {
			case key == "":
				handler.Refuse(w, http.StatusForbidden, handler.RunsAreOff)
			case !knows(r, key):
				w.Header().Set("WWW-Authenticate", "Bearer")
				handler.Refuse(w, http.StatusUnauthorized, "this is not the owner's key, expected the header Authorization: Bearer KEY")
			default:
				play(w, r, limits)
			}
		}},
	)
}

// knows reports whether the request has the key. It takes as long for any wrong one.
func knows(r *http.Request, key string) bool {
	given, found := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
	a, b := sha256.Sum256([]byte(given)), sha256.Sum256([]byte(key))
	return subtle.ConstantTimeCompare(a[:], b[:]) == 1 && found
}

// play answers with a line for each seed of the link in the body.
func play(w http.ResponseWriter, r *http.Request, limits headless.Limits) {
	link, ok := handler.ReadLink(w, r)
	if !ok {
		return
	}
	query := readQuery(r.URL, link, limits)
	for name := range query {
		if name != "seeds" && name != "until" {
			handler.Refuse(w, http.StatusBadRequest, "there is no parameter %q, expected seeds=1..50 or until=2.5s; those of the lab stand in the link", name)
			return
		}
	}
	runs, err := headless.ReadRuns(link, query.Get("seeds"), query.Get("until"), limits)
	if beyond := headless.Beyond(""); errors.As(err, &beyond) {
		handler.Refuse(w, http.StatusUnprocessableEntity, "%v", err)
		return
	}
	if err != nil {
		handler.Refuse(w, http.StatusBadRequest, "%v", err)
		return
	}
	w.Header().Set("Content-Type", "application/x-ndjson")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
	// The request is also cancelled when a client closes its side and reads on, as netcat does.
	runs.Write(context.WithoutCancel(r.Context()), prompt{w, http.NewResponseController(w)}) // an error is the reader's, who has gone
}

// readQuery reads a request's query. ParseQuery drops the parts with a semicolon or a bare %, such as one behind
// the "&amp;" of an address copied from HTML. Of those, readQuery keeps what was meant to change the runs.
func readQuery(address *url.URL, link string, limits headless.Limits) url.Values {
	query, err := url.ParseQuery(address.RawQuery)
	if err == nil {
		return query
	}
	for part := range strings.FieldsFuncSeq(address.RawQuery, func(c rune) bool { return c == '&' || c == ';' }) {
		name, value, _ := strings.Cut(part, "=")
		if plain, err := url.QueryUnescape(value); err == nil {
			value = plain
		}
		if name == "seeds" || name == "until" {
			query.Add(name, value) // of several, the first counts
		} else if value != "" && belongsIn(link, part, limits) {
			query.Add(name, value) // to be refused
			break
		}
	}
	return query
}

// belongsIn reports whether a link lacks a part such as "loss=3%", and would take it.
func belongsIn(link, part string, limits headless.Limits) bool {
	if strings.Contains(link, part) {
		return false
	}
	joint := "?"
	if strings.Contains(link, "?") {
		joint = "&"
	}
	_, err := headless.ReadRuns(link+joint+part, "", "", limits)
	return err == nil
}

// prompt sends each line as soon as it is there.
type prompt struct {
	http.ResponseWriter
	control *http.ResponseController
}

func (p prompt) Write(line []byte) (int, error) {
	n, err := p.ResponseWriter.Write(line)
	if failed := p.control.Flush(); err == nil && !errors.Is(failed, http.ErrNotSupported) {
		err = failed
	}
	return n, err
}
