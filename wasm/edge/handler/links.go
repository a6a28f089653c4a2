package handler

import (
	"cmp"
	"crypto/sha256"
	"encoding/base32"
	"net/http"
	"slices"
	"strings"

	"grapevine/wasm/api"
)

// Store keeps short links. None is ever changed or removed.
type Store interface {
	// Get returns the link with this name, "" if there is none.
	Get(name string) (string, error)
	Put(name, link string) error
}

// shorten gives the link in the body a name.
func (e *edge) shorten(w http.ResponseWriter, r *http.Request) {
	if e.Links == nil {
		Refuse(w, http.StatusForbidden, "there are no short links here: the owner has given them no store")
		return
	}
	if e.Allow != nil && !e.Allow(r) {
		w.Header().Set("Retry-After", "60")
		Refuse(w, http.StatusTooManyRequests, "these are many links at once: try again in a minute")
		return
	}
	text, ok := ReadLink(w, r)
	if !ok {
		return
	}
	link, err := api.ReadLink(text)
	if err != nil {
		Refuse(w, http.StatusBadRequest, "%v", err)
		return
	}
	if link.Run.Version == 0 {
		// It would be the lab as it is on the day that somebody follows it.
		Refuse(w, http.StatusBadRequest, "the link has no seed, expected one such as &seed=1: a short link always leads to the same run")
		return
	}
	// All orders of the parameters are the same run.
	slices.SortStableFunc(link.Run.Params, func(a, b api.Setting) int { return cmp.Compare(a.Name, b.Name) })
	run := link.String()
	if len(run) > MaxLinkBytes {
		Refuse(w, http.StatusRequestEntityTooLarge, "written out the link has %d bytes, expected at most %d", len(run), MaxLinkBytes)
		return
	}
	name, err := e.name(run)
	if err != nil {
		Refuse(w, http.StatusServiceUnavailable, "the link could not be stored: %v", err)
		return
	}
	Answer(w, http.StatusOK, struct {
		Name string `json:"name"`
		Link string `json:"link"`
	}{name, origin(r) + "/r/" + name})
}

// digits are those of names: no two look alike.
const digits = "0123456789abcdefghjkmnpqrstvwxyz"

var encoding = base32.NewEncoding(digits).WithPadding(base32.NoPadding)

const nameLength = 8

// name stores a link under a name made from it. Should another link have that
// name, it is longer by a digit.
func (e *edge) name(link string) (string, error) {
	sum := sha256.Sum256([]byte(link))
	all := encoding.EncodeToString(sum[:])
	for n := nameLength; ; n++ {
		name := all[:n]
		stored, err := e.Links.Get(name)
		if err != nil || stored == link {
			return name, err
		}
		if stored == "" {
			return name, e.Links.Put(name, link)
		}
	}
}

// follow leads from a short link to its run.
func (e *edge) follow(w http.ResponseWriter, r *http.Request) {
	name := r.PathValue("name")
	switch link, err := e.linkOf(name); {
	case err != nil:
		Refuse(w, http.StatusServiceUnavailable, "the link could not be looked up: %v", err)
	case link == "":
		notFound(w, r)
	default:
		w.Header().Set("Cache-Control", "public, max-age=86400") // a name never means another run
		w.Header().Set("Vary", "Sec-Fetch-Dest")
		if r.Header.Get("Sec-Fetch-Dest") == "document" { // a browser that opens it
			w.Header().Set("Location", "/#"+link)
			w.WriteHeader(http.StatusFound)
			return
		}
		e.previewOf(r, link).lead(w, origin(r)+"/r/"+name)
	}
}

// linkOf is the link with a name, "" if there is none. The name may have been typed in
// capitals, and a chat may have taken the rest of a sentence for a part of it.
func (e *edge) linkOf(name string) (string, error) {
	name = strings.ToLower(name)
	name = strings.TrimSuffix(name, strings.TrimLeft(name, "0123456789abcdefghijklmnopqrstuvwxyz"))
	if e.Links == nil || len(name) < nameLength || strings.Trim(name, digits) != "" {
		return "", nil
	}
	return e.Links.Get(name)
}

// origin is the address that the request came to.
func origin(r *http.Request) string {
	scheme := r.URL.Scheme // Workers are given the whole address
	if scheme == "" {
		// Natively others come through a proxy, which says how. Of several, the first has met the visitor.
		scheme, _, _ = strings.Cut(cmp.Or(r.Header.Get("X-Forwarded-Proto"), "http"), ",")
	}
	return scheme + "://" + r.Host
}
