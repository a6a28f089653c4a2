package handler

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// Route is one thing that can be asked for.
type Route struct {
	Method, Path string
	Serve        http.HandlerFunc
}

// Routes serves the routes, and refuses other methods at their paths with 405.
func Routes(rows ...Route) *http.ServeMux {
	mux := http.NewServeMux()
	for _, row := range rows {
		mux.HandleFunc(row.Method+" "+row.Path, row.Serve)
		mux.HandleFunc(row.Path, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Allow", row.Method)
			Refuse(w, http.StatusMethodNotAllowed, "%s takes %s, not %s", row.Path, row.Method, r.Method)
		})
	}
	return mux
}

// ForEveryone lets pages of other origins read the answer.
func ForEveryone(w http.ResponseWriter) { w.Header().Set("Access-Control-Allow-Origin", "*") }

// Answer writes a value as JSON.
func Answer(w http.ResponseWriter, status int, value any) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	encoder.Encode(value) // an error is the reader's, who has gone
}

// Refuse says in one sentence what is wrong, and what was expected.
func Refuse(w http.ResponseWriter, status int, format string, args ...any) {
	Answer(w, status, struct {
		Error string `json:"error"`
	}{fmt.Sprintf(format, args...)})
}

// ReadLink returns the link in the request's body, or refuses it and returns
// false. A body that says it is too long is not read.
func ReadLink(w http.ResponseWriter, r *http.Request) (string, bool) {
	var body []byte
	var err error
	long := r.ContentLength > MaxLinkBytes
	if !long {
		body, err = io.ReadAll(io.LimitReader(r.Body, MaxLinkBytes+1))
		long = len(body) > MaxLinkBytes
	}
	link := strings.TrimSpace(string(body))
	switch {
	case long:
		Refuse(w, http.StatusRequestEntityTooLarge, "the body is longer than %d bytes, expected a link such as gossip/rumor?k=1&seed=3", MaxLinkBytes)
	case err != nil:
		Refuse(w, http.StatusBadRequest, "the body broke off: %v", err)
	case link == "":
		Refuse(w, http.StatusBadRequest, "the body is empty, expected a link such as gossip/rumor?k=1&seed=3")
	default:
		return link, true
	}
	return "", false
}

func notFound(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Content-Security-Policy", "default-src 'none'")
	w.WriteHeader(http.StatusNotFound)
	io.WriteString(w, `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"><title>Not here</title>
<h1>There is nothing at this address</h1>
<p>If it came as a link to a run, a letter may be missing.</p>
<p lang="zh">这个地址没有内容。如果它是别人发来的运行链接，可能少了一个字母。</p>
<p><a href="/">Go to the playground · 去看实验</a></p>
</html>
`)
}
