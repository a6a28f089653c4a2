//go:build !js

package headless

import (
	"bytes"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

const testKey = "correct-horse"

// host is an edge that plays runs by this package itself, and has the faults
// that a test gives it.
type host struct {
	about string // its answer to GET /api
	// fault answers a request instead, if it returns true. lines are the right
	// ones, and try counts from 0 how often these seeds were asked for.
	fault func(w http.ResponseWriter, r *http.Request, lines []string, try int) bool

	mu    sync.Mutex
	asked map[string]int // by the first seed
}

const openHost = `{"runs":{"open":true,"why":"","seeds":6,"events":5000000,"nodes":2000},"links":{"open":false,"bytes":8192}}`

func (h *host) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	switch {
	case r.Method == "GET" && r.URL.Path == "/api" && r.Header.Get("Authorization") == "":
		io.WriteString(w, h.about)
		return
	case r.Method != "POST" || r.URL.Path != "/api/run":
		http.NotFound(w, r)
		return
	case r.Header.Get("Authorization") != "Bearer "+testKey:
		w.WriteHeader(http.StatusUnauthorized)
		io.WriteString(w, `{"error":"the key is not the owner's"}`)
		return
	}
	link, _ := io.ReadAll(r.Body)
	args := []string{"-json", "-link", string(link), "-seeds", r.FormValue("seeds")}
	if until := r.FormValue("until"); until != "" {
		args = append(args, "-until", until)
	}
	var out, problems bytes.Buffer
	if status := Main(args, &out, &problems); status == wrongUsage {
		w.WriteHeader(http.StatusBadRequest)
		fmt.Fprintf(w, `{"error":%q}`, problems.String())
		return
	}
	first, _, _ := strings.Cut(r.FormValue("seeds"), "..")
	h.mu.Lock()
	try := h.asked[first]
	h.asked[first]++
	h.mu.Unlock()
	lines := strings.SplitAfter(strings.TrimSuffix(out.String(), "\n"), "\n")
	lines[len(lines)-1] += "\n"
	if h.fault == nil || !h.fault(w, r, lines, try) {
		io.WriteString(w, strings.Join(lines, ""))
	}
}

// serve starts a host and returns the flag that has it play. Nobody waits long
// in a test.
func serve(t *testing.T, h *host) (at string) {
	t.Helper()
	before := usual
	t.Cleanup(func() { usual = before })
	usual.pause, usual.longest = time.Millisecond, 10*time.Millisecond
	t.Setenv(keyVariable, testKey)
	if h.about == "" {
		h.about = openHost
	}
	h.asked = map[string]int{}
	server := httptest.NewServer(h)
	t.Cleanup(server.Close)
	return " -at " + server.URL
}

// cutOff ends the connection.
func cutOff(w http.ResponseWriter) {
	w.(http.Flusher).Flush()
	connection, _, err := w.(http.Hijacker).Hijack()
	if err == nil {
		connection.Close()
	}
}

// Whatever befalls the requests, the lines are those of this machine.
func TestEdgePlaysTheSameLines(t *testing.T) {
	type result struct {
		line          string
		status        int
		out, problems string
	}
	var here []result
	for _, line := range []string{
		quick + " -seeds 3..120 -json",
		quick + " -seeds 18446744073709551600..18446744073709551615 -digest",
		failing + " n=60 -seed 5 -json -until 20s",
		"-link gossip/rumor?n=20&seed=4&do=1s+crash+gossiper/4;2h+heal&t=1000s -json",
	} {
		status, out, problems := run(t, line)
		here = append(here, result{line, status, out, problems})
	}
	type w = http.ResponseWriter
	type r = *http.Request
	for name, fault := range map[string]func(w w, r r, lines []string, try int) bool{
		"no fault": nil,
		"errors": func(w w, _ r, _ []string, try int) bool {
			if try < 3 {
				w.WriteHeader([]int{500, 503, 429}[try])
			}
			return try < 3
		},
		"cut connections": func(w w, _ r, _ []string, try int) bool {
			if try < 2 {
				cutOff(w)
			}
			return try < 2
		},
		"one line and a half, and always": func(w w, _ r, lines []string, _ int) bool {
			io.WriteString(w, lines[0])
			if len(lines) > 1 {
				io.WriteString(w, lines[1][:len(lines[1])/2])
				cutOff(w)
			}
			return true
		},
		"all but a line's end": func(w w, _ r, lines []string, try int) bool {
			if try == 0 {
				io.WriteString(w, strings.TrimSuffix(lines[0], "\n"))
			}
			return try == 0
		},
		"some lines missing": func(w w, _ r, lines []string, _ int) bool {
			io.WriteString(w, strings.Join(lines[:(len(lines)+1)/2], ""))
			return true
		},
		"lines in the wrong order": func(w w, _ r, lines []string, try int) bool {
			if try == 0 && len(lines) > 2 {
				io.WriteString(w, lines[0]+lines[2]+lines[1])
			}
			return try == 0 && len(lines) > 2
		},
		"a page instead": func(w w, _ r, _ []string, try int) bool {
			if try == 0 {
				io.WriteString(w, "<!doctype html>\n<title>One moment, please</title>\n")
			}
			return try == 0
		},
		"more than it can do at once": func(w w, _ r, lines []string, _ int) bool {
			if len(lines) > 1 {
				w.WriteHeader(http.StatusServiceUnavailable)
			}
			return len(lines) > 1
		},
	} {
		t.Run(name, func(t *testing.T) {
			at := serve(t, &host{fault: fault})
			for _, w := range here {
				if status, out, problems := run(t, w.line+at); status != w.status || out != w.out || problems != w.problems {
					t.Errorf("run %s: status %d, expected %d\n%.400s\nexpected\n%.400s\n%s\nexpected\n%s", w.line, status, w.status, out, w.out, problems, w.problems)
				}
			}
		})
	}
}

// A host that says nothing is asked again.
func TestSilentEdge(t *testing.T) {
	at := serve(t, &host{fault: func(w http.ResponseWriter, r *http.Request, lines []string, try int) bool {
		if try == 0 {
			io.WriteString(w, lines[0])
			w.(http.Flusher).Flush()
			<-r.Context().Done() // until the client has had enough
		}
		return try == 0
	}})
	usual.silence = 50 * time.Millisecond // it grows where the machine is slower
	_, want, _ := run(t, quick+" -seeds 1..40 -json")
	if status, got, problems := run(t, quick+" -seeds 1..40 -json"+at); status != allHeld || got != want {
		t.Errorf("status %d, %s\n%s\nexpected\n%s", status, problems, got, want)
	}
}

// A host that ends in the middle and starts again does not end the sweep.
func TestEdgeStartsAgain(t *testing.T) {
	h := &host{}
	serve(t, h)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	address := listener.Addr().String()
	var server *http.Server
	start := func(l net.Listener) {
		server = &http.Server{Handler: h}
		go server.Serve(l)
	}
	end, ended := make(chan bool), make(chan bool)
	h.fault = func(_ http.ResponseWriter, r *http.Request, _ []string, try int) bool {
		if !strings.HasPrefix(r.FormValue("seeds"), "61..") || try >= 3 {
			return false
		}
		end <- true
		<-r.Context().Done()
		return true
	}
	start(listener)
	go func() {
		defer close(ended)
		for range 3 {
			<-end
			server.Close()
			for listener, err = net.Listen("tcp", address); err != nil; {
				time.Sleep(time.Millisecond)
				listener, err = net.Listen("tcp", address)
			}
			start(listener)
		}
	}()
	_, want, _ := run(t, quick+" -seeds 1..120 -json")
	status, got, problems := run(t, quick+" -seeds 1..120 -json -at http://"+address)
	if status != allHeld || got != want {
		t.Errorf("status %d, %s\n%s\nexpected\n%s", status, problems, got, want)
	}
	<-ended
	server.Close()
}

// What cannot succeed ends the sweep, in the host's words and after the lines before it.
func TestEdgeRefuses(t *testing.T) {
	answer := func(status int, text string) *host {
		return &host{fault: func(w http.ResponseWriter, r *http.Request, lines []string, _ int) bool {
			if !strings.Contains(lines[0], `"seed":11,`) {
				return false
			}
			w.Header().Set("Location", "/login")
			w.WriteHeader(status)
			io.WriteString(w, text)
			return true
		}}
	}
	for _, c := range []struct {
		host  *host
		lines int
		want  string
	}{
		{answer(400, `{"error":"the link has no lab"}`), 10, ": the link has no lab\n"},
		{answer(403, `{"error":"runs are \u001b[31moff"}`), 10, ": runs are  [31moff\n"},
		{answer(422, `{"error":"n: at most 2000 nodes"}`), 10, ": n: at most 2000 nodes\n"},
		{answer(413, ``), 10, "answers 413 Request Entity Too Large"},
		{answer(302, ``), 10, "leads on to /login: "},
		{answer(200, `{"error":"more than 5000000 events","seed":11}`+"\n"), 10, "seed 11: more than 5000000 events\n"},
		{answer(200, `{"lab":"gossip/rumor","version":99,"params":{},"seed":11}`+"\n"), 10, "got 99; is it of another version of Grapevine?"},
		{&host{about: `{"runs":{"open":false,"why":"the owner has set no key"}}`}, 0, "no runs are played there: the owner has set no key"},
		{&host{about: `{}`}, 0, "no runs are played there"},
		{&host{about: "<!doctype html>"}, 0, "this host has no API that plays runs"},
	} {
		at := serve(t, c.host)
		status, out, problems := run(t, quick+" -seeds 1..60 -json"+at)
		if status != wrongUsage || strings.Count(out, "\n") != c.lines || !strings.Contains(problems, c.want) {
			t.Errorf("status %d, %d lines, expected %d; %q, expected %q", status, strings.Count(out, "\n"), c.lines, problems, c.want)
		}
	}
	// A static host, as most that have the site are.
	at := serve(t, &host{})
	if _, _, problems := run(t, quick+" -json"+at+"/sub/path"); !strings.Contains(problems, "has no API") {
		t.Error(problems)
	}
	for key, want := range map[string]string{"wrong": "the key is not the owner's", "": keyVariable + " is empty", "a\nb": "no key can have"} {
		t.Setenv(keyVariable, key)
		status, out, problems := run(t, quick+" -seeds 1..60 -json"+at)
		if status != wrongUsage || out != "" || !strings.Contains(problems, want) || strings.Contains(problems, "wrong") {
			t.Errorf("key %q: status %d, %s%s", key, status, out, problems)
		}
	}
	// One that is gone for good.
	at = serve(t, &host{fault: func(w http.ResponseWriter, _ *http.Request, _ []string, _ int) bool { w.WriteHeader(502); return true }})
	usual.end = 0
	if status, _, problems := run(t, quick+" -json"+at); status != wrongUsage || !strings.Contains(problems, "502 Bad Gateway; it was asked again for") {
		t.Errorf("status %d, %s", status, problems)
	}
}

// A host that computes something else is found out.
func TestSpotCheck(t *testing.T) {
	at := serve(t, &host{fault: func(w http.ResponseWriter, _ *http.Request, lines []string, _ int) bool {
		for i, line := range lines {
			if strings.Contains(line, `"seed":107,`) {
				lines[i] = strings.Replace(line, `"digest":"`, `"digest":"x`, 1)
			}
		}
		return false
	}})
	status, out, problems := run(t, quick+" -seeds 7..200 -json"+at)
	if status != someFailed || strings.Count(out, "\n") != 100 || !strings.Contains(problems, "seed 107 went otherwise at http://127.0.0.1") {
		t.Errorf("status %d, %d lines; %s", status, strings.Count(out, "\n"), problems)
	}
}

// Ctrl-C leaves whole lines, and the same command goes on behind them.
func TestInterruptedSweepGoesOn(t *testing.T) {
	interrupt := true
	at := serve(t, &host{fault: func(w http.ResponseWriter, r *http.Request, lines []string, _ int) bool {
		if !strings.Contains(lines[0], `"seed":61,`) || !interrupt {
			return false
		}
		interrupt = false
		self, _ := os.FindProcess(os.Getpid())
		if err := self.Signal(os.Interrupt); err != nil {
			t.Error(err)
		}
		<-r.Context().Done()
		return true
	}})
	file := filepath.Join(t.TempDir(), "lines")
	line := quick + " -seeds 1..120 -json"
	_, want, _ := run(t, line)
	status, out, problems := run(t, line+at+" -out "+file)
	got, _ := os.ReadFile(file)
	if status != wrongUsage || out != "" || !strings.Contains(problems, "interrupted; the same command goes on") || !strings.HasPrefix(want, string(got)) || len(got) == len(want) {
		t.Fatalf("status %d, %s%s\n%s", status, out, problems, got)
	}
	status, _, problems = run(t, line+at+" -out "+file)
	if got, _ := os.ReadFile(file); status != allHeld || string(got) != want {
		t.Errorf("status %d, %s\n%s", status, problems, got)
	}
}

// The key goes to the host that was meant, and nobody on the way reads it.
func TestHostAddress(t *testing.T) {
	for given, want := range map[string]string{
		"https://example.org":                          "https://example.org",
		" https://example.org/labs/?lang=zh#gossip/x ": "https://example.org/labs",
		"http://127.0.0.1:8787/":                       "http://127.0.0.1:8787",
		"http://localhost:80":                          "http://localhost:80",
		"http://[::1]:80":                              "http://[::1]:80",
		"http://example.org":                           "others on the way could read the key",
		"https://me:secret@example.org":                "the address has a password in it",
		"example.org":                                  "expected a host's address",
		"example.org:443":                              "expected a host's address",
		"https://example.org/labs/index.html#gossip/x": "https://example.org/labs",
		"ftp://example.org":                            "expected a host's address",
		"":                                             "expected a host's address",
	} {
		u, err := hostAddress(given)
		if err == nil && u.String() != want || err != nil && (!strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "secret")) {
			t.Errorf("%q: %v, %v; expected %s", given, u, err, want)
		}
	}
}

// Who is told to add -json to -csv meets the next refusal.
func TestAtRefusesATable(t *testing.T) {
	t.Setenv(keyVariable, "key")
	_, err := parse([]string{"gossip/rumor", "-csv", "-at", "http://localhost"})
	if err == nil || !strings.Contains(err.Error(), "-json in place of -csv") {
		t.Errorf("got %v", err)
	}
}
