//go:build !js

package headless

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"net"
	"net/http"
	"net/url"
	"os"
	"os/signal"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	"grapevine/wasm/api"
)

// edge is a host that plays runs for who has its key: wasm/edge.
type edge struct {
	url    *url.URL
	key    string
	client *http.Client

	patience patience
	began    time.Time
	heard    atomic.Int64 // when the host last sent something: nanoseconds after began
}

// atOnce is how many requests are under way. The host shares them out among
// as many machines as it has.
const atOnce = 32

// maxSeedsAsked bounds a request whatever the host allows: what has come waits
// in memory for its turn.
const maxSeedsAsked = 500

// keyVariable is in the environment, for a flag can be read by everybody on
// this machine.
const keyVariable = "GRAPEVINE_KEY"

// setAt takes the value of -at.
func (r *request) setAt(s string) error {
	host, err := hostAddress(s)
	if err != nil {
		return err
	}
	key := strings.TrimSpace(os.Getenv(keyVariable))
	if key == "" {
		return fmt.Errorf("-at %s: the environment variable %s is empty: expected the key that the host's owner has set", host, keyVariable)
	}
	if strings.ContainsFunc(key, func(c rune) bool { return c <= ' ' || c > '~' }) {
		return fmt.Errorf("-at %s: the key in %s has a space or a sign in it that no key can have; was something else copied?", host, keyVariable)
	}
	transport := http.DefaultTransport.(*http.Transport).Clone()
	transport.MaxIdleConnsPerHost = atOnce
	// Else a connection that has died would be used for the next try, too.
	transport.HTTP2 = &http.HTTP2Config{SendPingTimeout: 15 * time.Second}
	e := &edge{url: host, key: key, patience: usual, began: time.Now(), client: &http.Client{
		Transport:     transport,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }, // the key is for this host
	}}
	r.at, r.remote = host.String(), e.play
	return nil
}

// hostAddress reads the address of a host, or of the page there.
func hostAddress(s string) (*url.URL, error) {
	u, err := url.Parse(strings.TrimSpace(s))
	if err != nil || u.Hostname() == "" || u.Scheme != "https" && u.Scheme != "http" {
		return nil, errors.New("-at: expected a host's address, such as https://grapevine.example.org")
	}
	if u.User != nil {
		return nil, fmt.Errorf("-at: the address has a password in it; the key stands in the environment variable %s", keyVariable)
	}
	ip := net.ParseIP(u.Hostname())
	if u.Scheme == "http" && u.Hostname() != "localhost" && !ip.IsLoopback() {
		return nil, fmt.Errorf("-at %s: others on the way could read the key; expected https://, or http:// for this machine alone", api.Shorten(s))
	}
	u.RawQuery, u.Fragment = "", ""
	u.Path = strings.TrimRight(strings.TrimSuffix(u.Path, "/index.html"), "/")
	return u, nil
}

// play is the player that has the host play: many requests at once, whose
// answers are read in order.
func (e *edge) play(s *sweep) iter.Seq2[*played, error] {
	return func(yield func(*played, error) bool) {
		ctx, release := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
		defer release()
		context.AfterFunc(ctx, release) // a second Ctrl-C ends the program at once
		if err := e.playAll(ctx, s, yield); err != nil {
			switch {
			case ctx.Err() == nil:
				err = fmt.Errorf("%s: %w", s.at, err)
			case s.out == "":
				err = errors.New("interrupted; with -out FILE a sweep can go on where it stopped")
			default:
				err = errors.New("interrupted; the same command goes on from here")
			}
			yield(nil, err)
		}
	}
}

// playAll returns nil when all is done, or yield wants no more.
func (e *edge) playAll(ctx context.Context, s *sweep, yield func(*played, error) bool) error {
	link := s.run.Link()
	if _, err := api.ParseLink(link); err != nil {
		return errors.New("the run goes there as a link, and the script is too long for one; leave -at out")
	}
	most, err := e.mostSeeds(ctx, s)
	if err != nil {
		return err
	}
	all := s.last - s.first + 1
	each := min(most, maxSeedsAsked, (all+atOnce-1)/atOnce)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	over := make(chan struct{})
	defer close(over)
	parts := make(chan *part, atOnce) // full: enough are under way
	go func() {
		defer close(parts)
		for begin := uint64(0); begin < all; begin += each {
			p := &part{edge: e, sweep: s, link: link, next: s.first + begin, left: min(each, all-begin)}
			p.runs = make(chan *played, p.left)
			select {
			case parts <- p:
				go p.play(ctx)
			case <-over:
				return
			}
		}
	}()
	for p := range parts {
		for run := range p.runs {
			if !yield(run, nil) {
				return nil
			}
		}
		if p.err != nil {
			return p.err
		}
	}
	return nil
}

// mostSeeds asks how many seeds one request may have.
func (e *edge) mostSeeds(ctx context.Context, s *sweep) (uint64, error) {
	var about struct {
		Runs struct {
			Open  bool
			Why   string
			Seeds uint64
		}
	}
	err := e.insist(ctx, s.progress, func(ctx context.Context, _ func()) error {
		answer, err := e.ask(ctx, http.MethodGet, e.url.JoinPath("api"), "")
		if err != nil {
			return err
		}
		defer answer.Close()
		text, err := io.ReadAll(io.LimitReader(answer, 1<<20))
		if err != nil {
			return err
		}
		if json.Unmarshal(text, &about) != nil || about.Runs.Open && about.Runs.Seeds == 0 {
			return refusal{errNoAPI}
		}
		return nil
	})
	switch {
	case err != nil:
		return 0, err
	case !about.Runs.Open:
		return 0, fmt.Errorf("no runs are played there: %s", printable(about.Runs.Why))
	}
	return about.Runs.Seeds, nil
}
