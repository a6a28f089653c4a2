package main

import (
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	"grapevine/tests/e2e/browser"
)

// dotPage does nothing but move a dot: no page has its first moving picture sooner.
const dotPage = `<!doctype html><link rel="icon" href="data:,"><canvas></canvas><script>
const c = document.querySelector("canvas").getContext("2d");
let x = 0;
(function draw() {
	c.clearRect(0, 0, 300, 150);
	c.fillRect(x, 70, 9, 9);
	if (x++ === 1) performance.mark("first-picture");
	requestAnimationFrame(draw);
})();
</script>`

// dot opens that page in a browser of its own, and returns when its dot moved.
func (b *bench) dot() float64 {
	part := b.t.Part("a dot")
	defer part.Close()
	dir, err := os.MkdirTemp("", "dot")
	if err == nil {
		part.Cleanup(func() { os.RemoveAll(dir) })
		err = os.WriteFile(filepath.Join(dir, "index.html"), []byte(dotPage), 0o600)
	}
	if err != nil {
		part.Fatalf("%v", err)
	}
	site, _ := count(part, browser.ServeFolder(part, dir)) // on the way that the visits take
	return pictured(browser.Start(part).OpenView(site, browser.View{Rested: true}))
}

// pictured waits for a page's first moving picture, and returns when it came.
func pictured(tab *browser.Tab) (millis float64) {
	tab.Wait(`performance.getEntriesByName("first-picture").length`)
	return browser.Eval[float64](tab, `performance.getEntriesByName("first-picture")[0].startTime`)
}

// firstVisit opens a lab, by its link, in browsers that have never seen the page.
func firstVisit(megabytes float64, link, what string) func(*bench) []figure {
	return func(b *bench) []figure {
		const visits = 5
		var millis, later []float64
		var bytes float64
		for range visits {
			least := b.dot()
			part := b.t.Part("first visit")
			site, received := count(part, b.site)
			tab := browser.Start(part).OpenView(site+link, browser.View{Rested: true})
			at := pictured(tab)
			millis, later = append(millis, at), append(later, at-least)
			tab.Wait(`document.documentElement.dataset.state === "open"`)
			bytes = float64(received.Load())
			part.Close()
		}
		slices.Sort(millis)
		slices.Sort(later)
		return []figure{
			{"first moving picture, median", millis[visits/2], "ms", "<= 1000", "of 5 visits to a lab of " + what + ", cold cache, local server, Chromium"},
			{"later than a dot moves, median", later[visits/2], "ms", "<= 200", "than in a page that only moves a dot, visited in turn"},
			{"first moving picture, worst", millis[visits-1], "ms", "", "of the same"},
			{"downloaded by then", bytes / 1e6, "MB", "<= " + number(megabytes), "page and first lab, brotli, with headers, as counted on the wire"},
		}
	}
}

// plainVisit is a first visit where the host sends all files as they are, like
// python3 -m http.server and, but for HTML, a default nginx.
func plainVisit(b *bench) []figure {
	part := b.t.Part("first visit, plain host")
	defer part.Close()
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		part.Fatalf("%v", err)
	}
	server := &http.Server{Handler: http.FileServer(http.Dir(b.dir))}
	go server.Serve(listener)
	part.Cleanup(func() { server.Close() })
	site, received := count(part, "http://"+listener.Addr().String()+"/")
	tab := browser.Start(part).OpenView(site, browser.View{Rested: true})
	tab.Wait(`document.documentElement.dataset.state === "open"`)
	return []figure{{"downloaded from a plain host", float64(received.Load()) / 1e6, "MB", "<= 2.2", "gossip, where nothing is compressed on the way"}}
}

// count stands between a browser and the site and counts what the browser receives: the
// browser itself does not tell a page what its workers have asked for.
func count(t browser.T, site string) (address string, received *atomic.Int64) {
	listener, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		t.Fatalf("%v", err)
	}
	t.Cleanup(func() { listener.Close() })
	host := strings.Trim(strings.TrimPrefix(site, "http:"), "/")
	received = new(atomic.Int64)
	go func() {
		for {
			near, err := listener.Accept()
			if err != nil {
				return // closed
			}
			go func() {
				defer near.Close()
				far, err := net.Dial("tcp4", host)
				if err != nil {
					return
				}
				defer far.Close()
				go io.Copy(far, near)
				io.Copy(io.MultiWriter(near, (*counter)(received)), far)
			}()
		}
	}()
	return "http://" + listener.Addr().String() + "/", received
}

type counter atomic.Int64

func (c *counter) Write(bytes []byte) (int, error) {
	(*atomic.Int64)(c).Add(int64(len(bytes)))
	return len(bytes), nil
}
